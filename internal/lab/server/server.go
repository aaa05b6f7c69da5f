// Package server serves the lab's page to a browser on this computer, and plays the scenes that the page sends.
//
// The server listens on loopback only. Other users of the computer and other web sites can reach that address
// too, so every API request must carry a secret, and requests with a foreign Host or Origin are refused.
//
// The server keeps no state: the text of a scene determines its run, and each action replays the scene. The window
// starts it as a child process, so simulations use none of the node's memory.
package server

import (
	"context"
	"crypto/rand"
	"embed"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"path"
	"slices"
	"sync"
	"time"

	"golang.org/x/net/netutil"
)

// bundle holds the page. `make generate` builds it from internal/web/page/lab.
//
//go:embed bundle
var bundle embed.FS

const (
	maxConnections = 64
	maxHeaderBytes = 64 << 10 // browsers send the cookies of every other server on 127.0.0.1
	maxTickets     = 16       // unused one-time URLs; the oldest is dropped
	readTimeout    = 10 * time.Second
	writeTimeout   = 2 * time.Minute // includes the simulation and the wait for its turn
)

// policy is the Content-Security-Policy. The page may load only its own files, and contact no other host.
const policy = "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src 'self' blob:; " +
	"base-uri 'none'; form-action 'none'; frame-ancestors 'none'"

// Start is what the page shows first.
type Start struct {
	Lesson string `json:"lesson"` // "" if the scene is not a lesson's
	Scene  string `json:"scene"`
}

// Server is the lab's HTTP server.
type Server struct {
	listener net.Listener
	secret   string
	start    Start
	turn     chan struct{} // a semaphore that allows one simulation at a time

	mu      sync.Mutex
	tickets []string // the unused one-time URLs, oldest first
}

// Listen opens a free port on the loopback interface. The caller must call [Server.Serve], which closes it.
func Listen(start Start) (*Server, error) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, fmt.Errorf("lab: %w", err)
	}
	return &Server{
		listener: l,
		secret:   rand.Text(),
		start:    start,
		turn:     make(chan struct{}, 1),
	}, nil
}

func (s *Server) origin() string { return "http://" + s.listener.Addr().String() }

// URL returns the address of the page, with the secret as its fragment.
func (s *Server) URL() string { return s.origin() + "/#" + s.secret }

// OneTimeURL returns an address that redirects its first visitor to [Server.URL]. Use it to start a browser,
// because other users of the computer can read the browser's command line for as long as it runs.
func (s *Server) OneTimeURL() string {
	ticket := rand.Text()
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.tickets) == maxTickets {
		s.tickets = s.tickets[1:]
	}
	s.tickets = append(s.tickets, ticket)
	return s.origin() + "/enter/" + ticket
}

// redeem invalidates a ticket, and reports whether it was valid.
func (s *Server) redeem(ticket string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	before := len(s.tickets)
	s.tickets = slices.DeleteFunc(s.tickets, func(t string) bool { return sameSecret(t, ticket) })
	return len(s.tickets) < before
}

// Serve answers requests until ctx ends, and then returns nil.
func (s *Server) Serve(ctx context.Context) error {
	srv := &http.Server{
		Handler:        s.handler(),
		MaxHeaderBytes: maxHeaderBytes,
		ReadTimeout:    readTimeout,
		WriteTimeout:   writeTimeout,
	}
	stop := context.AfterFunc(ctx, func() { srv.Close() })
	defer stop()
	err := srv.Serve(netutil.LimitListener(s.listener, maxConnections))
	if ctx.Err() == nil {
		return fmt.Errorf("lab: %w", err)
	}
	return nil
}

func (s *Server) handler() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /", serveFile)
	mux.HandleFunc("GET /enter/{ticket}", s.enter)
	mux.Handle("GET /api/start", s.api(s.describe))
	mux.Handle("POST /api/play", s.api(play))
	mux.Handle("POST /api/open", s.api(open))
	mux.Handle("POST /api/shiviz", s.api(export))
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		h := w.Header()
		h.Set("Content-Security-Policy", policy)
		h.Set("X-Content-Type-Options", "nosniff")
		h.Set("Referrer-Policy", "no-referrer")
		h.Set("Cache-Control", "no-store")
		// Checking Host defeats DNS rebinding, in which a web site points its own name at 127.0.0.1.
		foreignHost := "http://"+r.Host != s.origin()
		origin := r.Header.Get("Origin")
		foreignOrigin := origin != "" && origin != s.origin()
		if foreignHost || foreignOrigin {
			refuse(w, http.StatusForbidden, "The lab answers only its own page, at "+s.origin()+".")
			return
		}
		mux.ServeHTTP(w, r)
	})
}

// enter redeems a one-time URL, and redirects the browser to the page.
func (s *Server) enter(w http.ResponseWriter, r *http.Request) {
	if !s.redeem(r.PathValue("ticket")) {
		http.Error(w, "This address works only once. Open the lab again.", http.StatusForbidden)
		return
	}
	page := url.URL{Path: "/", RawQuery: r.URL.RawQuery, Fragment: s.secret} // the query may choose a language
	http.Redirect(w, r, s.origin()+page.String(), http.StatusSeeOther)
}

func serveFile(w http.ResponseWriter, r *http.Request) {
	name := r.URL.Path
	if name == "/" {
		name = "/index.html"
	}
	data, err := bundle.ReadFile("bundle" + name)
	if err != nil {
		http.NotFound(w, r)
		return
	}
	if name == "/index.html" {
		data = withLanguages(data)
	}
	// Package mime's results depend on the system. Other types are detected from the content.
	types := map[string]string{
		".js":   "text/javascript",
		".css":  "text/css",
		".html": "text/html",
		".svg":  "image/svg+xml",
	}
	if t, ok := types[path.Ext(name)]; ok {
		w.Header().Set("Content-Type", t+"; charset=utf-8")
	}
	_, _ = w.Write(data) // fails only if the browser has disconnected
}

package serve

import (
	"crypto/sha256"
	"crypto/subtle"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"unicode"

	"github.com/natefinch/atomic"

	"tertulia/api"
	"tertulia/chat"
	"tertulia/cli/internal/command"
	"tertulia/internal/text/charset"
	"tertulia/storage"
)

const (
	maxSocketPathBytes = 100 // some systems allow only 103
	minTokenBytes      = 16  // of an API token
)

const addressHint = "Write the address as host:port, such as 127.0.0.1:8080."

// socket is a listener, of the API or of the window, with the files that belong to it.
type socket struct {
	listener net.Listener
	address  string   // as in DIR/api and DIR/window: unix:PATH, or host and port
	files    []string // removed with the socket, in this order
}

// listenAPI listens on address, or on a unix socket in dir when address is "", and
// writes the socket's address to dir/api. The caller holds the lock of dir, so a socket
// that is there already belongs to a node that has ended.
func listenAPI(dir, address, tokenFile string) (*socket, error) {
	s := &socket{}
	var err error
	if address == "" {
		err = s.listenUnix(dir)
	} else {
		err = s.listenTCP(address)
	}
	if err != nil {
		s.remove()
		return nil, err
	}
	text := s.address + "\n"
	if tokenFile != "" && address != "" {
		absolute, err := filepath.Abs(tokenFile)
		if err != nil {
			s.remove()
			return nil, fmt.Errorf("find %s: %w", tokenFile, err)
		}
		text += absolute + "\n"
	}
	if err := s.writeAddress(filepath.Join(dir, "api"), text); err != nil {
		return nil, err
	}
	return s, nil
}

// writeAddress writes text, which holds the socket's address, to the file name.
func (s *socket) writeAddress(name, text string) error {
	s.files = append([]string{name}, s.files...)
	if err := atomic.WriteFile(name, strings.NewReader(text)); err != nil {
		s.remove()
		// Probe for a full disk, because err holds its cause only as text. Ask for 1 MiB, since remove has
		// freed a little space.
		if !storage.Fits(filepath.Dir(name), 1<<20) {
			return chat.Errorf(chat.CodeDisk, "The disk is full.").
				WithHint("Free some disk space and start Tertulia again.").
				WithCause(err)
		}
		return chat.Errorf(chat.CodeDisk, "%s cannot be written.", name).WithCause(err)
	}
	return nil
}

func (s *socket) listenTCP(address string) (err error) {
	s.listener, err = listen("--api", address)
	if err == nil {
		s.address = s.listener.Addr().String()
	}
	return err
}

// listen listens on a TCP address. flag names the address's flag in error hints.
func listen(flag, address string) (net.Listener, error) {
	l, err := net.Listen("tcp", address)
	if errors.Is(err, os.ErrPermission) {
		return nil, chat.Errorf(chat.CodeUnreachable,
			"The node is not permitted to listen on %s.", address).WithCause(err).
			WithHint(
				"On Linux, a port below 1024 needs the capability CAP_NET_BIND_SERVICE, "+
					"which the system service has. Or choose another address with %s.", flag)
	}
	if err != nil {
		return nil, chat.Errorf(chat.CodeUnreachable, "The node cannot listen on %s.", address).WithCause(err).
			WithHint("Another program may be using the port. Choose another address with %s.", flag)
	}
	return l, nil
}

// checkPorts returns an error if the node could not listen on the ports of --api, --metrics and --web.
func checkPorts(f nodeFlags, page pageSetup) error {
	if page.domain != nil {
		f.web.listen = page.place.Listen
	}
	for flag, address := range map[string]string{"--api": f.api, "--metrics": f.metrics, "--web": f.web.listen} {
		if address == "" {
			continue
		}
		l, err := listen(flag, address)
		if err != nil {
			return err
		}
		l.Close()
	}
	return nil
}

func (s *socket) listenUnix(dir string) error {
	err := s.listenPrivate(dir, "api.sock")
	if e, ok := errors.AsType[*chat.Error](err); ok && e.Hint == "" {
		return e.WithHint("Specify an address with --api, such as 127.0.0.1:0.")
	}
	return err
}

// listenPrivate listens on a unix socket that only its owner can use. The socket is in dir if
// possible. It is in a temporary directory if its path would be too long, or if the file system
// of dir has no sockets or no permissions, as on a USB stick or a network share.
func (s *socket) listenPrivate(dir, name string) error {
	path := filepath.Join(dir, name)
	err := s.listenAt(path)
	if err == nil {
		return nil
	}
	for _, parent := range socketParents() {
		private, mkdirErr := os.MkdirTemp(parent, "tertulia-") // mode 0700
		if mkdirErr != nil {
			continue
		}
		if s.listenAt(filepath.Join(private, name)) == nil {
			s.files = []string{private}
			return nil
		}
		os.Remove(private)
	}
	return chat.Errorf(chat.CodeDisk, "The socket %s cannot be created.", path).WithCause(err)
}

// socketParents returns the directories in which a socket's temporary directory may be made, the
// best first.
func socketParents() (dirs []string) {
	if dir := os.Getenv("RUNTIME_DIRECTORY"); dir != "" { // systemd hides the /tmp of the service from other programs
		dirs = append(dirs, dir)
	}
	dirs = append(dirs, os.TempDir())
	if runtime.GOOS != "windows" {
		dirs = append(dirs, "/tmp") // $TMPDIR may be on the same stick as the data
	}
	return dirs
}

// listenAt listens on a private unix socket at path, and replaces a file that is there. It leaves
// no file behind if it fails.
func (s *socket) listenAt(path string) error {
	if len(path) > maxSocketPathBytes {
		return fmt.Errorf("the path of a socket may have at most %d bytes", maxSocketPathBytes)
	}
	os.Remove(path) // if this fails, so does Listen
	l, err := net.Listen("unix", path)
	if err != nil {
		os.Remove(path) // some FUSE drivers create a regular file before they fail
		return err
	}
	if runtime.GOOS != "windows" && !restrictToOwner(path) { // on Windows, the directory protects the socket
		l.Close()
		return errors.New("the socket cannot be made private")
	}
	s.listener, s.address = l, "unix:"+path
	return nil
}

// restrictToOwner sets the mode of a file to 0600, and reports whether other users have lost
// access. Some file systems accept the change and ignore it.
func restrictToOwner(path string) bool {
	if os.Chmod(path, 0o600) != nil {
		return false
	}
	info, err := os.Stat(path)
	return err == nil && info.Mode().Perm()&0o077 == 0
}

// remove closes the listener, which removes its socket, and the other files.
func (s *socket) remove() {
	if s.listener != nil {
		s.listener.Close()
	}
	for _, name := range s.files {
		os.Remove(name)
	}
}

// guard decides who may call the API over TCP. A unix socket needs no guard: the mode
// of its file protects it.
type guard struct {
	tcp    bool
	tokens []string // accepted tokens; nil if none is required
}

// newGuard returns the guard for an API address. It fails for a non-loopback address without a token.
func newGuard(address, tokenFile string) (guard, error) {
	if address == "" {
		return guard{}, nil
	}
	host, _, err := net.SplitHostPort(address)
	if err != nil {
		return guard{}, chat.Errorf(chat.CodeInvalid, "The --api address %q is invalid.", address).
			WithCause(err).
			WithHint(addressHint)
	}
	if tokenFile == "" {
		if !loopback(host) {
			return guard{}, chat.Errorf(chat.CodeInvalid,
				"Serving the API on %s requires a token, because other computers could reach that address.", address).
				WithHint("Use 127.0.0.1, or specify a token file: --api-token-file FILE")
		}
		return guard{tcp: true}, nil
	}
	tokens, err := readTokens(tokenFile)
	return guard{tcp: true, tokens: tokens}, err
}

// readTokens returns the accepted forms of the token in file: the decoded text, and the raw bytes if they are
// valid in a header, because a script may send the file unchanged.
func readTokens(file string) (tokens []string, err error) {
	raw, err := command.ReadSecret("token", file)
	if err != nil {
		return nil, err
	}
	text, wrong := charset.Decode([]byte(raw))
	if wrong == nil {
		tokens = append(tokens, strings.TrimSpace(text))
	}
	raw = strings.TrimSpace(raw)
	if !strings.ContainsFunc(raw, unicode.IsControl) {
		tokens = append(tokens, raw)
	}
	if e, ok := errors.AsType[*chat.Error](wrong); ok && len(tokens) == 0 {
		return nil, chat.Errorf(chat.CodeInvalid, "The token cannot be read from %s. %s", file, e.Message).
			WithHint(tokenHint)
	} else if ok {
		slog.Warn("token file is not UTF-8, so clients must send its exact bytes", "file", file)
	}
	if tokens[0] == "" || len(tokens[len(tokens)-1]) < minTokenBytes {
		return nil, chat.Errorf(chat.CodeInvalid, "The token in %s is shorter than %d bytes.", file, minTokenBytes).
			WithHint(tokenHint)
	}
	return tokens, nil
}

const tokenHint = "Generate a token with: head -c 32 /dev/urandom | base64"

// authorized reports whether an Authorization header value holds an accepted token.
func (g guard) authorized(header string) bool {
	got := sha256.Sum256([]byte(header))
	return slices.ContainsFunc(g.tokens, func(token string) bool {
		want := sha256.Sum256([]byte("Bearer " + token))
		return subtle.ConstantTimeCompare(got[:], want[:]) == 1
	})
}

// wrap passes the requests that the guard allows to next. It rejects cross-origin browser requests and,
// without a token, DNS rebinding. Even reads are rejected, because a web page could use them to open streams.
func (g guard) wrap(next http.Handler) http.Handler {
	if !g.tcp {
		return next
	}
	pages := http.NewCrossOriginProtection()
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		asPost := r.WithContext(r.Context())
		asPost.Method = http.MethodPost // Check lets every GET pass
		switch {
		case g.tokens != nil && !g.authorized(r.Header.Get("Authorization")):
			w.Header().Set("WWW-Authenticate", "Bearer")
			refusal := chat.Errorf(chat.CodeForbidden, "The API requires a valid token.").
				WithHint("Send the header: Authorization: Bearer TOKEN")
			api.WriteError(w, http.StatusUnauthorized, refusal)
		case g.tokens == nil && !toLocalhost(r):
			refusal := chat.Errorf(chat.CodeForbidden,
				"Without a token, the API only accepts requests addressed to localhost.").
				WithHint("Start the node with --api-token-file FILE.")
			api.WriteError(w, http.StatusForbidden, refusal)
		case pages.Check(asPost) != nil:
			refusal := chat.Errorf(chat.CodeForbidden, "The API does not accept cross-origin requests from web pages.")
			api.WriteError(w, http.StatusForbidden, refusal)
		default:
			next.ServeHTTP(w, r)
		}
	})
}

// toLocalhost reports whether the request's Host header is a loopback host. In a DNS rebinding attack, it is
// the attacker's host name instead.
func toLocalhost(r *http.Request) bool {
	host, _, err := net.SplitHostPort(r.Host)
	if err != nil {
		host = r.Host
	}
	return loopback(strings.Trim(host, "[]"))
}

func loopback(host string) bool {
	if host == "localhost" {
		return true
	}
	ip, err := netip.ParseAddr(host)
	return err == nil && ip.IsLoopback()
}

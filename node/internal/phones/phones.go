// Package phones lets people take part in rooms from a phone's browser. HTTP and the page itself are in
// internal/web.
//
// [Service] stores the addresses, which are secret URLs, and binds a port while one is valid. It admits
// the people who open an address, after an administrator's approval if the room requires it. It also
// exchanges signed notices with the other members about addresses, presence and join requests, and keeps the tunnels
// through which mailboxes forward pages to members.
//
// Service is safe for concurrent use. Its Run method handles expiry and changes in rooms.
package phones

import (
	"context"
	"crypto/ecdh"
	"crypto/hmac"
	"crypto/sha256"
	"errors"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/wake"
	"tertulia/node/internal/host"
	"tertulia/node/internal/people"
	"tertulia/node/internal/registry"
	"tertulia/ordering"
)

// Config says where the page is served.
type Config struct {
	Listen string // host:port; an empty host is all interfaces, port 0 or none is the saved port
	URL    string // public URL of the page, for use with a proxy or certificate
	TLS    bool   // the scheme is https
}

// Service manages the addresses and sessions of the node's web page.
type Service struct {
	Key      *ecdh.PrivateKey // derived from the device key, so it survives restarts
	Listener *Listener
	Tunnels  chan chat.PageTunnel // passes tunnels to the web server
	// LinkOf returns the id of the mailbox link that added a room to this mailbox. Set it before Run.
	LinkOf func(ordering.RoomID) string

	host     *host.Host
	people   *people.People
	rooms    *registry.Registry
	setName  func(context.Context, string) error
	endpoint endpoint
	keyName  [10]byte      // truncated hash of the public key; precedes the secret in URLs
	wake     wake.Signal   // signals Run
	joining  chan struct{} // semaphore for concurrent writes of "joined" lines

	// changing serializes adding and removing addresses, including the commit. Lock it before mu.
	changing sync.Mutex

	mu        sync.Mutex                 // guards the fields below and everything they point to
	addresses []*address                 // oldest first
	visits    map[string]map[*visit]bool // by address secret
	served    map[ordering.RoomID]*room
	unsaved   map[string][]byte // notices and web addresses waiting to be persisted, by setting key
	folder    string            // folder with the offered installers

	tunnels  map[route]*tunnel             // at a member
	origins  map[ordering.DeviceKey]string // at a member: the web addresses of mailboxes
	admitted map[route]admitted            // at a mailbox
}

// Load restores the Service from disk. setName is a callback that sets the name of the node's own person.
func Load(ctx context.Context, h *host.Host, p *people.People, rooms *registry.Registry, cfg Config, setName func(context.Context, string) error) (*Service, error) {
	derive := hmac.New(sha256.New, h.Key.Seed())
	derive.Write([]byte("tertulia page key v1\x00"))
	key, err := ecdh.X25519().NewPrivateKey(derive.Sum(nil))
	if err != nil {
		return nil, err
	}
	s := &Service{
		Key: key, Listener: newListener(), host: h, people: p, rooms: rooms, setName: setName,
		wake: wake.New(), joining: make(chan struct{}, maxJoining),
		visits: make(map[string]map[*visit]bool), unsaved: make(map[string][]byte), served: make(map[ordering.RoomID]*room),
		Tunnels: make(chan chat.PageTunnel), tunnels: make(map[route]*tunnel),
		origins: make(map[ordering.DeviceKey]string), admitted: make(map[route]admitted),
	}
	sum := sha256.Sum256(key.PublicKey().Bytes())
	copy(s.keyName[:], sum[:])
	folder, err := h.Store.Get(ctx, host.SettingInstallers)
	s.folder = string(folder)
	err = errors.Join(err, s.endpoint.load(ctx, h.Store, cfg), s.loadAddresses(ctx), s.loadNotices(ctx), s.loadOrigins(ctx))
	s.endpoint.always = s.Forwards() // a mailbox serves the page without an address of its own
	if h.Mailbox && cfg != (Config{}) && !s.Forwards() {
		h.Log.Warn("the mailbox does not serve the page for phones: it needs --domain, or a port in --web and a name or address that phones can reach")
	}
	return s, err
}

// Run reacts to room changes and expiry times until ctx is done.
func (s *Service) Run(ctx context.Context) error {
	defer s.saveNotices(ctx)
	defer s.Listener.stop()
	changes := s.host.Changes(ctx)
	erased := make(map[ordering.RoomID]bool)
	timer := time.NewTimer(0)
	defer timer.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-changes:
		case <-s.wake:
		case <-timer.C:
		}
		s.changing.Lock()
		next := s.refreshAddresses(ctx)
		s.changing.Unlock()
		s.sendKeys(ctx)
		s.eraseKeys(ctx, erased)
		next = earlier(next, s.reconcile())
		s.saveNotices(ctx)
		if next.IsZero() {
			timer.Stop()
		} else {
			timer.Reset(time.Until(next))
		}
	}
}

// Wake signals Run to recheck all state. It never blocks.
func (s *Service) Wake() { s.wake.Wake() }

// earlier returns the earlier of two times, treating zero as never.
func earlier(a, b time.Time) time.Time {
	if a.IsZero() || !b.IsZero() && b.Before(a) {
		return b
	}
	return a
}

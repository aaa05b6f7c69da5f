// Package phones lets people take part in rooms from a phone's browser. HTTP and the page itself are in
// internal/web.
//
// [Service] stores the addresses, which are secret URLs, and binds a port while one is valid. It admits
// the people who open an address, after an administrator's approval if the room requires it. It also
// exchanges signed notices with the other members about addresses, presence and join requests, and keeps the tunnels
// through which mailboxes forward pages to members.
//
// Service is safe for concurrent use. Its Run method handles expiry and changes in rooms.
//
// A node stores the keys of its phone users, and gives a confirmed browser the same key. Every version then counts one
// vote for that person. In return, an administrator can take over a phone user, though not secretly.
package phones

import (
	"context"
	"crypto/ecdh"
	"crypto/hmac"
	"crypto/sha256"
	"errors"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/wake"
	"tertulia/node/internal/host"
	"tertulia/node/internal/people"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
)

// Config says where the page is served.
type Config struct {
	Listen string // host:port; an empty host is all interfaces, port 0 or none is the saved port
	URL    string // public URL of the page, for use with a proxy or certificate
	TLS    bool   // the scheme is https
}

// Service manages the addresses and sessions of the node's web page. It consists of parts that each own one kind of
// state, and itself has only the operations that span several parts.
type Service struct {
	Key      *ecdh.PrivateKey // derived from the device key, so it survives restarts
	Listener *Listener
	Tunnels  chan chat.PageTunnel // passes tunnels to the web server

	*addressBook
	*visits
	*joinRequests
	*browserClaims
	*decisions
	*noticeExchange
	*tunnelGate
	*installerOffer
	tunnels *tunnelKeeper

	host    *host.Host
	people  *people.People
	rooms   *registry.Registry
	table   *roomTable
	unsaved *pendingSettings
	wake    wake.Signal // signals Run
}

// Load restores the Service from disk. setName is a callback that sets the name of the node's own person.
func Load(
	ctx context.Context,
	h *host.Host,
	p *people.People,
	rooms *registry.Registry,
	cfg Config,
	setName func(context.Context, string) error,
) (*Service, error) {
	derive := hmac.New(sha256.New, h.Key.Seed())
	derive.Write([]byte("tertulia page key v1\x00"))
	key, err := ecdh.X25519().NewPrivateKey(derive.Sum(nil))
	if err != nil {
		return nil, err
	}
	table := &roomTable{served: make(map[ordering.RoomID]*room)}
	at := &endpoint{}
	s := &Service{
		Key:      key,
		Listener: newListener(),
		Tunnels:  make(chan chat.PageTunnel),
		host:     h,
		people:   p,
		rooms:    rooms,
		table:    table,
		unsaved:  &pendingSettings{},
		wake:     wake.New(),
	}
	sum := sha256.Sum256(key.PublicKey().Bytes())
	s.addressBook = &addressBook{
		host:     h,
		rooms:    rooms,
		table:    table,
		wake:     s.wake,
		listener: s.Listener,
		endpoint: at,
		keyName:  [10]byte(sum[:]),
	}
	s.joinRequests = &joinRequests{host: h, people: p, table: table, wake: s.wake, reconcile: s.reconcile}
	s.visits = &visits{
		host:     h,
		people:   p,
		rooms:    rooms,
		table:    table,
		book:     s.addressBook,
		requests: s.joinRequests,
		setName:  setName,
		joining:  make(chan struct{}, maxJoining),
		bySecret: make(map[string]map[*visit]bool),
	}
	s.onForget = s.endVisits
	s.decisions = &decisions{host: h, people: p, rooms: rooms, reconcile: s.reconcile}
	s.browserClaims = &browserClaims{
		host:      h,
		rooms:     rooms,
		table:     table,
		decisions: s.decisions,
		wake:      s.wake,
		reconcile: s.reconcile,
	}
	s.noticeExchange = &noticeExchange{
		host:      h,
		rooms:     rooms,
		table:     table,
		unsaved:   s.unsaved,
		wake:      s.wake,
		announced: s.addressBook.announced,

		OnLastingChange: func(*replica.Room) {},
	}
	s.tunnelGate = &tunnelGate{
		host:     h,
		rooms:    rooms,
		key:      key,
		endpoint: at,
		toServer: s.Tunnels,
		admitted: make(map[route]admitted),
	}
	s.installerOffer = &installerOffer{host: h}
	s.tunnels = &tunnelKeeper{
		host:     h,
		rooms:    rooms,
		key:      key,
		toServer: s.Tunnels,
		unsaved:  s.unsaved,
		tunnels:  make(map[route]*tunnel),
		origins:  make(map[ordering.DeviceKey]string),
	}
	err = errors.Join(
		s.installerOffer.load(ctx),
		at.load(ctx, h.Store, cfg),
		s.loadAddresses(ctx),
		s.loadNotices(ctx),
		s.tunnels.loadOrigins(ctx),
	)
	at.always = s.Forwards() // a mailbox serves the page without an address of its own
	if h.Mailbox && cfg != (Config{}) && !s.Forwards() {
		h.Log.Warn("the mailbox does not serve the page for phones: it needs --domain, or a port in --web and a name or address that phones can reach")
	}
	return s, err
}

// Run reacts to room changes and expiry times until ctx is done.
func (s *Service) Run(ctx context.Context) error {
	defer s.unsaved.save(ctx, s.host)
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
		s.addressBook.changing.Lock()
		next := s.refreshAddresses(ctx)
		s.addressBook.changing.Unlock()
		s.sendKeys(ctx)
		s.eraseKeys(ctx, erased)
		next = earlier(next, s.reconcile())
		s.unsaved.save(ctx, s.host)
		if next.IsZero() {
			timer.Stop()
		} else {
			timer.Reset(s.host.Until(next))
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

// Package phones opens rooms to people on phones: it keeps the addresses, listens while one is valid, lets people in, and
// tells the other members what it serves. It knows neither HTTP nor the page.
package phones

import (
	"context"
	"crypto/ecdh"
	"crypto/hmac"
	"crypto/sha256"
	"errors"
	"sync"
	"time"

	"tertulia/node/internal/host"
	"tertulia/node/internal/people"
	"tertulia/node/internal/registry"
	"tertulia/ordering"
)

// Config says where the page is served.
type Config struct {
	Listen string // host:port; "" is all interfaces, and no port or 0 is the one that the node keeps
	URL    string // under which phones reach the page, behind a proxy or with a certificate
	TLS    bool   // the scheme is https
}

// Service is the node's side of the page.
type Service struct {
	Key      *ecdh.PrivateKey // stable for the device
	Listener *Listener

	host    *host.Host
	people  *people.People
	rooms   *registry.Registry
	setName func(context.Context, string) error
	place   place
	keyName [10]byte      // with which codes begin
	wake    chan struct{} // one place
	joining chan struct{} // a place for each person whose line is being written

	// changing is held while addresses come or go, across the commit. It comes before mu.
	changing sync.Mutex

	mu        sync.Mutex                 // guards what follows, and all that it points to
	addresses []*address                 // oldest first
	visits    map[string]map[*visit]bool // by their secret
	served    map[ordering.RoomID]*room
	unkept    map[string][]byte // notices that are still to be written, as settings
	folder    string            // of the installers
}

// Load reads what is on the disk. setName names the node's person.
func Load(ctx context.Context, h *host.Host, p *people.People, rooms *registry.Registry, cfg Config, setName func(context.Context, string) error) (*Service, error) {
	derive := hmac.New(sha256.New, h.Key.Seed())
	derive.Write([]byte("tertulia page key v1\x00"))
	key, err := ecdh.X25519().NewPrivateKey(derive.Sum(nil))
	if err != nil {
		return nil, err
	}
	s := &Service{
		Key: key, Listener: newListener(), host: h, people: p, rooms: rooms, setName: setName,
		wake: make(chan struct{}, 1), joining: make(chan struct{}, maxJoining),
		visits: make(map[string]map[*visit]bool), unkept: make(map[string][]byte), served: make(map[ordering.RoomID]*room),
	}
	sum := sha256.Sum256(key.PublicKey().Bytes())
	copy(s.keyName[:], sum[:])
	folder, err := h.Store.Get(ctx, host.SettingInstallers)
	s.folder = string(folder)
	return s, errors.Join(err, s.place.load(ctx, h.Store, cfg), s.loadAddresses(ctx), s.loadNotices(ctx))
}

// Run follows the rooms and the clock until ctx ends.
func (s *Service) Run(ctx context.Context) error {
	defer s.keepNotices(ctx)
	defer s.Listener.stop()
	changes := s.host.Changes(ctx)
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
		next := s.tidy(ctx)
		s.changing.Unlock()
		next = earlier(next, s.settle())
		s.keepNotices(ctx)
		if next.IsZero() {
			timer.Stop()
		} else {
			timer.Reset(time.Until(next))
		}
	}
}

// Wake has Run look at everything again. It does not wait.
func (s *Service) Wake() {
	select {
	case s.wake <- struct{}{}:
	default:
	}
}

// earlier returns the first of two times, of which zero is never.
func earlier(a, b time.Time) time.Time {
	if a.IsZero() || !b.IsZero() && b.Before(a) {
		return b
	}
	return a
}

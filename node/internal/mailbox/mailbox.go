// Package mailbox is a node that keeps rooms for their members (docs/protocol.md#mailboxes): its links, which rooms it
// takes, and its limits. Replicas run these rooms like any others. The package never sees a room key.
package mailbox

import (
	"context"
	"encoding/json"
	"sync"

	"tertulia/chat"
	"tertulia/node/internal/filecache"
	"tertulia/node/internal/host"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/p2p/wire"
	"tertulia/storage"
)

// Mailbox answers those who use this node as a mailbox. At other nodes it refuses everything.
type Mailbox struct {
	host  *host.Host
	rooms *registry.Registry
	node  node
	cache *filecache.Cache

	DiskFits func(bytes uint64) bool                   // reports whether the disk has so much free
	OnNews   func(ordering.DeviceKey, ordering.RoomID) // is told at a member that a device has sent news of a room

	posting sync.Mutex // held while the letters on the disk change

	mu     sync.Mutex
	limits chat.MailboxLimits // of rooms without their own; zero fields mean the defaults
	disk   chat.Fullness
	kept   map[ordering.RoomID]*kept
}

// node makes and ends rooms.
type node interface {
	// Open makes a new room durable, and runs it. The caller holds the registry's Entering.
	Open(context.Context, *storage.Write) (chat.Room, error)
	// Drop ends a room, and deletes it from the disk. The caller holds the registry's Entering.
	Drop(context.Context, *replica.Room) error
}

// New returns the mailbox of a node.
func New(h *host.Host, rooms *registry.Registry, cache *filecache.Cache, n node) *Mailbox {
	m := &Mailbox{cache: cache, host: h, rooms: rooms, node: n, kept: make(map[ordering.RoomID]*kept)}
	m.DiskFits = func(bytes uint64) bool { return storage.Fits(h.Dir, bytes) }
	if h.Mailbox {
		cache.Named = m.Names
	}
	return m
}

// Claim reports whether a data directory is a mailbox's. With want, one without rooms becomes so for good, and gets
// its first link.
func Claim(ctx context.Context, s *storage.Store, want bool) (bool, error) {
	set, err := s.Get(ctx, host.SettingMailbox)
	if err != nil || set != nil || !want {
		return set != nil, err
	}
	rooms, err := s.Rooms(ctx)
	if err == nil && len(rooms) > 0 {
		err = chat.Errorf(chat.CodeInvalid, "A mailbox is a member of no room, and this data directory has rooms.").WithHint("Name another directory with --data.")
	}
	if err != nil {
		return false, err
	}
	first := newLink("")
	b, err := json.Marshal(first)
	if err != nil {
		return false, err
	}
	return true, s.Commit(ctx, &storage.Write{Put: map[string][]byte{host.SettingMailbox: {1}, host.SettingMailboxLink + first.ID: b}})
}

// Serve answers a request.
func (m *Mailbox) Serve(ctx context.Context, d ordering.DeviceKey, req wire.MailRequest) wire.MailReply {
	answer := answers[req.Call]
	switch {
	case req.Call == news:
		m.OnNews(d, req.Room)
		return wire.MailReply{}
	case !m.host.Mailbox:
		return wire.MailReply{Refused: string(NoMailbox)}
	case answer == nil:
		return wire.MailReply{Refused: string(UnknownCall)}
	}
	return answer(ctx, m, d, req)
}

// put stores a setting as JSON.
func (m *Mailbox) put(ctx context.Context, key string, value any) error {
	b, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return m.host.Store.Put(ctx, key, b)
}

// get reads what put has stored, if anything.
func (m *Mailbox) get(ctx context.Context, key string, value any) error {
	b, err := m.host.Store.Get(ctx, key)
	if b == nil {
		return err
	}
	return json.Unmarshal(b, value)
}

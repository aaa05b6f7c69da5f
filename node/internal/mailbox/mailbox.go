// Package mailbox implements the server side of a mailbox: a node that stores rooms' encrypted entries and
// files for members who are offline (docs/protocol/mailboxes.md#mailboxes). It never has a room key. Ordinary replicas
// run the rooms, and package mailing is the client side.
//
// [Mailbox] serves the remote procedures (see [Call]), manages the links that authorize users, and enforces
// quotas and retention. [RequestQueue] forwards join requests and conversation requests when their recipients
// connect.
//
// A mailbox is not a member, because version 0.2.0 gives the room keys to all members. It therefore cannot write
// entries, and a room in which it votes needs leader mode.
package mailbox

import (
	"context"
	"encoding/json"
	"sync"

	"tertulia/chat"
	"tertulia/internal/async/longlock"
	"tertulia/node/internal/filecache"
	"tertulia/node/internal/host"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/p2p/wire"
	"tertulia/storage"
)

// Mailbox serves the users of this node as a mailbox. On a node that is not a mailbox, it refuses all calls.
type Mailbox struct {
	host  *host.Host
	rooms *registry.Registry
	node  node
	cache *filecache.Cache

	DiskFits func(bytes uint64) bool // reports whether that much disk space is free
	// TotalBytes limits the entries and files of all rooms together, as a small disk would. 0 means no limit.
	TotalBytes int64
	// OnNews is called on a member's node when a mailbox reports that its status for a room has changed.
	OnNews func(ordering.DeviceKey, ordering.RoomID)

	lettersMu longlock.Mutex // serializes changes to the stored letters
	asking    longlock.Mutex // makes checking the limits of direct requests and opening the room atomic

	mu     sync.Mutex
	limits chat.MailboxLimits // for rooms without overrides; zero fields mean the defaults
	disk   chat.Fullness
	kept   map[ordering.RoomID]*storedRoom
}

// node is the part of the node that creates and deletes rooms.
type node interface {
	// Open persists a new room and starts it. The caller must hold the registry's Entering mutex.
	Open(context.Context, *storage.Write) (chat.Room, error)
	// Drop stops a room and deletes it from the disk. The caller must hold the registry's Entering mutex.
	Drop(context.Context, *replica.Room) error
}

// New returns the mailbox of a node.
func New(h *host.Host, rooms *registry.Registry, cache *filecache.Cache, n node) *Mailbox {
	m := &Mailbox{cache: cache, host: h, rooms: rooms, node: n, kept: make(map[ordering.RoomID]*storedRoom)}
	m.DiskFits = func(bytes uint64) bool { return storage.Fits(h.Dir, bytes) }
	if h.Mailbox {
		cache.Named = m.References
	}
	return m
}

// Claim reports whether a data directory belongs to a mailbox. If want is set, it permanently turns a
// directory without rooms into a mailbox and creates its first link.
func Claim(ctx context.Context, s *storage.Store, want bool) (bool, error) {
	set, err := s.Get(ctx, host.SettingMailbox)
	if err != nil || set != nil || !want {
		return set != nil, err
	}
	rooms, err := s.Rooms(ctx)
	if err == nil && len(rooms) > 0 {
		err = chat.Errorf(chat.CodeInvalid, "This data directory contains rooms, so it cannot be used for a mailbox.").
			WithHint("Use a different data directory with --data.")
	}
	if err != nil {
		return false, err
	}
	first := newLink("", s.Clock.Now())
	b, err := json.Marshal(first)
	if err != nil {
		return false, err
	}
	return true, s.Commit(ctx, &storage.Write{Put: map[string][]byte{
		host.SettingMailbox:                {1},
		host.SettingMailboxLink + first.ID: b,
	}})
}

// Serve answers a request.
func (m *Mailbox) Serve(ctx context.Context, d ordering.DeviceKey, req wire.MailRequest) wire.MailReply {
	answer := handlers[req.Call]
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

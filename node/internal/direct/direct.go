// Package direct sets up one-to-one conversations. It delivers the request to the other person, and merges
// the two rooms that result when both people start a conversation at once. Each conversation is an ordinary
// room, which this package does not run.
package direct

import (
	"bytes"
	"context"
	"encoding/hex"
	"slices"
	"strconv"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/wake"
	"tertulia/node/internal/history"
	"tertulia/node/internal/host"
	"tertulia/node/internal/people"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/storage"
)

// Conversations finds and starts private rooms, and delivers their requests to the other person.
type Conversations struct {
	// OnWake is called by Wake, when a connection, a room's members or a request has changed.
	OnWake func()
	// UsesMailbox reports whether a device is a mailbox of the user or of a local room.
	UsesMailbox func(ordering.DeviceKey) bool

	host    *host.Host
	people  *people.People
	rooms   *registry.Registry
	history *history.History
	node    node

	wakeup wake.Signal // wakes Run to deliver requests and merge rooms
}

// node is the part of the node that creates, joins and leaves rooms.
type node interface {
	JoinUser(ctx context.Context, room, username string) error
	LeaveRoom(ctx context.Context, ref string) error
	// Open persists a new room and starts it. The caller must hold the registry's Entering mutex.
	Open(context.Context, *storage.Write) (chat.Room, error)
}

// New returns a Conversations for the given rooms. The caller must call Run.
func New(h *host.Host, p *people.People, rooms *registry.Registry, lines *history.History, node node) *Conversations {
	return &Conversations{
		OnWake:      func() {},
		UsesMailbox: func(ordering.DeviceKey) bool { return false },
		host:        h,
		people:      p,
		rooms:       rooms,
		history:     lines,
		node:        node,
		wakeup:      wake.New(),
	}
}

// Asker returns the name of the person who begins a conversation. By default that is the owner of this device.
func (ds *Conversations) Asker(ctx context.Context, username string) (string, error) {
	if username == "" && ds.people.Reader(ctx) == "" {
		for _, r := range ds.rooms.All() {
			if owner, known := r.View().Authors.Owner(ds.host.Device); known {
				return owner.Name, nil
			}
		}
	}
	return ds.people.Person(ctx, username)
}

// Prepare checks that other has a node of their own to receive a request. It then joins username to the room
// shared with other, so that their node can identify the requester.
func (ds *Conversations) Prepare(ctx context.Context, username string, other registry.Contact) error {
	homes := ds.rooms.DevicesOf(other.Key)
	delete(homes, ds.host.Device)
	v := other.Room.View()
	wasHome := func(m dag.Member) bool { return m.Former && v.Authors.IsOwnDevice(m.Device, other.Key) }
	if len(homes) == 0 && (v.Private() || slices.ContainsFunc(v.Members, wasHome)) {
		return chat.Errorf(chat.CodeForbidden, "You no longer share a room with %s.", other.Name).
			WithHint("A request for a direct conversation can arrive only while you share a room.")
	}
	if len(homes) == 0 {
		return chat.Errorf(chat.CodeForbidden,
			"%s uses somebody else's computer, whose owner could read your direct messages.",
			other.Name).
			WithHint("For direct messages, each person needs their own node.")
	}
	return ds.node.JoinUser(ctx, other.Room.ID.String(), username)
}

// Between returns the private room of two people, or nil. If there are several, it prefers the newest that
// both sides have, and otherwise the one with the lowest ID.
func (ds *Conversations) Between(own, other ordering.PersonKey) (best *replica.Room) {
	for _, r := range slices.Backward(ds.rooms.All()) {
		v := r.View()
		open := (v.Room.State == chat.Joining || v.Inside()) && !v.Leaving
		samePair := v.Pair.Own == own && v.Pair.Other == other
		if !samePair || !open || v.Over() {
			continue
		}
		switch {
		case ds.delivered(v):
			return r
		case best == nil || bytes.Compare(r.ID[:], best.ID[:]) < 0:
			best = r
		}
	}
	return best
}

// delivered reports whether the private room has reached a device of the other person.
func (ds *Conversations) delivered(v *roomview.View) bool {
	if v.Pair.Kind != chat.Direct {
		return false
	}
	if !v.Pair.Began || v.Over() || v.Authors.Joined(v.Pair.Other) {
		return true
	}
	// With a mailbox, devices are admitted before they receive the room, so membership proves nothing.
	if len(v.Mailboxes) > 0 {
		return false
	}
	homes := ds.rooms.LastDevicesOf(v.Pair.Other)
	return slices.ContainsFunc(v.Members, func(m dag.Member) bool { return homes[m.Device] != "" && !v.Ours(m.Device) })
}

// Trusts reports whether requests from other are accepted automatically: the local user has verified other,
// or has started or accepted a conversation with them before.
func (ds *Conversations) Trusts(own, other ordering.PersonKey) bool {
	if ds.people.IsVerified(context.Background(), other) {
		return true
	}
	return slices.ContainsFunc(ds.rooms.All(), func(r *replica.Room) bool {
		v := r.View()
		samePair := v.Pair.Own == own && v.Pair.Other == other
		return samePair && (v.Pair.Began || v.Authors.Joined(own))
	})
}

// Refuse makes the node ignore requests from p for a week, and returns the end of that time.
func (ds *Conversations) Refuse(ctx context.Context, p ordering.PersonKey) (time.Time, error) {
	until := ds.host.Now().Add(refusalLasts)
	value := strconv.AppendInt(nil, until.UnixMilli(), 10)
	return until, ds.host.Store.Put(ctx, host.SettingRefused+hex.EncodeToString(p[:]), value)
}

// refuses reports whether requests from p are currently ignored, after a refusal on this device or on a linked one.
// See [Conversations.Refuse].
func (ds *Conversations) refuses(ctx context.Context, p ordering.PersonKey) bool {
	b, err := ds.host.Store.Get(ctx, host.SettingRefused+hex.EncodeToString(p[:]))
	until, _ := strconv.ParseInt(string(b), 10, 64) // 0 if p was never refused
	elsewhere, _ := strconv.ParseInt(ds.people.Linked.Book()[people.ChoiceOf(people.ChoiceRefused, p)].Value, 10, 64)
	return err != nil || ds.host.Now().UnixMilli() < max(until, elsewhere)
}

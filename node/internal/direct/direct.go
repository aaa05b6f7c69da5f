// Package direct begins conversations of two people, brings their requests to the other side, and merges two that have
// crossed. Such a conversation is an ordinary room, and this package does not run it.
package direct

import (
	"bytes"
	"context"
	"encoding/hex"
	"slices"
	"strconv"
	"time"

	"tertulia/chat"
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

// Conversations finds and begins private rooms, and brings them to the other person (delivery.go).
type Conversations struct {
	OnWake      func()                        // is called by Wake: a connection, a room's members or a request has changed
	UsesMailbox func(ordering.DeviceKey) bool // reports whether a device is a mailbox of the person, or of a room here

	host    *host.Host
	people  *people.People
	rooms   *registry.Registry
	history *history.History
	node    node

	news chan struct{} // one place: there may be something to deliver or to merge
}

// node makes and ends rooms.
type node interface {
	JoinUser(ctx context.Context, room, username string) error
	LeaveRoom(ctx context.Context, ref string) error
	// open makes a new room durable, and runs it. The caller holds the registry's entering.
	Open(context.Context, *storage.Write) (chat.Room, error)
}

// New returns the direct conversations among rooms. They are to run.
func New(h *host.Host, p *people.People, rooms *registry.Registry, lines *history.History, node node) *Conversations {
	return &Conversations{OnWake: func() {}, UsesMailbox: func(ordering.DeviceKey) bool { return false }, host: h, people: p, rooms: rooms, history: lines, node: node, news: make(chan struct{}, 1)}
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

// Prepare makes sure that a request can reach a person, and that their node knows who asks.
func (ds *Conversations) Prepare(ctx context.Context, username string, other registry.Contact) error {
	homes := ds.rooms.HomesOf(other.Key)
	if delete(homes, ds.host.Device); len(homes) == 0 {
		return chat.Errorf(chat.CodeForbidden, "%s writes at the computer of somebody else, who could read along.", other.Name).
			WithHint("Direct messages need a node on each side.")
	}
	return ds.node.JoinUser(ctx, other.Room.ID.String(), username)
}

// Between returns the room in which two persons talk, or nil. Of several, that is the newest that both have,
// else the one with the lowest id.
func (ds *Conversations) Between(own, other ordering.PersonKey) (best *replica.Room) {
	for _, r := range slices.Backward(ds.rooms.All()) {
		v := r.View()
		open := v.Room.State == chat.Joining || v.Inside()
		switch {
		case v.Pair.Own != own || v.Pair.Other != other || !open || v.Over():
		case ds.delivered(v):
			return r
		case best == nil || bytes.Compare(r.ID[:], best.ID[:]) < 0:
			best = r
		}
	}
	return best
}

// delivered reports whether a device of the other person has a private room.
func (ds *Conversations) delivered(v *roomview.View) bool {
	if v.Pair.Kind != chat.Direct {
		return false
	}
	if !v.Pair.Began || v.Over() || v.Authors.Joined(v.Pair.Other) {
		return true
	}
	if len(v.Mailboxes) > 0 { // devices are admitted before they have heard of the room
		return false
	}
	homes := ds.rooms.HomesOf(v.Pair.Other)
	return slices.ContainsFunc(v.Members, func(m dag.Member) bool { return homes[m.Device] != "" && !v.Ours(m.Device) })
}

// Trusts reports whether a person needs no yes: the person here has verified them, or wanted to talk with them before.
func (ds *Conversations) Trusts(own, other ordering.PersonKey) bool {
	return ds.people.IsVerified(context.Background(), other) || slices.ContainsFunc(ds.rooms.All(), func(r *replica.Room) bool {
		v := r.View()
		return v.Pair.Own == own && v.Pair.Other == other && (v.Pair.Began || v.Authors.Joined(own))
	})
}

// Refuse has the requests of a person ignored for a week.
func (ds *Conversations) Refuse(ctx context.Context, p ordering.PersonKey) error {
	until := time.Now().Add(refusalLasts).UnixMilli()
	return ds.host.Store.Put(ctx, host.SettingRefused+hex.EncodeToString(p[:]), strconv.AppendInt(nil, until, 10))
}

// refuses reports whether a person's request was refused of late.
func (ds *Conversations) refuses(ctx context.Context, p ordering.PersonKey) bool {
	b, err := ds.host.Store.Get(ctx, host.SettingRefused+hex.EncodeToString(p[:]))
	until, _ := strconv.ParseInt(string(b), 10, 64) // 0 if there is none
	return err != nil || time.Now().UnixMilli() < until
}

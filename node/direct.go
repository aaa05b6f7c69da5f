package node

import (
	"bytes"
	"context"
	"encoding/hex"
	"slices"
	"strconv"
	"time"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/ordering/dag"
)

// directs finds and begins private rooms, and brings them to the other person (courier.go).
type directs struct {
	n    *Node
	news chan struct{} // one place: there may be something to deliver or to merge
}

// OpenDirect returns the conversation of two people, and begins it if there is none: username, who uses this
// node, and a person of a room, or of any if room is "". Without a person it returns the notes of username.
func (n *Node) OpenDirect(ctx context.Context, room, username, person string) (chat.Room, error) {
	n.entering.Lock()
	defer n.entering.Unlock()
	if n.cfg.Relay {
		return chat.Room{}, errRelay
	}
	name, err := n.directs.asker(ctx, username)
	if err != nil {
		return chat.Room{}, err
	}
	var other contact
	if person != "" {
		if other, err = n.contactCalled(ctx, room, person); err != nil {
			return chat.Room{}, err
		}
	}
	key, err := n.clientKey(ctx, name)
	if err != nil {
		return chat.Room{}, err
	}
	own := personKey(key)
	if person == "" || other.key == own {
		other = contact{key: own, name: chat.NotesName}
	}
	if r := n.directs.between(own, other.key); r != nil {
		return n.roomOf(ctx, r)
	}
	if other.key != own {
		if err := n.directs.prepare(ctx, name, other); err != nil {
			return chat.Room{}, err
		}
	}
	return n.foundRoom(ctx, ordering.Genesis{Name: other.name, Mode: ordering.Lamport, Pair: ordering.Pair{From: own, To: other.key}})
}

// asker returns the name of the person who begins a conversation. By default that is the owner of this device.
func (ds *directs) asker(ctx context.Context, username string) (string, error) {
	if username == "" && ds.n.reader(ctx) == "" {
		for _, r := range ds.n.all() {
			if owner, known := r.view.Load().authors.owner(ds.n.id.origin.Device); known {
				return owner.Name, nil
			}
		}
	}
	return ds.n.person(ctx, username)
}

// prepare makes sure that a request can reach a person, and that their node knows who asks.
func (ds *directs) prepare(ctx context.Context, username string, other contact) error {
	homes := ds.n.homesOf(other.key)
	if delete(homes, ds.n.id.origin.Device); len(homes) == 0 {
		return chat.Errorf(chat.CodeForbidden, "%s writes at the computer of somebody else, who could read along.", other.name).
			WithHint("Direct messages need a node on each side.")
	}
	return ds.n.JoinUser(ctx, other.room.id.String(), username)
}

// contact is somebody who writes in a room.
type contact struct {
	key  ordering.PersonKey
	name string
	room *room
}

// contactCalled finds a person as personCalled does: in one room, or in all if ref is "".
func (g *registry) contactCalled(ctx context.Context, ref, person string) (found contact, err error) {
	if ref != "" {
		if found.room, err = g.findOpen(ctx, ref); err == nil {
			found.key, found.name, err = found.room.personCalled(person)
		}
		return found, err
	}
	for _, r := range g.readable(ctx) {
		key, name, err := r.personCalled(person)
		if v := r.view.Load(); v.pair.kind == chat.Direct && v.room.With.ID == person { // also one who has not written there
			key, name, err = v.pair.other, v.room.With.Name, nil
		}
		switch c := (contact{key, name, r}); {
		case chat.CodeOf(err) == chat.CodeNotFound:
		case err != nil:
			return found, err
		case personOf(key, name).ID == person: // nobody can take the id of another as a name
			return c, nil
		case isPersonID(person):
		case found.room == nil:
			found = c
		case found.key != key:
			return found, chat.Errorf(chat.CodeAmbiguous, "Several people are called %q.", person).WithHint("Say where the person writes, with --room.")
		}
	}
	if found.room == nil {
		return found, chat.Errorf(chat.CodeNotFound, "Nobody called %q writes in a room of this node.", person).
			WithHint("`tertulia members` lists the members, and with --json all who write.")
	}
	return found, nil
}

func isPersonID(ref string) bool {
	b, err := hex.DecodeString(ref)
	return err == nil && len(b) == 8
}

// between returns the room in which two persons talk, or nil. Of several, that is the newest that both have,
// else the one with the lowest id.
func (ds *directs) between(own, other ordering.PersonKey) (best *room) {
	for _, r := range slices.Backward(ds.n.all()) {
		v := r.view.Load()
		open := v.room.State == chat.Joining || v.inside()
		switch {
		case v.pair.own != own || v.pair.other != other || !open || v.over():
		case ds.delivered(v):
			return r
		case best == nil || bytes.Compare(r.id[:], best.id[:]) < 0:
			best = r
		}
	}
	return best
}

// delivered reports whether a device of the other person has a private room.
func (ds *directs) delivered(v *roomView) bool {
	if v.pair.kind != chat.Direct {
		return false
	}
	if !v.pair.began || v.over() || v.authors.joined(v.pair.other) {
		return true
	}
	homes := ds.n.homesOf(v.pair.other)
	return slices.ContainsFunc(v.members, func(m dag.Member) bool { return homes[m.Device] != "" && !v.ours(m.Device) })
}

// trusts reports whether a person needs no yes: the person here has verified them, or wanted to talk with them before.
func (ds *directs) trusts(own, other ordering.PersonKey) bool {
	return ds.n.isVerified(context.Background(), other) || slices.ContainsFunc(ds.n.all(), func(r *room) bool {
		v := r.view.Load()
		return v.pair.own == own && v.pair.other == other && (v.pair.began || v.authors.joined(own))
	})
}

// AnswerRequest accepts a direct conversation that somebody asks for, or refuses and leaves it. After a
// refusal, that person's requests are ignored for refusalLasts.
func (n *Node) AnswerRequest(ctx context.Context, ref string, accept bool) error {
	r, err := n.findOpen(ctx, ref)
	if err != nil {
		return err
	}
	v := r.view.Load()
	own, ok := n.profileOf(v.pair.own)
	switch {
	case !ok || v.pair.kind != chat.Direct || v.pair.agreed && !accept:
		return chat.Errorf(chat.CodeNotFound, "%s is no request that waits for an answer.", v.meta.Name).WithHint("`tertulia rooms` shows those that do.")
	case v.pair.agreed:
		return nil
	case accept:
		if err := r.outbox.sayAndWait(ctx, r.person(own.key, ordering.LineJoined, clientJoined, ordering.Payload{Name: own.name})); err != nil {
			return err
		}
		return r.do(ctx, r.views.showTitles) // for a caller that looks at once
	}
	until := time.Now().Add(refusalLasts).UnixMilli()
	if err := n.store.Put(ctx, settingRefused+hex.EncodeToString(v.pair.other[:]), strconv.AppendInt(nil, until, 10)); err != nil {
		return err
	}
	return n.LeaveRoom(ctx, r.id.String())
}

// refuses reports whether a person's request was refused of late.
func (ds *directs) refuses(ctx context.Context, p ordering.PersonKey) bool {
	b, err := ds.n.store.Get(ctx, settingRefused+hex.EncodeToString(p[:]))
	until, _ := strconv.ParseInt(string(b), 10, 64) // 0 if there is none
	return err != nil || time.Now().UnixMilli() < until
}

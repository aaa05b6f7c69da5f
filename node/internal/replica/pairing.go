package replica

import (
	"context"

	"tertulia/chat"
	"tertulia/node/internal/people"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// tellPair tells of what has become of a private room since the view old.
func (vs *views) tellPair(old, v *roomview.View, members bool) {
	now := v.Room.Waiting.Reason
	if !v.Private() || old == nil || !members && old.Room.Waiting.Reason == now {
		return
	}
	vs.Directs.Wake()
	if now == chat.WaitRequest && old.Room.Waiting.Reason != now {
		vs.Host.Emit(chat.Event{Type: chat.EventRequest, Room: v.Room.Name, RoomID: v.Room.ID, Title: v.Room.Name, PersonID: v.Room.With.ID})
	}
}

// mayBePrivate reports whether the pair of a genesis is to be believed, since anybody can name any two persons there.
// Either the genesis is here already, made here or checked by ServeDirect, or a linked device has the room.
func (r *shared) mayBePrivate() bool {
	return r.View().Private() || r.People.Linked.Book()[people.ChoiceOf(people.ChoiceRoom, r.ID)].Value == people.Chosen
}

// pairingOf returns the pairing of a view that has its members.
func (vs *views) pairingOf(v *roomview.View) roomview.Pairing {
	if vs.pair == (ordering.Pair{}) {
		return roomview.Pairing{}
	}
	p := roomview.Pairing{Kind: chat.Direct, Own: vs.pair.From, Other: vs.pair.To, Began: true, Linked: vs.People.Linked.Has}
	if _, asked := vs.People.KeyOf(p.Other); p.Own == p.Other {
		p.Kind = chat.Notes
	} else if asked && vs.core.Graph().Creator().Device != v.Origin.Device {
		p.Own, p.Other, p.Began = p.Other, p.Own, false
	}
	p.Blocked = vs.People.Blocks.Has(p.Other)
	p.Agreed = p.Began || v.Authors.Joined(p.Own) || vs.Directs.Trusts(p.Own, p.Other)
	return p
}

// resident returns the person as whom this node joins the room by itself, if it does.
func (r *shared) resident() (people.Profile, bool) {
	v := r.View()
	if r.pair == (ordering.Pair{}) {
		return r.People.Profile()
	}
	own, ok := r.People.ProfileOf(v.Pair.Own)
	return own, ok && v.Pair.Agreed
}

// AuthorIn is author, but in a private room this node acts as that room's person alone.
func (r *Room) AuthorIn(ctx context.Context, username string) (string, error) {
	v := r.View()
	if !v.Private() {
		return r.People.Author(ctx, username)
	}
	own, ok := r.People.ProfileOf(v.Pair.Own)
	if !ok {
		return "", chat.Errorf(chat.CodeForbidden, "%s is a conversation of other people.", v.Meta.Name)
	}
	return own.Name, nil
}

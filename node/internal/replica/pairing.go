package replica

import (
	"context"

	"tertulia/chat"
	"tertulia/node/internal/people"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// notifyPairChange signals when a private room's members or waiting reason changed between old and v, and emits an
// event for a new conversation request.
func (vs *views) notifyPairChange(old, v *roomview.View, membersChanged bool) {
	if old != nil && v.Pair.Agreed && !old.Pair.Agreed {
		vs.onAgreed()
	}
	if membersChanged && !v.Private() {
		vs.Siblings.RefreshDirects()
		vs.Directs.Wake() // a waiting request may have a new addressee
	}
	if !v.Private() || old == nil {
		return
	}
	reason := v.Room.Waiting.Reason
	reasonChanged := reason != old.Room.Waiting.Reason
	if !membersChanged && !reasonChanged {
		return
	}
	vs.Directs.Wake()
	if reasonChanged && reason == chat.WaitRequest && !v.IsLeft() {
		vs.Host.Emit(chat.Event{
			Type:     chat.EventRequest,
			Room:     v.Room.Name,
			RoomID:   v.Room.ID,
			Title:    v.Room.Name,
			PersonID: v.Room.With.ID,
		})
	}
}

// isOnline reports whether any device of a person is shown as online, whichever rooms it shares with this node.
func (vs *views) isOnline(person ordering.PersonKey) bool {
	for device := range vs.Siblings.DevicesOf(person) {
		if vs.Host.Connections.SeemsOnline(device) {
			return true
		}
	}
	return false
}

// agreed notifies the rest of the node that the direct conversation has been accepted.
func (r *Room) agreed() {
	r.presence.Schedule(r.Host.Now()) // the other person may now get the receipts
	if r.OnAgreed != nil {
		r.OnAgreed(r)
	}
}

// mayBePrivate reports whether to trust a genesis that declares the room private to two people, which anybody
// could claim. It is trusted if it is already stored (created locally or checked by ServeDirect), or if a
// linked device has the room.
func (j *joining) mayBePrivate() bool {
	return j.View().Private() || j.People.Linked.Book()[people.ChoiceOf(people.ChoiceRoom, j.ID)].Value == people.Chosen
}

// pairingOf describes the two people of a private room, and returns the zero value for a group. The members
// of v must already be filled in.
func (vs *views) pairingOf(v *roomview.View) roomview.Pairing {
	if vs.state.pair == (ordering.Pair{}) {
		return roomview.Pairing{}
	}
	p := roomview.Pairing{
		Kind:   chat.Direct,
		Own:    vs.state.pair.From,
		Other:  vs.state.pair.To,
		Began:  true,
		Linked: vs.People.Linked.Has,
	}
	_, isRecipientLocal := vs.People.KeyOf(p.Other)
	if p.Own == p.Other {
		p.Kind = chat.Notes
	} else if isRecipientLocal && vs.state.core.Graph().Creator().Device != v.Origin.Device {
		p.Own, p.Other = p.Other, p.Own
		p.Began = false
	}
	p.Hosts = make(map[ordering.DeviceKey][]ordering.DeviceKey, len(v.Members))
	for _, m := range v.Members {
		p.Hosts[m.Device] = vs.state.core.Graph().HostsOf(m.Device)
	}
	p.Blocked = vs.People.Blocks.Has(p.Other)
	isAcceptedOnAnyDevice := vs.People.Linked.Book()[people.ChoiceOf(people.ChoiceAccepted, vs.ID)].Value == people.Chosen
	p.Agreed = p.Began || v.Authors.Joined(p.Own) || isAcceptedOnAnyDevice || vs.Directs.Trusts(p.Own, p.Other)
	return p
}

// savePartnerName stores the name of a person who has not written in a direct conversation yet. The name comes from a group,
// which may be deleted.
func (r *Room) savePartnerName() {
	v := r.View()
	if v.Pair.OtherName == "" || v.Pair.OtherName == r.meta.Name || v.Authors.Joined(v.Pair.Other) {
		return
	}
	r.meta.Name = v.Pair.OtherName
	if err := r.saveMeta(); err != nil {
		r.Log.Warn("could not store the other person's name", "err", err)
	}
}

// ownProfile returns the person whom this node automatically announces in the room, if there is one.
func (ls *lines) ownProfile() (people.Profile, bool) {
	v := ls.View()
	if ls.state.pair == (ordering.Pair{}) {
		return ls.People.Profile()
	}
	own, ok := ls.People.ProfileOf(v.Pair.Own)
	return own, ok && v.Pair.Agreed
}

// AuthorIn resolves username to an author's name, like People.Author. In a private room it ignores username
// and returns the local participant.
func (r *Room) AuthorIn(ctx context.Context, username string) (string, error) {
	v := r.View()
	if !v.Private() {
		return r.People.Author(ctx, username)
	}
	own, ok := r.People.ProfileOf(v.Pair.Own)
	if !ok {
		return "", chat.Errorf(chat.CodeForbidden,
			"%s is a private conversation that belongs to other people.", v.Meta.Name)
	}
	return own.Name, nil
}

package node

import (
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/storage"
)

// A private room is an ordinary one whose genesis names two persons: a direct conversation or, if both are
// the same, notes. A person says yes to it by the line that they joined, so all their devices know of that.

// pairing is how a private room stands. That of a group is zero.
type pairing struct {
	kind       chat.RoomKind
	own, other ordering.PersonKey
	began      bool                          // the person here made the room
	agreed     bool                          // the person here has said yes, or is not asked
	blocked    bool                          // the person here has blocked the other
	linked     func(ordering.DeviceKey) bool // as devices.has
}

func (v *roomView) private() bool { return v.pair.kind != chat.Group }

// mayBePrivate reports whether the pair of a genesis is to be believed, since anybody can name any two persons there.
// Either the genesis is here already, made here or checked by ServeDirect, or a linked device has the room.
func (r *shared) mayBePrivate() bool {
	return r.view.Load().private() || r.n.devices.book()[choiceOf(choiceRoom, r.id)].Value == chosen
}

// pairingOf returns the pairing of a view that has its members.
func (vs *views) pairingOf(v *roomView) pairing {
	if vs.pair == (ordering.Pair{}) {
		return pairing{}
	}
	p := pairing{kind: chat.Direct, own: vs.pair.From, other: vs.pair.To, began: true, linked: vs.n.devices.has}
	if _, asked := vs.n.keyOf(p.other); p.own == p.other {
		p.kind = chat.Notes
	} else if asked && vs.core.Graph().Creator().Device != v.origin.Device {
		p.own, p.other, p.began = p.other, p.own, false
	}
	p.blocked = vs.n.blocks.has(p.other)
	p.agreed = p.began || v.authors.joined(p.own) || vs.n.directs.trusts(p.own, p.other)
	return p
}

// atHome reports whether a person has joined at a device that is theirs.
func (as authors) atHome(d ordering.DeviceKey, p ordering.PersonKey) bool {
	i := as.find(d, p)
	return i >= 0 && as[d][i].Marks&storage.AuthorAtHome != 0
}

// joined reports whether a person is at home at any device.
func (as authors) joined(p ordering.PersonKey) bool {
	for d := range as {
		if as.atHome(d, p) {
			return true
		}
	}
	return false
}

// homesOf returns the members of all rooms at which a person is at home, with the name used there. The
// person's own signature says so.
func (g *registry) homesOf(p ordering.PersonKey) map[ordering.DeviceKey]string {
	homes := make(map[ordering.DeviceKey]string)
	for _, r := range g.all() {
		v := r.view.Load()
		for d := range v.member {
			if v.meta.State != stateLeft && v.authors.atHome(d, p) {
				homes[d], _ = v.authors.nameOf(d, p)
			}
		}
	}
	for _, r := range g.all() {
		for _, m := range r.view.Load().members {
			if m.Unlinked { // a thief may have it, and be in other rooms
				delete(homes, m.Device)
			}
		}
	}
	return homes
}

// ours reports whether a device of a private room belongs to the person here.
func (v *roomView) ours(d ordering.DeviceKey) bool {
	return d == v.origin.Device || v.pair.linked(d) || v.authors.atHome(d, v.pair.own)
}

// bars reports whether the room is kept from a device, because its person is blocked.
func (v *roomView) bars(d ordering.DeviceKey) bool { return v != nil && v.pair.blocked && !v.ours(d) }

// over reports whether the other person has left a direct conversation, or refused it.
func (v *roomView) over() bool {
	theirs := func(former bool) bool {
		return slices.ContainsFunc(v.members, func(m dag.Member) bool { return m.Former == former && !v.ours(m.Device) })
	}
	return v.pair.kind == chat.Direct && theirs(true) && !theirs(false)
}

// showPair makes a private room read as one. That one of two is away is nothing to tell of.
func (v *roomView) showPair() {
	c := &v.room
	c.Kind, c.Admin, c.LoneAdmin, c.Merges, c.Rules = v.pair.kind, false, false, nil, nil
	if c.Online = 1; slices.ContainsFunc(v.online, func(d ordering.DeviceKey) bool { return !v.ours(d) }) {
		c.Online++
	}
	if c.Kind == chat.Direct {
		if name, known := v.authors.nameOf(ordering.DeviceKey{}, v.pair.other); known {
			c.Name = name
		}
		c.With = v.personOf(v.pair.other, c.Name)
		c.With.Blocked = v.pair.blocked
		c.Name, v.meta.Name = c.With.Called(), c.With.Called()
	}
	if c.State != chat.Joined || !v.self || c.Waiting.Reason == chat.WaitDiffers {
		return
	}
	if c.Waiting = (chat.Waiting{Reason: v.pairWaits()}); c.Waiting.Reason != "" {
		c.Waiting.Members = []string{c.Name}
	}
}

func (v *roomView) pairWaits() chat.WaitReason {
	switch {
	case v.pair.blocked:
		return chat.WaitBlocked
	case v.over():
		return chat.WaitOver
	case !v.pair.agreed:
		return chat.WaitRequest
	case v.pair.kind == chat.Direct && v.pair.began && !v.authors.joined(v.pair.other):
		return chat.WaitConsent
	}
	return ""
}

// completePair adds to a private room what other rooms tell of it.
func (n *Node) completePair(ctx context.Context, v *roomView, c *chat.Room) {
	if c.Kind == chat.Direct {
		c.With.Verified, c.With.Namesake = n.isVerified(ctx, v.pair.other), n.doubtOf(ctx, v.pair.other)
	}
	c.Outsiders = n.outsiders(v)
}

// outsiders names the devices that were ever let into a private room, and that neither person has signed for.
func (g *registry) outsiders(v *roomView) (titles []string) {
	if !v.private() || v.room.State != chat.Joined {
		return nil
	}
	for _, m := range v.members {
		signed := func(r *room) bool {
			as := r.view.Load().authors
			return as.atHome(m.Device, v.pair.own) || as.atHome(m.Device, v.pair.other)
		}
		if !v.ours(m.Device) && !slices.ContainsFunc(g.all(), signed) {
			titles = append(titles, v.titles[m.Device])
		}
	}
	return titles
}

// inPair returns how a line reads in a private room. No page shows that one of the two has joined, or which devices
// have rights. Neither deletes what the other wrote.
func inPair(p ordering.Pair, e *ordering.Entry, l *storage.Line) *storage.Line {
	if p == (ordering.Pair{}) {
		return l
	}
	switch d, _ := decisionIn(e); {
	case e.Kind == ordering.LineJoined && (l.SenderKey == p.From || l.SenderKey == p.To), d.Deed == ordering.Appoint:
		l.Changes, l.ReplyTo = true, nil
	case e.Kind == ordering.LineDecision && l.Changes:
		return &storage.Line{}
	}
	return l
}

// resident returns the person as whom this node joins the room by itself, if it does.
func (r *shared) resident() (profile, bool) {
	v := r.view.Load()
	if r.pair == (ordering.Pair{}) {
		return r.n.profile()
	}
	own, ok := r.n.profileOf(v.pair.own)
	return own, ok && v.pair.agreed
}

// profileOf returns a person of this node.
func (p *persons) profileOf(person ordering.PersonKey) (profile, bool) {
	if own, ok := p.profile(); ok && own.person == person {
		return own, true
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	for name, key := range p.clients {
		if personKey(key) == person {
			return profile{name, key, person}, true
		}
	}
	return profile{}, false
}

// authorIn is author, but in a private room this node acts as that room's person alone.
func (n *Node) authorIn(ctx context.Context, r *room, username string) (string, error) {
	v := r.view.Load()
	if !v.private() {
		return n.author(ctx, username)
	}
	own, ok := n.profileOf(v.pair.own)
	if !ok {
		return "", chat.Errorf(chat.CodeForbidden, "%s is a conversation of other people.", v.meta.Name)
	}
	return own.name, nil
}

// mayTalk returns an error if a direct conversation takes no messages.
func (v *roomView) mayTalk() error {
	switch with := v.room.With; {
	case v.pair.blocked:
		return chat.Errorf(chat.CodeForbidden, "You have blocked %s.", with.Called()).WithHint("To end that: tertulia members unblock %s", with.ID)
	case v.over():
		return chat.Errorf(chat.CodeForbidden, "%s has refused or left this conversation.", with.Called()).
			WithHint("After a refusal, requests are ignored for a week. To begin another: tertulia rooms direct %s", with.ID)
	}
	return nil
}

// onlyInGroups is the error of something that nobody can do in a private room.
func onlyInGroups(v *roomView, act string) error {
	return chat.Errorf(chat.CodeForbidden, "%s is no group, so nobody can %s.", v.meta.Name, act).WithHint("To make a group: tertulia rooms create NAME")
}

package node

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"slices"
	"strings"

	"github.com/google/uuid"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/p2p"
)

// Administrators: who may decide what, and how that is written.

// administrator returns an error unless this device is an administrator of the room.
func (n *Node) administrator(v *roomView, act string) error {
	admins := v.admins()
	switch {
	case v.private():
		return onlyInGroups(v, act)
	case len(v.members) == 0:
		return chat.Errorf(chat.CodeBusy, "%s is still being joined.", v.meta.Name).WithHint("Wait until its history is here.")
	case v.isAdmin(n.id.origin.Device):
		return nil
	case len(admins) == 0:
		return chat.Errorf(chat.CodeForbidden, "Only an administrator can %s, and %s has none any more.", act, v.meta.Name).WithHint("Make a new room.")
	}
	return chat.Errorf(chat.CodeForbidden, "Only an administrator of %s can %s.", v.meta.Name, act).WithHint("Ask %s.", strings.Join(admins, " or "))
}

func (v *roomView) isAdmin(d ordering.DeviceKey) bool {
	return slices.ContainsFunc(v.members, func(m dag.Member) bool { return m.Admin > 0 && m.Device == d })
}

// admins returns the titles of the administrators, the eldest first.
func (v *roomView) admins() (titles []string) {
	admins := slices.DeleteFunc(slices.Clone(v.members), func(m dag.Member) bool { return m.Admin == 0 })
	slices.SortFunc(admins, func(a, b dag.Member) int { return cmp.Compare(a.Admin, b.Admin) })
	for _, m := range admins {
		if title := v.titles[v.firstOf(m.Device)]; !slices.Contains(titles, title) {
			titles = append(titles, title)
		}
	}
	return titles
}

// decides returns the entry of what an administrator decides. For the creator, earlier versions
// have kinds of their own: byCreator, with its body.
func (n *Node) decides(ctx context.Context, r *room, d ordering.Decision, byCreator ordering.Kind, body []byte) (*saying, error) {
	if byCreator != 0 && n.made(r) {
		return act(byCreator, body, nil), nil
	}
	name, err := n.person(ctx, "")
	if err != nil {
		return nil, err
	}
	key, err := n.clientKey(ctx, name)
	if err != nil {
		return nil, err
	}
	d.By = name
	return n.decision(r, key, uuid.NewString(), d), nil
}

// decision makes the entry of a decision, with the client id and the signature of the person who decides.
func (n *Node) decision(r *room, key ed25519.PrivateKey, id string, d ordering.Decision) *saying {
	s := act(ordering.LineDecision, d.Encode(), nil)
	s.Client = ordering.SignClient(key, r.id, 0, n.id.origin.Device, id, s.Body)
	return s
}

// made reports whether this device made the room.
func (n *Node) made(r *room) bool {
	return slices.ContainsFunc(r.view.Load().members, func(m dag.Member) bool { return m.Creator && m.Device == n.id.origin.Device })
}

// memberCalled returns the one member that a name stands for (chat.MembersCalled), if this device
// may decide about it. About says what, as in "remove". It also returns the devices that are meant: all of that
// person, unless the name is a node id or that of a further device.
func (n *Node) memberCalled(ctx context.Context, r *room, name, about string) (m chat.Member, d []ordering.DeviceKey, err error) {
	v := r.view.Load()
	members, err := n.Members(ctx, r.id.String())
	if err != nil {
		return m, d, err
	}
	found := chat.ByPerson(chat.MembersCalled(members, name))
	all := len(found) == 1 && found[0].LinkedTo == "" && (name != found[0].Name || name == found[0].Title)
	if all {
		members = chat.ByPerson(members)
		found = chat.MembersCalled(members, found[0].PeerID)
	}
	switch {
	case len(found) > 1:
		var nodes []string
		for _, m := range found {
			nodes = append(nodes, m.Name)
		}
		return m, d, chat.Errorf(chat.CodeAmbiguous, "%q stands for %d members of %s: %s.", name, len(found), v.meta.Name, strings.Join(nodes, ", ")).
			WithHint("Name one by its node id or its peer id: `tertulia members --json`.")
	case len(found) == 0:
		return m, d, chat.Errorf(chat.CodeNotFound, "%s has no member %q.", v.meta.Name, name).WithHint("`tertulia members` lists them.")
	}
	if err := n.administrator(v, about); err != nil {
		return m, d, err
	}
	m = found[0]
	self := members[slices.IndexFunc(members, func(m chat.Member) bool { return m.Self })]
	if !m.Self && !self.Outranks(&m) {
		err := chat.Errorf(chat.CodeForbidden, "%s has been an administrator for longer than you, and keeps that right.", m.Title)
		if elders := v.admins()[:max(0, slices.Index(v.admins(), m.Title))]; len(elders) > 0 {
			return m, d, err.WithHint("Ask %s.", strings.Join(elders, " or "))
		}
		return m, d, err.WithHint("Nobody can take it from the person that made the room.")
	}
	device := v.members[slices.IndexFunc(v.members, func(x dag.Member) bool { return p2p.PeerIDOf(x.Device) == m.PeerID })].Device
	if all {
		return m, v.devicesWith(device), nil
	}
	return m, []ordering.DeviceKey{device}, nil
}

// PromoteMember makes a member an administrator, who may do all that the creator of the room may.
func (n *Node) PromoteMember(ctx context.Context, ref, member string) error {
	return n.appoint(ctx, ref, member, ordering.Appoint)
}

// DemoteMember withdraws the right of an administrator. One may also give up one's own.
func (n *Node) DemoteMember(ctx context.Context, ref, member string) error {
	return n.appoint(ctx, ref, member, ordering.Withdraw)
}

func (n *Node) appoint(ctx context.Context, ref, member string, deed ordering.Deed) error {
	r, err := n.findOpen(ctx, ref)
	if err != nil {
		return err
	}
	m, devices, err := n.memberCalled(ctx, r, member, "decide who else is one")
	switch {
	case err != nil:
		return err
	case (m.Admin > 0) == (deed == ordering.Appoint): // it is so already
		return nil
	case m.Creator:
		return chat.Errorf(chat.CodeForbidden, "The person that made a room stays its administrator.")
	}
	v := r.view.Load()
	for _, d := range devices {
		if v.isAdmin(d) == (deed == ordering.Appoint) {
			continue
		}
		s, err := n.decides(ctx, r, ordering.Decision{Deed: deed, Device: d, Name: v.titleOf(d)}, 0, nil)
		if err == nil {
			err = r.outbox.sayAndWait(ctx, s)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

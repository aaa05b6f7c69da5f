package node

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/p2p"
)

// memberCalled is like findMember, and checks that this device may administer the member. about describes the action for
// error messages, as in "remove other members".
func (n *Node) memberCalled(
	ctx context.Context,
	r *replica.Room,
	name, about string,
) (chat.Member, []ordering.DeviceKey, error) {
	m, devices, self, err := n.findMember(ctx, r, name)
	v := r.View()
	if err := cmp.Or(err, v.RequireAdmin(about)); err != nil {
		return chat.Member{}, nil, err
	}
	if !m.Self && !self.Outranks(&m) {
		return m, nil, errOutranked(v, &m)
	}
	return m, devices, nil
}

// findMember resolves name to one member (see chat.MembersCalled). It also returns the affected devices: all of that
// person's, unless name is a node id or names an additional linked device. self is this device, or its person if m is one.
func (n *Node) findMember(
	ctx context.Context,
	r *replica.Room,
	name string,
) (m chat.Member, d []ordering.DeviceKey, self chat.Member, err error) {
	members, err := n.Members(ctx, r.ID.String())
	if err != nil {
		return m, d, self, err
	}
	v := r.View()
	found := chat.ByPerson(chat.MembersCalled(members, name))
	wholePerson := len(found) == 1 && namesPerson(name, &found[0])
	if wholePerson {
		members = chat.ByPerson(members)
		found = chat.MembersCalled(members, found[0].PeerID)
	}
	switch {
	case len(found) > 1:
		var nodes []string
		for _, m := range found {
			nodes = append(nodes, m.Name)
		}
		return m, d, self, chat.Errorf(chat.CodeAmbiguous, "%q matches %d members of %s: %s.",
			name, len(found), v.Meta.Name, strings.Join(nodes, ", ")).
			WithHint("Specify the member by node id or peer id; see `tertulia members ROOM --json`.")
	case len(found) == 0:
		return m, d, self, chat.Errorf(chat.CodeNotFound, "%s has no member %q.", v.Meta.Name, name).
			WithHint("`tertulia members ROOM` lists the members.")
	}
	m = found[0]
	if i := slices.IndexFunc(members, func(m chat.Member) bool { return m.Self }); i >= 0 {
		self = members[i]
	}
	at := slices.IndexFunc(v.Members, func(x dag.Member) bool { return p2p.PeerIDOf(x.Device) == m.PeerID })
	device := v.Members[at].Device
	if wholePerson {
		return m, v.DevicesWith(device), self, nil
	}
	return m, []ordering.DeviceKey{device}, self, nil
}

// errOutranked explains that this device cannot act against the senior administrator m, and says who can.
func errOutranked(v *roomview.View, m *chat.Member) error {
	own := v.DevicesWith(v.Origin.Device)
	for _, other := range v.Members {
		outranks := other.Admin > 0 && other.Admin < m.Admin
		if outranks && slices.Contains(own, other.Device) {
			return chat.Errorf(chat.CodeForbidden,
				"%s became an administrator before this device did. Do this on your device %s.",
				m.Title, v.Names[other.Device])
		}
	}
	err := chat.Errorf(chat.CodeForbidden,
		"%s has been an administrator for longer than you, so you cannot remove them or their rights.",
		m.Title)
	admins := v.Admins()
	seniority := max(0, slices.Index(admins, m.Title))
	if elders := admins[:seniority]; len(elders) > 0 {
		return err.WithHint("Ask %s.", strings.Join(elders, " or "))
	}
	return err.WithHint("The creator of a room cannot lose administrator rights. " +
		"If that computer is lost, go on without it: tertulia rooms continue ROOM --without MEMBER")
}

// namesPerson reports whether name, which matches m, stands for all devices of m's person and not for m alone.
func namesPerson(name string, m *chat.Member) bool {
	isNodeID := name == m.Name && name != m.Title
	return m.LinkedTo == "" && !isNodeID
}

// PromoteMember makes a member an administrator, who may do all that the creator of the room may.
func (n *Node) PromoteMember(ctx context.Context, ref, member string) error {
	return n.appoint(ctx, ref, member, ordering.Appoint)
}

// DemoteMember revokes a member's administrator rights. Administrators may demote themselves.
func (n *Node) DemoteMember(ctx context.Context, ref, member string) error {
	return n.appoint(ctx, ref, member, ordering.Withdraw)
}

func (n *Node) appoint(ctx context.Context, ref, member string, deed ordering.AdminAction) error {
	r, err := n.rooms.FindOpen(ctx, ref)
	if err != nil {
		return err
	}
	m, devices, err := n.memberCalled(ctx, r, member, "grant or remove admin rights")
	if err != nil {
		return err
	}
	v := r.View()
	hasRole := func(d ordering.DeviceKey) bool { return v.IsAdmin(d) == (deed == ordering.Appoint) }
	devices = slices.DeleteFunc(devices, hasRole)
	if deed == ordering.Withdraw && len(devices) > 0 {
		if m.Creator || slices.Contains(devices, v.Founder) {
			return chat.Errorf(chat.CodeForbidden, "The creator of a room always remains an administrator.")
		}
		n.endRules(ctx, r, devices)
	}
	for _, d := range devices {
		s, err := r.AdminEntry(ctx, ordering.Decision{Deed: deed, Device: d, Name: v.TitleOf(d)}, 0, nil)
		if err == nil {
			err = r.WriteAndWait(ctx, s)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// RemoveMember removes a device and its linked devices from a room, records that in the history, and rotates
// the room key. Only an administrator may call it. member is resolved by chat.MembersCalled.
//
// member may also be the name or id of a phone user. The member that serves a phone user may remove that user
// without being an administrator.
func (n *Node) RemoveMember(ctx context.Context, ref, member string) error {
	r, err := n.rooms.FindOpen(ctx, ref)
	if err != nil {
		return err
	}
	members, err := n.Members(ctx, r.ID.String())
	if err != nil {
		return err
	}
	if meant, err := n.phones.Remove(ctx, r, member, chat.MembersCalled(members, member)); meant {
		return err
	}
	m, devices, err := n.memberCalled(ctx, r, member, "remove other members")
	if err != nil {
		return err
	}
	if m.Self && len(devices) > 1 {
		return chat.Errorf(chat.CodeInvalid, "%q stands for all of your devices, including this one.", member).
			WithHint("To remove one of the others, specify its node id; see `tertulia members ROOM --json`.")
	}
	if m.Self {
		return chat.Errorf(chat.CodeInvalid, "This is your own device.").WithHint(
			"To leave the room, use `tertulia rooms leave`.")
	}
	v := r.View()
	for _, d := range slices.Backward(devices) {
		if err := r.Expel(ctx, d, v.TitleOf(d)); err != nil {
			return err
		}
	}
	return nil
}

// AcceptNewcomer approves a join request, even one that was refused before. Only an administrator may call
// it.
func (n *Node) AcceptNewcomer(ctx context.Context, ref, who string) error {
	r, err := n.rooms.FindOpen(ctx, ref)
	if err != nil {
		return err
	}
	if meant, err := n.phones.Answer(r, who, true); meant {
		return err
	}
	return r.Accept(ctx, who)
}

// RefuseNewcomer declines a join request. Only an administrator may call it.
func (n *Node) RefuseNewcomer(ctx context.Context, ref, who string) error {
	r, err := n.rooms.FindOpen(ctx, ref)
	if err != nil {
		return err
	}
	if meant, err := n.phones.Answer(r, who, false); meant {
		return err
	}
	return r.Refuse(ctx, who)
}

// SwitchOrder changes a room's ordering mode. Only an administrator may call it. It returns once the request
// is persisted locally; the switch takes effect when that entry is final. Requesting the current mode does
// nothing.
func (n *Node) SwitchOrder(ctx context.Context, ref string, order chat.Order) error {
	r, err := n.rooms.FindOpen(ctx, ref)
	if err != nil {
		return err
	}
	mode, err := entrytext.ModeOf(order)
	if err != nil {
		return err
	}
	if err := r.View().RequireAdmin("change its ordering mode"); err != nil {
		return err
	}
	// A voting mailbox requires leader mode (M4).
	if v := r.View(); mode == ordering.Lamport && slices.ContainsFunc(v.Settlers, v.IsMailbox) {
		return chat.Errorf(chat.CodeConflict,
			"The ordering mode cannot be changed while a mailbox settles the order of %s, because the room must then "+
				"have a leader.",
			v.Meta.Name).
			WithHint("First stop the mailbox from settling the order.")
	}
	has, err := r.HasOrder(ctx, mode)
	if err != nil || has && !n.mayLackOwnChanges(r) {
		return err
	}
	decision := ordering.Decision{Deed: ordering.Reorder, Mode: mode}
	s, err := r.AdminEntry(ctx, decision, ordering.LineSwitch, ordering.Switch{Mode: mode}.Encode())
	if err != nil {
		return err
	}
	return r.WriteAndWait(ctx, s)
}

// RenameRoom renames a room. Only an administrator may call it. It returns once the entry is persisted
// locally. Each member sees the new name as soon as it has the entry.
func (n *Node) RenameRoom(ctx context.Context, ref, name string) error {
	r, err := n.rooms.FindOpen(ctx, ref)
	if err != nil {
		return err
	}
	name, err = naming.Clean("The room's name", name)
	if err != nil {
		return err
	}
	v := r.View()
	if err := v.RequireAdmin("rename it"); err != nil || v.Meta.Name == name && !n.mayLackOwnChanges(r) {
		return err
	}
	decision := ordering.Decision{Deed: ordering.Rename, Name: name}
	s, err := r.AdminEntry(ctx, decision, ordering.LineTitle, ordering.Title{Name: name}.Encode())
	if err != nil {
		return err
	}
	return r.WriteAndWait(ctx, s)
}

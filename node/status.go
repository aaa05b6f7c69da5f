package node

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/p2p"
	"tertulia/storage"
)

// Status tells how the node is.
func (n *Node) Status(ctx context.Context) (chat.Status, error) {
	s := chat.Status{
		NodeID: n.id.nodeID, PeerID: n.PeerID(), Version: n.cfg.Version, Uptime: time.Since(n.started),
		Addrs: n.Addrs(), Peers: n.peerList(), Refused: make(map[string]uint64), Disk: "ok", Relay: chat.Relaying(n.net.Relaying()),
	}
	if n.diskState.Load() != nil {
		s.Disk = inWords(n.diskError())
	}
	var err error
	if s.Used, s.Free, err = storage.Space(n.cfg.Dir); err != nil {
		return s, err
	}
	if reachable, known := n.net.Outside(); reachable {
		s.Outside = chat.OutsideYes
	} else if known {
		s.Outside = chat.OutsideNo
	}
	s.Warnings = append(n.causes(ctx), n.warnings(&s)...)
	for i, reason := range reasons {
		if c := n.refusals[i].Load(); c > 0 {
			s.Refused[string(reason)] = c
		}
	}
	for _, r := range n.all() {
		v := r.view.Load()
		for reason, c := range v.refused {
			s.Refused[string(reason)] += c
		}
		if !v.shownTo(ctx) {
			continue
		}
		rs, err := n.roomStatus(ctx, r)
		if err != nil {
			return s, err
		}
		s.Rooms = append(s.Rooms, rs)
		warnings, err := n.roomWarnings(ctx, r)
		if err != nil {
			return s, err
		}
		s.Warnings = append(s.Warnings, warnings...)
	}
	return s, nil
}

func (n *Node) roomStatus(ctx context.Context, r *room) (chat.RoomStatus, error) {
	v := r.view.Load()
	tentative, err := n.store.Tentative(ctx, r.id, v.order.FinalIndex)
	if err != nil {
		return chat.RoomStatus{}, err
	}
	s := chat.RoomStatus{
		Name: v.meta.Name, ID: r.id.String(), Order: orderOf(v.mode()), State: chat.RoomState(v.meta.State),
		Epoch: v.order.Epoch, Term: v.order.Term, FinalIndex: v.order.FinalIndex,
		OrderHash: r.id.String(), // of the empty final list
		Tentative: tentative, Clocks: make(map[string]uint64), Parked: v.parked, Diverged: v.order.Diverged,
		View: v.namesOf(v.order.View), Voters: v.namesOf(v.order.Voters), WaitingFor: v.namesOf(v.order.WaitingFor),
		Forked: v.namesOf(v.order.Forks), Titles: make(map[string]string),
	}
	for d, name := range v.names {
		s.Titles[name] = v.titles[d]
	}
	if len(v.order.Outgoing) > 0 { // nothing is decided without them until the change is over
		s.Voters = v.namesOf(v.order.Outgoing)
	}
	if v.order.FinalIndex > 0 {
		s.OrderHash = v.order.OrderHash.String()
	}
	if v.order.Leader != (ordering.Origin{}) {
		s.Leader, s.Leads = v.nameOf(v.order.Leader), v.order.Leader == v.origin
	}
	s.Replicas = append(s.Replicas, chat.Replica{NodeID: n.id.nodeID, FinalIndex: v.order.FinalIndex, OrderHash: s.OrderHash, Diverged: v.order.Diverged > 0})
	for _, p := range v.order.Replicas {
		s.Replicas = append(s.Replicas, chat.Replica{NodeID: v.nameOf(p.Origin), FinalIndex: p.FinalIndex, OrderHash: p.OrderHash.String(), Diverged: p.Diverged})
	}
	clocks, err := ask(ctx, r.shared, func() map[ordering.Origin]uint64 {
		g := r.core.Graph()
		s.TailHash = g.Sync().Hash().String()
		all := make(map[ordering.Origin]uint64)
		for o := range g.Have() {
			all[o] = g.ClockOf(o)
		}
		// A member's clock is the highest ts it holds, which it may not have written.
		for _, p := range v.order.Replicas {
			all[p.Origin] = max(all[p.Origin], p.Clock)
		}
		all[r.self] = g.Clock()
		s.Turns = slices.Clone(r.turns)
		return all
	})
	if err != nil {
		return s, err
	}
	for o, ts := range clocks {
		name := v.names[o.Device]
		s.Clocks[name] = max(s.Clocks[name], ts)
	}
	s.Links = n.links(v)
	return s, nil
}

// inWords is an error as people read it.
func inWords(err error) string {
	if e, ok := errors.AsType[*chat.Error](err); ok {
		return strings.TrimSpace(e.Message + " " + e.Hint)
	}
	return err.Error()
}

func (n *Node) peerList() []chat.Peer {
	var list []chat.Peer
	peers := n.net.Peers()
	for _, p := range peers {
		c := chat.Peer{Name: n.nameOf(p.Device), Title: n.titleOf(p.Device), PeerID: p.PeerID, RTT: p.RTT, Addr: p.Addr, Near: p.Near, Relayed: p.Relayed}
		for _, o := range peers {
			switch {
			case o.Member && o.Device == p.Via:
				c.Via = n.titleOf(o.Device)
			case p.State == p2p.Away && o.State == p2p.Connected && slices.Contains(o.Hears, p.Device):
				c.HeardBy = append(c.HeardBy, n.titleOf(o.Device))
			}
		}
		if len(c.HeardBy) > 0 && !slices.ContainsFunc(n.all(), func(r *room) bool { return slices.Contains(r.view.Load().near, p.Device) }) {
			continue // it is there, and a large room needs no connection with it
		}
		switch p.State {
		case p2p.Connected:
			c.State = chat.PeerConnected
		case p2p.Suspected:
			c.State = chat.PeerSuspected
		case p2p.Away:
			c.State = chat.PeerLeft
			if p.Name == "" {
				c.State = chat.PeerJoined // never met
			}
		}
		list = append(list, c)
	}
	slices.SortFunc(list, func(a, b chat.Peer) int { return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.PeerID, b.PeerID)) })
	return list
}

// Members lists the devices that may write in a room.
func (n *Node) Members(ctx context.Context, ref string) ([]chat.Member, error) {
	r, err := n.find(ctx, ref)
	if err != nil {
		return nil, err
	}
	v := r.view.Load()
	states := make(map[string]chat.PeerState)
	for _, p := range n.peerList() {
		states[p.PeerID] = p.State
	}
	var list []chat.Member
	for _, m := range v.members {
		if m.Former {
			continue
		}
		c := chat.Member{
			Name: v.names[m.Device], Title: v.titles[m.Device], PeerID: p2p.PeerIDOf(m.Device), Fingerprint: m.Device.Fingerprint(),
			Creator: m.Creator || m.Device == v.founder, Admin: m.Admin, Self: m.Device == n.id.origin.Device,
		}
		if first, linked := v.firsts[m.Device]; linked {
			c.LinkedTo = p2p.PeerIDOf(first)
		}
		if v.private() {
			c.Admin = 0
		}
		if m.LetIn != (ordering.DeviceKey{}) {
			c.LetInBy = v.titleOf(m.LetIn)
		}
		for _, a := range v.authors[m.Device] {
			p := v.personOf(a.Person, a.Name)
			p.Bot, p.Owner, p.Verified = a.IsBot(), a.IsOwner(), n.isVerified(ctx, a.Person)
			p.Blocked = n.blocks.hides(ctx, a.Person)
			if a.Namesake.SeenMS > 0 {
				p.Namesake = n.warningOf(ctx, a)
			}
			c.People = append(c.People, p)
		}
		c.State = cmp.Or(states[c.PeerID], chat.PeerJoined)
		if v.heard[m.Device] || c.State == chat.PeerSuspected && n.seemsOnline(m.Device) {
			c.State = chat.PeerConnected
		}
		if c.Self {
			c.State = chat.PeerConnected
		}
		list = append(list, c)
	}
	return list, nil
}

// links lists who is connected to whom: this node's own connections, and those
// that its peers tell of in their heartbeats.
func (n *Node) links(v *roomView) []chat.Link {
	all := make(map[[2]string]chat.Link)
	add := func(a, b ordering.DeviceKey, link chat.Link) {
		if !v.member[a] || !v.member[b] || a == b {
			return
		}
		link.A, link.B = v.names[a], v.names[b]
		if link.A > link.B {
			link.A, link.B = link.B, link.A
		}
		key := [2]string{link.A, link.B}
		if old, known := all[key]; !known || old.RTT == 0 && link.RTT > 0 {
			all[key] = link
		}
	}
	self := n.id.origin.Device
	for _, p := range n.net.Peers() {
		if p.State != p2p.Connected {
			continue
		}
		add(self, p.Device, chat.Link{RTT: p.RTT, Relayed: p.Relayed})
		for _, d := range p.Hears {
			if d != self {
				add(p.Device, d, chat.Link{})
			}
		}
	}
	list := make([]chat.Link, 0, len(all))
	for _, l := range all {
		list = append(list, l)
	}
	slices.SortFunc(list, func(a, b chat.Link) int { return cmp.Or(strings.Compare(a.A, b.A), strings.Compare(a.B, b.B)) })
	return list
}

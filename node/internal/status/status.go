// Package status reports a node's peers, members and rooms, and derives warnings for the user. It never
// modifies the node.
package status

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/filecache"
	"tertulia/node/internal/host"
	"tertulia/node/internal/people"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/p2p"
	"tertulia/storage"
)

// Reporter builds a node's status reports and warnings.
type Reporter struct {
	host      *host.Host
	people    *people.People
	rooms     *registry.Registry
	cache     *filecache.Cache
	version   string // of the program
	bootstrap bool   // others rely on reaching this node
	Started   time.Time

	Stalls    Stalls
	Outages   Outages
	Elsewhere Elsewhere
	cutOffs   cutOffs

	// HasDeclinedSearch is set once the owner has chosen to leave the search off in this run, which ends the suggestions.
	HasDeclinedSearch atomic.Bool
}

// New returns a Reporter. version is the program's version, and bootstrap means that other nodes rely on
// reaching this one.
func New(
	h *host.Host,
	p *people.People,
	rooms *registry.Registry,
	cache *filecache.Cache,
	version string,
	bootstrap bool,
) *Reporter {
	return &Reporter{
		host:      h,
		people:    p,
		rooms:     rooms,
		cache:     cache,
		version:   version,
		bootstrap: bootstrap,
		Elsewhere: Elsewhere{host: h, cached: make(map[ordering.DeviceKey]bool)},
	}
}

// Status returns the node's full status report. Phone users may not call it.
func (rp *Reporter) Status(ctx context.Context) (chat.Status, error) {
	if host.PhoneOf(ctx) != nil {
		return chat.Status{}, host.ErrPhone
	}
	s := chat.Status{
		NodeID:  rp.host.NodeID,
		PeerID:  rp.host.PeerID(),
		Version: rp.version,
		Uptime:  rp.host.Since(rp.Started),
		Addrs:   rp.host.Net.Addrs(),
		Peers:   rp.PeerList(),
		Refused: make(map[string]uint64),
		Disk:    "ok",
		Relay:   chat.Relaying(rp.host.Net.Relaying()),
	}
	if rp.host.DiskFails() {
		s.Disk = InWords(rp.host.DiskError())
	}
	var err error
	s.Used, s.Free, err = storage.Space(rp.host.Dir)
	if err != nil {
		return s, err
	}
	s.Unconverted, err = rp.host.Store.Unconverted(ctx)
	if err != nil {
		return s, err
	}
	if reachable, known := rp.host.Net.Outside(); reachable {
		s.Outside = chat.OutsideYes
	} else if known {
		s.Outside = chat.OutsideNo
	}
	s.Internet = rp.Internet(ctx)
	if s.Internet != "" {
		s.Announcements = chat.Announcements(rp.host.Net.Announcements())
	}
	s.Warnings = append(rp.Causes(ctx), rp.warnings(&s)...)
	s.Warnings = append(s.Warnings, rp.UnreachedMailboxes(ctx, s.Warnings, rp.host.Now())...)
	rp.host.AddRefusals(s.Refused)
	for _, r := range rp.rooms.All() {
		v := r.View()
		for reason, c := range v.Refused {
			s.Refused[string(reason)] += c
		}
		if !v.ShownTo(ctx) {
			continue
		}
		rs, err := rp.roomStatus(ctx, r)
		if err != nil {
			return s, err
		}
		s.Rooms = append(s.Rooms, rs)
		warnings, err := rp.roomWarnings(ctx, r)
		if err != nil {
			return s, err
		}
		s.Warnings = append(s.Warnings, warnings...)
	}
	return s, nil
}

func (rp *Reporter) roomStatus(ctx context.Context, r *replica.Room) (chat.RoomStatus, error) {
	v := r.View()
	tentative, err := rp.host.Store.Tentative(ctx, r.ID, v.Order.FinalIndex)
	if err != nil {
		return chat.RoomStatus{}, err
	}
	s := chat.RoomStatus{
		Name:       v.Meta.Name,
		ID:         r.ID.String(),
		Order:      v.KnownOrder(),
		State:      chat.RoomState(v.Meta.State),
		Epoch:      v.Order.Epoch,
		Term:       v.Order.Term,
		FinalIndex: v.Order.FinalIndex,
		OrderHash:  r.ID.String(), // the hash of an empty final list is the room id
		Tentative:  tentative,
		Clocks:     make(map[string]uint64),
		Parked:     v.Parked,
		Diverged:   v.Order.Diverged,
		View:       v.NamesOf(v.Order.View),
		Voters:     v.NamesOf(v.Order.Voters),
		WaitingFor: v.AwaitedNames(),
		Forked:     v.NamesOf(v.Order.Forks),
		Titles:     make(map[string]string),
	}
	for d, name := range v.Names {
		s.Titles[name] = v.Titles[d]
	}
	if len(v.Order.Outgoing) > 0 { // the outgoing voters are needed until the change completes
		s.Voters = v.NamesOf(v.Order.Outgoing)
	}
	if v.Order.FinalIndex > 0 {
		s.OrderHash = v.Order.OrderHash.String()
	}
	if v.Order.Leader != (ordering.Origin{}) {
		s.Leader, s.Leads = v.NameOf(v.Order.Leader), v.Order.Leader == v.Origin
	}
	s.Replicas = append(s.Replicas, chat.Replica{
		NodeID:     rp.host.NodeID,
		FinalIndex: v.Order.FinalIndex,
		OrderHash:  s.OrderHash,
		Diverged:   v.Order.Diverged > 0,
	})
	for _, p := range v.Order.Replicas {
		s.Replicas = append(s.Replicas, chat.Replica{
			NodeID:     v.NameOf(p.Origin),
			FinalIndex: p.FinalIndex,
			OrderHash:  p.OrderHash.String(),
			Diverged:   p.Diverged,
		})
	}
	clocks, err := replica.Inspect(ctx, r, func(c *core.Core) map[ordering.Origin]uint64 {
		g := c.Graph()
		s.TailHash = g.Sync().Hash().String()
		all := make(map[ordering.Origin]uint64)
		for o := range g.Have() {
			all[o] = g.ClockOf(o)
		}
		// A member's clock is the highest timestamp it holds, which may be from another author's entry.
		for _, p := range v.Order.Replicas {
			all[p.Origin] = max(all[p.Origin], p.Clock)
		}
		all[v.Origin] = g.Clock()
		return all
	})
	if err != nil {
		return s, err
	}
	for o, ts := range clocks {
		name := v.Names[o.Device]
		s.Clocks[name] = max(s.Clocks[name], ts)
	}
	s.Links = rp.links(v)
	s.Turns, err = r.LeaderChanges(ctx)
	return s, err
}

// hearsLag is how long other peers may go on reporting that they hear a node after it has stopped.
const hearsLag = 5 * time.Second

// PeerList returns the connected peers and the expected peers that are offline, sorted by name.
func (rp *Reporter) PeerList() []chat.Peer {
	var list []chat.Peer
	peers := rp.host.Net.Peers()
	for _, p := range peers {
		hearers := hearersOf(p, peers)
		isNear := func(r *replica.Room) bool { return slices.Contains(r.View().Near, p.Device) }
		if len(hearers) > 0 && !slices.ContainsFunc(rp.rooms.All(), isNear) {
			continue // online via others; a large room needs no direct connection
		}
		c := chat.Peer{
			Name:    rp.rooms.NameOf(p.Device),
			Title:   rp.rooms.TitleOf(p.Device),
			PeerID:  p.PeerID,
			RTT:     p.RTT,
			Addr:    p.Addr,
			Near:    p.Near,
			Relayed: p.Relayed,
		}
		if keeper, isKeepers := rp.rooms.KeeperOf(p.Device); isKeepers {
			c.Title = keeper.Title + "'s computer"
		}
		if slices.ContainsFunc(peers, func(o p2p.Peer) bool { return o.Member && o.Device == p.Via }) {
			c.Via = rp.rooms.TitleOf(p.Via)
		}
		if time.Since(p.Ended) < hearsLag {
			hearers = nil
		}
		for _, d := range hearers {
			c.HeardBy = append(c.HeardBy, rp.rooms.TitleOf(d))
		}
		switch p.State {
		case p2p.Connected:
			c.State = chat.PeerConnected
		case p2p.Suspected:
			c.State = chat.PeerSuspected
		case p2p.Away:
			c.State = chat.PeerLeft
			if p.Name == "" {
				c.State = chat.PeerJoined // not connected since this node started
			}
		}
		list = append(list, c)
	}
	slices.SortFunc(list, func(a, b chat.Peer) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.PeerID, b.PeerID))
	})
	return list
}

// hearersOf returns the connected peers that can reach p, if this node is not connected with p itself.
func hearersOf(p p2p.Peer, peers []p2p.Peer) (hearers []ordering.DeviceKey) {
	if p.State != p2p.Away {
		return nil
	}
	for i := range peers {
		if o := &peers[i]; o.State == p2p.Connected && slices.Contains(o.Hears, p.Device) {
			hearers = append(hearers, o.Device)
		}
	}
	return hearers
}

// Members lists the devices that may write in a room.
func (rp *Reporter) Members(ctx context.Context, ref string) ([]chat.Member, error) {
	r, err := rp.rooms.Find(ctx, ref)
	if err != nil {
		return nil, err
	}
	v := r.View()
	states := make(map[string]chat.PeerState)
	for _, p := range rp.PeerList() {
		states[p.PeerID] = p.State
	}
	// A connected device that has deleted a group is not online in it. In a direct conversation, it may have yet to join.
	var unaware map[ordering.DeviceKey]host.Peer
	if v.Inside() && !v.Private() && !v.Unaccepted() {
		unaware = rp.host.Connections.Unaware(r.ID)
	}
	phones := make(map[ordering.DeviceKey][]*roomview.Phone)
	for _, p := range v.Phones.List {
		for _, d := range p.Devices {
			if !p.Removed() {
				phones[d] = append(phones[d], p)
			}
		}
	}
	var list []chat.Member
	for _, m := range v.Members {
		if m.Former {
			continue
		}
		c := chat.Member{
			Name:        v.Names[m.Device],
			Title:       v.Titles[m.Device],
			PeerID:      p2p.PeerIDOf(m.Device),
			Fingerprint: m.Device.Fingerprint(),
			Creator:     m.Creator || m.Device == v.Founder,
			Admin:       m.Admin,
			Self:        m.Device == rp.host.Device,
			Settles:     slices.Contains(v.Settlers, m.Device),
			Leaving:     v.HasDeparted(m.Device),
		}
		if first, linked := v.Firsts[m.Device]; linked {
			c.LinkedTo = p2p.PeerIDOf(first)
		}
		if v.Private() {
			c.Admin = 0
		}
		if m.LetIn != (ordering.DeviceKey{}) {
			c.LetInBy = v.TitleOf(m.LetIn)
		}
		c.People = slices.Grow(c.People, len(phones[m.Device]))
		for _, a := range v.Authors[m.Device] {
			c.People = append(c.People, rp.personOf(ctx, v, &a))
		}
		if owner, isExpected := v.Expected[m.Device]; isExpected && host.IsOwner(ctx) {
			c.People = append(c.People, rp.personOf(ctx, v, &owner))
		}
		for _, p := range phones[m.Device] {
			c.People = append(c.People, rp.personOf(ctx, v, &p.Author))
		}
		c.State = cmp.Or(states[c.PeerID], chat.PeerJoined)
		if v.Heard[m.Device] || c.State == chat.PeerSuspected && rp.host.Connections.SeemsOnline(m.Device) {
			c.State = chat.PeerConnected
		}
		if _, lacksRoom := unaware[m.Device]; lacksRoom && !v.Heard[m.Device] {
			c.State = chat.PeerJoined
		}
		_, needsInvite := v.Uninvited[m.Device]
		if needsInvite && !v.Unaccepted() || slices.Contains(v.SaidGone, m.Device) {
			c.State = chat.PeerJoined // the device receives nothing in this room
		}
		if c.Self {
			c.State = chat.PeerConnected
		}
		if c.State != chat.PeerConnected {
			c.Seen = v.LastSeen(m.Device)
			if host.IsOwner(ctx) { // a guest must learn nothing from the owner's other rooms
				c.Seen = rp.rooms.LastSeen(m.Device)
			}
		}
		list = append(list, c)
	}
	return list, nil
}

// personOf converts an author to a chat.Person for the member list.
func (rp *Reporter) personOf(ctx context.Context, v *roomview.View, a *storage.Author) chat.Person {
	p := v.PersonOf(a.Person, a.Name)
	p.Bot = a.IsBot()
	p.Owner = a.IsOwner()
	p.Verified = rp.people.IsVerified(ctx, a.Person)
	p.Blocked = rp.people.Blocks.Hides(ctx, a.Person)
	p.Phone = a.Marks&storage.AuthorPhone != 0
	if a.Namesake.SeenMS > 0 {
		p.Namesake = v.WarningOf(ctx, rp.people, *a)
	}
	return p
}

// links returns the connections between the room's members: this node's own, and those that peers report in
// their heartbeats.
func (rp *Reporter) links(v *roomview.View) []chat.Link {
	all := make(map[[2]string]chat.Link)
	add := func(a, b ordering.DeviceKey, link chat.Link) {
		if !v.Member[a] || !v.Member[b] || a == b {
			return
		}
		link.A, link.B = v.Names[a], v.Names[b]
		if link.A > link.B {
			link.A, link.B = link.B, link.A
		}
		key := [2]string{link.A, link.B}
		if old, known := all[key]; !known || old.RTT == 0 && link.RTT > 0 {
			all[key] = link
		}
	}
	self := rp.host.Device
	for _, p := range rp.host.Net.Peers() {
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
	slices.SortFunc(list, func(a, b chat.Link) int {
		return cmp.Or(strings.Compare(a.A, b.A), strings.Compare(a.B, b.B))
	})
	return list
}

// InWords returns err as text for users, including its hint.
func InWords(err error) string {
	if e, ok := errors.AsType[*chat.Error](err); ok {
		return strings.TrimSpace(e.Message + " " + e.Hint)
	}
	return err.Error()
}

// Online returns the number of online peers that are members of one of this node's rooms.
func (rp *Reporter) Online() (count int) {
	for _, d := range rp.host.Net.ConnectedMembers() {
		if rp.host.Connections.SeemsOnline(d) {
			count++
		}
	}
	return count
}

package node

import (
	"cmp"
	"encoding/hex"
	"errors"
	"maps"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	core "tertulia/ordering/room"
	"tertulia/storage"
)

// maxReceived is how many own entries are looked through for the first one that more
// members hold: beyond it, all of the room is read again.
const maxReceived = 64

// roomView is what others may know of a room, made anew after each change.
type roomView struct {
	room      chat.Room // as a list shows it, apart from what the disk knows
	meta      storage.Room
	members   []dag.Member
	names     map[ordering.DeviceKey]string // node ids
	titles    map[ordering.DeviceKey]string // what people call the members
	authors   authors
	keepers   keepers
	pair      pairing
	unknown   bool // it comes from a linked device, and no genesis says yet whether it is private
	member    map[ordering.DeviceKey]bool
	firsts    map[ordering.DeviceKey]ordering.DeviceKey // of members that are further devices of a person
	overruled []ordering.EntryID                        // decisions without effect
	near      []ordering.DeviceKey                      // members with whom this device stays connected, sorted
	quick     []ordering.DeviceKey                      // those whose failure it has to notice at once
	heard     map[ordering.DeviceKey]bool               // in a large room: members that others are connected with
	strays    []ordering.DeviceKey                      // members that came in by an invite that had ended
	founder   ordering.DeviceKey                        // the one that may recover the room
	rules     []chat.Rule
	connected []ordering.DeviceKey // and answering
	online    []ordering.DeviceKey // as people see it: connected, and those not in heard whose silence is brief
	entries   uint64
	parked    int
	refused   map[ordering.Reason]uint64 // by the graph, since the room was loaded
	self      bool                       // this device may write
	removed   bool                       // it was removed
	remover   ordering.DeviceKey         // the administrator that removed it; zero if it was not
	approval  chat.Waiting               // who can let it in
	origin    ordering.Origin            // and under which it does
	order     core.Order
	guests    map[ordering.DeviceKey]bool // no members, and told of the room: seats of the control log, and who was vouched for
	held      []core.Held                 // of this device's chains, what others hold
	readers   []reader
	read      map[readerKey]uint64 // receipts that are known
}

// mode is the order of the open epoch or, until the room's beginning is here, the
// one that it is said to have.
func (v *roomView) mode() ordering.Mode { return cmp.Or(v.order.Mode, v.meta.Mode) }

// eligible reports whether a device may be told of the room.
func (v *roomView) eligible(d ordering.DeviceKey) bool {
	return v != nil && !v.bars(d) && (v.member[d] || v.guests[d] || v.meta.State == string(chat.Joining) && v.meta.Via == d)
}

// former reports whether a device was a member and is none.
func (v *roomView) former(d ordering.DeviceKey) bool {
	return slices.ContainsFunc(v.members, func(m dag.Member) bool { return m.Former && m.Device == d })
}

// expelled reports whether a device was removed, and only an administrator lets it in again.
func (v *roomView) expelled(d ordering.DeviceKey) bool {
	return slices.ContainsFunc(v.members, func(m dag.Member) bool { return m.Removed && m.Device == d })
}

// views publishes what others may know of the room.
type views struct {
	*shared
	lines         *lines
	strangers     *strangers
	presence      *presence
	separation    *separation
	requests      *requests
	shownHeld     uint64               // HeldVersion last shown
	shownReceipts uint64               // version of people last shown
	shownLinks    uint64               // version of the connections last shown
	shownPeers    []ordering.DeviceKey // that shared the room then
}

// show publishes the room's view, and tells what reads otherwise in it. It runs after every
// input, so it takes from the last view all that cannot have changed.
func (vs *views) show() {
	g, old := vs.core.Graph(), vs.view.Load()
	if vs.census != g.MembersVersion() {
		vs.strangers.endVouching()
	}
	v := &roomView{
		meta: vs.meta, approval: vs.approval, entries: g.Have().Count(), parked: g.Parked(), refused: maps.Clone(g.Refused()),
		self: vs.isMember(), origin: vs.self, order: vs.core.Order(), readers: vs.presence.durable,
	}
	if v.entries == 0 {
		_, v.unknown = vs.n.devices.book()[choiceOf(choiceRoom, vs.id)]
	}
	v.remover = vs.removedBy()
	v.removed = !v.self && v.remover != ordering.DeviceKey{}
	v.guests = vs.guests(&v.order)
	sameMembers := old != nil && vs.census == g.MembersVersion() && maps.Equal(v.guests, old.guests)
	if sameMembers {
		v.members, v.names, v.member, v.titles, v.authors, v.keepers, v.strays, v.overruled, v.rules = old.members, old.names, old.member, old.titles, old.authors, old.keepers, old.strays, old.overruled, old.rules
		v.firsts, v.founder = old.firsts, old.founder
		v.pair = old.pair
	} else {
		vs.showMembers(v)
	}
	if sameMembers && v.sameCircle(old) {
		v.near, v.quick = old.near, old.quick
	} else {
		v.near, v.quick = v.circle()
		sameMembers = sameMembers && slices.Equal(v.near, old.near) && slices.Equal(v.quick, old.quick)
	}
	vs.showConnections(v, old, sameMembers)
	vs.showPeople(v, old)
	vs.showRoom(v)
	vs.view.Store(v)
	if old == nil || v.meta.State != old.meta.State || !sameMembers && !v.sameTies(old) {
		vs.n.membersChanged()
	}
	vs.tellRemoved(old)
	vs.tellPair(old, v, !sameMembers)
	vs.tellChanges(old, v, !sameMembers)
}

// showConnections fills in which members are there.
func (vs *views) showConnections(v, old *roomView, sameMembers bool) {
	version, peers := vs.n.connections.version.Load(), vs.core.Connected()
	if sameMembers && version == vs.shownLinks && slices.Equal(peers, vs.shownPeers) {
		v.connected, v.online, v.heard = old.connected, old.online, old.heard
		return
	}
	vs.shownLinks, vs.shownPeers = version, peers
	v.connected = slices.DeleteFunc(slices.Clone(peers), vs.n.silent)
	v.heard = vs.n.heardIn(v)
	v.online = slices.DeleteFunc(slices.Clone(peers), func(d ordering.DeviceKey) bool { return v.heard[d] || !vs.n.seemsOnline(d) })
}

// tellChanges tells what reads otherwise in v than in old.
func (vs *views) tellChanges(old, v *roomView, members bool) {
	from := vs.lines.changedFrom
	vs.lines.changedFrom = ""
	if old == nil || members && (!maps.Equal(v.names, old.names) || !slices.Equal(v.overruled, old.overruled) || !slices.Equal(v.pinners(), old.pinners())) {
		from = chat.BeforeAll
	} else {
		from = chat.FirstOf(from, vs.receivedFrom(old.held, v.held))
	}
	switch {
	case old == nil && v.keptFromGuests(): // it is not registered yet, so guests would be told
	case members || from != "" || !v.room.Equal(&old.room):
		vs.n.notify(chat.Changes{Node: members, Rooms: map[string]string{v.room.ID: from}})
	case !v.sameStatus(old):
		vs.n.notify(chat.Changes{})
	}
}

// guests are devices that are told of the room though they may be no members.
func (vs *views) guests(o *core.Order) map[ordering.DeviceKey]bool {
	guests := make(map[ordering.DeviceKey]bool)
	for d := range vs.strangers.vouched {
		guests[d] = true
	}
	for _, o := range slices.Concat(o.Voters, o.Outgoing, o.Learners) {
		guests[o.Device] = true
	}
	return guests
}

// showMembers fills in who belongs to the room.
func (vs *views) showMembers(v *roomView) {
	g := vs.core.Graph()
	vs.census = g.MembersVersion()
	v.members = g.Known()
	v.names = namesOf(v.members, g.Have())
	v.authors, v.keepers = maps.Clone(vs.lines.authors), vs.keepers(v.members)
	v.pair = vs.pairingOf(v)
	v.titles = vs.titles(v.members, v.names, v.keepers)
	v.member = make(map[ordering.DeviceKey]bool)
	for _, m := range v.members {
		if !m.Former {
			v.member[m.Device] = true
		}
	}
	v.firsts, v.founder = v.firstDevices(), g.Founder()
	v.strays, v.overruled, v.rules = g.Strays(), g.Overruled(), rulesOf(g)
	vs.presence.plan(time.Now()) // new members are told what is known
}

// showPeople fills in what the view tells of receipts, anew where they changed.
func (vs *views) showPeople(v, old *roomView) {
	vs.presence.admit(time.Now(), vs.presence.counting(v.order.FinalIndex))
	if version := vs.core.HeldVersion() + uint64(vs.core.Graph().MembersVersion()); old == nil || vs.shownHeld != version {
		vs.shownHeld, v.held = version, vs.core.Held()
	} else {
		v.held = old.held
	}
	if old != nil && vs.presence.version == vs.shownReceipts {
		v.read = old.read
		return
	}
	vs.shownReceipts = vs.presence.version
	v.read = make(map[readerKey]uint64, len(vs.presence.receipts))
	for k, x := range vs.presence.receipts {
		v.read[k] = x.UpTo
	}
}

// showRoom fills in what a list shows of the room.
func (vs *views) showRoom(v *roomView) {
	own, _ := vs.n.profile()
	v.room = chat.Room{
		ID: vs.id.String(), Name: v.meta.Name, Order: orderOf(v.mode()),
		State: chat.RoomState(v.meta.State), Waiting: v.waiting(),
		Members: len(v.member) - len(v.firsts), Online: v.present() - v.onlineTwice(), FinalIndex: v.order.FinalIndex,
		Readers: v.readersBut(own.person), Typing: vs.presence.writing(v.personOf), Settings: vs.settings, Merges: vs.separation.merges, Rules: v.rules,
		Forked: v.titlesOf(slices.DeleteFunc(slices.Clone(v.order.Forks), func(o ordering.Origin) bool { return !v.member[o.Device] })),
	}
	if v.self {
		v.room.Online++
		v.room.Admin = v.isAdmin(v.origin.Device)
		v.room.LoneAdmin = v.room.Members >= chat.SeveralMembers && v.room.Admin && !slices.ContainsFunc(v.members, func(m dag.Member) bool { return m.Admin > 1 })
	}
	vs.requests.show(v)
	if v.private() {
		v.showPair()
	}
	if v.room.State == chat.Joining {
		v.room.Progress = chat.Progress{Have: v.entries, Want: v.meta.Target.Count()}
	}
}

// receivedFrom returns the position of the first own message that more or fewer members
// are known to hold than before, "" when there is none.
func (vs *views) receivedFrom(old, now []core.Held) (from string) {
	for _, h := range now {
		i := slices.IndexFunc(old, func(o core.Held) bool { return o.Origin == h.Origin })
		if i < 0 {
			return chat.BeforeAll
		}
		first, last := unequal(old[i].Seqs, h.Seqs)
		if last-first > maxReceived {
			return chat.BeforeAll
		}
		for seq := first; seq <= last && seq > 0; seq++ {
			row, err := vs.n.store.Find(vs.ctx, vs.id, ordering.OriginTag(h.Origin), seq)
			if errors.Is(err, storage.ErrNotFound) {
				continue // it takes no line
			}
			if err != nil {
				return chat.BeforeAll
			}
			from = chat.FirstOf(from, hex.EncodeToString(row.Place()))
			break
		}
	}
	return from
}

// unequal returns the lowest and the highest seq that more or fewer members hold by b
// than by a, 0 when there is none. Both ascend, and have one seq a member.
func unequal(a, b []uint64) (first, last uint64) {
	if len(a) > len(b) {
		a, b = b, a
	}
	a = append(make([]uint64, len(b)-len(a)), a...) // the other members hold nothing
	for i := range b {
		if a[i] == b[i] {
			continue
		}
		if last = max(a[i], b[i]); first == 0 {
			first = min(a[i], b[i]) + 1
		}
	}
	return first, last
}

// sameStatus reports whether Status tells the same of two views.
func (v *roomView) sameStatus(o *roomView) bool {
	a, b := &v.order, &o.order
	return v.entries == o.entries && v.parked == o.parked && maps.Equal(v.refused, o.refused) &&
		a.Epoch == b.Epoch && a.Term == b.Term && a.Leader == b.Leader && a.OrderHash == b.OrderHash && a.Diverged == b.Diverged &&
		slices.Equal(a.View, b.View) && slices.Equal(a.Voters, b.Voters) && slices.Equal(a.Outgoing, b.Outgoing) &&
		slices.Equal(a.WaitingFor, b.WaitingFor) && slices.Equal(a.Forks, b.Forks) && slices.Equal(a.Replicas, b.Replicas)
}

// waiting tells what a room waits for, or what is the matter with it.
func (v *roomView) waiting() chat.Waiting {
	reason := chat.WaitReason(v.meta.Reason)
	switch chat.RoomState(v.meta.State) {
	case chat.Failed:
		return v.because(reason)
	case chat.Joining:
		switch {
		case len(v.rules) > 0 && v.former(v.origin.Device): // a member with an older program let it in
			return chat.Waiting{Reason: chat.WaitApproval}
		case len(v.online) > 0 && !v.removed:
			return chat.Waiting{Reason: chat.WaitHistory}
		}
		return v.because(cmp.Or(reason, chat.WaitAdmission))
	case chat.Archived:
		return chat.Waiting{Reason: chat.WaitArchive}
	case chat.Joined:
	}
	switch others := len(v.member) - len(v.firsts) - 1; {
	case v.order.Diverged > 0:
		return chat.Waiting{Reason: chat.WaitDiffers, Index: v.order.Diverged}
	case !v.self:
		return v.because(chat.WaitRemoved)
	case others <= 0:
		return chat.Waiting{Reason: chat.WaitAlone}
	case v.present() == 0:
		return chat.Waiting{Reason: chat.WaitNobody, Members: v.titlesBut(v.origin.Device)}
	case len(v.order.WaitingFor) == 0:
		return chat.Waiting{}
	}
	if away, enough := v.votersAway(v.online); len(away) > 0 {
		return chat.Waiting{Reason: chat.WaitReturn, Members: v.titlesOf(away), Enough: enough}
	}
	return chat.Waiting{Reason: chat.WaitAnswer, Members: v.titlesOf(v.order.WaitingFor)}
}

// votersAway returns the voters that are not among reached, if the others are no majority, and how many of them
// would make it one. Any other member that is away is soon left out.
func (v *roomView) votersAway(reached []ordering.DeviceKey) (away []ordering.Origin, enough int) {
	for _, half := range [][]ordering.Origin{v.order.Voters, v.order.Outgoing} { // while seats change, both have to agree
		away := slices.DeleteFunc(slices.Clone(half), func(o ordering.Origin) bool {
			return o.Device == v.origin.Device || slices.Contains(reached, o.Device) || v.heard[o.Device]
		})
		if len(away) > 0 && 2*len(away) >= len(half) {
			return away, len(away) - (len(half)-1)/2
		}
	}
	return nil, 0
}

// because tells a reason, and the administrators where that has to do with them.
func (v *roomView) because(reason chat.WaitReason) chat.Waiting {
	w := chat.Waiting{Reason: reason}
	switch {
	case reason == v.approval.Reason:
		return v.approval
	case reason == chat.WaitRemoved && v.removed:
		w.Members, w.Unlinked = []string{v.titleOf(v.remover)}, v.unlinked()
	case reason == chat.WaitRemoved || reason == chat.WaitCreator:
		w.Members = v.admins()
	}
	return w
}

// present counts the members that are online, this device apart.
func (v *roomView) present() int { return v.membersAmong(v.online) + len(v.heard) }

func (v *roomView) membersAmong(devices []ordering.DeviceKey) (count int) {
	for _, d := range devices {
		if v.member[d] {
			count++
		}
	}
	return count
}

// nameOf returns a member's name as it is shown in the room.
func (v *roomView) nameOf(o ordering.Origin) string {
	if v != nil && v.names[o.Device] != "" {
		return v.names[o.Device]
	}
	return "~" + o.Tag()
}

func (v *roomView) namesOf(origins []ordering.Origin) []string { return sorted(origins, v.nameOf) }

// sorted returns the names of origins in their order.
func sorted(origins []ordering.Origin, name func(ordering.Origin) string) []string {
	names := make([]string, len(origins))
	for i, o := range origins {
		names[i] = name(o)
	}
	slices.Sort(names)
	return names
}

package replica

import (
	"cmp"
	"encoding/hex"
	"errors"
	"maps"
	"slices"
	"sync/atomic"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/host"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/people"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	core "tertulia/ordering/room"
	"tertulia/storage"
)

// maxReceived limits how many entries receivedFrom searches. If more changed their delivery status, readers
// reload the whole room.
const maxReceived = 64

// views builds and publishes the room's snapshots for other goroutines.
type views struct {
	ID         ordering.RoomID
	Host       *host.Host
	People     *people.People
	Siblings   siblings
	Directs    directRooms
	state      *shared
	settings   *chat.RoomSettings
	view       *atomic.Pointer[roomview.View]
	lines      *lines
	strangers  *strangers
	presence   *presence
	separation *separation
	requests   *requests
	leaving    *pendingLeave
	onAgreed   func() // called when a direct conversation has been accepted

	shownHeld     uint64                                // HeldVersion in the last snapshot
	shownReceipts uint64                                // receipts version in the last snapshot
	shownLinks    uint64                                // connections version in the last snapshot
	shownPeers    []ordering.DeviceKey                  // connected peers in the last snapshot
	approval      chat.Waiting                          // who can approve the join, from the latest reply
	fullAt        map[ordering.DeviceKey]roomview.Space // storage status last reported by each mailbox
}

// publish publishes a new snapshot and notifies readers of the changes. It runs after every input, so it reuses
// the unchanged parts of the previous snapshot.
func (vs *views) publish() {
	g, old := vs.state.core.Graph(), vs.view.Load()
	if vs.lines.shownMembersVersion != g.MembersVersion() {
		vs.strangers.endVouching()
	}
	v := &roomview.View{
		Meta:     vs.state.meta,
		Approval: vs.approval,
		Entries:  g.Have().Count(),
		Parked:   g.Parked(),
		Refused:  maps.Clone(g.Refused()),
		Self:     vs.state.isMember(),
		Kept:     vs.Host.Mailbox,
		Origin:   vs.state.self,
		Order:    vs.state.core.Order(),
		Readers:  vs.presence.durable,
	}
	if v.Entries == 0 {
		_, v.Unknown = vs.People.Linked.Book()[people.ChoiceOf(people.ChoiceRoom, vs.ID)]
	}
	v.Leaving = vs.leaving.kind.Load() == leaveHidden
	v.Remover = vs.state.removedBy()
	v.RemoverName = vs.strangers.removerName
	v.RemovedAdmitter = vs.strangers.removedAdmitter()
	v.Removed = !v.Self && v.Remover != ordering.DeviceKey{}
	v.Consented = vs.strangers.unlinked && !g.HoldsRef(vs.state.removal)
	v.Guests = vs.guests(&v.Order)
	sameMembers := old != nil && vs.lines.shownMembersVersion == g.MembersVersion() && maps.Equal(v.Guests, old.Guests)
	if sameMembers {
		v.Members, v.Names, v.Member, v.Titles, v.Authors, v.NameOwners, v.Strays, v.Overruled, v.Rules = old.Members, old.Names, old.Member, old.Titles, old.Authors, old.NameOwners, old.Strays, old.Overruled, old.Rules
		v.Mailboxes, v.Settlers, v.AskLapsed = old.Mailboxes, old.Settlers, old.AskLapsed
		v.Firsts, v.Founder, v.Pair, v.Phones, v.Room.Phones = old.Firsts, old.Founder, old.Pair, old.Phones, old.Room.Phones
		v.Claimants = old.Claimants
		v.SignOuts = old.SignOuts
		v.MergedPeople, v.Timer, v.Timers, v.Profile = old.MergedPeople, old.Timer, old.Timers, old.Profile
	} else {
		vs.fillMembers(v)
	}
	if sameMembers && v.SameTopology(old) {
		v.Near, v.Quick = old.Near, old.Quick
	} else {
		v.Near, v.Quick = v.Topology()
		sameMembers = sameMembers && slices.Equal(v.Near, old.Near) && slices.Equal(v.Quick, old.Quick)
	}
	vs.fillConnections(v, old, sameMembers)
	vs.fillReceipts(v, old)
	vs.fillSummary(v)
	own, _ := vs.People.Profile()
	vs.presence.Show(v, old, sameMembers, own.Person, vs.People.Blocks.Has)
	vs.view.Store(v)
	if old == nil || v.Meta.State != old.Meta.State || !sameMembers && !v.SamePeerConfig(old) || v.MailboxPeersChanged(old) {
		vs.Siblings.MembersChanged()
	}
	vs.emitRemoved(old)
	vs.notifyPairChange(old, v, !sameMembers)
	vs.notifyChanges(old, v, !sameMembers)
}

// fillConnections fills in which members are connected or online.
func (vs *views) fillConnections(v, old *roomview.View, sameMembers bool) {
	version, peers := vs.Host.Connections.Version.Load(), vs.state.core.Connected()
	if sameMembers && version == vs.shownLinks && slices.Equal(peers, vs.shownPeers) {
		v.Connected, v.Online, v.Heard, v.Seen = old.Connected, old.Online, old.Heard, old.Seen
		return
	}
	vs.shownLinks, vs.shownPeers = version, peers
	v.Connected = slices.DeleteFunc(slices.Clone(peers), vs.Host.Connections.Silent)
	v.Heard, v.Seen = v.OnlineViaPeers(&vs.Host.Connections), vs.separation.Seen()
	v.Online = slices.DeleteFunc(slices.Clone(peers), func(d ordering.DeviceKey) bool {
		return v.Heard[d] || !vs.Host.Connections.SeemsOnline(d)
	})
}

// notifyChanges notifies readers of the differences between old and v.
func (vs *views) notifyChanges(old, v *roomview.View, members bool) {
	from := vs.lines.changedFrom
	vs.lines.changedFrom = ""
	if old == nil || members && (!maps.Equal(v.Names, old.Names) || !slices.Equal(v.Overruled, old.Overruled) || !slices.Equal(v.Pinners(), old.Pinners())) {
		from = chat.BeforeAll
	} else {
		from = chat.FirstOf(from, vs.receivedFrom(old.Held, v.Held))
	}
	switch {
	// The room is not registered yet, so the notification would not be hidden from guests.
	case old == nil && v.HiddenFromGuests():
	case members || from != "" || !v.Room.Equal(&old.Room) || v.Removed != old.Removed || !v.SameForPhones(old):
		vs.Host.Notify(chat.Changes{Node: members, Rooms: map[string]string{v.Room.ID: from}})
	case !v.SameStatus(old):
		vs.Host.Notify(chat.Changes{})
	}
}

// guests returns the devices that may exchange room messages even if they are not members: voters, learners
// and provisionally accepted devices.
func (vs *views) guests(o *core.Order) map[ordering.DeviceKey]bool {
	guests := make(map[ordering.DeviceKey]bool)
	for d := range vs.strangers.Vouched {
		guests[d] = true
	}
	for _, o := range slices.Concat(o.Voters, o.Outgoing, o.Learners) {
		guests[o.Device] = true
	}
	return guests
}

// fillMembers fills in who belongs to the room.
func (vs *views) fillMembers(v *roomview.View) {
	g := vs.state.core.Graph()
	vs.lines.shownMembersVersion = g.MembersVersion()
	v.Members = g.Known()
	v.Names = naming.OfMembers(v.Members, g.Have())
	v.Authors, v.Phones, v.MergedPeople = maps.Clone(vs.lines.Authors), vs.lines.Phones, vs.lines.MergedPeople
	v.NameOwners = v.AssignNames(vs.state.ctx, vs.People)
	v.Pair = vs.pairingOf(v)
	v.Claimants = maps.Clone(vs.lines.claims.claimant)
	v.Titles = v.MakeTitles(vs.state.ctx, vs.People, g.Have(), func(d ordering.DeviceKey) string {
		return vs.lines.joiners.of(g, d)
	})
	v.Mailboxes, v.Settlers = g.Mailboxes(), g.Settlers()
	v.NameMailboxes()
	v.Member = make(map[ordering.DeviceKey]bool)
	for _, m := range v.Members {
		if !m.Former {
			v.Member[m.Device] = true
		}
	}
	v.Firsts, v.Founder, v.Room.Phones = v.FirstDevices(vs.People.Linked.Has), g.Founder(), v.CountPhones()
	v.Strays, v.Overruled, v.Rules = g.Strays(), g.Overruled(), entrytext.RulesOf(g)
	if vs.lines.phoneDecisions.isShared {
		v.Rules = append(v.Rules, chat.RulePhones)
	}
	v.SignOuts = vs.lines.phoneDecisions.signOuts.Clone()
	seconds, timers := g.Timers()
	v.Timer, v.Timers = time.Duration(seconds)*time.Second, timers
	v.AskLapsed, v.Profile = g.RuleLapsed(ordering.Ask), vs.lines.profile()
	vs.presence.Schedule(vs.Host.Now()) // send the known receipts to new members
}

// fillReceipts fills in delivery status and read receipts, recomputing them only if they changed.
func (vs *views) fillReceipts(v, old *roomview.View) {
	vs.presence.Admit(vs.Host.Now(), vs.presence.receiptFilter(v.Order.FinalIndex))
	version := vs.state.core.HeldVersion() + uint64(vs.state.core.Graph().MembersVersion())
	sameGroups := old != nil && maps.Equal(v.Firsts, old.Firsts) && v.Meta.State == old.Meta.State
	if vs.shownHeld == version && sameGroups {
		v.Held = old.Held
	} else if vs.shownHeld = version; v.HasAudience() || v.Meta.State == string(chat.Joining) {
		vs.state.core.SetLinked(v.LinkedDevices(vs.People.Linked.Has))
		v.Held = vs.state.core.HeldByGroup(func(d ordering.DeviceKey) ordering.DeviceKey {
			// The author's own devices do not count as recipients, even before they have named their owner in the room.
			if vs.People.Linked.Has(d) {
				d = v.Origin.Device
			}
			return v.FirstOf(d)
		})
	} else {
		vs.state.core.SetLinked(nil)
		v.Held = vs.state.core.Held()
	}
	v.HeldBefore = heldBefore(old, v)
	if old != nil && (vs.presence.Version == vs.shownReceipts || len(vs.presence.Unkept) > 0) { // rebuild at most once per batch of persisted receipts
		v.Read = old.Read
		return
	}
	vs.shownReceipts = vs.presence.Version
	v.Read = make(map[roomview.ReaderKey]uint64, len(vs.presence.Receipts))
	for k, x := range vs.presence.Receipts {
		v.Read[k] = x.UpTo
	}
}

// fillSummary fills in v.Room, the summary shown in room lists.
func (vs *views) fillSummary(v *roomview.View) {
	v.Room = chat.Room{
		ID:          vs.ID.String(),
		Name:        v.Meta.Name,
		Order:       v.KnownOrder(),
		State:       chat.RoomState(v.Meta.State),
		Waiting:     v.Waiting(),
		Phones:      v.Room.Phones,
		Members:     len(v.Member) - len(v.Firsts),
		Online:      v.Present() - v.OnlineTwice(),
		FinalIndex:  v.Order.FinalIndex,
		Settings:    *vs.settings,
		Merges:      vs.separation.Merges,
		Rules:       v.Rules,
		Timer:       v.Timer,
		Description: v.Profile.Description,
		Forked: v.TitlesOf(slices.DeleteFunc(slices.Clone(v.Order.Forks), func(o ordering.Origin) bool {
			return !v.Member[o.Device]
		})),
	}
	if v.Self {
		v.Room.Online++
		v.Room.Admin = v.IsAdmin(v.Origin.Device)
		v.Room.LoneAdmin = v.Room.Members >= chat.SeveralMembers && v.Room.Admin && !slices.ContainsFunc(v.Members, func(m dag.Member) bool { return m.Admin > 1 })
	}
	vs.requests.show(v)
	v.ShowMailboxes(vs.fullAt)
	if v.Private() {
		v.ShowPair()
	}
	if v.Room.State == chat.Joining {
		v.Room.Progress = chat.Progress{Have: v.Entries, Want: v.Meta.Target.Count()}
	}
}

// receivedFrom returns the position of our first message whose delivery status differs between old and now,
// or "" if there is none.
func (vs *views) receivedFrom(old, now []core.Held) (from string) {
	for _, h := range now {
		i := slices.IndexFunc(old, func(o core.Held) bool { return o.Origin == h.Origin })
		if i < 0 {
			return chat.BeforeAll
		}
		first, last := roomview.ChangedRange(old[i].Seqs, h.Seqs)
		if low, high := min(old[i].Mailed, h.Mailed), max(old[i].Mailed, h.Mailed); low < high {
			first, last = min(cmp.Or(first, high), low+1), max(last, high)
		}
		if last-first > maxReceived {
			return chat.BeforeAll
		}
		for seq := first; seq <= last && seq > 0; seq++ {
			row, err := vs.Host.Store.Find(vs.state.ctx, vs.ID, ordering.OriginTag(h.Origin), seq)
			if errors.Is(err, storage.ErrNotFound) {
				continue // the entry has no history line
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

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
	"tertulia/node/invite"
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
	pending    *pendingChanges
	delivered  *delivered
	isIsolated func() bool
	holders    *savedHolders
	onAgreed   func()                     // called when a direct conversation has been accepted
	onPeers    func()                     // called when other peers are reachable
	onMissed   func([]ordering.DeviceKey) // called with the result of missedByUser

	shownHeld     uint64                                // HeldVersion in the last snapshot
	shownReceipts uint64                                // receipts version in the last snapshot
	shownLinks    uint64                                // connections version in the last snapshot
	shownPeers    []ordering.DeviceKey                  // connected peers in the last snapshot
	approval      chat.Waiting                          // who can approve the join, from the latest reply
	fullAt        map[ordering.DeviceKey]roomview.Space // storage status last reported by each mailbox
	saidLeft      roomview.Departure                    // see saidleft.go
	withdrawals   lateWithdrawals

	departureDates map[ordering.Ref]time.Time // cache of goneAt
}

// publish publishes a new snapshot and notifies readers of the changes. It runs after every input, so it reuses
// the unchanged parts of the previous snapshot.
func (vs *views) publish() {
	g := vs.state.core.Graph()
	old := vs.view.Load()
	if vs.hasStaleMembers() {
		vs.strangers.endVouching()
	}
	v := &roomview.View{
		Meta:     vs.state.meta,
		Approval: vs.approval,
		Entries:  g.Have().Count(),
		OwnSeq:   g.Have()[vs.state.self],
		Parked:   g.Parked(),
		Refused:  maps.Clone(g.Refused()),
		Self:     vs.state.isMember(),
		Kept:     vs.Host.Mailbox,
		Origin:   vs.state.self,
		Order:    vs.state.core.Order(),
		Readers:  vs.presence.durable,
		Renames:  vs.pending.renames,
	}
	if v.Entries == 0 {
		_, v.Unknown = vs.People.Linked.Book()[people.ChoiceOf(people.ChoiceRoom, vs.ID)]
	}
	v.Isolated = vs.isIsolated()
	v.Unlinked = &vs.Host.Unlinked
	v.ReorderedAt = vs.state.reorderedAt
	v.RequestKept = vs.state.requestKept
	v.Leaving = vs.leaving.isHidden()
	v.Remover = vs.state.removedBy()
	v.RemoverIsLinked = v.Remover != ordering.DeviceKey{} && vs.People.Linked.Has(v.Remover)
	v.ShownRemovalMS = vs.strangers.removedAtMS
	v.RemoverName = vs.strangers.removerName
	v.Removed = !v.Self && v.Remover != ordering.DeviceKey{}
	v.Consented = vs.strangers.unlinked && !g.HoldsRef(vs.state.removal)
	v.Guests = vs.guests(&v.Order)
	v.Vouched = slices.Collect(maps.Keys(vs.strangers.Vouched))
	sameMembers := old != nil && !vs.hasStaleMembers() && maps.Equal(v.Guests, old.Guests)
	if sameMembers {
		copyMembers(v, old)
	} else {
		vs.fillMembers(v)
	}
	if v.Legacy != nil { // a finder may have renamed the room
		v.Meta.Name = v.Legacy.Name
	}
	v.RemovedAdmitter = cmp.Or(vs.strangers.removedAdmitter(), v.Uninvited[v.Origin.Device])
	v.Pair.SaidLeft = vs.saidLeft
	if sameMembers && v.SameTopology(old) {
		v.Near, v.Quick = old.Near, old.Quick
	} else {
		v.Near, v.Quick = v.Topology()
		sameMembers = sameMembers && slices.Equal(v.Near, old.Near) && slices.Equal(v.Quick, old.Quick)
	}
	vs.fillConnections(v, old, sameMembers)
	vs.fillReceipts(v, old)
	v.VoterGoneAt = vs.voterGoneAt(v)
	vs.fillSummary(v)
	own, _ := vs.People.Profile()
	vs.presence.Show(v, old, sameMembers, own.Person, vs.People.Blocks.Has)
	vs.view.Store(v)
	if needsOtherPeers(old, v, sameMembers) {
		vs.Siblings.MembersChanged()
	}
	if old != nil && reachesOtherPeers(old, v) {
		vs.onPeers()
	}
	if !sameMembers || old.Meta.State != v.Meta.State {
		if missed := vs.missedByUser(v); len(missed) > 0 {
			vs.onMissed(missed)
		}
	}
	vs.emitRemoved(old)
	vs.notifyPairChange(old, v, !sameMembers)
	vs.notifyChanges(old, v, !sameMembers || len(v.Unwanted) != len(old.Unwanted))
}

// hasStaleMembers reports whether the fields that fillMembers sets have changed since the last snapshot.
func (vs *views) hasStaleMembers() bool {
	return vs.lines.shownMembersVersion != vs.state.core.Graph().MembersVersion()
}

// needsOtherPeers reports whether the node must review its connections after the view changed from old to v.
func needsOtherPeers(old, v *roomview.View, sameMembers bool) bool {
	if old == nil || v.Meta.State != old.Meta.State || v.Isolated != old.Isolated {
		return true
	}
	if !sameMembers && !v.SamePeerConfig(old) {
		return true
	}
	return v.MailboxPeersChanged(old)
}

// fillConnections fills in which members are connected or online.
func (vs *views) fillConnections(v, old *roomview.View, sameMembers bool) {
	version := vs.Host.Connections.Version.Load()
	peers := vs.state.core.Connected()
	v.Wrote = vs.separation.Wrote(vs.Host.Now())
	v.Forwarded = vs.separation.Forwarded()
	v.SaidGone = append(v.FindSaidGone(), vs.withdrawals.unannounced(v)...)
	samePeers := sameMembers && slices.Equal(peers, vs.shownPeers) && slices.Equal(v.SaidGone, old.SaidGone)
	if samePeers && version == vs.shownLinks {
		v.Connected = old.Connected
		v.Online = old.Online
		v.Heard = old.Heard
		v.Seen = old.Seen
		v.Leavers = old.Leavers
		v.RemovedPeers = old.RemovedPeers
		return
	}
	vs.shownLinks, vs.shownPeers = version, peers
	v.Connected = slices.DeleteFunc(slices.Clone(peers), vs.Host.Connections.Silent)
	v.Heard = v.OnlineViaPeers(&vs.Host.Connections)
	v.Seen = vs.separation.Seen()
	v.Leavers, v.RemovedPeers = vs.connectedFormerMembers(v)
	v.Online = slices.DeleteFunc(slices.Clone(peers), func(d ordering.DeviceKey) bool {
		return v.Heard[d] || !vs.Host.Connections.SeemsOnline(d) || slices.Contains(v.SaidGone, d)
	})
}

// connectedFormerMembers returns the devices that have left the room or were removed, and still share it with this node.
func (vs *views) connectedFormerMembers(v *roomview.View) (leavers, removed []ordering.DeviceKey) {
	var sharing map[ordering.DeviceKey]host.Peer
	for _, m := range v.Members {
		if !m.Former || v.Bars(m.Device) {
			continue
		}
		if sharing == nil {
			sharing = vs.Host.Connections.Sharing(vs.ID)
		}
		peer, shares := sharing[m.Device]
		switch {
		case !shares || peer.Vital.Suspected:
		case m.Removed:
			removed = append(removed, m.Device)
		default:
			leavers = append(leavers, m.Device)
		}
	}
	return leavers, removed
}

// reachesOtherPeers reports whether the peers that can be asked for the room's files differ between old and v.
func reachesOtherPeers(old, v *roomview.View) bool {
	sameFormerMembers := slices.Equal(v.Leavers, old.Leavers) && slices.Equal(v.RemovedPeers, old.RemovedPeers)
	sameSources := slices.Equal(v.Connected, old.Connected) && sameFormerMembers
	isNewMember := func(d ordering.DeviceKey) bool { return v.Member[d] && !old.Member[d] } // it was introduced first
	if slices.ContainsFunc(v.Connected, isNewMember) {
		return true
	}
	hasNewcomer := len(v.Member) > len(old.Member) // a file may now be worth carrying
	hearsMore := len(v.Heard) > len(old.Heard)
	mayAskRemoved := len(v.RemovedPeers) > 0 && len(v.Member) < len(old.Member) // an author may have left
	hasOtherSources := !sameSources || hearsMore || mayAskRemoved
	return hasOtherSources || hasNewcomer || v.Inside() != old.Inside()
}

// peersChanged notifies the rest of the node that other peers are reachable.
func (r *Room) peersChanged() {
	if r.OnPeersChanged != nil {
		r.OnPeersChanged(r)
	}
}

// notifyChanges notifies readers of the differences between old and v.
func (vs *views) notifyChanges(old, v *roomview.View, membersChanged bool) {
	from := vs.lines.changedFrom
	vs.lines.changedFrom = ""
	membersAffectLines := old != nil && membersChanged && affectsAllLines(old, v)
	if old == nil || membersAffectLines {
		from = chat.BeforeAll
	} else {
		from = chat.FirstOf(from, vs.receivedFrom(old.Held, v.Held))
	}
	memberListChanged := membersChanged || old != nil && !sameLastSeen(old, v)
	switch {
	// The room is not registered yet, so the notification would not be hidden from guests.
	case old == nil && v.HiddenFromGuests():
	case memberListChanged, from != "", !sameSummary(old, v):
		vs.Host.Notify(chat.Changes{Node: memberListChanged, Rooms: map[string]string{v.Room.ID: from}})
	case !v.SameStatus(old):
		vs.Host.Notify(chat.Changes{})
	}
}

// affectsAllLines reports whether old and v differ in a way that may change any line of the history.
func affectsAllLines(old, v *roomview.View) bool {
	return !maps.Equal(v.Names, old.Names) ||
		!slices.Equal(v.Overruled, old.Overruled) ||
		!maps.Equal(v.AdmittedInVain, old.AdmittedInVain) ||
		!maps.Equal(v.UnlinkedAtMS, old.UnlinkedAtMS) ||
		!slices.Equal(v.RepeatedUnlinkings, old.RepeatedUnlinkings) ||
		!slices.Equal(v.Timers, old.Timers) ||
		len(v.Room.Mailboxes) != len(old.Room.Mailboxes) || // a receipt from an earlier run counts only while a mailbox remains
		!slices.Equal(v.Pinners(), old.Pinners())
}

// sameSummary reports whether old and v give readers, including phone users, the same summary of the room.
func sameSummary(old, v *roomview.View) bool {
	sameOwnCopies := slices.Equal(v.OwnDevicesInSync(), old.OwnDevicesInSync()) // see chat.Room.KeeperDelivers
	return v.Room.Equal(&old.Room) && v.Removed == old.Removed && v.SameForPhones(old) && sameOwnCopies
}

// sameLastSeen reports whether both views have the same last-seen times of the absent members. It skips a large room, in
// which the comparison is costly, and connections change often enough to keep the times current.
func sameLastSeen(old, v *roomview.View) bool {
	if len(v.Member) > core.SmallRoom {
		return true
	}
	for d := range v.Member {
		isAbsent := d != v.Origin.Device && !slices.Contains(v.Online, d) && !v.Heard[d]
		if isAbsent && !v.LastSeen(d).Equal(old.LastSeen(d)) {
			return false
		}
	}
	return true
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
	v.Chains = countChains(g)
	v.Authors = maps.Clone(vs.lines.Authors)
	v.Phones = vs.lines.Phones
	v.MergedPeople = vs.lines.MergedPeople
	v.NameOwners = v.AssignNames(vs.state.ctx, vs.People)
	v.Pair = vs.pairingOf(v)
	v.Claimants = maps.Clone(vs.lines.claims.claimant)
	v.Member = make(map[ordering.DeviceKey]bool)
	for _, m := range v.Members {
		if !m.Former {
			v.Member[m.Device] = true
		}
	}
	v.Expected = vs.expectedOwners(v)
	v.Firsts = v.FirstDevices(vs.People.Linked.Has)
	v.Titles = v.MakeTitles(vs.state.ctx, vs.People, g.Have(), func(d ordering.DeviceKey) string {
		return vs.lines.joiners.of(g, d)
	})
	v.Mailboxes, v.Settlers = g.Mailboxes(), g.Settlers()
	v.NameMailboxes()
	v.Departures = vs.departures(v)
	v.UnlinkedAtMS = unlinkingDates(g, v.Members)
	v.RemovedAtMS = removalDates(g, v.Members)
	v.AdmittedAtMS = admissionDates(g, v.Members)
	v.Removers = removers(g, v.Members)
	v.Founder = g.Founder()
	v.Room.Phones = v.CountPhones()
	v.Strays = g.Strays()
	if len(v.Strays) > 0 {
		v.LateStrays = g.LateStrays()
	}
	v.Uninvited = g.GuestsOfRemoved()
	v.Reinstated = g.Reinstated()
	v.RemovedAgain = g.RemovedAgain()
	v.AdmittedInVain = g.AdmittedInVain()
	v.RemovalIDs = g.RemovalIDs()
	v.RepeatedUnlinkings = g.RepeatedUnlinkings()
	v.Missed = vs.missedDevices(v)
	vs.addMissedByOffer(v)
	vs.addMissedDepartures(v)
	vs.addLeftEarlier(v)
	v.LostInvite = vs.lostInvite(v)
	v.Rules = entrytext.RulesOf(g)
	if vs.lines.phoneDecisions.isShared {
		v.Rules = append(v.Rules, chat.RulePhones)
	}
	v.SignOuts = vs.lines.phoneDecisions.signOuts.Clone()
	seconds, timers := g.Timers()
	v.Timer = time.Duration(seconds) * time.Second
	v.Timers = timers
	v.AskLapsed = g.RuleLapsed(ordering.Ask)
	v.Profile = vs.lines.profile()
	v.Offers, v.Followed = vs.lines.offers, vs.lines.followed
	vs.fillLeftBehind(v)
	v.Keepers = vs.lines.keepers.texts
	if firstMS, lastMS, hasActed := g.CreatorActedUnseen(); hasActed {
		v.RemovedCreator = &roomview.UnseenActs{FirstMS: firstMS, LastMS: lastMS}
	}
	v.Overruled = slices.Concat(g.Overruled(), g.LostAppointments(), vs.lines.description.void, vs.lines.picture.void)
	vs.presence.Schedule(vs.Host.Now()) // send the known receipts to new members
}

// copyMembers copies from old to v every field that fillMembers sets.
func copyMembers(v, old *roomview.View) {
	v.Members = old.Members
	v.Names = old.Names
	v.Authors = old.Authors
	v.Phones = old.Phones
	v.MergedPeople = old.MergedPeople
	v.NameOwners = old.NameOwners
	v.Pair = old.Pair
	v.Chains = old.Chains
	v.Claimants = old.Claimants
	v.Titles = old.Titles
	v.Mailboxes = old.Mailboxes
	v.Settlers = old.Settlers
	v.Member = old.Member
	v.Expected = old.Expected
	v.Firsts = old.Firsts
	v.Departures = old.Departures
	v.UnlinkedAtMS = old.UnlinkedAtMS
	v.RemovedAtMS = old.RemovedAtMS
	v.AdmittedAtMS = old.AdmittedAtMS
	v.Removers = old.Removers
	v.Founder = old.Founder
	v.Room.Phones = old.Room.Phones
	v.Strays = old.Strays
	v.LateStrays = old.LateStrays
	v.Reinstated = old.Reinstated
	v.RemovedAgain = old.RemovedAgain
	v.AdmittedInVain = old.AdmittedInVain
	v.RemovalIDs = old.RemovalIDs
	v.RepeatedUnlinkings = old.RepeatedUnlinkings
	v.Missed = old.Missed
	v.LostInvite = old.LostInvite
	v.Uninvited = old.Uninvited
	v.Overruled = old.Overruled
	v.Rules = old.Rules
	v.SignOuts = old.SignOuts
	v.Timer = old.Timer
	v.Timers = old.Timers
	v.AskLapsed = old.AskLapsed
	v.Profile = old.Profile
	v.Offers = old.Offers
	v.Followed = old.Followed
	v.LeftBehind = old.LeftBehind
	v.ExcludedLater = old.ExcludedLater
	v.JoinedLater = old.JoinedLater
	v.DemotedLater = old.DemotedLater
	v.Legacy = old.Legacy
	v.Keepers = old.Keepers
	v.RemovedCreator = old.RemovedCreator
}

// fillReceipts fills in delivery status and read receipts, recomputing them only if they changed.
func (vs *views) fillReceipts(v, old *roomview.View) {
	vs.presence.admitEarly(vs.Host.Now(), v.Order.FinalIndex)
	version := vs.state.core.HeldVersion() + uint64(vs.state.core.Graph().MembersVersion())
	sameGroups := old != nil && maps.Equal(v.Firsts, old.Firsts) && maps.Equal(v.Departures, old.Departures)
	sameGroups = sameGroups && v.Meta.State == old.Meta.State
	sameHeld := vs.shownHeld == version && sameGroups
	vs.shownHeld = version
	switch {
	case sameHeld:
		v.Held, v.HeldBy = old.Held, old.HeldBy
	case v.EverHadAudience() || v.Meta.State == string(chat.Joining):
		// An unlinked device has no device book any more, and is grouped with no member.
		isOwn := func(d ordering.DeviceKey) bool { return vs.People.Linked.Has(d) || v.HasSameOwner(d) }
		vs.state.core.SetLinked(append(v.LinkedDevices(isOwn), v.FormerOwnDevices()...))
		v.Held = vs.state.core.HeldByGroup(func(d ordering.DeviceKey) ordering.DeviceKey {
			// The author's own devices do not count as recipients, even before they have named their owner in the room.
			// Nor does a device that is about to leave.
			if isOwn(d) || v.HasDeparted(d) || vs.withdrawals.has(d) {
				d = v.Origin.Device
			}
			return v.FirstOf(d)
		})
	default:
		vs.state.core.SetLinked(nil)
		v.Held = vs.state.core.Held()
	}
	if !sameHeld {
		v.HeldBy = vs.holders.snapshot(vs.state.core, v.Held)
	}
	v.Delivered = vs.delivered.update(old, v)
	// Rebuild v.Read at most once per batch of persisted receipts.
	if old != nil && (vs.presence.Version == vs.shownReceipts || len(vs.presence.Unkept) > 0) {
		v.Read = old.Read
		return
	}
	vs.shownReceipts = vs.presence.Version
	v.Read = make(map[roomview.ReaderKey]uint64, len(vs.presence.Receipts))
	for k, x := range vs.presence.Receipts {
		v.Read[k] = x.Progress()
	}
}

// fillSummary fills in v.Room, the summary shown in room lists.
func (vs *views) fillSummary(v *roomview.View) {
	isNonMember := func(o ordering.Origin) bool { return !v.Member[o.Device] }
	forkedMembers := slices.DeleteFunc(slices.Clone(v.Order.Forks), isNonMember)
	v.Room = chat.Room{
		ID:          vs.ID.String(),
		Name:        v.Meta.Name,
		Order:       v.KnownOrder(),
		State:       chat.RoomState(v.Meta.State),
		Waiting:     v.Waiting(),
		Phones:      v.Room.Phones,
		Members:     v.PeopleCount(),
		Online:      v.Present() - v.OnlineTwice(),
		FinalIndex:  v.Order.FinalIndex,
		Settings:    *vs.settings,
		Merges:      vs.separation.Merges,
		Rules:       v.Rules,
		Timer:       v.Timer,
		Description: v.Profile.Description,
		Forked:      v.TitlesOf(forkedMembers),
		Offers:      v.OpenOffers(),
	}
	if v.IsContinued() {
		v.Room.Successor = v.Followed[len(v.Followed)-1].String()
	}
	if v.Self {
		v.Room.Online++
		v.Room.Admin = v.IsAdmin(v.Origin.Device)
		hasSeveralMembers := v.Room.Members >= chat.SeveralMembers
		isJuniorAdmin := func(m dag.Member) bool { return m.Admin > 1 }
		v.Room.LoneAdmin = hasSeveralMembers && v.Room.Admin && !slices.ContainsFunc(v.Members, isJuniorAdmin)
		v.Room.OnlyCopy = len(v.Member) == 1
		v.Room.KeptHere = v.IsKeptHere()
	}
	v.Room.ReadElsewhere = vs.presence.elsewhere
	vs.requests.show(v)
	v.ShowMailboxes(vs.fullAt)
	if v.Private() {
		v.Pair.OtherName = vs.Siblings.NameOfPartner(v)
		isUnanswered := v.Pair.Kind == chat.Direct && !v.Authors.Joined(v.Pair.Other)
		v.Pair.IsNamesake = isUnanswered && vs.Siblings.IsTaggedInAGroup(v.Pair.Other, v.Pair.OtherName)
		v.ShowPair(v.IsBeingRequested() && vs.isOnline(v.Pair.Other))
	}
	if v.Room.State == chat.Joining {
		if v.Room.Waiting.Reason == chat.WaitInviters {
			v.Room.Waiting.Members, v.Room.Waiting.Removed = vs.linkedInviter(v)
		}
		v.Room.Progress = chat.Progress{Have: v.Entries, Want: v.Meta.Target.Count()}
		if p := &v.Room.Progress; p.Want > 0 { // members go on writing during the download
			p.Want = max(p.Want, p.Have)
		}
	}
}

// linkedInviter returns the name of the linked device whose invite the room is being joined with, or nil. isUnlinked
// means that the user has removed that device since.
func (vs *views) linkedInviter(v *roomview.View) (name []string, isUnlinked bool) {
	l, _ := invite.Parse(v.Meta.Invite, time.Time{}) // the link was checked before it was stored
	if len(l.Peers) == 0 {
		return nil, false
	}
	inviter, book := l.Peers[0].Device, vs.People.Linked.Book()
	if !vs.People.Linked.Has(inviter) {
		return nil, book.WasRemoved(inviter)
	}
	return []string{naming.Shown(book.NameOf(inviter), "?")}, false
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
		low := min(old[i].Mailed, h.Mailed)
		high := max(old[i].Mailed, h.Mailed)
		if low < high { // extend the range by the entries whose mailbox status changed
			first = min(cmp.Or(first, high), low+1)
			last = max(last, high)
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
			if row.Kind == ordering.LineEdited || row.Kind == ordering.LineDeleted {
				from = chat.FirstOf(from, vs.placeOfTarget(&row))
			}
		}
	}
	return from
}

// placeOfTarget returns the position of the message that an edit or a deletion changes. That message shows whether the change
// is delivered.
func (vs *views) placeOfTarget(change *storage.Row) string {
	id := change.Line.ReplyTo
	if id == nil {
		return ""
	}
	target, err := vs.Host.Store.Find(vs.state.ctx, vs.ID, ordering.OriginTag(id.Origin), id.Seq)
	if err != nil {
		return chat.BeforeAll
	}
	return hex.EncodeToString(target.Place())
}

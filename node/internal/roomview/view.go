// Package roomview is what a room publishes of itself: members, authors, rights, and what it waits for. A View does not change once
// it is published, so any goroutine may read it. It knows neither the disk nor other rooms.
package roomview

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/host"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	core "tertulia/ordering/room"
	"tertulia/p2p"
	"tertulia/storage"
)

// View is what others may know of a room, made anew after each change.
type View struct {
	Room       chat.Room // as a list shows it, apart from what the disk knows
	Meta       storage.Room
	Members    []dag.Member
	Names      map[ordering.DeviceKey]string // node ids
	Titles     map[ordering.DeviceKey]string // what people call the members
	Authors    Authors
	Phones     Phones // they are not among Authors
	NameOwners NameOwners
	Pair       Pairing
	Unknown    bool // it comes from a linked device, and no genesis says yet whether it is private
	Member     map[ordering.DeviceKey]bool
	Firsts     map[ordering.DeviceKey]ordering.DeviceKey // of members that are further devices of a person
	AskLapsed  bool                                      // newcomers need no approval only because the room has no administrator any more
	Overruled  []ordering.EntryID                        // decisions without effect
	Near       []ordering.DeviceKey                      // members with whom this device stays connected, sorted
	Quick      []ordering.DeviceKey                      // those whose failure it has to notice at once
	Heard      map[ordering.DeviceKey]bool               // in a large room: members that others are connected with
	Strays     []ordering.DeviceKey                      // members that came in by an invite that had ended
	Founder    ordering.DeviceKey                        // the one that may recover the room
	Rules      []chat.Rule
	Mailboxes  []dag.Mailbox                    // also former ones
	Space      map[ordering.DeviceKey]Space     // of the mailboxes, as they reported it last
	Settlers   []ordering.DeviceKey             // with which the votes are to lie
	Connected  []ordering.DeviceKey             // and answering
	Online     []ordering.DeviceKey             // as people see it: connected, and those not in heard whose silence is brief
	Seen       map[ordering.DeviceKey]time.Time // when those were heard last who are not now
	Entries    uint64
	Parked     int
	Refused    map[ordering.Reason]uint64 // by the graph, since the room was loaded
	Self       bool                       // this device may write
	Kept       bool                       // this node is a mailbox
	Removed    bool                       // it was removed
	Remover    ordering.DeviceKey         // the administrator that removed it; zero if it was not
	Consented  bool                       // it was shown a removal that has its consent, and that is not in the graph
	Approval   chat.Waiting               // who can let it in
	Origin     ordering.Origin            // and under which it does
	Order      core.Order
	Guests     map[ordering.DeviceKey]bool // no members, and told of the room: seats of the control log, and who was vouched for
	Held       []core.Held                 // what others hold of the chains of this device and its linked devices
	Readers    []Reader
	Read       map[ReaderKey]uint64 // receipts that are known

	PhoneReaders []chat.Reader // as phones see them: with the person of this node
	PhoneTyping  []chat.Person // the same
}

// Mode is the order of the open epoch or, until the room's beginning is here, the
// one that it is said to have.
func (v *View) Mode() ordering.Mode { return cmp.Or(v.Order.Mode, v.Meta.Mode) }

// KnownOrder returns the room's order, or "" while the room is being joined or could not be: only
// the complete history says which order is in force.
func (v *View) KnownOrder() chat.Order {
	if v.Meta.State == string(chat.Joining) || v.Meta.State == string(chat.Failed) && v.Entries == 0 {
		return ""
	}
	return entrytext.OrderOf(v.Mode())
}

// Eligible reports whether a device may be told of the room.
func (v *View) Eligible(d ordering.DeviceKey) bool {
	return v != nil && !v.Bars(d) && (v.Keeps(d) || v.Guests[d] || v.Meta.State == string(chat.Joining) && v.Meta.Via == d)
}

// Former reports whether a device was a member and is none.
func (v *View) Former(d ordering.DeviceKey) bool {
	return slices.ContainsFunc(v.Members, func(m dag.Member) bool { return m.Former && m.Device == d })
}

// Expelled reports whether a device was removed, and only an administrator lets it in again.
func (v *View) Expelled(d ordering.DeviceKey) bool {
	return slices.ContainsFunc(v.Members, func(m dag.Member) bool { return m.Removed && m.Device == d })
}

// SameStatus reports whether Status tells the same of two views.
func (v *View) SameStatus(o *View) bool {
	a, b := &v.Order, &o.Order
	return v.Entries == o.Entries && v.Parked == o.Parked && maps.Equal(v.Refused, o.Refused) &&
		a.Epoch == b.Epoch && a.Term == b.Term && a.Leader == b.Leader && a.OrderHash == b.OrderHash && a.Diverged == b.Diverged &&
		slices.Equal(a.View, b.View) && slices.Equal(a.Voters, b.Voters) && slices.Equal(a.Outgoing, b.Outgoing) &&
		slices.Equal(a.WaitingFor, b.WaitingFor) && slices.Equal(a.Forks, b.Forks) && slices.Equal(a.Replicas, b.Replicas) && slices.Equal(a.Awaited, b.Awaited)
}

// Waiting tells what a room waits for, or what is the matter with it.
func (v *View) Waiting() chat.Waiting {
	reason := chat.WaitReason(v.Meta.Reason)
	switch chat.RoomState(v.Meta.State) {
	case chat.Failed:
		return v.Because(reason)
	case chat.Joining:
		switch {
		case len(v.Rules) > 0 && v.Former(v.Origin.Device): // a member with an older program let it in
			return chat.Waiting{Reason: chat.WaitApproval}
		case len(v.Online) > 0 && !v.Removed:
			return chat.Waiting{Reason: chat.WaitHistory}
		}
		return v.Because(cmp.Or(reason, chat.WaitAdmission))
	case chat.Archived:
		return chat.Waiting{Reason: chat.WaitArchive}
	case chat.Joined:
	}
	switch others := len(v.Member) - len(v.Firsts) - 1; {
	case v.Order.Diverged > 0:
		return chat.Waiting{Reason: chat.WaitDiffers, Index: v.Order.Diverged}
	case !v.Self:
		return v.Because(chat.WaitRemoved)
	case others <= 0:
		return chat.Waiting{Reason: chat.WaitAlone}
	case len(v.oldVoters()) > 0:
		return v.waitingForOld(v.oldVoters())
	case v.Present() == 0 && !slices.ContainsFunc(v.Online, v.IsMailbox):
		return chat.Waiting{Reason: chat.WaitNobody, Members: v.titlesBut(v.Origin.Device)}
	case len(v.Order.WaitingFor) == 0:
		return chat.Waiting{}
	}
	if away, enough := v.VotersAway(v.Online); len(away) > 0 {
		return chat.Waiting{Reason: chat.WaitReturn, Members: v.TitlesOf(away), Enough: enough}
	}
	return chat.Waiting{Reason: chat.WaitAnswer, Members: v.TitlesOf(v.Order.WaitingFor)}
}

// VotersAway returns the voters that are not among reached, if the others are no majority, and how many of them
// would make it one. Any other member that is away is soon left out.
func (v *View) VotersAway(reached []ordering.DeviceKey) (away []ordering.Origin, enough int) {
	for _, half := range [][]ordering.Origin{v.Order.Voters, v.Order.Outgoing} { // while seats change, both have to agree
		away := slices.DeleteFunc(slices.Clone(half), func(o ordering.Origin) bool {
			return o.Device == v.Origin.Device || slices.Contains(reached, o.Device) || v.Heard[o.Device]
		})
		missing := len(away)
		for _, o := range half { // an old instance does not answer although its device is reached
			if !slices.Contains(away, o) && v.isOldInstance(o) {
				missing++
			}
		}
		if len(away) > 0 && 2*missing >= len(half) {
			return away, min(len(away), missing-(len(half)-1)/2)
		}
	}
	return nil, 0
}

// Because tells a reason, and the administrators where that has to do with them.
func (v *View) Because(reason chat.WaitReason) chat.Waiting {
	w := chat.Waiting{Reason: reason}
	switch {
	case reason == v.Approval.Reason:
		return v.Approval
	case reason == chat.WaitRemoved && v.Removed:
		w.Members, w.Unlinked = []string{v.TitleOf(v.Remover)}, v.unlinked()
	case reason == chat.WaitRemoved || reason == chat.WaitCreator:
		w.Members = v.Admins()
	}
	return w
}

// Present counts the members that are online, this device apart.
func (v *View) Present() int { return v.MembersAmong(v.Online) + len(v.Heard) }

// IsOnline reports whether people see another member online.
func (v *View) IsOnline(d ordering.DeviceKey) bool { return v.Heard[d] || slices.Contains(v.Online, d) }

// MembersAmong counts the members among some devices.
func (v *View) MembersAmong(devices []ordering.DeviceKey) (count int) {
	for _, d := range devices {
		if v.Member[d] {
			count++
		}
	}
	return count
}

// NameOf returns a member's name as it is shown in the room.
func (v *View) NameOf(o ordering.Origin) string {
	if v != nil && v.Names[o.Device] != "" {
		return v.Names[o.Device]
	}
	return "~" + o.Tag()
}

// NamesOf returns the node ids of origins, sorted.
func (v *View) NamesOf(origins []ordering.Origin) []string { return sorted(origins, v.NameOf) }

// sorted returns the names of origins in their order.
func sorted(origins []ordering.Origin, name func(ordering.Origin) string) []string {
	names := make([]string, len(origins))
	for i, o := range origins {
		names[i] = name(o)
	}
	slices.Sort(names)
	return names
}

// ReasonUntold is the storage.Room.Reason of a room that was left while no other member could be reached.
const ReasonUntold = "untold"

// Two people who ask each other at once have made two rooms. The one that was never delivered is given
// up, and what its person wrote there is said again in the other. Client ids make it harmless to do that twice.

// The Reason of a room that was left for that.
const (
	ReasonMerging = "merging" // its last messages may not be in the other room yet
	ReasonMerged  = "merged"
)

// StateLeft is a room that this device left: kept, but not listed.
const StateLeft = "left"

// ReaderKey is a person of a device.
type ReaderKey struct {
	Device ordering.DeviceKey
	Person ordering.PersonKey
}

// Reader is a person's receipt as it is shown.
type Reader struct {
	Key ordering.PersonKey
	chat.Reader
}

// ShouldProgress reports whether entries wait for their place, and no known reason keeps them from it.
func (v *View) ShouldProgress() bool {
	if v.Order.Tentative == 0 || !v.Self || v.Room.State != chat.Joined || v.Order.Diverged > 0 || v.Room.Waiting.Restored {
		return false
	}
	full := func(d ordering.DeviceKey) bool {
		return slices.ContainsFunc(v.Room.Mailboxes, func(b chat.Mailbox) bool { return b.Full == chat.FullForAll && b.PeerID == p2p.PeerIDOf(d) })
	}
	away, _ := v.VotersAway(slices.DeleteFunc(slices.Clone(v.Connected), full))
	return len(away) == 0
}

// StillNeeded reports whether the members of a room that was left may lack entries of this device, or its vote. They
// share the room with it for as long as it has a seat.
func (v *View) StillNeeded() bool {
	return v.Meta.Reason == ReasonUntold || len(v.Connected) > 0 && slices.Contains(v.Order.Voters, v.Origin)
}

// ShownTo reports whether a call may know of the room.
func (v *View) ShownTo(ctx context.Context) bool {
	if g := host.PhoneOf(ctx); g != nil && g.Room != v.Room.ID {
		return false
	}
	return !v.Kept && v.Meta.State != StateLeft && (!v.KeptFromGuests() || host.MayKnow(ctx))
}

// KeptFromGuests reports whether a room is private, or may be. An archive does not say what it was.
func (v *View) KeptFromGuests() bool {
	return v.Private() || v.Unknown || v.Meta.State == string(chat.Archived)
}

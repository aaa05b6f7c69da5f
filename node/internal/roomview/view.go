// Package roomview defines [View], the snapshot that a room publishes: its members, authors, permissions and
// ordering status. It is distinct from an epoch's view in the protocol. A published View is immutable, so any
// goroutine may read it. The package accesses neither the disk nor other rooms.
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
	"tertulia/p2p/wire"
	"tertulia/storage"
)

// View is a snapshot of a room's state. The room publishes a new one after each change.
type View struct {
	Room    chat.Room // summary for room lists, without fields read from disk
	Meta    storage.Room
	Members []dag.Member
	Names   map[ordering.DeviceKey]string // node ids
	Titles  map[ordering.DeviceKey]string // display names
	Authors Authors
	Phones  Phones // phone users, who are not in Authors

	MergedPeople MergedPeople
	SignOuts     SignOuts

	NameOwners NameOwners
	Pair       Pairing
	Unknown    bool // from a linked device; may be private, as the genesis is missing
	Member     map[ordering.DeviceKey]bool
	Firsts     map[ordering.DeviceKey]ordering.DeviceKey // maps a person's additional devices to the first one
	Claimants  map[ordering.DeviceKey]ordering.DeviceKey // maps a device that was admitted while absent to a linked one
	AskLapsed  bool                                      // join approval is off only because no administrator is left
	Overruled  []ordering.EntryID                        // admin actions that have no effect
	Near       []ordering.DeviceKey                      // members with whom this device stays connected, sorted
	Quick      []ordering.DeviceKey                      // subset of Near that needs fast failure detection
	Heard      map[ordering.DeviceKey]bool               // members of a large room that are online only via peers
	Strays     []ordering.DeviceKey                      // members whose admission raced with the end of their invite
	LateStrays []ordering.DeviceKey                      // those of them that may have come after that end
	Reinstated map[ordering.DeviceKey]int64              // see dag.Graph.Reinstated
	Unwanted   []ordering.DeviceKey                      // members that an administrator refused after their admission
	Founder    ordering.DeviceKey                        // the device that may recover the room
	Rules      []chat.Rule
	Timer      time.Duration // after which new messages disappear, or 0
	Timers     []dag.Timer   // all authorized decisions about that timer
	Profile    Profile
	Mailboxes  []dag.Mailbox                    // including former mailboxes
	Space      map[ordering.DeviceKey]Space     // storage status last reported by each mailbox
	Settlers   []ordering.DeviceKey             // devices designated to be the voters
	Connected  []ordering.DeviceKey             // connected and responsive peers
	Online     []ordering.DeviceKey             // shown as online: Connected, plus briefly silent peers not in Heard
	Leavers    []ordering.DeviceKey             // connected devices that have left, and may still have files to hand over
	Seen       map[ordering.DeviceKey]time.Time // when each offline member was last connected
	Wrote      map[ordering.DeviceKey]time.Time // when each device last wrote an entry
	Forwarded  map[ordering.DeviceKey]time.Time // when an entry of each device last arrived through another device
	Entries    uint64
	OwnSeq     uint64 // the length of this replica's chain
	Parked     int
	Refused    map[ordering.Reason]uint64 // rejections by the graph since the room was loaded
	Self       bool                       // this device may write
	Kept       bool                       // this node is a mailbox
	Leaving    bool                       // the user has left, but the Leave entry has yet to be written
	Removed    bool                       // this device was removed
	Remover    ordering.DeviceKey         // the administrator that removed this device, or zero
	Consented  bool                       // this device was unlinked by an entry that is not in the graph
	Approval   chat.Waiting               // who can approve this device's join request
	Origin     ordering.Origin            // the origin under which this device writes
	Order      core.Order
	Guests     map[ordering.DeviceKey]bool // allowed even if not members: voters, learners, vouched devices
	Vouched    []ordering.DeviceKey        // devices that have shown a credible Admit entry which the graph lacks
	Held       []core.Held                 // how much of our own and linked devices' chains others hold
	HeldBy     Holdings                    // like Held, for each device
	Delivered  ordering.Vector             // how much of those chains is known to be delivered, apart from Held
	Readers    []Reader
	Read       map[ReaderKey]uint64 // the Progress of each known receipt

	// Isolated is set if this device is a former member, and no connected member needs its entries or its vote.
	Isolated bool
	// Unlinked has the devices that their owners have removed from any of the node's rooms. Unlike the other fields, it
	// is not a snapshot, because another room may change it.
	Unlinked *host.Unlinked
	// VoterGoneAt is the date on which a member that still holds a vote left or was removed. If there are several, it
	// is the latest date. It is zero if all voters are members.
	VoterGoneAt time.Time
	// ShownRemovalMS is the date of the last removal of this device that it was shown without the entry's causal past, or 0.
	ShownRemovalMS int64
	// RemoverIsLinked is set if the device book still lists Remover as another device of the user.
	RemoverIsLinked bool
	// ReorderedAt is when a recovery on another device last replaced this replica's final order, or zero.
	ReorderedAt time.Time
	// Departures has the devices that are still members, although their owner has left the room on another device, or
	// was removed (see Missed). The value is the Lamport timestamp of the line that says so.
	Departures map[ordering.DeviceKey]uint64
	// Missed has the devices that are still members, although an administrator who did not know them has removed their
	// owner. The value is that administrator's device. It is zero for a device that had been removed from the room that this one
	// continues.
	Missed map[ordering.DeviceKey]ordering.DeviceKey
	// LostInvite is an invite of this device that has ended unannounced: with an unlinking, or with the removal of a device
	// whose owner was removed before the invite was made. It is nil once this device has made another invite.
	LostInvite *dag.LostInvite
	// RemovedAgain is the result of dag.Graph.RemovedAgain.
	RemovedAgain map[ordering.DeviceKey]int64
	// RemovalIDs is the result of dag.Graph.RemovalIDs.
	RemovalIDs []dag.RemovalID
	// RepeatedUnlinkings is the result of dag.Graph.RepeatedUnlinkings.
	RepeatedUnlinkings []ordering.EntryID
	// AdmittedInVain is the result of dag.Graph.AdmittedInVain.
	AdmittedInVain map[ordering.DeviceKey]uint64
	// Uninvited has the members that came in through a device after that device's removal, and need a new invite. The
	// value is the removed device.
	Uninvited map[ordering.DeviceKey]ordering.DeviceKey
	// Chains has the number of chains that each device has written. A restored device starts a new one.
	Chains map[ordering.DeviceKey]int
	// Renames lists the changes of the room's name that compete, in no particular order.
	Renames []ordering.EntryID

	// RemovedCreator describes the decisions of a creator's device that its removal did not know. It is nil if there are none.
	RemovedCreator *UnseenActs
	// Keepers has each device's newest announcement as a keeper (keepers.go).
	Keepers map[ordering.DeviceKey]string

	// Offers has each device's newest offer to continue the room, oldest first.
	Offers []Offer
	// Followed has the successors to which the user has followed. It has several only after rival offers.
	Followed []ordering.RoomID
	// Expected has the owners, as other rooms know them, of the devices that were admitted to a successor and have not come yet.
	Expected map[ordering.DeviceKey]storage.Author
	// UnlinkedAtMS has the former members that their owners have removed, with the date of that removal.
	UnlinkedAtMS map[ordering.DeviceKey]int64
	RemovedAtMS  map[ordering.DeviceKey]int64 // the same for the devices that an administrator has removed
	// AdmittedAtMS has the result of dag.Graph.MemberSince for each member.
	AdmittedAtMS map[ordering.DeviceKey]int64
	// Removers has the author of the removal of each removed device.
	Removers map[ordering.DeviceKey]ordering.DeviceKey
	// LeftBehind has the devices that those successors leave behind, their guests, and ExcludedLater. What a device has dated
	// after its value, in Unix milliseconds, is disowned.
	LeftBehind map[ordering.DeviceKey]int64
	// ExcludedLater has the members that a successor has removed, or has left behind in turn, with the same kind of value.
	ExcludedLater map[ordering.DeviceKey]int64
	// JoinedLater has the members that take part in a successor although its offer did not include them.
	JoinedLater []ordering.DeviceKey
	// DemotedLater has the administrators that are ordinary members of the successor.
	DemotedLater []ordering.DeviceKey
	// Legacy is the room without what the followed offers disown. It is nil unless the room is continued.
	Legacy *Legacy

	// SaidGone has the members that say that they have left, withdrawn or were removed, while the graph lacks that entry. They
	// receive nothing, and are not shown as online.
	SaidGone []ordering.DeviceKey
	// RemovedPeers are the connected devices that were removed, and still share the room.
	RemovedPeers []ordering.DeviceKey

	// Requesters are the devices that have asked to join, and may be waiting for the answer.
	Requesters []ordering.DeviceKey
	// RequestKept says that a member or a mailbox has stored this device's request to join.
	RequestKept bool

	RemoverName string // the name in a removal that is not in the graph, for a Remover without a title

	// RemovedAdmitter is the removed device through which this one came in, while the members reject it for that reason.
	RemovedAdmitter ordering.DeviceKey

	PhoneReaders []chat.Reader // readers shown to phone users, including this node's person
	PhoneTyping  []chat.Person // typists shown to phone users, including this node's person
}

// Mode returns the current epoch's ordering mode, or the mode from the metadata until the genesis has
// arrived.
func (v *View) Mode() ordering.Mode { return cmp.Or(v.Order.Mode, v.Meta.Mode) }

// KnownOrder returns the room's ordering mode, or "" while joining or after a failed join, because the
// current mode follows only from the complete history.
func (v *View) KnownOrder() chat.Order {
	if v.Meta.State == string(chat.Joining) || v.Meta.State == string(chat.Failed) && v.Entries == 0 {
		return ""
	}
	return entrytext.OrderOf(v.Mode())
}

// Eligible reports whether d may exchange this room's protocol messages with this node.
func (v *View) Eligible(d ordering.DeviceKey) bool {
	if v == nil || v.Bars(d) {
		return false
	}
	// If no member remains, only former members can tell each other that the room has ended.
	if v.Isolated && v.Former(d) && len(v.Member) > 0 {
		return false
	}
	isAdmitter := v.Meta.State == string(chat.Joining) && v.Meta.Via == d
	return v.Keeps(d) || v.Guests[d] || isAdmitter
}

// Former reports whether d is a former member.
func (v *View) Former(d ordering.DeviceKey) bool {
	return slices.ContainsFunc(v.Members, func(m dag.Member) bool { return m.Former && m.Device == d })
}

// HasLeft reports whether d is a former member that was not removed.
func (v *View) HasLeft(d ordering.DeviceKey) bool { return v.Former(d) && !v.Expelled(d) }

// FileSources returns the connected devices that can be asked for a file of author. A removed device is asked only if the author
// has left, and may have given it the last copy. Other requests would tell the removed device what has been sent since.
func (v *View) FileSources(author ordering.DeviceKey) []ordering.DeviceKey {
	if v.HasLeft(author) {
		return slices.Concat(v.Connected, v.Leavers, v.RemovedPeers)
	}
	return slices.Concat(v.Connected, v.Leavers)
}

// HasFileSources reports whether FileSources may return a device for some author.
func (v *View) HasFileSources() bool { return len(v.Connected)+len(v.Leavers)+len(v.RemovedPeers) > 0 }

// LastSeen returns when an offline member is last known to have been on, or zero. An entry that came through other
// members may be newer than the last connection.
func (v *View) LastSeen(d ordering.DeviceKey) time.Time {
	if v.Wrote[d].After(v.Seen[d]) {
		return v.Wrote[d]
	}
	return v.Seen[d]
}

// Expelled reports whether d was removed, so that only an administrator can readmit it.
func (v *View) Expelled(d ordering.DeviceKey) bool {
	return slices.ContainsFunc(v.Members, func(m dag.Member) bool { return m.Removed && m.Device == d })
}

// SameStatus reports whether v and o agree in the fields that the node's status report shows.
func (v *View) SameStatus(o *View) bool {
	a, b := &v.Order, &o.Order
	sameCounts := v.Entries == o.Entries && v.Parked == o.Parked && maps.Equal(v.Refused, o.Refused)
	sameLeadership := a.Epoch == b.Epoch && a.Term == b.Term && a.Leader == b.Leader
	sameFinalOrder := a.OrderHash == b.OrderHash && a.Diverged == b.Diverged
	if !sameCounts || !sameLeadership || !sameFinalOrder {
		return false
	}
	if a.Split != b.Split || a.Inheriting != b.Inheriting {
		return false
	}
	return slices.Equal(a.View, b.View) &&
		slices.Equal(a.Voters, b.Voters) &&
		slices.Equal(a.Outgoing, b.Outgoing) &&
		slices.Equal(a.WaitingFor, b.WaitingFor) &&
		slices.Equal(a.Forks, b.Forks) &&
		slices.Equal(a.Replicas, b.Replicas) &&
		slices.Equal(a.Awaited, b.Awaited) &&
		slices.Equal(a.Lost, b.Lost)
}

// Waiting returns what the room is waiting for or why it is blocked, or the zero value if all is well.
func (v *View) Waiting() chat.Waiting {
	reason := chat.WaitReason(v.Meta.Reason)
	switch chat.RoomState(v.Meta.State) {
	case chat.Failed:
		return v.WaitingWith(reason)
	case chat.Joining:
		isWelcomed := v.Meta.Via != ordering.DeviceKey{}
		isFormer := v.Former(v.Origin.Device)
		switch {
		case isWelcomed && len(v.Rules) > 0 && isFormer: // admitted by a member that runs an older version
			return chat.Waiting{Reason: chat.WaitApproval}
		case !isWelcomed && isFormer: // members share the room with a former voter, but serve it nothing
		case len(v.Online) > 0 && !v.Removed && !v.SeeksNewAdmission():
			return chat.Waiting{Reason: chat.WaitHistory}
		}
		return v.WaitingWith(cmp.Or(reason, chat.WaitAdmission))
	case chat.Archived:
		return chat.Waiting{Reason: chat.WaitArchive}
	case chat.Joined:
	}
	switch others := len(v.Member) - len(v.Firsts) - 1; {
	case v.Order.Diverged > 0:
		return chat.Waiting{Reason: chat.WaitDiffers, Index: v.Order.Diverged}
	case !v.Self && !v.Removed && v.AdmittedInVain[v.Origin.Device] > 0: // the administrators see its request again
		return chat.Waiting{Reason: chat.WaitApproval, Members: v.Admins()}
	case !v.Self:
		return v.WaitingWith(chat.WaitRemoved)
	case v.Unaccepted():
		return chat.Waiting{Reason: chat.WaitUnaccepted, Members: []string{v.TitleOf(v.RemovedAdmitter)}}
	case v.Order.Split:
		return chat.Waiting{Reason: chat.WaitSplit, Members: v.TitlesOf(v.Order.OtherSide)}
	case len(v.oldVoters()) > 0 && len(v.PossibleVoters()) == 0:
		return v.waitingForOld(v.oldVoters())
	case others <= 0:
		return v.waitingAlone()
	case v.Present() == 0 && !slices.ContainsFunc(v.Online, v.IsMailbox):
		return v.waitingForAnybody()
	case v.Order.Inheriting:
		return v.waitingForWitnesses()
	case len(v.PossibleVoters()) > 0:
		return chat.Waiting{Reason: chat.WaitReturn, Members: v.TitlesOfAwaited(v.PossibleVoters())}
	case len(v.Order.WaitingFor) == 0 && !v.NeedsFormerVoters():
		return chat.Waiting{}
	}
	if away, enough := v.VotersAway(v.Online); len(away) > 0 {
		return v.WaitingForVoters(away, enough)
	}
	if v.NeedsFormerVoters() {
		return v.waitingForLost()
	}
	return chat.Waiting{
		Reason:  chat.WaitAnswer,
		Members: v.TitlesOfAwaited(v.Order.WaitingFor),
		Enough:  v.answersNeeded(),
	}
}

// waitingForAnybody returns the status of a room whose other members are all away. If their return would not help, because
// the order needs a former member, the status says that instead.
func (v *View) waitingForAnybody() chat.Waiting {
	if v.NeedsFormerVoters() && !v.Private() {
		if lost := v.waitingForLost(); lost.Removed {
			return lost
		}
	}
	away, _ := v.VotersAway(v.Online)
	return chat.Waiting{Reason: chat.WaitNobody, Members: v.titlesBut(v.Origin.Device), Away: len(away) > 0}
}

// answersNeeded returns how many of the awaited members must answer, or 0 for all. A leader needs only a majority
// of the voters. During a change of voters it needs a majority of both sets, so the smaller set limits how many may stay
// silent.
func (v *View) answersNeeded() int {
	if v.Mode() != ordering.Leader {
		return 0
	}
	voters := len(v.Order.Voters)
	if outgoing := len(v.Order.Outgoing); outgoing > 0 {
		voters = min(voters, outgoing)
	}
	dispensable := (voters - 1) / 2
	if dispensable == 0 {
		return 0
	}
	return max(0, len(v.Order.WaitingFor)-dispensable)
}

// waitingAlone returns the status of a room without other people. Messages still wait there if an heir needs a linked
// device as its witness, or if a former member has gone with the vote.
func (v *View) waitingAlone() chat.Waiting {
	if v.Order.Tentative > 0 && v.lacksWitnesses() {
		return v.waitingForWitnesses()
	}
	away, enough := v.VotersAway(v.Online)
	isFormer := func(voter ordering.Origin) bool { return v.Former(voter.Device) }
	if v.Order.Tentative > 0 && slices.ContainsFunc(away, isFormer) {
		return v.WaitingForVoters(away, enough)
	}
	if v.NeedsFormerVoters() {
		return v.waitingForLost()
	}
	return chat.Waiting{Reason: chat.WaitAlone}
}

// SeeksNewAdmission reports whether this device asks to join again, because some members do not accept its admission.
func (v *View) SeeksNewAdmission() bool {
	return v.Meta.State == string(chat.Joining) && v.Meta.Via == ordering.DeviceKey{} && v.Unaccepted()
}

// Unaccepted reports whether a member rejects this device because its admitter was removed or demoted.
func (v *View) Unaccepted() bool { return v.RemovedAdmitter != ordering.DeviceKey{} }

// VotersAway returns the unreachable voters if there is no quorum without them, and how many of them must
// return. reached lists the reachable devices. Absent non-voters do not matter, because ordering soon
// proceeds without them.
func (v *View) VotersAway(reached []ordering.DeviceKey) (away []ordering.Origin, enough int) {
	// During a change of voters, both sets need a quorum.
	for _, half := range [][]ordering.Origin{v.Order.Voters, v.Order.Outgoing} {
		away := slices.DeleteFunc(slices.Clone(half), func(o ordering.Origin) bool {
			return o.Device == v.Origin.Device || slices.Contains(reached, o.Device) || v.Heard[o.Device]
		})
		missing := len(away)
		for _, o := range half { // an old instance never answers, even if its device is reachable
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

// WaitingWith returns a Waiting for reason, with the names of the administrators involved, if any.
func (v *View) WaitingWith(reason chat.WaitReason) chat.Waiting {
	w := chat.Waiting{Reason: reason}
	switch {
	case reason == v.Approval.Reason:
		return v.Approval
	case reason == wire.RefusedUnlinked:
		return chat.Waiting{Reason: chat.WaitRemoved, Unlinked: true}
	case reason == chat.WaitRemoved && v.Removed && v.unlinked() && v.Unlinked.IsVictim():
		w.Removed = true
	case reason == chat.WaitRemoved && v.Removed && v.unlinked():
		w.Members, w.Unlinked = []string{v.TitleOf(v.Remover)}, true
	case reason == chat.WaitRemoved && v.Removed:
		w.Members = []string{v.TitleOf(v.FirstOf(v.Remover))}
	case reason == chat.WaitRemoved || reason == chat.WaitCreator:
		w.Members = v.Admins()
	case reason == chat.WaitInviters:
		w.Recorded = v.RequestKept
	}
	return w
}

// Present returns the number of online members, excluding this device.
func (v *View) Present() int { return v.MembersAmong(v.Online) + len(v.Heard) }

// IsOnline reports whether another member is shown as online.
func (v *View) IsOnline(d ordering.DeviceKey) bool { return v.Heard[d] || slices.Contains(v.Online, d) }

// FindSaidGone returns the value of [View.SaidGone].
func (v *View) FindSaidGone() (devices []ordering.DeviceKey) {
	for _, r := range v.Order.Replicas {
		if r.Former && v.Member[r.Origin.Device] {
			devices = append(devices, r.Origin.Device)
		}
	}
	return devices
}

// MembersAmong counts the members among some devices.
func (v *View) MembersAmong(devices []ordering.DeviceKey) (count int) {
	for _, d := range devices {
		if v.Member[d] {
			count++
		}
	}
	return count
}

// NameOf returns the node id of o's device, or o's tag if the device is unknown.
func (v *View) NameOf(o ordering.Origin) string {
	if v != nil && v.Names[o.Device] != "" {
		return v.Names[o.Device]
	}
	return "~" + o.Tag()
}

// NamesOf returns the node ids of origins, sorted.
func (v *View) NamesOf(origins []ordering.Origin) []string { return sorted(origins, v.NameOf) }

// sorted returns the origins' names, sorted.
func sorted(origins []ordering.Origin, name func(ordering.Origin) string) []string {
	names := make([]string, len(origins))
	for i, o := range origins {
		names[i] = name(o)
	}
	slices.Sort(names)
	return names
}

// ReasonUntold is the storage.Room.Reason of a room that was left, until the members no longer need this device.
const ReasonUntold = "untold"

// If two people start a direct conversation with each other at the same time, there are two rooms. The
// undelivered room is abandoned and its messages are reposted in the other. Client ids make the reposting
// idempotent.

// Values of storage.Room.Reason for a direct room that was abandoned as a duplicate.
const (
	ReasonMerging = "merging" // its last messages may not be in the other room yet
	ReasonMerged  = "merged"
)

// StateLeft is the state of a room that this device has left. The room stays on disk but is not listed.
const StateLeft = "left"

// ReaderKey identifies a person on a particular device, or one of that person's two receipts.
type ReaderKey struct {
	Device  ordering.DeviceKey
	Person  ordering.PersonKey
	Entries bool // selects the entry mark instead of the index mark
}

// KeyOfReceipt returns the key under which a receipt is recorded.
func KeyOfReceipt(r *ordering.Receipt) ReaderKey {
	return ReaderKey{Device: r.Device, Person: r.Person, Entries: r.IsEntryMark()}
}

// Reader is a person's receipt as it is shown.
type Reader struct {
	Key ordering.PersonKey
	chat.Reader
}

// ShouldProgress reports whether the room has tentative entries and nothing known prevents them from becoming
// final.
func (v *View) ShouldProgress() bool {
	takesPart := v.Self && v.Room.State == chat.Joined && !v.IsContinued()
	if v.Order.Tentative == 0 || !takesPart {
		return false
	}
	ordersDiffer := v.Order.Diverged > 0 || v.Order.Split
	needsOldVoters := v.Room.Waiting.Restored || len(v.oldVoters()) > 0 // the status of an unanswered request does not say so
	if ordersDiffer || needsOldVoters || v.lacksWitnesses() {
		return false
	}
	// A replica that is no voter learns the current voters from the leader. Without a leader its list of voters may be
	// outdated, and the real voters may be offline.
	isVoter := slices.Contains(v.Order.Voters, v.Origin) || slices.Contains(v.Order.Outgoing, v.Origin)
	if !isVoter && v.Order.Leader == (ordering.Origin{}) {
		return false
	}
	full := func(d ordering.DeviceKey) bool {
		return slices.ContainsFunc(v.Room.Mailboxes, func(b chat.Mailbox) bool {
			return b.Full == chat.FullForAll && b.PeerID == p2p.PeerIDOf(d)
		})
	}
	// A former member gets no entries, so it cannot close a Lamport epoch (B13).
	cannotHelp := func(d ordering.DeviceKey) bool { return full(d) || v.Former(d) && v.Mode() == ordering.Lamport }
	away, _ := v.VotersAway(slices.DeleteFunc(slices.Clone(v.Connected), cannotHelp))
	return len(away) == 0
}

// StillNeeded reports whether the members of a room that this device has left may still need its entries or
// its vote. They keep sharing the room with it while it is a voter. A blocked person is told nothing.
func (v *View) StillNeeded() bool {
	if v.Pair.Blocked {
		return false
	}
	isUntold := v.Leaving && v.Meta.State != string(chat.Failed) || v.Meta.Reason == ReasonUntold
	return isUntold || len(v.Connected) > 0 && slices.Contains(v.Order.Voters, v.Origin)
}

// IsLeft reports whether the user has left the room. The device may still be a member.
func (v *View) IsLeft() bool { return v.Meta.State == StateLeft || v.Leaving }

// ShownTo reports whether the room is visible to the caller in ctx.
func (v *View) ShownTo(ctx context.Context) bool {
	phone := host.PhoneOf(ctx)
	if phone != nil && phone.Room != v.Room.ID {
		return false
	}
	isReplaced := v.IsContinued() && phone == nil // phones move only once this device has joined the successor
	if v.Kept || v.IsLeft() || isReplaced {
		return false
	}
	return !v.HiddenFromGuests() || host.IsOwner(ctx)
}

// HiddenFromGuests reports whether the room is hidden from guests because it is or may be private. That
// includes all archives.
func (v *View) HiddenFromGuests() bool {
	return v.Private() || v.Unknown || v.Meta.State == string(chat.Archived)
}

// Profile is a group's picture and description.
type Profile struct {
	Description    string
	Picture        []byte // a JPEG, or nil
	PictureVersion int64  // changes with the picture
}

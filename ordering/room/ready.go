package room

import (
	"tertulia/ordering"
	"tertulia/ordering/control"
	"tertulia/ordering/dag"
	"tertulia/ordering/linear"
)

// LoadBytes is the most that one answer to Ready.Load holds, in bytes of runs.
const LoadBytes = 1 << 20

// Ready is what the owner must do now, in the order of the fields.
type Ready struct {
	// One durable commit of all that changed, before anything below.
	Persist []dag.Accepted // in this order
	Final   []linear.Final // of entries stored before or now, in this order
	Control control.Save
	Mark    []byte           // the final list's small state, replaced whole; nil: unchanged
	Seal    []byte           // what this replica sealed last; nil: unchanged
	Seen    []ordering.Seen  // what other replicas showed of themselves
	Install *control.Install // then the owner makes a new Core from its disk
	// Attestations are those that a mailbox keeps, replaced whole; nil: unchanged.
	Attestations []byte
	// Follows says that all of this follows from what is durable, here and at others. So it must survive
	// the process, but not a power cut.
	Follows bool

	Send        []Envelope
	Publish     []ordering.Run // by gossip, for members that are not connected
	Fetch       *Fetch
	FetchFinals *FetchFinals
	Load        []ordering.Want // runs after these, from the own disk; the owner answers with Loaded
	Events      []Event         // for people
}

// Durable reports whether there is something to commit.
func (r Ready) Durable() bool {
	return len(r.Persist) > 0 || len(r.Final) > 0 || !r.Control.Empty() || r.Mark != nil || r.Seal != nil || len(r.Seen) > 0 || r.Install != nil ||
		r.Attestations != nil
}

// Empty reports whether there is nothing to do.
func (r Ready) Empty() bool {
	return !r.Durable() && len(r.Send) == 0 && len(r.Publish) == 0 && r.Fetch == nil && r.FetchFinals == nil && r.Load == nil && len(r.Events) == 0
}

// Envelope is a message to one peer.
type Envelope struct {
	To  ordering.DeviceKey
	Msg ordering.Message
}

// Fetch asks a peer for entries. The owner hands each run to Pulled, and then calls Fetched.
type Fetch struct {
	From  ordering.DeviceKey
	Wants []ordering.Want
}

// FetchFinals asks a peer for the final list after an index. The owner hands each part to
// FinalsPulled, and then calls FinalsEnded.
type FetchFinals struct {
	From  ordering.DeviceKey
	After uint64
}

// EventKind is what an Event tells.
type EventKind uint8

// The kinds.
const (
	LeaderChanged EventKind = 1 // Term, Leader (zero: none)
	EpochOpened   EventKind = 2 // Epoch, Mode, View, Reason
	Diverged      EventKind = 3 // Index: two replicas differ there; this one froze
	SetBack       EventKind = 4 // peers remember more of this replica than its disk
	Forked        EventKind = 5 // Origin signed two entries for one place of its chain, or two votes in one term
)

// Event is something that people are told.
type Event struct {
	Kind   EventKind
	Term   uint64
	Leader ordering.Origin
	Epoch  uint64
	Mode   ordering.Mode
	View   []ordering.Origin
	Index  uint64
	Reason string // of an epoch
	Origin ordering.Origin
}

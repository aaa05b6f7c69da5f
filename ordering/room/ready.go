package room

import (
	"tertulia/ordering"
	"tertulia/ordering/control"
	"tertulia/ordering/dag"
	"tertulia/ordering/linear"
)

// LoadBytes is the maximum total size of the runs in one response to Ready.Load.
const LoadBytes = 1 << 20

// Ready is what the caller must do now, in the order of the fields.
type Ready struct {
	// The fields up to Attestations must be persisted in one commit, before anything is sent.
	Persist []dag.Accepted // runs to store, in order
	Final   []linear.Final // newly final entries, in order; stored earlier or in Persist
	Control control.Save
	Mark    []byte           // replaces the final list's metadata; nil if unchanged
	Seal    []byte           // encoded lamport.Seal; nil if unchanged
	Seen    []ordering.Seen  // updated records of other replicas' progress
	Install *control.Install // a snapshot; the caller must then rebuild the Core from disk
	// Attestations replaces the attestations that this replica stores. It is nil if they are unchanged.
	Attestations []byte
	// Follows is set if the commit needs no sync, because it can be rederived from data that is already
	// durable here and at peers. It must survive a process crash but may be lost in a power cut.
	Follows bool

	Send        []Envelope
	Publish     []ordering.Run // runs to gossip to members that are not connected
	Fetch       *Fetch
	FetchFinals *FetchFinals
	Load        []ordering.Want // runs to read from the local disk and pass to Loaded
	Events      []Event         // events to report to the user
}

// Durable reports whether there is something to commit.
func (r Ready) Durable() bool {
	changesLogs := len(r.Persist) > 0 || !r.Control.Empty()
	changesList := len(r.Final) > 0 || r.Mark != nil || r.Install != nil
	storesPromises := r.Seal != nil || len(r.Seen) > 0 || r.Attestations != nil
	return changesLogs || changesList || storesPromises
}

// Empty reports whether there is nothing to do.
func (r Ready) Empty() bool {
	hasOutput := len(r.Send) > 0 || len(r.Publish) > 0 || len(r.Events) > 0
	requestsData := r.Fetch != nil || r.FetchFinals != nil || r.Load != nil
	return !r.Durable() && !hasOutput && !requestsData
}

// Envelope is a message to one peer.
type Envelope struct {
	To  ordering.DeviceKey
	Msg ordering.Message
}

// Fetch asks a peer for entries. The caller hands each run to Pulled, and then calls Fetched.
type Fetch struct {
	From  ordering.DeviceKey
	Wants []ordering.Want
}

// FetchFinals asks a peer for the final list after an index. The caller hands each part to
// FinalsPulled, and then calls FinalsEnded.
type FetchFinals struct {
	From  ordering.DeviceKey
	After uint64
}

// EventKind is the type of an Event.
type EventKind uint8

// The event kinds. The comments name the Event fields that are set.
const (
	LeaderChanged EventKind = 1 // Term, Leader (zero: none)
	EpochOpened   EventKind = 2 // Epoch, Mode, View, Reason
	Diverged      EventKind = 3 // Index: where the final lists of two replicas differ
	RolledBack    EventKind = 4 // ByRecovery, Intact: the local disk was rolled back, or a recovery has replaced its order
	Forked        EventKind = 5 // Origin: it forked its chain or voted twice in a term
)

// Event is a change in the ordering state to report to the user.
type Event struct {
	Kind   EventKind
	Term   uint64
	Leader ordering.Origin
	Epoch  uint64
	Mode   ordering.Mode
	View   []ordering.Origin
	Index  uint64
	Reason string // why the epoch was opened
	Origin ordering.Origin

	// ByRecovery reports that a RolledBack event is due to a recovery elsewhere (P11).
	ByRecovery bool
	// Intact reports that the disk of a RolledBack event has lost nothing. That is so after a recovery elsewhere, and for an heir
	// that has inherited too early (P14).
	Intact bool
}

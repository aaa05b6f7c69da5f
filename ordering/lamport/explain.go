package lamport

import (
	"slices"

	"tertulia/ordering"
)

// Explanation is a snapshot of a queue that says what each entry waits for. It is meant for display.
type Explanation struct {
	Clocks  map[ordering.Origin]uint64 // the clock that each view member has acknowledged in this epoch
	Sealed  bool                       // the local Acks are frozen for a view change (L9)
	Entries []Waiting                  // the view entries in their final order, then the others
}

// Waiting is a queued entry, with the view members that fail each condition of [Queue.Stable] for it.
type Waiting struct {
	*ordering.Entry
	Outside   bool              // the author is not in the view, or this is a leader epoch
	LowClock  []ordering.Origin // have not acknowledged the entry's timestamp
	Gap       []ordering.Origin // have acknowledged entries that are missing here
	NotStored []ordering.Origin // have not acknowledged the entry itself
}

// Explain applies the conditions of Stable to every entry. have is the end of each chain in the graph.
func (q *Queue) Explain(have ordering.Vector) Explanation {
	ex := Explanation{Clocks: make(map[ordering.Origin]uint64), Sealed: q.seal != nil}
	for o, a := range q.acks {
		if a.Epoch == q.epoch {
			ex.Clocks[o] = a.Clock
		}
	}
	ex.Clocks[q.cfg.Self] = q.currentAck().Clock
	for _, x := range q.viewEntries {
		w := Waiting{Entry: x.Entry}
		for i, o := range q.view {
			switch a, usable := q.usableAck(i, have); {
			case usable && a.Clock >= x.TS && q.covered(x, []ordering.Ack{a}):
			case ex.Clocks[o] < x.TS:
				w.LowClock = append(w.LowClock, o)
			case usable && a.Have[slices.Index(q.view, x.Origin)].Seq < x.Seq:
				w.NotStored = append(w.NotStored, o)
			default:
				w.Gap = append(w.Gap, o)
			}
		}
		ex.Entries = append(ex.Entries, w)
	}
	for _, x := range q.others {
		ex.Entries = append(ex.Entries, Waiting{Entry: x.Entry, Outside: true})
	}
	return ex
}

package sequencer

import (
	"time"

	"tertulia/ordering"
)

// InFlight is the maximum number of batches that are proposed but not yet applied (P1).
const InFlight = 4

const (
	batchWait     = 5 * time.Millisecond  // time to let a batch fill while another is in flight (P1)
	proposalRetry = 20 * time.Millisecond // retry delay after the log rejects a batch
)

// proposals is the leader's state for proposing batches.
type proposals struct {
	next      int // index into Queue.runs; all earlier runs are proposed or removed
	inFlight  int
	resetDue  bool      // a Reset is deferred until no batch is in flight
	notBefore time.Time // earliest time of the next proposal
}

// InFlight returns how many batches are proposed and not applied yet.
func (q *Queue) InFlight() int { return q.inFlight }

// Lead begins a term in which this replica leads. Every run that is not final will be
// proposed again, and no batch of an earlier term counts as in flight (P2).
func (q *Queue) Lead() {
	if q.cfg.mutantKeepProposed() {
		return
	}
	q.inFlight = 0
	q.resetDue = false
	q.notBefore = time.Time{}
	q.proposeAgain()
}

// Reset causes every run that is not final to be proposed again. Proposals pause until no batch is in flight.
// Call it after a new epoch, a skipped entry or a leadership transfer (P2).
func (q *Queue) Reset() {
	q.resetDue = true
	q.resetIfIdle()
}

// Applied records that a batch proposed by this replica in the current term was applied.
func (q *Queue) Applied() {
	q.inFlight = max(0, q.inFlight-1)
	q.resetIfIdle()
}

func (q *Queue) resetIfIdle() {
	if q.resetDue && q.inFlight == 0 {
		q.resetDue = false
		q.proposeAgain()
	}
}

func (q *Queue) proposeAgain() {
	q.next = 0
	for _, r := range q.runs {
		r.proposed = false
	}
}

// Next returns the batch to propose now in the given epoch; false if there is none. Call
// Proposed or Dropped with it afterwards.
func (q *Queue) Next(now time.Time, epoch uint64) (*ordering.Batch, bool) {
	if q.resetDue || q.inFlight >= InFlight || now.Before(q.notBefore) {
		return nil, false
	}
	b := &ordering.Batch{Epoch: epoch, Leader: q.cfg.Self}
	var entries, size int
	full := false
	var oldest time.Time
	q.advance()
	for _, r := range q.runs[q.next:] {
		if r.removed || r.proposed {
			continue
		}
		if !r.inMemory() {
			q.want(r)
			break
		}
		entries += len(r.run.Entries)
		size += r.size
		full = entries > ordering.MaxBatchEntries || size > ordering.MaxBatchBytes
		if full {
			break
		}
		if len(b.Runs) == 0 {
			oldest = r.addedAt
		}
		b.Runs = append(b.Runs, r.run)
		full = entries == ordering.MaxBatchEntries
		if full {
			break
		}
	}
	waitsForMore := !full && q.inFlight > 0 && now.Before(oldest.Add(batchWait))
	if len(b.Runs) == 0 || waitsForMore {
		return nil, false
	}
	return b, true
}

// advance moves next to the first run that can be proposed.
func (q *Queue) advance() {
	for q.next < len(q.runs) && (q.runs[q.next].removed || q.runs[q.next].proposed) {
		q.next++
	}
}

// Proposed records that the control log accepted b.
func (q *Queue) Proposed(b *ordering.Batch) {
	q.inFlight++
	q.markProposed(b)
}

// Dropped records that the control log rejected b. Next returns its runs again after a short delay.
func (q *Queue) Dropped(b *ordering.Batch, now time.Time) {
	q.notBefore = now.Add(proposalRetry)
	q.mutateDropped(b)
}

func (q *Queue) markProposed(b *ordering.Batch) {
	for _, run := range b.Runs {
		if r := q.find(run); r != nil {
			r.proposed = true
		}
	}
}

func (q *Queue) proposalDue() time.Time {
	q.advance()
	if q.resetDue || q.inFlight >= InFlight || q.wanted != nil {
		return time.Time{}
	}
	for _, r := range q.runs[q.next:] {
		if !r.removed && !r.proposed {
			if q.inFlight == 0 {
				return q.notBefore
			}
			return later(r.addedAt.Add(batchWait), q.notBefore)
		}
	}
	return time.Time{}
}

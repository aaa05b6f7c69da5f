package sequencer

import (
	"time"

	"tertulia/ordering"
)

const (
	offerAfter = time.Second            // delay before a run is resent to the leader, and between resends (P3)
	offerPace  = 100 * time.Millisecond // minimum interval between rounds of resending
	maxOffer   = 64 << 10               // bytes resent per round; a larger run is sent alone
	maxOffers  = 30                     // resends of one run, after which it waits for [Queue.OfferAgain]
)

// offers is a follower's schedule for resending runs to the leader.
type offers struct {
	pending   []*queued     // sorted by offerAt; may include removed runs
	givenUp   []*queued     // runs that were resent maxOffers times; may include removed runs
	nextOffer time.Time     // earliest time of the next resend
	replyLag  time.Duration // postpones every offerAt
}

// SetReplyLag sets how much longer than on a local network a run may take to become final before it is resent (B14).
func (q *Queue) SetReplyLag(lag time.Duration) { q.replyLag = lag }

// Overdue returns the runs to push to the leader now, because they have not become final
// for a second (P3).
func (q *Queue) Overdue(now time.Time) []ordering.Run {
	if now.Before(q.nextOffer) || q.cfg.mutantLostTail() {
		return nil
	}
	var runs []ordering.Run
	size := 0
	for len(q.pending) > 0 && !now.Before(q.pending[0].offerAt.Add(q.replyLag)) {
		r := q.pending[0]
		if !r.removed {
			if !r.inMemory() {
				q.want(r)
				break
			}
			size += r.size
			if size > maxOffer && len(runs) > 0 {
				break
			}
			runs = append(runs, r.run)
			q.scheduleOffer(r, now)
		}
		q.pending = q.pending[1:]
	}
	if len(runs) > 0 {
		q.nextOffer = now.Add(offerPace)
	}
	return runs
}

// scheduleOffer schedules the next resend of a run that has just been resent.
func (q *Queue) scheduleOffer(r *queued, now time.Time) {
	r.offers++
	if r.offers >= maxOffers {
		q.givenUp = append(q.givenUp, r)
		return
	}
	r.offerAt = now.Add(offerAfter)
	q.pending = append(q.pending, r)
}

// OfferAgain resumes the resending of runs that the leader did not take. Call it when the leader, the members or the
// connections have changed.
func (q *Queue) OfferAgain(now time.Time) {
	for _, r := range q.givenUp {
		r.offers = 0
		q.scheduleOffer(r, now)
	}
	q.givenUp = nil
}

func (q *Queue) offerDue() time.Time {
	for len(q.pending) > 0 && q.pending[0].removed {
		q.pending = q.pending[1:]
	}
	if len(q.pending) == 0 || q.wanted != nil || q.cfg.mutantLostTail() {
		return time.Time{}
	}
	return later(q.pending[0].offerAt.Add(q.replyLag), q.nextOffer)
}

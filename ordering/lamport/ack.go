package lamport

import (
	"slices"
	"time"

	"tertulia/ordering"
)

// AckPause is the longest time between two Acks while there is something new to acknowledge (L3).
const AckPause = 5 * time.Millisecond

const listenerPause = 250 * time.Microsecond // delay between Acks per recipient, up to AckPause

const ackRepeat = time.Second // interval for resending an unchanged Ack while entries wait (L3)

// When nothing has changed for stalledAfter, the entries wait for absent members, which may take days. Acks are then
// repeated only every stalledRepeat (L3).
const (
	stalledAfter  = time.Minute
	stalledRepeat = 10 * time.Minute
	nudgedRepeats = 2 * time.Second // see [Queue.Nudge]
)

// Changed records a change after which a repeated Ack may get further than the last one, such as a new connection.
func (q *Queue) Changed(now time.Time) { q.changedAt = now }

// Nudge is like Changed for a change that rarely matters, such as a peer that is briefly suspected. The Ack is repeated
// only for nudgedRepeats. On a lossy link, a minute of repeats would cause the next such change.
func (q *Queue) Nudge(now time.Time) {
	q.changedAt = later(q.changedAt, now.Add(nudgedRepeats-stalledAfter))
}

// Stalled reports whether nothing has changed for so long at the given time that Acks are repeated only rarely.
func (q *Queue) Stalled(at time.Time) bool {
	return at.Sub(later(q.changedAt, q.Since())) > stalledAfter
}

// repeatAfter returns when to repeat an Ack that was sent at the given time.
func (q *Queue) repeatAfter(sent time.Time) time.Time {
	if q.Stalled(sent) {
		return sent.Add(stalledRepeat)
	}
	return sent.Add(ackRepeat)
}

// differs reports whether two Acks of one epoch acknowledge different things.
func differs(a, b ordering.Ack) bool {
	return a.Clock != b.Clock || a.Sealed != b.Sealed || !slices.Equal(a.Have, b.Have)
}

// currentAck returns the local Ack. It covers the entries on disk or, once the epoch is sealed, those that
// were on disk at that time (L3, L9).
func (q *Queue) currentAck() ordering.Ack {
	if q.seal != nil && !q.cfg.mutantNoFreeze() {
		return ordering.Ack{
			Instance: q.cfg.Self.Instance,
			Epoch:    q.epoch,
			Clock:    q.seal.Clock,
			Have:     q.seal.Have,
			Sealed:   true,
		}
	}
	have, clock := q.have, q.clock
	q.mutateAcked(&have, &clock)
	return ordering.Ack{
		Instance: q.cfg.Self.Instance,
		Epoch:    q.epoch,
		Clock:    clock,
		Have:     q.Tips(have),
		Sealed:   q.seal != nil,
	}
}

// Tips returns the ends of the view's chains in v, in the order of the view.
func (q *Queue) Tips(v ordering.Vector) []ordering.Tip {
	tips := make([]ordering.Tip, len(q.view))
	for i, o := range q.view {
		if h, ok := q.cfg.Chains.HashOf(ordering.EntryID{Origin: o, Seq: v[o]}); ok {
			tips[i] = ordering.TipOf(v[o], h)
		}
	}
	return tips
}

// Member reports whether this replica is in the view of the open epoch.
func (q *Queue) Member() bool { return slices.Contains(q.view, q.cfg.Self) }

// Ack returns the Ack to send now, if one is due. On a replica outside the view, the Ack serves only to
// request the view members' Acks (L12).
func (q *Queue) Ack(now time.Time) (ordering.Ack, bool) {
	due := q.AckDue()
	if due.IsZero() || now.Before(due) {
		return ordering.Ack{}, false
	}
	a := q.currentAck()
	if differs(a, q.lastAck) {
		q.changedAt = now
	}
	q.lastAck, q.lastAckAt = a, now
	q.pause = AckPause
	a.Ask = len(q.viewEntries) > 0 && !now.Before(q.askedAt.Add(ackRepeat))
	if a.Ask {
		q.askedAt = now
	}
	for _, o := range q.Late(now) {
		a.Late |= 1 << slices.Index(q.view, o)
	}
	return a, true
}

// Sent records how many members the last Ack was sent to. The delay before the next Ack grows with that
// number.
func (q *Queue) Sent(listeners int) { q.pause = min(AckPause, time.Duration(listeners)*listenerPause) }

// AckDue returns when Ack has something to send if nothing changes until then; zero means
// never.
func (q *Queue) AckDue() time.Time {
	waits := len(q.viewEntries) > 0
	if !q.Member() {
		if !waits || q.cfg.mutantSilentObserver() {
			return time.Time{}
		}
		return q.repeatAfter(later(q.Since(), q.askedAt))
	}
	if q.lastAckAt.IsZero() {
		return time.Unix(0, 1) // the first Ack of an epoch is due at once
	}
	if differs(q.currentAck(), q.lastAck) {
		return q.lastAckAt.Add(q.pause)
	}
	if waits || q.seal != nil {
		return q.repeatAfter(q.lastAckAt)
	}
	return time.Time{}
}

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

// Question returns an Ack that requests a reply, whether or not an Ack is due.
func (q *Queue) Question() ordering.Ack {
	a := q.currentAck()
	a.Ask = true
	return a
}

// Answer returns the reply to an Ack request, or false if this replica is not in the view.
func (q *Queue) Answer() (ordering.Ack, bool) {
	if !q.Member() {
		return ordering.Ack{}, false
	}
	return q.currentAck(), true
}

// Hear records a peer's Ack and reports whether the peer requested a reply (see Answer). An instance's values
// only grow within an epoch, so reordered Acks are merged by taking the maximum.
func (q *Queue) Hear(from ordering.Origin, a ordering.Ack) (asks bool) {
	q.mutateAckEpoch(&a)
	if a.Epoch == q.epoch && !slices.Contains(q.view, from) {
		return a.Ask
	}
	wrongLength := a.Epoch == q.epoch && len(a.Have) != len(q.view)
	tooManySenders := len(q.acks) >= 4*ordering.MaxView && q.acks[from].Epoch == 0
	if a.Epoch < q.epoch || wrongLength || tooManySenders {
		return false
	}
	old, ok := q.acks[from]
	if ok && old.Epoch > a.Epoch {
		return false
	}
	if ok && old.Epoch == a.Epoch && len(old.Have) == len(a.Have) {
		a.Clock = max(a.Clock, old.Clock)
		a.Sealed = a.Sealed || old.Sealed
		a.Have = slices.Clone(a.Have)
		for i, t := range old.Have {
			if t.Seq > a.Have[i].Seq {
				a.Have[i] = t
			}
		}
	}
	asks = a.Ask && a.Epoch == q.epoch
	q.acks[from] = a
	return asks
}

// ForgetAcks drops the Acks of the other members, as a restart would.
func (q *Queue) ForgetAcks() { clear(q.acks) }

// Bundle returns the local Ack together with the latest Ack of each other view member. It returns false if this
// replica is not in the view (L12).
func (q *Queue) Bundle() (ordering.Ack, bool) {
	bundle, isMember := q.Answer()
	if !isMember {
		return ordering.Ack{}, false
	}
	for _, member := range q.view {
		a, heard := q.acks[member]
		if member == q.cfg.Self || !heard || a.Epoch != q.epoch {
			continue
		}
		bundle.Others = append(bundle.Others, ordering.ForwardedAck{From: member, Clock: a.Clock, Have: a.Have})
	}
	return bundle, true
}

// HearForwarded records the Acks that the sender of a bundle has passed on.
func (q *Queue) HearForwarded(bundle ordering.Ack) {
	for _, other := range bundle.Others {
		q.Hear(other.From, ordering.Ack{
			Instance: other.From.Instance,
			Epoch:    bundle.Epoch,
			Clock:    other.Clock,
			Have:     other.Have,
		})
	}
}

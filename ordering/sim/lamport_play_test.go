package sim

import (
	"slices"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/lamport"
	"tertulia/ordering/mutant"
)

// held has the chains of a replica without a graph.
type held map[ordering.EntryID]ordering.Hash

// HashOf implements lamport.Chains.
func (h held) HashOf(id ordering.EntryID) (ordering.Hash, bool) {
	x, ok := h[id]
	return x, ok || id.Seq == 0
}

// At implements lamport.Chains. Nobody forks here.
func (h held) At(tip ordering.Ref, seq uint64) (ordering.Hash, bool) {
	x, ok := h[ordering.EntryID{Origin: tip.Origin, Seq: seq}]
	return x, ok && seq <= tip.Seq
}

// alone is the hold-back queue of the first of four members, without a core.
type alone struct {
	s      *stage
	by     [4]ordering.Origin
	chains held
	have   ordering.Vector
	q      *lamport.Queue
}

// newAlone returns an empty queue, with so many members in its view.
func newAlone(l *Lab, m mutant.Mutant, members int) *alone {
	a := &alone{s: newStage(l, m), chains: held{}, have: make(ordering.Vector)}
	for i := range a.by {
		a.by[i] = ordering.Origin{Device: ordering.DeviceKey{byte(i + 1)}}
		a.s.chains[i] = &chain{origin: a.by[i], key: l.devices[i]}
	}
	a.q = lamport.New(lamport.Config{Self: a.by[0], Chains: a.chains, Mutant: m}, ordering.Vector{}, 0)
	a.q.Open(1, a.by[:members], nil, time.Unix(0, 0))
	return a
}

// write returns a member's next entry.
func (a *alone) write(i int) *ordering.Entry {
	return a.s.compose(i, nil, ordering.LineJoined, []byte("word")).Run().Last()
}

// take puts an entry on the disk.
func (a *alone) take(e *ordering.Entry) {
	a.chains[e.ID()], a.have[e.Origin] = e.Hash(), e.Seq
	a.q.Add(e, false, time.Unix(0, 0))
	a.q.Persisted(a.q.Pending())
}

func tipOf(e *ordering.Entry) ordering.Tip { return ordering.TipOf(e.Seq, e.Hash()) }

// mustWaitFor fails the play if an entry is final that sorts behind e, which is not here.
func (a *alone) mustWaitFor(e *ordering.Entry) *Failure {
	for _, f := range a.q.Stable(a.have) {
		if e.Key().Compare(f.Key()) < 0 {
			a.s.w.failf(0, "L-3", "an entry of %s is final before one of %s that sorts before it", f.Origin.Tag(), e.Origin.Tag())
		}
	}
	return a.s.w.fail
}

// ackOfAnotherEpoch changes the view from {0 1 2} to {0 2 3}. An Ack of 2 from the old epoch
// has the chains of the old view. Read as one of the new epoch, it would say that 2 has
// written nothing.
func ackOfAnotherEpoch(l *Lab, m mutant.Mutant) *Failure {
	a := newAlone(l, m, 3)
	a.take(a.write(0))
	early, mine := a.write(2), a.write(0)
	a.take(mine)
	a.q.Open(2, []ordering.Origin{a.by[0], a.by[2], a.by[3]}, nil, time.Unix(0, 0))
	a.q.Hear(a.by[3], ordering.Ack{Epoch: 2, Clock: mine.TS, Have: []ordering.Tip{tipOf(mine), {}, {}}})
	a.q.Hear(a.by[2], ordering.Ack{Epoch: 1, Clock: mine.TS, Have: []ordering.Tip{tipOf(mine), {}, tipOf(early)}})
	return a.mustWaitFor(early)
}

// clockWithoutItsEntries delivers the Ack of a member before the entry that it has.
func clockWithoutItsEntries(l *Lab, m mutant.Mutant) *Failure {
	a := newAlone(l, m, 2)
	a.take(a.write(0))
	early, mine := a.write(1), a.write(0)
	a.take(mine)
	a.q.Hear(a.by[1], ordering.Ack{Epoch: 1, Clock: mine.TS, Have: []ordering.Tip{tipOf(mine), tipOf(early)}})
	return a.mustWaitFor(early)
}

// sealedStraggler is scene 6: a member has sealed an epoch without an entry, and then gets it
// and the Acks of all others. The cut may not have the entry.
func sealedStraggler(l *Lab, m mutant.Mutant) *Failure {
	a := newAlone(l, m, 2)
	a.q.SealNow()
	mine := a.write(0)
	a.take(mine)
	a.q.Hear(a.by[1], ordering.Ack{Epoch: 1, Clock: mine.TS, Have: []ordering.Tip{tipOf(mine), {}}})
	if len(a.q.Stable(a.have)) > 0 {
		a.s.w.failf(0, "L-4", "an entry is final in an epoch that was sealed without it")
	}
	return a.s.w.fail
}

// nobodyAdopts has an entry from outside the view to which no member links.
func nobodyAdopts(l *Lab, m mutant.Mutant) *Failure {
	a := newAlone(l, m, 1)
	a.take(a.write(1))
	if a.q.AdoptDue().IsZero() {
		a.s.w.failf(0, "U8", "an entry from outside the view is never adopted")
	}
	return a.s.w.fail
}

// forgottenSeal sets back the disk of a member that has sealed the open epoch. It must learn
// of its seal from the leader that asked for it.
func forgottenSeal(l *Lab, m mutant.Mutant) *Failure {
	w := l.quietRoom(m, 3, Leaderless)
	w.run(14*time.Second, nil)
	leader := w.leader()
	member, third := w.nodes[(leader.i+1)%3], w.nodes[(leader.i+2)%3]
	image := member.disk.image()
	for _, n := range []*node{leader, member} {
		w.cut(n.i, third.i)
		w.cut(third.i, n.i)
	}
	for slices.Equal(member.disk.seal, image.seal) && w.fail == nil {
		w.run(100*time.Microsecond, nil)
	}
	member.kill()
	member.disk, member.rolledBack = image, true
	w.run(50*time.Millisecond, nil) // its answer arrives
	member.revive()
	w.dial(leader, member) // before the epoch ends
	leader.post("after", w.draft(leader, 1))
	w.run(5*time.Second, nil)
	return w.fail
}

// nobodyIsAsked has a replica outside the view that has received no Ack.
func nobodyIsAsked(l *Lab, m mutant.Mutant) *Failure {
	a := newAlone(l, m, 0)
	a.q.Open(1, a.by[1:3], nil, time.Unix(0, 0))
	a.take(a.write(1))
	if ask, asks := a.q.Ack(time.Unix(60, 0)); !asks || !ask.Ask || len(a.q.WaitsFor()) != 2 {
		a.s.w.failf(0, "U8", "an observer does not ask for Acks")
	}
	return a.s.w.fail
}

// changeWithoutAMember has a view change to which all voters answer, but no member of the
// view.
func changeWithoutAMember(l *Lab, m mutant.Mutant) *Failure {
	s := newStage(l, m)
	now := time.Unix(0, 0)
	var voters []ordering.Origin
	for _, n := range s.w.nodes {
		voters = append(voters, n.self)
	}
	c := lamport.NewChange(lamport.Change{Epoch: 1, Term: stageTerm, View: []ordering.Origin{l.origin(8, 0)}, Mode: ordering.Lamport, Next: voters}, voters[0], voters, m)
	for _, v := range voters {
		c.SealedBy(v, make([]ordering.Tip, 1), now)
	}
	if _, enough := c.Union(now.Add(time.Minute)); enough {
		s.w.failf(0, "L-4", "there is a cut although no member of the view has sealed")
	}
	return s.w.fail
}

// changeWithOneSeal has a view change to which only the leader answers.
func changeWithOneSeal(l *Lab, m mutant.Mutant) *Failure {
	s := newStage(l, m)
	now := time.Unix(0, 0)
	voters := []ordering.Origin{l.origin(0, 0), l.origin(1, 0), l.origin(2, 0)}
	change := lamport.Change{Epoch: 1, Term: stageTerm, View: voters, Mode: ordering.Lamport, Next: voters}
	c := lamport.NewChange(change, voters[0], voters, m)
	c.SealedBy(voters[0], make([]ordering.Tip, len(voters)), now)
	if _, enough := c.Union(now.Add(time.Minute)); enough {
		s.w.failf(0, "L9", "there is a cut although only one of three voters has sealed")
	}
	return s.w.fail
}

package sim

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"tertulia/ordering"
)

// This file simulates a group in which most computers are off, and checks that two members who meet come to rest
// (U16) with the same final list (U17).

const (
	rotaMeetings = 3                // meetings in each world
	rotaVisits   = 3                // further meetings, during which one node stays on
	settleTime   = 3 * time.Minute  // time without input after which a room must be at rest
	restTime     = 5 * time.Minute  // time for which a room at rest is watched
	restFrames   = 30               // frames that two replicas at rest may send within restTime
	maxStay      = 15 * time.Second // longest time between two departures
)

// meetInPairs is the last phase. The nodes go offline one after the other, so that each is left in another epoch and with
// another part of the final list. Then random pairs meet, with or without a majority. At last, one node stays on while
// others visit it in turn.
func (w *World) meetInPairs() {
	nodes := slices.DeleteFunc(w.staying(), func(n *node) bool { return n.leaving })
	if len(nodes) < 3 {
		return
	}
	w.phase++
	w.extraFaults = true
	r := newRand(w.opt.Seed, streamRota)
	shuffle := func() { r.Shuffle(len(nodes), func(i, j int) { nodes[i], nodes[j] = nodes[j], nodes[i] }) }
	shuffle()
	for _, n := range nodes {
		w.postAt(n)
		w.run(randomDuration(r, time.Second, maxStay), nil)
		w.switchOff(r, n)
	}
	for range rotaMeetings {
		shuffle()
		w.meet(r, nodes[0], nodes[1])
		w.switchOff(r, nodes[0])
		w.switchOff(r, nodes[1])
	}
	shuffle()
	for _, visitor := range nodes[1:min(len(nodes), 1+rotaVisits)] {
		w.meet(r, nodes[0], visitor)
		w.switchOff(r, visitor)
	}
	hasMajority := w.isVoterMajority(func(n *node) bool { return slices.Contains(nodes, n) })
	if w.fail == nil && hasMajority { // an earlier phase may have lost the voters for good
		w.healAll()
	}
}

// meet brings a and b online, lets a write, and checks that they come to rest.
func (w *World) meet(r *rand.Rand, a, b *node) {
	w.note(-1, "n%d meets n%d", a.i, b.i)
	a.revive()
	b.revive()
	before := max(a.disk.finalCount, b.disk.finalCount)
	w.run(randomDuration(r, 0, 3*time.Second), nil)
	w.postAt(a)
	w.run(settleTime, nil)
	w.checkRest(a, b)
	w.checkSameFinals(a, b, before)
}

// postAt makes n post a message, unless n is a mailbox.
func (w *World) postAt(n *node) {
	if !n.mailbox {
		w.messages++
		n.post("rota", w.draft(n, w.messages))
	}
}

// switchOff stops n, either gracefully or at once.
func (w *World) switchOff(r *rand.Rand, n *node) {
	if r.IntN(2) == 0 {
		n.drain(func() {})
		w.run(w.withReplyLag(maxDrain)+time.Second, func() bool { return n.state == dead })
	}
	n.kill()
}

// checkRest checks that two nodes, which are the only ones online, store nothing new and send little (U16).
func (w *World) checkRest(a, b *node) {
	stored := func() string {
		return fmt.Sprintf("%d and %d entries, %d and %d records",
			a.disk.have.Count(), b.disk.have.Count(), a.disk.lastIndex(), b.disk.lastIndex())
	}
	before, sentBefore := stored(), w.stats.Messages
	w.run(restTime, nil)
	sent := w.stats.Messages - sentBefore
	switch {
	case w.fail != nil:
	case stored() != before:
		w.failf(a.i, "U16", "at rest with n%d, %s became %s%s", b.i, before, stored(), w.describeNodes())
	case sent > restFrames:
		w.failf(a.i, "U16", "at rest with n%d, %d frames were sent in %s%s", b.i, sent, restTime, w.describeNodes())
	}
}

// checkSameFinals checks that two members at rest can prove the same part of the final list (U17). Beyond that part, a list has
// only entries that became final just before the last seat holder vanished. before is the length of the longer list at
// the start of the meeting.
func (w *World) checkSameFinals(a, b *node, before uint64) {
	if a.mailbox || b.mailbox || w.fail != nil {
		return
	}
	if a.provableFinals() != b.provableFinals() {
		w.failf(a.i, "U17", "at rest, can prove %d finals, and n%d can prove %d%s",
			a.provableFinals(), b.i, b.provableFinals(), w.describeNodes())
	}
	hasGrown := max(a.disk.finalCount, b.disk.finalCount) > before
	if w.fail == nil && hasGrown && a.disk.finalCount != b.disk.finalCount {
		w.failf(a.i, "U17", "at rest, has %d finals, and n%d has %d%s",
			a.disk.finalCount, b.i, b.disk.finalCount, w.describeNodes())
	}
}

// provableFinals returns the length of n's final list if n has a seat. Otherwise it returns how much of that list an
// attestation on n's disk covers.
func (n *node) provableFinals() (count uint64) {
	o := n.core.Order()
	if slices.Contains(slices.Concat(o.Voters, o.Outgoing, o.Learners), n.self) {
		return n.disk.finalCount
	}
	for d := (ordering.Decoder{B: n.disk.attestations}); len(d.B) > 0; {
		signal, _ := ordering.DecodeSignal(d.Bytes(ordering.MaxSignal))
		if a, ok := signal.(*ordering.Attestation); ok && a.FinalIndex <= n.disk.finalCount {
			count = max(count, a.FinalIndex)
		}
	}
	return count
}

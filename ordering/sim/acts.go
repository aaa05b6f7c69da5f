package sim

import (
	"fmt"
	"runtime/debug"
	"slices"
	"time"

	"tertulia/election"
	"tertulia/ordering"
	"tertulia/ordering/room"
)

// play runs the phases of the simulation in order. A panic counts as a failure.
func (w *World) play() {
	defer func() {
		if p := recover(); p != nil {
			w.failf(-1, "panic", "%v\n%s", p, debug.Stack())
		}
	}()
	phases := []func(){
		w.createRoom,
		w.writeUnderFaults,
		w.healMajority,
		w.healAll,
		// The next three phases do nothing in most worlds.
		w.takeTurns,
		w.loseSettlers,
		w.loseMajority,
		w.meetInPairs,
	}
	for _, phase := range phases {
		phase()
		if w.fail != nil || w.stats.Stuck {
			return
		}
	}
}

// createRoom is the first phase: it creates the room and admits the initial members.
func (w *World) createRoom() {
	creator := w.creator()
	creator.start()
	if w.alwaysClass {
		creator.setRule(ordering.Class, true)
	}
	late := w.lateJoiners()
	for _, n := range w.nodes {
		if n != creator && !slices.Contains(late, n) {
			w.admit(n)
		}
	}
	for _, n := range w.nodes {
		if n != creator && !slices.Contains(late, n) {
			n.start()
		}
	}
	w.run(w.plan.setupTime, nil)
	w.chooseSettlers()
}

// creator returns the node that created the room.
func (w *World) creator() *node {
	return w.nodes[slices.IndexFunc(w.nodes, func(n *node) bool { return n.creator })]
}

// admit makes the creator admit n, retrying every second until the admission is persisted.
func (w *World) admit(n *node) {
	creator := w.creator()
	creatorIsReady := creator.core != nil && creator.allPersisted()
	admitted := creatorIsReady && creator.core.Graph().Keeps(n.self.Device)
	if admitted || n.leaving {
		return
	}
	if creatorIsReady {
		creator.admit(n)
	}
	w.after(time.Second, func() { w.admit(n) })
}

// writeUnderFaults is the second phase: nodes post messages while faults are injected.
func (w *World) writeUnderFaults() {
	w.phase++
	w.planFaults()
	w.planEpochs()
	w.planMailboxes()
	for range w.plan.messages {
		w.afterInPhase(time.Duration(w.loadRand.Int64N(int64(w.plan.faultTime))), w.postRandom)
	}
	w.run(w.plan.faultTime, nil)
}

// postRandom makes a random node post 1 to 8 messages. Sometimes they are also submitted to a second node, to test
// deduplication.
func (w *World) postRandom() {
	n := w.nodes[w.loadRand.IntN(len(w.nodes))]
	other := w.nodes[w.loadRand.IntN(len(w.nodes))]
	count := 1
	if w.loadRand.IntN(4) == 0 {
		count += w.loadRand.IntN(8)
	}
	twice := w.loadRand.IntN(3) == 0
	repeatDelay := time.Duration(w.loadRand.IntN(2000)) * time.Millisecond
	var drafts, repeats []room.Draft
	for range count {
		w.messages++
		drafts = append(drafts, w.draft(n, w.messages))
		repeats = append(repeats, w.draft(other, w.messages))
	}
	n.post("talk", drafts...)
	if twice && w.faults.Has(Repeat) {
		w.afterInPhase(repeatDelay, func() { other.post("repeat", repeats...) })
	}
}

// draft returns the test message with the given number, signed by a client for submission to n.
func (w *World) draft(n *node, number int) room.Draft {
	text := fmt.Sprintf("word %d", number)
	return room.Draft{
		Kind:   ordering.LineMessage,
		Body:   []byte(text),
		Client: w.lab.stamp(w.room, n.self.Device, number%3, text),
	}
}

// healMajority is the third phase: it repairs only a majority of the nodes and checks that they converge (U8).
func (w *World) healMajority() {
	w.phase++
	w.atHandOver = nil
	w.healMailboxes()
	for _, n := range w.nodes {
		n.forkPending = false
		n.ackMuted = 0
		if n.leaving && !n.lingers {
			n.stopPermanently()
		}
	}
	r := newRand(w.opt.Seed, streamPlan+1000)
	healed := w.chooseMajority(r)
	if healed == nil {
		w.stats.Stuck = true
		return
	}
	writers := healed
	lingering := w.lingering()
	if len(lingering) > 0 { // if all wrote, the removed members' entries would reach everyone (H6)
		writers = healed[:1]
	}
	w.isolate(r, slices.Concat(healed, lingering))
	w.run(time.Second, nil) // let the healed nodes start
	for _, n := range writers {
		w.messages++
		n.post("after", w.draft(n, w.messages))
	}
	w.run(100*time.Millisecond, nil)
	w.stats.Healed = w.await("U8", w.convergenceLimit(30*time.Second), func() string {
		return w.disagreement(healed)
	})
}

// healAll repairs all nodes and links, then checks that the nodes converge and elect the right leader.
func (w *World) healAll() {
	w.phase++
	for _, n := range w.lingering() {
		n.stopPermanently()
	}
	all := w.staying()
	w.heal(all)
	w.run(500*time.Millisecond, nil)
	w.stats.Agreed = w.await("U8", w.convergenceLimit(time.Minute), func() string { return w.disagreement(all) })
	if w.fail != nil {
		return
	}
	w.canon.checkAgreement(w, all)
	w.awaitSettlers(all)
	w.awaitMode(all)
	w.awaitClass(all)
	w.stats.Led = w.await("P-7", w.maxTakeover(), func() string { return w.wrongLeader(all) })
}

// convergenceLimit returns base plus the time that replicas deliberately wait before they change voters and leader.
func (w *World) convergenceLimit(base time.Duration) time.Duration {
	return base + 2*w.holdWait() + 2*w.stableWait()
}

// await runs the simulation until missing returns "" and returns the elapsed time. If that takes longer than
// limit, plus an allowance for slow links, it reports a violation of invariant.
func (w *World) await(invariant string, limit time.Duration, missing func() string) time.Duration {
	began := w.now
	limit += convergeLags * election.Lag(w.opt.RTT)
	reached := w.run(limit, func() bool { return missing() == "" })
	if !reached && w.fail == nil {
		w.failf(-1, invariant, "after %s without a fault: %s", limit, missing())
	}
	return w.now - began
}

// staying returns the nodes that have started and have not stopped permanently.
func (w *World) staying() []*node {
	var all []*node
	for _, n := range w.nodes {
		if n.exists() {
			all = append(all, n)
		}
	}
	return all
}

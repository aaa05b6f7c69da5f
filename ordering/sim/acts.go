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

// play runs the phases ("acts") of the simulation in order. A panic counts as a failure.
func (w *World) play() {
	defer func() {
		if p := recover(); p != nil {
			w.failf(-1, "panic", "%v\n%s", p, debug.Stack())
		}
	}()
	for _, act := range []func(){w.createRoom, w.writeUnderFaults, w.healSome, w.healAll, w.takeTurns, w.loseSettlers, w.loseMost} {
		act()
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
	w.run(w.plan.warm, nil)
	w.chooseSettlers()
}

func (w *World) creator() *node {
	return w.nodes[slices.IndexFunc(w.nodes, func(n *node) bool { return n.creator })]
}

// admit makes the creator admit n, retrying every second until the admission is persisted.
func (w *World) admit(n *node) {
	c := w.creator()
	switch {
	case n.leaving || c.core != nil && c.core.Graph().Keeps(n.self.Device) && c.allPersisted():
		return
	case c.core != nil && c.allPersisted():
		c.admits(n)
	}
	w.after(time.Second, func() { w.admit(n) })
}

// writeUnderFaults is the second phase: nodes post messages while faults are injected.
func (w *World) writeUnderFaults() {
	w.act++
	w.planFaults()
	w.planEpochs()
	w.planMailboxes()
	for range w.plan.messages {
		w.during(time.Duration(w.load.Int64N(int64(w.plan.safety))), w.postRandom)
	}
	w.run(w.plan.safety, nil)
}

// postRandom makes a random node post 1 to 8 messages. Sometimes they are also submitted to a second node, to test
// deduplication.
func (w *World) postRandom() {
	n := w.nodes[w.load.IntN(len(w.nodes))]
	other := w.nodes[w.load.IntN(len(w.nodes))]
	k := 1
	if w.load.IntN(4) == 0 {
		k += w.load.IntN(8)
	}
	twice := w.load.IntN(3) == 0
	later := time.Duration(w.load.IntN(2000)) * time.Millisecond
	var drafts, again []room.Draft
	for range k {
		w.messages++
		drafts, again = append(drafts, w.draft(n, w.messages)), append(again, w.draft(other, w.messages))
	}
	n.post("talk", drafts...)
	if twice && w.faults.Has(Repeat) {
		w.during(later, func() { other.post("repeat", again...) })
	}
}

// draft returns test message number, stamped by a client for submission to n.
func (w *World) draft(n *node, number int) room.Draft {
	text := fmt.Sprintf("word %d", number)
	return room.Draft{
		Kind:   ordering.LineMessage,
		Body:   []byte(text),
		Client: w.lab.stamp(w.room, n.self.Device, number%3, text),
	}
}

// healSome is the third phase: it repairs only a majority of the nodes and checks that they converge (U8).
func (w *World) healSome() {
	w.act++
	w.atHandOver = nil
	w.healMailboxes()
	for _, n := range w.nodes {
		n.forge, n.mute = false, 0
		if n.leaving && !n.lingers {
			n.vanish()
		}
	}
	r := newRand(w.opt.Seed, ofPlan+1000)
	healed := w.chooseMajority(r)
	if healed == nil {
		w.stats.Stuck = true
		return
	}
	writers, lingering := healed, w.lingering()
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
	w.stats.Healed = w.await("U8", 30*time.Second+2*w.hold()+2*w.stable(), func() string {
		return w.disagreement(healed)
	})
}

// healAll repairs all nodes and links, then checks that the nodes converge and elect the right leader.
func (w *World) healAll() {
	w.act++
	for _, n := range w.lingering() {
		n.vanish()
	}
	all := w.staying()
	w.heal(all)
	w.run(500*time.Millisecond, nil)
	w.stats.Agreed = w.await("U8", 60*time.Second+2*w.hold()+2*w.stable(), func() string { return w.disagreement(all) })
	if w.fail != nil {
		return
	}
	w.canon.checkAgreement(w, all)
	w.awaitSettlers(all)
	w.awaitMode(all)
	w.awaitClass(all)
	w.stats.Led = w.await("P-7", w.maxTakeover(), func() string { return w.wrongLeader(all) })
}

// await runs the simulation until missing returns "" and returns the elapsed time. If that takes longer than
// most, plus an allowance for slow links, it reports a violation of invariant.
func (w *World) await(invariant string, most time.Duration, missing func() string) time.Duration {
	began := w.now
	most += convergeLags * election.Lag(w.opt.RTT)
	if !w.run(most, func() bool { return missing() == "" }) && w.fail == nil {
		w.failf(-1, invariant, "after %s without a fault: %s", most, missing())
	}
	return w.now - began
}

// staying returns the nodes that remain members.
func (w *World) staying() []*node {
	var all []*node
	for _, n := range w.nodes {
		if n.state != gone && n.state != notStarted {
			all = append(all, n)
		}
	}
	return all
}

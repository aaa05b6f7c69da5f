package sim

import (
	"time"

	"tertulia/ordering"
	"tertulia/ordering/room"
)

// Story gives meaning to the entries of a world, for tests of the layers above the core.
type Story interface {
	// Write returns what a person writes next at a node.
	Write(node int, in ordering.RoomID, at ordering.DeviceKey) room.Draft
	// Commit is told what a node makes durable.
	Commit(node int, r *room.Ready)
}

// Apart plays a world whose nodes write some entries together, and more while all links are cut. Then the links
// come back one by one, and all nodes must agree. There are no other faults.
func (l *Lab) Apart(opt Options, s Story, together, apart int) Outcome {
	opt.Faults = new(Faults)
	w := l.begin(opt)
	w.story, w.plan.keep = s, room.Keep{} // no snapshots
	write := func(entries int) {
		for i := range entries {
			n := w.nodes[i%len(w.nodes)]
			w.after(within(w.load, 0, w.plan.safety), func() { n.say("story", s.Write(n.i, w.room, n.self.Device)) })
		}
		w.run(w.plan.safety, nil)
	}
	w.foundRoom()
	w.healAll()
	write(together)
	w.healAll()
	const meeting = 3 * time.Second
	for i := range w.nodes {
		for j := range i {
			w.cut(i, j)
			w.cut(j, i)
			w.after(w.plan.safety+within(w.load, 0, meeting), func() { w.heal([]*node{w.nodes[i], w.nodes[j]}) })
		}
	}
	write(apart)
	w.run(meeting, nil)
	w.healAll()
	return w.outcome()
}

package sim

import (
	"time"

	"tertulia/ordering"
	"tertulia/ordering/room"
)

// Story supplies and observes the entries of a simulation, so that layers above the core can be tested.
type Story interface {
	// Write returns the next entry for node to post.
	Write(node int, in ordering.RoomID, at ordering.DeviceKey) room.Draft
	// Commit is called with each batch that node persists.
	Commit(node int, r *room.Ready)
}

// Apart simulates a full partition. The nodes write together entries while connected, then apart entries with
// all links cut. The links are then restored one by one, and all nodes must converge. No other faults are
// injected.
func (l *Lab) Apart(opt Options, s Story, together, apart int) Outcome {
	opt.Faults = new(Faults)
	w := l.begin(opt)
	w.story, w.plan.keep = s, room.Keep{} // no snapshots
	write := func(entries int) {
		for i := range entries {
			n := w.nodes[i%len(w.nodes)]
			w.after(within(w.load, 0, w.plan.safety), func() { n.post("story", s.Write(n.i, w.room, n.self.Device)) })
		}
		w.run(w.plan.safety, nil)
	}
	w.createRoom()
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

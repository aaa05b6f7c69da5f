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

// Apart simulates a full partition. While connected, the nodes write the number of entries given by together.
// Then all links are cut, and they write the number given by apart. Finally the links are restored one by one,
// and all nodes must converge. No other faults are injected.
func (l *Lab) Apart(opt Options, s Story, together, apart int) Outcome {
	opt.Faults = new(Faults)
	w := l.begin(opt)
	w.story = s
	w.plan.keep = room.Keep{} // no snapshots
	write := func(entries int) {
		for i := range entries {
			n := w.nodes[i%len(w.nodes)]
			w.after(randomDuration(w.loadRand, 0, w.plan.faultTime), func() {
				n.post("story", s.Write(n.i, w.room, n.self.Device))
			})
		}
		w.run(w.plan.faultTime, nil)
	}
	w.createRoom()
	w.healAll()
	write(together)
	w.healAll()
	const reconnectTime = 3 * time.Second
	for i := range w.nodes {
		for j := range i {
			w.cut(i, j)
			w.cut(j, i)
			pair := []*node{w.nodes[i], w.nodes[j]}
			w.after(w.plan.faultTime+randomDuration(w.loadRand, 0, reconnectTime), func() { w.heal(pair) })
		}
	}
	write(apart)
	w.run(reconnectTime, nil)
	w.healAll()
	return w.outcome()
}

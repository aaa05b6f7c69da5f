package lamport_test

import (
	"fmt"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/lamport"
)

// The stability rule, at Eva's node: Ana and Bob each write a message with timestamp 1. Ana's message sorts
// first but arrives last, after Ana's own acknowledgement. The queue holds Bob's message back until then.
func ExampleQueue_Stable() {
	ana := ordering.Origin{Device: ordering.DeviceKey{1}}
	bob := ordering.Origin{Device: ordering.DeviceKey{2}}
	eva := ordering.Origin{Device: ordering.DeviceKey{3}}
	names := map[ordering.Origin]string{ana: "ana", bob: "bob"}
	fromAna := ordering.Seal(ordering.Entry{Origin: ana, Seq: 1, TS: 1})
	fromBob := ordering.Seal(ordering.Entry{Origin: bob, Seq: 1, TS: 1})

	now := time.Unix(1, 0)
	stored, have := chains{}, ordering.Vector{}
	queue := lamport.New(lamport.Config{Self: eva, Chains: stored}, have, 0)
	queue.Open(1, []ordering.Origin{ana, bob, eva}, nil, now)

	receive := func(e *ordering.Entry) {
		stored[e.ID()], have[e.Origin] = e.Hash(), e.Seq
		queue.Add(e, false, now)
		queue.Persisted(queue.Pending())
	}
	report := func(event string) {
		var stable []string
		for _, e := range queue.Stable(have) {
			stable = append(stable, names[e.Origin])
		}
		fmt.Printf("%s: stable %v\n", event, stable)
	}

	receive(fromBob)
	report("Bob's message arrives")

	// Ana and Bob have stored both messages. Have lists the last entry of each member, in view order.
	ack := ordering.Ack{Epoch: 1, Clock: 1, Have: []ordering.Tip{
		ordering.TipOf(1, fromAna.Hash()), ordering.TipOf(1, fromBob.Hash()), {},
	}}
	queue.Hear(ana, ack)
	queue.Hear(bob, ack)
	report("Ana and Bob acknowledge")

	receive(fromAna)
	report("Ana's message arrives")

	// Output:
	// Bob's message arrives: stable []
	// Ana and Bob acknowledge: stable []
	// Ana's message arrives: stable [ana bob]
}

// chains implements [lamport.Chains] for a room without forks.
type chains map[ordering.EntryID]ordering.Hash

func (c chains) HashOf(id ordering.EntryID) (ordering.Hash, bool) {
	h, ok := c[id]
	return h, ok
}

func (c chains) At(tip ordering.Ref, seq uint64) (ordering.Hash, bool) {
	return c.HashOf(ordering.EntryID{Origin: tip.Origin, Seq: seq})
}

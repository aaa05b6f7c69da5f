package node

import (
	"slices"
	"testing"
)

// The removed node never gets the past of its removal, so its graph goes on taking it for a member.
func TestSoleVoterHandsOverItsSeatOnLearningOfItsRemoval(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		a.say("before")
		sameLists(1, a, b)
		a.stop() // b gets the seat
		b.until("it votes alone", func() bool {
			o := b.inner().View().Order
			return slices.Equal(o.Voters, o.View) && len(o.Voters) == 1 && o.Voters[0].Device == b.device()
		})
		b.stop()
		a = a.again()
		a.say("while b is away")
		a.expel(b)
		b = b.again()
		a.until("it has the seat back", func() bool { return a.inner().View().Order.Leading }, b)
		sameLists(2, a)
	})
}

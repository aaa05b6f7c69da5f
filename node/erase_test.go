package node

import (
	"context"
	"sync"
	"testing"

	"tertulia/chat"
)

func TestDeletionDuringErasurePassIsNotMissed(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := start(t, loopback(t, "n1"))
		a.create(lobby)
		for range 5 {
			id := a.say("secret").ID
			deleting, deleted := context.WithCancel(t.Context())
			var eraser sync.WaitGroup
			eraser.Go(func() {
				for deleting.Err() == nil {
					_ = a.eraser.EraseDeleted(t.Context(), a.inner())
				}
			})
			a.does(chat.KindDeleted, id, "")
			deleted()
			eraser.Wait()
			a.until("the text is erased", func() bool { return must(a.Node.history.Row(t.Context(), a.inner(), id))(t).Line.Text == "" })
		}
	})
}

func TestStatusTentativeCountIsCorrectAfterEdits(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		b.does(chat.KindEdited, b.say("one").ID, "two")
		last := b.say("three").ID
		b.until("it is final", func() bool { return b.shown(last).State == chat.Final })
		b.stop()
		a.stop() // the only voter
		b = b.again()
		b.say("four")
		if n := must(b.Status(t.Context()))(t).Rooms[0].Tentative; n != 1 {
			t.Errorf("%d are tentative", n)
		}
	})
}

package node

import (
	"context"
	"sync"
	"testing"

	"tertulia/chat"
)

func TestADeletionThatComesWhileTextsAreErasedIsNotMissed(t *testing.T) {
	t.Parallel()
	a := start(t, loopback(t, "n1"))
	a.create(lobby)
	for range 5 {
		id := a.say("secret").ID
		deleting, deleted := context.WithCancel(t.Context())
		var eraser sync.WaitGroup
		eraser.Go(func() {
			for deleting.Err() == nil {
				_ = a.eraseDeleted(t.Context(), a.inner())
			}
		})
		a.does(chat.KindDeleted, id, "")
		deleted()
		eraser.Wait()
		a.until("the text is erased", func() bool { return must(a.row(t.Context(), a.inner(), id))(t).Line.Text == "" })
	}
}

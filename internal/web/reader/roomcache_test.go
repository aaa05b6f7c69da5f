package reader

import (
	"context"
	"testing"

	"tertulia/chat"
)

// missedNode answers each page with the LastMissed of the caller.
type missedNode struct{ Node }

func (missedNode) Changes(context.Context) <-chan chat.Changes {
	closed := make(chan chat.Changes)
	close(closed)
	return closed
}

func (missedNode) Page(ctx context.Context, _ chat.PageQuery) (chat.Page, error) {
	return chat.Page{Total: chat.GuestOf(ctx).LastMissed}, nil
}

func TestOnlyPhonesThatMissedTheSameMessagesShareACache(t *testing.T) {
	caches := &RoomCaches{Node: missedNode{}}
	distinct := map[*roomCache]bool{}
	for _, lastMissed := range []uint64{0, 7, 0, 7} {
		ctx := chat.WithGuest(t.Context(), &chat.Guest{LastMissed: lastMissed})
		cache, _ := caches.join(ctx, "room")
		distinct[cache] = true
		page, err := cache.Page(ctx, chat.PageQuery{Room: "room"})
		if err != nil || page.Total != lastMissed {
			t.Errorf("a phone that missed %d gets the page for %d: %v", lastMissed, page.Total, err)
		}
	}
	if len(distinct) != 2 {
		t.Errorf("there are %d caches", len(distinct))
	}
}

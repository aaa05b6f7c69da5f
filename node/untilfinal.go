package node

import (
	"context"
	"time"

	"tertulia/chat"
)

// finalLook is the time between two looks at the disk for a message that is not final yet. The room tells at
// once when an own entry gets its index. But the message may have been handed to another node, too, or get its
// index from a snapshot.
const finalLook = time.Second

// awaitFinal fills in the index of a message that was sent, unless that takes longer than chat.FinalWait.
func (r *room) awaitFinal(ctx context.Context, s *saying, sent *chat.Sent) {
	look := time.NewTimer(finalLook)
	defer look.Stop()
	if sent.Duplicate {
		look.Reset(0)
	}
	for until := time.Now().Add(chat.FinalWait); sent.Index == 0 && time.Now().Before(until); {
		select {
		case sent.Index = <-s.final:
		case <-look.C:
			if row, found, _ := r.n.store.Client(ctx, r.id, s.Client.Key, s.Client.ID); found { // an error is tried again
				sent.ID, sent.Index = row.ID.String(), row.Index
			}
			look.Reset(finalLook)
		case <-ctx.Done():
			return
		case <-r.done:
			return
		}
	}
}

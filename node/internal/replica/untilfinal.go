package replica

import (
	"context"
	"time"

	"tertulia/chat"
)

// FinalLook is the time between two looks at the disk for a message that is not final yet. The room tells at
// once when an own entry gets its index. But the message may have been handed to another node, too, or get its
// index from a snapshot.
const FinalLook = time.Second

// awaitFinal fills in the index of a message that was sent, unless that takes longer than chat.FinalWait.
func (r *Room) awaitFinal(ctx context.Context, s *Saying, sent *chat.Sent) {
	look := time.NewTimer(FinalLook)
	defer look.Stop()
	if sent.Duplicate {
		look.Reset(0)
	}
	for until := time.Now().Add(chat.FinalWait); sent.Index == 0 && time.Now().Before(until); {
		select {
		case sent.Index = <-s.Final:
		case <-look.C:
			if row, found, _ := r.Host.Store.Client(ctx, r.ID, s.Client.Key, s.Client.ID); found { // an error is tried again
				sent.ID, sent.Index = row.ID.String(), row.Index
			}
			look.Reset(FinalLook)
		case <-ctx.Done():
			return
		case <-r.done:
			return
		}
	}
}

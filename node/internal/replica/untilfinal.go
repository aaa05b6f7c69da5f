package replica

import (
	"context"
	"time"

	"tertulia/chat"
)

// FinalPollInterval is the interval at which awaitFinal polls the disk. The room signals at once when a local entry
// becomes final, but polling is needed if the message was also submitted to another node or gets its index
// from a snapshot.
const FinalPollInterval = time.Second

// awaitFinal waits up to chat.FinalWait for a sent message to become final, and sets sent.Index.
func (r *Room) awaitFinal(ctx context.Context, s *PendingEntry, sent *chat.Sent) {
	look := time.NewTimer(FinalPollInterval)
	defer look.Stop()
	if sent.Duplicate {
		look.Reset(0)
	}
	for until := time.Now().Add(chat.FinalWait); sent.Index == 0 && time.Now().Before(until); {
		select {
		case sent.Index = <-s.Final:
		case <-look.C:
			if row, found, _ := r.Host.Store.Client(ctx, r.ID, s.Client.Key, s.Client.ID); found { // on error, the next poll retries
				sent.ID, sent.Index = row.ID.String(), row.Index
			}
			look.Reset(FinalPollInterval)
		case <-ctx.Done():
			return
		case <-r.calls.done:
			return
		}
	}
}

package phones

import (
	"context"
	"sync"

	"tertulia/node/internal/host"
	"tertulia/storage"
)

// pendingSettings collects settings that change while a lock is held, so that [Service.Run] can write them later. They
// are the notices of other members and the web addresses of mailboxes. Both are needed if this node restarts while
// those devices are offline.
type pendingSettings struct {
	mu    sync.Mutex
	byKey map[string][]byte
}

// put queues a setting. A nil value deletes it.
func (p *pendingSettings) put(key string, value []byte) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.byKey == nil {
		p.byKey = make(map[string][]byte)
	}
	p.byKey[key] = value
}

// save writes the queued settings in one commit.
func (p *pendingSettings) save(ctx context.Context, h *host.Host) {
	p.mu.Lock()
	put := p.byKey
	p.byKey = nil
	p.mu.Unlock()
	if len(put) == 0 {
		return
	}
	if err := h.Store.Commit(context.WithoutCancel(ctx), &storage.Write{Put: put}); err != nil {
		h.Log.Warn("could not keep the addresses of other members", "err", err)
	}
}

package filecache

import (
	"context"
	"sync/atomic"
	"time"

	"tertulia/storage/files"
)

const (
	flowSilence = 10 * time.Second                // a transfer counts as stalled after this long without data
	pieceBytes  = files.MaxSize / files.MaxPieces // size of every piece but the last
)

// flow tracks whether file data is currently arriving. The zero value is ready to use.
type flow struct {
	requests atomic.Int32 // requests in flight
	last     atomic.Pointer[time.Time]
}

// open records the start of a request for pieces. The caller must call done when it ends.
func (f *flow) open() (done func()) {
	f.touch()
	f.requests.Add(1)
	return func() { f.requests.Add(-1) }
}

func (f *flow) touch() { f.last.Store(new(time.Now())) }

func (f *flow) active() bool {
	return f.requests.Load() > 0 && time.Since(*f.last.Load()) < flowSilence
}

// arriving reports whether x is receiving data, or is queued behind a download that is. It supplies
// chat.File.Arriving.
func (c *Cache) arriving(x *Fetch) bool {
	return x.flow.active() || x.queued.Load() && c.flow.active()
}

// note records how many bytes of a piece one member has sent. If several members send the piece, the highest
// count is kept.
func (p *pull) note(piece int, bytes int64) {
	p.x.flow.touch()
	p.shared.touch()
	p.mu.Lock()
	defer p.mu.Unlock()
	p.partial[piece] = max(p.partial[piece], bytes)
}

// settle discards the partial byte count of a piece that was written, rejected or interrupted.
func (p *pull) settle(piece int) {
	p.mu.Lock()
	delete(p.partial, piece)
	p.mu.Unlock()
	p.count()
}

// count updates the download's count of received bytes and its prefix, and returns the number of missing pieces.
func (p *pull) count() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	size, last := p.f.Size(), p.f.Pieces()-1
	sizeOf := func(piece int) int64 { return min(pieceBytes, size-int64(piece)*pieceBytes) }
	var here int64
	// Read this first, so that a piece written concurrently is not counted twice.
	missing := p.f.Missing()
	if p.f.Lacks(last) {
		here = pieceBytes - sizeOf(last)
	}
	for piece, bytes := range p.partial {
		if p.f.Lacks(piece) {
			here += min(bytes, sizeOf(piece))
		}
	}
	p.x.received.Store(max(0, here+size-int64(missing)*pieceBytes))
	p.x.prefix.advance(p.f)
	return missing
}

// reportProgress periodically notifies the rooms' readers of download progress, until stop is called.
func (p *pull) reportProgress(ctx context.Context) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		reported := p.x.received.Load()
		wasActive := false
		for over := false; !over; {
			select {
			case <-time.After(progressInterval):
			case <-ctx.Done():
				over = true
			}
			p.count()
			received := p.x.received.Load()
			active := p.x.flow.active()
			if received != reported || active != wasActive {
				reported = received
				wasActive = active
				p.notifyRooms(p.x)
			}
		}
	}()
	return func() {
		cancel()
		<-ended
	}
}

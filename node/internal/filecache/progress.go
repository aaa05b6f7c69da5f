package filecache

import (
	"context"
	"sync/atomic"
	"time"

	"tertulia/storage/files"
)

const (
	flowSilence = 10 * time.Second                // without a byte, a member does not count as sending any more
	pieceBytes  = files.MaxSize / files.MaxPieces // of every piece but the last
)

// flow knows whether members are sending pieces. The zero value is ready.
type flow struct {
	requests atomic.Int32 // that are open
	last     atomic.Pointer[time.Time]
}

// open notes a request to a member that has answered for the file.
func (f *flow) open() (done func()) {
	f.touch()
	f.requests.Add(1)
	return func() { f.requests.Add(-1) }
}

func (f *flow) touch() { f.last.Store(new(time.Now())) }

func (f *flow) moves() bool {
	return f.requests.Load() > 0 && time.Since(*f.last.Load()) < flowSilence
}

// arriving is chat.File.Arriving.
func (c *Cache) arriving(x *Fetch) bool {
	return x.flow.moves() || x.queued.Load() && c.flow.moves()
}

// note takes how many bytes of a piece one member has sent. Of several members, the fastest counts.
func (p *pull) note(piece int, bytes int64) {
	p.x.flow.touch()
	p.flow.touch()
	p.mu.Lock()
	defer p.mu.Unlock()
	p.partial[piece] = max(p.partial[piece], bytes)
}

// settle forgets the bytes of a piece that was written, was refused, or broke off.
func (p *pull) settle(piece int) {
	p.mu.Lock()
	delete(p.partial, piece)
	p.mu.Unlock()
	p.count()
}

// count notes how many bytes are here, and returns how many pieces are not.
func (p *pull) count() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	size, last := p.f.Size(), p.f.Pieces()-1
	sizeOf := func(piece int) int64 { return min(pieceBytes, size-int64(piece)*pieceBytes) }
	var here int64
	missing := p.f.Missing() // first: a piece that is written meanwhile must not count twice
	if p.f.Lacks(last) {
		here = pieceBytes - sizeOf(last)
	}
	for piece, bytes := range p.partial {
		if p.f.Lacks(piece) {
			here += min(bytes, sizeOf(piece))
		}
	}
	p.x.here.Store(max(0, here+size-int64(missing)*pieceBytes))
	return missing
}

// tellProgress tells the rooms of every change of the file's progress, until stop is called.
func (p *pull) tellProgress(ctx context.Context) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		told, moved := p.x.here.Load(), false
		for over := false; !over; {
			select {
			case <-time.After(progressTold):
			case <-ctx.Done():
				over = true
			}
			p.count()
			if here, moves := p.x.here.Load(), p.x.flow.moves(); here != told || moves != moved {
				told, moved = here, moves
				p.tellAll(p.x)
			}
		}
	}()
	return func() {
		cancel()
		<-ended
	}
}

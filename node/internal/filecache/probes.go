package filecache

import (
	"bytes"
	"context"
	"sync"
	"time"

	"tertulia/election"
	"tertulia/internal/async/wake"
	"tertulia/node/internal/host"
	"tertulia/ordering"
	"tertulia/p2p/wire"
	"tertulia/storage/files"
)

// Bounds of the backoff between probes. Probing outlasts [fetchTurn], after which a peer that is still
// downloading sends a new request, which restarts the backoff.
const (
	firstProbePause = 100 * time.Millisecond
	lastProbePause  = fetchTurn
)

// peerCopy says whether a peer has all of a file.
type peerCopy int

const (
	noCopy      peerCopy = iota
	carriedCopy          // the peer may evict its copy at any time
	keptCopy
)

// askCopy asks a peer whether it has all of a file (F1).
func askCopy(
	ctx context.Context,
	h *host.Host,
	room ordering.RoomID,
	d ordering.DeviceKey,
	id files.ID,
) (held peerCopy, err error) {
	ctx, cancel := context.WithTimeout(ctx, copyWait+election.ReplyLag(h.Net.TimeoutRTT(d)))
	defer cancel()
	req := wire.FileRequest{Room: room, File: ordering.Hash(id), First: wire.IfWhole}
	err = h.Net.File(ctx, d, req, func(_ int, hashes []byte) error {
		if files.IDOf(hashes) == id {
			held = keptCopy
		} else if bytes.Equal(hashes, id[:]) {
			held = carriedCopy
		}
		return nil
	})
	return held, err
}

// prober polls peers until they confirm a file, because the protocol has no message for a finished download. Each
// peer with pending probes has its own goroutine, so that a slow peer delays no other.
type prober struct {
	host     *host.Host
	ask      func(context.Context, ordering.DeviceKey, roomFile) (peerCopy, error)
	answered func(context.Context, files.ID, ordering.DeviceKey, peerCopy)

	mu     sync.Mutex
	queues map[ordering.DeviceKey]*probeQueue
}

type probeQueue struct {
	probes map[roomFile]probe // guarded by prober.mu
	added  wake.Signal        // signals a new probe
}

type roomFile struct {
	room ordering.RoomID
	file files.ID
}

type probe struct {
	due   time.Time
	pause time.Duration // next retry delay; probing stops above lastProbePause
}

// schedule probes a peer for a file soon, and with retry repeats that with a backoff.
func (p *prober) schedule(d ordering.DeviceKey, f roomFile, retry bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	q := p.queues[d]
	if q == nil {
		q = &probeQueue{probes: make(map[roomFile]probe), added: wake.New()}
		p.queues[d] = q
		p.host.Go(func(ctx context.Context) { p.run(ctx, d, q) })
	}
	next := probe{due: time.Now().Add(firstProbePause), pause: firstProbePause}
	if _, pending := q.probes[f]; !retry && !pending {
		next.pause = 2 * lastProbePause
	}
	q.probes[f] = next
	q.added.Wake()
}

// run sends the probes of one peer until none is left.
func (p *prober) run(ctx context.Context, d ordering.DeviceKey, q *probeQueue) {
	for {
		f, next, ok := p.earliest(d, q)
		if !ok {
			return
		}
		select {
		case <-ctx.Done():
			return
		case <-q.added:
			continue
		case <-time.After(time.Until(next.due)):
		}
		held, err := p.ask(ctx, d, f)
		has := held != noCopy
		if has || err == nil {
			p.answered(ctx, f.file, d, held)
		}
		p.mu.Lock()
		switch {
		case err != nil && p.host.Connections.SessionOf(d) == 0:
			clear(q.probes) // they are scheduled again when the peer connects
		case !has && q.probes[f] != next: // it was rescheduled during the request
		case has || next.pause > lastProbePause:
			delete(q.probes, f)
		default:
			q.probes[f] = probe{due: time.Now().Add(next.pause), pause: 2 * next.pause}
		}
		p.mu.Unlock()
	}
}

// earliest returns the probe that is due first. It removes a queue that is empty.
func (p *prober) earliest(d ordering.DeviceKey, q *probeQueue) (f roomFile, first probe, ok bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for key, x := range q.probes {
		if !ok || x.due.Before(first.due) {
			f, first = key, x
			ok = true
		}
	}
	if !ok {
		delete(p.queues, d)
	}
	return f, first, ok
}

package filecache

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/p2p/wire"
	"tertulia/storage/files"
)

const (
	fileSources = 4  // members to download one file from in parallel
	piecesAsked = 64 // maximum pieces per request
)

// pull is one attempt to download a file, from several members in parallel.
type pull struct {
	*Cache
	x      *Fetch
	room   *replica.Room
	shared *flow       // also records the attempt's activity
	yields func() bool // reports whether the attempt must end after the current piece

	f    *files.File
	done func() // ends the attempt

	mu      sync.Mutex
	asked   map[int]int   // requests in flight per piece
	partial map[int]int64 // bytes received of each piece that is not written yet
	failed  error
}

// run opens the partial file with the given size, and requests its missing pieces from the sources.
func (p *pull) run(ctx context.Context, size int64, sources []ordering.DeviceKey) (whole bool, err error) {
	x := p.x
	if x.part == nil || x.part.Hashes() == nil {
		x.part, err = p.Store.Fill(x.id, size)
	} else {
		err = x.part.Reopen()
	}
	if err != nil {
		return false, err
	}
	p.f = x.part
	defer p.f.Close()
	if err := p.f.Resize(size); err != nil {
		return false, err
	}
	ctx, p.done = context.WithCancel(ctx)
	defer p.done()
	p.asked = make(map[int]int)
	p.partial = make(map[int]int64)
	if err := p.makeSpace(int64(p.count()) * files.SealedPiece); err != nil {
		return false, err
	}
	stopTelling := p.reportProgress(ctx)
	defer stopTelling()
	p.fromAll(ctx, sources)
	if p.failed != nil {
		return false, p.failed
	}
	if p.f.Hashes() == nil || p.count() > 0 {
		return false, nil
	}
	return true, p.f.Finish()
}

// fromAll downloads from the sources, [fileSources] at a time, until the file is complete or all have been
// tried.
func (p *pull) fromAll(ctx context.Context, sources []ordering.DeviceKey) {
	var all errgroup.Group
	all.SetLimit(fileSources)
	for i, d := range sources {
		if ctx.Err() != nil {
			break
		}
		all.Go(func() error {
			if err := p.from(ctx, d, i); errors.Is(err, files.ErrWrong) {
				p.WrongPieces.note(p.room.ID, d)
				p.room.Log.Warn("a member sends another file than it was asked for", "member", p.room.View().TitleOf(d))
				p.notifyRoom(p.room)
			}
			return nil
		})
	}
	_ = all.Wait() // failed members are retried in the next attempt
}

// sourcesIn returns the devices to request a file of author from: the likely holder, then all connected sources in random
// order. For a retry, it omits a holder that is offline, and appends a few members of a large room that are
// online but not connected to this node.
func sourcesIn(v *roomview.View, author, holder ordering.DeviceKey, isRetry bool) []ordering.DeviceKey {
	list := v.FileSources(author)
	isReachable := v.IsOnline(holder) || slices.Contains(list, holder)
	connected := len(list)
	rand.Shuffle(len(list), func(i, k int) { list[i], list[k] = list[k], list[i] })
	for d := range v.Heard { // map order varies the selection
		if isRetry && len(list) < connected+fileSources && !slices.Contains(list, d) {
			list = append(list, d)
		}
	}
	list = slices.DeleteFunc(list, func(d ordering.DeviceKey) bool { return d == holder || d == v.Origin.Device })
	if holder == v.Origin.Device || isRetry && !isReachable {
		return list
	}
	return slices.Insert(list, 0, holder)
}

// from requests every missing piece from member d, once each. The batches start small and double, because d
// may be slow.
func (p *pull) from(ctx context.Context, d ordering.DeviceKey, nth int) error {
	if has, err := p.hashes(ctx, d); err != nil || !has {
		return err
	}
	tried := make(map[int]bool)
	at := nth * p.f.Pieces() / fileSources
	for most := 1; ctx.Err() == nil; most = min(2*most, piecesAsked) {
		first, count := p.next(at, most, tried)
		if count == 0 {
			break
		}
		err := p.pieces(ctx, d, first, count)
		p.mu.Lock()
		for i := first; i < first+count; i++ {
			p.asked[i]-- // other members may have the pieces that d lacks
		}
		p.mu.Unlock()
		if err != nil {
			return err
		}
		at = first + count
		if p.count() == 0 {
			p.done()
		}
	}
	return nil
}

// hashes requests the piece hashes from member d, and reports whether d has any part of the file.
func (p *pull) hashes(ctx context.Context, d ordering.DeviceKey) (has bool, err error) {
	req := wire.FileRequest{Room: p.room.ID, File: ordering.Hash(p.x.id)}
	err = p.host.Net.File(ctx, d, req, func(_ int, data []byte) error {
		has = true
		return p.check(p.setHashes(data))
	})
	return has, err
}

func (p *pull) setHashes(data []byte) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.f.Hashes() != nil {
		return nil
	}
	return p.f.SetHashes(data)
}

// next picks a range of up to most missing pieces that are not in tried and not being requested from another
// member. Failing that, it picks one piece that is being requested, so that a slow member cannot stall the
// download.
func (p *pull) next(at, most int, tried map[int]bool) (first, count int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	n := p.f.Pieces()
	for others := range fileSources {
		for k := range n {
			first = (at + k) % n
			for i := first; i < n && count < most; i++ {
				eligible := p.f.Lacks(i) && !tried[i] && p.asked[i] == others
				if !eligible {
					break
				}
				p.asked[i]++
				tried[i] = true
				count++
			}
			if count > 0 {
				return first, count
			}
		}
		most = 1
	}
	return 0, 0
}

// pieces downloads a range of pieces from member d. While a piece is verified and written, the next one
// arrives in the stream's receive window.
func (p *pull) pieces(ctx context.Context, d ordering.DeviceKey, first, count int) error {
	defer p.x.flow.open()()
	defer p.shared.open()()
	next, arrived := first, int64(0) // the piece being received, and its bytes so far
	defer func() {
		if arrived > 0 {
			p.settle(next)
		}
	}()
	came := func(bytes int) {
		if next < first+count {
			arrived += int64(bytes)
			p.note(next, arrived)
		}
	}
	req := wire.FileRequest{Room: p.room.ID, File: ordering.Hash(p.x.id), First: first, Count: count}
	return p.host.Net.FilePieces(ctx, d, req, came, func(i int, data []byte) error {
		if i != next { // the member skipped a piece that it lacks
			p.note(i, arrived)
			p.settle(next)
		}
		next, arrived = i+1, 0
		err := p.check(p.f.Put(i, data))
		p.settle(i)
		if p.yields() {
			p.done()
		}
		return err
	})
}

// check ends the pull after an error that is not the sender's fault.
func (p *pull) check(err error) error {
	if err != nil && !errors.Is(err, files.ErrWrong) {
		p.mu.Lock()
		p.failed = err
		p.mu.Unlock()
		p.done()
	}
	return err
}

// wrongPieces records when each member last sent a corrupt piece, keyed by room and device.
type wrongPieces struct{ last sync.Map }

func (w *wrongPieces) note(room ordering.RoomID, d ordering.DeviceKey) {
	w.last.Store([2][32]byte{room, d}, time.Now())
}

// Senders returns the names of the members that sent a corrupt piece in the last day.
func (w *wrongPieces) Senders(v *roomview.View) (names []string) {
	for d := range v.Member {
		if at, ok := w.last.Load([2][32]byte{v.Meta.ID, d}); ok && time.Since(at.(time.Time)) < host.Day {
			names = append(names, v.TitleOf(d))
		}
	}
	slices.Sort(names)
	return names
}

// Serve answers a member's file request with the locally available hashes or pieces (F1). Knowing the file's ID
// shows that the member could read the message.
func (c *Cache) Serve(r *replica.Room, d ordering.DeviceKey, req wire.FileRequest, send func(wire.Frame) error) error {
	id := files.ID(req.File)
	if req.Count == 0 && req.First == wire.NowWhole {
		c.announced(id)
		c.Deliveries.probeIfTracked(r, d, id, false)
		return nil
	}
	c.noteAsker(id, asker{r.ID, d})
	if c.Named != nil && !c.Named(r.ID, id) {
		return nil
	}
	switch {
	case req.Count > 0 || req.First != wire.IfWhole:
		defer c.Deliveries.probeIfTracked(r, d, id, true)
	case !c.keeps(id):
		return nil
	case c.Store.Carried(id):
		return send(&wire.FileHashes{Hashes: id[:]})
	}
	f, err := c.Store.Read(id)
	if err != nil {
		return nil // the file is missing or too incomplete to serve
	}
	defer f.Close()
	if req.Count == 0 {
		return send(&wire.FileHashes{Hashes: f.Hashes()})
	}
	for i := req.First; i < req.First+min(req.Count, piecesAsked); i++ {
		piece, err := f.Piece(i)
		if err == nil && piece != nil {
			c.served.note(id)
			err = send(&wire.FilePiece{Index: i, Data: piece})
		}
		if err != nil {
			return err
		}
	}
	return nil
}

package replica

import (
	"context"
	"sync"
	"time"

	"tertulia/ordering"
	"tertulia/p2p/wire"
	"tertulia/storage"
)

// What members fetch from this node's disk.

// Limits of what members fetch. A member that fetched a room freeFetches times within a day, or
// FreeBytes if that is more, gets the rest slowly. It is never refused.
const (
	fetchBytes   = 8 << 20 // in one answer; the peer asks again
	listedBytes  = ordering.OriginSize + 8
	freeFetches  = 3
	FreeBytes    = 64 << 20
	SlowBytes    = 64 << 10 // a second; the peer gives up below a thousand
	servedDay    = 24 * time.Hour
	measureEvery = time.Hour // how large the room is
)

// served counts what members fetched of a room.
type served struct {
	measure func(context.Context) (bytes int, err error)

	Mu       sync.Mutex
	since    time.Time
	Bytes    map[ordering.DeviceKey]int // since then
	size     int                        // of the room
	measured time.Time
}

// charge counts bytes that a member is about to get, and waits if it has had too much.
func (s *served) charge(ctx context.Context, d ordering.DeviceKey, bytes int) error {
	if !s.tooMuch(ctx, d, bytes, time.Now()) {
		return nil
	}
	select {
	case <-time.After(time.Duration(bytes) * time.Second / SlowBytes):
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// tooMuch counts bytes that a member is about to get, and reports whether it has had too much.
func (s *served) tooMuch(ctx context.Context, d ordering.DeviceKey, bytes int, now time.Time) bool {
	s.Mu.Lock()
	if now.Sub(s.since) > servedDay {
		s.since, s.Bytes = now, make(map[ordering.DeviceKey]int)
	}
	s.Bytes[d] += bytes
	had, size := s.Bytes[d], s.size
	old := had > max(FreeBytes, freeFetches*size) && now.Sub(s.measured) > measureEvery
	if old {
		s.measured = now
	}
	s.Mu.Unlock()
	if old {
		if now, err := s.measure(ctx); err == nil {
			size = now
		}
		s.Mu.Lock()
		s.size = size
		s.Mu.Unlock()
	}
	return had > max(FreeBytes, freeFetches*size)
}

// ServeFetch answers a member from the disk alone: what it gets is durable.
func (r *Room) ServeFetch(ctx context.Context, d ordering.DeviceKey, req wire.FetchRequest, send func(ordering.Run) error) (more bool, err error) {
	if req.Newest > 0 {
		runs, err := r.Host.Store.Newest(ctx, req.Room, min(req.Newest, PreviewSize))
		for _, run := range runs {
			if err == nil {
				err = send(run)
			}
		}
		return false, err
	}
	sent := 0
	for run, err := range r.Host.Store.Runs(ctx, req.Room, req.Wants, fetchBytes) {
		if err == nil {
			err = r.served.charge(ctx, d, run.Size())
		}
		if err == nil {
			err = send(run)
		}
		if err != nil {
			return false, err
		}
		sent += run.Size()
	}
	return sent >= fetchBytes, nil
}

// ServeFinals answers a member with the final list, from the disk alone.
func (r *Room) ServeFinals(ctx context.Context, d ordering.DeviceKey, req wire.FinalsRequest, send func(first uint64, part []ordering.Listed) error) error {
	for after := req.After; ; {
		part, err := r.Host.Store.Listed(ctx, req.Room, after, storage.MaxListed)
		if err == nil {
			err = r.served.charge(ctx, d, len(part)*listedBytes)
		}
		if err != nil || len(part) == 0 {
			return err
		}
		if err := send(after+1, part); err != nil {
			return err
		}
		after += uint64(len(part))
	}
}

// ServeKeys gives a member the room keys that it asks for.
func (r *Room) ServeKeys(req wire.KeysRequest) wire.KeysReply {
	var reply wire.KeysReply
	for _, id := range req.IDs {
		if k, ok := r.keys.Ring.Get(id); ok {
			reply.Keys = append(reply.Keys, k)
		}
	}
	return reply
}

package replica

import (
	"context"
	"slices"

	"tertulia/ordering"
	"tertulia/p2p/wire"
	"tertulia/storage"
)

// This file serves members' requests for entries, the final list and keys.

const (
	fetchBytes  = 8 << 20 // per response; the peer requests the rest separately
	listedBytes = ordering.OriginSize + 8
)

// ServeFetch sends a member the requested runs. It reads only from disk, so everything sent is durable.
func (r *Room) ServeFetch(
	ctx context.Context,
	d ordering.DeviceKey,
	req wire.FetchRequest,
	send func(ordering.Run) error,
) (more bool, err error) {
	if req.Newest > 0 && len(r.View().Timers) > 0 {
		return false, nil // a preview could show expired messages
	}
	if req.Newest > 0 {
		runs, err := r.Host.Store.Newest(ctx, req.Room, min(req.Newest, PreviewSize))
		for _, run := range runs {
			if err == nil {
				err = send(run)
			}
		}
		return false, err
	}
	wants, err := r.wantsOf(ctx, req)
	if err != nil {
		return false, err
	}
	sent := 0
	for run, err := range r.Host.Store.Runs(ctx, req.Room, wants, fetchBytes) {
		if err == nil {
			err = r.served.Charge(ctx, d, run.Size())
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

// wantsOf returns req.Wants, and adds the other chains of the room if req asks for them.
func (r *Room) wantsOf(ctx context.Context, req wire.FetchRequest) ([]ordering.Want, error) {
	if !req.OtherChains {
		return req.Wants, nil
	}
	origins, err := r.Origins(ctx)
	named := make(map[ordering.Origin]bool, len(req.Wants))
	for _, w := range req.Wants {
		named[w.Origin] = true
	}
	wants := slices.Clone(req.Wants)
	for _, origin := range origins {
		if !named[origin] && len(wants) < ordering.MaxOrigins {
			wants = append(wants, ordering.Want{Origin: origin})
		}
	}
	return wants, err
}

// ServeFinals sends a member the final list after req.After, read from disk.
func (r *Room) ServeFinals(
	ctx context.Context,
	d ordering.DeviceKey,
	req wire.FinalsRequest,
	send func(first uint64, part []ordering.Listed) error,
) error {
	for after := req.After; ; {
		part, err := r.Host.Store.Listed(ctx, req.Room, after, storage.MaxListed)
		if err == nil {
			err = r.served.Charge(ctx, d, len(part)*listedBytes)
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

// ServeKeys gives the member d the room keys that it asks for.
func (r *Room) ServeKeys(ctx context.Context, d ordering.DeviceKey, req wire.KeysRequest) wire.KeysReply {
	reply, _ := ask(ctx, r.calls, func() (reply wire.KeysReply) { // empty if the room is stopping
		for _, id := range req.IDs {
			if k, ok := r.keys.Ring.Get(id); ok && !r.keys.withholds(id, d) {
				reply.Keys = append(reply.Keys, k)
			}
		}
		return reply
	})
	return reply
}

package replica

import (
	"context"
	"maps"
	"slices"

	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/p2p/wire"
)

// A computer that was left behind may remove a member from the old room, which then takes no part in its exchange. That member
// and the other followers fetch the room's last messages from each other instead (docs/protocol/continuing.md#following).

// maxFollowerFetches limits the requests to one follower on one connection. The next connection continues.
const maxFollowerFetches = 64

// WasRemovedByLeftBehind reports whether the removal of d was written by a device that the user has left behind.
func (r *Room) WasRemovedByLeftBehind(ctx context.Context, d ordering.DeviceKey) bool {
	if v := r.View(); !v.IsContinued() || v.Member[d] && d != r.Host.Device {
		return false
	}
	remover, _ := Inspect(ctx, r, func(c *core.Core) ordering.DeviceKey { // zero while the room is stopping
		removal, isRemoved := c.Graph().Removal(d)
		if !isRemoved && d == r.Host.Device {
			return r.View().Remover // the removal was shown, and is not in the graph
		}
		return removal.Origin.Device
	})
	return r.View().WasLeftBehind(remover)
}

// IntroductionUntilRemoval returns the Admit entries that proved this device's membership until it was removed.
func (r *Room) IntroductionUntilRemoval(ctx context.Context) []ordering.Run {
	runs, _ := ask(ctx, r.calls, func() (runs []ordering.Run) { // none while the room is stopping
		for _, at := range r.core.Graph().AdmissionsUntilRemoval(r.Host.Device, maxIntroduction) {
			if run, found := r.strangers.readEntry(at); found {
				runs = append(runs, run)
			}
		}
		return runs
	})
	return runs
}

// FetchFromFollower fetches the entries that a follower has and this device lacks, and then their room keys.
func (r *Room) FetchFromFollower(ctx context.Context, d ordering.DeviceKey) error {
	var asked ordering.Vector
	for range maxFollowerFetches {
		have, err := Inspect(ctx, r, func(c *core.Core) ordering.Vector { return c.Graph().Have().Clone() })
		if err != nil {
			return err
		}
		if maps.Equal(have, asked) {
			break
		}
		asked = have
		if err := r.fetchAfter(ctx, d, have); err != nil {
			return err
		}
	}
	return r.calls.post(ctx, func() {
		ids := slices.Collect(maps.Keys(r.lines.Wanted))
		r.lines.askKeysOf([]ordering.DeviceKey{d}, ids[:min(len(ids), wire.MaxRoomKeys)])
	})
}

// fetchAfter fetches from the peer d the entries that the vector have does not cover, and passes them to the core.
func (r *Room) fetchAfter(ctx context.Context, d ordering.DeviceKey, have ordering.Vector) error {
	req := wire.FetchRequest{Room: r.ID, OtherChains: true}
	for origin, seq := range have {
		req.Wants = append(req.Wants, ordering.Want{Origin: origin, After: seq})
	}
	ctx, cancel := context.WithTimeout(ctx, fetchTimeout)
	defer cancel()
	_, err := r.Host.Net.Fetch(ctx, d, req, func(run ordering.Run) error {
		v, err := r.transfers.verify(run)
		if err != nil {
			return err
		}
		return r.calls.do(ctx, func() error {
			if !r.broken {
				r.transfers.refused(r.core.Salvage(r.Host.Now(), v))
			}
			return nil
		})
	})
	return err
}

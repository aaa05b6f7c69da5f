package replica

import (
	"context"

	"tertulia/node/internal/host"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// The other person of a direct conversation may have left it without a Leave entry that can still arrive: their device has
// erased the room, or only a linked device has the entry. Their device then says so when it is shown the genesis
// (docs/protocol/members.md#direct).

func (vs *views) saidLeftSetting() string { return host.SettingSaidLeft + vs.ID.String() }

func (vs *views) loadSaidLeft(ctx context.Context) error {
	stored, err := vs.Host.Store.Get(ctx, vs.saidLeftSetting())
	if len(stored) > 0 {
		vs.saidLeft = roomview.Departure(stored[0])
	}
	return err
}

// NoteSaidLeft persists that d, a device of the other person, has answered that its person has left this direct conversation.
func (r *Room) NoteSaidLeft(ctx context.Context, d ordering.DeviceKey) error {
	return r.calls.do(ctx, func() error {
		departure := roomview.DepartureRefused
		if v := r.View(); v.Authors.IsOwnDevice(d, v.Pair.Other) {
			departure = roomview.DepartureLeft
		}
		if departure <= r.views.saidLeft {
			return nil
		}
		if err := r.Host.Store.Put(ctx, r.views.saidLeftSetting(), []byte{byte(departure)}); err != nil {
			return err
		}
		r.views.saidLeft = departure
		r.views.publish()
		return nil
	})
}

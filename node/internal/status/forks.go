package status

import (
	"context"
	"slices"
	"strconv"
	"time"

	"tertulia/node/internal/host"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// forkWarningTTL is how long a fork is warned of. The fork itself stays in the room, but needs no repair.
const forkWarningTTL = 7 * host.Day

// RecentlyForked returns the titles of the members whose fork this node has first reported within forkWarningTTL.
func (rp *Reporter) RecentlyForked(ctx context.Context, v *roomview.View) []string {
	recent := slices.DeleteFunc(slices.Clone(v.Order.Forks), func(o ordering.Origin) bool {
		return !v.Member[o.Device] || rp.host.Since(rp.forkReportedAt(ctx, v.Meta.ID, o)) >= forkWarningTTL
	})
	return slices.Compact(v.TitlesOf(recent))
}

// forkReportedAt returns when the fork of o was first reported, and records the current time if it never was.
func (rp *Reporter) forkReportedAt(ctx context.Context, room ordering.RoomID, o ordering.Origin) time.Time {
	key, now := host.SettingForkReported+room.String()+"/"+o.Tag(), rp.host.Now()
	stored, err := rp.host.Store.Get(ctx, key)
	if err != nil {
		return now
	}
	if ms, err := strconv.ParseInt(string(stored), 10, 64); err == nil {
		return time.UnixMilli(ms)
	}
	if err := rp.host.Store.Put(ctx, key, strconv.AppendInt(nil, now.UnixMilli(), 10)); err != nil {
		rp.host.Log.Debug("could not record the report of a fork", "err", err)
	}
	return now
}

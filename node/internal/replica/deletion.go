package replica

import (
	"context"
	"encoding/binary"
	"time"

	"tertulia/node/internal/host"
)

// The deletion of a room that was left is postponed while the members need this device. The node carries it out.

func (r *Room) deletionSetting() string { return host.SettingDeleteBy + r.ID.String() }

// DeleteBy returns the latest time for a postponed deletion of the room, and whether there is such a deletion.
func (r *Room) DeleteBy() (deadline time.Time, isPostponed bool) {
	ms := r.leaving.deleteByMS.Load()
	return time.UnixMilli(ms), ms != 0
}

// PostponeDeletion persists that the room must be deleted by the deadline. An earlier deadline stays in force.
func (r *Room) PostponeDeletion(ctx context.Context, deadline time.Time) error {
	if _, isPostponed := r.DeleteBy(); isPostponed {
		return nil
	}
	ms := deadline.UnixMilli()
	if err := r.Host.Store.Put(ctx, r.deletionSetting(), binary.BigEndian.AppendUint64(nil, uint64(ms))); err != nil {
		return err
	}
	r.leaving.deleteByMS.Store(ms)
	return nil
}

// cancelDeletion forgets a postponed deletion, if there is one.
func (r *Room) cancelDeletion(ctx context.Context) error {
	if r.leaving.deleteByMS.Swap(0) == 0 {
		return nil
	}
	return r.Host.Store.Put(context.WithoutCancel(ctx), r.deletionSetting(), nil)
}

func (p *pendingLeave) loadDeletion(ctx context.Context) error {
	stored, err := p.store.Get(ctx, host.SettingDeleteBy+p.ID.String())
	if len(stored) == 8 {
		p.deleteByMS.Store(int64(binary.BigEndian.Uint64(stored)))
	}
	return err
}

package replica

import (
	"context"
	"errors"
	"maps"
	"slices"

	"tertulia/node/internal/host"
	"tertulia/ordering"
	core "tertulia/ordering/room"
)

// delivered records how much of the local person's chains other members and mailboxes held when the node last
// stopped. Without it, old messages would appear undelivered after a restart until the members reconnect.
type delivered struct {
	// Neither vector changes while the room runs.
	upTo   ordering.Vector // held by another member
	mailed ordering.Vector // held by a mailbox
}

func (d *delivered) load(ctx context.Context, r *shared) error {
	read := func(setting string, into *ordering.Vector) error {
		b, err := r.Host.Store.Get(ctx, setting+r.ID.String())
		if b != nil {
			*into = (&ordering.Decoder{B: b}).Vector()
		}
		return err
	}
	return errors.Join(read(host.SettingHeld, &d.upTo), read(host.SettingMailed, &d.mailed))
}

func (d *delivered) save(r *shared, held []core.Held) {
	write := func(setting string, old ordering.Vector, highest func(core.Held) uint64) {
		now := ordering.Vector{}
		maps.Copy(now, old)
		for _, h := range held {
			if seq := highest(h); seq > now[h.Origin] {
				now[h.Origin] = seq
			}
		}
		if maps.Equal(now, old) {
			return
		}
		var e ordering.Encoder
		e.Vector(now)
		if err := r.Host.Store.Put(context.WithoutCancel(r.ctx), setting+r.ID.String(), e.B); err != nil {
			r.Log.Warn("could not keep which messages others have", "err", err)
		}
	}
	write(host.SettingHeld, d.upTo, func(h core.Held) uint64 { return slices.Max(append([]uint64{0}, h.Seqs...)) })
	write(host.SettingMailed, d.mailed, func(h core.Held) uint64 { return h.Mailed })
}

// WasMailed reports whether a mailbox already held our entry id when the node last stopped.
func (r *Room) WasMailed(id ordering.EntryID) bool { return id.Seq <= r.delivered.mailed[id.Origin] }

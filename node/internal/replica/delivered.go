package replica

import (
	"context"
	"maps"
	"slices"

	"tertulia/node/internal/host"
	"tertulia/ordering"
	core "tertulia/ordering/room"
)

// delivered says how far another member or a mailbox held the person's chains when the node last stopped. Members tell that
// again when they meet; until then, old messages would look as if nobody had them.
type delivered struct {
	upTo ordering.Vector // does not change while the room runs
}

func (d *delivered) load(ctx context.Context, r *shared) error {
	b, err := r.Host.Store.Get(ctx, host.SettingHeld+r.ID.String())
	if b != nil {
		d.upTo = (&ordering.Decoder{B: b}).Vector()
	}
	return err
}

func (d *delivered) save(r *shared, held []core.Held) {
	now := ordering.Vector{}
	maps.Copy(now, d.upTo)
	for _, h := range held {
		if most := slices.Max(append([]uint64{h.Mailed}, h.Seqs...)); most > now[h.Origin] {
			now[h.Origin] = most
		}
	}
	if maps.Equal(now, d.upTo) {
		return
	}
	var e ordering.Encoder
	e.Vector(now)
	if err := r.Host.Store.Put(context.WithoutCancel(r.ctx), host.SettingHeld+r.ID.String(), e.B); err != nil {
		r.Log.Warn("could not keep which messages others have", "err", err)
	}
}

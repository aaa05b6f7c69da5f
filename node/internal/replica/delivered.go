package replica

import (
	"context"
	"errors"
	"log/slog"
	"maps"
	"slices"

	"tertulia/node/internal/host"
	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/storage"
)

// delivered records how much of the local person's chains other members and mailboxes held when the node last
// stopped. Without it, old messages would appear undelivered after a restart until the members reconnect.
type delivered struct {
	// Neither vector changes while the room runs.
	upTo   ordering.Vector // held by another member
	mailed ordering.Vector // held by a mailbox
}

func (d *delivered) load(ctx context.Context, store *storage.Store, room ordering.RoomID) error {
	read := func(setting string, into *ordering.Vector) error {
		b, err := store.Get(ctx, setting+room.String())
		if b != nil {
			*into = (&ordering.Decoder{B: b}).Vector()
		}
		return err
	}
	return errors.Join(read(host.SettingHeld, &d.upTo), read(host.SettingMailed, &d.mailed))
}

func (d *delivered) save(ctx context.Context, store *storage.Store, room ordering.RoomID, log *slog.Logger, held []core.Held) {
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
		if err := store.Put(context.WithoutCancel(ctx), setting+room.String(), e.B); err != nil {
			log.Warn("could not keep which messages others have", "err", err)
		}
	}
	write(host.SettingHeld, d.upTo, func(h core.Held) uint64 { return slices.Max(append([]uint64{0}, h.Seqs...)) })
	write(host.SettingMailed, d.mailed, func(h core.Held) uint64 { return h.Mailed })
}

// WasMailed reports whether a mailbox already held our entry id when the node last stopped.
func (r *Room) WasMailed(id ordering.EntryID) bool { return id.Seq <= r.delivered.mailed[id.Origin] }

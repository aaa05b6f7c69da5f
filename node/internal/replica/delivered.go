package replica

import (
	"context"
	"errors"
	"log/slog"
	"maps"
	"slices"
	"time"

	"tertulia/node/internal/host"
	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/storage"
)

// saveDeliveredAfter is how long the delivery status must stay unchanged before it is saved. The delay keeps
// the extra commits out of bursts of messages.
const saveDeliveredAfter = 2 * time.Second

// delivered records how much of the local person's chains other members and mailboxes held when the node last
// stopped. Without it, old messages would appear undelivered after a restart until the members reconnect.
type delivered struct {
	// Neither vector changes while the room runs.
	upTo   ordering.Vector // held by another member
	mailed ordering.Vector // held by a mailbox

	stored map[string]ordering.Vector // the vectors on disk, by setting
	sum    uint64                     // sum of the highest held and mailed seqs, to detect changes cheaply
	saveAt time.Time                  // when to save the changes; zero if there are none
}

// saveDue schedules a save if held has changed, and reports whether a save is due now. Saving while the room
// runs lets the delivery status survive a crash.
func (d *delivered) saveDue(now time.Time, held []core.Held) bool {
	var sum uint64
	for _, h := range held {
		sum += highestHeld(h) + h.Mailed
	}
	if sum != d.sum {
		d.sum, d.saveAt = sum, now.Add(saveDeliveredAfter)
	}
	return !d.saveAt.IsZero() && !now.Before(d.saveAt)
}

// highestHeld returns the highest seq that any other member holds.
func highestHeld(h core.Held) uint64 {
	if len(h.Seqs) == 0 {
		return 0
	}
	return slices.Max(h.Seqs)
}

func (d *delivered) load(ctx context.Context, store *storage.Store, room ordering.RoomID) error {
	d.stored = make(map[string]ordering.Vector)
	read := func(setting string, into *ordering.Vector) error {
		b, err := store.Get(ctx, setting+room.String())
		if b != nil {
			*into = (&ordering.Decoder{B: b}).Vector()
		}
		d.stored[setting] = *into
		return err
	}
	return errors.Join(read(host.SettingHeld, &d.upTo), read(host.SettingMailed, &d.mailed))
}

func (d *delivered) save(ctx context.Context, store *storage.Store, room ordering.RoomID, log *slog.Logger, held []core.Held) {
	d.saveAt = time.Time{}
	write := func(setting string, old ordering.Vector, highest func(core.Held) uint64) {
		now := ordering.Vector{}
		maps.Copy(now, old)
		for _, h := range held {
			if seq := highest(h); seq > now[h.Origin] {
				now[h.Origin] = seq
			}
		}
		if maps.Equal(now, d.stored[setting]) {
			return
		}
		var e ordering.Encoder
		e.Vector(now)
		if err := store.Put(context.WithoutCancel(ctx), setting+room.String(), e.B); err != nil {
			log.Warn("could not keep which messages others have", "err", err)
			return
		}
		d.stored[setting] = now
	}
	write(host.SettingHeld, d.upTo, highestHeld)
	write(host.SettingMailed, d.mailed, func(h core.Held) uint64 { return h.Mailed })
}

// WasMailed reports whether a mailbox already held our entry id when the node last stopped.
func (r *Room) WasMailed(id ordering.EntryID) bool { return id.Seq <= r.delivered.mailed[id.Origin] }

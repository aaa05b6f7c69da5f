package replica

import (
	"context"
	"errors"
	"log/slog"
	"maps"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	core "tertulia/ordering/room"
	"tertulia/storage"
)

// saveDeliveredAfter is how long the delivery status must stay unchanged before it is saved. The delay keeps
// the extra commits out of bursts of messages.
const saveDeliveredAfter = 2 * time.Second

// delivered records how much of the local person's chains is delivered, although View.Held may not show that: what
// others held when the node last stopped, what former members held, and what linked devices have reported.
type delivered struct {
	upTo   ordering.Vector // held by another member; published in views, so it is replaced and never modified
	mailed ordering.Vector // held by a mailbox; does not change while the room runs

	stored map[string]ordering.Vector // the vectors on disk, by setting
	sum    uint64                     // sum of the held and mailed seqs, to detect changes cheaply
	saveAt time.Time                  // when to save the changes; zero if there are none
}

// saveDue schedules a save if held has changed, and reports whether a save is due now. Saving while the room
// runs lets the delivery status survive a crash.
func (d *delivered) saveDue(now time.Time, held []core.Held) bool {
	var sum uint64
	for _, h := range held {
		sum += h.Mailed
		for _, seq := range h.Seqs {
			sum += seq
		}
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

// update returns v.Delivered, given the previous view. View.Held covers only current members, but a message
// stays delivered when the only member that has it is removed. What that member receives afterwards, such as its own
// removal, does not count. For a member that leaves, see [roomview.View.IsOnlyWithLeavers].
func (d *delivered) update(old, v *roomview.View) ordering.Vector {
	hasJustGone := func(m dag.Member) bool { return m.Former && old.Member[m.Device] }
	if old != nil && slices.ContainsFunc(v.Members, hasJustGone) {
		d.upTo = raised(d.upTo, old.Held, highestHeld)
	}
	return d.upTo
}

// DeliveredUpTo returns how much of the local person's chains another person is known to have.
func (r *Room) DeliveredUpTo() ordering.Vector {
	v := r.View()
	return raised(v.Delivered, v.Held, highestHeld)
}

// NoteDelivered records a linked device's result of [Room.DeliveredUpTo].
func (r *Room) NoteDelivered(ctx context.Context, upTo ordering.Vector) error {
	return r.calls.post(ctx, func() { r.addDelivered(upTo) })
}

// addDelivered records that another person has the local person's chains up to the given vector.
func (r *Room) addDelivered(upTo ordering.Vector) {
	if r.DeliveredUpTo().Covers(upTo) {
		return
	}
	merged := ordering.Vector{}
	merged.Merge(r.delivered.upTo)
	merged.Merge(upTo)
	r.delivered.upTo = merged
	r.delivered.saveAt = r.Host.Now().Add(saveDeliveredAfter)
	r.lines.changedFrom = chat.BeforeAll
}

// raised returns a copy of v in which the seq of each chain in held is at least what highest returns for it.
func raised(v ordering.Vector, held []core.Held, highest func(core.Held) uint64) ordering.Vector {
	now := ordering.Vector{}
	maps.Copy(now, v)
	for _, h := range held {
		if seq := highest(h); seq > now[h.Origin] {
			now[h.Origin] = seq
		}
	}
	return now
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

func (d *delivered) save(
	ctx context.Context,
	store *storage.Store,
	room ordering.RoomID,
	log *slog.Logger,
	v *roomview.View,
) {
	d.saveAt = time.Time{}
	write := func(setting string, now ordering.Vector) {
		if maps.Equal(now, d.stored[setting]) {
			return
		}
		var e ordering.Encoder
		e.Vector(now)
		if err := store.Put(ctx, setting+room.String(), e.B); err != nil {
			log.Warn("could not keep which messages others have", "err", err)
			return
		}
		d.stored[setting] = now
	}
	write(host.SettingHeld, raised(d.upTo, v.Held, highestHeld))
	write(host.SettingMailed, raised(d.mailed, v.Held, func(h core.Held) uint64 { return h.Mailed }))
}

// WasMailed reports whether a mailbox already held our entry id when the node last stopped.
func (r *Room) WasMailed(id ordering.EntryID) bool { return id.Seq <= r.delivered.mailed[id.Origin] }

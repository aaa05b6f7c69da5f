package replica

import (
	"context"
	"maps"
	"slices"

	"tertulia/node/internal/host"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/storage"
)

// savedHolders records how much of the local person's chains each device is known to have. The core forgets that at a
// restart, and an absent member cannot repeat it. Only the room's goroutine may access it.
type savedHolders struct {
	by      map[ordering.DeviceKey]ordering.Vector
	unsaved bool
}

func (s *savedHolders) load(ctx context.Context, store *storage.Store, room ordering.RoomID) error {
	s.by = make(map[ordering.DeviceKey]ordering.Vector)
	b, err := store.Get(ctx, host.SettingHeldBy+room.String())
	for d := (ordering.Decoder{B: b}); len(d.B) > 0 && d.Err == nil; {
		device := d.Device()
		if held := d.Vector(); d.Err == nil {
			s.by[device] = held
		}
	}
	return err
}

// update adds what c knows about the given chains.
func (s *savedHolders) update(c *core.Core, chains []core.Held) {
	for _, chain := range chains {
		for d, seq := range c.HoldersOf(chain.Origin) {
			if d != chain.Origin.Device {
				s.raise(d, ordering.EntryID{Origin: chain.Origin, Seq: seq})
			}
		}
	}
}

// snapshot returns what s and c know about the given chains.
func (s *savedHolders) snapshot(c *core.Core, chains []core.Held) roomview.Holdings {
	all := make(roomview.Holdings, len(chains))
	for _, chain := range chains {
		seqs := c.HoldersOf(chain.Origin)
		for d, held := range s.by {
			seqs[d] = max(seqs[d], held[chain.Origin])
		}
		all[chain.Origin] = seqs
	}
	return all
}

// raise records that d has an entry, and so the earlier ones of its chain.
func (s *savedHolders) raise(d ordering.DeviceKey, id ordering.EntryID) {
	if id.Seq <= s.by[d][id.Origin] {
		return
	}
	if s.by[d] == nil {
		s.by[d] = ordering.Vector{}
	}
	s.by[d][id.Origin] = id.Seq
	s.unsaved = true
}

func (s *savedHolders) save(ctx context.Context, store *storage.Store, room ordering.RoomID) error {
	if !s.unsaved {
		return nil
	}
	var e ordering.Encoder
	for _, d := range slices.SortedFunc(maps.Keys(s.by), ordering.DeviceKey.Compare) {
		e.Raw(d[:])
		e.Vector(s.by[d])
	}
	err := store.Put(ctx, host.SettingHeldBy+room.String(), e.B)
	s.unsaved = err != nil
	return err
}

// saveDelivery stores who has the local person's messages.
func (r *Room) saveDelivery() {
	v := r.View()
	ctx := context.WithoutCancel(r.ctx)
	r.delivered.save(ctx, r.Host.Store, r.ID, r.Log, v)
	r.holders.update(r.core, v.Held)
	if err := r.holders.save(ctx, r.Host.Store, r.ID); err != nil {
		r.Log.Warn("could not keep which members have our messages", "err", err)
	}
}

// HoldersOf returns the members that are known to have an entry. For an entry of the local person, that includes what
// this node learned before it last started.
func (r *Room) HoldersOf(ctx context.Context, id ordering.EntryID) (map[ordering.DeviceKey]bool, error) {
	return ask(ctx, r.calls, func() map[ordering.DeviceKey]bool {
		holds := make(map[ordering.DeviceKey]bool)
		for d := range r.View().Member {
			hadBefore := d != r.device && r.holders.by[d][id.Origin] >= id.Seq
			holds[d] = hadBefore || r.core.Holds(d, id)
		}
		return holds
	})
}

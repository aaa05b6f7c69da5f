package filecache

import (
	"context"
	"maps"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
	"tertulia/storage/files"
)

// A peer is probed for a tracked file when the file is sent, when the peer requests or announces the file, and when the peer
// connects.

// resume restores tracking at startup, for the files sent within DeliveryPeriod and those in newest. newest
// lists the room's latest files, newest first.
func (ds *Deliveries) resume(ctx context.Context, r *replica.Room, newest []storage.Row) error {
	add := func(row *storage.Row) {
		if f, tracked := ds.sentFileOf(row.ID, row.WallMS, row.Line.File); tracked {
			ds.track(ctx, r, f, false)
		}
	}
	for _, row := range slices.Backward(newest) {
		add(&row)
	}
	if len(newest) == lastFiles {
		for row, err := range ds.host.Store.FilesSince(ctx, r.ID, ds.host.Now().Add(-DeliveryPeriod)) {
			if err != nil {
				return err
			}
			add(&row)
		}
	}
	if len(ds.sentIn(r.ID)) > 0 {
		ds.notify(r.ID)
	}
	return nil
}

// came tracks the file of a message that was just stored.
func (ds *Deliveries) came(r *replica.Room, e *ordering.Entry, file *ordering.File) {
	f, tracked := ds.sentFileOf(e.ID(), e.WallMS, file)
	if !tracked {
		return
	}
	f.warnAt = ds.host.Now().Add(uploadGrace)
	ds.track(context.Background(), r, f, true)
	ds.host.Go(func(ctx context.Context) {
		select {
		case <-ctx.Done():
		case <-time.After(uploadGrace):
			for _, d := range r.View().Connected { // during a join, the view did not list the members yet
				ds.probe(ctx, r, d, f.id, false)
			}
			if slices.Contains(ds.undelivered(ctx, r.View()), f) {
				ds.host.Notify(chat.Changes{Node: true})
			}
		}
	})
}

// track adds a file, and probes the connected peers for it.
func (ds *Deliveries) track(ctx context.Context, r *replica.Room, f sentFile, retry bool) {
	ds.mu.Lock()
	if !slices.ContainsFunc(ds.sent[r.ID], func(o sentFile) bool { return o.entry == f.entry }) {
		ds.sent[r.ID] = append(ds.sent[r.ID], f)
	}
	ds.mu.Unlock()
	for d := range ds.host.Connections.Where(func(host.Peer) bool { return true }) {
		ds.probe(ctx, r, d, f.id, retry)
	}
}

func (ds *Deliveries) untrack(room ordering.RoomID, entry ordering.EntryID) {
	ds.mu.Lock()
	ds.sent[room] = slices.DeleteFunc(slices.Clone(ds.sent[room]), func(f sentFile) bool { return f.entry == entry })
	ds.mu.Unlock()
	ds.notify(room)
}

// connected asks a newly connected peer which of the room's tracked files it has.
func (ds *Deliveries) connected(ctx context.Context, r *replica.Room, d ordering.DeviceKey) {
	for _, f := range ds.sentIn(r.ID) {
		isSettled := ds.host.Since(f.written) >= DeliveryPeriod && slices.Contains(ds.holders.of(ctx, f.id), d)
		if !isSettled {
			ds.probe(ctx, r, d, f.id, false)
		}
	}
}

// probeUndelivered asks the room's connected peers for the files that count as undelivered.
func (ds *Deliveries) probeUndelivered(ctx context.Context, r *replica.Room) {
	v := r.View()
	for _, f := range ds.undelivered(ctx, v) {
		for _, d := range v.Connected {
			ds.probe(ctx, r, d, f.id, false)
		}
	}
}

// probeIfTracked probes a peer whose copy of a file may have changed. retry is set if the peer is downloading the file.
func (ds *Deliveries) probeIfTracked(r *replica.Room, d ordering.DeviceKey, id files.ID, retry bool) {
	if slices.ContainsFunc(ds.sentIn(r.ID), func(f sentFile) bool { return f.id == id }) {
		ds.probe(context.Background(), r, d, id, retry)
	}
}

func (ds *Deliveries) probe(ctx context.Context, r *replica.Room, d ordering.DeviceKey, id files.ID, retry bool) {
	v := r.View()
	isOver := v.Meta.State == roomview.StateLeft && v.Meta.Reason != roomview.ReasonUntold
	isKnown := ds.holders.hasKept(ctx, id, d)
	if v.Former(ds.host.Device) && v.Member[d] {
		isKnown = ds.handOvers.isConfirmed(r.ID, heldCopy{id, d})
	}
	if v.Keeps(d) && !isOver && !isKnown {
		ds.prober.schedule(d, roomFile{r.ID, id}, retry)
	}
}

func (ds *Deliveries) sentIn(room ordering.RoomID) []sentFile {
	ds.mu.Lock()
	defer ds.mu.Unlock()
	return ds.sent[room]
}

func (ds *Deliveries) allSent() map[ordering.RoomID][]sentFile {
	ds.mu.Lock()
	defer ds.mu.Unlock()
	return maps.Clone(ds.sent)
}

package replica

import (
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"tertulia/chat"
	"tertulia/internal/gctarget"
	"tertulia/node/internal/host"
	"tertulia/node/internal/roomkey"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	core "tertulia/ordering/room"
)

// This file has the methods that other goroutines use to submit work to a room and to query state that is not
// in its published view.

// View returns the room's latest published snapshot, or nil until the room is loaded.
func (r *Room) View() *roomview.View { return r.view.Load() }

// awaitView waits until View shows every write that the room has confirmed. The room confirms a write as soon as it is
// durable, and publishes the view afterwards, but before it takes the next call.
func (r *Room) awaitView(ctx context.Context) {
	_ = r.calls.do(ctx, func() error { return nil }) // the write has succeeded, even if the wait is cut short
}

// Inspect runs f on the room's goroutine and returns its result. f must not modify the core.
func Inspect[T any](ctx context.Context, r *Room, f func(*core.Core) T) (T, error) {
	return ask(ctx, r.calls, func() T { return f(r.core) })
}

// Open loads the room from disk and publishes its view. It does not start the room's goroutine.
func (r *Room) Open(ctx context.Context) error {
	if err := r.load(ctx); err != nil {
		return err
	}
	r.views.publish()
	return nil
}

// loadsAtOnce is the number of rooms that Load reads in parallel. Each may use several of the database's connections.
const loadsAtOnce = 2

// Load reads rooms that were stored before the node restarted, in parallel. The caller must then call Resume for each of them.
func Load(ctx context.Context, rooms []*Room) error {
	if len(rooms) <= fewRooms {
		return loadAll(ctx, rooms)
	}
	return gctarget.WithHeadroom(func() error { return loadAll(ctx, rooms) })
}

func loadAll(ctx context.Context, rooms []*Room) error {
	var loads errgroup.Group // with a context that can be cancelled, each query would start a goroutine
	loads.SetLimit(loadsAtOnce)
	for _, r := range rooms {
		loads.Go(func() error { return r.load(ctx) })
	}
	return loads.Wait()
}

// Resume publishes the first snapshot of a room after Load. It also completes an interrupted Resign.
func (r *Room) Resume() {
	r.firstTurn = make(chan struct{})
	r.finishResign()
	r.separation.Restored()
	r.views.publish()
}

// Start marks the room as started. It returns true on the first call only, and the caller must then run the
// room. If the device is not admitted yet, Start begins sending join requests.
func (r *Room) Start() bool {
	if r.started.Swap(true) {
		return false
	}
	if m := r.View().Meta; m.State == string(chat.Joining) && m.Via == (ordering.DeviceKey{}) {
		r.Host.Go(r.joining.AskToJoin)
	}
	return true
}

// Running reports whether Start has been called.
func (r *Room) Running() bool { return r.started.Load() }

// End stops the room's goroutine and waits for it to exit.
func (r *Room) End(ctx context.Context) error {
	if err := r.calls.post(ctx, func() { r.stop() }); err != nil {
		return err
	}
	<-r.calls.done
	return nil
}

// Refresh republishes the view with people's current display names.
func (r *Room) Refresh(ctx context.Context) error { return r.calls.do(ctx, r.views.ShowTitles) }

// LinesChanged notifies readers that any line of the history may have changed.
func (r *Room) LinesChanged(ctx context.Context) error {
	return r.calls.post(ctx, func() {
		r.lines.changedFrom = chat.BeforeAll
		r.views.publish()
	})
}

// Reconcile signals the room to refresh the set of peers that share it. It never blocks.
func (r *Room) Reconcile() { r.news.addReconcile() }

// Observe passes a peer's health from the failure detector to the room. It never blocks.
func (r *Room) Observe(d ordering.DeviceKey, v core.PeerHealth) {
	r.news.addReport(healthReport{peer: d, health: v})
}

// HealthChanged notifies the room that the disk failed or recovered, or that the node is about to stop. It
// never blocks.
func (r *Room) HealthChanged() {
	r.calls.tryPost(func() { r.core.Health(r.Host.Now(), r.Host.DiskOK(), r.Host.Draining.Load()) })
}

// Woke notifies the room that the machine resumed from sleep. It never blocks.
func (r *Room) Woke() { r.calls.tryPost(func() { r.core.Woke(r.Host.Now()) }) }

// CatchUp returns the subset of peers that this replica has caught up with: it holds every entry that the
// peer held at some moment after since. It queries the remaining peers, so a later call may return them too.
func (r *Room) CatchUp(ctx context.Context, peers []ordering.DeviceKey, since time.Time) ([]ordering.DeviceKey, error) {
	if len(peers) == 0 {
		return nil, nil
	}
	return ask(ctx, r.calls, func() []ordering.DeviceKey {
		return slices.DeleteFunc(slices.Clone(peers), func(d ordering.DeviceKey) bool {
			return r.broken || !r.core.CatchUp(r.Host.Now(), d, since)
		})
	})
}

// RecoverOrder resumes ordering without the voters that are lost (P11).
func (r *Room) RecoverOrder(ctx context.Context) error {
	return r.calls.do(ctx, func() error { return r.core.Recover(r.Host.Now()) })
}

// TryRecover is like RecoverOrder but does not wait for the result. The core refuses if the voters are back.
func (r *Room) TryRecover() { r.calls.tryPost(func() { _ = r.core.Recover(r.Host.Now()) }) }

// RenewSoon asynchronously switches the room to the instance id that is stored for it.
func (r *Room) RenewSoon() {
	r.Host.Go(func(ctx context.Context) { r.calls.post(ctx, r.renew) }) //nolint:errcheck // stopping
}

// AnnounceSelf announces that the node's own person has joined or changed their name, unless the room already
// records that.
func (r *Room) AnnounceSelf(ctx context.Context) error {
	return r.calls.post(ctx, r.outbox.AnnounceSelf)
}

// AnnounceSelfSoon is AnnounceSelf for a caller that cannot wait.
func (r *Room) AnnounceSelfSoon() { r.calls.tryPost(r.outbox.AnnounceSelf) }

// AnnouncePortraits schedules writing the local people's profile pictures that the room lacks.
func (r *Room) AnnouncePortraits(ctx context.Context) error {
	return r.calls.post(ctx, func() { r.lines.portraitsDue = true })
}

// HasOrder reports whether the room uses the given ordering mode or is about to switch to it.
func (r *Room) HasOrder(ctx context.Context, mode ordering.Mode) (bool, error) {
	return ask(ctx, r.calls, func() bool { return r.pending.hasOrder(mode) })
}

// LeaderChanges returns the last changes of leader and epoch.
func (r *Room) LeaderChanges(ctx context.Context) ([]chat.LeaderChange, error) {
	return ask(ctx, r.calls, func() []chat.LeaderChange { return slices.Clone(r.leaderChanges) })
}

// GenesisRun returns the room's genesis run, or an empty run if it is not stored locally.
func (r *Room) GenesisRun(ctx context.Context) (ordering.Run, error) {
	return ask(ctx, r.calls, func() ordering.Run {
		run, _ := r.genesis()
		return run
	})
}

// Origins returns the origin of each chain in the room's graph.
func (r *Room) Origins(ctx context.Context) ([]ordering.Origin, error) {
	return ask(ctx, r.calls, func() []ordering.Origin { return slices.Collect(maps.Keys(r.core.Graph().Have())) })
}

// FirstWrittenMS returns the date of the first entry of d in Unix milliseconds, or 0 if the room has none.
func (r *Room) FirstWrittenMS(ctx context.Context, d ordering.DeviceKey) (wallMS int64, err error) {
	origins, err := r.Origins(ctx)
	if err != nil {
		return 0, err
	}
	for _, origin := range origins {
		if origin.Device != d {
			continue
		}
		first, _, err := r.Host.Store.Entry(ctx, r.ID, ordering.EntryID{Origin: origin, Seq: 1})
		if err != nil {
			return 0, err
		}
		wallMS = min(cmp.Or(wallMS, first.WallMS), first.WallMS)
	}
	return wallMS, nil
}

// Keyring returns the room's keys.
func (r *Room) Keyring() *roomkey.Ring { return &r.keys.Ring }

// SetSettings replaces and persists the room's local settings, which members do not share.
func (r *Room) SetSettings(ctx context.Context, s chat.RoomSettings) error {
	b, err := json.Marshal(s)
	if err != nil {
		return err
	}
	return r.calls.do(ctx, func() error {
		if err := r.Host.Store.Put(ctx, host.SettingRoom+r.ID.String(), b); err != nil {
			return err
		}
		if s.KeepDays != r.settings.KeepDays {
			r.OnDeletion()
		}
		r.settings = s
		r.presence.ResendAll(r.Host.Now())
		r.views.publish()
		return nil
	})
}

// KeepDays returns for how many days this node keeps the room's texts; 0 is for ever.
func (r *Room) KeepDays(ctx context.Context) (int, error) {
	return ask(ctx, r.calls, func() int { return r.settings.KeepDays })
}

// IsArchive reports whether the room was imported.
func (r *Room) IsArchive() bool { return r.View().Meta.State == string(chat.Archived) }

// NewArchive returns a read-only Room for an imported archive. It has a view, but no core or goroutine.
func NewArchive(e *Env, v *roomview.View) *Room {
	r := New(e, v.Meta)
	r.view.Store(v)
	close(r.calls.done) // no goroutine serves the inbox, so calls must not wait
	return r
}

// RefusedInvites returns the invites that were used by newcomers who were refused.
func (r *Room) RefusedInvites(ctx context.Context) ([]ordering.InviteKey, error) {
	return ask(ctx, r.calls, r.requests.refusedBy)
}

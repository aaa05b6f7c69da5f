package replica

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/roomkey"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	core "tertulia/ordering/room"
)

// The calls by which other goroutines hand a room work, and ask what its view does not say.

// View returns what the room has published last. It is nil until the room is loaded.
func (r *shared) View() *roomview.View { return r.view.Load() }

// Inspect returns what f reads from the core. f runs on the room's goroutine, and changes nothing.
func Inspect[T any](ctx context.Context, r *Room, f func(*core.Core) T) (T, error) {
	return ask(ctx, r.shared, func() T { return f(r.core) })
}

// Open reads the room from the disk and publishes its view. The room does not run.
func (r *Room) Open(ctx context.Context) error {
	if err := r.load(ctx); err != nil {
		return err
	}
	r.views.show()
	return nil
}

// Reopen is open for a room that an earlier run has left on the disk.
func (r *Room) Reopen(ctx context.Context) error {
	if err := r.load(ctx); err != nil {
		return err
	}
	r.finishResign()
	r.separation.Restored()
	r.views.show()
	return nil
}

// Start reports whether the room is still to be run: it has one goroutine. A room that waits to be admitted begins to ask.
func (r *Room) Start() bool {
	if r.started.Swap(true) {
		return false
	}
	if m := r.View().Meta; m.State == string(chat.Joining) && m.Via == (ordering.DeviceKey{}) {
		r.Host.Go(r.joining.AskToJoin)
	}
	return true
}

// Running reports whether the room has its goroutine.
func (r *Room) Running() bool { return r.started.Load() }

// End ends the room's goroutine, and waits for that.
func (r *Room) End(ctx context.Context) error {
	if err := r.post(ctx, func() { r.stop() }); err != nil {
		return err
	}
	<-r.done
	return nil
}

// Refresh publishes the view anew, with the titles that people have now.
func (r *Room) Refresh(ctx context.Context) error { return r.do(ctx, r.views.ShowTitles) }

// LinesChanged tells readers that any line may read otherwise.
func (r *Room) LinesChanged(ctx context.Context) error {
	return r.post(ctx, func() {
		r.lines.changedFrom = chat.BeforeAll
		r.views.show()
	})
}

// Reconcile has the room look again at whom it is shared with. It does not wait.
func (r *Room) Reconcile() {
	select {
	case r.again <- struct{}{}:
	default:
	}
}

// Observe tells what the failure detector knows of a peer. It does not wait.
func (r *Room) Observe(d ordering.DeviceKey, v core.Vital) {
	r.hint(func() {
		now := time.Now()
		r.core.Observe(now, d, v)
		r.separation.Heard(now, d, !v.Suspected)
	})
}

// HealthChanged says that the disk has changed, or that the node is about to stop. It does not wait.
func (r *Room) HealthChanged() {
	r.hint(func() { r.core.Health(time.Now(), r.Host.DiskOK(), r.Host.Draining.Load()) })
}

// Woke says that the machine has slept. It does not wait.
func (r *Room) Woke() { r.hint(func() { r.core.Woke(time.Now()) }) }

// CatchUp returns those of some connected peers whose entries are all here, as they held them at some moment after
// since. It asks the others which entries they hold, so a later call may return them too.
func (r *Room) CatchUp(ctx context.Context, peers []ordering.DeviceKey, since time.Time) ([]ordering.DeviceKey, error) {
	if len(peers) == 0 {
		return nil, nil
	}
	return ask(ctx, r.shared, func() []ordering.DeviceKey {
		return slices.DeleteFunc(slices.Clone(peers), func(d ordering.DeviceKey) bool { return r.broken || !r.core.CatchUp(time.Now(), d, since) })
	})
}

// RecoverOrder goes on without the voters that are lost (P11).
func (r *Room) RecoverOrder(ctx context.Context) error {
	return r.do(ctx, func() error { return r.core.Recover(time.Now()) })
}

// TryRecover is RecoverOrder without an answer. The core refuses if the voters are back.
func (r *Room) TryRecover() { r.hint(func() { _ = r.core.Recover(time.Now()) }) }

// RenewSoon has the room go on under the instance that the disk names for it.
func (r *Room) RenewSoon() {
	r.Host.Go(func(ctx context.Context) { r.post(ctx, r.renew) }) //nolint:errcheck // stopping
}

// PresentSelf writes that this node's person has joined or has another name, unless the room knows.
func (r *Room) PresentSelf(ctx context.Context) error { return r.post(ctx, r.outbox.PresentSelf) }

// PresentSelfSoon is PresentSelf for a caller that cannot wait.
func (r *Room) PresentSelfSoon() { r.hint(r.outbox.PresentSelf) }

// PresentPortraits has the room write the profile pictures that it lacks.
func (r *Room) PresentPortraits(ctx context.Context) error {
	return r.post(ctx, func() { r.lines.portraitsDue = true })
}

// HasOrder reports whether the room has an order or is about to get it.
func (r *Room) HasOrder(ctx context.Context, mode ordering.Mode) (bool, error) {
	return ask(ctx, r.shared, func() bool { return r.pending.hasOrder(mode) })
}

// LastTurns returns the last changes of leader and epoch.
func (r *Room) LastTurns(ctx context.Context) ([]chat.Turn, error) {
	return ask(ctx, r.shared, func() []chat.Turn { return slices.Clone(r.turns) })
}

// Founding returns the run with which the room begins; it has no entries if it is not here.
func (r *Room) Founding(ctx context.Context) (ordering.Run, error) {
	return ask(ctx, r.shared, func() ordering.Run {
		run, _ := r.genesis()
		return run
	})
}

// Keyring returns the room's keys.
func (r *Room) Keyring() *roomkey.Ring { return &r.keys.Ring }

// WasDelivered reports whether another member had an own entry when the node last stopped.
func (r *Room) WasDelivered(id ordering.EntryID) bool { return id.Seq <= r.delivered.upTo[id.Origin] }

// SetSettings replaces what this node alone keeps of the room.
func (r *Room) SetSettings(ctx context.Context, s chat.RoomSettings) error {
	b, err := json.Marshal(s)
	if err != nil {
		return err
	}
	return r.do(ctx, func() error {
		if err := r.Host.Store.Put(ctx, host.SettingRoom+r.ID.String(), b); err != nil {
			return err
		}
		if s.KeepDays != r.settings.KeepDays {
			r.OnDeletion()
		}
		r.settings = s
		r.presence.Again(time.Now())
		r.views.show()
		return nil
	})
}

// KeepDays returns for how many days this node keeps the room's texts; 0 is for ever.
func (r *Room) KeepDays(ctx context.Context) (int, error) {
	return ask(ctx, r.shared, func() int { return r.settings.KeepDays })
}

// IsArchive reports whether the room was imported.
func (r *shared) IsArchive() bool { return r.View().Meta.State == string(chat.Archived) }

// NewArchive returns the room of an archive, which has a view and nothing else.
func NewArchive(e *Env, v *roomview.View) *Room {
	r := New(e, v.Meta)
	r.view.Store(v)
	close(r.done) // nobody reads its inbox
	return r
}

// RefusedInvites returns the invites by which a newcomer was refused.
func (r *Room) RefusedInvites(ctx context.Context) ([]ordering.InviteKey, error) {
	return ask(ctx, r.shared, r.requests.refusedBy)
}

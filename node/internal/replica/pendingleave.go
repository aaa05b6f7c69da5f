package replica

import (
	"context"
	"errors"
	"maps"
	"sync/atomic"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
)

// A device cannot always write its Leave entry when the user leaves:
//
//   - The room is being joined, or fetched again after a restore, so the device cannot write.
//   - A restored device has yet to inherit the only vote. A former member gets no entries, so it could not do that later (P14).
//   - The device wrote the entry on the outdated disk, and the rollback has undone it.
//   - The device wrote the entry, but an Admit entry that it did not know of keeps it a member.
//
// The leave is then pending. The device stays a member until it has caught up, and the node leaves the room again.

// leaveKind says whether a leave is pending, and how the room appears until then. Its values are stored.
type leaveKind = uint32

const (
	leaveNone   leaveKind = iota
	leaveHidden           // the user was told that the room is left
	leaveListed           // the user was told that the room will be left
	leaveAgain            // like leaveHidden, and the history has the "left" lines already
)

// pendingLeave remembers, across restarts, that a Leave entry must still be written. It also has the state of
// the steps that follow that entry. Except for confirmed, it is safe for concurrent use.
type pendingLeave struct {
	ID    ordering.RoomID
	store *storage.Store

	kind  atomic.Uint32
	isDue atomic.Bool // the device has caught up; see [Room.TakeDueLeave]

	confirmed  confirmation // see farewell.go; only the room's goroutine may access it
	deleteByMS atomic.Int64 // the deadline of a postponed deletion, or 0; see deletion.go
}

func (p *pendingLeave) setting() string { return host.SettingLeaving + p.ID.String() }

func (p *pendingLeave) exists() bool { return p.kind.Load() != leaveNone }

func (p *pendingLeave) isHidden() bool { return p.kind.Load() == leaveHidden || p.isRepeated() }

func (p *pendingLeave) isRepeated() bool { return p.kind.Load() == leaveAgain }

func (p *pendingLeave) load(ctx context.Context) error {
	stored, err := p.store.Get(ctx, p.setting())
	if len(stored) > 0 {
		p.kind.Store(leaveKind(stored[0]))
	}
	return errors.Join(err, p.loadDeletion(ctx))
}

// commit makes a leave pending, in one transaction with the changes in w. write is the method of the store that applies w.
func (p *pendingLeave) commit(
	ctx context.Context,
	kind leaveKind,
	w *storage.Write,
	write func(context.Context, *storage.Write) error,
) error {
	put := map[string][]byte{p.setting(): {byte(kind)}}
	maps.Copy(put, w.Put)
	w.Put = put
	if err := write(ctx, w); err != nil {
		return err
	}
	p.kind.Store(kind)
	return nil
}

// cancel forgets the pending leave.
func (p *pendingLeave) cancel(ctx context.Context) error {
	if err := p.store.Put(ctx, p.setting(), nil); err != nil {
		return err
	}
	p.kind.Store(leaveNone)
	return nil
}

// finish ends a pending leave, if there is one. It drops the set-aside copies of the room, whose lines would otherwise
// announce the departure again after a later invite.
func (p *pendingLeave) finish(ctx context.Context) error {
	if !p.exists() {
		return nil
	}
	asides, err := p.store.Asides(ctx, p.ID)
	for _, a := range asides {
		err = errors.Join(err, p.store.Drop(ctx, a.ID))
	}
	return errors.Join(err, p.cancel(ctx))
}

// LeaveOnArrival adds a pending leave to w, the first write of a room that the person has left on another device. The
// room stays hidden. If this device was admitted in advance, it joins only to write its Leave entry.
func LeaveOnArrival(w *storage.Write) {
	w.Put = map[string][]byte{host.SettingLeaving + w.Room.String(): {byte(leaveHidden)}}
}

// TakeDueLeave returns true once, when the device has caught up and a pending leave can be carried out.
func (r *Room) TakeDueLeave() bool { return r.leaving.isDue.Swap(false) }

// HasPendingLeave reports whether the user has left the room, and the Leave entry has yet to be written.
func (r *Room) HasPendingLeave() bool { return r.leaving.exists() }

// CancelPendingLeave keeps this device in a room that the user has left, if the Leave entry has yet to be written. It
// also cancels a postponed deletion.
func (r *Room) CancelPendingLeave(ctx context.Context) error {
	if err := r.cancelDeletion(ctx); err != nil || !r.leaving.exists() {
		return err
	}
	return r.calls.do(ctx, func() error {
		defer r.views.publish()
		defer r.outbox.AnnounceSelf() // a device that had withdrawn has not done that yet
		return r.leaving.cancel(ctx)
	})
}

// isRefetching reports whether the room is being fetched again after a rollback.
func (r *Room) isRefetching(ctx context.Context) bool {
	asides, _ := r.Host.Store.Asides(ctx, r.ID) // none after an error
	return len(asides) > 0 && r.View().Meta.State == string(chat.Joining)
}

// leaveAfterRefetch makes the node leave the room once it is fetched, and returns an error that says so.
func (r *Room) leaveAfterRefetch(ctx context.Context) error {
	if err := r.leaving.commit(ctx, leaveListed, &storage.Write{Room: r.ID}, r.Host.Store.Commit); err != nil {
		return err
	}
	return chat.Errorf(chat.CodeBusy,
		"%s is being downloaded again after a restore. "+
			"You will leave it when the download is complete.", r.View().Meta.Name).
		WithHint("To leave immediately, repeat the action. You will then still appear in the others' member list.")
}

// mustDelayLeave reports whether this device has yet to inherit the only vote. The room is then marked as left, without
// a Leave entry, until [Room.resumeLeave].
func (r *Room) mustDelayLeave() bool {
	v := r.View()
	othersNeedVote := v.Inside() && v.Order.Inheriting && len(v.Member) > 1
	wasDelayedAlready := len(v.Connected) > 0 && r.leaving.exists()
	return othersNeedVote && !wasDelayedAlready
}

// resumeLeave makes a leave pending once a peer is connected, if the room is left and this device is still a member.
func (r *Room) resumeLeave() {
	if r.meta.State != roomview.StateLeft || len(r.peers) == 0 || !r.isMember() {
		return
	}
	kind := leaveHidden
	if !r.isUntold() {
		if !r.hasUnwantedAdmission() {
			return
		}
		kind = leaveAgain
	}
	meta := r.meta
	meta.State, meta.Reason = string(chat.Joined), ""
	w := &storage.Write{Room: r.ID, Meta: &meta}
	if err := r.leaving.commit(r.ctx, kind, w, r.Host.Store.Commit); err != nil {
		r.Log.Warn("could not go on leaving the room", "err", err) // the next flush tries again
		return
	}
	r.meta = meta
	r.orphans.salvage()
}

// hasUnwantedAdmission reports whether an Admit entry keeps this device in a group that it has left, although the person
// has not returned. A linked device that has returned admits this one, which then joins.
func (r *Room) hasUnwantedAdmission() bool {
	g := r.core.Graph()
	if r.meta.Reason != "" || r.View().Private() || !g.EverWent(r.device) {
		return false
	}
	admit, _, err := r.Host.Store.Entry(r.ctx, r.ID, g.NewestAdmission(r.device).EntryID)
	if err != nil { // the next flush tries again
		return false
	}
	return !r.People.Linked.IsReturn(admit)
}

// leftOnCopy reports whether this device has written its Leave entry on a restored disk, and no member has it.
func (r *Room) leftOnCopy() bool {
	if r.Host.Mailbox {
		return false
	}
	hasLeft := r.core.Graph().EverWent(r.Host.Device) && !r.isMember() && !r.isRemoved()
	isUntold := r.meta.State == string(chat.Joined) || r.isUntold()
	return hasLeft && isUntold && r.IsHeir(r.ctx)
}

package replica

import (
	"context"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
)

// Resign writes a Leave entry, if this device is a member, and marks the room as left.
func (r *Room) Resign(ctx context.Context) error {
	if r.mustDelayLeave(ctx) {
		return r.GiveUp(ctx, roomview.ReasonUntold)
	}
	if r.isRefetching(ctx) && !r.orphans.isLeaving(ctx) {
		return r.leaveAfterRefetch(ctx)
	}
	inside := r.View().Inside()
	self := r.View().Origin
	reason := ""
	if inside {
		defer r.endHandOver(ctx)
		v := r.View()
		alone := len(v.Connected) == 0 && len(v.Member) == 1 // no other member can take over voting
		// Linked devices leave too, so they may not pass on the news.
		isWitness := func(d ordering.DeviceKey) bool { return !r.IsOwnDevice(d) || !v.HasAudience() }
		if !slices.ContainsFunc(v.Connected, isWitness) && len(v.Member) > 1 {
			reason = roomview.ReasonUntold
		}
		if err := r.handOver(ctx, func() bool { return r.core.MayLeave() }); err != nil {
			return err
		}
		if err := r.WriteAndWait(ctx, append(r.outbox.leftLines(), PlainEntry(ordering.KindLeave, nil, nil))...); err != nil {
			return err
		}
		if err := r.handOver(ctx, func() bool { return alone || !r.core.HasSeat(r.Host.Device) }); err != nil {
			return err
		}
	}
	return r.calls.do(ctx, func() error {
		if r.self != self && r.orphans.isLeaving(ctx) {
			return nil // a rollback has undone the entry; see TakeUndoneLeave
		}
		if err := r.orphans.forgetLeaving(ctx); err != nil {
			return err
		}
		r.meta.State, r.meta.Invite, r.meta.Reason = roomview.StateLeft, "", reason
		err := r.saveMeta()
		r.views.publish()
		return err
	})
}

// isRefetching reports whether the room is being fetched again after a rollback. The device is a member then, but
// cannot write.
func (r *Room) isRefetching(ctx context.Context) bool {
	asides, _ := r.Host.Store.Asides(ctx, r.ID) // none after an error
	return len(asides) > 0 && r.View().Meta.State == string(chat.Joining)
}

// leaveAfterRefetch makes the node leave the room once it is fetched, and returns an error that says so.
func (r *Room) leaveAfterRefetch(ctx context.Context) error {
	if err := r.Host.Store.Put(ctx, host.SettingLeaving+r.ID.String(), []byte{1}); err != nil {
		return err
	}
	return chat.Errorf(chat.CodeBusy, "%s is being fetched again after a restore. You will leave it when that is done.", r.View().Meta.Name).
		WithHint("To stop at once, leave it again. The members then go on listing you.")
}

// mustDelayLeave reports whether this device has yet to inherit the only vote. A former member gets no entries, so it
// could not do that any more (P14). The room then only seems to be left until [Room.resumeDelayedLeave].
func (r *Room) mustDelayLeave(ctx context.Context) bool {
	v := r.View()
	othersNeedVote := v.Inside() && v.Order.Inheriting && len(v.Member) > 1
	wasDelayedAlready := len(v.Connected) > 0 && r.orphans.isLeaving(ctx)
	return othersNeedVote && !wasDelayedAlready
}

// resumeDelayedLeave reopens a room whose Leave entry was delayed, once a peer is connected. The node then leaves it
// again; see [Room.TakeUndoneLeave].
func (r *Room) resumeDelayedLeave() {
	if r.meta.Reason != roomview.ReasonUntold || len(r.peers) == 0 || !r.isMember() {
		return
	}
	meta := r.meta
	meta.State, meta.Reason = string(chat.Joined), ""
	put := map[string][]byte{host.SettingLeaving + r.ID.String(): {1}}
	if err := r.Host.Store.Commit(r.ctx, &storage.Write{Room: r.ID, Meta: &meta, Put: put}); err != nil {
		r.Log.Warn("could not go on leaving the room", "err", err) // the next flush tries again
		return
	}
	r.meta = meta
	r.orphans.salvage()
}

// learnDeparture marks the room as left if e is a Leave entry that this device wrote after its backup, and reports
// whether it did. If a member shares the room, the device may have returned since, and fetches the missing entries.
func (r *Room) learnDeparture(e *ordering.Entry) bool {
	isOwnLeave := e.Kind == ordering.KindLeave && e.Room == r.ID && e.Origin.Device == r.Host.Device
	if !isOwnLeave || r.meta.State != string(chat.Joined) || len(r.peers) > 0 || r.core.Graph().HoldsRef(e.Ref()) {
		return false
	}
	r.meta.State, r.meta.Invite, r.meta.Reason = roomview.StateLeft, "", ""
	if err := r.saveMeta(); err != nil { // a member sends the entry again after the next start
		r.Log.Warn("could not store that this device has left", "err", err)
	}
	r.Log.Info("this device left the room after its backup was made")
	r.views.publish()
	r.Siblings.MembersChanged()
	return true
}

// MarkTold records that a member has learnt that this device has left.
func (r *Room) MarkTold(ctx context.Context) error {
	return r.calls.do(ctx, func() error {
		if r.meta.Reason != roomview.ReasonUntold {
			return nil
		}
		r.meta.Reason = ""
		defer r.views.publish()
		return r.saveMeta()
	})
}

// finishResign marks the room as left if the node stopped during Resign, after it had written the Leave entry.
func (r *Room) finishResign() {
	g := r.core.Graph()
	if r.meta.State != string(chat.Joined) || r.Host.Mailbox || !g.EverWent(r.Host.Device) || r.keepsRoom() || r.isRemoved() {
		return
	}
	r.meta.State, r.meta.Invite, r.meta.Reason = roomview.StateLeft, "", ""
	if g.MemberCount() > 0 { // it is unknown whether a member received the entry
		r.meta.Reason = roomview.ReasonUntold
	}
	if err := r.saveMeta(); err != nil { // the next start tries again
		r.Log.Warn("could not store that this device has left", "err", err)
	}
}

// GiveUp marks the room as left for the given reason, without notifying any member.
func (r *Room) GiveUp(ctx context.Context, reason string) error {
	return r.calls.do(ctx, func() error {
		r.meta.State, r.meta.Reason = roomview.StateLeft, reason
		return r.saveMeta()
	})
}

// handOver marks this replica as draining, so that others take over its roles as leader and voter. It waits
// until done returns true, or at most [Room.handoverTimeout]; the timeout is not an error.
func (r *Room) handOver(ctx context.Context, done func() bool) error {
	ticker := time.NewTicker(handoverPollInterval)
	defer ticker.Stop()
	began := r.Host.Now()
	for {
		ok, err := ask(ctx, r.calls, func() bool {
			if r.meta.State == string(chat.Joining) { // a rollback has replaced the core
				return true
			}
			r.core.Health(r.Host.Now(), r.Host.DiskOK(), true)
			return done() || r.Host.Since(began) > r.handoverTimeout()
		})
		if err != nil || ok {
			return err
		}
		select {
		case <-ticker.C:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// endHandOver ends the draining that [Room.handOver] began. A former member that still has a vote must be able to win
// an election, because it may have the only complete log (B13).
func (r *Room) endHandOver(ctx context.Context) {
	r.calls.post(ctx, func() { //nolint:errcheck // stopping
		r.core.Health(r.Host.Now(), r.Host.DiskOK(), r.Host.Draining.Load())
	})
}

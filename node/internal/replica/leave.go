package replica

import (
	"context"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// Resign writes a Leave entry, if this device is a member, and marks the room as left.
func (r *Room) Resign(ctx context.Context) error {
	if r.mustDelayLeave() {
		return r.GiveUp(ctx, roomview.ReasonUntold)
	}
	if r.isRefetching(ctx) && !r.leaving.exists() {
		return r.leaveAfterRefetch(ctx)
	}
	if r.mustWithdraw() {
		return r.withdraw(ctx)
	}
	inside := r.View().Inside()
	self := r.View().Origin
	if inside {
		defer r.endHandOver(ctx)
		v := r.View()
		alone := len(v.Connected) == 0 // no other member can take over voting
		if err := r.handOver(ctx, func() bool { return r.core.MayLeave() }); err != nil {
			return err
		}
		if err := r.calls.post(ctx, r.presence.signOwnMarks); err != nil {
			return err
		}
		var entries []*PendingEntry
		if !r.leaving.isRepeated() {
			entries = r.outbox.leftLines()
		}
		entries = append(entries, PlainEntry(ordering.KindLeave, nil, nil))
		if err := r.WriteAndWait(ctx, entries...); err != nil {
			return err
		}
		isDone := func() bool {
			awaitsConfirmation := slices.ContainsFunc(v.Connected, r.isWitness) && !r.isLeaveConfirmed()
			return alone || !r.core.HasSeat(r.Host.Device) && !awaitsConfirmation
		}
		if err := r.handOver(ctx, isDone); err != nil {
			return err
		}
	}
	return r.calls.do(ctx, func() error {
		if r.self != self && r.leaving.exists() {
			return nil // a rollback has undone the entry; see pendingleave.go
		}
		if err := r.leaving.finish(ctx); err != nil {
			return err
		}
		// The graph decides whether the members must still be told. The user may have left earlier, asked to join again,
		// and now cancelled that request, so this call need not have written the Leave entry.
		reason := ""
		if _, hasLeft := r.core.Graph().Departure(r.device); hasLeft && !r.isFarewellOver() {
			reason = roomview.ReasonUntold
		}
		r.markLeft(reason)
		err := r.saveMeta()
		r.views.publish()
		return err
	})
}

// markLeft sets the room's state to left and discards its invite. The caller saves the change.
func (r *Room) markLeft(reason string) {
	r.meta.State = roomview.StateLeft
	r.meta.Invite = ""
	r.meta.Reason = reason
}

// finishResign marks the room as left if the node stopped during Resign, after it had written the Leave entry.
func (r *Room) finishResign() {
	g := r.core.Graph()
	if r.meta.State != string(chat.Joined) || r.Host.Mailbox {
		return
	}
	hasLeft := g.EverWent(r.Host.Device) && !r.keepsRoom() && !r.isRemoved()
	if !hasLeft {
		return
	}
	r.markLeft("")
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
		defer r.views.publish()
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

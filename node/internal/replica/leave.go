package replica

import (
	"context"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/people"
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

// learnDeparture marks the room as left if e is a Leave entry that this device wrote after its backup, and reports
// whether it did. If a member shares the room, the device may have returned since, and fetches the missing entries.
func (r *Room) learnDeparture(e *ordering.Entry) bool {
	isOwnLeave := e.Kind == ordering.KindLeave && e.Room == r.ID && e.Origin.Device == r.Host.Device
	if !isOwnLeave || r.meta.State != string(chat.Joined) {
		return false
	}
	if len(r.peers) > 0 || r.core.Graph().HoldsRef(e.Ref()) {
		return false
	}
	ended := r.joining.endedMembership(r.ctx)
	wasAdmittedAgain := r.core.Graph().NewestAdmission(r.device).Hash != ended.admit
	if e.Hash() == ended.leave && wasAdmittedAgain {
		return false
	}
	r.followOldLeave(e)
	return true
}

// checkFetchedLeave marks the room as left if a restored device has fetched a Leave entry of its old instance. While a
// member shares the room, a later admission may still arrive.
func (r *Room) checkFetchedLeave() {
	leave, hasLeft := r.core.Graph().Departure(r.device)
	if !hasLeft || leave.Origin == r.self || len(r.peers) > 0 {
		return
	}
	if r.meta.State != string(chat.Joined) || r.keepsRoom() || r.isRemoved() {
		return
	}
	if e, _, err := r.Host.Store.Entry(r.ctx, r.ID, leave.EntryID); err == nil { // the next flush tries again
		r.followOldLeave(e)
	}
}

// followOldLeave marks the room as left by an entry that this device wrote after its backup. If the person has joined
// again since then, the reason makes this device ask a linked one for an invite.
func (r *Room) followOldLeave(leave *ordering.Entry) {
	reason := ""
	choice := r.People.Linked.Book()[people.ChoiceOf(people.ChoiceRoom, r.ID)]
	if choice.Value == people.Chosen && choice.At > leave.WallMS {
		reason = string(chat.WaitInvite)
	}
	r.markLeft(reason)
	if err := r.saveMeta(); err != nil { // the device finds the entry again after the next start
		r.Log.Warn("could not store that this device has left", "err", err)
	}
	r.Log.Info("this device left the room after its backup was made")
	r.views.publish()
	r.Siblings.MembersChanged()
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

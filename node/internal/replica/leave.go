package replica

import (
	"context"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// Resign writes that this device leaves, if it is a member, and marks the room as left.
func (r *Room) Resign(ctx context.Context) error {
	inside := r.View().Inside()
	reason := ""
	if inside {
		v := r.View()
		alone := len(v.Connected) == 0 && len(v.Member) == 1 // nobody can take over the seat
		if len(v.Connected) == 0 && len(v.Member) > 1 {
			reason = roomview.ReasonUntold
		}
		if err := r.handOver(ctx, func() bool { return r.core.MayLeave() }); err != nil {
			return err
		}
		if err := r.SayAndWait(ctx, append(r.outbox.farewells(), Act(ordering.KindLeave, nil, nil))...); err != nil {
			return err
		}
		if err := r.handOver(ctx, func() bool { return alone || !r.core.HasSeat(r.Host.Device) }); err != nil {
			return err
		}
	}
	return r.do(ctx, func() error {
		r.meta.State, r.meta.Invite, r.meta.Reason = roomview.StateLeft, "", reason
		err := r.saveMeta()
		r.views.show()
		return err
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

// GiveUp marks the room as left for a reason, and tells no member.
func (r *Room) GiveUp(ctx context.Context, reason string) error {
	return r.do(ctx, func() error {
		r.meta.State, r.meta.Reason = roomview.StateLeft, reason
		return r.saveMeta()
	})
}

// handOver lets others take over what this device does for the order of the room,
// until done says so or HandoverWait is over: then they must go on without it.
func (r *Room) handOver(ctx context.Context, done func() bool) error {
	ticker := time.NewTicker(handoverLook)
	defer ticker.Stop()
	until := time.Now().Add(HandoverWait)
	for {
		ok, err := ask(ctx, r.shared, func() bool {
			r.core.Health(time.Now(), r.Host.DiskOK(), true)
			return done()
		})
		if err != nil || ok || time.Now().After(until) {
			return err
		}
		select {
		case <-ticker.C:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

package node

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	core "tertulia/ordering/room"
)

// Polling interval and timeout of RecoverRoom.
const (
	recoverPollInterval = 200 * time.Millisecond
	recoverTimeout      = 30 * time.Second
)

// leaveAgainAfter is the time for a refetched room to learn its voters, and to pass on what only this device has.
const leaveAgainAfter = 10 * time.Second

// RecoverRoom resumes ordering without voters that are permanently lost, or ends a split of the order (P11). Only
// the room's creator, or an administrator who took its votes back, may call it. It returns when messages can become final again.
func (n *Node) RecoverRoom(ctx context.Context, ref string) error {
	r, err := n.rooms.FindOpen(ctx, ref)
	if err != nil {
		return err
	}
	return n.recoverOrder(ctx, r)
}

func (n *Node) recoverOrder(ctx context.Context, r *replica.Room) error {
	v := r.View()
	err := r.RecoverOrder(ctx)
	switch {
	case errors.Is(err, core.ErrNotCreator):
		return cmp.Or(v.RequireCreator("continue without the missing members"), err)
	case errors.Is(err, core.ErrNotLost):
		return chat.Errorf(chat.CodeInvalid,
			"%s does not need recovery: enough members can be reached to make messages final.",
			v.Meta.Name)
	case err != nil:
		return err
	}
	r.Log.Info("going on without the voters that are lost", "voters", v.NamesOf(v.Order.WaitingFor))
	until := time.Now().Add(recoverTimeout)
	for time.Now().Before(until) {
		done, err := replica.Inspect(ctx, r, func(c *core.Core) bool {
			o := c.Order()
			otherVoterLeads := o.Leader != n.host.Opened && slices.Contains(o.Voters, o.Leader)
			votersAreBack := otherVoterLeads && c.Graph().IsMember(o.Leader.Device)
			hasLeader := o.Leading || votersAreBack
			return hasLeader && !o.Split && len(o.Lost) == 0
		})
		if err != nil || done {
			return err
		}
		select {
		case <-time.After(recoverPollInterval):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return chat.Errorf(chat.CodeBusy, "%s is still downloading messages from other members.", v.Meta.Name).
		WithHint("Try again in a minute.")
}

// repeatUndoneLeaves leaves the rooms again that the user had left before a restored backup was found to be outdated.
func (n *Node) repeatUndoneLeaves() {
	for _, r := range n.rooms.All() {
		if r.TakeDueLeave() {
			n.host.Go(func(ctx context.Context) { n.leaveAgain(ctx, r) })
		}
	}
}

// leaveAgain leaves a room. If the creator's old instance has the only vote, it recovers the room first, because
// nobody could do that afterwards.
func (n *Node) leaveAgain(ctx context.Context, r *replica.Room) {
	delay := leaveAgainAfter
	if withdrawn, _ := n.host.Store.Get(ctx, host.SettingWithdrawn+r.ID.String()); withdrawn != nil {
		delay = 0 // the device has written nothing, and is listed as a member until it leaves
	}
	select {
	case <-time.After(delay):
	case <-ctx.Done():
		return
	}
	if !r.HasPendingLeave() { // the user has joined again
		return
	}
	if n.devices.HasReturnedElsewhere(ctx, r) {
		if err := r.CancelPendingLeave(ctx); err != nil && ctx.Err() == nil {
			r.Log.Warn("could not stay in a room to which a linked device has returned", "err", err)
		}
		return
	}
	if voters := r.View().Order.Voters; len(voters) == 1 && voters[0].Device == n.host.Device {
		if err := n.recoverOrder(ctx, r); err != nil {
			r.Log.Debug("did not recover the room before leaving", "err", err)
		}
	}
	if err := n.leave(r); err != nil && ctx.Err() == nil {
		r.Log.Warn("could not leave the room again after a restore", "err", err)
	}
}

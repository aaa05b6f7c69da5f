package node

import (
	"context"
	"errors"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/ordering/dag"
	core "tertulia/ordering/room"
)

// Waits of a recovery.
const (
	recoverLook = 200 * time.Millisecond
	recoverMost = 30 * time.Second
)

// RecoverRoom lets the creator of a room go on without the members whose computers vote and are lost for
// good (P11). It returns when messages can become final again.
func (n *Node) RecoverRoom(ctx context.Context, ref string) error {
	r, err := n.findOpen(ctx, ref)
	if err != nil {
		return err
	}
	v := r.view.Load()
	if err := n.creatorAlone(v, "go on without the others"); err != nil {
		return err
	}
	err = r.do(ctx, func() error { return r.core.Recover(time.Now()) })
	switch {
	case errors.Is(err, core.ErrNotLost):
		return chat.Errorf(chat.CodeInvalid, "%s does not need this: enough members can be reached to make messages final.", v.meta.Name)
	case err != nil:
		return err
	}
	r.log.Info("going on without the voters that are lost", "voters", v.namesOf(v.order.WaitingFor))
	until := time.Now().Add(recoverMost)
	for time.Now().Before(until) {
		done, err := ask(ctx, r.shared, func() bool {
			o := r.core.Order()
			return o.Leading || o.Leader != n.id.origin && slices.Contains(o.Voters, o.Leader) && r.core.Graph().IsMember(o.Leader.Device) // or they are back
		})
		if err != nil || done {
			return err
		}
		select {
		case <-time.After(recoverLook):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return chat.Errorf(chat.CodeBusy, "%s still fetches what other members have.", v.meta.Name).WithHint("Try again in a minute.")
}

// creatorAlone returns an error unless this device made the room, or has taken the place of that one.
func (n *Node) creatorAlone(v *roomView, act string) error {
	made := slices.IndexFunc(v.members, func(m dag.Member) bool { return m.Device == v.founder })
	switch {
	case made < 0:
		return chat.Errorf(chat.CodeBusy, "%s is still being joined.", v.meta.Name).WithHint("Wait until its history is here.")
	case v.members[made].Device != n.id.origin.Device:
		return chat.Errorf(chat.CodeForbidden, "Only the member that made %s can %s.", v.meta.Name, act).
			WithHint("That is %s.", v.titleOf(v.members[made].Device))
	}
	return nil
}

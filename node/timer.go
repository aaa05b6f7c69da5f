package node

import (
	"context"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/ordering"
)

var _ chat.Timers = (*Node)(nil)

// SetTimer implements chat.Timers.
func (n *Node) SetTimer(ctx context.Context, ref string, d time.Duration) error {
	if !host.IsOwner(ctx) {
		return host.ErrPhone
	}
	if err := chat.CheckTimer(d); err != nil {
		return err
	}
	r, err := n.rooms.FindOpen(ctx, ref)
	if err != nil {
		return err
	}
	v := r.View()
	if v.Private() {
		err = v.MayTalk()
	} else {
		err = v.RequireAdmin("change its rules")
	}
	if err != nil || v.Timer == d && !n.mayLackOwnChanges(r) {
		return err
	}
	s, err := r.AdminEntry(ctx, ordering.Decision{Deed: ordering.SetTimer, Seconds: uint32(d / time.Second)}, 0, nil)
	if err != nil {
		return err
	}
	return r.WriteAndWait(ctx, s)
}

// IgnoringTimer implements chat.Timers.
func (n *Node) IgnoringTimer(ctx context.Context, ref string) (names []string, err error) {
	r, err := n.rooms.Find(ctx, ref)
	if err != nil {
		return nil, err
	}
	v := r.View()
	for d := range v.Member {
		if d != n.host.Device && n.host.Net.LacksTimers(d) {
			names = append(names, v.TitleOf(d))
		}
	}
	slices.Sort(names)
	return slices.Compact(names), nil
}

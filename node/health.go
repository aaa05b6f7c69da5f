package node

import (
	"context"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	core "tertulia/ordering/room"
)

// The clocks are compared about once a second. If the wall clock jumps by more than sleepJump relative to the
// monotonic clock, the machine is assumed to have slept (B10).
const (
	sleepCheckInterval = time.Second
	sleepJump          = 2 * time.Second
)

// watchClocks runs the periodic health checks. It notifies the rooms and the network after the machine has
// slept, and when the disk is stable again after a failure. It also detects stalled rooms.
func (n *Node) watchClocks(ctx context.Context) error {
	last := n.host.Now()
	leaving := farewells{}
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(n.host.Net.UntilBeat(sleepCheckInterval)):
		}
		now := n.host.Now()
		if n.host.Steady(time.Now()) {
			n.rooms.BroadcastHealth()
		}
		if wall := now.Round(0).Sub(last.Round(0)); (wall - now.Sub(last)).Abs() > sleepJump {
			n.host.Log.Info("the machine slept or its clock was set", "wall", wall, "monotonic", now.Sub(last))
			for _, r := range n.rooms.All() {
				r.Woke()
			}
		}
		if now.Round(0).Sub(last.Round(0)) > sleepCheckInterval+sleepJump { // also true if only this process was suspended
			n.host.Net.Woke()
			n.reporter.Stalls.Reset()
			n.reporter.Outages.Reset()
		}
		n.reporter.Outages.Check(now, n.host, n.rooms.All())
		stallsChanged := n.reporter.Stalls.Check(now, n.rooms.All())
		cutOffsChanged := n.reporter.CheckCutOffs(now)
		if stallsChanged || cutOffsChanged {
			n.host.Notify(chat.Changes{Node: true})
		}
		n.repeatUndoneLeaves()
		n.checkFarewells(leaving)
		last = now
	}
}

// Check is a health check: it returns nil if every room responds and a test write succeeds. The error has
// chat.CodeDisk if the write fails, and is ctx's error if something hangs.
func (n *Node) Check(ctx context.Context) error {
	if n.host.Draining.Load() {
		return host.ErrStopping
	}
	for _, r := range n.rooms.All() {
		if _, err := replica.Inspect(ctx, r, (*core.Core).Fetching); err != nil {
			return err
		}
	}
	if n.host.DiskFails() {
		return n.host.DiskError()
	}
	return n.host.Store.Put(ctx, host.SettingChecked, []byte(n.host.Now().Format(time.RFC3339)))
}

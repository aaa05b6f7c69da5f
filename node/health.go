package node

import (
	"context"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	core "tertulia/ordering/room"
)

// The intervals of the periodic checks. An idle node checks less often, because waking up is most of its work.
const (
	checkInterval     = time.Second
	idleCheckInterval = 5 * time.Second
)

// If the wall clock jumps by more than sleepJump relative to the monotonic clock, the machine is assumed to have
// slept (B10).
const sleepJump = 2 * time.Second

// watchClocks runs the periodic health checks. It notifies the rooms and the network after the machine has
// slept, and when the disk is stable again after a failure. It also detects stalled rooms.
func (n *Node) watchClocks(ctx context.Context) error {
	last := n.host.Now()
	changes := n.host.Changes(ctx)
	isIdle := false
	for {
		interval := checkInterval
		var endsIdle <-chan chat.Changes
		if isIdle {
			interval, endsIdle = idleCheckInterval, changes
		}
		changed := false
		select {
		case <-ctx.Done():
			return nil
		case <-endsIdle:
			changed = true
		case <-time.After(n.host.Net.UntilBeat(interval)):
		}
		select {
		case <-changes:
			changed = true
		default:
		}
		now := n.host.Now()
		n.checkSleep(last, now, interval)
		n.checkRooms(now)
		isIdle = !changed && !n.awaitsTimeout()
		last = now
	}
}

// checkSleep handles a sleep or a change of the date since the last check, which was due at most interval before now.
func (n *Node) checkSleep(last, now time.Time, interval time.Duration) {
	wall, monotonic := now.Round(0).Sub(last.Round(0)), now.Sub(last)
	jump := wall - monotonic
	if jump.Abs() > sleepJump {
		n.host.Log.Info("the machine slept or its clock was set", "wall", wall, "monotonic", monotonic)
		for _, r := range n.rooms.All() {
			r.Woke()
		}
	}
	isOverdue := wall > interval+sleepJump // also true if only this process was suspended
	if isOverdue || jump > sleepJump {
		n.host.Net.Woke()
		n.reporter.Stalls.Reset()
		n.reporter.Outages.Reset()
	}
}

// checkRooms acts on the conditions that have lasted long enough.
func (n *Node) checkRooms(now time.Time) {
	if n.host.Steady(time.Now()) {
		n.rooms.BroadcastHealth()
	}
	rooms := n.rooms.All()
	n.reporter.Outages.Check(now, n.host, rooms)
	stallsChanged := n.reporter.Stalls.Check(now, rooms)
	cutOffsChanged := n.reporter.CheckCutOffs(now)
	if stallsChanged || cutOffsChanged {
		n.host.Notify(chat.Changes{Node: true})
	}
	n.repeatUndoneLeaves()
	n.startDueDeletions()
}

// awaitsTimeout reports whether checkRooms is timing a condition on which it has not acted yet.
func (n *Node) awaitsTimeout() bool {
	return n.host.DiskIsRecovering() || n.reporter.AwaitsTimeout()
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

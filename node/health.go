package node

import (
	"context"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	core "tertulia/ordering/room"
)

// The jump of the wall clock against the monotonic one by which a sleep of the
// machine is known (B10).
const (
	sleepLook = time.Second
	sleepJump = 2 * time.Second
)

// watchClocks tells the rooms and the network when the machine slept, and the rooms when the disk is steady. It
// also looks for rooms that stand still.
func (n *Node) watchClocks(ctx context.Context) error {
	last := time.Now()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(n.host.Net.UntilBeat(sleepLook)):
		}
		now := time.Now()
		if n.host.Steady(now) {
			n.rooms.TellHealth()
		}
		if wall := now.Round(0).Sub(last.Round(0)); (wall - now.Sub(last)).Abs() > sleepJump {
			n.host.Log.Info("the machine slept or its clock was set", "wall", wall, "monotonic", now.Sub(last))
			for _, r := range n.rooms.All() {
				r.Woke()
			}
		}
		if now.Round(0).Sub(last.Round(0)) > sleepLook+sleepJump { // also if only the program was stopped
			n.host.Net.Woke()
			n.reporter.Stalls.Forget()
			n.reporter.Outages.Forget()
		}
		n.reporter.Outages.Look(now, n.host, n.rooms.All())
		if n.reporter.Stalls.Look(now, n.rooms.All()) {
			n.host.Notify(chat.Changes{Node: true})
		}
		last = now
	}
}

// Check returns nil if every room answers and the disk has taken a write just now. The error
// has chat.CodeDisk if the disk refuses, and is that of ctx if something hangs.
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
	return n.host.Store.Put(ctx, host.SettingChecked, []byte(time.Now().Format(time.RFC3339)))
}

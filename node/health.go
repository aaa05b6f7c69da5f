package node

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"tertulia/chat"
)

// diskHealth says whether the disk takes writes.
type diskHealth struct {
	diskState atomic.Pointer[chat.Error] // nil: it does
	mended    atomic.Pointer[time.Time]  // since when it does again; nil: it is steady, or takes none
}

// setDisk notes whether the disk takes writes; nil means that it does.
func (n *Node) setDisk(err error) {
	defer n.notify(chat.Changes{Node: true})
	defer n.tellHealth()
	if err == nil {
		if now := time.Now(); n.diskState.Swap(nil) != nil {
			n.mended.Store(&now)
		}
		return
	}
	n.mended.Store(nil)
	e, ok := errors.AsType[*chat.Error](err)
	if !ok {
		e = &chat.Error{Code: chat.CodeDisk, Message: "The disk takes no writes", Hint: "Free some space or check the disk; the node goes on by itself.", Err: err}
	}
	n.diskState.Store(e)
}

// diskSteady is how long a disk that failed must have taken writes before peers and
// rooms are told so: one at the edge would else change who leads with every try. People
// may write at once.
const diskSteady = 3 * time.Second

// diskOK is disk_ok of B1.
func (h *diskHealth) diskOK() bool { return h.diskState.Load() == nil && h.mended.Load() == nil }

// steady reports, once, that the disk has become steady.
func (h *diskHealth) steady(now time.Time) bool {
	since := h.mended.Load()
	return since != nil && now.Sub(*since) >= diskSteady && h.mended.CompareAndSwap(since, nil)
}

// tellHealth tells peers and rooms whether this node can lead.
func (n *Node) tellHealth() {
	n.net.SetHealth(n.diskOK(), n.draining.Load())
	for _, r := range n.all() {
		r.hint(func() { r.core.Health(time.Now(), n.diskOK(), n.draining.Load()) })
	}
}

// The jump of the wall clock against the monotonic one by which a sleep of the
// machine is known (B10).
const (
	sleepLook = time.Second
	sleepJump = 2 * time.Second
)

// watchClocks tells the rooms and the network when the machine slept, and the rooms when the disk is steady. It
// also looks for rooms that stand still.
func (n *Node) watchClocks(ctx context.Context) error {
	ticker := time.NewTicker(sleepLook)
	defer ticker.Stop()
	last := time.Now()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-ticker.C:
		}
		now := time.Now()
		if n.steady(now) {
			n.tellHealth()
		}
		if wall := now.Round(0).Sub(last.Round(0)); (wall - now.Sub(last)).Abs() > sleepJump {
			n.log.Info("the machine slept or its clock was set", "wall", wall, "monotonic", now.Sub(last))
			for _, r := range n.all() {
				r.hint(func() { r.core.Woke(time.Now()) })
			}
		}
		if now.Round(0).Sub(last.Round(0)) > sleepLook+sleepJump { // also if only the program was stopped
			n.net.Woke()
			n.stalls.forget()
		}
		if n.stalls.look(now, n.all()) {
			n.notify(chat.Changes{Node: true})
		}
		last = now
	}
}

// Check returns nil if every room answers and the disk has taken a write just now. The error
// has chat.CodeDisk if the disk refuses, and is that of ctx if something hangs.
func (n *Node) Check(ctx context.Context) error {
	if n.draining.Load() {
		return errStopping
	}
	for _, r := range n.all() {
		if err := r.do(ctx, func() error { return nil }); err != nil {
			return err
		}
	}
	if n.diskState.Load() != nil {
		return n.diskError()
	}
	return n.store.Put(ctx, settingChecked, []byte(time.Now().Format(time.RFC3339)))
}

// diskError says why nothing can be written now.
func (h *diskHealth) diskError() error {
	if e := h.diskState.Load(); e != nil {
		return e
	}
	return chat.Errorf(chat.CodeDisk, "The disk takes no writes.").WithHint("Try again in a moment.")
}

package fakenode

import (
	"context"
	"fmt"
	"time"

	"tertulia/chat"
)

// WithTimers is a Node that also implements chat.Timers.
type WithTimers struct{ *Node }

// SetTimer implements chat.Timers.
func (n WithTimers) SetTimer(_ context.Context, room string, d time.Duration) error {
	return n.Do(fmt.Sprintf("timer of %s: %s", room, d), func() {
		n.ChangeRoom(room, func(r *chat.Room) { r.Timer = d })
	})
}

// IgnoringTimer implements chat.Timers. It always names Bob.
func (WithTimers) IgnoringTimer(context.Context, string) ([]string, error) {
	return []string{"Bob"}, nil
}

// ExportLasting implements chat.LastingExporter.
func (n WithTimers) ExportLasting(_ context.Context, _ string, _ bool, each func([]byte) error) error {
	return each([]byte(`{"index":1,"unreadable":true}`))
}

// timerOf returns the timer of a room. The caller must hold n.Mu.
func (n *Node) timerOf(room string) time.Duration {
	for _, r := range n.State.Rooms {
		if r.ID == room {
			return r.Timer
		}
	}
	return 0
}

package fakenode

import (
	"context"
	"fmt"
	"time"

	"tertulia/chat"
)

// SetTimer implements chat.Timers.
func (n *Node) SetTimer(_ context.Context, room string, d time.Duration) error {
	return n.Do(fmt.Sprintf("timer of %s: %s", room, d), func() {
		n.ChangeRoom(room, func(r *chat.Room) { r.Timer = d })
	})
}

// IgnoringTimer implements chat.Timers. All members of the fake node have the current version.
func (*Node) IgnoringTimer(context.Context, string) ([]string, error) { return nil, nil }

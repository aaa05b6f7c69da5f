// Package roomsettings makes the automatic changes to a room's settings. It unmutes a room when its timed mute
// expires, so that front ends need no timer of their own. It also returns a room that the user has archived to
// the main list when a new message arrives, unless the room is muted. Such a room is unrelated to an imported
// archive, which is read-only.
package roomsettings

import (
	"context"

	"tertulia/chat"
	"tertulia/node/internal/replica"
)

// Prepare must be called before a room's settings change to s. It stores the state that RunUnmute and
// RunUnarchive need later.
func Prepare(ctx context.Context, r *replica.Room, s chat.RoomSettings) error {
	if err := prepareUnmute(ctx, r, s); err != nil {
		return err
	}
	return prepareUnarchive(ctx, r, s)
}

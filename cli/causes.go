package cli

import (
	"context"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/client"
	"tertulia/client/terminal"
)

const causePause = time.Second // at least, between two looks of watchCauses

// tellJoinCauses says why rooms that are being joined do not get on, as far as that is known.
func (p program) tellJoinCauses(ctx context.Context, c *client.Client, rooms []chat.Room) {
	if !slices.ContainsFunc(rooms, isJoining) {
		return
	}
	view, _ := c.View(ctx) // without an answer, no cause is known
	for _, words := range joinCauses(rooms, view.Warnings) {
		p.tell(words, "")
	}
}

func isJoining(r chat.Room) bool { return r.State == chat.Joining }

// joinCauses returns a line for each room that is being joined and is held up by a known cause.
func joinCauses(rooms []chat.Room, warnings []chat.Warning) (lines []string) {
	for _, r := range rooms {
		if words := terminal.CauseWords(r, warnings); isJoining(r) && words != "" {
			lines = append(lines, "Room "+r.Name+": "+words)
		}
	}
	return lines
}

// watchCauses sends each line of joinCauses when it begins to hold, until ctx ends.
func watchCauses(ctx context.Context, changes <-chan chat.Changes, view func(context.Context) (chat.View, error), lines chan<- string) {
	var told []string
	for {
		if v, err := view(ctx); err == nil { // else the next change asks again
			now := joinCauses(v.Rooms, v.Warnings)
			for _, line := range now {
				if slices.Contains(told, line) {
					continue
				}
				select {
				case lines <- line:
				case <-ctx.Done():
				}
			}
			told = now
		}
		if !waitFor(ctx, nil, causePause) || !nodeChanges(changes) {
			return
		}
	}
}

// nodeChanges waits for a change of the node itself. It returns false when changes is closed.
func nodeChanges(changes <-chan chat.Changes) bool {
	for c := range changes {
		if c.Node || c.All {
			return true
		}
	}
	return false
}

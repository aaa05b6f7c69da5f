package terminal

import (
	"context"

	"tertulia/chat"
	"tertulia/client"
)

// lostComputerWarnings returns what somebody who is about to write in a room must know about computers that others have left behind:
// the open offers to continue the room, and the warning that another group has gone on without a member. It returns none after an error.
func lostComputerWarnings(ctx context.Context, node *client.Client, id string) (warnings []string) {
	view, _ := node.View(ctx)
	for i := range view.Rooms {
		if room := &view.Rooms[i]; room.ID == id && len(room.Offers) > 0 {
			warnings = append(warnings, OfferWords(room))
		}
	}
	for _, w := range view.Warnings {
		if w.Kind == chat.WarnLeftBehind && w.RoomID == id {
			message, hint := WarningWords(w)
			warnings = append(warnings, message+" "+hint)
		}
	}
	return warnings
}

package rowview

import (
	"time"

	"tertulia/chat"
	"tertulia/internal/view/roomtext"
)

// lastingAfter is the age from which a tentative message in a direct conversation counts as waiting for the other person.
const lastingAfter = 5 * time.Second

// HasLastingMark reports whether one of the rows of room is a message that stays tentative until somebody returns. That
// is the moment to explain the mark, which otherwise disappears before anybody notices it.
func HasLastingMark(rows []Row, room *chat.Room, now time.Time) bool {
	// The node reports no waiting reason when the other person of a direct conversation is offline.
	otherIsOffline := room.Kind == chat.Direct && room.Online <= 1
	lacksMajority := roomtext.LacksMajority(room)
	if !lacksMajority && !otherIsOffline {
		return false
	}
	for i := range rows {
		r := &rows[i]
		if r.Kind == RowMessage && r.Tentative && (lacksMajority || now.Sub(r.at) >= lastingAfter) {
			return true
		}
	}
	return false
}

package words

import (
	"fmt"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale/zone"
)

// Offer says who offers to continue a room, and who is left out.
func Offer(o *chat.Offer) string {
	if !o.Included {
		return o.By + " continues the room in a new one, without this computer."
	}
	who := "with all members."
	if len(o.LeftOut) > 0 {
		who = "without " + List(o.LeftOut) + "."
	}
	if !o.LostSince.IsZero() {
		who += " " + LostSince(o.LostSince)
	}
	if len(o.Removed) > 0 {
		who += " Careful: it includes " + List(o.Removed) + ", who had been removed and would read what you write there."
	}
	if o.Relayed {
		return o.By + " has followed an offer to continue the room in a new one, " + who +
			" The offer is from a computer that this one does not know yet."
	}
	return o.By + " offers to continue the room in a new one, " + who
}

// LostSince says what the time of a loss means.
func LostSince(t time.Time) string {
	return "What was done on the lost computer since " + zone.Local(t).Format(time.DateTime) + " is ignored."
}

// WithoutCreator is the advice for a repair that only the creator's computer can make. It starts with a space.
func WithoutCreator(room string) string {
	return fmt.Sprintf(" (Without the creator, any member can go on in a new room; "+
		"for a lost computer, add --without MEMBER: tertulia rooms continue %.12s)", room)
}

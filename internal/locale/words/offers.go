package words

import (
	"fmt"

	"tertulia/chat"
)

// Offer says who offers to continue a room, and who is left out.
func Offer(o *chat.Offer) string {
	switch {
	case !o.Included:
		return o.By + " continues the room in a new one, without this computer."
	case len(o.LeftOut) == 0:
		return o.By + " offers to continue the room in a new one, with all members."
	}
	return o.By + " offers to continue the room in a new one, without " + List(o.LeftOut) + "."
}

// WithoutCreator is the advice for a repair that only the creator's computer can make. It starts with a space.
func WithoutCreator(room string) string {
	return fmt.Sprintf(" (Without the creator, any member can go on in a new room; "+
		"for a lost computer, add --without MEMBER: tertulia rooms continue %.12s)", room)
}

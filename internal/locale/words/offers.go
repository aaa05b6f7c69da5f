package words

import (
	"fmt"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale/zone"
)

// Offer says who offers to continue a room, and who is left out.
func Offer(o *chat.Offer) string {
	if !o.Included && o.FollowOn != "" {
		return "There is an offer to continue the room in a new one. Follow it on your computer " + o.FollowOn + ", which brings this one along."
	}
	if !o.Included && o.Relayed {
		return o.By + " has followed an offer to continue the room in a new one, without this computer."
	}
	if !o.Included {
		return o.By + " continues the room in a new one, without this computer."
	}
	who := WhoContinues(o)
	if len(o.Unlinks) > 0 {
		who += " Following also removes " + listAll(o.Unlinks) + " from your devices."
	}
	if o.Disputed {
		who += " Careful: it comes from a computer that another offer leaves behind, and that may be in other hands."
	}
	if o.Relayed {
		return o.By + " has followed an offer to continue the room in a new one, " + who +
			" The offer is from a computer that this one does not know yet."
	}
	return o.By + " offers to continue the room in a new one, " + who
}

// WhoContinues returns the end of a sentence about an offer, such as "without Ana." or "with all members.". Further sentences
// give the time of the loss and the removed members who return, if the offer has them.
func WhoContinues(o *chat.Offer) string {
	who := "with all members."
	if len(o.LeftOut) > 0 {
		who = "without " + listAll(o.LeftOut) + "."
	}
	if !o.LostSince.IsZero() {
		who += " The lost computer is not trusted from " + zone.Local(o.LostSince).Format(time.DateTime) + " on."
	}
	if len(o.Removed) > 0 {
		who += " The new room includes " + listAll(o.Removed) + ", who had been removed since then."
	}
	return who
}

// WithoutCreator is the advice for a repair that only the creator's computer can make. It starts with a space.
func WithoutCreator(room string) string {
	return fmt.Sprintf(" (In a group, any member can instead go on in a new room; "+
		"for a lost computer, add --without MEMBER: tertulia rooms continue %.12s)", room)
}

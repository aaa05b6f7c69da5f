package web

import (
	"slices"
	"strings"

	"tertulia/chat"
)

// joinURL returns the URL of the newest address that still admits people to a room, or "" if there is none. If the
// computer is in several networks, the URL at host is preferred: a projector has reached the node there, so the
// phones in front of the projector probably can, too.
func joinURL(addresses []chat.PhoneAddress, room, host string) string {
	for _, a := range slices.Backward(addresses) {
		admitsGuests := !a.Mine && !a.Projector && !a.Full
		if !admitsGuests || a.RoomID != room {
			continue
		}
		for _, other := range a.Others {
			if strings.Contains(other, "://"+host+"/") {
				return other
			}
		}
		return a.URL
	}
	return ""
}

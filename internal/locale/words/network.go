package words

import (
	"fmt"
	"slices"

	"tertulia/chat"
)

// Network summarizes the node's connectivity in English.
func Network(v chat.View) string {
	switch {
	case !v.Healthy:
		return "The disk takes no writes, so nothing new can be said or kept."
	case slices.ContainsFunc(v.Warnings, func(w chat.Warning) bool { return w.Kind == chat.WarnNoNetwork }):
		return "This computer has no network."
	case v.Online == 1:
		return "Connected with one other member."
	case v.Online > 1:
		return fmt.Sprintf("Connected with %d other members.", v.Online)
	case slices.ContainsFunc(v.Rooms, func(r chat.Room) bool { return r.PhonesHere > 0 }):
		return "Connected with people on phones, and with no other member."
	case slices.ContainsFunc(v.Rooms, func(r chat.Room) bool { return r.Members > 1 || r.State == chat.Joining }):
		return "Nobody can be reached. Your messages are saved, and sent when somebody can. To see why: tertulia status"
	}
	return "Not connected with anybody yet. Invite somebody, or join a room."
}

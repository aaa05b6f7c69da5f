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
		return "The disk is not writable, so new messages cannot be sent or stored."
	case slices.ContainsFunc(v.Warnings, func(w chat.Warning) bool { return w.Kind == chat.WarnNoNetwork }):
		return "This computer is not connected to a network."
	case v.Online == 1:
		return "Connected to one other member."
	case v.Online > 1:
		return fmt.Sprintf("Connected to %d other members.", v.Online)
	case slices.ContainsFunc(v.Rooms, func(r chat.Room) bool { return r.PhonesHere > 0 }):
		return "Connected to people on phones, but not to any other member."
	case slices.ContainsFunc(v.Rooms, func(r chat.Room) bool { return r.Members > 1 || r.State == chat.Joining }):
		return "Nobody can be reached. Your messages are saved, and will be sent when somebody is reachable. " +
			"To see why: tertulia status"
	}
	return "Not connected to anybody yet. Invite somebody, or join a room."
}

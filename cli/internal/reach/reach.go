// Package reach describes in English how members are connected, or why they are not. It does no I/O.
package reach

import (
	"slices"

	"tertulia/chat"
	"tertulia/client/terminal"
	"tertulia/internal/locale/words"
)

// Route says how a connected peer is reached.
func Route(p chat.Peer) string {
	switch {
	case p.Via != "":
		return "through " + p.Via
	case p.Relayed:
		return "through a relay"
	case p.Near:
		return "directly, on the local network"
	}
	return "directly, over the internet"
}

// NamesCause reports whether a warning says why members are not reached.
func NamesCause(warnings []chat.Warning) bool {
	return slices.ContainsFunc(warnings, func(w chat.Warning) bool {
		if w.Kind == chat.WarnOutOfReach {
			return len(w.Members) > 0 // an inviter may also be off
		}
		causes := []chat.WarningKind{chat.WarnNoNetwork, chat.WarnFirewall, chat.WarnTooOld, chat.WarnTooNew}
		return slices.Contains(causes, w.Kind)
	})
}

// IsAbsence reports whether a warning only describes what waits for offline members, which is not a fault.
func IsAbsence(w chat.Warning) bool {
	return w.Kind == chat.WarnMajority || w.Kind == chat.WarnNeedsMailbox || w.Kind == chat.WarnUpload
}

// JoinCauses returns a line for each room that is being joined and is held up by a known cause.
func JoinCauses(rooms []chat.Room, warnings []chat.Warning) (lines []string) {
	for _, r := range rooms {
		if cause := terminal.CauseWords(r, warnings); r.State == chat.Joining && cause != "" {
			lines = append(lines, "Room "+r.Name+": "+cause)
		}
	}
	return lines
}

// Causes returns the lines of JoinCauses, and lines about members and guests in other networks.
func Causes(v *chat.View) []string {
	lines := JoinCauses(v.Rooms, v.Warnings)
	for _, w := range v.Warnings {
		if w.Barrier != "" && w.RoomID == "" {
			message, hint := words.OutOfReach(w)
			lines = append(lines, message+" "+hint)
		}
	}
	lacksMembers := func(r chat.Room) bool { return r.State == chat.Joined && r.CutOff() }
	if v.SuggestInternet && slices.ContainsFunc(v.Rooms, lacksMembers) {
		lines = append(lines, "Some members are offline, or in another network. "+words.Elsewhere(v.Internet))
	}
	return lines
}

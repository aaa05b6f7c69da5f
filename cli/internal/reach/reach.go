// Package reach describes in English how members are connected, or why they are not. It does no I/O.
package reach

import (
	"slices"

	"tertulia/chat"
	"tertulia/client/terminal"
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
		return slices.Contains([]chat.WarningKind{chat.WarnNoNetwork, chat.WarnFirewall, chat.WarnTooOld, chat.WarnTooNew}, w.Kind)
	})
}

// JoinCauses returns a line for each room that is being joined and is held up by a known cause.
func JoinCauses(rooms []chat.Room, warnings []chat.Warning) (lines []string) {
	for _, r := range rooms {
		if words := terminal.CauseWords(r, warnings); r.State == chat.Joining && words != "" {
			lines = append(lines, "Room "+r.Name+": "+words)
		}
	}
	return lines
}

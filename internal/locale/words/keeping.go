package words

import (
	"fmt"

	"tertulia/chat"
)

// Keeping describes what this computer and others do to keep a group going, in one sentence or two for each line.
func Keeping(k *chat.Keeping) (lines []string) {
	lines = []string{"This computer does not keep the group going."}
	if k.On {
		direct := "It does not hold the direct messages between members. That needs an administrator, or a computer that settles the order."
		if k.HoldsDirect {
			direct = "It holds the direct messages between members, and cannot read them. " +
				fmt.Sprintf("They arrive at a second port, %d (TCP and UDP), which a firewall must allow too.", k.MailboxPort)
		}
		lines = []string{
			"This computer keeps the group going.",
			ownReach(k.Reach),
			fmt.Sprintf("It keeps the newest files, up to %d MB for all rooms together (tertulia space carry).", k.FileBytes/1e6),
			direct,
		}
	}
	switch {
	case len(k.Awaited) > 0:
		lines = append(lines, "It was restored or moved, and will settle the order again once these members have been online: "+
			listAll(k.Awaited)+".")
	case k.SettlesLater:
		lines = append(lines, "It will settle the order once most of the current voters have been online together.")
	case k.Settles:
		lines = append(lines, "It settles the order.")
	}
	if len(k.Others) > 0 {
		lines = append(lines, "Other computers that keep it going: "+List(k.Others)+".")
	}
	return lines
}

// ownReach returns the sentences that tell the user whether computers in other homes can connect to this one. If they cannot, the
// last sentence gives advice.
func ownReach(r chat.LinkReach) string {
	const bySearch, unreached = "Other homes can reach it, if they also use --internet.", "Other homes cannot reach it. "
	switch {
	case r.Scope == chat.ScopeAnywhere:
		return "Other homes can reach it."
	case r.Scope == chat.ScopeSearch && r.Internet == chat.InternetStarting:
		return "Tertulia is still checking whether other homes can reach it."
	case r.Scope == chat.ScopeSearch && r.Internet == chat.InternetRandomPorts:
		return bySearch + " Mobile hotspots cannot. " + randomHere
	case r.Scope == chat.ScopeSearch:
		return bySearch
	case r.Internet.IsOff():
		return unreached + searchHint
	}
	return unreached + udpBlocked
}

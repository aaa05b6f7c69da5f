package words

import (
	"fmt"
	"strings"

	"tertulia/chat"
)

// Causes and remedies that several texts share.
const (
	searchHint = "Start the nodes on both sides with --internet, " +
		`or turn on "Find people over the internet" in the window's settings.`
	// The command lacks the program's name, because the terminal would otherwise add this computer's --data to it.
	newKeeper      = `one that keeps the group going (if none does, run "rooms keep-going NAME on" on another member's)`
	existingKeeper = "the one that keeps the group going (it must be on, and reachable for both)"
	thirdNode      = "connect through a third computer: " + newKeeper + ", a mailbox or a relay (--use-relay)."
	detourHint     = "Switch to another network, or " + thirdNode
	hotspotHint    = "Use a home Wi-Fi instead of a mobile hotspot, or " + thirdNode
	reinviteHint   = " To join through a mailbox or a relay, a new invite is needed. " +
		"If newcomers need an approval, that is also true of a computer that keeps the group going. " +
		"Create the invite while the third computer is connected."

	udpBlocked = "This network blocks UDP, or has no internet access."
	randomHere = "This network's router randomises ports, as mobile hotspots often do."

	notBetweenHotspots = "Another mobile hotspot can connect only through a third member."
)

// LinkReach says from where an invite or a link code works, and how to widen that. It returns "" if the scope is
// unknown.
func LinkReach(r chat.LinkReach) (message, hint string) {
	const local = "It works only on this network."
	switch r.Scope {
	case chat.ScopeAnywhere:
		return "It works from anywhere, unless a firewall is in the way.", ""
	case chat.ScopeSearch:
		if r.Internet == chat.InternetStarting {
			return "It works on this network. Tertulia is still checking whether it works from other networks.",
				"The other side needs --internet too. To see the result: tertulia status"
		}
		message = "It works from most other networks too, if the other side also uses --internet."
		if r.Internet == chat.InternetRandomPorts && !r.ViaKeeper {
			message += " " + notBetweenHotspots
		}
		return message, ""
	case chat.ScopeComputer:
		return "It works only on this computer, because the node has no network address.", ""
	case chat.ScopeNetwork:
		if r.Internet.IsOff() {
			return local, searchHint
		}
		if r.Internet == chat.InternetBlocked {
			return local + " " + udpBlocked, detourHint + reinviteHint
		}
		return "It probably works only on this network. " + randomHere, hotspotHint + reinviteHint
	}
	return "", ""
}

// InternetState describes the search for members in other networks. The hint is "" unless the search is hindered.
func InternetState(s chat.InternetState) (message, hint string) {
	const search = "The search for members in other networks "
	switch s {
	case chat.InternetUnasked, chat.InternetOff:
		return search + "(--internet) is off.", ""
	case chat.InternetStarting:
		return search + "is starting.", ""
	case chat.InternetReady:
		return search + "is on.", ""
	case chat.InternetBlocked:
		return search + "is getting no response. " + udpBlocked, detourHint
	case chat.InternetRandomPorts:
		return search + "is on. " + notBetweenHotspots + " " + randomHere, hotspotHint
	}
	return "", ""
}

// Announcements says how well absent members and invited people can find the node. The message is "" if nobody is awaited, and
// the hint is "" if all of them can.
func Announcements(a chat.Announcements) (message, hint string) {
	if a.Needed == 0 {
		return "", ""
	}
	message = fmt.Sprintf("Announcements for absent members and open invites: %d of %d stored", a.Stored, a.Needed)
	if a.Stored > 0 {
		message += fmt.Sprintf(", each at %d or more of the closest DHT nodes", a.Fewest)
	}
	if a.Stored < a.Needed {
		hint = "Until an announcement is stored, its reader may not find this node. The node keeps trying, recent rooms first."
	}
	return message + ".", hint
}

// Elsewhere says what helps if absent members are running in other networks.
func Elsewhere(s chat.InternetState) string {
	if s.IsOff() {
		return "To reach members in other networks, use --internet on both sides, a mailbox or a relay (--use-relay)."
	}
	if s == chat.InternetRandomPorts {
		return randomHere + " " + notBetweenHotspots + " " + hotspotHint
	}
	return "Members in other networks also need --internet, a mailbox or a relay (--use-relay). " +
		"If they have one of these and are online, ask for a new invite: " +
		"the members may have changed, or may have removed this device."
}

// OutOfReach describes a warning of the kind chat.WarnOutOfReach or chat.WarnGuestOutOfReach.
func OutOfReach(w chat.Warning) (message, hint string) {
	cause, hint := barrier(w.Barrier)
	if len(w.Members) == 0 && (hint == detourHint || hint == hotspotHint) {
		hint += reinviteHint
	}
	if w.HasKeeper {
		hint = strings.Replace(hint, newKeeper, existingKeeper, 1)
	}
	if len(w.Members) > 0 {
		return "Recently online, but unreachable: " + List(w.Members) + ". They may have quit since. " + cause, hint
	}
	if w.Kind == chat.WarnGuestOutOfReach {
		return "Somebody has tried to join, but cannot be reached. " + cause, hint
	}
	if hint == searchHint || w.Barrier == chat.BarrierInviterOff {
		cause += " The invite may also have been revoked, and other members then do not answer."
	}
	return "The inviter cannot be reached. " + cause, hint
}

// barrier explains why two nodes in different networks cannot connect, and what helps.
func barrier(b chat.Barrier) (cause, hint string) {
	switch b {
	case chat.BarrierLocalLink:
		return "The invite has only local addresses, so the inviter or another member must be running on the same network.", searchHint
	case chat.BarrierSearchOff:
		return "This node does not search for members in other networks.", searchHint
	case chat.BarrierInviterOff:
		return "The invite was created while the search for members in other networks was off.",
			`Ask the inviter to use --internet, or to turn on "Find people over the internet". That needs no new invite. ` +
				"If the inviter has already turned the search on, ask for a new invite."
	case chat.BarrierBlocked:
		return udpBlocked, detourHint
	case chat.BarrierRandomHere:
		return randomHere, hotspotHint
	case chat.BarrierRandomThere:
		return "The other side's router randomises ports, as mobile hotspots often do.", hotspotHint
	case chat.BarrierNotFound:
		return "The other node may be stopped or running without --internet, its network may block UDP, " +
				"or the invite may no longer be valid.",
			"If the inviter is online, ask for a new invite. Without UDP, the room needs a mailbox or a relay."
	case chat.BarrierRouters:
	}
	return "The routers between the two computers are blocking the connection.", detourHint
}

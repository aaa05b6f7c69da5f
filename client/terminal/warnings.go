package terminal

import (
	"fmt"
	"time"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/client"
	"tertulia/internal/locale/words"
)

// WarningWords returns the English text of a warning, and a hint on how to resolve it.
func WarningWords(w chat.Warning) (message, hint string) {
	people := words.List(w.Members)
	switch w.Kind {
	case chat.WarnOrder:
		return fmt.Sprintf("ALARM: from message %d on, the final order here is not that of another member.", w.Index),
			"Keep the data directory as it is. To see the difference, export the room here and at another member, and compare: tertulia verify FILE OTHER"
	case chat.WarnDisk:
		return "The disk takes no writes, so nothing new can be said or kept.",
			"Free some space or check the disk, then send again what was refused. No restart is needed."
	case chat.WarnDiskLow:
		return fmt.Sprintf("The disk has only %d MB left.", w.Bytes/1e6),
			"Free some space. When the disk is full, nothing new can be said or kept."
	case chat.WarnMajority:
		return "Nothing becomes final until " + words.Returned(w.Members, w.Enough) + ".", majorityHint(w)
	case chat.WarnOutOfReach, chat.WarnGuestOutOfReach:
		return words.OutOfReach(w)
	case chat.WarnSplit:
		hint = "People can go on writing. The node that made the room can give everybody its own order"
		if w.Creator {
			hint = "People can go on writing. To give everybody the order of this node"
		}
		return words.Split, fmt.Sprintf("%s: tertulia rooms recover %.12s --yes", hint, w.RoomID)
	case chat.WarnOldVoter:
		hint = "People can go on writing. If the earlier copy is gone for good, the node that made the room can go on without it"
		if w.Creator {
			hint = "People can go on writing. If the earlier copy is gone for good, go on without it"
		}
		return words.OldVoter(w.Members), fmt.Sprintf("%s: tertulia rooms recover %.12s --yes", hint, w.RoomID)
	case chat.WarnNoApproval:
		return fmt.Sprintf("%s has no administrator any more, so newcomers need no approval: whoever has an invite can join.", w.Room),
			"To approve newcomers again, make a new room."
	case chat.WarnFork:
		return fmt.Sprintf("Two computers write as %s, or one says different things to different members. It has no say in the order any more.", people),
			"If the data directory was copied, stop the copy."
	case chat.WarnStray:
		return fmt.Sprintf("%s came in through a member that did not know what administrators had decided. This may be somebody who was removed, at another computer.", people),
			"Ask who it is. Then remove the member (tertulia members remove), or compare codes (tertulia members verify)."
	case chat.WarnWrongPiece:
		return fmt.Sprintf("%s sent wrong pieces of a file. They were refused, and other members are asked.", people),
			"That computer is faulty, or its program was changed. Ask its owner, or remove it: tertulia members remove ROOM NODE"
	case chat.WarnOutsider:
		return outsiderWords(w.Members),
			"A new computer of one of you is named only until it has arrived. If this stays, leave the conversation."
	case chat.WarnTwin:
		return "This data also runs on another computer, or in another directory: as a copy, or from a backup. Members talk to one of the two at a time.",
			"Stop the one that you do not need any more, and never start it again."
	case chat.WarnBehind:
		return fmt.Sprintf("Messages that are final here have not reached %s for %s, though connected.", people, formatDuration(w.Time)),
			"Look at the disk and the log there."
	case chat.WarnClock:
		side := "ahead of"
		if w.Time < 0 {
			side = "behind"
		}
		return fmt.Sprintf("The clock here is %s %s that of %s.", formatDuration(w.Time.Abs()), side, people),
			"Set the one that is wrong: messages show its time. On Linux: timedatectl set-ntp true"
	case chat.WarnUnreachable:
		return "Other networks cannot reach this node, though it is to help others to find each other.",
			"Open its port in the firewall and the router, for TCP and UDP."
	case chat.WarnCertificate:
		return fmt.Sprintf("The node cannot get a certificate for --domain (cause: %s): %s", w.Cause, w.Detail), w.Hint
	case chat.WarnOlder:
		return fmt.Sprintf("An older Tertulia runs at %s.", people), "Update it there."
	case chat.WarnName:
		return fmt.Sprintf("Somebody new writes as %s. This node knows another person of that name, or the same one has a new computer.", people),
			"Call the one whom you know, and compare the code: tertulia members verify ROOM PERSON"
	case chat.WarnOwnName:
		return fmt.Sprintf("Somebody writes under your own name: %s.", people),
			"If that is not you at another computer, tell the others, and see who it is: tertulia members ROOM"
	case chat.WarnLoneAdmin:
		return fmt.Sprintf("Only this node can remove members of %s or rename it. If its computer is lost, nobody can.", w.Room),
			"Make somebody else an administrator, too: tertulia members promote ROOM NODE"
	case chat.WarnNewcomer:
		names := make([]string, len(w.Members))
		for i, name := range w.Members {
			names[i] = quoted(name)
		}
		return newcomerWarning(w.Room, words.List(names))
	case chat.WarnNewer:
		return fmt.Sprintf("A newer Tertulia runs at %s.", people), "Update this one."
	case chat.WarnNoNetwork:
		return "This computer has no network.",
			"Connect it, by cable or by Wi-Fi. Messages that you write meanwhile are delivered then."
	case chat.WarnFirewall:
		return firewallWarning(w)
	case chat.WarnTooOld:
		return fmt.Sprintf("The Tertulia at %s is too old to talk with this one.", people), "Update it there."
	case chat.WarnTooNew:
		return fmt.Sprintf("This Tertulia is too old to talk with the one at %s.", people), "Update this one."
	case chat.WarnUndelivered:
		return undeliveredWarning(w)
	case chat.WarnEditUndelivered:
		return lateEditWarning(w)
	case chat.WarnUpload:
		return uploadWarning(w.File)
	case chat.WarnMailboxFull, chat.WarnMailboxAway, chat.WarnMailboxUnreached, chat.WarnNeedsMailbox,
		chat.WarnMailboxDropped, chat.WarnRestored, chat.WarnMailboxWaits, chat.WarnMailboxRestored:
		return words.MailboxWarning(w, client.ShellWord(words.List(w.Members[:min(1, len(w.Members))])))
	case chat.WarnStalled:
		where := "on this computer"
		if len(w.Members) > 0 {
			where = "at " + people
		}
		return fmt.Sprintf("Nothing has become final for %s, though enough members are online.", formatDuration(w.Time)),
			fmt.Sprintf("No message is lost. Restart Tertulia %s. If that does not help, report it with: tertulia doctor --bundle FILE", where)
	}
	return "This node warns of something that this program does not know (" + string(w.Kind) + ").",
		"Update this program."
}

// majorityHint advises recovery only if no barrier explains the absence of the voters. Otherwise it refers to the
// help, because a barrier does not prove that the voters still exist.
func majorityHint(w chat.Warning) string {
	const (
		goOn   = "People can go on writing. "
		lost   = goOn + "If too many of these computers are lost for good, and not just out of reach, "
		ifLost = " Only if they are lost for good, see: tertulia rooms --help"
	)
	switch {
	case w.Barrier == chat.BarrierSearchOff:
		return goOn + words.Elsewhere(chat.InternetOff) + ifLost
	case w.Barrier != "":
		return goOn + "These computers may only be out of reach. Another network, a mailbox or a relay would help." +
			ifLost
	case w.Creator:
		return lost + "this node can go on without them: tertulia rooms recover ROOM"
	}
	return lost + "the node that made the room can go on without them."
}

func undeliveredWarning(w chat.Warning) (message, hint string) {
	what := "A disappearing message or its file was"
	if w.Count > 1 {
		what = fmt.Sprintf("%d disappearing messages or their files were", w.Count)
	}
	return fmt.Sprintf("%s erased in %s without a confirmed delivery to %s.", what, w.Room, words.List(w.Members)),
		fmt.Sprintf("Such a message waits %s for a computer, and only its own time for a phone. Write again if it still matters.",
			jsonline.TimerWords(chat.DeliveryLimit))
}

func firewallWarning(w chat.Warning) (message, hint string) {
	who, there := "the inviter", "there"
	if len(w.Members) > 0 {
		who = words.List(w.Members)
	}
	if len(w.Members) > 1 {
		there = "at " + w.Members[0]
	}
	return fmt.Sprintf("This computer hears %s on the local network, but a firewall blocks the connection.", who),
		fmt.Sprintf("One side has to let Tertulia in: TCP port %d here, or %d %s. On Windows, allow it on public networks, too.", w.OwnPort, w.Port, there)
}

// NewcomerWarning returns the text for a join request, and a hint on how an administrator can answer it.
func NewcomerWarning(e chat.Event) (message, hint string) {
	message, hint = newcomerWarning(e.Room, quoted(e.Title))
	return message + removedBefore(e.RemovedBy), hint
}

// ClaimWords describes an event of type chat.EventClaim, and says how to answer it.
func ClaimWords(e chat.Event) string {
	return fmt.Sprintf("A new browser asks to continue as %s in %s. Ask that person for the number that it shows, then: tertulia members confirm %.12s %s NUMBER",
		quoted(e.Title), e.Room, e.RoomID, e.PersonID)
}

func newcomerWarning(room, people string) (message, hint string) {
	return fmt.Sprintf("%s would like to join %s.", people, room),
		"Who that is: tertulia members requests ROOM. Let them in: tertulia members accept ROOM NAME. Or refuse: tertulia members refuse ROOM NAME"
}

// removedBefore returns a sentence stating that the administrator by removed the newcomer earlier, or "" if
// by is empty.
func removedBefore(by string) string {
	if by == "" {
		return ""
	}
	return " " + by + " removed this member before."
}

// formatDuration formats d in whole seconds, minutes, hours or days.
func formatDuration(d time.Duration) string {
	switch {
	case d < 2*time.Minute:
		return fmt.Sprintf("%.0f seconds", d.Seconds())
	case d < 2*time.Hour:
		return fmt.Sprintf("%.0f minutes", d.Minutes())
	case d < 48*time.Hour:
		return fmt.Sprintf("%.0f hours", d.Hours())
	}
	return fmt.Sprintf("%.0f days", d.Hours()/24)
}

func lateEditWarning(w chat.Warning) (message, hint string) {
	what := "An edit"
	if w.Count > 1 {
		what = fmt.Sprintf("%d edits", w.Count)
	}
	return fmt.Sprintf("%s in %s came too late for %s: the message had disappeared there.", what, w.Room, words.List(w.Members)),
		"They may have read the earlier text. Write the correction as a new message."
}

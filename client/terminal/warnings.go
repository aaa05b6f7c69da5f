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
	switch w.Kind {
	case chat.WarnOrder, chat.WarnMajority, chat.WarnSplit, chat.WarnOldVoter, chat.WarnBehind, chat.WarnStalled, chat.WarnReordered:
		return orderWarning(w)
	case chat.WarnDisk, chat.WarnDiskLow, chat.WarnClock, chat.WarnTwin, chat.WarnCopied:
		return computerWarning(w)
	case chat.WarnOutOfReach, chat.WarnGuestOutOfReach, chat.WarnUnreachable, chat.WarnCertificate,
		chat.WarnNoNetwork, chat.WarnFirewall, chat.WarnRelayAway:
		return networkWarning(w)
	case chat.WarnFork, chat.WarnStray, chat.WarnReinstated, chat.WarnWrongPiece, chat.WarnOutsider,
		chat.WarnName, chat.WarnOwnName, chat.WarnLateRefusal, chat.WarnUninvited, chat.WarnRemovedAgain, chat.WarnInviteEnded,
		chat.WarnLeftBehind, chat.WarnVoidAdmission, chat.WarnMissedSettings, chat.WarnMissedMembers, chat.WarnRemovedCreator,
		chat.WarnLeftOutGuests, chat.WarnLostMailbox:
		return trustWarning(w)
	case chat.WarnNoApproval, chat.WarnLoneAdmin, chat.WarnNewcomer:
		return adminWarning(w)
	case chat.WarnOlder, chat.WarnNewer, chat.WarnTooOld, chat.WarnTooNew:
		return versionWarning(w)
	case chat.WarnUndelivered:
		return undeliveredWarning(w)
	case chat.WarnEditUndelivered:
		return lateEditWarning(w)
	case chat.WarnUpload:
		return uploadWarning(w.File)
	case chat.WarnMailboxFull, chat.WarnMailboxAway, chat.WarnMailboxUnreached, chat.WarnNeedsMailbox,
		chat.WarnMailboxDropped, chat.WarnRestored, chat.WarnMailboxWaits, chat.WarnMailboxRestored:
		first := words.List(w.Members[:min(1, len(w.Members))])
		return words.MailboxWarning(w, client.ShellWord(first))
	}
	return unknownWarning(w)
}

// orderWarning implements WarningWords for the warnings about the order of messages.
func orderWarning(w chat.Warning) (message, hint string) {
	people := words.List(w.Members)
	//exhaustive:ignore
	switch w.Kind {
	case chat.WarnOrder:
		message = fmt.Sprintf("ALARM: from message %d on, the final order on this node differs from another member's.",
			w.Index)
		hint = "Do not change the data directory. " +
			"To see the difference, export the room on this node and on another member's node, " +
			"and compare the exports: tertulia verify FILE OTHER"
		return message, hint
	case chat.WarnMajority:
		if w.Removed {
			return words.RemovedVoters(w.Members), removedVotersHint(w)
		}
		if len(w.Former) > 0 {
			return words.PassedVotes(w.Former, w.Members), "People can keep sending messages."
		}
		return words.AwaitedVoters(w.Members, w.Enough), majorityHint(w)
	case chat.WarnReordered:
		return "The order on this node was replaced by that of the computer that last recovered the room.",
			"Positions and poll results that were final here may have changed."
	case chat.WarnSplit:
		return splitWarning(w)
	case chat.WarnOldVoter:
		return oldVoterWarning(w)
	case chat.WarnBehind:
		message = fmt.Sprintf("Final messages from this node have not reached %s for %s, despite an open connection.",
			people, formatDuration(w.Time))
		hint = "Check the disk and the log on that member's computer."
		return message, hint
	case chat.WarnStalled:
		return stalledWarning(w)
	}
	return unknownWarning(w)
}

// computerWarning implements WarningWords for the warnings about this computer's disk, clock and data directory.
func computerWarning(w chat.Warning) (message, hint string) {
	//exhaustive:ignore
	switch w.Kind {
	case chat.WarnDisk:
		return "The disk is not writable, so new messages cannot be sent or stored.",
			"Free some space or check the disk, then resend the messages that failed. No restart is needed."
	case chat.WarnDiskLow:
		return fmt.Sprintf("The disk has only %d MB left.", w.Bytes/1e6),
			"Free some space. When the disk is full, new messages cannot be sent or stored."
	case chat.WarnClock:
		return clockWarning(w)
	case chat.WarnCopied:
		message = "This node's data comes from another computer. The node acts as the same member, and gets that member's messages."
		hint = "If you have moved, never start the old copy again. For another person, start the node with an empty --data directory."
		return message, hint
	case chat.WarnTwin:
		message = "A copy or restored backup of this node's data has been running within the last three minutes, " +
			"on another computer or in another directory. Members can connect to only one of the two nodes at a time."
		hint = "Stop the node that you no longer need, and never start it again. " +
			"First copy any message on it that is undelivered, and send it again from the other node."
		return message, hint
	}
	return unknownWarning(w)
}

// networkWarning implements WarningWords for the warnings about the network.
func networkWarning(w chat.Warning) (message, hint string) {
	//exhaustive:ignore
	switch w.Kind {
	case chat.WarnOutOfReach, chat.WarnGuestOutOfReach:
		return words.OutOfReach(w)
	case chat.WarnUnreachable:
		return "This node is meant to help other nodes find each other, but cannot be reached from other networks.",
			"Open the node's port in the firewall and the router, for TCP and UDP."
	case chat.WarnRelayAway:
		return "The relay of --use-relay does not answer, so nobody can reach this node through it.",
			"Check the relay and its address. The node keeps trying. Invites work through the relay once it is back."
	case chat.WarnCertificate:
		return fmt.Sprintf("The node cannot get a certificate for --domain (cause: %s): %s", w.Cause, w.Detail), w.Hint
	case chat.WarnNoNetwork:
		return "This computer is not connected to a network.",
			"Connect by cable or Wi-Fi. Messages that you write in the meantime are delivered once you are connected."
	case chat.WarnFirewall:
		return firewallWarning(w)
	}
	return unknownWarning(w)
}

// trustWarning implements WarningWords for the warnings about members who may be faulty or impostors.
func trustWarning(w chat.Warning) (message, hint string) {
	people := words.List(w.Members)
	//exhaustive:ignore
	switch w.Kind {
	case chat.WarnFork:
		message = fmt.Sprintf("Two computers are using the identity of %s, "+
			"or one computer sent conflicting messages to different members. "+
			"The order keeps one version, and the messages of the other are posted again.", people)
		hint = "If the data directory was copied, stop the node that uses the copy. After a restored backup, nothing needs to be done."
		return message, hint
	case chat.WarnStray:
		message = fmt.Sprintf(
			"One computer has let in %s, although on another the invite was used up or revoked, an approval was "+
				"required or refused, or the first computer was removed. "+
				"This may be a stranger, or a removed person using another computer.", people)
		hint = "Find out who this person is. " +
			"Then remove the member (tertulia members remove), or compare codes (tertulia members verify)."
		return message, hint
	case chat.WarnReinstated:
		message = fmt.Sprintf("The removal of %s no longer counts, so they get the room's messages again. "+
			"The computer that made the removal lost its rights in the meantime, or another administrator disagreed.",
			people)
		hint = "If the removal should stand, an administrator must repeat it (tertulia members remove)."
		return message, hint
	case chat.WarnRemovedCreator:
		message = fmt.Sprintf("A removed computer of %s has changed members or settings. The changes stand, because it had created the room.", people)
		return message, fmt.Sprintf("If somebody else has that computer, undo them in a new room: tertulia rooms continue %.12s", w.RoomID)
	case chat.WarnLeftOutGuests:
		message = fmt.Sprintf("The offer to continue the room also leaves out %s, who joined through the lost computer after its loss.", people)
		return message, "If you are sure that a computer belongs to one of you, send its owner an invite (tertulia invite)."
	case chat.WarnLostMailbox:
		message = fmt.Sprintf("The lost computer has removed the mailbox %s from the earlier room, so it may not store this one.", people)
		return message, "Add it again with its link (tertulia mailbox add). " +
			"Members who have yet to follow get the offer only from a member who has."
	case chat.WarnMissedMembers:
		message = fmt.Sprintf("The offer to continue the room did not know %s, who had joined the earlier room.", people)
		return message, "If they belong here, send them an invite (tertulia invite)."
	case chat.WarnMissedSettings:
		message = "The earlier room has changes of its name, settings or administrators that came too late for the offer to continue it."
		return message, "They do not apply here, unless an administrator repeats them."
	case chat.WarnRemovedAgain:
		message = fmt.Sprintf("The return of %s no longer counts, because an earlier removal has arrived from another computer.",
			people)
		hint = "If they should stay, an administrator must send them a new invite (tertulia invite)."
		return message, hint
	case chat.WarnInviteEnded:
		message = fmt.Sprintf("An invite of yours no longer works, because a computer of %s was removed and may know it.", people)
		return message, "If somebody still needs the invite, send them a new one (tertulia invite)."
	case chat.WarnUninvited:
		message = fmt.Sprintf("New messages no longer reach %s: they joined through a member who had already been removed.", people)
		hint = "Send them a new invite (tertulia invite), or have an administrator remove them (tertulia members remove)."
		return message, hint
	case chat.WarnVoidAdmission:
		message = fmt.Sprintf("Somebody who was no longer an administrator has let in %s, who could read the messages until then. "+
			"New messages do not reach them.", people)
		return message, "If they belong here, accept their request (tertulia members requests), or send them a new invite."
	case chat.WarnLateRefusal:
		message = fmt.Sprintf("You refused the request of %s on one computer and accepted it on another, "+
			"so the conversation goes on.", people)
		return message, fmt.Sprintf("To end it: tertulia rooms leave %.12s", w.RoomID)
	case chat.WarnLeftBehind:
		message = fmt.Sprintf("One of your groups has gone on without the computer of %s. If that computer is lost, "+
			"whoever has it can read and write in this room.", people)
		return message, "Remove the computer from a group, or continue the group without it. " +
			"In a direct conversation, block that person: leaving still passes on your undelivered messages."
	case chat.WarnWrongPiece:
		message = fmt.Sprintf("%s sent corrupt pieces of a file. "+
			"The pieces were rejected, and are being requested from other members.", people)
		hint = "That computer is faulty, or runs a modified program. " +
			"Ask its owner, or remove the member: tertulia members remove ROOM NODE"
		return message, hint
	case chat.WarnOutsider:
		return outsiderWords(w.Members),
			"This warning can appear temporarily when one of you adds a new computer. " +
				"If it does not go away, leave the conversation."
	case chat.WarnName:
		message = fmt.Sprintf("Somebody is using the name %s with a new identity. "+
			"It is either a different person, or the person you know on a new computer.", people)
		hint = "Call the person you know, and compare the verification code: tertulia members verify ROOM PERSON"
		return message, hint
	case chat.WarnOwnName:
		return fmt.Sprintf("Somebody is sending messages under your name: %s.", people),
			"If that is not you on another computer, tell the others, and check who it is: tertulia members ROOM"
	}
	return unknownWarning(w)
}

// adminWarning implements WarningWords for the warnings about the administration of a room.
func adminWarning(w chat.Warning) (message, hint string) {
	//exhaustive:ignore
	switch w.Kind {
	case chat.WarnNoApproval:
		message = fmt.Sprintf(
			"%s no longer has an administrator, so newcomers need no approval: anybody with a new invite, or a code for phones, can join.",
			w.Room)
		hint = fmt.Sprintf("To require approval again, continue the room as its new administrator: tertulia rooms continue %.12s", w.RoomID)
		return message, hint
	case chat.WarnLoneAdmin:
		message = fmt.Sprintf("Only this node can remove members of %s or rename the room. "+
			"If this computer is lost, the others must continue in a new room.", w.Room)
		hint = "Make somebody else an administrator, too: tertulia members promote ROOM NODE"
		return message, hint
	case chat.WarnNewcomer:
		return newcomersWarning(w)
	}
	return unknownWarning(w)
}

// versionWarning implements WarningWords for the warnings about different versions of the program.
func versionWarning(w chat.Warning) (message, hint string) {
	people := words.List(w.Members)
	//exhaustive:ignore
	switch w.Kind {
	case chat.WarnOlder:
		return fmt.Sprintf("An older version of Tertulia is used by %s.", people), "Ask them to update Tertulia."
	case chat.WarnNewer:
		return fmt.Sprintf("A newer version of Tertulia is used by %s.", people), "Update Tertulia on this computer."
	case chat.WarnTooOld:
		message = fmt.Sprintf("The version of Tertulia used by %s is too old to communicate with this node.", people)
		hint = "Ask them to update Tertulia."
		return message, hint
	case chat.WarnTooNew:
		return fmt.Sprintf("This version of Tertulia is too old to communicate with %s.", people),
			"Update Tertulia on this computer."
	}
	return unknownWarning(w)
}

// splitWarning reports that the members have different final orders.
func splitWarning(w chat.Warning) (message, hint string) {
	hint = "People can keep sending messages. The node that created the room can make all members adopt its order"
	if w.Creator {
		hint = "People can keep sending messages. To make all members adopt this node's order"
	}
	return words.Split, fmt.Sprintf("%s: tertulia rooms recover %.12s --yes", hint, w.RoomID) + unlessCreator(w)
}

// oldVoterWarning reports that a restored node's earlier copy still has its vote.
func oldVoterWarning(w chat.Warning) (message, hint string) {
	hint = "People can keep sending messages. " +
		"If the earlier copy is permanently gone, the node that created the room can continue without it"
	if w.Creator {
		hint = "People can keep sending messages. If the earlier copy is permanently gone, continue without it"
	}
	return words.OldVoter(w.Members), fmt.Sprintf("%s: tertulia rooms recover %.12s --yes", hint, w.RoomID) + unlessCreator(w)
}

// unlessCreator returns the advice for a member that depends on the creator's computer, and "" on that computer.
func unlessCreator(w chat.Warning) string {
	if w.Creator {
		return ""
	}
	return words.WithoutCreator(w.RoomID)
}

// clockWarning reports that this computer's clock differs from that of other members.
func clockWarning(w chat.Warning) (message, hint string) {
	side := "ahead of"
	if w.Time < 0 {
		side = "behind"
	}
	message = fmt.Sprintf("This computer's clock is %s %s the clock of %s.",
		formatDuration(w.Time.Abs()), side, words.List(w.Members))
	hint = "Correct the clock that is wrong, because messages show its time. On Linux: timedatectl set-ntp true"
	return message, hint
}

// newcomersWarning reports that people are waiting to be admitted.
func newcomersWarning(w chat.Warning) (message, hint string) {
	names := make([]string, len(w.Members))
	for i, name := range w.Members {
		names[i] = quoted(name)
	}
	return newcomerWarning(w.Room, words.List(names))
}

// stalledWarning reports that no message becomes final, although enough members are online.
func stalledWarning(w chat.Warning) (message, hint string) {
	where := "on this computer"
	if len(w.Members) > 0 {
		where = "at " + words.List(w.Members)
	}
	message = fmt.Sprintf("No message has become final for %s, although enough members are online.",
		formatDuration(w.Time))
	hint = fmt.Sprintf("No message is lost. Restart Tertulia %s. "+
		"If that does not help, report it with: tertulia doctor --bundle FILE", where)
	return message, hint
}

// unknownWarning describes a kind of warning that only a newer version of the program knows.
func unknownWarning(w chat.Warning) (message, hint string) {
	return "The node reports a warning that this version of Tertulia does not recognize (" + string(w.Kind) + ").",
		"Update Tertulia to see the details."
}

// majorityHint advises recovery only if no barrier explains the absence of the voters. Otherwise it refers to the
// help, because a barrier does not prove that the voters still exist.
func majorityHint(w chat.Warning) string {
	const (
		goOn   = "People can keep sending messages. "
		lost   = goOn + "If too many of these computers are permanently lost, and not just unreachable, "
		ifLost = " Only if the missing computers are permanently lost, see: tertulia rooms --help"
	)
	switch {
	case w.Barrier == chat.BarrierSearchOff:
		return goOn + words.Elsewhere(chat.InternetOff) + ifLost
	case w.Barrier != "":
		return goOn + "These computers may just be unreachable from here. " +
			"Another network, a mailbox or a relay would help." +
			ifLost
	case w.Creator:
		return lost + "this node can continue without them: tertulia rooms recover ROOM"
	}
	return lost + "the node that created the room can continue without them." + unlessCreator(w)
}

func removedVotersHint(w chat.Warning) string {
	who := "the node that created the room"
	if w.Creator {
		who = "this node"
	}
	return fmt.Sprintf("People can keep sending messages. If that computer will not be online again, "+
		"%s can continue without its vote: tertulia rooms recover %.12s",
		who, w.RoomID) + unlessCreator(w)
}

func undeliveredWarning(w chat.Warning) (message, hint string) {
	what := "A disappearing message or its file was"
	if w.Count > 1 {
		what = fmt.Sprintf("%d disappearing messages or their files were", w.Count)
	}
	return fmt.Sprintf("%s erased in %s without a confirmed delivery to %s.", what, w.Room, words.List(w.Members)),
		fmt.Sprintf(
			"A disappearing message is kept for %s for an offline computer, "+
				"but for a phone only until its timer ends. Send the message again if it still matters.",
			jsonline.TimerWords(chat.DeliveryLimit))
}

func firewallWarning(w chat.Warning) (message, hint string) {
	who := "the inviter"
	there := "there"
	if len(w.Members) > 0 {
		who = words.List(w.Members)
	}
	if len(w.Members) > 1 {
		there = "at " + w.Members[0]
	}
	message = fmt.Sprintf(
		"This computer can see %s on the local network, but a firewall is blocking the connection.", who)
	hint = fmt.Sprintf(
		"Allow Tertulia through the firewall on either side: TCP port %d here, or port %d %s. "+
			"On Windows, allow it on public networks, too.", w.OwnPort, w.Port, there)
	return message, hint
}

// NewcomerWarning returns the text for a join request, and a hint on how an administrator can answer it.
func NewcomerWarning(e chat.Event) (message, hint string) {
	message, hint = newcomerWarning(e.Room, quoted(e.Title))
	return message + removedBefore(e.RemovedBy), hint
}

// ClaimWords describes an event of type chat.EventClaim, and says how to answer it.
func ClaimWords(e chat.Event) string {
	return fmt.Sprintf("A new browser asks to continue as %s in %s. "+
		"Ask that person for the number shown in the browser, then run: tertulia members confirm %.12s %s NUMBER",
		quoted(e.Title), e.Room, e.RoomID, e.PersonID)
}

func newcomerWarning(room, people string) (message, hint string) {
	message = fmt.Sprintf("%s would like to join %s.", people, room)
	hint = "See the requests: tertulia members requests ROOM. Accept: tertulia members accept ROOM NAME. " +
		"Refuse: tertulia members refuse ROOM NAME"
	return message, hint
}

// removedBefore returns a sentence stating that the administrator by removed the newcomer earlier, or "" if
// by is empty.
func removedBefore(by string) string {
	if by == "" {
		return ""
	}
	return " " + by + " removed this member before. " +
		"If their computer was lost and this is its backup, whoever has that computer would get in too. " +
		"Then refuse, and ask them to join with an empty data directory."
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
	message = fmt.Sprintf("%s in %s came too late for %s: the message had already disappeared for them.",
		what, w.Room, words.List(w.Members))
	hint = "They may have read the earlier text. Write the correction as a new message."
	return message, hint
}

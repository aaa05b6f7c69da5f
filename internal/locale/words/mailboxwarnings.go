package words

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"tertulia/chat"
)

// LostAfter is how long a node that settles the order must be unreachable before the hint explains how to
// recover without it. Recovery can reorder messages, so a mere restart must not trigger the hint.
const LostAfter = 5 * time.Minute

// MailboxWarning returns the English message and hint for a mailbox warning. first is the first of w.Members,
// quoted for the shell.
func MailboxWarning(w chat.Warning, first string) (message, hint string) {
	//exhaustive:ignore
	switch w.Kind {
	case chat.WarnRestored:
		return nodeRestored(w)
	case chat.WarnMailboxWaits:
		return mailboxNotVoting(w)
	case chat.WarnMailboxRestored:
		return mailboxRestored(w, first)
	case chat.WarnMailboxFull:
		return fullMessage(w), fullHint(w)
	case chat.WarnMailboxUnreached:
		message = "The mailbox " + List(w.Members) + " cannot be reached. " +
			"Messages are delivered only while people are online at the same time."
		return message, movedHint(w)
	case chat.WarnMailboxDropped:
		return mailboxDropped(w, first)
	case chat.WarnNeedsMailbox:
		return needsMailbox(w)
	}
	return mailboxAway(w, first)
}

// roomName returns the name of the warning's room, or a description if the room has no name.
func roomName(w chat.Warning) string { return cmp.Or(w.Room, "a private conversation") }

// removeCommand returns the command that removes a mailbox from the warning's room.
func removeCommand(w chat.Warning, mailbox string) string {
	return fmt.Sprintf("tertulia mailbox remove %s --room %.12s", mailbox, w.RoomID)
}

// nodeRestored describes chat.WarnRestored.
func nodeRestored(w chat.Warning) (message, hint string) {
	message = "This node was restored or moved. It will settle the message order of " + roomName(w) +
		" again once these members have been online: " + strings.Join(w.Members, ", ") + "."
	hint = "This node still stores messages in the meantime. " +
		"If one of these devices is permanently lost, an administrator must remove it from the room."
	return message, hint
}

// mailboxNotVoting describes chat.WarnMailboxWaits. If w has no members, the mailbox is this node.
func mailboxNotVoting(w chat.Warning) (message, hint string) {
	if len(w.Members) == 0 {
		message = "This mailbox was chosen to settle the message order of " + roomName(w) +
			", but is not a voter there yet, so messages are waiting to become final."
		hint = fmt.Sprintf("The mailbox becomes a voter when most voters are online at the same time. "+
			"If it was restored from an older backup, an administrator must run this on the other computer: "+
			"tertulia mailbox settle NAME --room %.12s --lost", w.RoomID)
		return message, hint
	}
	message = List(w.Members) + " is online, but is not making messages final. " +
		"It was probably restored or moved, and is waiting until every member's device has been online."
	hint = "People can keep sending and reading messages. " +
		"To see which devices are missing, its owner can run this on the other computer: tertulia status"
	return message, hint
}

// mailboxRestored describes chat.WarnMailboxRestored. mailbox is the mailbox's name, quoted for the shell.
func mailboxRestored(w chat.Warning, mailbox string) (message, hint string) {
	action := "An administrator can remove it as a voter"
	if w.Admin {
		action = "Remove it as a voter"
	}
	if w.Member { // a member's new instance inherits the vote once all members have been online (P14)
		message = "The computer of " + List(w.Members) + " was restored or moved. " +
			"It settles the message order, so no messages become final for now."
		hint = fmt.Sprintf("That usually ends once every member has been online together with it. If it does not, an administrator "+
			"can run this, after which newer messages may change position: tertulia mailbox settle %s --room %.12s --lost", mailbox, w.RoomID)
		return message, hint
	}
	message = List(w.Members) + " was restored from an older backup. " +
		"It settles the message order, so no messages can become final."
	hint = fmt.Sprintf("Messages that became final after the backup may change position. "+
		"Without --room, the command applies to all direct conversations and notes. "+
		"%s, and let it settle the order again: tertulia mailbox settle %s --room %.12s --lost",
		action, mailbox, w.RoomID)
	return message, hint
}

// mailboxDropped describes chat.WarnMailboxDropped. mailbox is the mailbox's name, quoted for the shell.
func mailboxDropped(w chat.Warning, mailbox string) (message, hint string) {
	names := List(w.Members)
	remove := removeCommand(w, mailbox)
	if w.Enough > 0 {
		message = "The mailbox " + names + " no longer stores this room. " +
			"It settled the message order, so no messages can become final."
		hint = fmt.Sprintf("The mailbox may have been restored from a backup that is older than the room. "+
			"Its owner can show its link with `mailbox links`. "+
			"An administrator can then remove it as a voter and add it again: "+
			"tertulia mailbox add LINK --room %.12s --settle --lost. "+
			"To continue without the mailbox: %s --lost", w.RoomID, remove)
		return message, hint
	}
	return "The mailbox " + names + " no longer stores this room.",
		"An administrator can add the mailbox's link again, or remove the mailbox: " + remove
}

// needsMailbox describes chat.WarnNeedsMailbox.
func needsMailbox(w chat.Warning) (message, hint string) {
	message = "The order of new messages has been tentative for a day, because too few members are online together."
	hint = fmt.Sprintf("An administrator whose computer stays on can settle the order there: tertulia rooms keep-going %.12[1]s on --settle. "+
		"A mailbox can do so too. Start one on a server: tertulia --headless --mailbox. "+
		"Then an administrator must add it: tertulia mailbox add LINK --room %.12[1]s --settle", w.RoomID)
	return message, hint
}

// mailboxAway describes chat.WarnMailboxAway: the mailbox or member that settles the order cannot be reached. name is
// its name, quoted for the shell.
func mailboxAway(w chat.Warning, name string) (message, hint string) {
	who := "an administrator can take"
	if w.Admin {
		who = "take"
	}
	remove := removeCommand(w, name)
	hint = "People can keep sending and reading messages."
	if w.Member {
		remove = fmt.Sprintf("tertulia mailbox settle %s --room %.12s --off", name, w.RoomID)
	} else {
		hint += " " + movedHint(w)
	}
	if w.Time >= LostAfter {
		hint = strings.TrimSuffix(hint, ".") +
			". If it is permanently lost, " + who + " away its role as voter: " + remove + " --lost"
	}
	message = "Messages cannot become final until " + List(w.Members) +
		" can be reached, because it settles the message order."
	return message, hint
}

// movedHint explains how to reconnect to a mailbox whose address may have changed.
func movedHint(w chat.Warning) string {
	paste := fmt.Sprintf(
		"ask its owner for the new link. "+
			"Any member can add the link, and the others learn the new address when they connect to that member: "+
			"tertulia mailbox add LINK --room %.12s", w.RoomID)
	if w.DNSName != "" {
		return "The DNS name " + w.DNSName + " is looked up on every attempt. " +
			"If the mailbox now has a different name or port, " + paste
	}
	return "If the mailbox has moved to another address, " + paste
}

// fullMessage explains what a full mailbox rejects, why, and whether that keeps messages from becoming final.
func fullMessage(w chat.Warning) string {
	message := "This mailbox"
	switch {
	case w.Member:
		message = "The mailbox on " + List(w.Members) + "'s computer"
	case len(w.Members) > 0:
		message = "The mailbox " + List(w.Members)
	}
	causes := map[chat.Shortage]string{
		chat.ShortOfDisk:  ": its disk is nearly full",
		chat.ShortOfQuota: ": the room has reached its quota",
		chat.ShortOfFiles: ": the room has too many files stored there",
	}
	why := causes[w.Shortage]
	if w.OnlyFiles {
		return message + " has no space for files" + why + ". It still accepts messages."
	}
	message += " has no space" + why + ". It keeps the stored messages, but accepts no new ones."
	if w.Enough > 0 {
		message += " It settles the message order, so no messages can become final until it has space."
	}
	return message
}

// fullHint says what the owner of a full mailbox can do.
func fullHint(w chat.Warning) string {
	if w.Member && w.Shortage != chat.ShortOfDisk { // the limits of a keeper's mailbox cannot be changed
		return "The rest is delivered while both of you are online."
	}
	who := "You"
	where := ""
	if len(w.Members) > 0 {
		who = "The mailbox's owner"
		where = ", on the other computer"
	}
	reserve := fmt.Sprintf(
		"The mailbox always keeps %d MiB of its disk free, and stores files only while %d MiB are free. ",
		chat.MailboxSpareOfEntries>>20, chat.MailboxSpareOfFiles>>20)
	limits := fmt.Sprintf("%s: tertulia mailbox limits --room %.12s", where, w.RoomID)
	switch w.Shortage {
	case chat.ShortOfDisk:
		return reserve + who + " can free space on that disk. The mailbox then resumes automatically."
	case chat.ShortOfQuota:
		return who + " can raise the quota" + limits + " --quota SIZE"
	case chat.ShortOfFiles:
		return who + " can have files deleted sooner" + limits + " --file-days DAYS"
	}
	return reserve + who + " can free space or raise the quota" + limits + " --quota SIZE"
}

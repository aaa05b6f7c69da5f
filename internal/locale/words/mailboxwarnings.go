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
	names := List(w.Members)
	remove := fmt.Sprintf("tertulia mailbox remove %s --room %.12s", first, w.RoomID)
	switch {
	case w.Kind == chat.WarnRestored:
		return "This node was restored or moved. It will settle the message order of " + cmp.Or(w.Room, "a private conversation") + " again once these members have been online: " + strings.Join(w.Members, ", ") + ".",
			"This node still stores messages in the meantime. If one of these devices is permanently lost, an " +
				"administrator must remove it from the room."
	case w.Kind == chat.WarnMailboxWaits && len(w.Members) == 0:
		return "This mailbox was chosen to settle the message order of " + cmp.Or(w.Room, "a private conversation") + ", but is not a voter there yet, so messages are waiting to become final.",
			fmt.Sprintf(
				"The mailbox becomes a voter when most voters are online at the same time. "+
					"If it was restored from an older backup, an administrator must run this on the other computer: "+
					"tertulia mailbox settle NAME --room %.12s --lost", w.RoomID)
	case w.Kind == chat.WarnMailboxWaits:
		return names + " is online, but is not making messages final. It was probably restored or moved, and is " +
				"waiting until every member's device has been online.",
			"People can keep sending and reading messages. To see which devices are missing, its owner can run this " +
				"on the other computer: tertulia status"
	case w.Kind == chat.WarnMailboxRestored:
		hint = "An administrator can remove it as a voter"
		if w.Admin {
			hint = "Remove it as a voter"
		}
		return names + " was restored from an older backup. It settles the message order, so no messages can " +
				"become final.",
			fmt.Sprintf(
				"Messages that became final after the backup may change position. "+
					"Without --room, the command applies to all direct conversations and notes. "+
					"%s, and let it settle the order again: tertulia mailbox settle %s --room "+
					"%.12s --lost", hint, first, w.RoomID)
	case w.Kind == chat.WarnMailboxFull:
		return fullMessage(w), fullHint(w)
	case w.Kind == chat.WarnMailboxUnreached:
		return "The mailbox " + names + " cannot be reached. Messages are delivered only while people are online at " +
			"the same time.", movedHint(w)
	case w.Kind == chat.WarnMailboxDropped && w.Enough > 0:
		return "The mailbox " + names + " no longer stores this room. It settled the message order, so no messages " +
				"can become final.",
			fmt.Sprintf(
				"The mailbox may have been restored from a backup that is older than the room. "+
					"Its owner can show its link with `mailbox links`. An administrator can then remove it as a voter "+
					"and add it again: tertulia mailbox add LINK --room %.12s --settle --lost. "+
					"To continue without the mailbox: %s --lost", w.RoomID, remove)
	case w.Kind == chat.WarnMailboxDropped:
		return "The mailbox " + names + " no longer stores this room.",
			"An administrator can add the mailbox's link again, or remove the mailbox: " + remove
	case w.Kind == chat.WarnNeedsMailbox:
		return "No message has become final for a day, because a majority of members is never online at the same time.",
			fmt.Sprintf(
				"A mailbox can settle the message order instead. Start a mailbox on a computer that is always on: "+
					"tertulia --headless --mailbox. Then an administrator must add it: tertulia mailbox add LINK --room "+
					"%.12s --settle", w.RoomID)
	}
	who := "an administrator can take"
	if w.Admin {
		who = "take"
	}
	if w.Member {
		remove = fmt.Sprintf("tertulia mailbox settle %s --room %.12s --off", first, w.RoomID)
	}
	hint = "People can keep sending and reading messages."
	if !w.Member {
		hint += " " + movedHint(w)
	}
	if w.Time >= LostAfter {
		hint = strings.TrimSuffix(hint, ".") + ". If it is permanently lost, " + who + " away its " +
			"role as voter: " + remove + " --lost"
	}
	return "Messages cannot become final until " + names + " can be reached, because it settles the " +
		"message order.", hint
}

// movedHint explains how to reconnect to a mailbox whose address may have changed.
func movedHint(w chat.Warning) string {
	paste := fmt.Sprintf(
		"ask its owner for the new link. Any member can add the link, and the others learn the new address when they "+
			"connect to that member: tertulia mailbox add LINK --room %.12s", w.RoomID)
	if w.DNSName != "" {
		return "The DNS name " + w.DNSName + " is looked up on every attempt. If the mailbox now has a different " +
			"name or port, " + paste
	}
	return "If the mailbox has moved to another address, " + paste
}

// fullMessage explains what a full mailbox rejects, why, and whether that keeps messages from becoming final.
func fullMessage(w chat.Warning) string {
	message := "This mailbox"
	if len(w.Members) > 0 {
		message = "The mailbox " + List(w.Members)
	}
	why := map[chat.Shortage]string{
		chat.ShortOfDisk:  ": its disk is nearly full",
		chat.ShortOfQuota: ": the room has reached its quota",
		chat.ShortOfFiles: ": the room has too many files stored there",
	}[w.Shortage]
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
	who, where := "You", ""
	if len(w.Members) > 0 {
		who, where = "The mailbox's owner", ", on the other computer"
	}
	reserve := fmt.Sprintf(
		"The mailbox always keeps %d MiB of its disk free, and stores files only while %d "+
			"MiB are free. ", chat.MailboxSpareOfEntries>>20, chat.MailboxSpareOfFiles>>20)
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

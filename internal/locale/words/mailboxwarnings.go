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
		return "This node was restored or moved, and settles " + cmp.Or(w.Room, "a private conversation") + " again when these have been online: " + strings.Join(w.Members, ", ") + ".",
			"It keeps messages meanwhile. If one of these devices is lost for good, an administrator removes it from the room."
	case w.Kind == chat.WarnMailboxWaits && len(w.Members) == 0:
		return "This mailbox is to settle " + cmp.Or(w.Room, "a private conversation") + ", but has no vote there, and messages wait.",
			fmt.Sprintf("It gets the votes when most voters are online together. If it was restored from an older backup, an administrator runs this on the other computer: "+
				"tertulia mailbox settle NAME --room %.12s --lost", w.RoomID)
	case w.Kind == chat.WarnMailboxWaits:
		return names + " is online, but makes nothing final. It was probably restored or moved, and waits until every member's device has been online.",
			"People can go on writing and reading. Its owner sees whom it waits for, on the other computer: tertulia status"
	case w.Kind == chat.WarnMailboxRestored:
		hint = "An administrator can take its votes back"
		if w.Admin {
			hint = "Take its votes back"
		}
		return names + " was restored from an older backup. It settles the order, so nothing becomes final.",
			fmt.Sprintf("What became final after the backup may get another place. Without --room, the command is for all direct conversations and notes. "+
				"%s, and let it settle again: tertulia mailbox settle %s --room %.12s --lost", hint, first, w.RoomID)
	case w.Kind == chat.WarnMailboxFull:
		return fullMessage(w), fullHint(w)
	case w.Kind == chat.WarnMailboxUnreached:
		return "The mailbox " + names + " cannot be reached. Messages arrive only while people are online together.", movedHint(w)
	case w.Kind == chat.WarnMailboxDropped && w.Enough > 0:
		return "The mailbox " + names + " does not keep the room any more. It settled the order, so nothing becomes final.",
			fmt.Sprintf("It may have been restored from a backup that is older than the room. Its owner sees its link with `mailbox links`. "+
				"An administrator takes the votes back and adds it again: tertulia mailbox add LINK --room %.12s --settle --lost. To go on without it: %s --lost", w.RoomID, remove)
	case w.Kind == chat.WarnMailboxDropped:
		return "The mailbox " + names + " does not keep the room any more.", "An administrator can add its link again, or remove it: " + remove
	case w.Kind == chat.WarnNeedsMailbox:
		return "Nothing has become final for a day, because most members are never online together.",
			fmt.Sprintf("A mailbox can settle the order. Start one on a computer that is always on: tertulia --headless --mailbox. "+
				"Then an administrator adds it: tertulia mailbox add LINK --room %.12s --settle", w.RoomID)
	}
	who := "an administrator can take"
	if w.Admin {
		who = "take"
	}
	if w.Member {
		remove = fmt.Sprintf("tertulia mailbox settle %s --room %.12s --off", first, w.RoomID)
	}
	hint = "People can go on writing and reading."
	if !w.Member {
		hint += " " + movedHint(w)
	}
	if w.Time >= LostAfter {
		hint = strings.TrimSuffix(hint, ".") + ". If it is lost for good, " + who + " the votes back: " + remove + " --lost"
	}
	return "Nothing becomes final until " + names + " can be reached, where the order is settled.", hint
}

// movedHint explains how to reconnect to a mailbox whose address may have changed.
func movedHint(w chat.Warning) string {
	paste := fmt.Sprintf("ask its owner for its new link. Any member can paste that, and those who meet the member then find the mailbox too: "+
		"tertulia mailbox add LINK --room %.12s", w.RoomID)
	if w.DNSName != "" {
		return "Its name " + w.DNSName + " is looked up at each attempt. If it has another name or port now, " + paste
	}
	return "If it has moved to another address, " + paste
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
		chat.ShortOfFiles: ": the room has too many there",
	}[w.Shortage]
	if w.OnlyFiles {
		return message + " has no space for files" + why + ". It still takes messages."
	}
	message += " has no space" + why + ". It keeps what it has, and takes nothing new."
	if w.Enough > 0 {
		message += " It settles the order, so nothing becomes final until it has space."
	}
	return message
}

// fullHint says what the owner of a full mailbox can do.
func fullHint(w chat.Warning) string {
	who, where := "You", ""
	if len(w.Members) > 0 {
		who, where = "Its owner", ", on the other computer"
	}
	reserve := fmt.Sprintf("It leaves %d MiB of its disk free, and files leave %d MiB. ", chat.MailboxSpareOfEntries>>20, chat.MailboxSpareOfFiles>>20)
	limits := fmt.Sprintf("%s: tertulia mailbox limits --room %.12s", where, w.RoomID)
	switch w.Shortage {
	case chat.ShortOfDisk:
		return reserve + who + " can free space on that disk. The mailbox then goes on by itself."
	case chat.ShortOfQuota:
		return who + " can raise the quota" + limits + " --quota SIZE"
	case chat.ShortOfFiles:
		return who + " can have files deleted sooner" + limits + " --file-days DAYS"
	}
	return reserve + who + " can free space or raise the quota" + limits + " --quota SIZE"
}

package words

import (
	"cmp"
	"fmt"
	"strings"

	"tertulia/chat"
)

// MailboxWarning says in English what a warning about mailboxes means, and what to do about it. first is the first of
// its members, as a word for a shell.
func MailboxWarning(w chat.Warning, first string) (message, hint string) {
	disk := fmt.Sprintf("It leaves %d MiB of its disk free, and files leave %d MiB. It notices new space within a minute. ", chat.MailboxSpareOfEntries>>20, chat.MailboxSpareOfFiles>>20)
	owner := disk + fmt.Sprintf("Its owner can free space or raise the quota, on the other computer: tertulia mailbox limits --room %.12s --quota SIZE", w.RoomID)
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
		if hint = "An administrator can take its votes back"; w.Admin {
			hint = "Take its votes back"
		}
		return names + " was restored from an older backup. It settles the order, so nothing becomes final.",
			fmt.Sprintf("What became final after the backup may get another place. Without --room, the command is for all direct conversations and notes. "+
				"%s, and let it settle again: tertulia mailbox settle %s --room %.12s --lost", hint, first, w.RoomID)
	case w.Kind == chat.WarnMailboxFull && len(w.Members) == 0:
		message = "This mailbox has no space for the room. It keeps what it has, and takes nothing new."
		if w.OnlyFiles {
			message = "This mailbox has no space for the room's files. It still takes messages."
		}
		return message, disk + fmt.Sprintf("If the disk has more, raise the quota: tertulia mailbox limits --room %.12s --quota SIZE", w.RoomID)
	case w.Kind == chat.WarnMailboxDropped && w.Enough > 0:
		return "The mailbox " + names + " does not keep the room any more. It settled the order, so nothing becomes final.",
			fmt.Sprintf("It may have been restored from a backup that is older than the room. Its owner sees its link with `mailbox links`. "+
				"To add it again with `mailbox add LINK --room %.12s --settle`, an administrator first takes the votes back: %s --lost", w.RoomID, remove)
	case w.Kind == chat.WarnMailboxDropped:
		return "The mailbox " + names + " does not keep the room any more.", "An administrator can add its link again, or remove it: " + remove
	case w.Kind == chat.WarnMailboxFull && w.OnlyFiles:
		return "There is no space for files at " + names + ". Messages still wait in the mailbox.", owner
	case w.Kind == chat.WarnMailboxFull:
		return "There is no space at " + names + ". The mailbox keeps what it has, and takes nothing new.", owner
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
	return "Nothing becomes final until " + names + " can be reached, where the order is settled.",
		"People can go on writing and reading. If it is lost for good, " + who + " the votes back: " + remove + " --lost"
}

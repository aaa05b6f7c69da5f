package words

import (
	"fmt"

	"tertulia/chat"
)

// MailboxWarning says in English what a warning about mailboxes means, and what to do about it.
func MailboxWarning(w chat.Warning) (message, hint string) {
	const owner = "Its owner can raise the quota, on the other computer: tertulia mailbox limits --quota SIZE"
	names := List(w.Members)
	switch {
	case w.Kind == chat.WarnMailboxFull && w.OnlyFiles:
		return "There is no space for files at " + names + ". Messages still wait in the mailbox.", owner
	case w.Kind == chat.WarnMailboxFull:
		return "There is no space at " + names + ". The mailbox keeps what it has, and takes nothing new.", owner
	case w.Kind == chat.WarnNeedsMailbox:
		return "Nothing has become final for a day, because most members are never online together.",
			fmt.Sprintf("A mailbox can settle the order. Start one on a computer that is always on: tertulia --headless --mailbox. "+
				"Then an administrator adds it: tertulia mailbox add LINK --room %.12s --settle", w.RoomID)
	}
	hint = "People can go on writing and reading. If it is lost for good, an administrator can take the votes back."
	if w.Admin {
		hint = fmt.Sprintf("People can go on writing and reading. If it is lost for good, take the votes back: tertulia mailbox remove NAME --room %.12s --lost", w.RoomID)
	}
	return "Nothing becomes final until " + names + " can be reached, where the order is settled.", hint
}

package invite

import (
	"time"

	"tertulia/chat"
)

const mailboxScheme = "tertulia-mailbox:"

// Mailbox is the link by which people use a mailbox. Its Username is the mailbox's name.
type Mailbox Attach

// String returns the link.
func (m Mailbox) String() string { return Attach(m).write(mailboxScheme) }

// ParseMailbox reads the first mailbox link in s, as Parse reads an invite.
func ParseMailbox(s string) (Mailbox, error) {
	const hint = "A mailbox link begins with %q. The mailbox prints it when it starts."
	a, err := find(s, form[Attach]{scheme: mailboxScheme, version: attachVersion, article: "a", name: "mailbox link", read: readAttach, none: hint})
	if _, wrong := Parse(s, time.Time{}); err != nil && wrong == nil {
		err = chat.Errorf(chat.CodeInvalid, "This is an invite to a room, not a mailbox link.").WithHint(hint, mailboxScheme)
	}
	return Mailbox(a), err
}

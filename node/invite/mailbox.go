package invite

import (
	"time"

	"github.com/mr-tron/base58"

	"tertulia/chat"
)

const mailboxScheme = "tertulia-mailbox:"

// Mailbox is a link that gives access to a mailbox. Its Username is the mailbox's name.
type Mailbox Attach

// String returns the link.
func (m Mailbox) String() string { return Attach(m).write(mailboxScheme) }

// PeerID returns the id of the mailbox, as in chat.Mailbox. That is libp2p's form of an Ed25519 key, which is
// encoded here because front ends read links without linking libp2p.
func (m Mailbox) PeerID() string {
	const prefix = "\x00\x24\x08\x01\x12\x20" // an identity multihash of 36 bytes, and the header of the key
	return base58.Encode(append([]byte(prefix), m.Node.Device[:]...))
}

// ParseMailbox reads the first mailbox link in s, as Parse reads an invite.
func ParseMailbox(s string) (Mailbox, error) {
	const hint = "A mailbox link begins with %q. The mailbox prints it when it starts."
	a, err := find(s, form[Attach]{
		scheme:  mailboxScheme,
		version: attachVersion,
		article: "a",
		name:    "mailbox link",
		read:    readAttach,
		none:    hint,
	})
	if _, wrong := Parse(s, time.Time{}); err != nil && wrong == nil {
		err = chat.Errorf(chat.CodeInvalid, "This is an invite to a room, not a mailbox link.").
			WithHint(hint, mailboxScheme)
	}
	return Mailbox(a), err
}

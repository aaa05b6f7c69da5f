package wire

import "tertulia/ordering"

// MaxMail is the maximum size of Data in a MailRequest or MailReply.
const MaxMail = 512 << 10

// MailRequest is a remote procedure call to a mailbox. The format of Data depends on Call.
type MailRequest struct {
	Call string
	Room ordering.RoomID // zero if the call is not about a room
	Data []byte
}

func (f *MailRequest) fields(c *coder) {
	c.name(&f.Call)
	c.fixed(f.Room[:])
	c.bytes(&f.Data, MaxMail)
}

// MailReply answers a MailRequest.
type MailReply struct {
	Refused string // reason for a refusal; empty on success
	Data    []byte
}

func (f *MailReply) fields(c *coder) {
	c.text(&f.Refused, MaxRefused)
	c.bytes(&f.Data, MaxMail)
}

package wire

import "tertulia/ordering"

// MaxMail is the most bytes of the Data of a MailRequest or MailReply.
const MaxMail = 512 << 10

// MailRequest asks something of a mailbox. What the Data is depends on the Call.
type MailRequest struct {
	Call string
	Room ordering.RoomID // zero if it concerns none
	Data []byte
}

func (f *MailRequest) fields(c *coder) {
	c.name(&f.Call)
	c.fixed(f.Room[:])
	c.bytes(&f.Data, MaxMail)
}

// MailReply answers a MailRequest.
type MailReply struct {
	Refused string // why; "" if it was done
	Data    []byte
}

func (f *MailReply) fields(c *coder) {
	c.text(&f.Refused, MaxRefused)
	c.bytes(&f.Data, MaxMail)
}

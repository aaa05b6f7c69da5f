package wire

import "tertulia/ordering"

// Limits of what the devices of one person tell each other.
const (
	MaxFacts     = 1536
	MaxFactKey   = 140 // bytes
	MaxFactValue = ordering.MaxName
	MaxWanted    = 256 // rooms in a DevicesRequest
	MaxInvites   = 8   // in a DevicesReply
)

// Fact is something that all devices of a person are to know. Of two with one key, the later one counts.
type Fact struct {
	Key, Value string
	At         int64 // Unix time in milliseconds, or more: it is later than the fact that it replaces
}

func (c *coder) facts(facts *[]Fact) {
	list(c, facts, MaxFacts, 12, func(f *Fact) {
		c.text(&f.Key, MaxFactKey)
		c.text(&f.Value, MaxFactValue)
		c.time(&f.At)
	})
}

// DevicesRequest tells another device of the same person what the sender knows.
type DevicesRequest struct {
	Secret string // of a link code, from a new device; else ""
	Facts  []Fact
	Wanted []ordering.RoomID // rooms of the person that the sender is not in
}

func (f *DevicesRequest) fields(c *coder) {
	c.text(&f.Secret, MaxSecret)
	c.facts(&f.Facts)
	list(c, &f.Wanted, MaxWanted, ordering.HashSize, func(r *ordering.RoomID) { c.fixed(r[:]) })
}

// DevicesReply answers a DevicesRequest.
type DevicesReply struct {
	Refused string   // RefusedLink, RefusedRemoved, RefusedBusy, or ""
	Person  [32]byte // seed of the person's key, for a new device
	Facts   []Fact
	Invites []string // to some of the wanted rooms
}

func (f *DevicesReply) fields(c *coder) {
	c.text(&f.Refused, MaxRefused)
	c.fixed(f.Person[:])
	c.facts(&f.Facts)
	list(c, &f.Invites, MaxInvites, 2, func(link *string) { c.text(link, MaxOfferInvite) })
}

package wire

import "tertulia/ordering"

// Limits of the sync messages between a person's linked devices.
const (
	MaxFacts     = 1536
	MaxFactKey   = 140 // bytes
	MaxFactValue = ordering.MaxName
	MaxWanted    = 256 // rooms in a DevicesRequest
	MaxInvites   = 8   // in a DevicesReply
)

// Fact is a key-value pair that is replicated among a person's devices. For each key, the latest timestamp
// wins.
type Fact struct {
	Key, Value string
	At         int64 // Unix milliseconds, raised if needed to exceed the previous value
}

func (c *coder) facts(facts *[]Fact) {
	list(c, facts, MaxFacts, 12, func(f *Fact) {
		c.text(&f.Key, MaxFactKey)
		c.text(&f.Value, MaxFactValue)
		c.time(&f.At)
	})
}

// DevicesRequest sends a device's facts to another device of the same person.
type DevicesRequest struct {
	Secret string // the link code's secret if the sender is new; otherwise ""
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
	Invites []string // invite links to some of the wanted rooms
}

func (f *DevicesReply) fields(c *coder) {
	c.text(&f.Refused, MaxRefused)
	c.fixed(f.Person[:])
	c.facts(&f.Facts)
	list(c, &f.Invites, MaxInvites, 2, func(link *string) { c.text(link, MaxOfferInvite) })
}

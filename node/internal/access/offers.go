package access

import (
	"crypto/rand"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/node/invite"
	"tertulia/ordering"
)

// Rooms nearby: a room may be offered to whoever is on the same network. The offer
// is an invite for that device alone, which this node keeps in memory and honours
// itself, so asking writes nothing into the room.

// Limits of offers.
const (
	maxOffers  = 256       // invites kept
	OfferLasts = time.Hour // and how long
	offerUses  = 4         // admissions by one, as a lost answer needs another try
)

// offer is an invite that was handed to a device nearby.
type offer struct {
	to    ordering.DeviceKey
	link  invite.Link
	until time.Time
	uses  int // that are left
}

// Offers are the invites that were handed to devices nearby.
type Offers struct {
	mu   sync.Mutex
	made map[ordering.InviteKey]offer
}

// To completes the link of an invite for a device, or finds the one it has.
func (f *Offers) To(d ordering.DeviceKey, l invite.Link) (invite.Link, error) {
	now := time.Now()
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.made == nil {
		f.made = make(map[ordering.InviteKey]offer)
	}
	for key, o := range f.made {
		switch {
		case !now.Before(o.until) || o.uses <= 0:
			delete(f.made, key)
		case o.to == d && o.link.Room == l.Room && o.until.Sub(now) > OfferLasts/2:
			return o.link, nil
		}
	}
	if len(f.made) >= maxOffers {
		return l, chat.Errorf(chat.CodeBusy, "This node has made %d offers already.", maxOffers).WithHint("They end within an hour.")
	}
	rand.Read(l.Secret[:])
	l.Expires = time.UnixMilli(now.Add(OfferLasts).UnixMilli())
	f.made[l.PublicKey()] = offer{to: d, link: l, until: l.Expires, uses: offerUses}
	return l, nil
}

// Holds reports whether a key is that of an offer to a device.
func (f *Offers) Holds(d ordering.DeviceKey, room ordering.RoomID, key ordering.InviteKey) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	o, ok := f.made[key]
	return ok && o.to == d && o.link.Room == room && o.uses > 0 && time.Now().Before(o.until)
}

// Spend counts a use of an offer, if the key is that of one.
func (f *Offers) Spend(key ordering.InviteKey) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if o, ok := f.made[key]; ok {
		o.uses--
		f.made[key] = o
	}
}

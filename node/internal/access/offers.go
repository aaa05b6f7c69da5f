package access

import (
	"crypto/rand"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/node/invite"
	"tertulia/ordering"
)

// A room can be offered to devices on the same network. An offer is an invite for a single device. This node
// keeps it in memory and validates it itself, so requesting an offer writes no entry to the room.

// Limits of offers.
const (
	maxOffers     = 256       // outstanding offers
	OfferLifetime = time.Hour // lifetime of an offer
	offerUses     = 4         // admissions per offer; allows retries after a lost reply
)

// offer is an invite that was handed to a device nearby.
type offer struct {
	to    ordering.DeviceKey
	link  invite.Link
	until time.Time
	uses  int // remaining admissions
}

// Offers are the invites that were handed to devices nearby.
type Offers struct {
	mu   sync.Mutex
	made map[ordering.InviteKey]offer
}

// To returns an invite link for device d. It reuses an offer that has more than half its lifetime left, or
// else fills in the secret and expiry of l.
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
		case o.to == d && o.link.Room == l.Room && o.until.Sub(now) > OfferLifetime/2:
			return o.link, nil
		}
	}
	if len(f.made) >= maxOffers {
		return l, chat.Errorf(chat.CodeBusy,
			"This node has reached its limit of %d pending invites for nearby devices.", maxOffers).
			WithHint("These invites expire within an hour.")
	}
	rand.Read(l.Secret[:])
	l.Expires = time.UnixMilli(now.Add(OfferLifetime).UnixMilli())
	f.made[l.PublicKey()] = offer{to: d, link: l, until: l.Expires, uses: offerUses}
	return l, nil
}

// Holds reports whether key belongs to a valid offer of the room to device d.
func (f *Offers) Holds(d ordering.DeviceKey, room ordering.RoomID, key ordering.InviteKey) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	o, ok := f.made[key]
	if !ok || o.to != d || o.link.Room != room {
		return false
	}
	return o.uses > 0 && time.Now().Before(o.until)
}

// Spend counts one use of the offer with the given key, if there is such an offer.
func (f *Offers) Spend(key ordering.InviteKey) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if o, ok := f.made[key]; ok {
		o.uses--
		f.made[key] = o
	}
}

package access

import (
	"maps"

	"tertulia/ordering"
)

// Withdraw revokes all outstanding offers for a room.
func (f *Offers) Withdraw(room ordering.RoomID) {
	f.mu.Lock()
	defer f.mu.Unlock()
	maps.DeleteFunc(f.made, func(_ ordering.InviteKey, o offer) bool { return o.link.Room == room })
}

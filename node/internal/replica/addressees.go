package replica

import (
	"crypto/ed25519"
	"slices"

	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// An introduction that no room key can protect is addressed to a person, because the person's key passes from a replaced
// device to its replacement. A mailbox has no person, and is addressed by its device key.

// maxAddressees limits the people of a room to whom an introduction is addressed. One member is enough to reach the others.
const maxAddressees = 8

// Addressees returns the keys under which to address those of the given devices that are offline.
func (r *Room) Addressees(devices []ordering.DeviceKey) (keys [][32]byte) {
	v := r.View()
	for _, d := range devices {
		owner, hasOwner := v.Authors.Owner(d)
		key := [32]byte(owner.Person)
		if v.IsMailbox(d) {
			key = d
		} else if !hasOwner {
			continue
		}
		isSought := !v.IsOnline(d) && (!v.Bars(d) || r.isReplaced(v, d))
		if isSought && !slices.Contains(keys, key) && len(keys) < maxAddressees {
			keys = append(keys, key)
		}
	}
	return keys
}

// isReplaced reports whether other rooms show that the owner of the member d has unlinked it, and has another device.
func (r *Room) isReplaced(v *roomview.View, d ordering.DeviceKey) bool {
	owner, hasOwner := v.Authors.Owner(d)
	isOnlyUnlinked := v.Unlinked.Has(d) && !v.HasLeftBehind(d) && !v.Pair.Blocked
	return hasOwner && isOnlyUnlinked && len(r.Siblings.DevicesOf(owner.Person)) > 0
}

// AddresseeKey returns the private key for the introductions that are addressed to this device, or nil if it has none.
func (r *Room) AddresseeKey() ed25519.PrivateKey {
	if r.Host.Mailbox {
		return r.Host.Key
	}
	owner, _ := r.View().Authors.Owner(r.Host.Device)
	key, _ := r.People.KeyOf(owner.Person)
	return key
}

package host

import (
	"context"
	"crypto/ed25519"
	"encoding/hex"

	"tertulia/ordering"
)

// PhoneKeySetting returns the name of the setting that stores the key of a phone user.
func PhoneKeySetting(room ordering.RoomID, person ordering.PersonKey) string {
	return SettingPhoneKey + room.String() + "/" + hex.EncodeToString(person[:])
}

// PhoneKey returns the key of a phone user who has signed in at this node, or nil if the key is not stored.
func (h *Host) PhoneKey(
	ctx context.Context,
	room ordering.RoomID,
	person ordering.PersonKey,
) (ed25519.PrivateKey, error) {
	seed, err := h.Store.Get(ctx, PhoneKeySetting(room, person))
	if err != nil || len(seed) != ed25519.SeedSize {
		return nil, err
	}
	return ed25519.NewKeyFromSeed(seed), nil
}

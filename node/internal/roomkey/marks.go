package roomkey

import (
	"errors"
	"fmt"
	"slices"

	"golang.org/x/crypto/chacha20poly1305"

	"tertulia/ordering"
)

// marksPlace returns the additional data of the read marks that a device leaves at a mailbox. It is longer than the place
// of an entry's body, so neither can be taken for the other.
func marksPlace(room ordering.RoomID, from ordering.DeviceKey) []byte {
	return slices.Concat([]byte("tertulia mailbox read marks 1\x00"), room[:], from[:])
}

// EncryptMarks encrypts the read marks that a device leaves at a mailbox (M15).
func EncryptMarks(k ordering.RoomKey, plain []byte, room ordering.RoomID, from ordering.DeviceKey) []byte {
	return Encrypt(k, plain, marksPlace(room, from))
}

// DecryptMarks reverses [EncryptMarks]. ErrNoKey means that the key may arrive later; any other error is permanent.
func (r *Ring) DecryptMarks(sealed []byte, room ordering.RoomID, from ordering.DeviceKey) ([]byte, error) {
	const headerSize = ordering.KeyIDSize + chacha20poly1305.NonceSizeX
	if len(sealed) < headerSize {
		return nil, errors.New("node: the encrypted read marks are too short")
	}
	k, ok := r.Get(ordering.KeyID(sealed))
	if !ok {
		return nil, ErrNoKey
	}
	plain, err := mustAEAD(k).Open(nil, sealed[ordering.KeyIDSize:headerSize], sealed[headerSize:], marksPlace(room, from))
	if err != nil {
		return nil, fmt.Errorf("node: decrypt read marks: %w", err)
	}
	return plain, nil
}

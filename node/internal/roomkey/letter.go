package roomkey

import (
	"crypto/ed25519"
	"crypto/rand"
	"errors"

	"golang.org/x/crypto/nacl/box"

	"tertulia/internal/x25519"
	"tertulia/ordering"
)

const nonceSize = 24

// ErrLetter means that an encrypted letter is not from the expected device or was modified.
var ErrLetter = errors.New("node: a letter does not open")

// EncryptLetter encrypts and authenticates text from one device to another, using NaCl box.
func EncryptLetter(text []byte, from ed25519.PrivateKey, to ordering.DeviceKey) ([]byte, error) {
	public, err := x25519.Public(to)
	if err != nil {
		return nil, err
	}
	var nonce [nonceSize]byte
	rand.Read(nonce[:])
	return box.Seal(nonce[:], text, &nonce, public, x25519.Private(from)), nil
}

// DecryptLetter decrypts the output of [EncryptLetter]. It returns ErrLetter on failure.
func DecryptLetter(sealed []byte, from ordering.DeviceKey, to ed25519.PrivateKey) ([]byte, error) {
	if public, err := x25519.Public(from); err == nil && len(sealed) >= nonceSize {
		if text, ok := box.Open(nil, sealed[nonceSize:], (*[nonceSize]byte)(sealed), public, x25519.Private(to)); ok {
			return text, nil
		}
	}
	return nil, ErrLetter
}

package roomkey

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/sha512"
	"errors"

	"filippo.io/edwards25519"
	"golang.org/x/crypto/nacl/box"

	"tertulia/ordering"
)

const nonceSize = 24

// ErrLetter means that an encrypted letter is not from the expected device or was modified.
var ErrLetter = errors.New("node: a letter does not open")

// EncryptLetter encrypts and authenticates text from one device to another, using NaCl box.
func EncryptLetter(text []byte, from ed25519.PrivateKey, to ordering.DeviceKey) ([]byte, error) {
	public, err := publicX(to)
	if err != nil {
		return nil, err
	}
	var nonce [nonceSize]byte
	rand.Read(nonce[:])
	return box.Seal(nonce[:], text, &nonce, public, privateX(from)), nil
}

// DecryptLetter decrypts the output of [EncryptLetter]. It returns ErrLetter on failure.
func DecryptLetter(sealed []byte, from ordering.DeviceKey, to ed25519.PrivateKey) ([]byte, error) {
	if public, err := publicX(from); err == nil && len(sealed) >= nonceSize {
		if text, ok := box.Open(nil, sealed[nonceSize:], (*[nonceSize]byte)(sealed), public, privateX(to)); ok {
			return text, nil
		}
	}
	return nil, ErrLetter
}

// publicX and privateX return the X25519 form of an Ed25519 pair (RFC 7748 and RFC 8032).
func publicX(d ordering.DeviceKey) (*[32]byte, error) {
	p, err := new(edwards25519.Point).SetBytes(d[:])
	if err != nil {
		return nil, err
	}
	return (*[32]byte)(p.BytesMontgomery()), nil
}

func privateX(device ed25519.PrivateKey) *[32]byte {
	h := sha512.Sum512(device.Seed())
	return (*[32]byte)(h[:32])
}

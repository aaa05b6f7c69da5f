// Package x25519 converts Ed25519 signing keys to their X25519 form (RFC 7748 and RFC 8032), so that a device's
// identity can also be used for key agreement.
package x25519

import (
	"crypto/ed25519"
	"crypto/sha512"

	"filippo.io/edwards25519"
)

// Public converts a public key. It fails if the key is not a point on the curve.
func Public(key [ed25519.PublicKeySize]byte) (*[32]byte, error) {
	point, err := new(edwards25519.Point).SetBytes(key[:])
	if err != nil {
		return nil, err
	}
	return (*[32]byte)(point.BytesMontgomery()), nil
}

// Private converts a private key.
func Private(key ed25519.PrivateKey) *[32]byte {
	hash := sha512.Sum512(key.Seed())
	return (*[32]byte)(hash[:32])
}

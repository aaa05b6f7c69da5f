package sealed

import (
	"crypto/ecdh"
	"crypto/subtle"
	"errors"
	"io"

	"github.com/flynn/noise"
)

// keyAgreement is the X25519 function of one Noise handshake. It keeps its private keys as parsed objects.
//
// [noise.DH25519] parses a private key anew for every operation, and parsing computes the public key. That doubles
// the cost of a handshake, which is the largest part of admitting a page.
type keyAgreement struct {
	noise.DHFunc // supplies the name and the key length
	keys         []*ecdh.PrivateKey
}

// newSuite returns a cipher suite that is equivalent to [Suite], for one handshake with the given static key.
func newSuite(static *ecdh.PrivateKey) noise.CipherSuite {
	agreement := &keyAgreement{noise.DH25519, []*ecdh.PrivateKey{static}}
	return noise.NewCipherSuite(agreement, noise.CipherChaChaPoly, noise.HashSHA256)
}

// GenerateKeypair implements [noise.DHFunc].
func (a *keyAgreement) GenerateKeypair(random io.Reader) (noise.DHKey, error) {
	key, err := ecdh.X25519().GenerateKey(random)
	if err != nil {
		return noise.DHKey{}, err
	}
	a.keys = append(a.keys, key)
	return noiseKey(key), nil
}

// DH implements [noise.DHFunc]. private must be the static key or a result of GenerateKeypair.
func (a *keyAgreement) DH(private, public []byte) ([]byte, error) {
	remote, err := ecdh.X25519().NewPublicKey(public)
	if err != nil {
		return nil, err
	}
	for _, key := range a.keys {
		if subtle.ConstantTimeCompare(key.Bytes(), private) == 1 {
			return key.ECDH(remote)
		}
	}
	return nil, errors.New("sealed: unknown private key")
}

func noiseKey(key *ecdh.PrivateKey) noise.DHKey {
	return noise.DHKey{Private: key.Bytes(), Public: key.PublicKey().Bytes()}
}

// Package roomkey holds a room's symmetric keys, encrypts and decrypts entry bodies with them, and encrypts
// the keys for devices. It does not check membership.
package roomkey

import (
	"crypto/ed25519"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"sync/atomic"

	"golang.org/x/crypto/chacha20poly1305"
	"golang.org/x/crypto/nacl/box"

	"tertulia/internal/x25519"
	"tertulia/ordering"
)

// New generates a random room key.
func New() (k ordering.RoomKey) {
	rand.Read(k[:])
	return k
}

// Ring holds a room's keys. Any goroutine may read it, but only the room's goroutine may add keys.
type Ring struct {
	Keys  atomic.Pointer[map[ordering.KeyID]ordering.RoomKey]
	began ordering.KeyID // the first key added; only for the room's goroutine
}

// First returns the room's initial key. It is always the first key added, because a join reply lists it
// first.
func (r *Ring) First() (ordering.RoomKey, bool) { return r.Get(r.began) }

// Get returns the key with an id, or with the short id of older entries.
func (r *Ring) Get(id ordering.KeyID) (ordering.RoomKey, bool) {
	all := r.All()
	if k, ok := all[id]; ok {
		return k, true
	}
	for whole, k := range all {
		if whole.Short() == id {
			return k, true
		}
	}
	return ordering.RoomKey{}, false
}

// All returns all keys. The caller must not modify the map.
func (r *Ring) All() map[ordering.KeyID]ordering.RoomKey {
	if m := r.Keys.Load(); m != nil {
		return *m
	}
	return nil
}

// Add adds a key.
func (r *Ring) Add(k ordering.RoomKey) {
	m := maps.Clone(r.All())
	if m == nil {
		m = make(map[ordering.KeyID]ordering.RoomKey)
		r.began = k.ID()
	}
	m[k.ID()] = k
	r.Keys.Store(&m)
}

// An encrypted body consists of the key id, a nonce and the ciphertext. The entry's position in its author's
// chain is authenticated as additional data.

// Encrypt encrypts plain into an entry body. place is the entry's ordering.BodyPlace.
func Encrypt(k ordering.RoomKey, plain, place []byte) []byte {
	id := k.ID()
	const before = ordering.KeyIDSize + chacha20poly1305.NonceSizeX
	b := make([]byte, before, before+len(plain)+chacha20poly1305.Overhead)
	copy(b, id[:])
	nonce := b[ordering.KeyIDSize:]
	*(*[chacha20poly1305.NonceSizeX]byte)(nonce) = k.Nonce(place, sha256.Sum256(plain))
	return mustAEAD(k).Seal(b, nonce, plain, place)
}

// ErrNoKey means that the key needed to decrypt an entry is missing. It may arrive later.
var ErrNoKey = errors.New("node: the room key is not here")

// Decrypt decrypts the body of e. ErrNoKey means that the key may arrive later; any other error is permanent.
func (r *Ring) Decrypt(e *ordering.Entry) ([]byte, error) {
	id, sealed := KeyOf(e)
	if len(sealed) < chacha20poly1305.NonceSizeX {
		return nil, errors.New("node: a sealed body is too short")
	}
	k, ok := r.Get(id)
	if !ok {
		return nil, ErrNoKey
	}
	nonce, text := sealed[:chacha20poly1305.NonceSizeX], sealed[chacha20poly1305.NonceSizeX:]
	plain, err := mustAEAD(k).Open(nil, nonce, text, ordering.BodyPlace(e.Room, e.Gen, e.ID(), e.Kind))
	if err != nil {
		return nil, fmt.Errorf("node: open %s: %w", e.ID(), err)
	}
	if c := e.Client; c != nil && sha256.Sum256(plain) != c.Hash {
		return nil, fmt.Errorf("node: open %s: not what its client signed", e.ID())
	}
	return plain, nil
}

// Read decrypts e, like [Ring.Decrypt], and decodes its payload.
func (r *Ring) Read(e *ordering.Entry) (*ordering.Payload, error) {
	plain, err := r.Decrypt(e)
	if err != nil {
		return nil, err
	}
	p, err := ordering.DecodePayload(plain)
	if err != nil {
		return nil, err
	}
	return &p, nil
}

// KeyOf splits an encrypted body into the key id and the rest: nonce and ciphertext.
func KeyOf(e *ordering.Entry) (id ordering.KeyID, sealed []byte) {
	size := ordering.KeyIDSize
	if e.Version == 1 {
		size = ordering.KeyIDSizeV1
	}
	n := copy(id[:size], e.Body)
	return id, e.Body[n:]
}

func mustAEAD(k ordering.RoomKey) interface {
	Seal(dst, nonce, plaintext, additionalData []byte) []byte
	Open(dst, nonce, ciphertext, additionalData []byte) ([]byte, error)
} {
	a, err := chacha20poly1305.NewX(k[:])
	if err != nil {
		panic(err) // unreachable: the type fixes the key's size
	}
	return a
}

// Grant encrypts a room key for each of the devices.
func Grant(k ordering.RoomKey, devices []ordering.DeviceKey) (ordering.KeyGrant, error) {
	g := ordering.KeyGrant{ID: k.ID()}
	for _, d := range devices {
		to, err := x25519.Public(d)
		if err != nil {
			continue // skip a device with an invalid public key
		}
		sealed, err := box.SealAnonymous(nil, k[:], to, rand.Reader)
		if err != nil {
			return g, fmt.Errorf("node: seal a room key: %w", err)
		}
		g.Keys = append(g.Keys, ordering.SealedKey{Device: d, Box: [ordering.SealedKeySize]byte(sealed)})
	}
	return g, nil
}

// AcceptGrant decrypts the room key that g contains for device, and reports whether it is valid.
func AcceptGrant(g ordering.KeyGrant, device ed25519.PrivateKey) (ordering.RoomKey, bool) {
	self := ordering.DeviceKey(device.Public().(ed25519.PublicKey))
	for _, s := range g.Keys {
		if s.Device != self {
			continue
		}
		public, err := x25519.Public(self)
		if err != nil {
			return ordering.RoomKey{}, false
		}
		b, ok := box.OpenAnonymous(nil, s.Box[:], public, x25519.Private(device))
		if !ok {
			return ordering.RoomKey{}, false
		}
		k := ordering.RoomKey(b) // the box has a fixed size, so b has the right length
		return k, k.ID() == g.ID || k.ID().Short() == g.ID
	}
	return ordering.RoomKey{}, false
}

// saltOf derives a payload's salt from the person's private key. The same client id thus gives the same
// payload on every node, while others cannot guess the salt.
func saltOf(client ed25519.PrivateKey, room ordering.RoomID, id string) (s [ordering.SaltSize]byte) {
	m := hmac.New(sha256.New, client.Seed())
	m.Write([]byte("tertulia salt v1\x00"))
	m.Write(room[:])
	m.Write([]byte(id))
	copy(s[:], m.Sum(nil))
	return s
}

// Stamped salts and encodes p and signs it with a person's key. It returns the signature stamp and the
// encoded payload.
func Stamped(
	key ed25519.PrivateKey,
	room ordering.RoomID,
	node ordering.DeviceKey,
	id string,
	p ordering.Payload,
) (*ordering.Stamp, []byte) {
	p.Salt = saltOf(key, room, id)
	plain := p.Encode()
	return ordering.SignClient(key, room, 0, node, id, plain), plain
}

// Package roomkey holds a room's keys, seals and opens entries with them, and hands them to devices. It does not know
// who is a member.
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

	"tertulia/ordering"
)

// New draws a room key.
func New() (k ordering.RoomKey) {
	rand.Read(k[:])
	return k
}

// Ring holds a room's keys. Many goroutines read; the room's alone writes.
type Ring struct {
	Keys  atomic.Pointer[map[ordering.KeyID]ordering.RoomKey]
	began ordering.KeyID // the key that came first; for the room's goroutine
}

// First returns the key that the room began with. Whoever admits a member tells it that one first.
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

// All returns the keys. Nobody may change the map.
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

// A sealed body is the key's id, a nonce and the ciphertext. Its place in
// the order of the author's words is bound to it.

// Seal returns the body of an entry at an ordering.BodyPlace.
func Seal(k ordering.RoomKey, plain, place []byte) []byte {
	id := k.ID()
	const before = ordering.KeyIDSize + chacha20poly1305.NonceSizeX
	b := make([]byte, before, before+len(plain)+chacha20poly1305.Overhead)
	copy(b, id[:])
	nonce := b[ordering.KeyIDSize:]
	*(*[chacha20poly1305.NonceSizeX]byte)(nonce) = k.Nonce(place, sha256.Sum256(plain))
	return mustAEAD(k).Seal(b, nonce, plain, place)
}

// ErrNoKey says that the key of an entry may still come.
var ErrNoKey = errors.New("node: the room key is not here")

// Open returns the plaintext of a sealed entry. ErrNoKey means that its key may
// come later; any other error is for good.
func (r *Ring) Open(e *ordering.Entry) ([]byte, error) {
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

// Read returns the payload of a sealed entry, or nil and the error of open.
func (r *Ring) Read(e *ordering.Entry) (*ordering.Payload, error) {
	plain, err := r.Open(e)
	if err != nil {
		return nil, err
	}
	p, err := ordering.DecodePayload(plain)
	if err != nil {
		return nil, err
	}
	return &p, nil
}

// KeyOf names the key that sealed an entry, and returns what stands behind its id.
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
		panic(err) // the key's size is its type
	}
	return a
}

// Grant seals a room key to each device.
func Grant(k ordering.RoomKey, devices []ordering.DeviceKey) (ordering.KeyGrant, error) {
	g := ordering.KeyGrant{ID: k.ID()}
	for _, d := range devices {
		to, err := publicX(d)
		if err != nil {
			continue // no valid key: nobody could open it
		}
		sealed, err := box.SealAnonymous(nil, k[:], to, rand.Reader)
		if err != nil {
			return g, fmt.Errorf("node: seal a room key: %w", err)
		}
		g.Keys = append(g.Keys, ordering.SealedKey{Device: d, Box: [ordering.SealedKeySize]byte(sealed)})
	}
	return g, nil
}

// AcceptGrant opens the key that a grant holds for this device.
func AcceptGrant(g ordering.KeyGrant, device ed25519.PrivateKey) (ordering.RoomKey, bool) {
	self := ordering.DeviceKey(device.Public().(ed25519.PublicKey))
	for _, s := range g.Keys {
		if s.Device != self {
			continue
		}
		public, err := publicX(self)
		if err != nil {
			return ordering.RoomKey{}, false
		}
		b, ok := box.OpenAnonymous(nil, s.Box[:], public, privateX(device))
		if !ok {
			return ordering.RoomKey{}, false
		}
		k := ordering.RoomKey(b) // as long as the box is
		return k, k.ID() == g.ID || k.ID().Short() == g.ID
	}
	return ordering.RoomKey{}, false
}

// saltOf derives a payload's salt: the same client id gives the same payload
// whichever node it is handed to, and nobody else can guess it.
func saltOf(client ed25519.PrivateKey, room ordering.RoomID, id string) (s [ordering.SaltSize]byte) {
	m := hmac.New(sha256.New, client.Seed())
	m.Write([]byte("tertulia salt v1\x00"))
	m.Write(room[:])
	m.Write([]byte(id))
	copy(s[:], m.Sum(nil))
	return s
}

// Stamped makes the payload of what a person does, and the client's signature.
func Stamped(key ed25519.PrivateKey, room ordering.RoomID, node ordering.DeviceKey, id string, p ordering.Payload) (*ordering.Stamp, []byte) {
	p.Salt = saltOf(key, room, id)
	plain := p.Encode()
	return ordering.SignClient(key, room, 0, node, id, plain), plain
}

package mailbox

import (
	"context"
	"crypto/ed25519"
	"encoding/hex"
	"slices"
	"sync"

	"tertulia/node/internal/host"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/storage"
)

// Limits of direct conversations that come without a link, and that their person has not accepted.
const (
	MaxAsked       = 32 // for one person
	MaxAskedDevice = 2  // of these, from one device; refused ones count here too
)

// Unwanted is the refusal of a room that is for nobody who uses the mailbox.
const Unwanted Refusal = "unwanted"

// Use tells a mailbox that a person uses it, or does so no longer. The room is zero.
var Use = define("use", (*Mailbox).use)

// User is the request of Use.
type User struct {
	Secret string // of a link
	Person []byte // the public key
	On     bool
	Proof  []byte // by the person
}

// NewUser returns the request by which a device tells a mailbox of the person who has a key.
func NewUser(key ed25519.PrivateKey, device, mailbox ordering.DeviceKey, secret string, on bool) User {
	return User{Secret: secret, Person: key.Public().(ed25519.PublicKey), On: on, Proof: ed25519.Sign(key, userProof(device, mailbox))}
}

func userProof(device, mailbox ordering.DeviceKey) []byte {
	return slices.Concat([]byte("tertulia mailbox user v1\x00"), device[:], mailbox[:])
}

func (m *Mailbox) use(ctx context.Context, d ordering.DeviceKey, _ ordering.RoomID, u User) (none struct{}, err error) {
	if len(u.Person) != ed25519.PublicKeySize || !ed25519.Verify(u.Person, userProof(d, m.host.Device), u.Proof) {
		return none, Malformed
	}
	key := host.SettingUser + hex.EncodeToString(u.Person)
	users, err := m.host.Store.Settings(ctx, host.SettingUser)
	switch {
	case err != nil || !u.On && users[key] == nil:
		return none, err
	case !u.On:
		return none, m.host.Store.Put(ctx, key, nil)
	}
	l, err := m.linkWith(ctx, u.Secret)
	switch {
	case err != nil || string(users[key]) == l.ID:
		return none, err
	case users[key] == nil && len(users) >= storage.MaxSettings:
		return none, NoPlace
	}
	return none, m.host.Store.Put(ctx, key, []byte(l.ID))
}

// AskPerson asks a mailbox to keep a direct conversation for the person who is asked in it. It needs no link.
var AskPerson = define("ask", (*Mailbox).askPerson)

func (m *Mailbox) askPerson(ctx context.Context, _ ordering.DeviceKey, id ordering.RoomID, genesis []byte) (none struct{}, err error) {
	w, err := founding(id, genesis)
	if err != nil {
		return none, err
	}
	first := w.Entries[0].Entry
	g, err := ordering.DecodeGenesis(first.Body)
	if err != nil || g.Pair.From == g.Pair.To {
		return none, Unwanted
	}
	by, err := m.host.Store.Get(ctx, host.SettingUser+hex.EncodeToString(g.Pair.To[:]))
	if err != nil {
		return none, err
	}
	links, err := m.links(ctx)
	if err != nil {
		return none, err
	}
	if !slices.ContainsFunc(links, func(l link) bool { return l.ID == string(by) }) {
		return none, Unwanted
	}
	asking.Lock()
	defer asking.Unlock()
	if m.rooms.Room(id) == nil && !m.hasPlace(g.Pair.To, first.Origin.Device) {
		return none, NoPlace
	}
	return none, m.open(ctx, id, RoomToKeep{Genesis: genesis}, "")
}

// asking is held from counting the requests until one more is open.
var asking sync.Mutex

// hasPlace reports whether one more request of a device for a person is within the limits.
func (m *Mailbox) hasPlace(person ordering.PersonKey, maker ordering.DeviceKey) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	var unanswered, ofDevice int
	for _, r := range m.rooms.All() {
		v := r.View()
		if k := m.kept[r.ID]; k == nil || k.Link != "" || v.Pair.Other != person {
			continue
		}
		if v.Member[maker] || v.Former(maker) {
			ofDevice++
		}
		if !slices.ContainsFunc(v.Members, func(x dag.Member) bool { return x.Former }) {
			unanswered++
		}
	}
	return unanswered < MaxAsked && ofDevice < MaxAskedDevice
}

// Keeps asks a mailbox whether it keeps a room of which the device that asks is a member.
var Keeps = define("keeps", func(m *Mailbox, _ context.Context, d ordering.DeviceKey, id ordering.RoomID, _ struct{}) (bool, error) {
	r := m.rooms.Room(id)
	return r != nil && r.View().Member[d] && r.View().IsMailbox(m.host.Device), nil
})

// CheckLink asks a mailbox whether it accepts the secret of a link. The room is zero.
var CheckLink = define("link", func(m *Mailbox, ctx context.Context, _ ordering.DeviceKey, _ ordering.RoomID, secret string) (none struct{}, err error) {
	_, err = m.linkWith(ctx, secret)
	return none, err
})

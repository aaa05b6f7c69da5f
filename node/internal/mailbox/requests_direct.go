package mailbox

import (
	"context"
	"crypto/ed25519"
	"encoding/hex"
	"slices"

	"tertulia/node/internal/host"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/storage"
)

// Limits on direct conversations that were added without a link and that the recipient has not accepted.
const (
	MaxAsked       = 32 // per recipient
	MaxAskedDevice = 2  // per recipient and sending device, including refused requests
)

// Unwanted means that a conversation's recipient is not a user of this mailbox.
const Unwanted Refusal = "unwanted"

// Use registers or unregisters a person as a user of a mailbox. Pass the zero room ID.
var Use = define("use", (*Mailbox).use)

// User is the request of Use.
type User struct {
	Secret string // secret of a mailbox link
	Person []byte // the public key
	On     bool
	Proof  []byte // the person's signature over the device and mailbox keys
}

// NewUser returns the signed request with which device registers (on) or unregisters the owner of key at a
// mailbox.
func NewUser(key ed25519.PrivateKey, device, mailbox ordering.DeviceKey, secret string, on bool) User {
	return User{
		Secret: secret,
		Person: key.Public().(ed25519.PublicKey),
		On:     on,
		Proof:  ed25519.Sign(key, userProof(device, mailbox)),
	}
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

// AskPerson asks a mailbox to hold a direct conversation for its recipient, who must be a user of the
// mailbox. The caller needs no link.
var AskPerson = define("ask", (*Mailbox).askPerson)

func (m *Mailbox) askPerson(
	ctx context.Context,
	_ ordering.DeviceKey,
	id ordering.RoomID,
	genesis []byte,
) (none struct{}, err error) {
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
	m.asking.Lock()
	defer m.asking.Unlock()
	if m.rooms.Room(id) == nil && !m.withinRequestLimits(g.Pair.To, first.Origin.Device) {
		return none, NoPlace
	}
	return none, m.open(ctx, id, RoomToKeep{Genesis: genesis}, "")
}

// withinRequestLimits reports whether the limits allow another request from the device maker to person.
func (m *Mailbox) withinRequestLimits(person ordering.PersonKey, maker ordering.DeviceKey) bool {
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

// Keeps asks whether a mailbox stores a room. The answer is false unless the caller is a member.
var Keeps = define("keeps", func(
	m *Mailbox,
	_ context.Context,
	d ordering.DeviceKey,
	id ordering.RoomID,
	_ struct{},
) (bool, error) {
	r := m.rooms.Room(id)
	return r != nil && r.View().Member[d] && r.View().IsMailbox(m.host.Device), nil
})

// CheckLink asks whether a mailbox accepts the secret of a link. Pass the zero room ID.
var CheckLink = define("link", func(
	m *Mailbox,
	ctx context.Context,
	_ ordering.DeviceKey,
	_ ordering.RoomID,
	secret string,
) (none struct{}, err error) {
	_, err = m.linkWith(ctx, secret)
	return none, err
})

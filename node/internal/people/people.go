// Package people manages identities across rooms: the local users with their keys and linked devices, and the
// people whom they have seen, verified or blocked. It does not depend on the room packages.
package people

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"encoding/hex"
	"errors"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/naming"
	"tertulia/ordering"
)

// People holds a node's data about people that is not specific to one room.
type People struct {
	Persons
	acquaintances
	Blocks blocks
	Linked Linked

	nodeID string // default name for a user who has chosen none
}

// Load reads the node's People from disk.
func Load(ctx context.Context, h *host.Host) (*People, error) {
	p := &People{
		Persons: Persons{
			store:   h.Store,
			Clients: make(map[string]ed25519.PrivateKey),
			own:     make(map[ordering.PersonKey]ed25519.PrivateKey),
		},
		acquaintances: newAcquaintances(h.Store),
		Blocks:        blocks{store: h.Store},
		Linked:        Linked{store: h.Store, self: h.Device},
		nodeID:        h.NodeID,
	}
	return p, errors.Join(p.loadPersons(ctx), p.loadAcquaintances(ctx), p.Blocks.load(ctx), p.Linked.load(ctx))
}

// Author returns the validated name that the caller posts under. An empty username defaults to the guest's
// name, the chosen name or the node id, in that order.
func (p *People) Author(ctx context.Context, username string) (string, error) {
	if g := chat.GuestOf(ctx); g != nil && username == "" {
		username = g.Username
	}
	if g := host.PhoneOf(ctx); g != nil { // a phone user must never post as the host
		return naming.Clean("Your name", g.Username)
	}
	if username == "" {
		username = cmp.Or(p.Chosen(), p.nodeID)
	}
	return naming.Clean("Your name", username)
}

// Person returns the name to use for admin actions and verification codes. It is like Author, but if no name
// was chosen it defaults to the node's only local person.
func (p *People) Person(ctx context.Context, username string) (string, error) {
	if username == "" && p.Chosen() == "" && chat.GuestOf(ctx) == nil {
		username = p.Only()
	}
	return p.Author(ctx, username)
}

// Reader returns the calling user's name: the guest's for a remote call, or else the node's chosen name. It
// returns "" if no name is set.
func (p *People) Reader(ctx context.Context) string {
	if g := chat.GuestOf(ctx); g != nil {
		return g.Username
	}
	return p.Chosen()
}

// PersonOf returns the public form of a person: a short id and a sanitized name.
func PersonOf(key ordering.PersonKey, name string) chat.Person {
	id := hex.EncodeToString(key[:8])
	return chat.Person{Name: naming.Shown(name, id), ID: id}
}

// Package people knows persons outside of any one room: those who write here with their keys and linked devices, and those
// whom they have met, verified or blocked. It does not know the rooms.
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

// People is what a node knows of persons outside of any one room.
type People struct {
	Persons
	acquaintances
	Blocks blocks
	Linked Linked

	nodeID string // the name of somebody who chose none
}

// Load reads them from the disk.
func Load(ctx context.Context, h *host.Host) (*People, error) {
	p := &People{
		Persons:       Persons{store: h.Store, Clients: make(map[string]ed25519.PrivateKey), own: make(map[ordering.PersonKey]ed25519.PrivateKey)},
		acquaintances: newAcquaintances(h.Store), Blocks: blocks{store: h.Store}, Linked: Linked{store: h.Store, self: h.Device}, nodeID: h.NodeID,
	}
	return p, errors.Join(p.loadPersons(ctx), p.loadAcquaintances(ctx), p.Blocks.load(ctx), p.Linked.load(ctx))
}

// Author returns the name to write under.
func (p *People) Author(ctx context.Context, username string) (string, error) {
	if g := chat.GuestOf(ctx); g != nil && username == "" {
		username = g.Username
	}
	if g := host.PhoneOf(ctx); g != nil { // never the name of the host
		return naming.Clean("Your name", g.Username)
	}
	if username == "" {
		username = cmp.Or(p.Chosen(), p.nodeID)
	}
	return naming.Clean("Your name", username)
}

// Person returns under which name somebody decides, or compares codes. Where nobody chose a name for the
// window, that is the only person who writes here.
func (p *People) Person(ctx context.Context, username string) (string, error) {
	if username == "" && p.Chosen() == "" && chat.GuestOf(ctx) == nil {
		username = p.Only()
	}
	return p.Author(ctx, username)
}

// Reader returns the name of the person before the window that makes a call: of this node's,
// or of one elsewhere. It is "" while nobody has said who it is.
func (p *People) Reader(ctx context.Context) string {
	if g := chat.GuestOf(ctx); g != nil {
		return g.Username
	}
	return p.Chosen()
}

// PersonOf returns a person as others see it.
func PersonOf(key ordering.PersonKey, name string) chat.Person {
	id := hex.EncodeToString(key[:8])
	return chat.Person{Name: naming.Shown(name, id), ID: id}
}

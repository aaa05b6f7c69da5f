package replica

import (
	"context"
	"crypto/ed25519"
	"slices"

	"github.com/google/uuid"

	"tertulia/node/internal/entrytext"
	"tertulia/ordering"
	"tertulia/ordering/dag"
)

// Decides returns the entry of what an administrator decides. For the creator, earlier versions
// have kinds of their own: byCreator, with its body.
func (r *Room) Decides(ctx context.Context, d ordering.Decision, byCreator ordering.Kind, body []byte) (*Saying, error) {
	if byCreator != 0 && r.made() {
		return Act(byCreator, body, nil), nil
	}
	return r.DecidesAs(ctx, "", d)
}

// DecidesAs returns the entry of what the node's person decides, with a client id that begins with a prefix.
func (r *Room) DecidesAs(ctx context.Context, prefix string, d ordering.Decision) (*Saying, error) {
	name, err := r.People.Person(ctx, "")
	if err != nil {
		return nil, err
	}
	key, err := r.People.ClientKey(ctx, name)
	if err != nil {
		return nil, err
	}
	d.By = name
	return r.Decision(key, prefix+uuid.NewString(), d), nil
}

// Decision makes the entry of a decision, with the client id and the signature of the person who decides.
func (r *Room) Decision(key ed25519.PrivateKey, id string, d ordering.Decision) *Saying {
	s := Act(ordering.LineDecision, d.Encode(), nil)
	s.Client = ordering.SignClient(key, r.ID, 0, r.Host.Device, id, s.Body)
	return s
}

// made reports whether this device made the room.
func (r *Room) made() bool {
	return slices.ContainsFunc(r.View().Members, func(m dag.Member) bool { return m.Creator && m.Device == r.Host.Device })
}

// AboutOwnDevice makes the entry of what the person decides about another device of theirs.
func (r *Room) AboutOwnDevice(d ordering.Decision) *Saying {
	own, _ := r.People.Profile() // a linked device has one
	d.By, d.Name = own.Name, own.Name
	return r.Decision(own.Key, entrytext.ClientDevice+uuid.NewString(), d)
}

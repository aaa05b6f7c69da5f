package chat

import (
	"context"
	"crypto/ed25519"
)

// Guest is a client on another machine.
type Guest struct {
	Grant
	Key ed25519.PrivateKey // the guest's signing key
	// LastMissed is the Arrival of the newest disappearing message that had expired for newcomers when this phone user
	// joined, or 0 if the node shows no such message. Phone users with the same value see the same messages.
	LastMissed uint64
}

type guestKey struct{}

// WithGuest returns a context that attributes calls to g.
func WithGuest(ctx context.Context, g *Guest) context.Context {
	return context.WithValue(ctx, guestKey{}, g)
}

// GuestOf returns the guest that makes a call, nil for a client on this machine.
func GuestOf(ctx context.Context) *Guest {
	g, _ := ctx.Value(guestKey{}).(*Guest)
	return g
}

package node

import (
	"context"

	"tertulia/chat"
	"tertulia/node/internal/registry"
	"tertulia/ordering"
	"tertulia/storage"
)

// backend is what the parts may ask of their node beside its exported calls. It is a type of its own, so that
// these methods are not exported from the package.
type backend struct {
	*Node
	*registry.Registry
}

func (b backend) MembersChanged() { b.membersChanged() }

func (b backend) Open(ctx context.Context, w *storage.Write) (chat.Room, error) {
	return b.open(ctx, w)
}

func (b backend) MarkVerified(ctx context.Context, p ordering.PersonKey, verified bool) error {
	return b.markVerified(ctx, p, verified)
}

func (b backend) Block(ctx context.Context, p ordering.PersonKey, name string) error {
	return b.block(ctx, p, name)
}

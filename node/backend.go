package node

import (
	"context"

	"tertulia/chat"
	"tertulia/node/devicebook"
	"tertulia/node/internal/registry"
	"tertulia/ordering"
	"tertulia/storage"
)

// backend gives the internal packages access to Node operations. It is a separate type so that these methods
// do not become part of Node's public API.
type backend struct {
	*Node
	*registry.Registry
}

func (b backend) MembersChanged() { b.membersChanged() }

func (b backend) UseInvite(ctx context.Context, link string) (chat.Room, error) {
	return b.useInvite(ctx, link)
}

func (b backend) Open(ctx context.Context, w *storage.Write) (chat.Room, error) {
	return b.open(ctx, w)
}

func (b backend) IsLinked(d ordering.DeviceKey) bool { return b.devices.Has(d) }

func (b backend) Linked() []devicebook.Device { return b.devices.Book().Linked() }

func (b backend) MarkVerified(ctx context.Context, p ordering.PersonKey, verified bool) error {
	return b.markVerified(ctx, p, verified)
}

func (b backend) Block(ctx context.Context, p ordering.PersonKey, name string, atMS int64) error {
	return b.block(ctx, p, name, atMS)
}

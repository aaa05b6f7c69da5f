package node

import (
	"cmp"
	"context"

	"tertulia/node/internal/host"
)

// forgetClonedIdentity gives the unused clone of a data directory an identity of its own. A server keeps its key, because
// people have its address.
func (n *Node) forgetClonedIdentity(ctx context.Context) error {
	if n.cfg.Relay || n.cfg.Mailbox || n.cfg.Bootstrap {
		return nil
	}
	forgot, err := host.ForgetClonedIdentity(ctx, n.cfg.Dir, n.store)
	if forgot {
		n.cfg.Log.Info("this data directory comes from another computer and has no rooms, so the node takes a new identity")
	}
	return err
}

// confirmCopy lets Config.ConfirmCopy decide whether a copy of another computer's directory may be opened.
func (n *Node) confirmCopy(ctx context.Context) error {
	switch {
	case n.host.CopiedAt().IsZero():
		return nil
	case n.cfg.Relay, n.host.Mailbox: // neither writes in a person's name
		return n.host.ConfirmMachine(ctx)
	case n.cfg.ConfirmCopy == nil:
		n.cfg.Log.Warn("this data directory comes from another computer, and the node acts as the same member; " +
			"stop the other node, or give this one an empty directory")
		return nil
	}
	if err := n.cfg.ConfirmCopy(cmp.Or(n.people.Chosen(), n.people.Only(), n.host.NodeID)); err != nil {
		return err
	}
	return n.host.ConfirmMachine(ctx)
}

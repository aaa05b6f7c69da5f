package mailing

import (
	"context"
	"errors"

	"tertulia/node/internal/mailbox"
)

// shareGroupSecret sends the room's secret for the public DHT if it has changed, and reports whether to retry.
func (t *route) shareGroupSecret(ctx context.Context) (retry bool, err error) {
	secret, err := t.room.GroupSecret(ctx)
	if err != nil || !secret.IsKnown() || secret == t.sharedSecret {
		return false, err
	}
	// Removing a mailbox changes the secret before the room publishes its next snapshot. Refresh the snapshot, so that
	// the removed mailbox does not get the new secret.
	if err := t.room.Refresh(ctx); err != nil {
		return false, err
	}
	if !t.room.View().IsMailbox(t.mailbox) {
		return false, nil
	}
	saved, err := mailbox.ShareGroupSecret.Ask(ctx, t.host.Net, t.mailbox, t.room.ID, secret)
	isOlderVersion := errors.Is(err, mailbox.UnknownCall)
	if !saved && !isOlderVersion {
		return true, err
	}
	t.sharedSecret = secret
	return false, nil
}

package replica

import (
	"context"
	"crypto/ed25519"
	"errors"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/node/internal/entrytext"
	"tertulia/ordering"
	"tertulia/storage"
)

// A message that is reposted after a rollback gets a new id, and in the room its old id may belong to another message.
// This file makes the lines that refer to it follow: replies, edits, deletions, reactions, pins and moves.

// ownTarget returns the id of the message that e refers to, if this device wrote that message.
func (l *orphans) ownTarget(e *ordering.Entry) (id ordering.EntryID, ok bool) {
	if d, isDecision := entrytext.DecisionIn(e); isDecision {
		id = d.Message
	} else if p, err := l.keys.Ring.Read(e); err == nil && p.ReplyTo != nil {
		id = *p.ReplyTo
	}
	return id, id.Origin.Device == l.Host.Device
}

// locate finds the message that has the given id in a set-aside copy. If it has moved, row is its line in the room,
// or nil if the room lacks it.
func (l *orphans) locate(ctx context.Context, aside ordering.RoomID, id ordering.EntryID,
) (row *storage.Row, moved bool, err error) {
	old, err := l.original(ctx, aside, id)
	if errors.Is(err, storage.ErrNotFound) {
		return nil, true, nil
	}
	if err != nil || old.Client == nil {
		return nil, true, err
	}
	shown, found, err := l.Host.Store.Client(ctx, l.ID, old.Client.Key, old.Client.ID)
	if err != nil || found {
		return &shown, shown.ID != id, err
	}
	stored, _, err := l.Host.Store.Entry(ctx, l.ID, id) // its key may not have arrived yet
	if errors.Is(err, storage.ErrNotFound) {
		return nil, true, nil
	}
	return nil, err == nil && stored.Hash() != old.Hash(), err
}

// retargeted returns a copy of e that refers to target. If that is impossible, it returns nil, except for a reply:
// that loses its quote if the target is lost, and stays unchanged if its author's key is not here.
func (l *orphans) retargeted(
	ctx context.Context,
	e *ordering.Entry,
	unchanged *PendingEntry,
	target *storage.Row,
) (*PendingEntry, error) {
	key, p, err := l.openOwn(ctx, e)
	switch {
	case err != nil:
		return nil, err
	case !e.Kind.Said() && (key == nil || target == nil):
		return nil, nil
	case key == nil:
		return unchanged, nil
	case target == nil:
		return l.signAgain(key, e, p, nil), nil
	}
	if e.Kind == ordering.LineDeleted { // the message and its edits may have been signed again too
		changes, err := l.Host.Store.Changes(ctx, l.ID, target.ID, target.ClientKey)
		if err != nil {
			return nil, err
		}
		p.Releases = []ordering.Release{ordering.SignRelease(key, l.ID, target.ClientKey, target.ClientHash)}
		for _, c := range changes {
			isAuthorsEdit := c.Kind == ordering.LineEdited && c.ClientKey == target.ClientKey
			if isAuthorsEdit && len(p.Releases) < ordering.MaxReleases {
				p.Releases = append(p.Releases, ordering.SignRelease(key, l.ID, c.ClientKey, c.ClientHash))
			}
		}
	}
	return l.signAgain(key, e, p, &target.ID), nil
}

// moveDismissals makes "delete for me" follow reposted messages from their old ids to their new ones.
func (l *orphans) moveDismissals(ctx context.Context, reposted []*ordering.Entry) error {
	for _, old := range reposted {
		row, found, err := l.Host.Store.Client(ctx, l.ID, old.Client.Key, old.Client.ID)
		if found {
			err = l.Host.Store.MoveDismissal(ctx, l.ID, old.ID(), row.ID)
		}
		if err != nil {
			return err
		}
	}
	if len(reposted) > 0 {
		l.Host.Notify(chat.Changes{Rooms: map[string]string{l.ID.String(): chat.BeforeAll}})
	}
	return nil
}

// attachOpening makes e follow message in the same commit, if e is the move that makes a card of it.
func (l *orphans) attachOpening(ctx context.Context, message *PendingEntry, e *ordering.Entry) error {
	if message.Client == nil || e.Client.ID != clientid.OfOpening(message.Client.ID) {
		return nil
	}
	key, p, err := l.openOwn(ctx, e)
	if key != nil {
		message.Then = func(id ordering.EntryID) *PendingEntry {
			move := l.signAgain(key, e, p, &id)
			move.Reply = func(ordering.Ref, bool, error) {} // the message reports the outcome of both entries
			return move
		}
	}
	return err
}

// openOwn returns the key of e's author and the payload. The key is nil unless this node has both.
func (l *orphans) openOwn(ctx context.Context, e *ordering.Entry) (ed25519.PrivateKey, *ordering.Payload, error) {
	key, err := l.outbox.authorKey(ctx, e.Client.Key)
	p, unreadable := l.keys.Ring.Read(e)
	if unreadable != nil {
		key = nil
	}
	return key, p, err
}

// signAgain returns a copy of e with the payload p, which it makes refer to target.
func (l *orphans) signAgain(key ed25519.PrivateKey, e *ordering.Entry, p *ordering.Payload, target *ordering.EntryID,
) *PendingEntry {
	p.ReplyTo = target
	s := l.outbox.StampedEntry(key, e.Kind, e.Client.ID, *p)
	s.WallMS = e.WallMS
	return s
}

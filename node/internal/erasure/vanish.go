package erasure

import (
	"context"
	"errors"
	"slices"
	"strings"

	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage"
)

// clientExpired, followed by a message's id, is the client id of the deletion that an author's node writes when the
// message disappears.
const clientExpired = "tertulia/expired/"

// vanish hides expired messages and erases their texts, edits and files. For the messages of local people it also writes
// deletions, whose releases let all members and mailboxes erase the encrypted bodies.
//
// An administrator's node does not delete for absent authors. Each such deletion would use up one of the administrator's
// 1,024 decisions.
func (x *Eraser) vanish(ctx context.Context, r *replica.Room, messages []storage.Row) error {
	var ids []ordering.EntryID
	var texts []storage.Row
	var deletions []*replica.PendingEntry
	for i := range messages {
		m := &messages[i]
		changes, err := x.host.Store.Changes(ctx, r.ID, m.ID, m.ClientKey)
		if err != nil {
			return err
		}
		ids, texts = append(ids, m.ID), append(append(texts, *m), changes...)
		if slices.ContainsFunc(changes, func(c storage.Row) bool {
			return (c.Kind == ordering.LineDeleted || c.Deed == ordering.Delete) && entrytext.Changes(&c, m)
		}) {
			continue
		}
		deletion, err := x.deletionOf(ctx, r, m)
		if err != nil {
			return err
		}
		if deletion != nil {
			deletions = append(deletions, deletion)
		}
	}
	if err := x.hide(ctx, r, ids); err != nil {
		return err
	}
	err := x.Forget(ctx, slices.DeleteFunc(texts, func(t storage.Row) bool { return t.Line.Empty() }))
	for some := range slices.Chunk(deletions, replica.PaceBatch) {
		err = errors.Join(err, r.WriteAndWait(ctx, some...))
	}
	return err
}

// deletionOf returns the deletion of an expired message, or nil if this node cannot write as its author.
func (x *Eraser) deletionOf(ctx context.Context, r *replica.Room, m *storage.Row) (_ *replica.PendingEntry, err error) {
	v := r.View()
	if !v.Inside() || m.Line.Sender == "" {
		return nil, nil
	}
	key, own := r.People.KeyOf(m.ClientKey)
	if !own {
		if key, err = x.host.PhoneKey(ctx, r.ID, m.ClientKey); key == nil {
			return nil, err
		}
	}
	// Every line states its author's name, so the name in the message would undo a later change of name.
	author, known := v.AuthorAt(x.host.Device, m.ClientKey)
	id := clientExpired + m.ID.String()
	if _, used, err := x.host.Store.Client(ctx, r.ID, m.ClientKey, id); !known || used || err != nil { // the room would refuse a used id
		return nil, err
	}
	releases, err := x.history.Releases(ctx, r, m, key, ordering.MaxReleases)
	return r.StampedEntry(key, ordering.LineDeleted, id, ordering.Payload{Name: author.Name, ReplyTo: &m.ID, Releases: releases}), err
}

// isExpiry reports whether a valid deletion was written because its message expired. Such a message leaves no placeholder.
func isExpiry(r *replica.Room, deletion *storage.Row) bool {
	return deletion.Kind == ordering.LineDeleted && strings.HasPrefix(deletion.ClientID, clientExpired) && len(r.View().Timers) > 0
}

// hide removes messages from pages, searches and the unread count.
func (x *Eraser) hide(ctx context.Context, r *replica.Room, ids []ordering.EntryID) error {
	if len(ids) == 0 {
		return nil
	}
	if err := x.host.Store.Dismiss(ctx, r.ID, ids); err != nil {
		return err
	}
	return r.LinesChanged(ctx)
}

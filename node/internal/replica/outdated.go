package replica

import (
	"context"
	"errors"
	"slices"
	"strings"

	"tertulia/internal/clientid"
	"tertulia/node/internal/entrytext"
	"tertulia/ordering"
	"tertulia/storage"
)

// A change that is reposted after a rollback has the whole room in its causal past, so it would replace changes that its
// author never saw. This file finds the changes that must not be reposted (docs/protocol/changes.md#reposts).

// isOutdated reports whether e, an entry of a set-aside copy, changes a value that the room has a later change to.
func (l *orphans) isOutdated(ctx context.Context, aside ordering.RoomID, e *ordering.Entry) (bool, error) {
	rivals, err := l.rivalsOf(ctx, aside, e)
	if err != nil {
		return false, err
	}
	for i := range rivals {
		if rivals[i].WallMS <= e.WallMS {
			continue
		}
		known, err := l.hadLine(ctx, aside, &rivals[i])
		if err != nil || !known {
			return err == nil, err
		}
	}
	return false, nil
}

// hadLine reports whether a set-aside copy has a line of the room, or the original from which the line was reposted.
func (l *orphans) hadLine(ctx context.Context, aside ordering.RoomID, line *storage.Row) (bool, error) {
	if line.ClientID != "" {
		old, found, err := l.Host.Store.Client(ctx, aside, line.ClientKey, line.ClientID)
		return found && old.WallMS == line.WallMS, err
	}
	return l.hadEntry(ctx, aside, ordering.Ref{EntryID: line.ID, Hash: line.Hash})
}

// hadEntry reports whether a set-aside copy has the given entry.
func (l *orphans) hadEntry(ctx context.Context, aside ordering.RoomID, entry ordering.Ref) (bool, error) {
	old, _, err := l.Host.Store.Entry(ctx, aside, entry.EntryID)
	if errors.Is(err, storage.ErrNotFound) {
		return false, nil
	}
	return err == nil && old.Hash() == entry.Hash, err
}

// rivalsOf returns the room's lines that change the same value as e, an entry of a set-aside copy.
func (l *orphans) rivalsOf(ctx context.Context, aside ordering.RoomID, e *ordering.Entry) ([]storage.Row, error) {
	if c, changesSetting := choiceIn(e); changesSetting {
		return l.readInRoom(ctx, func() ([]storage.Row, error) { return l.pending.linesOf(ctx, c.setting) })
	}
	switch {
	case e.Client == nil:
	case e.Kind == ordering.LineRenamed:
		return l.readInRoom(ctx, func() ([]storage.Row, error) { return l.outbox.lines.renamesOf(ctx, e.Client.Key) })
	case isOfProfile(e):
		_, argument := clientid.Parse(e.Kind, e.Client.ID)
		field, _, _ := strings.Cut(argument, "/")
		return l.Host.Store.RoomProfileLines(ctx, l.ID, field)
	case e.Kind.Changes():
		return l.rivalsInMessage(ctx, aside, e)
	}
	return nil, nil
}

// readInRoom calls read on the room's goroutine.
func (l *orphans) readInRoom(ctx context.Context, read func() ([]storage.Row, error)) ([]storage.Row, error) {
	type result struct {
		rows []storage.Row
		err  error
	}
	got, err := ask(ctx, l.calls, func() (r result) {
		r.rows, r.err = read()
		return r
	})
	return got.rows, errors.Join(err, got.err)
}

// rivalsInMessage is rivalsOf for a change to a message.
func (l *orphans) rivalsInMessage(ctx context.Context, aside ordering.RoomID, e *ordering.Entry) ([]storage.Row, error) {
	p, _ := l.keys.Ring.Read(e) // nothing is known about an unreadable change
	if p == nil || p.ReplyTo == nil {
		return nil, nil
	}
	target := *p.ReplyTo
	if target.Origin.Device == l.Host.Device {
		row, moved, err := l.locate(ctx, aside, target)
		if err != nil || moved && row == nil {
			return nil, err
		}
		if moved {
			target = row.ID
		}
	}
	change := storage.Row{Kind: e.Kind, ClientKey: e.Client.Key, Line: storage.Line{Text: p.Text}}
	all, err := l.Host.Store.Changes(ctx, l.ID, target, e.Client.Key)
	return slices.DeleteFunc(all, func(c storage.Row) bool { return !entrytext.SetSameValue(&change, &c) }), err
}

package erasure

import (
	"context"
	"encoding/hex"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/storage"
)

// This file erases the texts of expired messages on this node. That has no effect on other members.

// expire makes the messages whose timers have ended disappear. It needs the room's goroutine only afterwards,
// to report missed files.
func (t *roomTimers) expire(ctx context.Context) error {
	due, err := t.store.DueExpiries(ctx, t.room.ID, t.now.Time)
	if err != nil {
		return err
	}
	if err := t.inPages(ctx, due, t.expirePage); err != nil {
		return err
	}
	next, err := t.store.Expiries(ctx, t.room.ID, 1)
	if len(next) > 0 {
		t.nextMS = min(t.nextMS, next[0].DueMS)
	}
	return err
}

func (t *roomTimers) expirePage(ctx context.Context, messages []*message) error {
	var ids, withoutFile []ordering.EntryID
	var staying, going []*message
	for _, m := range messages {
		switch {
		case m.isCard(): // the node stopped before it reviewed the message
			m.Stage = storage.StageDone
			staying = append(staying, m)
		case t.extendForDownload(m):
			t.notify(hex.EncodeToString(m.row.Place()))
			staying = append(staying, m)
		default:
			if t.missesFile(m) {
				withoutFile = append(withoutFile, m.ID)
			}
			ids = append(ids, m.ID)
			going = append(going, m)
		}
	}
	if err := t.save(ctx, staying); err != nil {
		return err
	}
	if err := t.noteUnread(ctx, going); err != nil {
		return err
	}
	if err := t.vanish(ctx, ids); err != nil {
		return err
	}
	return t.reportMissed(ctx, withoutFile)
}

// vanish removes messages from pages, searches and the unread count, and erases their texts, changes and file keys.
func (t *roomTimers) vanish(ctx context.Context, ids []ordering.EntryID) error {
	if len(ids) == 0 {
		return nil
	}
	if err := t.store.Disappear(ctx, t.room.ID, ids); err != nil {
		return err
	}
	t.room.Log.Debug("messages disappeared", "entries", ids)
	t.notify(chat.BeforeAll)
	t.x.host.Notify(chat.Changes{Node: true}) // a warning may name one of their files
	t.x.Wake()                                // to erase duplicates, and the traces in the search index
	return nil
}

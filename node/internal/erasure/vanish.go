package erasure

import (
	"context"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/storage"
)

// This file erases the texts of expired messages on this node. That has no effect on other members.

// expire makes the messages whose timers have ended disappear. It does not need the room's goroutine.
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
	var ids []ordering.EntryID
	var cards []*message
	for _, m := range messages {
		if m.isCard() { // the node stopped before it reviewed the message
			m.Stage = storage.StageDone
			cards = append(cards, m)
		} else {
			ids = append(ids, m.ID)
		}
	}
	if err := t.save(ctx, cards); err != nil {
		return err
	}
	if err := t.noteUnread(ctx, messages); err != nil {
		return err
	}
	return t.vanish(ctx, ids)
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

package cards

import (
	"context"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/people"
	"tertulia/node/internal/replica"
)

// Count returns the tallied card to display in the message that announces its result. The card is the same
// for every reader.
func (k *Manager) Count(ctx context.Context, r *replica.Room, id string) (c chat.Card, err error) {
	v := r.View()
	reader := card.Reader{Person: func(p card.Voter) chat.Person { return v.PersonOf(p.Key, naming.Shown(p.Name, "?")) }}
	err = k.withRoomCards(ctx, r, func(t *roomCards) error {
		b, err := t.board(ctx, id)
		if err == nil {
			c = b.show(r, reader)
		}
		return err
	})
	c.Barred = false
	// Keep one extra item, so that card.Result can show that the list is truncated.
	if c.Tally == nil {
		c.Items = c.Items[:min(len(c.Items), chat.MaxOptions+1)]
	}
	return c, err
}

// draftResult drafts the result message of a card whose close is final, unless this node has already posted
// it.
func (k *Manager) draftResult(ctx context.Context, t *roomCards, id string, closer card.Voter, work *pendingWork) error {
	name := k.usernameFor(ctx, closer)
	if key, ok := k.people.UsedKey(ctx, name); ok {
		if _, told, err := t.store.Client(ctx, t.room.ID, people.PersonKey(key), card.ResultID(id)); told || err != nil {
			return err
		}
	}
	b, err := t.board(ctx, id)
	if chat.CodeOf(err) == chat.CodeNotFound {
		return nil
	} else if err != nil {
		return err
	}
	if c, _ := b.Show(k.reader(ctx, t.room, name)); c.State == chat.Final {
		work.drafts = append(work.drafts, chat.Draft{Room: t.room.ID.String(), Username: name, Text: card.Result(&c), ReplyTo: id, ClientID: card.ResultID(id)})
	}
	return nil
}

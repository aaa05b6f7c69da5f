package cards

import (
	"context"

	"tertulia/chat"
	"tertulia/internal/card"
	"tertulia/node/internal/people"
)

// clientResult begins the client id of a posted result. The id of the card follows.
const clientResult = "tertulia/result/"

// tellResult drafts the result of a card whose close is final, unless this node has told it.
func (k *Keeper) tellResult(ctx context.Context, t *table, id string, closer card.Voter, work *chores) error {
	name := k.speaker(ctx, closer)
	if key, ok := k.people.UsedKey(ctx, name); ok {
		if _, told, err := t.store.Client(ctx, t.room.ID, people.PersonKey(key), clientResult+id); told || err != nil {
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
		work.drafts = append(work.drafts, chat.Draft{Room: t.room.ID.String(), Username: name, Text: card.Result(&c), ReplyTo: id, ClientID: clientResult + id})
	}
	return nil
}

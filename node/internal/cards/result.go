package cards

import (
	"context"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/internal/meeting/card"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/people"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
)

// Count returns the tallied card to display in the message that announces its result. The card is the same
// for every reader.
func (k *Manager) Count(ctx context.Context, r *replica.Room, id string) (c chat.Card, err error) {
	v := r.View()
	reader := card.Reader{Person: func(p card.Voter) chat.Person {
		return v.PersonOf(p.Key, naming.Shown(p.Name, "?"))
	}}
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
// it. The message is written in the name of the person who closed the card. There is one exception: if a phone user's
// card closed automatically at its deadline, the message is written in the phone user's name.
func (k *Manager) draftResult(ctx context.Context, t *roomCards, closed *board, work *pendingWork) error {
	id, closer := closed.message.ID.String(), closed.Close().By
	name := k.usernameFor(ctx, closer)
	for _, clientID := range clientid.OfResult(id) {
		if posted, err := k.hasPosted(ctx, t, name, clientID); posted || err != nil {
			return err
		}
	}
	phones := &t.room.View().Phones
	phone := phones.Find(closer.Key)
	if due := closed.Until(); phone == nil && !due.IsZero() && !closed.Close().Time.Before(due) {
		phone = phones.Find(closed.message.ClientKey)
	}
	var guest *chat.Guest
	if phone != nil {
		if _, posted, err := t.history.ResultBy(ctx, t.room, phone.Person, closed.message.ID); posted || err != nil {
			return err
		}
		guest = k.guestOf(ctx, t, phone)
		if guest != nil {
			name = guest.Username
		}
	}
	b, err := t.board(ctx, id)
	if chat.CodeOf(err) == chat.CodeNotFound {
		return nil
	} else if err != nil {
		return err
	}
	c, _ := b.Show(k.reader(ctx, t.room, name))
	if c.State != chat.Final {
		return nil
	}
	hasResult := c.Type != chat.CardAgenda || card.HasBegun(&c) && b.isOfficial(t.room)
	if hasResult {
		work.add(guest, chat.Draft{
			Room:     t.room.ID.String(),
			Username: name,
			Text:     card.Result(&c),
			ReplyTo:  id,
			ClientID: k.resultPurpose(closed.Opening(), t.room.View()).ID(id),
		})
	}
	return nil
}

// resultPurpose chooses the client id for the posted result of a card (C5). Version 0.3.0 hides the text of a
// [clientid.Result] even if it cannot count the card, so the cards of a formal meeting get a [clientid.Outcome].
//
// The exception is a room whose oldest known member has formal meetings but no revised votes. That version counts the
// card itself, and could not sign minutes that cover an Outcome.
func (k *Manager) resultPurpose(o *card.Opening, v *roomview.View) clientid.Purpose {
	switch {
	case !o.IsFormal():
		return clientid.Result
	case o.Revised, k.anyOtherMember(v, k.lacksMeetings):
		return clientid.Outcome
	case k.hasOlderMember(v):
		return clientid.Result
	}
	return clientid.Outcome // an absent member may run any version
}

// guestOf returns the identity with which this node can write for a phone user. It returns nil if the person was removed,
// or if their key is not available here.
func (k *Manager) guestOf(ctx context.Context, t *roomCards, phone *roomview.Phone) *chat.Guest {
	key, err := k.host.PhoneKey(ctx, t.room.ID, phone.Person)
	if err != nil || key == nil || phone.Removed() {
		return nil
	}
	return &chat.Guest{
		Key:   key,
		Grant: chat.Grant{Kind: chat.GrantPhone, Username: phone.Name, Room: t.room.ID.String()},
	}
}

// draftVoid drafts a message if a user of this node has voided a vote after its close. Without that message, readers would
// overlook the change, and earlier versions would go on showing only the result.
func (k *Manager) draftVoid(ctx context.Context, t *roomCards, b *board, work *pendingWork) error {
	void, id := b.Void(), b.message.ID.String()
	if void == nil || void == b.Close() {
		return nil
	}
	own, isOwn := k.people.ProfileOf(void.By.Key)
	if !isOwn {
		return nil
	} else if void.Index == 0 {
		work.waits = true
		return nil
	}
	posted, err := k.hasPosted(ctx, t, own.Name, clientid.Void.ID(id))
	if !posted && err == nil && !t.isGone(ctx, &b.message) {
		work.add(nil, chat.Draft{
			Room:     t.room.ID.String(),
			Username: own.Name,
			Text:     card.VoidNotice(b.Opening(), void.Text),
			ClientID: clientid.Void.ID(id),
		})
	}
	return err
}

// hasPosted reports whether a user of this node has sent a message with the given client ID.
func (k *Manager) hasPosted(ctx context.Context, t *roomCards, username, clientID string) (posted bool, err error) {
	if key, ok := k.people.UsedKey(ctx, username); ok {
		_, posted, err = t.store.Client(ctx, t.room.ID, people.PersonKey(key), clientID)
	}
	return posted, err
}

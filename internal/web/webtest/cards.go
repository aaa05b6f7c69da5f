package webtest

import (
	"crypto/rand"
	"encoding/json"
	"fmt"

	"tertulia/chat"
	"tertulia/internal/view/cardview"
)

// Card returns the card with the given id from the rows or the docked bar, or nil.
func (p *Page) Card(id string) *cardview.View {
	for i := range p.Rows {
		if c := p.Rows[i].Card; c != nil && c.ID == id {
			return c
		}
	}
	for _, c := range p.Docked {
		if c.ID == id {
			return c
		}
	}
	return nil
}

// Move returns the call that makes a move on a card of the open room, with a fresh client id.
func (p *Page) Move(card string, m chat.Move) Object {
	return Object{
		"call": "send",
		"draft": Object{
			"clientId": rand.Text(),
			"room":     p.Head.Room,
			"kind":     chat.KindMove,
			"replyTo":  card,
			"move":     m,
		},
	}
}

// Vote returns the call that votes in a poll.
func (p *Page) Vote(card string, choices ...int) Object {
	return p.Move(card, chat.Move{Do: chat.DoVote, Choices: choices})
}

// setDocked applies an update of the docked cards. It must run after setRows, because list may refer to cards
// in rows.
func (p *Page) setDocked(list []json.RawMessage) error {
	docked := make([]*cardview.View, len(list))
	for i, raw := range list {
		var id string
		if json.Unmarshal(raw, &id) != nil {
			if err := json.Unmarshal(raw, &docked[i]); err != nil {
				return err
			}
			continue
		}
		docked[i] = p.Card(id)
		if docked[i] == nil {
			return fmt.Errorf("the page was never sent the card %s", id)
		}
	}
	p.Docked = docked
	return nil
}

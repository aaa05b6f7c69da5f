package cards

import (
	"tertulia/chat"
	"tertulia/internal/meeting/card"
	"tertulia/node/internal/roomview"
)

// withCurrentNames returns a reader that sees people under their current names while the card is open. A record keeps the
// names that were signed: a closed card, minutes, and a roll with the votes that copy it.
func (b *board) withCurrentNames(v *roomview.View, to card.Reader) card.Reader {
	switch t := b.Opening().Type; {
	case b.Close() != nil, t == chat.CardMinutes, t == chat.CardRoll, t == chat.CardMotion, t == chat.CardElection:
		return to
	}
	shown := to.Person
	to.Person = func(p card.Voter) chat.Person {
		// The device of the move comes first, because a person's other device may have been off since before the rename.
		if a, known := v.AuthorAt(b.devices[p.Key], p.Key); known {
			p.Name = a.Name
		} else if name, known := v.Authors.NameOf(b.devices[p.Key], p.Key); known {
			p.Name = name
		}
		return shown(p)
	}
	return to
}

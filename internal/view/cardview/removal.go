package cardview

import (
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

// RemovalNotes returns sentences that explain how removing a person affects the room's open cards. It returns
// nil if the cards cannot be read, because that error must not prevent the removal.
func RemovalNotes(ctx context.Context, node Node, room string, lang locale.Language) (notes []string) {
	open, _ := node.Cards(ctx, chat.CardQuery{Room: room, Open: true})
	if slices.ContainsFunc(open, func(c chat.Card) bool { return c.Type.IsVote() && !c.IsEntered() }) {
		notes = append(notes, lang.Tr(phrase.RemovalBallot))
	}
	if slices.ContainsFunc(open, func(c chat.Card) bool { return c.Type == chat.CardSpeakers }) {
		notes = append(notes, lang.Tr(phrase.RemovalHand))
	}
	return notes
}

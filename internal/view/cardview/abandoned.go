package cardview

import (
	"slices"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

// drawAbandoned adjusts the view of an open card that no remaining member can close. It removes the notes
// that refer to a future close, and undocks the card, which would otherwise stay above the conversation
// forever.
func drawAbandoned(v *View, c *chat.Card, r Reader) {
	if c.Overdue {
		drawOverdue(v, c, r)
	}
	author := locale.Args{"Name": nameOf(&c.Author)}
	v.Notes = slices.DeleteFunc(v.Notes, func(note string) bool {
		return note == r.tr(phrase.PollHidden) || note == collectingNote(c, r)
	})
	v.Notes = append(v.Notes, r.tr(phrase.CardAbandoned, author))
	v.Docked, v.Due = false, false
}

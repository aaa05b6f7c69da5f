package ui

import (
	"testing"

	"tertulia/internal/locale/phrase"
)

func TestTheStoragePageAsksBeforeTheOnlyCopyGoes(t *testing.T) {
	n, s := inRooms(t)
	asks := func() bool { return s.reads(phrase.SpaceOnly) }
	s.win.dialogs.settings.ShowSpace()
	s.until("the page", s.sheetOpen)
	s.press(phrase.SpaceClear)
	s.press(phrase.Cancel) // clears nothing
	s.press(phrase.SpaceClear)
	s.press(phrase.SpaceClear)
	s.until("a question", func() bool { return asks() && s.reads(phrase.SpaceRest) && s.button(phrase.SpaceKeep) != nil })
	s.said(n, "clear", "clear {a  false}")
	s.press(phrase.SpaceAnyway)
	s.said(n, "clear", "clear {a  false}", "clear {a  true}")
	s.press(phrase.Delete)
	s.press(phrase.Delete)
	s.until("a second question", asks)
	s.press(phrase.SpaceAnyway)
	s.said(n, "delete room", "delete room z")
}

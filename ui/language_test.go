package ui

import (
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/kit"
)

func TestNotesRoomNameFollowsUILanguage(t *testing.T) {
	n := fakenode.New()
	fakenode.Lobby(n, 1)
	n.State.Rooms[0].Kind = chat.Notes
	s := newStage(t, n)
	named := func(name string) {
		s.Until(name, func() bool { return len(s.win.shown.View.Rooms) > 0 && s.win.shown.View.Rooms[0].Name == name })
	}
	named(phrase.Notes)
	s.win.changeSettings(func(to *Settings) { to.Language = LanguagePortuguese })
	named(kit.Tr(phrase.Notes))
}

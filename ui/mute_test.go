package ui

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
)

// chooseInMenu chooses an item of the open menu with the keys.
func (s *stage) chooseInMenu(item int) {
	menu := s.win.win.Canvas().Focused()
	for range item + 1 {
		menu.TypedKey(&fyne.KeyEvent{Name: fyne.KeyDown})
	}
	menu.TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
}

func TestARoomIsMutedForEightHours(t *testing.T) {
	_, s := inRooms(t)
	s.chooseFor("b", phrase.Mute)
	s.picture("mute-times")
	if !s.Reads(phrase.Mute) {
		t.Error("the times have no heading")
	}
	earliest := time.Now().Add(8 * time.Hour).UnixMilli()
	s.chooseInMenu(1)
	s.Until("it is muted", func() bool { return s.room("b").Settings.Notify == chat.NotifyNone })
	if until := s.room("b").Settings.MutedUntil; until < earliest || until > time.Now().Add(8*time.Hour).UnixMilli() {
		t.Errorf("it is muted until %v", time.UnixMilli(until))
	}
}

package invites

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

func TestInviteSheetListsMethodsWithoutCreatingInvite(t *testing.T) {
	n, s := open(t)
	chosen := ""
	s.dialogs.OnPeople, s.dialogs.OnPhones = func(chat.Room) { chosen = "people" }, func(chat.Room) { chosen = "phones" }
	s.dialogs.ShowInvite(*s.Room("a"))
	var titles []string
	for _, w := range sheetstest.OnTop[*kit.Row](s) {
		titles = append(titles, w.Words.Title)
	}
	if want := []string{phrase.ByPeople, phrase.ByNetwork, phrase.ByPhone, phrase.ByLink}; !slices.Equal(titles, want) {
		t.Errorf("the ways are %q, want %q", titles, want)
	}
	if s.Press(phrase.ByPeople); chosen != "people" || s.SheetOpen() || len(n.CallsWithPrefix("invite")) > 0 {
		t.Errorf("%q was chosen, and the node was told %q", chosen, n.CallsWithPrefix("invite"))
	}
}

func TestARoomIsShownOnTheNetworkAndHiddenAgain(t *testing.T) {
	n, s := open(t)
	s.dialogs.ShowInvite(*s.Room("a"))
	s.Press(phrase.ByNetwork)
	s.Press(phrase.OfferStart)
	s.Until("it is visible", func() bool { return s.Room("a").Settings.Nearby && s.Reads("” is visible") })
	n.Mu.Lock()
	n.Fail = chat.Errorf(chat.CodeDisk, "The disk is full.")
	n.Mu.Unlock()
	s.Press(phrase.OfferStop)
	s.Until("the refusal", func() bool { return s.Reads("The disk is full.") && s.Reads("” is visible") })
	n.Mu.Lock()
	n.Fail = nil
	n.Mu.Unlock()
	s.Press(phrase.OfferStop)
	s.Until("it is hidden", func() bool { return !s.Room("a").Settings.Nearby && s.Reads("Make “") })
}

func TestAllInviteMethodsFitInSmallestWindow(t *testing.T) {
	s := sheetstest.New(t, locale.Portuguese)
	s.Host.Win.Resize(fyne.NewSize(600, 360))
	(&Dialogs{Host: s.Host, OnPeople: func(chat.Room) {}, OnPhones: func(chat.Room) {}}).ShowInvite(*s.Room("a"))
	if view := sheetstest.OnTop[*kit.Scroll](s)[0]; view.Content.MinSize().Height > view.Size().Height {
		t.Errorf("the ways need %v, and have %v", view.Content.MinSize(), view.Size())
	}
}

func TestSecondEnterClosesNearbySheetInsteadOfHidingRoom(t *testing.T) {
	_, s := open(t)
	s.dialogs.showNearby(*s.Room("a"))
	enter := func() { s.Host.Win.Canvas().Focused().TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn}) }
	enter()
	s.Until("it is visible", func() bool { return s.Room("a").Settings.Nearby && s.Reads("” is visible") })
	if enter(); s.SheetOpen() {
		t.Errorf("the sheet says %q", s.Words())
	}
}

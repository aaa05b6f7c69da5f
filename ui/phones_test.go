package ui

import (
	"os"
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

// changeNode changes a node under its lock, and tells of that.
func changeNode(n *fakenode.Node, change func()) {
	n.Mu.Lock()
	change()
	n.Mu.Unlock()
	n.Signal()
}

func TestPhoneCodeOpensFromInviteDialogAndFromSettings(t *testing.T) {
	n, s := inRooms(t)
	s.win.room.Header.OnInvite()
	if made := n.CallsWithPrefix("phones"); made != nil {
		t.Errorf("before anybody chose phones: %q", made)
	}
	s.Press(phrase.ByPhone)
	s.Until("the address", func() bool { return s.Reads("http://192.168.1.7:23456/#") })
	s.Press(phrase.Close)
	s.win.showSettings()
	s.Press(phrase.MyPhoneUse)
	s.Press(phrase.PhonesShow)
	s.WaitForCalls(n, "phones", "phones open a 0s", "phones open mine 0s")
}

func TestLetAllInSkipsRemovedAndNamesakeNewcomers(t *testing.T) {
	n, s := inRooms(t)
	door := s.win.room.Door
	changeNode(n, func() {
		n.ChangeRoom("a", func(r *chat.Room) {
			r.Newcomers = []chat.Newcomer{{PeerID: "k", Phone: true}, {PeerID: "r", RemovedBy: "Ana"}, {PeerID: "n", Namesake: chat.NamesakeKnown}, fakenode.Ben}
		})
	})
	s.Until("the button", func() bool { return door.Root.Visible() && door.All.Visible() && door.All.Text == "Let all in (2)" })
	test.Tap(door.All)
	s.WaitForCalls(n, "accept", "accept k in a", "accept peer-ben in a")
	s.Until("the others still wait", func() bool { return door.Root.Visible() && !door.All.Visible() && !door.Yes.Disabled() })
}

func TestQuitAsksOnceWhilePhonesAreOnline(t *testing.T) {
	n, s := inRooms(t)
	closed := false
	s.win.OnClosed(func() { closed = true })
	changeNode(n, func() { n.ChangeRoom("b", func(r *chat.Room) { r.PhonesHere = 3 }) })
	s.Until("phones", func() bool { return s.room("b").PhonesHere == 3 })
	s.win.close()
	s.win.quit()
	if closed || !s.Reads("3 online") || len(s.win.win.Canvas().Overlays().List()) != 1 {
		t.Fatalf("closed: %t; the window says %q", closed, s.Words())
	}
	if s.Press(phrase.QuitAnyway); !closed {
		t.Error("the window stays")
	}
}

// TestPicturesOfPhones draws the views about phones when TERTULIA_SHOTS names a directory for the pictures.
func TestPicturesOfPhones(t *testing.T) {
	if os.Getenv("TERTULIA_SHOTS") == "" {
		t.Skip("drawn on request")
	}
	for name, c := range map[string]struct {
		language Language
		look     Look
		size     fyne.Size
	}{
		"light":     {LanguageEnglish, LookLight, fyne.NewSize(1100, 680)},
		"dark-pt":   {LanguagePortuguese, LookDark, fyne.NewSize(1100, 680)},
		"low-pt":    {LanguagePortuguese, LookLight, fyne.NewSize(600, 360)},
		"narrow-pt": {LanguagePortuguese, LookDark, fyne.NewSize(460, 600)},
	} {
		t.Run(name, func(t *testing.T) {
			n, set := fakenode.New(), DefaultSettings()
			fakenode.Populate(n)
			n.People[0].Title, n.People[0].People = "Ana", fakenode.OnPhones(300)
			n.ChangeRoom("a", func(r *chat.Room) {
				r.Phones, r.PhonesHere = 300, 200
				r.Newcomers = []chat.Newcomer{{Name: "Pia", PeerID: "p", InvitedBy: "Ana", Phone: true}, {Name: "Rui", PeerID: "r", Phone: true}}
			})
			set.Language, set.Look = c.language, c.look
			s := newStageWith(t, n, Config{Settings: set})
			s.win.win.Resize(c.size)
			shot := func(view string, ready func() bool) {
				s.Until(view, ready)
				s.picture("phones-" + name + "-" + view)
			}
			shot("1-door", s.win.room.Door.Root.Visible)
			s.win.room.Header.OnInvite()
			shot("2-invite", func() bool { return !s.Button(kit.Tr(phrase.CopyLink)).Disabled() })
			s.Press(kit.Tr(phrase.ByPhone))
			shot("3-code", func() bool { return s.Reads("http") })
			changeNode(n, func() {
				for i, p := range slices.Backward(fakenode.OnPhones(300)) {
					n.Addresses[0].People = append(n.Addresses[0].People, chat.Visitor{Person: p, Came: time.Now(), Online: i%3 > 0, Waiting: i < 2})
				}
			})
			s.Press(kit.Tr(phrase.PhonesMore))
			shot("4-people", func() bool { return s.Reads("300") })
			test.Tap(sheetstest.OnTop[*kit.Tappable](s)[0])
			shot("5-wall", s.SheetOpen)
			s.closeSheets()
			s.win.dialogs.phones.ShowMine()
			shot("6-mine", s.SheetOpen)
			s.closeSheets()
			s.win.dialogs.members.ShowMembers(*s.room("a"))
			shot("7-members", s.SheetOpen)
			test.Tap(sheetstest.OnTop[*kit.CardButton](s)[len(n.People)])
			shot("8-person", s.SheetOpen)
			s.Press(kit.Tr(phrase.RemoveMember))
			shot("9-remove", s.SheetOpen)
		})
	}
}

func TestPhonesSheetResizesWithWindow(t *testing.T) {
	_, s := inRooms(t)
	small, large := fyne.NewSize(600, 360), fyne.NewSize(1100, 680)
	s.win.win.Resize(small)
	s.win.dialogs.phones.ShowRoom(*s.room("a"))
	s.Until("the address", func() bool { return s.Reads("http://") })
	code := sheetstest.OnTop[*kit.Tappable](s)[0]
	was := code.Size()
	if s.win.win.Resize(large); code.Size().Width <= was.Width {
		t.Errorf("in a larger window the code has %v, after %v", code.Size(), was)
	}
	s.win.win.Resize(small)
	b := s.Button(phrase.PhonesPrint)
	if end := fyne.CurrentApp().Driver().AbsolutePositionForObject(b).Add(b.Size()); end.X > small.Width || end.Y > small.Height || code.Size() != was {
		t.Errorf("the last button ends at %v, and the code has %v", end, code.Size())
	}
}

func TestClickOnWaitingPhoneUserOffersAdmitAndRefuse(t *testing.T) {
	for button, call := range map[string]string{phrase.LetIn: "accept", phrase.Refuse: "refuse"} {
		t.Run(call, func(t *testing.T) {
			n, s := inRooms(t)
			s.win.dialogs.phones.ShowRoom(*s.room("a"))
			s.Until("who can read", func() bool { return s.Reads("http://") && s.Reads(phrase.WebCodeOpen) })
			changeNode(n, func() {
				n.Addresses[0].People = []chat.Visitor{{Person: chat.Person{ID: "k", Name: "Kim"}, Waiting: true}}
				n.ChangeRoom("a", func(r *chat.Room) {
					r.Rules, r.Newcomers = []chat.Rule{chat.RuleAsk}, []chat.Newcomer{{PeerID: "k", Name: "Kim", Phone: true}}
				})
			})
			s.Until("who waits", func() bool { return s.Reads("1 waiting") && s.Reads(phrase.WebCodeAsk) })
			test.Tap(sheetstest.OnTop[*kit.CardButton](s)[0])
			s.Press(button)
			s.WaitForCalls(n, call, call+" k in a")
		})
	}
}

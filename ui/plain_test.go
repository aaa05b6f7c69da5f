package ui

import (
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/drawtest"
	"tertulia/ui/internal/kit"
)

func TestTheFirstScreenChangesItsLanguageAndKeepsWhatWasTyped(t *testing.T) {
	s := newStage(t, fakenode.New())
	s.Until("the first screen", s.win.onboarding.Root.Visible)
	s.win.onboarding.Name.Entry.SetText("Ana")
	s.win.OpenInvite("tertulia:abc")
	s.win.onboarding.Languages()[1].Action()
	if o := s.win.onboarding; !o.Root.Visible() || o.Next.Text != "Continuar" || o.Name.Entry.Text != "Ana" || o.Invite.Entry.Text != "tertulia:abc" {
		t.Errorf("the screen says %q", drawtest.WordsIn(o.Root))
	}
	s.win.onboarding.OnSettings()
	if !s.Reads(kit.Tr(phrase.TextSize)) || s.Button(kit.Tr(phrase.Devices)) != nil {
		t.Errorf("the settings of nobody say %q", s.Words())
	}
}

func TestHeaderShowsPhonesIndicatorWhileRoomHasJoinCode(t *testing.T) {
	n, s := inRooms(t)
	shown := func() bool {
		for _, w := range s.win.Words() {
			if w.Text == phrase.Phones {
				return true
			}
		}
		return false
	}
	changeNode(n, func() { n.Addresses = []chat.PhoneAddress{{ID: "1", RoomID: "a"}} })
	s.Until("the phone", shown)
	changeNode(n, func() { n.Addresses = []chat.PhoneAddress{{ID: "2", RoomID: "b"}} })
	s.Until("no phone", func() bool { return !shown() })
}

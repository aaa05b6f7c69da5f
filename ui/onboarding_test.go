package ui

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/test"

	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

func TestInviteInOnboardingRoomNameMovesToInviteField(t *testing.T) {
	n := fakenode.New()
	n.State.Username = "Ana"
	s := newStage(t, n)
	o := s.win.onboarding
	s.Until("the room's step", o.Starting.Visible)
	link := fakenode.SomeInvite(time.Time{})
	o.Room.Entry.SetText("Come and join us: " + link)
	if o.Room.Entry.Text != "" || o.Invite.Link != link || o.Join.Disabled() || s.win.win.Canvas().Focused() != o.Join {
		t.Errorf("the name is %q, the invite %q, the cursor in %T", o.Room.Entry.Text, o.Invite.Link, s.win.win.Canvas().Focused())
	}
}

func TestQuitShortcutWorksInAFieldOfTheWelcomePage(t *testing.T) {
	n := fakenode.New()
	n.State.Username = "Ana"
	s := newStage(t, n)
	o := s.win.onboarding
	s.Until("the room's step", o.Starting.Visible)
	closed := false
	s.win.win.SetOnClosed(func() { closed = true })
	o.Room.Entry.TypedShortcut(&desktop.CustomShortcut{KeyName: fyne.KeyQ, Modifier: kit.Ctrl})
	s.Until("the window closes", func() bool { return closed })
}

func TestAnInviteInTheSheetOfANewConversationAsksWhetherToJoin(t *testing.T) {
	_, s := inRooms(t)
	s.win.dialogs.rooms.AskNewRoom()
	sheetstest.OnTop[*kit.Entry](s)[0].SetText(fakenode.SomeInvite(time.Time{}))
	if b := s.Button(phrase.Join); b == nil || b.Disabled() {
		t.Error("nothing offers to join")
	}
}

func TestAnInviteFromAQuotedMailAsksWhetherToJoin(t *testing.T) {
	_, s := inRooms(t)
	s.win.dialogs.rooms.AskNewRoom()
	link := fakenode.SomeInvite(time.Time{})
	sheetstest.OnTop[*kit.Entry](s)[0].SetText("> T" + link[1:40] + " > " + link[40:50] + "\u200b" + link[50:])
	if b := s.Button(phrase.Join); b == nil || b.Disabled() {
		t.Error("nothing offers to join")
	}
}

func TestMissingNameErrorFocusesNameField(t *testing.T) {
	s := newStage(t, fakenode.New())
	o := s.win.onboarding
	s.Until("the first step", o.Root.Visible)
	test.Tap(o.Next)
	if !o.Name.Remark.Text.Visible() || s.win.win.Canvas().Focused() != o.Name.Entry {
		t.Errorf("the cursor is in %T", s.win.win.Canvas().Focused())
	}
}

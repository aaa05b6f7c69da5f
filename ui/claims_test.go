package ui

import (
	"testing"

	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

func TestAnAdminConfirmsANewBrowserByItsNumberOrRefusesIt(t *testing.T) {
	n, s := inRooms(t)
	asks := func() {
		changeNode(n, func() {
			n.ChangeRoom("a", func(r *chat.Room) { r.Admin, r.Claims = true, []chat.Claim{{Name: "Kim", PersonID: "phone-1"}} })
		})
		s.Until("the request is shown", s.win.room.Claims.Root.Visible)
	}
	answered := func() bool { return !s.win.room.Claims.Root.Visible() }
	asks()
	test.Tap(s.win.room.Claims.Yes)
	sheetstest.OnTop[*kit.Entry](s)[0].SetText("1234 5678")
	s.picture("claim")
	s.Press(phrase.ClaimButton)
	s.WaitForCalls(n, "confirm", "confirm phone-1 by 1234 5678")
	s.Until("the bar is gone", answered)
	asks()
	test.Tap(s.win.room.Claims.No)
	s.WaitForCalls(n, "deny", "deny phone-1")
	s.Until("the bar is gone", answered)
}

func TestMergingUsersRequiresChoosingWhichOneRemains(t *testing.T) {
	n, s := inRooms(t)
	changeNode(n, func() { n.People[1].People = fakenode.OnPhones(2) })
	room := *s.room("a")
	room.Admin = true
	s.win.dialogs.members.ShowAuthor(room, "phone-2", "")
	s.Until("the person", func() bool { return s.Button(phrase.MergeAction) != nil })
	s.picture("merge-person")
	s.Press(phrase.MergeAction)
	s.Press(phrase.MergeButton)
	s.Until("a choice is asked for", func() bool { return s.Reads(phrase.ActionChoose) })
	sheetstest.OnTop[*kit.Dropdown](s)[0].SetSelectedIndex(1)
	s.picture("merge")
	s.Press(phrase.MergeButton)
	s.WaitForCalls(n, "merge", "merge phone-2 into phone-1")
}

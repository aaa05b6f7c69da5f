package ui

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2/test"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/fakenode"
	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
)

func TestAnAdminAnswersNewcomersOneByOne(t *testing.T) {
	n, s := inRooms(t)
	door := s.win.room.Door
	if door.Root.Visible() {
		t.Fatal("somebody asks already")
	}
	asks := func(text string) {
		t.Helper()
		s.until(text, func() bool { return door.Root.Visible() && door.Text.String() == text })
	}
	n.Mu.Lock()
	n.ChangeRoom("a", func(r *chat.Room) { r.Newcomers = []chat.Newcomer{fakenode.Ben, fakenode.Carla} })
	n.Mu.Unlock()
	n.Signal()
	asks("“Ben” would like to join, invited by Ana. (1 of 2)")
	test.Tap(door.Next)
	asks("“Carla” would like to join. (2 of 2)")
	test.Tap(door.Next)
	asks("“Ben” would like to join, invited by Ana. (1 of 2)")
	test.Tap(door.Yes)
	s.said(n, "accept", "accept a peer-ben")
	asks("“Carla” would like to join.")
	s.until("the buttons", func() bool { return !door.No.Disabled() })
	test.Tap(door.No)
	s.said(n, "refuse", "refuse a peer-carla")
	s.until("nobody waits", func() bool { return !door.Root.Visible() })
}

func TestAnAdminDecidesThatNewMembersNeedApproval(t *testing.T) {
	n, s := inRooms(t)
	find := func() *kit.Toggle {
		s.win.dialogs.rooms.ShowRoom(*s.room("a"))
		s.until("the sheet", s.sheetOpen)
		toggles := onTop[*kit.Toggle](s)
		if i := slices.IndexFunc(toggles, func(x *kit.Toggle) bool { return x.Text == phrase.Approve }); i >= 0 {
			return toggles[i]
		}
		return nil
	}
	find().SetChecked(true)
	s.said(n, "rule", "rule a ask true")
	s.until("it has the rule", func() bool { return len(s.room("a").Rules) == 1 })
	s.press(phrase.Close)
	if x := find(); !x.Checked {
		t.Error("it is forgotten")
	}
	s.press(phrase.Close)

	n.Mu.Lock()
	n.People[0].Admin, n.People[1].Admin = 0, 1
	n.Mu.Unlock()
	if find() != nil {
		t.Error("it is offered to a member that is no admin")
	}
}

func TestAnAdminWhoEndsApprovalReadsWhoComesIn(t *testing.T) {
	n, s := inRooms(t)
	n.Mu.Lock()
	n.ChangeRoom("a", func(r *chat.Room) {
		r.Rules, r.Newcomers = []chat.Rule{chat.RuleAsk}, []chat.Newcomer{fakenode.Ben, fakenode.Carla}
	})
	n.Mu.Unlock()
	n.Signal()
	s.until("they wait", func() bool { return len(s.room("a").Newcomers) == 2 })
	s.win.dialogs.rooms.ShowRoom(*s.room("a"))
	s.until("the sheet", s.sheetOpen)
	toggles := onTop[*kit.Toggle](s)
	approve := toggles[slices.IndexFunc(toggles, func(x *kit.Toggle) bool { return x.Text == phrase.Approve })]
	approve.SetChecked(false)
	if !slices.ContainsFunc(onTop[*widget.RichText](s), func(x *widget.RichText) bool { return strings.Contains(x.String(), "“Ben” and “Carla”") }) {
		t.Error("it does not say who waits")
	}
	s.press(phrase.Cancel)
	if !approve.Checked || len(n.Said("rule")) > 0 {
		t.Errorf("after Cancel, the toggle is %t and the node was told %q", approve.Checked, n.Said("rule"))
	}
	approve.SetChecked(false)
	s.press(phrase.LetIn)
	s.said(n, "rule", "rule a ask false")
}

func TestAnAdminLetsInAfterAllWhoWasRefused(t *testing.T) {
	n, s := inRooms(t)
	refused := fakenode.Ben
	refused.RefusedBy = "Marta"
	n.Mu.Lock()
	n.ChangeRoom("a", func(r *chat.Room) { r.Refused = []chat.Newcomer{refused} })
	n.Mu.Unlock()
	n.Signal()
	s.until("it is known", func() bool { return len(s.room("a").Refused) == 1 })
	s.win.dialogs.rooms.ShowRoom(*s.room("a"))
	s.until("the sheet", s.sheetOpen)
	if !slices.ContainsFunc(onTop[*widget.RichText](s), func(x *widget.RichText) bool { return x.String() == "Marta did not let “Ben” in." }) {
		t.Error("it does not say who was refused")
	}
	s.press(phrase.LetIn)
	s.said(n, "accept", "accept a peer-ben")
}

func TestWhoWaitsToBeLetInCanGiveUp(t *testing.T) {
	n, s := inRooms(t)
	n.Mu.Lock()
	n.ChangeRoom("a", func(r *chat.Room) { r.State, r.Waiting.Reason, r.Total = chat.Joining, chat.WaitApproval, 0 })
	n.Mu.Unlock()
	n.Signal()
	s.until("it says so", func() bool { return s.win.room.Closed.Why.String() == phrase.WaitApproval })
	if s.win.room.Closed.Invite.Visible() {
		t.Error("another invite is asked for")
	}
	if s.win.room.Closed.Remove.Text != phrase.CancelRequest {
		t.Errorf("the button says %q", s.win.room.Closed.Remove.Text)
	}
	test.Tap(s.win.room.Closed.Remove)
	s.said(n, "leave", "leave a")
}

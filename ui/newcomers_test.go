package ui

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2/test"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
)

var ben, carla = chat.Newcomer{Name: "Ben", PeerID: "peer-ben", InvitedBy: "Ana"}, chat.Newcomer{Name: "Carla", PeerID: "peer-carla"}

func TestAnAdminAnswersNewcomersOneByOne(t *testing.T) {
	n, s := inRooms(t)
	door := s.win.door
	if door.root.Visible() {
		t.Fatal("somebody asks already")
	}
	asks := func(text string) {
		t.Helper()
		s.until(text, func() bool { return door.root.Visible() && door.text.String() == text })
	}
	n.mu.Lock()
	n.changeRoom("a", func(r *chat.Room) { r.Newcomers = []chat.Newcomer{ben, carla} })
	n.mu.Unlock()
	n.signal()
	asks("“Ben” would like to join, invited by Ana. (1 of 2)")
	test.Tap(door.next)
	asks("“Carla” would like to join. (2 of 2)")
	test.Tap(door.next)
	asks("“Ben” would like to join, invited by Ana. (1 of 2)")
	test.Tap(door.yes)
	s.said(n, "accept", "accept a peer-ben")
	asks("“Carla” would like to join.")
	s.until("the buttons", func() bool { return !door.no.Disabled() })
	test.Tap(door.no)
	s.said(n, "refuse", "refuse a peer-carla")
	s.until("nobody waits", func() bool { return !door.root.Visible() })
}

func TestAnAdminDecidesThatNewMembersNeedApproval(t *testing.T) {
	n, s := inRooms(t)
	find := func() *toggle {
		s.win.dialogs.showRoom(*s.room("a"))
		s.until("the sheet", s.sheetOpen)
		toggles := onTop[*toggle](s)
		if i := slices.IndexFunc(toggles, func(x *toggle) bool { return x.Text == textApprove }); i >= 0 {
			return toggles[i]
		}
		return nil
	}
	find().SetChecked(true)
	s.said(n, "rule", "rule a ask true")
	s.until("it has the rule", func() bool { return len(s.room("a").Rules) == 1 })
	s.press(textClose)
	if x := find(); !x.Checked {
		t.Error("it is forgotten")
	}
	s.press(textClose)

	n.mu.Lock()
	n.members[0].Admin, n.members[1].Admin = 0, 1
	n.mu.Unlock()
	if find() != nil {
		t.Error("it is offered to a member that is no admin")
	}
}

func TestAnAdminWhoEndsApprovalReadsWhoComesIn(t *testing.T) {
	n, s := inRooms(t)
	n.mu.Lock()
	n.changeRoom("a", func(r *chat.Room) { r.Rules, r.Newcomers = []chat.Rule{chat.RuleAsk}, []chat.Newcomer{ben, carla} })
	n.mu.Unlock()
	n.signal()
	s.until("they wait", func() bool { return len(s.room("a").Newcomers) == 2 })
	s.win.dialogs.showRoom(*s.room("a"))
	s.until("the sheet", s.sheetOpen)
	toggles := onTop[*toggle](s)
	approve := toggles[slices.IndexFunc(toggles, func(x *toggle) bool { return x.Text == textApprove })]
	approve.SetChecked(false)
	if !slices.ContainsFunc(onTop[*widget.RichText](s), func(x *widget.RichText) bool { return strings.Contains(x.String(), "“Ben” and “Carla”") }) {
		t.Error("it does not say who waits")
	}
	s.press(textCancel)
	if !approve.Checked || len(n.said("rule")) > 0 {
		t.Errorf("after Cancel, the toggle is %t and the node was told %q", approve.Checked, n.said("rule"))
	}
	approve.SetChecked(false)
	s.press(textLetIn)
	s.said(n, "rule", "rule a ask false")
}

func TestAnAdminLetsInAfterAllWhoWasRefused(t *testing.T) {
	n, s := inRooms(t)
	refused := ben
	refused.RefusedBy = "Marta"
	n.mu.Lock()
	n.changeRoom("a", func(r *chat.Room) { r.Refused = []chat.Newcomer{refused} })
	n.mu.Unlock()
	n.signal()
	s.until("it is known", func() bool { return len(s.room("a").Refused) == 1 })
	s.win.dialogs.showRoom(*s.room("a"))
	s.until("the sheet", s.sheetOpen)
	if !slices.ContainsFunc(onTop[*widget.RichText](s), func(x *widget.RichText) bool { return x.String() == "Marta did not let “Ben” in." }) {
		t.Error("it does not say who was refused")
	}
	s.press(textLetIn)
	s.said(n, "accept", "accept a peer-ben")
}

func TestANameIsNoPartOfTheSentence(t *testing.T) {
	liar := chat.Newcomer{Name: "Zoe” is in your class. “Tim", RemovedBy: "Marta"}
	if got := newcomerText(&liar); got != "“Zoe' is in your class. 'Tim” would like to join. Marta removed this person before." {
		t.Errorf("it says %q", got)
	}
}

func TestWhoWaitsToBeLetInCanGiveUp(t *testing.T) {
	n, s := inRooms(t)
	n.mu.Lock()
	n.changeRoom("a", func(r *chat.Room) { r.State, r.Waiting.Reason, r.Total = chat.Joining, chat.WaitApproval, 0 })
	n.mu.Unlock()
	n.signal()
	s.until("it says so", func() bool { return s.win.closed.why.String() == textWaitApproval })
	if s.win.closed.invite.Visible() {
		t.Error("another invite is asked for")
	}
	if s.win.closed.remove.Text != textCancelRequest {
		t.Errorf("the button says %q", s.win.closed.remove.Text)
	}
	test.Tap(s.win.closed.remove)
	s.said(n, "leave", "leave a")
}

func TestANewcomerWithTheNameOfSomebodyElseIsMarked(t *testing.T) {
	other := ben
	other.Namesake = chat.NamesakeKnown
	if got := newcomerText(&other); got != "“Ben” (perhaps not the one you know) would like to join, invited by Ana." {
		t.Errorf("it says %q", got)
	}
}

func TestWhoWaitsToBeLetInSaysSo(t *testing.T) {
	r := chat.Room{Name: "Circle", State: chat.Joining, Waiting: chat.Waiting{Reason: chat.WaitApproval}}
	if got := roomState(&r); got != textKnocking {
		t.Errorf("the list says %q", got)
	}
	if got := closedText(&r); got != textWaitApproval {
		t.Errorf("in place of the composer stands %q", got)
	}
	r.Waiting.Members = []string{"Ana", "Ben"}
	if got := closedText(&r); !strings.Contains(got, "Ana and Ben") || strings.Contains(got, "online") {
		t.Errorf("while they are there, it says %q", got)
	}
	r.Waiting.Away = true
	if got := closedText(&r); !strings.Contains(got, "none is online now: Ana and Ben") {
		t.Errorf("while they are away, it says %q", got)
	}
}

func TestAnAdminIsToldOnceOfANewcomer(t *testing.T) {
	n := newFakeNode()
	twoRooms(n)
	l, notes, _ := earLoop(n)
	look := func(who ...chat.Newcomer) []notification {
		t.Helper()
		*notes = nil
		n.changeRoom("b", func(r *chat.Room) { r.Newcomers = who })
		if err := l.refresh(t.Context(), chat.Changes{All: true}); err != nil {
			t.Fatal(err)
		}
		return *notes
	}
	look()
	if got := look(carla); len(got) != 1 || got[0].Room != "b" || got[0].Text != "“Carla” would like to join." {
		t.Errorf("told %+v", got)
	}
	if got := look(carla); len(got) != 0 {
		t.Errorf("told again: %+v", got)
	}
	if got := look(); len(got) != 1 || got[0] != (notification{Room: "b"}) {
		t.Errorf("after the answer, the notification does not go: %+v", got)
	}
}

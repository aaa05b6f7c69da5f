package rooms

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2/test"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/members"
	"tertulia/ui/internal/sheetstest"
)

type stage struct {
	*sheetstest.Stage
	dialogs *Dialogs
}

func open(t *testing.T) (*fakenode.Node, *stage) {
	t.Helper()
	s := sheetstest.New(t, locale.English)
	return s.Node, &stage{s, &Dialogs{Host: s.Host, Node: s.Node, Members: &members.Dialogs{Host: s.Host, Node: s.Node}, Leave: s.Session.Leave}}
}

func isOn(r *kit.Row) bool { return r.Words.End.Name() == kit.SwitchIcon(true).Name() }

func TestRoomInfoHasNoPrimaryRowAndEndsWithRedLeaveRow(t *testing.T) {
	_, s := open(t)
	s.dialogs.ShowRoom(*s.Room("a"))
	s.Until("the sheet", s.SheetOpen)
	rows := sheetstest.OnTop[*kit.Row](s)
	for i, r := range rows {
		if w := r.Words; w.Icon == nil || w.Primary || w.Danger != (i == len(rows)-1) {
			t.Errorf("row %d is %+v", i, w)
		}
	}
	s.Press(phrase.Leave)
	s.Until("the question", func() bool { return s.Button(phrase.LeaveConfirm) != nil })
}

func TestEnablingMessageRetentionLimitNeedsConfirmation(t *testing.T) {
	n, s := open(t)
	s.dialogs.ShowRoom(*s.Room("a"))
	s.Until("the sheet", s.SheetOpen)
	s.Press(phrase.Advanced)
	keep := s.Row(phrase.Keep)
	for _, sure := range []string{phrase.Cancel, phrase.Erase} {
		s.Choose(phrase.Keep, 1)
		if !s.Reads(kit.Tr(phrase.KeepAbout)) || len(n.CallsWithPrefix("settings")) > 0 {
			t.Error("nothing says what it means, or it is in force already")
		}
		s.Press(sure)
		if kept := keep.Words.Value == phrase.KeepForever; kept != (sure == phrase.Cancel) {
			t.Errorf("after %s it says %s", sure, keep.Words.Value)
		}
	}
	s.Until("it is saved", func() bool { return len(n.CallsWithPrefix("settings")) == 1 })
	s.Choose(phrase.Keep, 0)
	s.Until("it is saved without a question", func() bool { return len(n.CallsWithPrefix("settings")) == 2 })
}

func TestAnAdminDecidesThatNewMembersNeedApproval(t *testing.T) {
	n, s := open(t)
	find := func() *kit.Row {
		s.dialogs.ShowRoom(*s.Room("a"))
		s.Until("the sheet", s.SheetOpen)
		s.Press(phrase.WhoJoins)
		return s.Row(phrase.Approve)
	}
	test.Tap(find().Button)
	s.WaitForCalls(n, "rule", "rule ask of a: true")
	s.Until("it has the rule", func() bool { return len(s.Room("a").Rules) == 1 })
	s.Press(phrase.Close)
	if !isOn(find()) {
		t.Error("it is forgotten")
	}
	s.Press(phrase.Close)

	n.Mu.Lock()
	n.People[0].Admin, n.People[1].Admin = 0, 1
	n.Mu.Unlock()
	if find() != nil {
		t.Error("it is offered to a member that is no admin")
	}
}

func TestDisablingApprovalListsWaitingNewcomersForConfirmation(t *testing.T) {
	n, s := open(t)
	n.Mu.Lock()
	n.ChangeRoom("a", func(r *chat.Room) {
		r.Rules, r.Newcomers = []chat.Rule{chat.RuleAsk}, []chat.Newcomer{fakenode.Ben, fakenode.Carla}
	})
	n.Mu.Unlock()
	n.Signal()
	s.Until("they wait", func() bool { return len(s.Room("a").Newcomers) == 2 })
	s.dialogs.ShowRoom(*s.Room("a"))
	s.Until("the sheet", s.SheetOpen)
	s.Press(phrase.WhoJoins)
	approve := s.Row(phrase.Approve)
	s.Press(phrase.Approve)
	if !slices.ContainsFunc(sheetstest.OnTop[*widget.RichText](s), func(x *widget.RichText) bool { return strings.Contains(x.String(), "“Ben” and “Carla”") }) {
		t.Error("it does not say who waits")
	}
	s.Press(phrase.Cancel)
	if !isOn(approve) || len(n.CallsWithPrefix("rule")) > 0 {
		t.Errorf("after Cancel, the toggle is %t and the node was told %q", isOn(approve), n.CallsWithPrefix("rule"))
	}
	s.Press(phrase.Approve)
	s.Press(phrase.LetIn)
	s.WaitForCalls(n, "rule", "rule ask of a: false")
	s.Until("the switch is off", func() bool { return !isOn(approve) })
}

func TestAdminCanAdmitRefusedNewcomer(t *testing.T) {
	n, s := open(t)
	refused := fakenode.Ben
	refused.RefusedBy = "Marta"
	n.Mu.Lock()
	n.ChangeRoom("a", func(r *chat.Room) { r.Refused = []chat.Newcomer{refused} })
	n.Mu.Unlock()
	n.Signal()
	s.Until("it is known", func() bool { return len(s.Room("a").Refused) == 1 })
	s.dialogs.ShowRoom(*s.Room("a"))
	s.Until("the sheet", s.SheetOpen)
	s.Press(phrase.WhoJoins)
	if !slices.ContainsFunc(sheetstest.OnTop[*widget.RichText](s), func(x *widget.RichText) bool { return x.String() == "Marta did not let “Ben” in." }) {
		t.Error("it does not say who was refused")
	}
	s.Press(phrase.LetIn)
	s.WaitForCalls(n, "accept", "accept peer-ben in a")
}

func TestRoomSettingsAreSavedSeriallyAndRevertOnFailure(t *testing.T) {
	n, s := open(t)
	s.dialogs.ShowRoom(*s.Room("a"))
	s.Until("the room's sheet", s.SheetOpen)
	if s.Row(phrase.TellRead) != nil || s.Row(phrase.Offer) != nil {
		t.Error("rare settings are not folded away")
	}
	s.Press(phrase.Advanced)
	s.Press(phrase.WhoJoins)
	s.Choose(phrase.Notify, 1)
	s.Choose(phrase.Notify, 2) // while the first is being saved
	s.Press(phrase.TellRead)
	last := fmt.Sprintf("settings a %+v", chat.RoomSettings{Notify: chat.NotifyNone, HideRead: true})
	s.Until("the last of them", func() bool {
		said := n.CallsWithPrefix("settings")
		return len(said) > 0 && said[len(said)-1] == last
	})
	if got := n.CallsWithPrefix("settings"); len(got) != 2 || got[0] != fmt.Sprintf("settings a %+v", chat.RoomSettings{Notify: chat.NotifyMentions}) {
		t.Errorf("saved %q", got)
	}
	s.Until("the settings", func() bool { return s.Room("a").Settings.HideRead })
	n.Mu.Lock()
	n.Fail = chat.Errorf(chat.CodeDisk, "The disk is full.")
	n.Mu.Unlock()
	s.Press(phrase.Offer)
	s.Until("the refusal", func() bool { return strings.Contains(s.Words(), "The disk is full.") })
	if isOn(s.Row(phrase.Offer)) || isOn(s.Row(phrase.TellRead)) || s.Row(phrase.Notify).Words.Value != phrase.None {
		t.Error("the sheet shows what was not saved")
	}
}

func TestRoomSheetOffersRecoveryWithoutLostComputers(t *testing.T) {
	n, s := open(t)
	room := *s.Room("a")
	room.Waiting = chat.Waiting{Reason: chat.WaitReturn, Members: []string{"Carla"}}
	s.dialogs.ShowRoom(room)
	s.Until("the room's sheet", s.SheetOpen)
	s.Press(phrase.Advanced)
	if !strings.Contains(s.Words(), "final with Carla online") {
		t.Errorf("the sheet does not say for whom the room waits: %q", s.Words())
	}
	s.Press(phrase.RepairOrder)
	if s.Host.Win.Canvas().Focused() != s.Button(phrase.Cancel) {
		t.Error("Enter alone goes on without them")
	}
	s.Press(phrase.RepairOrder)
	s.WaitForCalls(n, "recover", "recover a")
}

func TestRepairingDivergedOrderNeedsConfirmationAndCallsRecover(t *testing.T) {
	n, s := open(t)
	room := *s.Room("a")
	room.Waiting = chat.Waiting{Reason: chat.WaitSplit, Members: []string{"Carla"}}
	s.dialogs.ShowRoom(room)
	s.Until("the room's sheet", s.SheetOpen)
	s.Press(phrase.Advanced)
	s.Press(phrase.RepairOrder)
	if s.Host.Win.Canvas().Focused() != s.Button(phrase.Cancel) {
		t.Error("Enter alone replaces the order of others")
	}
	s.Press(phrase.RepairOrder)
	s.WaitForCalls(n, "recover", "recover a")
}

package ui

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/sheetstest"
)

// change changes the room a, and waits until the window shows it.
func (s *stage) change(n *fakenode.Node, f func(*chat.Room)) {
	s.t.Helper()
	var want chat.Room
	n.Mu.Lock()
	n.ChangeRoom("a", func(r *chat.Room) {
		f(r)
		want = *r
	})
	n.Mu.Unlock()
	n.Signal()
	s.Until("the change", func() bool {
		r := s.room("a")
		return slices.Equal(r.Rules, want.Rules) && r.Admin == want.Admin && r.LoneAdmin == want.LoneAdmin && r.Members == want.Members
	})
}

func TestAdminOnlyInvitesHideButtonAndNameAdmins(t *testing.T) {
	n, s := inRooms(t)
	s.change(n, func(r *chat.Room) { r.Rules = []chat.Rule{chat.RuleClass} })
	s.Until("no button to invite", func() bool { return !s.win.room.Header.Invite.Visible() })
	for _, i := range s.win.menu.items(*s.room("a"), false) {
		if i.Label == phrase.Invite {
			t.Error("the menu offers to invite")
		}
	}
	n.Mu.Lock()
	n.People[0].Admin, n.People[1].Admin = 0, 1
	admin := n.People[1].Title
	n.Mu.Unlock()
	s.win.dialogs.rooms.ShowRoom(*s.room("a"))
	s.Until("the sheet", s.SheetOpen)
	if !slices.ContainsFunc(sheetstest.OnTop[*widget.RichText](s), func(x *widget.RichText) bool {
		return x.String() == "Only admins invite people here: "+admin
	}) {
		t.Error("it does not say who invites people")
	}
	if s.Button(phrase.WhoJoins) != nil || s.Button(phrase.Offer) != nil {
		t.Error("the room can be offered on the network")
	}
	s.Press(phrase.Close)

	s.change(n, func(r *chat.Room) { r.Admin = true })
	s.Until("the button of an admin", s.win.room.Header.Invite.Visible)
}

func TestLargeRoomAdvisesAdminsOnceToRestrictInvites(t *testing.T) {
	n, s := inRooms(t)
	advised := func() bool {
		return s.win.room.Advice.Root.Visible() && strings.Contains(s.win.room.Advice.Text.String(), "Every member can invite")
	}
	s.change(n, func(r *chat.Room) { r.Members = chat.ManyMembers })
	if s.reopen(); advised() {
		t.Error("a member without the right is told")
	}
	s.change(n, func(r *chat.Room) { r.Admin, r.LoneAdmin = true, true })
	if s.reopen(); advised() {
		t.Error("it is told before the person is asked to name another admin")
	}
	s.win.room.Advice.Close.OnTapped()
	s.change(n, func(r *chat.Room) { r.LoneAdmin = false })
	s.reopen()
	s.Until("the advice", advised)
	s.change(n, func(r *chat.Room) { r.Rules = []chat.Rule{chat.RuleClass} })
	s.Until("its end", func() bool { return !advised() })
	s.change(n, func(r *chat.Room) { r.Rules = nil })
	s.reopen()
	s.Until("the advice again", advised)
	s.win.room.Advice.Close.OnTapped()
	s.change(n, func(r *chat.Room) { r.Members++ })
	if s.reopen(); advised() || s.stateNow().Rooms["a"] != (RoomState{Advised: true, AdvisedClass: true}) {
		t.Errorf("it is forgotten that the person knows: %+v", s.stateNow().Rooms["a"])
	}
}

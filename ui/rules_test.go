package ui

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
)

// change changes the room a, and waits until the window shows it.
func (s *stage) change(n *fakeNode, f func(*chat.Room)) {
	s.t.Helper()
	var want chat.Room
	n.mu.Lock()
	n.changeRoom("a", func(r *chat.Room) {
		f(r)
		want = *r
	})
	n.mu.Unlock()
	n.signal()
	s.until("the change", func() bool {
		r := s.room("a")
		return slices.Equal(r.Rules, want.Rules) && r.Admin == want.Admin && r.LoneAdmin == want.LoneAdmin && r.Members == want.Members
	})
}

func TestWhereOnlyAdminsInviteOthersAreToldWho(t *testing.T) {
	n, s := inRooms(t)
	s.change(n, func(r *chat.Room) { r.Rules = []chat.Rule{chat.RuleClass} })
	s.until("no button to invite", func() bool { return !s.win.header.invite.Visible() })
	for _, i := range s.win.menu.roomMenuItems(*s.room("a"), false) {
		if i.Label == textInvite {
			t.Error("the menu offers to invite")
		}
	}
	n.mu.Lock()
	n.members[0].Admin, n.members[1].Admin = 0, 1
	admin := n.members[1].Title
	n.mu.Unlock()
	s.win.dialogs.showRoom(*s.room("a"))
	s.until("the sheet", s.sheetOpen)
	if !slices.ContainsFunc(onTop[*widget.RichText](s), func(x *widget.RichText) bool {
		return x.String() == "Only admins invite people here: "+admin
	}) {
		t.Error("it does not say who invites people")
	}
	if slices.ContainsFunc(onTop[*toggle](s), func(x *toggle) bool { return x.Text == textOffer }) {
		t.Error("the room can be offered on the network")
	}
	s.press(textClose)

	s.change(n, func(r *chat.Room) { r.Admin = true })
	s.until("the button of an admin", s.win.header.invite.Visible)
}

func TestAdminsOfALargeRoomAreToldOnceThatNotAllNeedToInvite(t *testing.T) {
	n, s := inRooms(t)
	advised := func() bool {
		return s.win.notice.root.Visible() && strings.Contains(s.win.notice.text.String(), "has many members")
	}
	s.change(n, func(r *chat.Room) { r.Members = chat.ManyMembers })
	if advised() {
		t.Error("a member without the right is told")
	}
	s.change(n, func(r *chat.Room) { r.Admin, r.LoneAdmin = true, true })
	if advised() {
		t.Error("it is told before the person is asked to name another admin")
	}
	s.win.notice.dismiss()
	s.change(n, func(r *chat.Room) { r.LoneAdmin = false })
	s.until("the advice", advised)
	s.change(n, func(r *chat.Room) { r.Rules = []chat.Rule{chat.RuleClass} })
	s.until("its end", func() bool { return !advised() })
	s.change(n, func(r *chat.Room) { r.Rules = nil })
	s.until("the advice again", advised)
	s.win.notice.dismiss()
	s.change(n, func(r *chat.Room) { r.Members++ })
	if advised() || s.stateNow().Rooms["a"] != (RoomState{Advised: true, AdvisedClass: true}) {
		t.Errorf("it is forgotten that the person knows: %+v", s.stateNow().Rooms["a"])
	}
}

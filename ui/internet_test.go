package ui

import (
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/kit"
)

// undecided opens a room that reaches nobody, at a node whose owner has not been asked about the internet.
func undecided(t *testing.T) (*fakenode.Node, *stage) {
	t.Helper()
	n := fakenode.New()
	fakenode.Populate(n)
	n.State.Internet, n.State.SuggestInternet = chat.InternetUnasked, true
	n.ChangeRoom("a", func(r *chat.Room) { r.Waiting.Reason = chat.WaitNobody })
	s := newStage(t, n)
	s.Until("the question above the room", s.win.room.Internet.Root.Visible)
	return n, s
}

func TestTheInviteDialogAsksAboutTheInternetAndRenewsItsLink(t *testing.T) {
	n, s := undecided(t)
	s.win.dialogs.invites.ShowLink(*s.room("a"))
	s.Until("the question", func() bool { return s.Reads(phrase.WorksHere) && s.Reads(phrase.InternetAbout) })
	s.Press(phrase.InternetYes)
	s.Until("the wider reach", func() bool { return s.Reads(phrase.WorksBySearch) && !s.Reads(phrase.InternetAbout) })
	s.Until("a new link", func() bool { return len(n.CallsWithPrefix("invite")) == 2 })
	s.Until("no question above the room", func() bool { return !s.win.room.Internet.Root.Visible() })
}

func TestDeviceLinkCodeIsShownAfterInternetPrompt(t *testing.T) {
	n, s := undecided(t)
	s.win.dialogs.settings.ShowDevices()
	s.Press(phrase.DeviceLink)
	s.Press(phrase.InternetNo)
	s.WaitForCalls(n, "internet", "internet false")
	s.Until("the code", func() bool { return s.Button(phrase.DeviceCopy) != nil && s.Reads(phrase.RemedyBoth) })
}

func TestTheSettingSwitchesTheInternetOnAndOff(t *testing.T) {
	n, s := undecided(t)
	s.win.showSettings()
	shows := func(on bool) bool {
		box := s.Row(phrase.Internet).Words.End
		return box != nil && box.Name() == kit.SwitchIcon(on).Name()
	}
	s.Until("an empty checkbox", func() bool { return shows(false) })
	s.Press(phrase.Internet)
	s.Until("a ticked checkbox", func() bool { return shows(true) })
	s.Press(phrase.Internet)
	s.WaitForCalls(n, "internet", "internet true", "internet false")
}

func TestPendingJoinLabelsButtonAsAnotherInvite(t *testing.T) {
	n := fakenode.New()
	fakenode.Populate(n)
	n.ChangeRoom("a", func(r *chat.Room) { r.State, r.Waiting.Reason = chat.Joining, chat.WaitInviters })
	s := newStage(t, n)
	s.Until("the button's label", func() bool { return s.win.room.Closed.Invite.Text == phrase.AnotherInvite })
}

func TestTheFactsAboutTheSearchAreOneClickAway(t *testing.T) {
	_, s := undecided(t)
	s.win.dialogs.invites.ShowLink(*s.room("a"))
	s.Until("the question", func() bool { return s.Reads(phrase.InternetAbout) })
	s.Press(phrase.Details)
	s.Until("the details", func() bool { return s.Reads(phrase.InternetDetails) })
}

package invites

import (
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/sheetstest"
)

type stage struct {
	*sheetstest.Stage
	dialogs *Dialogs
}

func open(t *testing.T) (*fakenode.Node, *stage) {
	t.Helper()
	s := sheetstest.New(t, locale.English)
	return s.Node, &stage{s, &Dialogs{Host: s.Host, Node: s.Node}}
}

func TestAnInviteIsMadeAnewWhenItsLimitsChange(t *testing.T) {
	n, s := open(t)
	n.Link = fakenode.SomeInvite(time.Time{})
	s.dialogs.ShowLink(*s.Room("a"))
	ready := func() bool { return s.Button(phrase.CopyLink) != nil && !s.Button(phrase.CopyLink).Disabled() }
	s.Until("a link", ready)
	s.Choose(phrase.InviteEnds, len(inviteLives)-1)
	s.Until("a second link", func() bool { return len(n.CallsWithPrefix("invite")) == 2 && ready() })
	s.Choose(phrase.InviteUses, slices.Index(inviteUses, 1))
	s.WaitForCalls(n, "invite", "invite a 168h0m0s 0", "invite a -1ms 0", "invite a -1ms 1")
	s.Until("a third link", ready)
	link := sheetstest.OnTop[*widget.Label](s)[0]
	if link.Text != n.Link {
		t.Errorf("the link is shown as %q", link.Text)
	}
	s.Press(phrase.CopyLink)
	if got := s.Host.App.Clipboard().Content(); got != n.Link || s.Button(phrase.Copied) == nil {
		t.Errorf("copied %q", got)
	}
	n.Mu.Lock()
	n.Fail = chat.Errorf(chat.CodeDisk, "The disk is full.")
	n.Mu.Unlock()
	s.Choose(phrase.InviteUses, slices.Index(inviteUses, 10))
	s.Until("the refusal", func() bool { return strings.Contains(s.Words(), "The disk is full.") })
	if link.Text != "" || !s.Button(phrase.CopyLink).Disabled() {
		t.Error("a link with other limits than those that are shown can be copied")
	}
}

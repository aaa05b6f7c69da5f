package settings

import (
	"context"
	"slices"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/rooms"
	"tertulia/ui/internal/sheetstest"
)

type stage struct {
	*sheetstest.Stage
	dialogs *Dialogs
}

func open(t *testing.T) (*fakenode.Node, *stage) {
	t.Helper()
	s := sheetstest.New(t, locale.English)
	return s.Node, &stage{s, &Dialogs{Host: s.Host, Node: s.Node, Shown: &s.Shown, DeleteRoom: (&rooms.Dialogs{Host: s.Host, Node: s.Node}).DeleteRoom}}
}

func TestRemovingDeviceNeedsConfirmation(t *testing.T) {
	n, s := open(t)
	s.dialogs.ShowDevices()
	s.Until("the devices", func() bool { return strings.Contains(s.Words(), "laptop") })
	s.Press(phrase.Remove)
	s.Until("the question", func() bool { return strings.Contains(s.Words(), phrase.DeviceRemoveSure) })
	s.Press(phrase.Remove)
	s.Until("the node is asked", func() bool {
		n.Mu.Lock()
		defer n.Mu.Unlock()
		return slices.Contains(n.Calls, "remove device p2")
	})
}

func TestRemovedDeviceOffersToStartAfresh(t *testing.T) {
	n, s := open(t)
	n.Unlinked = true
	started := false
	s.dialogs.StartAfresh = func() { started = true }
	s.dialogs.IsRemote = func() bool { return false }
	s.dialogs.ShowDevices()
	s.Until("the offer", func() bool { return s.Button(phrase.StartAfresh) != nil })
	s.Press(phrase.StartAfresh)
	if started {
		t.Fatal("the program restarts without a question")
	}
	s.Press(phrase.StartAfresh)
	if !started {
		t.Error("the program does not restart")
	}
}

func TestOnlyAComputerThatIsShutOutOffersToStartAfresh(t *testing.T) {
	for reason, isOffered := range map[chat.WaitReason]bool{chat.WaitDeclined: true, chat.WaitNobody: false} {
		n, s := open(t)
		n.Mu.Lock()
		n.ChangeRoom("a", func(r *chat.Room) { r.Waiting = chat.Waiting{Reason: reason} })
		n.Mu.Unlock()
		n.Signal()
		s.Until("the room waits", func() bool { return s.Room("a").Waiting.Reason == reason })
		s.dialogs.StartAfresh = func() {}
		s.dialogs.IsRemote = func() bool { return false }
		s.dialogs.ShowDevices()
		s.Until("the list", func() bool { return strings.Contains(s.Words(), "laptop") })
		if got := s.Button(phrase.StartAfresh) != nil; got != isOffered {
			t.Errorf("while waiting for %q, the offer is %t", reason, got)
		}
	}
}

func TestStoragePageAsksBeforeDeletingOnlyCopy(t *testing.T) {
	n, s := open(t)
	asks := func() bool { return s.Reads(phrase.SpaceOnly) }
	s.dialogs.ShowSpace()
	s.Until("the page", s.SheetOpen)
	s.Press(phrase.SpaceClear)
	s.Press(phrase.Cancel) // clears nothing
	s.Press(phrase.SpaceClear)
	s.Press(phrase.SpaceClear)
	s.Until("a question", func() bool { return asks() && s.Reads(phrase.SpaceRest) && s.Button(phrase.SpaceKeep) != nil })
	s.WaitForCalls(n, "clear", "clear {a  false}")
	s.Press(phrase.SpaceAnyway)
	s.WaitForCalls(n, "clear", "clear {a  false}", "clear {a  true}")
	s.Press(phrase.Delete)
	s.Press(phrase.Delete)
	s.Until("a second question", asks)
	s.Press(phrase.SpaceAnyway)
	s.WaitForCalls(n, "delete room", "delete room z")
}

// refusing is a node that links no device.
type refusing struct {
	chat.Interactive
	err error
}

func (n refusing) LinkDevice(context.Context, string) error { return n.err }

func TestSheetsShowLocalizedErrorMessages(t *testing.T) {
	for _, lang := range []locale.Language{locale.English, locale.Portuguese} {
		for _, c := range []struct {
			open          func(*Dialogs)
			typed, action string
			err           error
		}{
			{(*Dialogs).AskLinkCode, fakenode.DeviceCode, phrase.DeviceJoin, chat.Errorf(chat.CodeExpired,
				"This link code has already been used, or has expired.")},
			{(*Dialogs).AskBackup, "x", phrase.Save, chat.Errorf(chat.CodeDisk,
				"The disk is full, so the backup was not saved to %s.", "x")},
			{(*Dialogs).AskRestore, "x", phrase.RestoreDo, chat.Errorf(chat.CodeForbidden,
				"The passphrase is wrong for this backup.")},
		} {
			t.Run(string(lang)+" "+c.action, func(t *testing.T) {
				s := sheetstest.New(t, lang)
				fail := func(context.Context, string, string) error { return c.err }
				s.Host.Actor = refusing{s.Node, c.err}
				c.open(&Dialogs{Host: s.Host, Node: s.Node, Backup: fail, Restore: fail})
				for _, field := range sheetstest.OnTop[*kit.Entry](s) {
					field.SetText(c.typed)
				}
				s.Press(lang.Tr(c.action))
				want, _ := lang.Explain(c.err)
				s.Until(want, func() bool { return s.Reads(want) })
			})
		}
	}
}

// converting is a node whose conversion has come further at each look.
type converting struct {
	Node
	left int
}

func (c *converting) Space(context.Context) (chat.Space, error) {
	c.left -= 40
	return chat.Space{Unconverted: c.left}, nil
}

func TestStoragePageShowsDatabaseConversionProgress(t *testing.T) {
	_, s := open(t)
	s.dialogs.Node = &converting{s.dialogs.Node, 80}
	s.dialogs.ShowSpace()
	s.Until("the progress", func() bool { return strings.Contains(s.Words(), "60% done") })
	s.Until("its end", func() bool { return !strings.Contains(s.Words(), "Converting") })
}

func TestLinkingIsTriedAgainOnceTheInternetSearchIsTurnedOn(t *testing.T) {
	n, s := open(t)
	n.Mu.Lock()
	n.State.Internet = chat.InternetUnasked
	n.Fail = chat.Errorf(chat.CodeNotFound, "Your other device is not responding.")
	n.Mu.Unlock()
	n.Changed <- chat.Changes{Node: true}
	s.Until("the state of the search", func() bool { return s.Shown.View.Internet == chat.InternetUnasked })
	s.dialogs.AskLinkCode()
	sheetstest.OnTop[*kit.Entry](s.Stage)[0].SetText(fakenode.DeviceCode)
	s.Press(phrase.DeviceJoin)
	s.Until("the question", func() bool { return s.Reads(phrase.InternetAbout) })
	n.Mu.Lock()
	n.Fail = nil
	n.Mu.Unlock()
	s.Press(phrase.InternetYes)
	s.Until("a second attempt", func() bool { return len(n.CallsWithPrefix("link by")) == 2 })
}

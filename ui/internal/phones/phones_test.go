package phones

import (
	"context"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/poster"
	"tertulia/ui/internal/sheetstest"
)

const typed = "http://192.168.1.7:23456/#\nk3vq-7mzt-2xw5-hdna-\n4rbe-6yfu-2cjs-7pga"

type stage struct {
	*sheetstest.Stage
	dialogs *Dialogs
}

func newStage(t *testing.T) *stage {
	t.Helper()
	s := sheetstest.New(t, locale.English)
	return &stage{s, &Dialogs{Host: s.Host, Node: s.Node, Posters: &poster.Files{}}}
}

// openRoom shows the code of the room "a".
func openRoom(t *testing.T) (*stage, *view) {
	t.Helper()
	s := newStage(t)
	v := s.dialogs.show(s.Host.Actions().PhoneCode(s.Room("a")), *s.Room("a"))
	v.open(0)
	s.says(typed)
	return s, v
}

func (s *stage) says(text string) {
	s.T.Helper()
	s.Until(text, func() bool { return s.Reads(text) })
}

func (s *stage) change(do func(*fakenode.Node)) {
	s.Node.Mu.Lock()
	do(s.Node)
	s.Node.Mu.Unlock()
	s.Node.Signal()
}

func TestJoinCodeForChosenNetworkCanBeCopiedAndShownFullscreen(t *testing.T) {
	s, v := openRoom(t)
	s.Press(phrase.PhonesMore)
	s.says("TCP port 23456")
	v.network.choices()[1].Action()
	test.Tap(v.code.copier)
	const other = "http://10.42.0.1:23456/#k3vq7mzt2xw5hdna4rbe6yfu2cjs7pga"
	if got := s.Host.App.Clipboard().Content(); got != other {
		t.Errorf("copied %q", got)
	}
	test.Tap(v.code.square)
	if w := v.code.fullscreen; s.Top() != w || w.link != other || w.Size() != v.Canvas.Size() {
		t.Fatalf("on top is a %T; the wall has %q and %v", s.Top(), w.link, w.Size())
	}
	v.Canvas.OnTypedKey()(&fyne.KeyEvent{Name: fyne.KeyEscape})
	if !s.Reads("10.42.0.1") {
		t.Error("Escape does not lead back to the sheet")
	}
}

func TestStopRevokesOnlyThisRoomsJoinCodes(t *testing.T) {
	s, _ := openRoom(t)
	s.change(func(n *fakenode.Node) {
		n.Addresses = append(n.Addresses, chat.PhoneAddress{ID: "b", RoomID: "b"}, chat.PhoneAddress{ID: "mine", Mine: true}, chat.PhoneAddress{ID: "second", RoomID: "a"})
	})
	s.Press(phrase.PhonesStop)
	s.says(phrase.PhonesStopSure)
	s.Press(phrase.PhonesStop)
	s.Until("no sheet", func() bool { return !s.SheetOpen() })
	s.WaitForCalls(s.Node, "phones revoke", "phones revoke p1", "phones revoke second")
}

func TestRemovingTimeLimitKeepsSamePhoneCode(t *testing.T) {
	s, v := openRoom(t)
	v.limits()[0].Action()
	s.says(phrase.Always)
	s.WaitForCalls(s.Node, "phones", "phones open a 0s", "phones keep a")
}

func TestAnotherTimeLimitReplacesTheCode(t *testing.T) {
	s, v := openRoom(t)
	limits := v.limits()
	limits[len(limits)-1].Action()
	s.Press(phrase.PhonesNew)
	s.says("7pgb")
	s.says(phrase.Always)
	s.WaitForCalls(s.Node, "phones", "phones open a 0s", "phones open a -1ms", "phones revoke p1")
}

func TestTheSheetSaysWhyThereIsNoCode(t *testing.T) {
	s, v := openRoom(t)
	test.Tap(v.code.square)
	s.change(func(n *fakenode.Node) { n.Addresses[0].URL, n.Addresses[0].Others = "", nil })
	s.says(phrase.PhonesNoNetwork)
	if s.Reads("http") || !v.Action.Disabled() {
		t.Error("without a network there is an address, or something to print")
	}
	s.change(func(n *fakenode.Node) { n.Addresses, n.Fail = nil, chat.Errorf(chat.CodeDisk, "The disk is full.") })
	s.says(phrase.PhonesEnded)
	s.Press(phrase.PhonesNew)
	s.says("The disk is full.")
	s.change(func(n *fakenode.Node) { n.Fail = nil })
	s.Press(phrase.PhonesNew)
	if s.says(typed); s.Reads("The disk is full.") {
		t.Error("the refusal stays")
	}
}

func TestFullscreenCodeClosesWhenPhoneLimitIsReached(t *testing.T) {
	s, v := openRoom(t)
	test.Tap(v.code.square)
	s.change(func(n *fakenode.Node) { n.Addresses[0].Full = true })
	if s.says(phrase.PhonesFull); v.code.fullscreen.shown || s.Button(phrase.PhonesNew) == nil {
		t.Error("the code stays, or no new one is offered")
	}
}

// unreachable is a node on another computer that has stopped answering.
type unreachable struct{ *fakenode.Node }

func (unreachable) PhoneAddresses(context.Context) ([]chat.PhoneAddress, error) {
	return nil, chat.Errorf(chat.CodeUnreachable, "No node answers.")
}

func TestNoCodeIsShownWhileTheNodeDoesNotAnswer(t *testing.T) {
	s := newStage(t)
	s.Host.Actor = unreachable{s.Node}
	v := s.dialogs.show(s.Host.Actions().PhoneCode(s.Room("a")), *s.Room("a"))
	v.open(0)
	if s.says(phrase.NodeSeeking); v.code.link != "" {
		t.Errorf("the sheet shows %q", v.code.link)
	}
}

func TestTheProjectorOpensInTheChosenNetwork(t *testing.T) {
	s, v := openRoom(t)
	b := &browser{App: s.Host.App}
	s.Host.App = b
	v.network.choices()[1].Action()
	s.Press(phrase.MeetWall)
	if s.Until("the browser", func() bool { return b.opened != nil }); b.opened.Host != "10.42.0.1:23456" {
		t.Errorf("the browser opens %v", b.opened)
	}
}

func TestPhoneSheetCountsAndAdmitsManyVisitorsAndKeepsScrollPosition(t *testing.T) {
	s, _ := openRoom(t)
	var let []chat.Newcomer
	s.dialogs.LetIn = func(_ string, who []chat.Newcomer, _ func(error)) { let = who }
	s.change(func(n *fakenode.Node) {
		for i, p := range fakenode.OnPhones(300) {
			n.Addresses[0].People = append(n.Addresses[0].People, chat.Visitor{Person: p, Online: i >= 100, Waiting: i == 299})
		}
	})
	s.says("300 in all · 199 online · 1 waiting")
	if cards := sheetstest.OnTop[*kit.CardButton](s); len(cards) != kit.CardsAtOnce || cards[0].Below != phrase.Knocking || cards[1].Below != phrase.Present {
		t.Errorf("%d cards, beginning with %+v", len(cards), cards[0].CardWords)
	}
	scroll, place := sheetstest.OnTop[*kit.Scroll](s)[0], fyne.NewPos(0, 500)
	scroll.ScrollToOffset(place)
	waiting := chat.Newcomer{PeerID: "phone-300", Phone: true}
	s.change(func(n *fakenode.Node) {
		n.Addresses[0].People = n.Addresses[0].People[1:]
		n.ChangeRoom("a", func(r *chat.Room) { r.Newcomers = []chat.Newcomer{fakenode.Ben, waiting} })
	})
	s.Until("the button", func() bool { return s.Button("Let all in (1)") != nil })
	if s.Press("Let all in (1)"); !slices.Equal(let, []chat.Newcomer{waiting}) {
		t.Errorf("let in %v", let)
	}
	if scroll.Offset != place {
		t.Errorf("the sheet jumped to %v", scroll.Offset)
	}
}

func TestOfferingInstallersShowsDownloadURLWithoutJoinCode(t *testing.T) {
	s, v := openRoom(t)
	s.Press(phrase.PhonesMore)
	v.network.offer("/srv/installers")
	s.says("/srv/installers at this address, which needs no code: http://192.168.1.7:23456/\n")
	s.Press(phrase.InstallersEnd)
	s.says(phrase.InstallersAbout)
	s.WaitForCalls(s.Node, "installers", "installers /srv/installers", "installers ")
}

// browser is an application that notes what it is to open.
type browser struct {
	fyne.App
	opened *url.URL
}

func (b *browser) OpenURL(u *url.URL) error {
	b.opened = u
	return nil
}

func TestPrintOpensAFileWithTheCode(t *testing.T) {
	s, _ := openRoom(t)
	b := &browser{App: s.Host.App}
	s.Host.App = b
	t.Cleanup(s.dialogs.Posters.RemoveAll)
	s.Press(phrase.PhonesPrint)
	s.Until("the browser", func() bool { return b.opened != nil })
	if page, err := os.ReadFile(b.opened.Path); err != nil || !strings.Contains(string(page), "4rbe-6yfu-2cjs-7pga") {
		t.Errorf("%v has %q: %v", b.opened, page, err)
	}
	s.says(filepath.Base(b.opened.Path))
}

func TestAddressChangeWarnsThatPrintedCodesAreOutdated(t *testing.T) {
	s, _ := openRoom(t)
	if s.Reads(phrase.PhonesMoved) {
		t.Error("it warns from the start")
	}
	s.change(func(n *fakenode.Node) { n.Addresses[0].URL = strings.Replace(n.Addresses[0].URL, ".1.7", ".1.8", 1) })
	s.says(phrase.PhonesMoved)
}

func TestOwnersPersonalJoinCodeIsHiddenUntilClicked(t *testing.T) {
	s := newStage(t)
	s.change(func(n *fakenode.Node) {
		n.Addresses = []chat.PhoneAddress{
			{ID: "here", Mine: true, Local: true, People: []chat.Visitor{{Person: chat.Person{ID: "2"}}}},
			{ID: "mine", Mine: true, URL: "http://192.168.1.7:23456/#secret", People: []chat.Visitor{{Person: chat.Person{ID: "1"}, Online: true}}},
		}
	})
	s.dialogs.ShowMine()
	s.says("1 in all · 1 online")
	if s.Reads("secr") || len(sheetstest.OnTop[*kit.Tappable](s)) > 0 || !s.Reads(phrase.MyPhoneSecret) || s.Button(phrase.PhonesPrint) != nil {
		t.Errorf("before the click it says %q", s.Words())
	}
	s.Press(phrase.PhonesShow)
	s.says("secr-et")
	s.Press(phrase.PhonesStop)
	s.Press(phrase.PhonesStop)
	s.WaitForCalls(s.Node, "phones revoke", "phones revoke mine")
}

func TestConcurrentFindOpenCallsBothGetResults(t *testing.T) {
	s, _ := openRoom(t)
	var first, second []string
	s.dialogs.FindOpen(func(rooms []string) { first = rooms })
	s.dialogs.FindOpen(func(rooms []string) { second = rooms })
	s.Until("both answers", func() bool { return len(first) == 1 && len(second) == 1 })
}

func TestPhoneCodePrefersMailboxAddressUnlessUnreachable(t *testing.T) {
	s, v := openRoom(t)
	const anywhere = "https://box.example.org/#k3vq7mzt2xw5hdna4rbe6yfu2cjs7pga"
	s.change(func(n *fakenode.Node) { n.Addresses[0].Anywhere = anywhere })
	s.says(phrase.AnywhereOpen)
	s.says(phrase.AnywhereAdvice)
	if v.code.link != anywhere {
		t.Errorf("the code is %q", v.code.link)
	}
	s.change(func(n *fakenode.Node) { n.Addresses[0].AnywhereDown = true })
	s.says(phrase.AnywhereLocal)
	if v.code.link == anywhere {
		t.Error("the code leads to a mailbox that is out of reach")
	}
	v.network.choices()[0].Action()
	s.says(phrase.AnywhereDown)
	v.network.choices()[1].Action()
	s.says(phrase.PhonesAdvice)
	if s.Reads(phrase.AnywhereDown) || !s.Reads(phrase.AnywhereOpen) {
		t.Error("the computer's own address needs no mailbox, but its secret still works from anywhere")
	}
}

func TestAPersonWhoIsOnlineThroughAnotherMemberCountsAsOnline(t *testing.T) {
	s, _ := openRoom(t)
	s.change(func(n *fakenode.Node) {
		n.Addresses[0].People = []chat.Visitor{{Person: chat.Person{Name: "Kim", ID: "k", Phone: true, Elsewhere: true}}}
	})
	s.Until("Kim is online", func() bool { return s.Reads(kit.Tr(phrase.Online, count(1))) })
}

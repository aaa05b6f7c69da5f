package ui

import (
	"os"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2/test"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/internal/view/roomtext"
	"tertulia/node/invite"
	"tertulia/ui/internal/drawtest"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

// withMailboxes returns a window whose person is an admin of the open room "a", which has these mailboxes.
func withMailboxes(t *testing.T, boxes ...chat.Mailbox) (*stage, *fakenode.Node) {
	t.Helper()
	n := fakenode.New()
	fakenode.Populate(n)
	n.People, n.State.Rooms[0].Admin, n.State.Rooms[0].Mailboxes = fakenode.ThreeMembers(), true, boxes
	s := newStage(t, n)
	s.Until("the room", func() bool { return s.loadedRoom() == "a" })
	return s, n
}

func (s *stage) openMailboxes() {
	s.win.room.Header.OnAbout()
	s.Until("the info", s.SheetOpen)
	s.Press(kit.Tr(phrase.Mailbox))
}

func (s *stage) untilDrawn(text string) {
	s.t.Helper()
	s.Until(text, func() bool { return s.SheetOpen() && strings.Contains(drawtest.WordsIn(s.Top()), text) })
}

// chooseForMailbox chooses the i-th item in the menu of the first mailbox.
func (s *stage) chooseForMailbox(i int) {
	s.t.Helper()
	for _, b := range sheetstest.OnTop[*kit.Button](s) {
		if b.Label == kit.Tr(phrase.More) {
			test.Tap(b)
			menu := sheetstest.OnTop[*widget.PopUpMenu](s)[0]
			for range i + 1 {
				menu.ActivateNext()
			}
			menu.TriggerLast()
			return
		}
	}
	s.t.Fatal("no mailbox has a menu")
}

func TestAdminAddsAlwaysOnMailboxDespiteOutdatedMember(t *testing.T) {
	s, n := withMailboxes(t)
	changeNode(n, func() { n.Outdated = "Bob" })
	s.openMailboxes()
	s.Press(phrase.MailboxAdd)
	field, tick := sheetstest.OnTop[*kit.Entry](s)[0], sheetstest.OnTop[*kit.Toggle](s)[0]
	field.SetText("no link")
	if s.Press(phrase.MailboxAddNow); !tick.Checked || s.Button(phrase.MailboxAddNow).Disabled() {
		t.Fatal("the tick is not set, or a bad link was sent")
	}
	field.SetText(fakenode.MailboxLink())
	s.Press(phrase.MailboxAddNow)
	s.Until("the question", func() bool { return s.Reads("Bob must update first.") })
	s.Press(phrase.SettleAnyway)
	s.WaitForCalls(n, "mailbox", `mailbox add "a" true`)
	s.untilDrawn("online · marked as always on")
	s.chooseForMailbox(0)
	s.untilDrawn("Remove the always-on mark from attic?")
	s.Press(phrase.SettleStop)
	s.WaitForCalls(n, "mailbox settle", `mailbox settle "a" peer-attic false`)
	s.Until("the info, without a question", func() bool { return s.Button(phrase.MailboxAdd) != nil })
}

func TestRecoveryFromLostMailboxWaitsForConfirmation(t *testing.T) {
	s, n := withMailboxes(t, chat.Mailbox{Name: "attic", PeerID: "p", Settles: true, Votes: true, Full: chat.FullForFiles})
	s.openMailboxes()
	s.untilDrawn("no contact · no space for files · marked as always on")
	s.pictureIfWanted("mailbox-info")
	s.chooseForMailbox(0)
	s.Until("the offer", func() bool { return s.Reads("permanently lost") })
	if len(n.CallsWithPrefix("recover"))+len(n.CallsWithPrefix("mailbox")) > 0 {
		t.Error("it went on unasked")
	}
	s.Press(phrase.SettleLostGo)
	s.WaitForCalls(n, "recover", "recover a")
}

func TestOnlyAdminsChangeMailboxes(t *testing.T) {
	s, n := withMailboxes(t)
	changeNode(n, func() { n.People[0].Admin = 0 })
	if s.openMailboxes(); s.Button(phrase.MailboxAdd) != nil || !s.Reads(phrase.MailboxAskAdmin) {
		t.Errorf("a member reads %q", s.Words())
	}
}

func TestAnyMemberPastesTheNewLinkOfAMailboxThatHasMoved(t *testing.T) {
	link, err := invite.ParseMailbox(fakenode.MailboxLink())
	if err != nil {
		t.Fatal(err)
	}
	s, n := withMailboxes(t, chat.Mailbox{Name: "attic", PeerID: link.PeerID()})
	changeNode(n, func() { n.People[0].Admin, n.State.Rooms[0].Admin = 0, false })
	s.Until("the lost right", func() bool { return !s.room("a").Admin })
	if s.win.room.OpenLink(link.String()); !s.Reads("If attic has moved") {
		t.Fatalf("a click on the link opens %q", s.Words())
	}
	s.closeSheets()
	s.openMailboxes()
	s.Press(phrase.MailboxMoved)
	s.pictureIfWanted("mailbox-moved")
	field, other := sheetstest.OnTop[*kit.Entry](s)[0], link
	other.Node.Device[0]++
	field.SetText(other.String())
	if s.Press(phrase.MailboxMovedNow); !s.Reads(phrase.MailboxOther) || len(n.CallsWithPrefix("mailbox")) > 0 {
		t.Fatal("another mailbox of the same name is accepted")
	}
	field.SetText(link.String())
	s.Press(phrase.MailboxMovedNow)
	s.WaitForCalls(n, "mailbox", `mailbox add "a" false`)
}

func TestAdminMarksAndUnmarksMemberAsAlwaysOn(t *testing.T) {
	s, n := withMailboxes(t)
	members := fakenode.ThreeMembers()
	s.win.dialogs.members.ShowPerson(*s.room("a"), members, &members[1], "")
	if s.Button(phrase.Settle) != nil {
		t.Error("the choice is offered outside Advanced")
	}
	s.Press(phrase.Advanced)
	s.Press(phrase.Settle)
	s.untilDrawn("Mark n2 as always on?")
	s.Press(phrase.Settle)
	s.WaitForCalls(n, "mailbox", `mailbox settle "a" peer-n2 true`)
	s.closeSheets()
	room := *s.room("a")
	room.Settlers = []string{"n3"}
	s.win.dialogs.members.ShowPerson(room, members, &members[2], "")
	s.Press(phrase.Advanced)
	s.Press(phrase.SettleStop)
	s.Press(phrase.SettleStop)
	s.Until("the offer to go on", func() bool { return s.Reads("n3 cannot be reached") })
	s.Press(phrase.SettleLostGo)
	if s.WaitForCalls(n, "recover", "recover a"); len(n.CallsWithPrefix("mailbox remove")) > 0 {
		t.Error("a member was removed as a mailbox")
	}
}

func TestAMailboxLinkInPlaceOfAnInviteAddsAMailbox(t *testing.T) {
	s, n := withMailboxes(t)
	for _, open := range []func(){s.win.rooms.OnNew, s.win.rooms.OnJoin} {
		s.closeSheets()
		open()
		if sheetstest.OnTop[*kit.Entry](s)[0].SetText(fakenode.MailboxLink()); !s.Reads("Mailbox attic") {
			t.Fatalf("the sheet reads %q", s.Words())
		}
	}
	s.pictureIfWanted("mailbox-add")
	s.Press(phrase.MailboxAddNow)
	s.WaitForCalls(n, "mailbox", `mailbox add "a" true`)
}

func TestPersonalMailboxIsAlwaysOnByDefault(t *testing.T) {
	s, n := withMailboxes(t)
	s.win.showSettings()
	s.Press(phrase.Mailbox)
	s.Until("the list says how to get one", func() bool { return s.Reads(phrase.MailboxHow) })
	s.Press(phrase.MailboxAdd)
	sheetstest.OnTop[*kit.Entry](s)[0].SetText(fakenode.MailboxLink())
	s.Press(phrase.MailboxAddNow)
	s.WaitForCalls(n, "mailbox", `mailbox add "" true`)
	s.untilDrawn("online · marked as always on")
	s.pictureIfWanted("mailbox-mine")
}

func TestAbsentMembersRaiseNoBarAndTheDetailsAreInTheConversationInfo(t *testing.T) {
	s, n := withMailboxes(t)
	changeNode(n, func() {
		r := &n.State.Rooms[1]
		r.Admin, r.Members, r.Online = true, 4, 1
		r.Waiting = chat.Waiting{Reason: chat.WaitNobody, Away: true, Members: []string{"Bob"}}
		last := &n.Messages["b"][len(n.Messages["b"])-1]
		last.Mine, last.Received = true, 1
		n.State.Warnings = []chat.Warning{{Kind: chat.WarnNeedsMailbox, RoomID: "b"}}
	})
	s.Until("the warning", func() bool { return len(s.win.shown.View.Warnings) > 0 })
	s.win.viewState.markExplained = true
	s.win.openRoom("b")
	s.Until("the room", func() bool { return s.loadedRoom() == "b" })
	if room := s.win.room; room.Waiting.Root.Visible() || room.Advice.Root.Visible() {
		t.Errorf("the banner is %q, and the advice %q", room.Waiting.Text.String(), room.Advice.Text.String())
	}
	s.pictureIfWanted("absent")
	s.win.room.Header.OnAbout()
	s.Until("the details", func() bool { return s.Reads(phrase.WaitNobody) })
	s.pictureIfWanted("absent-info")
}

func TestQuitDoesNotAskOnceMailboxStoresMessage(t *testing.T) {
	s := withUndelivered(t, false)
	changeNode(s.node, func() {
		s.node.Messages["b"][0].Mailed, s.node.State.Rooms[1].Mailboxes = true, []chat.Mailbox{{Name: "attic", Online: true}}
	})
	s.win.openRoom("b")
	s.Until("the mailbox", func() bool { return s.loadedRoom() == "b" && s.room("b").Last.Mailed })
	if header := drawtest.WordsIn(s.win.room.Header.Root); !strings.Contains(header, phrase.MailboxKeeps) {
		t.Errorf("the header reads %q", header)
	}
	s.pictureIfWanted("mailbox-waits")
	s.win.pages.openNetwork()
	s.Until("the network", func() bool { return strings.Contains(drawtest.WordsIn(s.win.pages.network), "mailbox, online") })
	s.pictureIfWanted("mailbox-network")
	if s.win.quit(); !s.closed {
		t.Errorf("the window says %q", s.Words())
	}
}

func TestRecoveryIsOfferedAfterMailboxWasRemoved(t *testing.T) {
	s, n := withMailboxes(t)
	changeNode(n, func() { n.State.Rooms[0].Waiting = chat.Waiting{Reason: chat.WaitReturn, Members: []string{"attic"}} })
	s.Until("the wait", func() bool { return s.room("a").Waiting.Reason != "" })
	s.openMailboxes()
	s.Press(phrase.RepairOrder)
	s.Press(phrase.RepairOrder)
	s.WaitForCalls(n, "recover", "recover a")
}

func TestBannerButtonRepairsAnOrderThatWaitsForARemovedMember(t *testing.T) {
	s, n := withMailboxes(t)
	changeNode(n, func() {
		n.State.Rooms[0].Waiting = chat.Waiting{Reason: chat.WaitReturn, Members: []string{"Tom"}, Removed: true}
	})
	button := s.win.room.Waiting.Action
	s.Until("the button", func() bool { return button.Visible() && button.Text == phrase.RepairOrder })
	button.OnTapped()
	s.Press(phrase.RepairOrder)
	s.WaitForCalls(n, "recover", "recover a")
}

func TestBannerAboutAConflictCanBeClosedUntilTheNextConflict(t *testing.T) {
	s, n := withMailboxes(t)
	warn := func(kinds ...chat.WarningKind) {
		changeNode(n, func() {
			n.State.Warnings = nil
			for _, kind := range kinds {
				n.State.Warnings = append(n.State.Warnings, chat.Warning{Kind: kind, RoomID: "a", Members: []string{"Tom"}})
			}
		})
		s.Until("the warnings", func() bool { return len(s.win.shown.View.Warnings) == len(kinds) })
	}
	banner := s.win.room.Waiting
	warn(chat.WarnReordered)
	s.Until("the button", func() bool { return banner.Action.Visible() && banner.Action.Text == phrase.Close })
	banner.Action.OnTapped()
	changeNode(n, func() { n.State.Rooms[0].Name = "renamed" })
	s.Until("the next snapshot", func() bool { return s.room("a").Name == "renamed" })
	if banner.Root.Visible() {
		t.Errorf("the banner reads %q", drawtest.WordsIn(banner.Root))
	}
	warn(chat.WarnReordered, chat.WarnStray)
	s.Until("the banner", banner.Root.Visible)
}

func TestBannerButtonRecoversRoomsBlockedByPersonalMailbox(t *testing.T) {
	lost := []chat.Mailbox{{Name: "attic", PeerID: "p", Settles: true, Votes: true}}
	s, n := withMailboxes(t, lost...)
	warn := func(admin bool) {
		changeNode(n, func() {
			n.State.Warnings = []chat.Warning{{Kind: chat.WarnMailboxAway, RoomID: "a", PeerID: "p", Members: []string{"attic"}, Admin: admin}}
		})
	}
	banner, pass := s.win.room.Waiting, s.holdOutages()
	warn(false)
	if s.Until("the banner", banner.Root.Visible); pass() != 1 || s.win.dialogs.mailboxes.RecoveryAction(s.room("a")) != nil {
		t.Error("a member is offered to go on")
	}
	changeNode(n, func() {
		n.Boxes, n.State.Rooms[0].Kind, n.State.Rooms[1].Kind, n.State.Rooms[1].Mailboxes = lost, chat.Direct, chat.Notes, lost
		n.State.Rooms = append(n.State.Rooms, chat.Room{ID: "z", Name: "Choir", State: chat.Joined, Mailboxes: lost})
	})
	warn(true)
	s.Until("the button", banner.Action.Visible)
	s.pictureIfWanted("mailbox-lost")
	test.Tap(banner.Action)
	s.Until("the question", func() bool {
		return s.Reads(phrase.SettleLostMine) && s.Reads("Messages are also waiting for that computer in "+roomtext.QuotedName("Choir"))
	})
	s.Press(phrase.SettleLostGo)
	s.WaitForCalls(n, "recover", "recover a", "recover b")
	s.WaitForCalls(n, "mailbox", `mailbox remove "" p`, `mailbox remove "a" p`, `mailbox remove "b" p`)
}

func TestMailboxBannerUpdatesOnRoomOnlyChangeEvent(t *testing.T) {
	s, n := withMailboxes(t, chat.Mailbox{Name: "attic", Online: true})
	for _, full := range []chat.Fullness{chat.FullForFiles, ""} {
		n.Mu.Lock()
		n.State.Rooms[0].Mailboxes, n.State.Warnings = []chat.Mailbox{{Name: "attic", Online: true, Full: full}}, nil
		if full != "" {
			n.State.Warnings = []chat.Warning{{Kind: chat.WarnMailboxFull, RoomID: "a", Members: []string{"attic"}}}
		}
		chat.Changes{Rooms: map[string]string{"a": ""}}.Tell(n.Changed)
		n.Mu.Unlock()
		s.Until("the banner", func() bool { return s.win.room.Waiting.Root.Visible() == (full != "") })
	}
}

func TestAClickOnAMailboxLinkAsksToAddItAlsoInADirectConversation(t *testing.T) {
	s, n := withMailboxes(t)
	changeNode(n, func() { n.State.Rooms[0].Kind = chat.Direct })
	s.Until("the kind", func() bool { return s.room("a").Private() })
	s.win.room.OpenLink(fakenode.MailboxLink())
	s.Press(phrase.MailboxAddNow)
	s.WaitForCalls(n, "mailbox", `mailbox add "" true`)
}

func TestJoinWaitingAtMailboxDoesNotOfferToJoinAgain(t *testing.T) {
	s, n := withMailboxes(t)
	changeNode(n, func() { n.State.Rooms[0].State, n.State.Rooms[0].Waiting.Reason = chat.Joining, chat.WaitMailbox })
	bar := s.win.room.Closed
	if s.Until("the bar", bar.Root.Visible); bar.Invite.Visible() || !strings.Contains(bar.Why.String(), "can close") {
		t.Errorf("it offers to join again, or reads %q", bar.Why.String())
	}
}

// holdOutages keeps outages short until pass is called, which returns how many began since its last call.
func (s *stage) holdOutages() (pass func() int) {
	var due []func()
	s.win.dialogs.mailboxes.Later = func(_ time.Duration, do func()) { due = append(due, do) }
	return func() int {
		all := due
		due = nil
		for _, do := range all {
			do()
		}
		return len(all)
	}
}

func TestBannerOffersRecoveryOnlyAfterLongMailboxOutage(t *testing.T) {
	s, n := withMailboxes(t, chat.Mailbox{Name: "attic", PeerID: "p", Settles: true, Votes: true})
	button, pass := s.win.room.Waiting.Action, s.holdOutages()
	away := chat.Warning{Kind: chat.WarnMailboxAway, RoomID: "a", PeerID: "p", Members: []string{"attic"}, Admin: true}
	for _, warnings := range [][]chat.Warning{{away}, {away, {Kind: chat.WarnNoNetwork}}, {away}} {
		changeNode(n, func() { n.State.Warnings = warnings })
		if s.Until("the warnings", func() bool { return len(s.win.shown.View.Warnings) == len(warnings) }); button.Visible() {
			t.Fatalf("it is offered at once with %v", warnings)
		}
		if began := pass(); len(warnings) == 1 {
			s.Until("the button", button.Visible)
		} else if began > 0 {
			t.Error("the time without a network counts")
		}
	}
}

func TestGroupRecoveryNamesBlockedRoomsShowsProgressAndRemovesMailbox(t *testing.T) {
	lost := []chat.Mailbox{{Name: "attic", PeerID: "p", Settles: true, Votes: true}}
	s, n := withMailboxes(t, lost...)
	changeNode(n, func() {
		n.State.Rooms[1].Kind, n.State.Rooms[1].Name, n.State.Rooms[1].Mailboxes = chat.Direct, "Ana", lost
	})
	s.Until("the direct conversation", func() bool { return s.room("b").Private() })
	s.openMailboxes()
	s.chooseForMailbox(0)
	s.Until("the question", func() bool {
		return s.Reads("Messages are also waiting for that computer in your conversation with Ana.")
	})
	if test.Tap(s.Button(phrase.SettleLostGo)); !s.Reads("Giving up attic as lost…") || !s.Button(phrase.SettleLostWait).Disabled() {
		t.Errorf("meanwhile, the sheet reads %q", s.Words())
	}
	s.WaitForCalls(n, "recover", "recover a")
	s.WaitForCalls(n, "mailbox", `mailbox remove "a" p`)
}

func TestGroupMailboxLinkDefaultsToPersonalMailboxAndShowsNotice(t *testing.T) {
	s, n := withMailboxes(t, chat.Mailbox{Name: "attic", Online: true})
	s.win.room.OpenLink(fakenode.MailboxLink())
	s.Press(phrase.MailboxAddNow)
	s.WaitForCalls(n, "mailbox", `mailbox add "" true`)
	s.Until("the confirmation", func() bool { return strings.Contains(s.win.notice.Text.String(), "You added the mailbox attic") })
}

func TestAnAdminRepairsTheOrderAfterAMailboxWasRestored(t *testing.T) {
	s, n := withMailboxes(t, chat.Mailbox{Name: "attic", PeerID: "p", Online: true, Settles: true})
	changeNode(n, func() {
		n.State.Warnings = []chat.Warning{{Kind: chat.WarnMailboxRestored, RoomID: "a", Members: []string{"attic"}, Admin: true}}
	})
	s.Until("the button", s.win.room.Waiting.Action.Visible)
	test.Tap(s.win.room.Waiting.Action)
	s.Press(phrase.Repair)
	s.WaitForCalls(n, "recover", "recover a")
	s.WaitForCalls(n, "mailbox", `mailbox settle "a" attic true`)
}

// pictureIfWanted takes a picture only if it is saved, because that takes seconds.
func (s *stage) pictureIfWanted(name string) {
	if os.Getenv("TERTULIA_SHOTS") != "" {
		s.picture(name)
	}
}

func TestRecoveryAlsoRemovesPersonalMailboxDroppedByRoom(t *testing.T) {
	s, n := withMailboxes(t)
	changeNode(n, func() {
		n.Boxes, n.State.Rooms[0].Kind = []chat.Mailbox{{Name: "attic", PeerID: "p", Settles: true}}, chat.Direct
		n.State.Warnings = []chat.Warning{{Kind: chat.WarnMailboxDropped, RoomID: "a", PeerID: "p", Members: []string{"attic"}, Admin: true, Enough: 1}}
	})
	s.Until("the button", s.win.room.Waiting.Action.Visible)
	test.Tap(s.win.room.Waiting.Action)
	s.Until("the question", func() bool { return s.Reads(phrase.SettleLostMine) })
	s.Press(phrase.SettleLostGo)
	s.WaitForCalls(n, "recover", "recover a")
	s.WaitForCalls(n, "mailbox", `mailbox remove "" p`, `mailbox remove "a" p`)
}

func TestRemovingOnlineMailboxNeedsOneConfirmation(t *testing.T) {
	s, n := withMailboxes(t, chat.Mailbox{Name: "attic", PeerID: "p", Online: true, Settles: true, Votes: true})
	s.openMailboxes()
	s.chooseForMailbox(1)
	s.Press(phrase.Remove)
	s.WaitForCalls(n, "mailbox", `mailbox remove "a" p`)
}

func TestALostComputerIsNotTakenForAMailboxOfTheSameName(t *testing.T) {
	s, n := withMailboxes(t)
	changeNode(n, func() {
		n.Boxes, n.State.Rooms[0].Kind = []chat.Mailbox{{Name: "attic", PeerID: "p", Settles: true}}, chat.Direct
		n.State.Warnings = []chat.Warning{{Kind: chat.WarnMailboxDropped, RoomID: "a", PeerID: "q", Members: []string{"attic"}, Admin: true, Enough: 1}}
	})
	s.Until("the button", s.win.room.Waiting.Action.Visible)
	test.Tap(s.win.room.Waiting.Action)
	s.Until("the question", func() bool { return s.Reads("permanently lost") })
	s.Press(phrase.SettleLostGo)
	s.WaitForCalls(n, "recover", "recover a")
	s.WaitForCalls(n, "mailbox", `mailbox settle "a" q false`)
}

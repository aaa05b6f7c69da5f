package ui

import (
	"os"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

// manyNearby has as much to offer as a busy network.
func manyNearby() []chat.Nearby {
	return []chat.Nearby{
		{Room: "Book circle", RoomID: "near-1", By: "Bob", Invite: fakenode.SomeInvite(time.Time{})},
		{Room: "A conversation with a name that is quite a bit longer than its place", RoomID: "near-2", By: "Carla", Invite: "x"},
		{Room: "Garden", RoomID: "near-3", By: "Dan", Invite: "y"},
		{Room: "Workshop", RoomID: "near-4", By: "", Invite: "z"},
	}
}

// TestPicturesOfRooms draws what there is around rooms, in several looks, when
// TERTULIA_SHOTS names a directory for the pictures.
func TestPicturesOfRooms(t *testing.T) {
	if os.Getenv("TERTULIA_SHOTS") == "" {
		t.Skip("drawn on request")
	}
	t.Cleanup(func() {
		kit.SetTextSize("normal")
	})
	for name, c := range map[string]struct {
		set  Settings
		size fyne.Size
	}{
		"light":     {Settings{LanguageEnglish, LookLight, TextNormal, AccentTeal, AlertAll, true, false, false, "", "", ""}, fyne.NewSize(1100, 760)},
		"dark":      {Settings{LanguagePortuguese, LookDark, TextNormal, AccentTeal, AlertAll, true, false, false, "", "", ""}, fyne.NewSize(1100, 760)},
		"large":     {Settings{LanguageEnglish, LookLight, TextLargest, AccentTeal, AlertAll, true, false, false, "", "", ""}, fyne.NewSize(600, 600)},
		"large-pt":  {Settings{LanguagePortuguese, LookDark, TextLargest, AccentTeal, AlertAll, true, false, false, "", "", ""}, fyne.NewSize(600, 600)},
		"narrow-pt": {Settings{LanguagePortuguese, LookLight, TextNormal, AccentTeal, AlertAll, true, false, false, "", "", ""}, fyne.NewSize(460, 600)},
	} {
		t.Run(name, func(t *testing.T) {
			n := fakenode.New()
			n.Offered, n.Link = manyNearby(), fakenode.LongInvite()
			n.State.Username = "Ana"
			n.Issued = []chat.Invite{{ID: "1", By: "Bob", Expires: time.Now().Add(50 * time.Hour), Uses: 10, Used: 2}, {ID: "2", By: "Ana", Revocable: true}}
			s := newStageWith(t, n, Config{Settings: c.set})
			s.win.win.Resize(c.size)
			s.Until("rooms nearby", func() bool { return len(s.win.onboarding.Near.Rooms) == 4 })
			test.Type(s.win.onboarding.Invite.Entry, "tertulia:ab")
			s.picture(name + "-r1-start")
			n.Mu.Lock()
			fakenode.Populate(n)
			for i := range n.Messages["a"] {
				m := &n.Messages["a"][i]
				m.Verified = m.Sender == "Bob"
				if m.Kind == chat.KindJoined {
					m.Namesake = chat.NamesakeKnown
				}
				if m.Unreadable {
					m.Namesake = chat.NamesakeVerified
				}
			}
			n.People[1].Title, n.People[1].People = "Bob", []chat.Person{{Name: "Bob", ID: "id-Bob", Owner: true, Verified: true}}
			n.People[2].Title, n.People[2].People = "Carla", []chat.Person{{Name: "Carla", ID: "id-Carla", Owner: true, Namesake: chat.NamesakeKnown}}
			r := n.State.Rooms
			r[0].Typing = []chat.Person{{Name: "Bob"}, {Name: "Carla"}}
			r[0].Total, r[0].FinalIndex = 12345, 12301
			r[0].Waiting = chat.Waiting{Reason: chat.WaitNobody}
			r[1].Settings.Notify, r[1].Online = chat.NotifyNone, 2
			r[4].Settings.Notify, r[4].Unread, r[4].Typing = chat.NotifyNone, 1204, []chat.Person{{Name: "Bob"}, {Name: "Carla"}, {Name: "Dan"}}
			n.Mu.Unlock()
			n.Signal()
			s.Until("the talk", func() bool { return len(s.win.shown.Messages) == len(fakenode.Talk()) })
			s.picture(name + "-r2-rooms")
			room := *s.room("a")
			for what, open := range map[string]func(){
				"r3-about":    func() { s.win.dialogs.rooms.ShowRoom(room) },
				"r4-switch":   func() { s.win.dialogs.rooms.AskSwitch(room) },
				"r5-rename":   func() { s.win.dialogs.rooms.AskEdit(room) },
				"r6-leave":    func() { s.win.dialogs.rooms.AskLeave(room) },
				"r7-invite":   func() { s.win.dialogs.invites.ShowLink(room) },
				"r8-join":     func() { s.win.dialogs.invites.AskJoin(fakenode.SomeInvite(time.Now().Add(48 * time.Hour))) },
				"r9-crowd":    func() { s.win.dialogs.members.ShowMembers(room) },
				"ra-new":      s.win.dialogs.rooms.AskNewRoom,
				"rb-menu":     func() { s.win.menu.showForOpen(fyne.NewPos(1060, 50)) },
				"rc-remove":   func() { s.win.dialogs.Do(s.win.dialogs.Actions().Remove(&room, &n.People[1])) },
				"rd-person":   func() { s.win.dialogs.members.ShowPerson(room, n.People, &n.People[2], "") },
				"rj-verified": func() { s.win.dialogs.members.ShowPerson(room, n.People, &n.People[1], "") },
				"re-info":     func() { s.win.dialogs.messages.ShowInfo(s.win.shown.Room, s.win.shown.Message("m/3")) },
			} {
				open()
				s.Until(what, s.SheetOpen)
				switch what {
				case "r7-invite":
					s.Until("a link", func() bool { return !s.Button(kit.Tr(phrase.CopyLink)).Disabled() })
					s.Press(kit.Tr(phrase.Invites))
					s.Until("the open ones", func() bool { return s.Button(kit.Tr(phrase.Revoke)) != nil })
				case "rd-person":
					s.Press(kit.Tr(phrase.Compare))
					s.Until("the code", func() bool { return s.Button(kit.Tr(phrase.Match)) != nil })
				case "r8-join":
					s.Until("rooms nearby", func() bool { return len(sheetstest.OnTop[*kit.Card](s)) == 4 })
				case "r3-about", "ra-new":
					s.Press(kit.Tr(phrase.Advanced))
				}
				s.picture(name + "-" + what)
				s.closeSheets()
			}
			s.win.pages.openNetwork()
			s.Until("the network", func() bool { return s.win.pages.network.Net != nil })
			s.picture(name + "-rf-network")
			s.win.pages.network.Scroll.ScrollToOffset(fyne.NewPos(0, 420))
			s.picture(name + "-rg-network-middle")
			s.win.pages.network.Scroll.ScrollToBottom()
			s.picture(name + "-rh-network-end")
			s.win.pages.closeNetwork()
			s.win.openRoom("d")
			s.Until("why one cannot write", s.win.room.Closed.Root.Visible)
			s.picture(name + "-ri-closed")
		})
	}
}

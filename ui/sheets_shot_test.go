package ui

import (
	"fmt"
	"os"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/node/invite"
)

// manyNearby has as much to offer as a busy network.
func manyNearby() []chat.Nearby {
	return []chat.Nearby{
		{Room: "Book circle", RoomID: "near-1", By: "Bob", Invite: someInvite(time.Time{})},
		{Room: "A conversation with a name that is quite a bit longer than its place", RoomID: "near-2", By: "Carla", Invite: "x"},
		{Room: "Garden", RoomID: "near-3", By: "Dan", Invite: "y"},
		{Room: "Workshop", RoomID: "near-4", By: "", Invite: "z"},
	}
}

// longInvite is as long as links from a house with several networks are.
func longInvite() string {
	l := invite.Link{Name: "Book circle"}
	for i := range 3 {
		p := invite.Peer{}
		for j := range 4 {
			p.Addrs = append(p.Addrs, fmt.Sprintf("/ip4/192.168.%d.%d/tcp/40123", i, j))
		}
		l.Peers = append(l.Peers, p)
	}
	return l.String()
}

// TestPicturesOfRooms draws what there is around rooms, in several looks, when
// TERTULIA_SHOTS names a directory for the pictures.
func TestPicturesOfRooms(t *testing.T) {
	if os.Getenv("TERTULIA_SHOTS") == "" {
		t.Skip("drawn on request")
	}
	t.Cleanup(func() {
		setTextSize("normal")
	})
	for name, c := range map[string]struct {
		set  Settings
		size fyne.Size
	}{
		"light":     {Settings{LanguageEnglish, LookLight, TextNormal, AccentTeal, AlertAll, true, false}, fyne.NewSize(1100, 760)},
		"dark":      {Settings{LanguagePortuguese, LookDark, TextNormal, AccentTeal, AlertAll, true, false}, fyne.NewSize(1100, 760)},
		"large":     {Settings{LanguageEnglish, LookLight, TextLargest, AccentTeal, AlertAll, true, false}, fyne.NewSize(600, 600)},
		"large-pt":  {Settings{LanguagePortuguese, LookDark, TextLargest, AccentTeal, AlertAll, true, false}, fyne.NewSize(600, 600)},
		"narrow-pt": {Settings{LanguagePortuguese, LookLight, TextNormal, AccentTeal, AlertAll, true, false}, fyne.NewSize(460, 600)},
	} {
		t.Run(name, func(t *testing.T) {
			n := newFakeNode()
			n.nearby, n.link = manyNearby(), longInvite()
			n.view.Username = "Ana"
			n.invites = []chat.Invite{{ID: "1", By: "Bob", Expires: time.Now().Add(50 * time.Hour), Uses: 10, Used: 2}, {ID: "2", By: "Ana", Revocable: true}}
			s := newStageWith(t, n, Config{Settings: c.set})
			s.win.win.Resize(c.size)
			s.until("rooms nearby", func() bool { return len(s.win.onboarding.near.rooms) == 4 })
			test.Type(s.win.onboarding.invite.entry, "tertulia:ab")
			s.picture(name + "-r1-start")
			n.mu.Lock()
			furnish(n)
			for i := range n.messages["a"] {
				m := &n.messages["a"][i]
				m.Verified = m.Sender == "Bob"
				if m.Kind == chat.KindJoined {
					m.Namesake = chat.NamesakeKnown
				}
				if m.Unreadable {
					m.Namesake = chat.NamesakeVerified
				}
			}
			n.members[1].Title, n.members[1].People = "Bob", []chat.Person{{Name: "Bob", ID: "id-Bob", Owner: true, Verified: true}}
			n.members[2].Title, n.members[2].People = "Carla", []chat.Person{{Name: "Carla", ID: "id-Carla", Owner: true, Namesake: chat.NamesakeKnown}}
			r := n.view.Rooms
			r[0].Typing = []chat.Person{{Name: "Bob"}, {Name: "Carla"}}
			r[0].Total, r[0].FinalIndex = 12345, 12301
			r[0].Waiting = chat.Waiting{Reason: chat.WaitNobody}
			r[1].Settings.Notify, r[1].Online = chat.NotifyNone, 2
			r[4].Settings.Notify, r[4].Unread, r[4].Typing = chat.NotifyNone, 1204, []chat.Person{{Name: "Bob"}, {Name: "Carla"}, {Name: "Dan"}}
			n.mu.Unlock()
			n.signal()
			s.until("the talk", func() bool { return len(s.win.shown.messages) == len(talk()) })
			s.picture(name + "-r2-rooms")
			room := *s.room("a")
			for what, open := range map[string]func(){
				"r3-about":    func() { s.win.dialogs.showRoom(room) },
				"r4-switch":   func() { s.win.dialogs.askSwitch(room) },
				"r5-rename":   func() { s.win.dialogs.askRename(room) },
				"r6-leave":    func() { s.win.dialogs.askLeave(room) },
				"r7-invite":   func() { s.win.dialogs.showInvite(room) },
				"r8-join":     func() { s.win.dialogs.askJoin(someInvite(time.Now().Add(48 * time.Hour))) },
				"r9-crowd":    func() { s.win.dialogs.showMembers(room) },
				"ra-new":      s.win.dialogs.askNewRoom,
				"rb-menu":     func() { s.win.menu.openMenu(fyne.NewPos(1060, 50)) },
				"rc-remove":   func() { s.win.dialogs.askRemove(room, &n.members[1]) },
				"rd-person":   func() { s.win.dialogs.showPerson(room, n.members, &n.members[2], "") },
				"rj-verified": func() { s.win.dialogs.showPerson(room, n.members, &n.members[1], "") },
				"re-info":     func() { s.win.dialogs.showInfo(s.win.shown.room, s.win.shown.message("m/3")) },
			} {
				open()
				s.until(what, s.sheetOpen)
				switch what {
				case "r7-invite":
					s.until("a link", func() bool { return !s.button(tr(textCopyLink)).Disabled() })
					s.press(tr(textInvites))
					s.until("the open ones", func() bool { return s.button(tr(textRevoke)) != nil })
				case "rd-person":
					s.until("the code", func() bool { return !s.button(tr(textMatch)).Disabled() })
				case "r8-join":
					s.until("rooms nearby", func() bool { return len(onTop[*card](s)) == 4 })
				case "r3-about", "ra-new":
					s.press(tr(textAdvanced))
				}
				s.picture(name + "-" + what)
				s.closeSheets()
			}
			s.win.openNetwork()
			s.until("the network", func() bool { return s.win.network.net != nil })
			s.picture(name + "-rf-network")
			s.win.network.scroll.ScrollToOffset(fyne.NewPos(0, 420))
			s.picture(name + "-rg-network-middle")
			s.win.network.scroll.ScrollToBottom()
			s.picture(name + "-rh-network-end")
			s.win.closeNetwork()
			s.win.openRoom("d")
			s.until("why one cannot write", s.win.closed.root.Visible)
			s.picture(name + "-ri-closed")
		})
	}
}

//go:build e2e

package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"tertulia/chat"
	"tertulia/client"
)

// study is a hall in which Ana uses her own page at 1280 × 800, and Bruno is a member on another laptop.
type study struct {
	*hall
	*webPage
	t     *testing.T
	bruno *laptop
	his   *process // his terminal
}

func newStudy(t *testing.T) *study {
	t.Helper()
	t.Parallel()
	s := &study{hall: newHall(t, "chromium"), t: t}
	s.bruno = s.village.laptop(2)
	s.bruno.up("--join", strings.TrimSpace(s.host.command("invite", "lobby")))
	s.bruno.joined()
	s.his = s.bruno.attach("Bruno")
	s.his.writes("Rehearsal is on Thursday")
	s.webPage = s.hall.opens(s.host.phoneAddress("--mine").URL, device{Desktop: true})
	s.do("resize", 1280, 800)
	s.sees(row("Rehearsal is on Thursday"))
	return s
}

// item is a line of the open dialog whose name begins with a text.
func item(text string) part { return openDialog.with(part{{Role: "button", Begins: text}}) }

// picks chooses lines of one dialog after the other.
func (s *study) picks(texts ...string) {
	s.t.Helper()
	for _, text := range texts {
		s.taps(item(text))
	}
}

// inRoomMenu chooses lines, beginning in the menu of the open conversation.
func (s *study) inRoomMenu(texts ...string) {
	s.t.Helper()
	s.taps(button("Menu"))
	s.picks(append([]string{"Conversation info"}, texts...)...)
}

// confirms presses a button of the dialog with a title.
func (s *study) confirms(title, label string) {
	s.t.Helper()
	s.taps(named("dialog", title).with(button(label)))
}

func (s *study) closes() {
	s.t.Helper()
	s.do("press", "Escape")
	s.do("lacks", openDialog)
}

// looks checks the screen with axe. If E2E_SHOTS is set, it also saves pictures of it there.
func (s *study) looks(screen string) {
	s.t.Helper()
	s.isAccessible(screen)
	dir := os.Getenv("E2E_SHOTS")
	if dir == "" {
		return
	}
	for i, size := range [][2]int{{360, 640}, {1280, 800}} {
		s.do("resize", size[0], size[1])
		s.do("theme", themes[i])
		s.do("shot", filepath.Join(dir, fmt.Sprintf("own-%d_%s.png", size[0], screen)))
	}
}

func (m *member) client() *client.Client {
	m.t.Helper()
	node, err := client.Local(m.dir)
	must(m.t, err)
	m.t.Cleanup(func() { node.Close() })
	return node
}

// localAddress returns an address like the one that the command open prints.
func (m *member) localAddress() string {
	m.t.Helper()
	local, err := m.client().OpenPhones(m.t.Context(), chat.PhoneOptions{Mine: true, Local: true})
	must(m.t, err)
	return local.URL
}

func TestTheOwnerManagesMembersFromThePage(t *testing.T) {
	s := newStudy(t)
	s.looks("conversation")
	bruno := func(texts ...string) {
		t.Helper()
		s.taps(button("Menu"))
		s.picks("Members")
		s.taps(named("list", "Members").with(saying("button", "Bruno")))
		s.sees(named("dialog", "Bruno"))
		s.picks(texts...)
	}
	bruno()
	s.looks("member")
	s.picks("Make admin")
	s.confirms("Make admin", "Make admin")
	s.bruno.untilRoom("lobby", "Bruno is an admin", func(r chat.Room) bool { return r.Admin })
	bruno("Take back admin rights")
	s.confirms("Take back Bruno’s admin rights?", "Take back admin rights")
	s.bruno.untilRoom("lobby", "Bruno is no admin", func(r chat.Room) bool { return !r.Admin })

	s.ana.writes("It is really me")
	s.bruno.has("lobby", "It is really me")
	his := s.bruno.client()
	said, err := his.Search(t.Context(), chat.SearchQuery{Text: "really"})
	must(t, err)
	theirs, err := his.Compare(t.Context(), "lobby", "Bruno", said[0].SenderID)
	must(t, err)
	bruno("Compare codes")
	for pair := range slices.Chunk(strings.Fields(theirs.Code), 2) {
		s.sees(openDialog.with(wording(strings.Join(pair, " "))))
	}
	s.looks("compare")
	s.picks("They match")
	s.sees(item("Mark as not verified"))
	s.taps(button("Back"))
	s.sees(named("dialog", "Bruno").with(wording("and it matched")))

	s.picks("Send message")
	s.sees(saying("heading", "Bruno"))
	s.writes("Only for you")
	s.bruno.untilRoom("Ana", "the direct message arrives", func(r chat.Room) bool {
		return r.Kind == chat.Direct && r.Last != nil && r.Last.Text == "Only for you"
	})

	s.taps(named("navigation", "Conversations").with(saying("button", "lobby")))
	s.sees(saying("heading", "lobby"))
	bruno("Remove from conversation")
	s.sees(openDialog.with(part{{Role: "checkbox", Begins: "Stop the code for phones"}}))
	s.looks("remove")
	s.confirms("Remove Bruno?", "Remove")
	s.bruno.untilRoom("lobby", "Bruno is removed", func(r chat.Room) bool { return r.Waiting.Reason == chat.WaitRemoved })
	codes, err := s.host.client().PhoneAddresses(t.Context())
	if err != nil || len(codes) != 1 || !codes[0].Mine {
		t.Errorf("the valid codes are %+v, %v", codes, err)
	}
}

func TestTheOwnerManagesAConversationFromThePage(t *testing.T) {
	s := newStudy(t)
	s.inRoomMenu()
	s.sees(item("Rename"))
	s.looks("room")
	s.picks("Rename")
	s.do("fill", named("textbox", "Conversation name"), "")
	s.picks("Save")
	s.sees(saying("alert", "Enter a name."))
	s.do("fill", named("textbox", "Conversation name"), "Choir")
	s.picks("Save")
	s.bruno.untilRoom("Choir", "it has its new name", func(chat.Room) bool { return true })

	settings := func(what string, so func(chat.RoomSettings) bool) {
		t.Helper()
		s.do("lacks", openDialog)
		s.host.untilRoom("Choir", what, func(r chat.Room) bool { return so(r.Settings) })
	}
	s.inRoomMenu("Mute", "For 8 hours")
	settings("it is muted", func(r chat.RoomSettings) bool { return r.Notify == chat.NotifyNone && r.MutedUntil > 0 })
	s.inRoomMenu("Unmute")
	settings("it is unmuted", func(r chat.RoomSettings) bool { return r.Notify != chat.NotifyNone })
	s.taps(named("navigation", "Conversations").with(saying("button", "Choir")))
	s.do("press", "ContextMenu")
	s.picks("Pin to top")
	settings("it is pinned", func(r chat.RoomSettings) bool { return r.Pinned })
	s.inRoomMenu("Archive conversation")
	settings("it is archived", func(r chat.RoomSettings) bool { return r.Archived && !r.Pinned })
	s.sees(named("navigation", "Conversations").with(wording("Archived")))
	s.inRoomMenu("Unarchive conversation")
	settings("it is back", func(r chat.RoomSettings) bool { return !r.Archived })

	s.inRoomMenu("Who can join")
	s.taps(part{{Role: "switch", Begins: "Approve new members"}})
	s.bruno.untilRoom("Choir", "approval is on", func(r chat.Room) bool { return slices.Contains(r.Rules, chat.RuleAsk) })
	clara := s.village.laptop(3)
	clara.up()
	invite := strings.TrimSpace(s.host.command("invite", "Choir"))
	clara.command("rooms", "join", invite, "--wait", "0s")
	s.sees(openDialog.with(saying("button", clara.name))) // the open list follows the node
	s.looks("newcomers")
	s.taps(openDialog.with(saying("button", clara.name)))
	s.picks("Refuse")
	clara.expect("she is refused", 1, func(l line) bool { return l.Event == "room" && l.State == "failed" })
	s.taps(named("dialog", "Who can join").with(saying("button", "did not let")))
	s.do("lacks", openDialog.with(saying("button", "did not let")))
	clara.command("rooms", "join", invite)
	clara.untilRoom("Choir", "she is in", func(r chat.Room) bool { return r.State == chat.Joined })
}

func TestTheOwnerForwardsAMessageByKeyboard(t *testing.T) {
	s := newStudy(t)
	const mostPresses = 30
	use := func(move string, target part, key string) {
		t.Helper()
		s.sees(target)
		for n := 0; !ask[bool](s.webPage, "hasFocus", target); n++ {
			if n == mostPresses {
				t.Fatalf("%s does not lead to %v", move, target)
			}
			s.do("press", move)
		}
		s.do("press", key)
	}
	use("Tab", messageList, "ArrowUp")
	use("ArrowUp", row("Rehearsal is on Thursday"), "Enter")
	use("ArrowDown", button("Forward"), "Enter")
	use("Tab", openDialog.with(button("Send")), "Enter")
	s.sees(saying("alert", "Choose from the list first."))
	use("Tab", part{{Role: "checkbox", Begins: "Bruno"}}, "Space")
	use("Shift+Tab", named("checkbox", "Notes"), "Space")
	s.looks("forward")
	use("Tab", named("textbox", "Add a comment (optional)"), "x")
	s.do("press", "Enter")
	s.sees(saying("status", "Forwarded to Notes, Bruno"))
	s.bruno.untilRoom("Ana", "the copy arrives after the comment", func(r chat.Room) bool {
		return r.Last != nil && r.Last.Text == "Rehearsal is on Thursday" && r.Last.Forwarded != ""
	})
	s.bruno.has("Ana", "x")

	use("Tab", button("Settings"), "Enter")
	use("ArrowDown", item("Notes"), "Enter")
	s.sees(saying("heading", "Notes"), row("Forwarded from Bruno"))
}

func TestTheOwnerPrintsTheCodeAndOpensAProjectorFromThePage(t *testing.T) {
	s := newStudy(t)
	typed := func() string {
		t.Helper()
		return strings.ReplaceAll(ask[string](s.webPage, "evaluate", `document.querySelector("[role=dialog] code").textContent`), "\n", "")
	}
	s.inRoomMenu("Print the code for phones")
	s.sees(openDialog.with(named("img", "QR code")), openDialog.with(wording("Scan the code")))
	s.looks("poster")
	s.do("evaluate", `addEventListener("beforeprint", () => (window.printed = true))`)
	s.confirms("lobby", "Print")
	s.do("holds", "window.printed")
	s.hall.joins(typed(), "Bia").writes("I typed the address")
	s.his.hearsFrom("Bia", "I typed the address")
	s.closes()

	s.inRoomMenu("Show on a projector")
	s.sees(openDialog.with(named("link", "Open")))
	s.looks("projector")
	wall := s.hall.opens(ask[string](s.webPage, "evaluate", `document.querySelector("[role=dialog] a").href`), device{Desktop: true})
	wall.sees(saying("heading", "lobby"), named("img", "QR code"))
	s.picks("Stop")
	wall.sees(wording("This address is not valid any more."))
}

func TestTheOwnerAddsAndRemovesAMailboxFromThePage(t *testing.T) {
	s := newStudy(t)
	box := s.village.laptop(3)
	link := box.up("--mailbox").Mailbox
	add := func() {
		t.Helper()
		s.picks("Add a mailbox")
		s.do("fill", named("textbox", "Mailbox link"), "not a link")
		s.confirms("Add a mailbox", "Add")
		s.sees(saying("alert", "link"))
		s.looks("add-mailbox")
		s.do("fill", named("textbox", "Mailbox link"), link)
		s.confirms("Add a mailbox", "Add")
		s.sees(named("dialog", "Mailbox").with(saying("button", box.name)))
	}
	s.inRoomMenu("Mailbox")
	add()
	s.bruno.untilRoom("lobby", "the mailbox settles the order", func(r chat.Room) bool { return len(r.Mailboxes) == 1 && r.Mailboxes[0].Votes })
	s.sees(openDialog.with(saying("button", "online · marked as always on")))
	s.looks("mailboxes")
	s.picks(box.name, "Remove")
	s.confirms("Remove "+box.name+"?", "Remove")
	s.bruno.untilRoom("lobby", "the mailbox is gone", func(r chat.Room) bool { return len(r.Mailboxes) == 0 })
	s.sees(named("dialog", "Mailbox"))
	s.closes()

	s.taps(button("Settings"))
	s.picks("Your mailboxes")
	add()
	if own, err := s.host.client().Mailboxes(t.Context(), ""); err != nil || len(own) != 1 {
		t.Errorf("Ana's own mailboxes are %v, %v", own, err)
	}
}

func TestTheOwnerLinksAndRemovesADeviceFromThePage(t *testing.T) {
	s := newStudy(t)
	s.taps(button("Settings"))
	s.looks("settings")
	s.picks("Devices", "Link a new device", "Leave off")
	code := ask[string](s.webPage, "value", named("textbox", "Link a new device"))
	s.looks("link")
	second := s.village.laptop(3)
	second.up()
	second.command("devices", "join", code)
	second.untilRoom("lobby", "the device is in the room", func(r chat.Room) bool { return r.State == chat.Joined })
	second.has("lobby", "Rehearsal is on Thursday")

	s.taps(button("Back"))
	s.sees(item(second.name))
	s.looks("devices")
	s.picks(second.name)
	s.confirms("Remove the device “"+second.name+"”?", "Remove")
	s.sees(named("dialog", "Devices"))
	s.do("lacks", item(second.name))
	second.untilRoom("lobby", "the device is removed", func(r chat.Room) bool { return r.Waiting.Reason == chat.WaitRemoved })
}

func TestABackupFromThePageRestoresTheMember(t *testing.T) {
	s := newStudy(t)
	const passphrase = "what nobody guesses"
	s.taps(button("Settings"))
	s.picks("Make a backup")
	s.sees(wording("it can be made only there"))
	s.do("close")

	s.webPage = s.host.browser("chromium").opens(s.host.localAddress(), device{Desktop: true})
	s.taps(button("Settings"))
	s.picks("Make a backup")
	s.do("fill", named("textbox", "Passphrase"), passphrase)
	s.picks("Save")
	s.sees(saying("alert", "The two passphrases differ."), wording("tertulia restore FILE"))
	s.looks("backup")
	s.do("fill", named("textbox", "Repeat it"), passphrase)
	file := filepath.Join(t.TempDir(), "backup")
	if name := ask[string](s.webPage, "download", item("Save"), file); !strings.HasSuffix(name, ".age") {
		t.Errorf("the backup is called %q", name)
	}
	s.do("close")
	s.host.kill()

	restored := s.village.laptop(3)
	restored.name = s.host.name
	if told, status := tertulia(t, "restore", file, "--data", restored.dir, "--passphrase-file", fileWith(t, "passphrase", []byte(passphrase))); status != 0 {
		t.Fatalf("restore ended with %d: %s", status, told)
	}
	restored.up()
	restored.has("lobby", "Rehearsal is on Thursday")
	restored.attach("Ana").writes("Back from the backup")
	s.his.hearsFrom("Ana", "Back from the backup")
}

func TestANewComputerIsLinkedOnItsWelcomeScreen(t *testing.T) {
	s := newStudy(t)
	second := s.village.laptop(3)
	second.up()
	address, browser := second.localAddress(), second.browser("chromium")
	s.webPage = browser.opens(address, device{Desktop: true})
	s.taps(button("I already use Tertulia"))
	s.sees(wording("tertulia restore FILE"))
	s.looks("returning")
	link := func(code string) {
		t.Helper()
		s.do("fill", named("textbox", "Link code"), code)
		s.taps(button("Link this device"))
	}
	link("Ana")
	s.sees(saying("alert", "This is not a link code."))
	code, err := s.host.client().LinkCode(t.Context(), "")
	must(t, err)
	link(code[:len(code)-9])
	s.do("holds", `/^(?!This is not a link code).+/.test(document.querySelector(".error").textContent)`)
	link(code)
	s.sees(named("navigation", "Conversations").with(saying("button", "lobby")))
	s.do("holds", "document.activeElement !== document.body")
	second.has("lobby", "Rehearsal is on Thursday")

	browser.opens(address, device{Desktop: true}).sees(saying("status", "command “open” again"))
}

func TestTheLocalPageShowsAndStopsTheCodeForTheOwnersPhone(t *testing.T) {
	s := newStudy(t)
	phone := s.webPage
	s.webPage = s.host.browser("chromium").opens(s.host.localAddress(), device{Desktop: true})
	s.taps(button("Settings"))
	s.picks("Devices")
	s.sees(wording("A code for your phone is active. Browsers that have used it: 1."))
	s.closes()
	s.taps(button("Settings"))
	s.picks("Use on my phone", "Show code")
	s.sees(openDialog.with(named("img", "QR code")))
	s.looks("my-phone")
	s.picks("Stop")
	s.confirms("Stop this code?", "Stop")
	phone.sees(wording("This address is not valid any more."))

	s.host.kill()
	s.sees(saying("heading", "Connecting"))
	s.taps(button("Settings"))
	s.sees(wording("The other settings need a connection"))
}

func TestTheOwnerInvitesAdmitsAndRevokesFromThePage(t *testing.T) {
	s := newStudy(t)
	node := s.host.client()
	must(t, node.SetRule(t.Context(), "lobby", chat.RuleAsk, true))
	s.taps(button("Menu"))
	s.taps(openDialog.with(button("Invite")))
	s.sees(saying("status", "can ask to join. An admin then lets them in. New members can read the earlier messages. Expires"))
	invite := ask[string](s.webPage, "value", named("textbox", "Invite link"))
	s.closes()
	for _, n := range []int{3, 4} {
		newcomer := s.village.laptop(n)
		newcomer.up()
		newcomer.command("rooms", "join", invite, "--wait", "0s")
	}
	s.sees(wording("(1 of 2)"))
	s.taps(button("Let in"))
	s.do("lacks", wording("(1 of 2)"))
	s.do("holds", "document.activeElement !== document.body")

	before, err := node.Invites(t.Context(), "lobby")
	must(t, err)
	s.inRoomMenu("Active invites")
	s.sees(openDialog.with(wording("Joined: 1"))) // the invite from before the rule is not used again
	s.looks("invites")
	s.do("evaluate", `document.querySelector("[role=dialog] .choice").click()`)
	s.confirms("Invite link", "Revoke")
	s.sees(named("dialog", "Active invites"))
	if after, err := node.Invites(t.Context(), "lobby"); err != nil || len(after) != len(before)-1 {
		t.Errorf("the invites were %v, and are %v, %v", before, after, err)
	}
}

func TestTheOwnerMovesBetweenConversationsByKeyboard(t *testing.T) {
	s := newStudy(t)
	_, err := s.host.client().CreateRoom(t.Context(), "Choir", chat.Lamport)
	must(t, err)
	rooms, composer := named("navigation", "Conversations"), named("textbox", "Write a message…")
	s.sees(rooms.with(saying("button", "Choir")))
	s.do("fill", composer, "Bring :pizza")
	s.sees(named("option", "🍕"))
	s.do("press", "Enter")

	s.do("press", "Control+k")
	s.do("press", "c")
	s.do("press", "h")
	s.do("press", "Enter")
	s.sees(saying("heading", "Choir"), rooms.with(saying("button", "Draft: Bring 🍕")))
	s.his.writes("Anybody there?")
	s.do("holds", `document.title === "(1) Choir"`)

	s.do("press", "Control+k")
	s.do("press", "ArrowDown")
	s.do("holds", `document.activeElement.matches(".rooms .entry")`)
	s.do("holds", `document.querySelector(".rooms .entry").textContent.includes("lobby")`)
	s.do("press", "Alt+ArrowUp")
	s.sees(saying("heading", "lobby"))
	s.do("press", "Alt+ArrowDown")
	s.sees(saying("heading", "Choir"))
}

func TestThePageSendsTypedTextToSelectedConversationWhileNodeIsStalled(t *testing.T) {
	s := newStudy(t)
	node := s.host.client()
	choir, err := node.CreateRoom(t.Context(), "Choir", chat.Lamport)
	must(t, err)
	rooms, composer := named("navigation", "Conversations"), named("textbox", "Write a message…")
	s.sees(rooms.with(saying("button", "Choir")))

	s.host.cmd.Process.Signal(syscall.SIGSTOP)
	s.taps(rooms.with(saying("button", "Choir")))
	s.do("fill", composer, "Sopranos first")
	s.do("press", "Enter")
	s.do("fill", composer, "and then")
	s.host.cmd.Process.Signal(syscall.SIGCONT)

	eventually(t, "the message is in the choir", func() bool {
		room, err := node.Room(t.Context(), choir.ID)
		return err == nil && room.Last != nil && room.Last.Text == "Sopranos first"
	})
	s.sees(saying("heading", "Choir"), row("Sopranos first"))
	s.do("holds", `document.querySelector(".composer textarea").value === "and then"`)

	// A new message moves no row while the pointer moves over the list, but only after the pointer has come to rest.
	s.do("holds", `document.querySelector(".rooms .entry").textContent.includes("Choir")`)
	s.do("evaluate", `{
		const move = () => document.querySelector(".rooms ul").dispatchEvent(new PointerEvent("pointermove"));
		move();
		window.moving = setInterval(move, 100);
	}`)
	s.his.writes("Anybody there?")
	s.sees(rooms.with(saying("button", "Anybody there?")))
	s.do("holds", `document.querySelector(".rooms .entry").textContent.includes("Choir")`)
	s.do("evaluate", `clearInterval(window.moving)`)
	s.do("holds", `document.querySelector(".rooms .entry").textContent.includes("lobby")`)
}

func TestArrowUpOnThePageEditsMessageThatIsStillBeingSent(t *testing.T) {
	s := newStudy(t)
	composer := named("textbox", "Write a message…")
	s.do("fill", composer, "older")
	s.do("press", "Enter")
	s.sees(row("older"))

	s.host.cmd.Process.Signal(syscall.SIGSTOP)
	s.do("fill", composer, "typo")
	s.do("press", "Enter")
	s.do("press", "ArrowUp")
	s.host.cmd.Process.Signal(syscall.SIGCONT)
	s.do("holds", `document.querySelector(".composer textarea").value === "typo" && !!document.querySelector("#about")`)
}

func TestArrowUpOnThePageStartsNoEditAfterLongDelay(t *testing.T) {
	s := newStudy(t)
	s.host.cmd.Process.Signal(syscall.SIGSTOP)
	s.do("fill", named("textbox", "Write a message…"), "typo")
	s.do("press", "Enter")
	s.do("press", "ArrowUp")
	s.do("holds", `(window.later ??= Date.now() + 5500) < Date.now()`)
	s.host.cmd.Process.Signal(syscall.SIGCONT)
	s.his.writes("an answer")
	s.sees(row("an answer"))
	s.do("holds", `document.querySelector(".composer textarea").value === "" && !document.querySelector("#about")`)
}

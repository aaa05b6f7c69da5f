//go:build e2e

package e2e

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

// plug puts the laptop's cable into the switch, or pulls it. No other computer is told.
func (l *laptop) plug(in bool) {
	l.t.Helper()
	l.village.ip("-n", l.village.centre, "link", "set", l.port, map[bool]string{true: "up", false: "down"}[in])
}

func TestPhoneDeliversMessagesExactlyOnceAcrossNetworkLoss(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	p := h.joins(h.address, "Bia")
	p.writes("At the door")
	p.showsOnce("At the door")
	waits := func(text string) {
		t.Helper()
		p.writes(text)
		p.sees(row(text).with(named("img", "Waiting to be sent")))
	}

	// The node may get this one, but its answer is lost.
	h.village.drop(fmt.Sprintf("iifname %q ip protocol tcp tcp flags & psh == psh drop\n", h.host.port))
	waits("Unanswered")
	h.village.drop("drop\n")
	waits("In the lift")
	p.do("hide", true)
	h.ana.writes("While you were away")
	p.do("hide", false)
	p.do("evaluate", `{ const now = Date.now; Date.now = () => now() + 3600_000; }`) // the phone's clock is fast
	waits("On the stairs")
	p.isAccessible("offline")
	p.do("close")
	h.village.drop("")
	p.do("open", h.address)
	h.ana.hearsFrom("Bia", "On the stairs")
	p.sees(row("On the stairs").with(named("img", "Sent")))
	h.ana.writes("Welcome back")
	p.sees(row("Welcome back"))
	p.do("holds", `document.querySelector(".unread + li")?.textContent.includes("While you were away")`)

	p.do("hide", true)
	h.ana.writes("While it was locked")
	p.do("hide", false)
	p.sees(row("While it was locked"))
	p.writes("Just before a reload")
	p.do("reload")

	// This time the phone knows that its network has gone.
	h.laptop.plug(false)
	waits("In the cellar")
	h.laptop.plug(true)
	h.ana.hearsFrom("Bia", "In the cellar")
	own := []string{"At the door", "Unanswered", "In the lift", "On the stairs", "Just before a reload", "In the cellar"}
	h.host.oneAuthor(own...)
	p.showsOnce(append([]string{"While you were away", "While it was locked"}, own...)...)

	// Messages that are read without a connection stay read. One that arrives meanwhile is unread.
	h.host.say("Caio", "Earlier", 20)
	p.do("seesInView", row("Earlier 19"))
	p.do("evaluate", `document.querySelector(".list .scrolls").scrollTop = 0`)
	p.sees(button("Newest messages"))
	h.host.say("Caio", "Tram stop", 15)
	p.do("holds", `document.title === "(15) lobby"`)
	h.laptop.plug(false)
	p.sees(saying("heading", "Connecting"))
	p.do("evaluate", `document.querySelector(".list .scrolls").scrollTop = 1e6`)
	p.do("holds", `document.title === "lobby"`)
	p.taps(row("Tram stop 14").with(wording("Tram stop 14")), button("👍"))
	p.sees(row("Tram stop 14").with(named("img", "Adding 👍 Waiting to be sent")))
	p.picture("reaction-offline")
	h.ana.writes("In the tunnel")
	h.laptop.plug(true)
	p.do("seesInView", row("In the tunnel"))
	p.do("holds", `document.querySelector(".unread + li")?.textContent.includes("In the tunnel")`)

	// An edit and a deletion without a connection are marked as waiting, and a second edit starts from the first.
	p.writes("The fee is 10")
	p.writes("Wrong room")
	p.showsOnce("The fee is 10", "Wrong room")
	h.laptop.plug(false)
	p.sees(saying("heading", "Connecting"))
	p.acts("The fee is 10", "🎉")
	p.acts("The fee is 10", "🎉")
	p.acts("The fee is 10", "Edit")
	p.writes("The fee is 20")
	p.acts("Wrong room", "Delete", "Delete for everybody")
	p.sees(row("The fee is 20").with(named("img", "Edit not sent yet Waiting to be sent")), row("Wrong room").with(named("img", "Deletion not sent yet Waiting to be sent")))
	p.picture("changes-offline")
	p.acts("The fee is 20", "Edit")
	p.do("holds", `document.querySelector("textarea")?.value === "The fee is 20"`)
	p.writes("The fee is 10")
	h.laptop.plug(true)
	p.do("lacks", row("Wrong room"))
	p.showsOnce("The fee is 10")
	p.do("lacks", button("🎉 1")) // the second tap took the reaction back

	// A cancelled message is deleted if it has reached the node. It does unless an unanswered request is ahead of it.
	p.do("fill", composer, "Not for you")
	h.village.drop(fmt.Sprintf("iifname %q ip protocol tcp tcp flags & psh == psh drop\n", h.host.port))
	p.taps(button("Send"))
	p.acts("Not for you", "Cancel sending")
	p.sees(wording("The message may have been sent already"))
	h.village.drop("")
	p.writes("Never mind")
	p.showsOnce("Never mind")
	p.do("lacks", row("Not for you"))

	// A draft outlasts the removal of its shared copy, which is what sending from another tab does.
	p.do("fill", composer, "Half a thought")
	p.do("evaluate", `Object.keys(localStorage).filter((key) => key.includes("/text/")).forEach((key) => localStorage.removeItem(key))`)
	p.do("reload")
	p.do("holds", `document.querySelector("textarea")?.value === "Half a thought"`)
}

func TestPhoneFailsOverToAnotherMemberWhenItsHostIsLost(t *testing.T) {
	t.Parallel()
	for name, lose := range map[string]func(*laptop){
		"the node is killed":  func(l *laptop) { l.kill() },
		"its cable is pulled": func(l *laptop) { l.plug(false) },
	} {
		t.Run(name, func(t *testing.T) {
			h := newHall(t, "chromium")
			second := h.village.laptop(2)
			second.up()
			second.joins(h.host.command("invite"), "joined")
			bruno := second.attach("Bruno")
			other := second.phoneAddress("lobby").URL
			p := h.joins(h.address, "Bia")
			p.mayAsk(other)
			p.movesAfter(time.Hour)
			p.writes("Through Ana")
			bruno.hearsFrom("Bia", "Through Ana")
			p.sees(row("Through Ana").with(named("img", "Delivered")))
			p.do("holds", `Object.entries(localStorage).some(([key, value]) => key.endsWith("/others") && value.includes("http"))`)

			lost := time.Now()
			lose(h.host)
			bruno.writes("Ana has gone")
			p.writes("Through Bruno")
			t.Logf("the next message is at the other member after %s", bruno.hearsFrom("Bia", "Through Bruno").at.Sub(lost))
			p.do("holds", `document.querySelector(".toast p")?.getBoundingClientRect().bottom < innerHeight / 2`)
			bruno.writes("You are still here")
			p.showsOnce("Through Ana", "Through Bruno", "You are still here")
			second.oneAuthor("Through Ana", "Through Bruno")
			p.do("lacks", wording("Unread messages"))
			p.taps(button("Menu"))
			p.sees(openDialog.with(wording("You are Bia. You write through the computer of Bruno.")))
			p.taps(button("Forget me"), openDialog.with(button("Forget me")))
			p.sees(wording("On the computer of Bruno"))
		})
	}
}

func TestOfflinePhoneIsListedAsAwayInCloseVoteDialog(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	chair, far := h.joins(h.address, "Caio"), h.village.laptop(2)
	far.browser("chromium").joins(h.address, "Bia")
	chair.starts("Poll", "Question", "Lunch?")
	chair.do("fill", named("textbox", "Option 1"), "Soup")
	chair.do("fill", named("textbox", "Option 2"), "Salad")
	chair.taps(button("Create"), button("Close the vote"))
	lost, away := time.Now(), openDialog.with(wording("Away: Bia."))
	far.plug(false)
	chair.sees(away)
	t.Logf("the phone is away after %s", time.Since(lost))
	if list := h.host.command("phones", "list"); strings.Count(list, ", away") != 1 || strings.Count(list, ", here") != 1 {
		t.Errorf("the list of phones is\n%s", list)
	}
	far.plug(true)
	chair.do("lacks", away)
}

func TestAProjectorHidesItsCodeWhileTheNodeDoesNotAnswer(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	wall := h.projector()
	h.host.plug(false)
	wall.sees(saying("status", "The computer is not responding."))
	wall.do("holds", `!document.querySelector(".qr, code")`)
	wall.picture("wall-lost")
	h.host.plug(true)
	wall.sees(wording("Scan to join"))
	wall.picture("wall-back")
}

func TestAChairAtAnotherComputerSeesThatAPhoneIsAway(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	second, far := h.village.laptop(2), h.village.laptop(3)
	second.up()
	second.joins(h.host.command("invite"), "joined")
	other := second.phoneAddress("lobby").URL
	chair := h.joins(other, "Caio")
	chair.mayAsk(h.address)
	far.browser("chromium").joins(h.address, "Bia").mayAsk(other)
	chair.starts("Poll", "Question", "Lunch?")
	chair.do("fill", named("textbox", "Option 1"), "Soup")
	chair.do("fill", named("textbox", "Option 2"), "Salad")
	chair.taps(button("Create"), button("Close the vote"))
	lost := time.Now()
	far.plug(false)
	chair.sees(openDialog.with(wording("Away: Bia.")))
	t.Logf("the phone is away after %s", time.Since(lost))
	chair.taps(button("Cancel"), button("Menu"), openDialog.with(button("Members")))
	offline := openDialog.with(wording("not connected · on a phone"))
	chair.sees(offline)
	far.plug(true)
	chair.do("lacks", offline)
}

func TestOwnersPageHidesQRCodeWhenOfflineOrRevoked(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	p, code := h.opens(h.host.phoneAddress("--mine").URL, device{}), named("img", "QR code")
	p.taps(saying("button", "lobby"), button("Menu"), button("Invite phones"))
	p.sees(code)
	id := h.host.phoneAddress("lobby").ID
	h.host.plug(false)
	p.do("lacks", code)
	h.host.command("phones", "revoke", id)
	h.host.plug(true)
	p.sees(saying("status", "This code has expired or was stopped."))
	p.taps(button("New code"))
	p.sees(code)
	h.joins(ask[string](p, "value", named("textbox", "Address for phones")), "Bia")
}

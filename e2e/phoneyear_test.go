//go:build e2e && linux

package e2e

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/web/webpush/pushtest"
)

// association has a mailbox with a web address on the internet, a chair behind a router, and a phone behind another.
type association struct {
	*village
	box, chair *member
	boxFlags   []string
	push       *pushtest.Service
	chromium   *browser
	ana        *process
	address    string // the code for phones, at the mailbox
}

// newAssociation starts the mailbox with the program of a release, or with the one under test if release is "".
func newAssociation(t *testing.T, release string) *association {
	t.Helper()
	a := &association{village: newVillage(t), push: &pushtest.Service{T: t}}
	a.box = a.open().member("box")
	boxIP := fmt.Sprintf("192.0.0.%d", 128+a.houses)
	cert, key, trust := certificate(t, boxIP)
	a.boxFlags = []string{"--web", boxIP + ":8443", "--web-cert", cert, "--web-key", key}
	phone := a.laptop(0)
	a.chromium = phone.browser("chromium", trust)
	phone.plug(false)
	a.route(phone.namespace, strictRouter)
	a.chair = a.memberAtHome("ana")
	a.chair.up("--bootstrap")
	a.ana = a.chair.attach("Ana")
	a.box.release = release
	a.chair.uses(a.box.up(append(a.boxFlags, "--mailbox")...).Mailbox, true)
	a.address = a.chair.phoneAddress("lobby").Anywhere
	return a
}

func (a *association) memberAtHome(name string) *member {
	home := a.behind(strictRouter)
	m := home.member(name)
	mockPushFor(m, home.namespace, a.push)
	return m
}

func (a *association) admits(name string) (*member, *process) {
	m := a.memberAtHome(strings.ToLower(name))
	m.up("--join", strings.TrimSpace(a.chair.command("invite", "lobby")))
	m.joined()
	return m, m.attach(name)
}

// joinsAndSubscribes lets a person in, who turns on the notifications for mentions.
func (a *association) joinsAndSubscribes(name string) (*webPage, *pushtest.Browser) {
	p := a.chromium.joinsWithPush(a.address, name)
	p.taps(button("Menu"), button("Turn notifications on"), named("radio", "Mentions, replies and votes"))
	return p, p.subscribes(a.push)
}

func (m *member) addressAtMailbox() (a phoneAddress) {
	m.t.Helper()
	eventually(m.t, "a tunnel to the mailbox", func() bool {
		a = m.phoneAddress("lobby")
		return a.Anywhere != ""
	})
	return a
}

func (p *webPage) knowsServers(names ...string) {
	p.t.Helper()
	for _, name := range names {
		p.do("holds", fmt.Sprintf(`Object.entries(localStorage).some(([key, value]) => key.endsWith("/others") && value.includes(%q))`, name))
	}
}

// getsNoPush waits for longer than a member that stands in needs to take over.
func getsNoPush(t *testing.T, b *pushtest.Browser) {
	t.Helper()
	select {
	case push := <-b.Pushes:
		t.Fatalf("got the push %s", push.Payload)
	case <-time.After(7 * time.Second):
	}
}

func TestPhonesKeepWorkingAndAreNotifiedOnceWhileChairsNodeIsOffline(t *testing.T) {
	t.Parallel()
	a := newAssociation(t, "")
	second, bruno := a.admits("Bruno")
	a.admits("Carla")
	p, subscription := a.joinsAndSubscribes("Bia")
	a.chair.command("rooms", "phones", "lobby", "on")
	p.sees(wording("Ana decided that every member’s computer serves phones"))
	p.knowsServers("Bruno", "Carla")
	p.do("close")
	bruno.writes("@Bia, while Ana is on")
	p.isNotified(subscription, "Bruno: @Bia, while Ana is on")
	getsNoPush(t, subscription)

	a.chair.kill()
	bruno.writes("@Bia, while Ana is off")
	p.isNotified(subscription, "Bruno: @Bia, while Ana is off")
	getsNoPush(t, subscription)
	a.chair.up()
	a.chair.settles("lobby", "@Bia, while Ana is off")
	getsNoPush(t, subscription)

	a.chair.stop()
	p.do("open", a.address)
	p.writes("Through another member")
	bruno.hearsFrom("Bia", "Through another member")

	// A code that she has scanned later ends, and the page returns to the first one.
	later := second.addressAtMailbox()
	p.reopens(later.Anywhere)
	p.writes("With Bruno's code")
	bruno.hearsFrom("Bia", "With Bruno's code")
	second.command("phones", "revoke", later.ID)
	p.do("holds", fmt.Sprintf(`%q.endsWith(location.hash)`, a.address))
	p.writes("With Ana's code again")
	bruno.hearsFrom("Bia", "With Ana's code again")

	p.stores("Through another member")
	a.chair.up()
	a.chair.command("phones", "revoke", a.chair.phoneAddress("lobby").ID)
	p.sees(saying("status", "This address is not valid any more."))
	p.erases("Through another member")
}

func TestJoinCodeUnknownToFallbackMemberIsNotReportedAsInvalid(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	second, other := h.admitsBruno()
	earlier := h.joins(h.address, "Eva")
	earlier.mayAsk(other)
	earlier.knowsServers("Bruno") // so Bruno knows of the first code only
	second.kill()
	p := h.joins(h.host.phoneAddress("lobby", "--expires", "30d").URL, "Bia")
	p.mayAsk(other)
	p.knowsServers("Bruno")
	h.host.kill()
	second.up()
	p.sees(saying("status", "is off, or has stopped the code"))
	p.writes("While the host is off")
	h.host.up()
	second.has("lobby", "While the host is off")
}

func TestPhoneFailsOverToAMemberThatLearnsItsCodeFromTheMailbox(t *testing.T) {
	t.Parallel()
	a := newAssociation(t, "")
	second, _ := a.admits("Bruno")
	a.chair.command("rooms", "phones", "lobby", "on")
	a.chromium.joins(a.address, "Eva").knowsServers("Bruno") // so Bruno knows of Ana's code
	a.chair.stop()
	p := a.chromium.joins(second.addressAtMailbox().Anywhere, "Bia")
	p.knowsServers("Ana")
	second.stop()
	a.chair.up()
	p.writes("While Bruno is off")
	a.chair.has("lobby", "While Bruno is off")
}

func TestALostPhoneIsSignedOutAndItsPersonContinuesOnANewOne(t *testing.T) {
	t.Parallel()
	a := newAssociation(t, "")
	second, bruno := a.admits("Bruno")
	a.chair.command("rooms", "phones", "lobby", "on")
	lost, subscription := a.joinsAndSubscribes("Bia Costa")
	lost.writes("From the lost phone")
	lost.knowsServers("Bruno")
	bruno.hearsFrom("Bia Costa", "From the lost phone")
	lost.do("evaluate", `{ window.fetch = () => new Promise(() => {}); }`) // the next message stays in the outbox
	lost.writes("Never sent")
	lost.do("stores", "Never sent", true)
	lost.do("fill", composer, "Only typed")
	lost.do("stores", "Only typed", true)
	lost.do("close")

	phone := a.chromium.opens(second.addressAtMailbox().Anywhere, device{})
	phone.givesName("bia")
	phone.sees(saying("alert", "Somebody here is called Bia Costa. Is that you?"))
	phone.taps(button("That is me"))
	phone.sees(wording("show this number to an admin"))
	number := ask[string](phone, "evaluate", `document.querySelector(".number").textContent`)
	a.chair.command("members", "sign-out", "lobby", "Bia Costa", number)
	phone.sees(wording("Ana signed out the browsers of Bia Costa"))
	phone.acts("From the lost phone", "Edit")
	phone.do("press", "Escape")
	phone.do("close")
	eventually(t, "Bruno knows of the sign-out", func() bool { return strings.Contains(second.command("history", "lobby"), "signed out") })
	bruno.writes("@Bia Costa, a secret")
	getsNoPush(t, subscription)

	a.chair.stop()
	lost.do("open", a.address)
	lost.sees(saying("status", "An admin has signed this browser out."), button("Sign in again"))
	lost.sees(wording("had not sent yet are discarded"))
	lost.erases("From the lost phone")
	lost.erases("Never sent")
	lost.erases("Only typed")
	phone.do("open", second.addressAtMailbox().Anywhere)
	phone.writes("From the new phone")
	bruno.hearsFrom("Bia Costa", "From the new phone")
	second.oneAuthor("From the lost phone", "From the new phone")
}

func TestAPhoneWithThePageOfAReleaseGetsTheNewOneFromItsMailbox(t *testing.T) {
	forEachRelease(t, func(t *testing.T, release string) {
		if filepath.Base(release) != "after-timers" {
			t.Skip("the mailbox of this release serves no page")
		}
		a := newAssociation(t, release)
		p := a.chromium.joins(a.address, "Bia")
		p.writes("With the old page")
		p.do("holds", `navigator.serviceWorker.getRegistration().then((r) => r?.active?.state === "activated")`)
		old := ask[string](p, "evaluate", "location.pathname")
		a.box.stop()
		a.chair.stop()
		p.writes("Unsent")
		p.do("close")

		a.box.release = ""
		a.box.up(a.boxFlags...)
		p.do("open", a.address)
		p.do("holds", fmt.Sprintf(`location.pathname !== %q && !!document.querySelector('script[type="module"]')`, old))
		p.sees(row("Unsent").with(waiting))
		a.chair.up()
		a.chair.attach("Ana").hearsFrom("Bia", "Unsent")
		a.chair.oneAuthor("With the old page", "Unsent")

		// A bookmark of the old page leads to the new one too.
		p.reopens(strings.Replace(a.address, "/#", old+"#", 1))
		p.do("holds", fmt.Sprintf(`location.pathname !== %q`, old))
		p.sees(row("Unsent"))
	})
}

func TestAMeetingIsHeldInAHallWithoutInternet(t *testing.T) {
	t.Parallel()
	hall := newVillage(t)
	chair, phone := hall.laptop(0), hall.laptop(1)
	box := hall.open().member("box")
	boxIP := fmt.Sprintf("192.0.0.%d", 128+hall.houses)
	cert, key, trust := certificate(t, boxIP)
	chromium := phone.browser("chromium", trust)
	hall.route(phone.namespace, strictRouter)
	chair.ip("route", "del", "default")
	hall.route(chair.namespace, strictRouter)
	chair.up("--bootstrap", "--web", "192.168.78.1:8080")
	ana := chair.attach("Ana")
	boxFlags := []string{"--web", boxIP + ":8443", "--web-cert", cert, "--web-key", key}
	chair.uses(box.up(append(boxFlags, "--mailbox")...).Mailbox, true)
	address := chair.phoneAddress("lobby")
	p := chromium.joins(address.Anywhere, "Bia")
	p.mayAsk(address.URL)
	p.writes("From home")
	p.sees(row("From home").with(named("img", "Delivered")))
	p.do("holds", `navigator.serviceWorker.getRegistration().then((r) => r?.active?.state === "activated")`)

	box.kill()
	p.sees(saying("status", "scan the code that is shown there"))
	own := chromium.opens(chair.phoneAddress("--mine").URL, device{})
	own.taps(part{{Role: "button", Begins: "lobby"}}, button("Menu"), button("Invite phones"))
	own.sees(wording("this is the code for this Wi-Fi"))
	own.do("holds", fmt.Sprintf(`document.querySelector(".sheet input").value === %q`, address.URL))
	own.do("press", "Escape")
	own.taps(button("Menu"), button("Chair the meeting"))
	own.sees(wording("Results not final: cannot reach mailbox box"))

	p.reopens(address.URL)
	p.taps(named("link", "I already write here from this phone"), button("Continue as Bia"))
	p.writes("In the hall")
	ana.hearsFrom("Bia", "In the hall")
	p.acts("From home", "Edit")
	p.do("press", "Escape")
	p.taps(button("Menu"), button("Use from anywhere"))
	p.sees(wording("The mailbox cannot be reached now"))
	p.do("press", "Escape")

	chair.pipes("Ana", "/enrol Ana | Bia\n/present\n/motion Mend the roof")
	p.taps(dueBallot.with(choice("radio", "For")))
	eventually(t, "the vote", func() bool { return strings.Contains(chair.command("cards", "lobby", "--json"), `"counts":[1,0,0]`) })
	chair.pipes("Ana", "/close")
	p.sees(wording("Provisional"))
	box.up(boxFlags...)
	eventually(t, "the final result", func() bool { return strings.Contains(chair.command("history", "lobby"), "Carried") })
	chair.oneAuthor("From home", "In the hall")

	// Before the next meeting, the chair takes over from the mailbox.
	own.taps(part{{Role: "button", Begins: "Prepare a meeting without internet"}}, button("Continue"))
	chair.untilRoom("lobby", "the handover", func(r chat.Room) bool { return !r.Mailboxes[0].Settles && !r.Mailboxes[0].Votes })
	stands(t, "the chair votes alone", "lobby", []*member{chair.member}, func(s standing) bool { return len(s.Voters) == 1 })
	box.kill()
	chair.pipes("Ana", "/motion Paint the gate")
	p.taps(dueBallot.with(choice("radio", "Against")))
	eventually(t, "the second vote", func() bool { return strings.Contains(chair.command("cards", "lobby", "--json"), `"counts":[0,1,0]`) })
	chair.pipes("Ana", "/close")
	eventually(t, "a result without the mailbox", func() bool { return strings.Contains(chair.command("history", "lobby"), "Not carried") })
	box.up(boxFlags...)
	own.taps(part{{Role: "button", Begins: "Let box confirm messages again"}}, button("Continue"))
	chair.untilRoom("lobby", "the mailbox is the voter again", func(r chat.Room) bool { return r.Mailboxes[0].Votes })
}

//go:build e2e

package e2e

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

// secureHall is a hall whose page is served over HTTPS.
type secureHall struct {
	*hall
	flags []string // the node's flags for HTTPS
}

func newSecureHall(t *testing.T) *secureHall {
	t.Helper()
	v := newVillage(t)
	cert, key, trust := certificate(t, "192.168.78.1")
	h := &secureHall{&hall{village: v, host: v.laptop(0)}, []string{"--web-cert", cert, "--web-key", key}}
	h.browser = v.laptop(1).browser("chromium", trust)
	h.start("--bootstrap")
	h.address = h.host.phoneAddress("lobby").URL
	return h
}

func (h *secureHall) start(more ...string) {
	h.t.Helper()
	h.host.up(append(more, h.flags...)...)
	h.ana = h.host.attach("Ana")
}

// stop stops the node, once the page has a service worker that can open it without the node.
func (h *secureHall) stop(p *webPage) {
	h.t.Helper()
	p.do("holds", `navigator.serviceWorker.getRegistration().then((r) => r?.active?.state === "activated")`)
	h.host.stop()
}

// counts has Ana write the messages "Note 001" and so on, and returns their ids by number.
func (h *hall) counts(to int) map[int]string {
	h.t.Helper()
	ids := map[int]string{}
	for i := 1; i <= to; i++ {
		ids[i] = h.ana.writes(fmt.Sprintf("Note %03d", i))
	}
	return ids
}

// stores waits until the browser's storage contains a text.
func (p *webPage) stores(text string) {
	p.t.Helper()
	p.do("stores", text, true)
}

// erases waits until the browser's storage no longer contains a text.
func (p *webPage) erases(text string) {
	p.t.Helper()
	p.do("stores", text, false)
}

func (p *webPage) reopens(address string) {
	p.t.Helper()
	p.do("close")
	p.do("open", address)
}

var (
	noAnswer = saying("status", "The computer is off or cannot be reached.")
	waiting  = named("img", "Waiting to be sent")
)

func TestThePageOpensOfflineWithItsLastMessages(t *testing.T) {
	t.Parallel()
	h := newSecureHall(t)
	ids := h.counts(260)
	h.ana.order(map[string]string{"pin": ids[1]})
	p := h.joins(h.address, "Bia")
	p.stores("Note 070")
	p.starts("Poll", "Question", "Lunch?")
	p.do("fill", named("textbox", "Option 1"), "Soup")
	p.do("fill", named("textbox", "Option 2"), "Salad")
	p.taps(button("Create"))
	p.writes("Before the break")
	p.stores(`"text":"Before the break","body"`)

	// The page reads old history while a message arrives and another is deleted.
	p.taps(nextBar, saying("button", "Pinned message"))
	p.do("seesInView", row("Note 001"))
	h.ana.order(map[string]string{"delete": ids[150]})
	h.ana.writes("The last word")
	p.erases("Note 150")
	p.stores("The last word")

	h.stop(p)
	p.reopens(h.address)
	p.do("seesInView", row("The last word"))
	p.sees(noAnswer, row("Note 065"), row("Lunch?").with(wording("There is no connection, so")))
	if n := ask[int](p, "evaluate", `document.querySelectorAll(".message, .system").length`); n != 200 {
		t.Errorf("the page shows %d messages", n)
	}
	for _, gone := range []part{row("Note 001"), row("Note 150"), wording("Today"), button("Close the vote")} {
		p.do("lacks", gone)
	}
	p.writes("During the break")
	p.isAccessible("stored messages")
	p.picture("offline")

	// The home screen opens the page without the code.
	p.do("standalone")
	origin, _, _ := strings.Cut(h.address, "#")
	p.reopens(origin)
	p.sees(row("The last word"), row("During the break").with(waiting))

	// Messages change while the page is closed.
	p.do("close")
	h.start()
	h.ana.order(map[string]string{"delete": ids[100]})
	h.ana.order(map[string]string{"edit": ids[101], "text": "A correction"})
	h.ana.writes("After the break")
	p.do("open", h.address)
	p.erases("Note 100")
	p.erases("Note 101")
	p.stores("A correction")
	h.host.has("lobby", "During the break")
	h.host.oneAuthor("Before the break", "During the break")
	p.showsOnce("The last word", "Before the break", "After the break", "During the break")
	p.sees(row("Lunch?").with(button("Close the vote")))

	// A page that stays open also gets its older messages from the storage.
	h.stop(p)
	p.sees(row("A correction"))
	p.showsOnce("Note 102", "Note 250", "During the break")
	p.do("seesInView", row("During the break"))
	p.taps(button("Menu"), button("Forget me"), openDialog.with(button("Forget me")))
	p.erases("Note")
	p.do("reload")
	p.sees(noAnswer)
	p.do("lacks", messageList)
}

func TestAnOfflinePageCatchesUpWithoutAReloadAndIsErasedOnRemoval(t *testing.T) {
	t.Parallel()
	h := newSecureHall(t)
	h.ana.writes("For members only")
	p := h.joins(h.address, "Bia")
	p.stores("For members only")
	h.stop(p)
	p.do("reload")
	p.sees(row("For members only"))
	p.writes("Anybody there?")
	h.start()
	h.host.has("lobby", "Anybody there?")
	h.ana.writes("Here again")
	p.showsOnce("For members only", "Anybody there?", "Here again")

	h.host.command("members", "remove", "lobby", "Bia")
	p.sees(saying("status", "You were removed"))
	p.erases("For members only")
}

func TestARemovedPersonIsShownWhatTheyWroteWithoutAConnection(t *testing.T) {
	t.Parallel()
	h := newSecureHall(t)
	h.ana.writes("For members only")
	p := h.joins(h.address, "Bia")
	p.stores("For members only")
	h.stop(p)
	p.writes("The key is under the pot")
	h.start("--web", "127.0.0.1:0") // the page cannot reach this address
	h.host.command("members", "remove", "lobby", "Bia")
	h.host.stop()
	h.start()
	p.sees(saying("status", "You were removed"))
	p.sees(wording("The key is under the pot"))
}

func TestOwnersPageSwitchesConversationsOffline(t *testing.T) {
	t.Parallel()
	h := newSecureHall(t)
	h.ana.writes("A note in the lobby")
	for _, room := range []string{"Choir", "Garden"} {
		h.host.command("rooms", "create", room)
		h.host.say("Ana", room+" news", 3, "--room", room)
	}
	p := h.opens(h.host.phoneAddress("--mine").URL, device{})
	for _, text := range []string{"A note in the lobby", "Choir news 0", "Garden news 0"} {
		p.stores(text)
	}
	p.taps(saying("button", "lobby"))
	h.host.say("Ana", "Later in the choir", 2, "--room", "Choir")
	p.stores("Later in the choir 0")
	h.host.command("rooms", "leave", "Garden", "--yes")
	p.erases("Garden news")

	h.stop(p)
	p.do("reload")
	p.sees(named("navigation", "Conversations").with(wording("The computer is off or cannot be reached.")))
	p.picture("list")
	p.taps(saying("button", "lobby"))
	p.sees(row("A note in the lobby"))
	p.taps(button("Back"), saying("button", "Choir"))
	p.sees(row("Choir news 0"))
	p.do("lacks", row("A note in the lobby"))
	p.writes("Written offline")
	h.start()
	h.host.has("Choir", "Written offline")
	p.showsOnce("Choir news 0", "Written offline")
}

func TestFullBrowserStorageKeepsIdentityAndOutbox(t *testing.T) {
	t.Parallel()
	h := newSecureHall(t)
	p := h.joins(h.address, "Bia")
	p.writes("With room to spare")
	p.stores(`"text":"With room to spare","body"`)
	p.do("limitStorage", 1)
	h.counts(50)
	p.sees(row("Note 050"))
	h.stop(p)
	p.writes("With a full storage")
	p.do("reload")
	p.sees(row("With a full storage").with(waiting))
	h.start()
	h.host.has("lobby", "With a full storage")
	h.host.oneAuthor("With room to spare", "With a full storage")
}

// callsUnknownCopy makes the page's next "copy" call one that the node does not know. The node then refuses it as
// "forbidden", as version 0.3.0 does, and the page reads that code as readAs.
func (p *webPage) callsUnknownCopy(readAs string) {
	p.t.Helper()
	p.do("evaluate", fmt.Sprintf(`{
		const { stringify, parse } = JSON;
		JSON.stringify = (value) => {
			if (value?.call !== "copy") return stringify(value);
			JSON.stringify = stringify;
			return stringify({ ...value, call: "unknown" });
		};
		JSON.parse = (text) => {
			window.refused ||= text.includes('"code":"forbidden"');
			return parse(text.replace('"code":"forbidden"', '"code":%q'));
		};
	}`, readAs))
}

func TestPageCachesOnlyLoadedRowsIfNodeLacksOfflineCopySupport(t *testing.T) {
	t.Parallel()
	h := newSecureHall(t)
	h.counts(120)
	p := h.joins(h.address, "Bia")
	p.stores("Note 001")
	h.host.stop()
	p.callsUnknownCopy("forbidden")
	h.start()
	p.erases("Note 001") // the page could not learn that this message was deleted
	p.stores("Note 120")
	h.stop(p)
	p.do("reload")
	p.sees(row("Note 120"))
}

func TestPageRetriesOfflineCopyRequestAfterBusyError(t *testing.T) {
	t.Parallel()
	h := newSecureHall(t)
	h.counts(120)
	p := h.opens(h.address, device{})
	p.callsUnknownCopy("busy")
	p.givesName("Bia")
	p.do("holds", "window.refused")
	p.stores("Note 001")
}

func TestThePageStoresNoMessagesOverPlainHTTP(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	p := h.joins(h.address, "Bia")
	h.ana.writes("For members only")
	p.sees(row("For members only"))
	p.do("hide", true) // over HTTPS, this stores the rows at once
	if stored := ask[string](p, "stored"); strings.Contains(stored, "For members only") {
		t.Errorf("the browser has stored %s", stored)
	}
	p.do("holds", `indexedDB.databases().then((all) => all.length === 0)`)
}

func TestAPageWithoutAConnectionHidesExpiredMessages(t *testing.T) {
	t.Parallel()
	h := newSecureHall(t)
	p := h.joins(h.address, "Bia")
	h.ana.writes("Here to stay")
	h.host.command("rooms", "disappear", "lobby", "15s")
	h.ana.writes("Soon gone")
	p.sees(row("Soon gone"))
	p.stores("disappear after")
	p.erases("Soon gone")
	h.stop(p)
	p.sees(noAnswer)
	time.Sleep(15 * time.Second)
	p.do("lacks", row("Soon gone"))
	p.sees(row("Here to stay"))
}

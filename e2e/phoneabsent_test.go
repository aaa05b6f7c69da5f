//go:build e2e

package e2e

import (
	"fmt"
	"strings"
	"testing"

	"tertulia/internal/locale/phrase"
)

func TestThePageWorksQuietlyWithoutAMajority(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	bruno := h.village.laptop(2)
	bruno.up("--join", strings.TrimSpace(h.host.command("invite", "lobby")))
	bruno.joined()
	bia := h.joins(bruno.phoneAddress("lobby").URL, "Bia")
	h.host.kill() // the only voter, which would hand its vote over if it stopped normally
	bruno.attach("Bruno").writes("Who brings the guitar?")

	explanation := wording(phrase.TentativeAbout)
	bia.sees(row("Who brings the guitar?"), explanation)
	bia.acts("Who brings the guitar?", "Reply")
	bia.writes("I can bring mien")
	bia.showsOnce("I can bring mien")
	bia.do("holds", `!document.querySelector(".banner") && document.querySelectorAll(".tail .meta").length === 2`)
	bia.isAccessible("the explanation")
	bia.picture("explanation")
	bia.do("reload")
	bia.sees(row("I can bring mien"))
	bia.do("lacks", explanation)
	bia.acts("I can bring mien")
	bia.sees(openDialog.with(explanation))
	bia.taps(openDialog.with(button("Edit")))
	bia.writes("I can bring mine")
	bia.acts("I can bring mine", "👍")
	bia.sees(row("I can bring mine").with(button("👍 1")))
	bia.acts("I can bring mine", "Pin")
	bia.sees(saying("button", "Pinned message").with(wording("I can bring mine")))
	bia.taps(button("Search"))
	bia.do("fill", named("searchbox", ""), "guitar")
	bia.taps(openDialog.with(saying("button", "Who brings")))
	bia.writes("A mistake")
	bia.showsOnce("A mistake")
	bia.acts("A mistake", "Delete")
	bia.taps(button("Delete for everybody"))
	bia.do("lacks", row("A mistake"))

	bia.starts("Poll", "Question", "Where do we go in summer?")
	bia.do("fill", named("textbox", "Option 1"), "Coast")
	bia.do("fill", named("textbox", "Option 2"), "Hills")
	bia.do("holds", `((s) => {
		s.selectedIndex = s.length - 1;
		return s.dispatchEvent(new Event("change")) && s.selectedOptions[0].text === "30 days";
	})(document.querySelector("form select"))`)
	bia.taps(button("Create"), choice("radio", "Coast"))
	bia.sees(wording("You voted"))
	bia.do("holds", `/Closes: \w+day, \d+ \w+/.test(document.querySelector(".card").textContent) && !document.querySelector("[role=timer]")`)
	bia.picture("poll")
}

func TestAnOlderMessageAboveThePhonesScreenStaysUnread(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	link := strings.TrimSpace(h.host.command("invite", "lobby"))
	bruno, carla := h.village.laptop(2), h.village.laptop(3)
	bruno.up("--join", link)
	carla.up("--join", link)
	bruno.joined()
	carla.joined()
	h.host.kill()
	bruno.kill()
	carla.attach("Carla").writes("The mill is closed")
	carla.kill()

	bruno.up()
	bia := h.joins(bruno.phoneAddress("lobby").URL, "Bia")
	writer := bruno.attach("Bruno")
	for i := range 30 {
		writer.writes(fmt.Sprint("Item ", i))
		bia.sees(row(fmt.Sprint("Item ", i)))
	}
	carla.up()
	bia.do("holds", `document.querySelector(".up .badge")?.textContent === "1"`)
	writer.writes("Item 30")
	bia.sees(row("Item 30"))
	bia.do("holds", `document.querySelector(".up .badge")?.textContent === "1"`) // the visible message is read
	bia.do("holds", `(document.querySelector(".up").click(), true)`)
	bia.sees(row("The mill is closed"))
	bia.do("holds", `!document.querySelector(".badge")`)
}

func TestAMessageThatWasWrittenOfflineLeavesTheBacklogUnread(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	far := h.village.laptop(2)
	bia := far.browser("chromium").joins(h.address, "Bia")
	h.ana.writes("Good morning")
	bia.sees(row("Good morning"))
	far.plug(false)
	bia.sees(saying("heading", "Connecting"))
	bia.writes("I am on the train")
	for i := range 40 {
		h.ana.writes(fmt.Sprint("Item ", i))
	}
	far.plug(true)
	h.ana.hearsFrom("Bia", "I am on the train")
	bia.do("holds", `Number(document.querySelector(".down .badge")?.textContent) > 10`)
}

//go:build e2e

package e2e

import (
	"fmt"
	"strings"
	"testing"
)

var dueBallot = named("dialog", "Voting")

func TestBallotOpensAutomaticallyAndShowsWhetherVoteWasSent(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	far := h.village.laptop(2)
	wall, bia := h.projector(), far.browser("chromium").joins(h.address, "Bia")
	order := func(format string, args ...any) { fmt.Fprintf(h.ana.stdin, format+"\n", args...) }
	opens := func(title, format string) string {
		order(format, title)
		return h.ana.expect(title, 1, func(l line) bool { return l.Event == "message" && strings.Contains(l.Text, title) }).ID
	}
	opens("Members", `{"roll":%q,"voters":["Bia","Caio","Dora"],"quorum":2}`)
	bia.do("fill", composer, "One moment")
	motion := opens("Mend the roof", `{"motion":%q,"wording":"The roof is mended before the winter."}`)
	bia.sees(dock.with(button("Show ballot")))
	wall.sees(wording("The quorum of 2 is not met"))
	wall.picture("wall-quorum")
	bia.do("lacks", dueBallot)
	bia.do("holds", `new MutationObserver(() => {
		const box = document.querySelector(".ballot .option")?.getBoundingClientRect();
		if (box) window.tappedFirst ??= document.elementFromPoint(box.left + 20, box.top + 20);
	}).observe(document.body, { childList: true, subtree: true }), true`)
	bia.taps(button("Send"))
	bia.sees(dueBallot.with(wording("before the winter")))
	bia.do("holds", `window.tappedFirst.matches(".ballot") && !document.querySelector(".guarded")`)
	far.plug(false)
	bia.taps(dueBallot.with(choice("radio", "For")))
	bia.sees(dueBallot.with(wording("Not sent yet")))
	bia.picture("unsent")
	far.plug(true)
	bia.sees(dueBallot.with(wording("Your vote has been sent")))
	bia.picture("counted")
	bia.isAccessible("the ballot")
	order(`{"close":%q}`, motion)
	bia.sees(dueBallot.with(wording("Final result")))
	bia.picture("result")
	opens("Paint the door", `{"motion":%q}`)
	bia.sees(dueBallot.with(wording("Paint the door")))
}

func TestSmallPhoneKeepsCurrentAgendaItemAndBallotVisible(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	bia := h.joins(h.address, "Bia")
	bia.do("resize", 360, 640)
	order := func(format string, args ...any) { fmt.Fprintf(h.ana.stdin, format+"\n", args...) }
	opens := func(title, format string) string {
		order(format, title)
		return h.ana.expect(title, 1, func(l line) bool { return l.Event == "message" && strings.Contains(l.Text, title) }).ID
	}
	roll := opens("Members", `{"roll":%q,"voters":["Bia","Caio","Dora"],"quorum":2}`)
	order(`{"present":%q}`, roll)
	order(`{"proxy":%q,"item":"Dora","holder":"Bia"}`, roll)
	agenda := opens("Annual meeting", `{"agenda":%q,"items":["Apologies","b","c","d","e","f","Roof","h"]}`)
	for range 7 {
		order(`{"begin":%q}`, agenda)
	}
	bia.sees(messageList.with(wording("Now: 7. Roof")), button("Show all 8"))
	bia.do("holds", `document.querySelector(".card .strong").textContent.includes("Roof")`)

	first := opens("Mend the roof", `{"motion":%q,"wording":"The roof of the hall is mended before the winter, and the board asks three firms for an offer."}`)
	bia.taps(dueBallot.with(button("Close")))
	bia.sees(button("Proxy for Dora"))
	bia.picture("proxy")
	inSight := `[...document.querySelectorAll(".ballots button, .card:has(.ballots) .title, .card:has(.ballots) .option")].every((e) => {
		const { left, top, bottom } = e.getBoundingClientRect();
		return [top + 2, bottom - 2].every((y) => e.contains(document.elementFromPoint(left + 20, y)));
	})`
	bia.do("holds", inSight)
	bia.taps(choice("radio", "For"))
	bia.sees(wording("1 ballot left"))
	bia.taps(button("Next: Proxy for Dora"))
	bia.do("holds", `document.querySelector(".ballots [aria-pressed=true]").textContent === "Proxy for Dora"`)
	bia.picture("proxy-voted")
	bia.do("holds", inSight)

	bia.taps(dock.with(button("Show ballot")))
	bia.picture("proxy-sheet")
	order(`{"close":%q}`, first)
	bia.sees(openDialog.with(wording("Final result")))
	opens("Paint the door", `{"motion":%q}`)
	bia.do("holds", `document.querySelector(".sheet .title").textContent === "Paint the door" && !document.querySelector(".sheet .scrolls").scrollTop`)

	bia.taps(openDialog.with(button("Close")))
	bia.sees(dueBallot.with(wording("Paint the door"))) // it has waited for the other dialog
	bia.taps(dueBallot.with(button("Close")))
	opens("Board", `{"election":%q,"seats":2,"candidates":["A","B","C","D","E","F","G","H"]}`)
	bia.taps(dueBallot.with(button("Close")))
	bia.do("holds", `[...document.querySelectorAll(".card.ticking .title")].some((e) => {
		const { left, top } = e.getBoundingClientRect();
		return e.contains(document.elementFromPoint(left + 5, top + 5));
	})`)
}

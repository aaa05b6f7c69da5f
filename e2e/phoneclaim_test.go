//go:build e2e

package e2e

import "testing"

func TestAPersonContinuesInAnotherBrowser(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	first := h.joins(h.address, "Dora")
	first.writes("From the first")

	second := h.opens(h.address, device{})
	second.sees(wording("This code works only on this Wi-Fi"))
	second.givesName("dora")
	second.taps(button("That is me"), button("Back"))
	second.givesName("dora")
	second.taps(button("That is me"))
	second.sees(button("Back"))
	number := ask[string](second, "evaluate", `document.querySelector(".number").textContent`)
	second.do("reload")
	second.sees(saying("status", number))

	first.taps(button("Menu"), button("Confirm another browser"))
	field := named("textbox", "Number that your other browser shows")
	first.do("fill", field, "1234")
	first.taps(button("Confirm"))
	first.sees(saying("alert", "No browser is waiting with this number."))
	first.do("fill", field, number)
	first.taps(button("Confirm"))

	second.sees(row("From the first"), wording("Dora confirmed another browser as their own"))
	second.writes("From the second")
	h.ana.hearsFrom("Dora", "From the second")
	second.do("reload")
	second.acts("From the first", "Edit")
}

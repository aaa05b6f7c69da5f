//go:build e2e

package e2e

import (
	"strings"
	"testing"
)

func TestUserMovesToSecondBrowserByConfirmationNumber(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	first := h.joins(h.address, "Dora")
	first.writes("From the first")

	second := h.opens(h.address, device{})
	second.sees(wording("You can join at this address only on this Wi-Fi"))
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
	first.sees(saying("alert", "No browser is waiting to be confirmed with this number."))
	first.do("fill", field, number)
	first.taps(button("Confirm"))

	second.sees(row("From the first"), wording("You confirmed another browser as your own"))
	second.writes("From the second")
	h.ana.hearsFrom("Dora", "From the second")
	second.do("reload")
	second.acts("From the first", "Edit")
}

// joinsBesideDora joins as "Dora 2", although the page asks whether that is Dora.
func (h *hall) joinsBesideDora() *webPage {
	h.t.Helper()
	p := h.opens(h.address, device{})
	p.givesName("Dora 2")
	p.sees(saying("alert", "Somebody here is called Dora. Is that you?"))
	p.givesName("Dora 2")
	p.sees(composer)
	return p
}

func TestAdminConfirmsReplacementBrowserAndMergesDuplicateUser(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	h.joins(h.address, "Dora").writes("From the lost phone")
	twin := h.joinsBesideDora()

	browser := h.opens(h.address, device{})
	browser.givesName("Dora")
	browser.taps(button("That is me"))
	browser.sees(wording("show this number to an admin"))
	number := ask[string](browser, "evaluate", `document.querySelector(".number").textContent`)
	if listed := h.host.command("members", "claims", "lobby"); !strings.HasPrefix(listed, "Dora ") || strings.Contains(listed, number[:4]+number[5:]) {
		t.Errorf("the administrator sees %q", listed)
	}
	h.host.command("members", "confirm", "lobby", "Dora", number)
	browser.sees(row("From the lost phone"), wording("confirmed that a new browser belongs to Dora"))
	browser.writes("From the new phone")

	h.host.command("members", "merge", "lobby", "Dora 2", "Dora")
	browser.sees(wording("confirmed that Dora 2 is the same person as Dora"))
	twin.sees(wording("confirmed that Dora 2 is the same person as Dora"))
	twin.acts("From the new phone", "Edit")
	twin.do("reload")
	twin.acts("From the lost phone", "Edit")
}

func TestAnAdministratorAnswersClaimsAndMergesOnTheirOwnPage(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	h.joins(h.address, "Dora").writes("From the lost phone")
	h.joinsBesideDora()
	admin := h.opens(h.host.phoneAddress("--mine").URL, device{Desktop: true})
	admin.do("resize", 1280, 800)
	claims := func() *webPage {
		p := h.opens(h.address, device{})
		p.givesName("Dora")
		p.taps(button("That is me"))
		p.sees(button("Back"))
		admin.sees(wording("A new browser asks to continue as Dora."))
		return p
	}
	stranger := claims()
	admin.taps(button("Refuse"))
	stranger.sees(saying("alert", "has refused this request"))

	browser := claims()
	admin.taps(button("Confirm…"))
	admin.do("fill", named("textbox", "Number that the browser shows"), ask[string](browser, "evaluate", `document.querySelector(".number").textContent`))
	admin.taps(openDialog.with(button("Confirm")))
	browser.sees(row("From the lost phone"))

	line := func(text string) part { return openDialog.with(part{{Role: "button", Begins: text}}) }
	admin.taps(button("Menu"), line("Members"), line("Dora 2"), line("Same person as"), choice("radio", "Dora"), openDialog.with(button("Merge")))
	browser.sees(wording("Ana confirmed that Dora 2 is the same person as Dora"))
}

func TestPermanentCodeNeverExpiresAndBareURLLinksBackToRoom(t *testing.T) {
	s := newStudy(t)
	dora := s.hall.joins(s.hall.address, "Dora")
	s.taps(button("Menu"), item("Invite phones"), button("Make this code permanent"))
	s.sees(wording("Never expires"))
	if listed := s.host.command("phones", "list", "--json"); strings.Contains(listed, `"expires"`) || !strings.Contains(listed, "Dora") {
		t.Errorf("the codes are %s", listed)
	}
	if kept := s.host.phoneAddress("lobby", "--keep"); kept.URL != s.hall.address {
		t.Errorf("%s is kept instead of %s", kept.URL, s.hall.address)
	}
	bare, _, _ := strings.Cut(s.hall.address, "#")
	dora.do("open", bare)
	dora.taps(named("link", "Return to lobby"))
	dora.sees(row("Rehearsal is on Thursday"))
}

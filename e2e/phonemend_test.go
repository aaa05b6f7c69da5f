//go:build e2e

package e2e

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

// movesAfter sets how long the page stays at its address while it writes through another member.
func (p *webPage) movesAfter(d time.Duration) {
	p.t.Helper()
	p.do("evaluate", fmt.Sprintf(`localStorage.setItem("tertulia/moveMs", %d)`, d.Milliseconds()))
}

func TestPhoneFailsOverToAnotherMemberUntilItsCodeIsRevoked(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	second := h.village.laptop(2)
	second.up()
	second.joins(h.host.command("invite"), "joined")
	bruno := second.attach("Bruno")
	code, other := h.host.phoneAddress("lobby").ID, second.phoneAddress("lobby").URL
	origin, _, _ := strings.Cut(other, "/#")
	says := func(p *webPage, name, text string) {
		t.Helper()
		p.writes(text)
		bruno.hearsFrom(name, text)
	}

	// Caio's browser is another person at Bruno's address. Dora's stays where it is.
	bia, caio, dora := h.joins(h.address, "Bia"), h.joins(other, "Eva"), h.joins(h.address, "Dora")
	says(caio, "Eva", "Eva before")
	caio.mayAsk(h.address)
	caio.do("open", h.address)
	caio.givesName("Caio")
	says(caio, "Caio", "Caio before")
	says(bia, "Bia", "Bia before")
	for p, d := range map[*webPage]time.Duration{bia: 100 * time.Millisecond, caio: 100 * time.Millisecond, dora: time.Hour} {
		p.mayAsk(other)
		p.movesAfter(d)
		p.do("holds", `Object.entries(localStorage).some(([key, value]) => key.endsWith("/others") && value.includes("http"))`)
	}
	h.host.kill()
	for name, p := range map[string]*webPage{"Bia": bia, "Caio": caio} {
		p.do("holds", fmt.Sprintf(`location.origin === %q && /^#\w{32}$/.test(location.hash)`, origin))
		p.do("reload")
		says(p, name, name+" after")
		p.showsOnce(name+" before", name+" after")
	}
	for name, p := range map[string]*webPage{"Bia": bia, "Eva": caio} {
		p.do("close")
		p.do("open", other)
		says(p, name, name+" scanned")
	}
	second.oneAuthor("Bia before", "Bia after", "Bia scanned")
	second.oneAuthor("Caio before", "Caio after")
	second.oneAuthor("Eva before", "Eva scanned")

	says(dora, "Dora", "Through Bruno")
	h.host.up()
	h.host.command("phones", "revoke", code) // closes the port
	dora.sees(saying("status", "This address is not valid any more."))
	dora.do("lacks", composer)
}

func TestPhoneOnFallbackMemberMovesThereWhenOriginalHostStopsAgain(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	_, other := h.admitsBruno()
	origin, _, _ := strings.Cut(other, "/#")
	const knowsOther = `Object.entries(localStorage).some(([key, value]) => key.endsWith("/others") && value.includes(%s))`

	p := h.joins(h.address, "Bia")
	p.mayAsk(other)
	p.movesAfter(100 * time.Millisecond)
	p.do("holds", fmt.Sprintf(knowsOther, `"http"`))
	p.taps(button("Menu")) // the page stays at its address while a dialog is open
	h.host.kill()
	p.sees(openDialog.with(wording("You are Bia. You write through the computer of Bruno.")))
	h.host.up()
	p.do("holds", fmt.Sprintf(knowsOther, `location.origin) && !value.includes("offline"`))
	p.do("evaluate", `{ const all = AbortController.prototype, { abort } = all; all.abort = function () { window.probed = true; abort.call(this) } }`)
	p.do("press", "Escape")
	p.do("holds", "window.probed") // a probe aborts its request once it has the answer
	h.host.kill()
	p.do("holds", fmt.Sprintf(`location.origin === %q`, origin))
}

func TestPhoneFindsAMemberThatReturnsAfterItsHostHasGone(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	second, other := h.admitsBruno()
	const knows = `Object.entries(localStorage).some(([key, value]) => key.endsWith("/others") && value.includes(%q))`

	p := h.joins(h.address, "Bia")
	p.mayAsk(other)
	p.do("holds", fmt.Sprintf(knows, "http"))
	second.kill()
	p.do("holds", fmt.Sprintf(knows, "offline"))
	h.host.attach("Ana").writes("Only Ana has this")
	p.showsOnce("Only Ana has this")
	h.host.kill()
	second.up()
	bruno := second.attach("Bruno")
	p.writes("Is anybody there?")
	bruno.hearsFrom("Bia", "Is anybody there?")
	isBehind := saying("status", "The computer of Bruno does not have all recent messages yet.")
	p.sees(isBehind)
	h.host.up()
	p.showsOnce("Only Ana has this")
	p.do("lacks", isBehind)
}

func TestDisappearingMessageThatWasWrittenBeforeARenameWaitsWithANotice(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	second := h.village.laptop(2)
	second.up()
	second.joins(h.host.command("invite"), "joined")
	h.host.command("rooms", "disappear", "lobby", "1d")
	bruno := second.attach("Bruno")
	other := second.phoneAddress("lobby").URL
	p := h.joins(h.address, "Bia")
	p.mayAsk(other)
	p.writes("Hello")
	bruno.hearsFrom("Bia", "Hello")
	p.do("holds", `Object.entries(localStorage).some(([key, value]) => key.endsWith("/others") && value.includes("http"))`)
	second.kill()
	p.writes("Only Ana has this")
	h.ana.hearsFrom("Bia", "Only Ana has this")
	p.taps(button("Menu"), button("Change your name"))
	p.do("fill", nameField, "Beatriz")
	p.taps(button("Save"))
	p.sees(wording("You are now called Beatriz"))
	h.host.kill()

	second.up()
	isBehind := saying("status", "The computer of Bruno does not have all recent messages yet.")
	p.sees(isBehind)
	h.host.up()
	p.showsOnce("Hello", "Only Ana has this")
	p.do("lacks", isBehind)
}

func TestEditsAndDeletionsStayOnThePageAtAMemberThatHasMissedThem(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	second := h.village.laptop(2)
	second.up()
	second.joins(h.host.command("invite"), "joined")
	bruno := second.attach("Bruno")
	other := second.phoneAddress("lobby").URL
	p := h.joins(h.address, "Bia")
	p.mayAsk(other)
	id := h.ana.writes("My PIN is 4711")
	bruno.hearsFrom("Ana", "My PIN is 4711")
	meeting := h.ana.writes("We meet at 6")
	h.ana.order(map[string]string{"edit": meeting, "text": "We meet at 7"})
	h.ana.writes("See you")
	bruno.hearsFrom("Ana", "See you")
	p.showsOnce("My PIN is 4711", "We meet at 7")
	p.do("holds", `Object.entries(localStorage).some(([key, value]) => key.endsWith("/others") && value.includes("http"))`)
	second.kill()
	h.ana.order(map[string]string{"delete": id})
	h.ana.order(map[string]string{"edit": meeting, "text": "We meet at 8"})
	p.do("lacks", row("My PIN is 4711"))
	p.showsOnce("We meet at 8")
	h.host.kill()

	second.up()
	second.attach("Bruno").writes("I am back")
	p.showsOnce("We meet at 8", "I am back")
	p.do("lacks", row("My PIN is 4711"))

	h.host.up()
	h.host.attach("Ana").order(map[string]string{"edit": meeting, "text": "We meet at 9"})
	p.showsOnce("We meet at 9")
}

func TestPhoneUsesItsEarlierCodeAtAMemberThatHasMissedTheNewOne(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	second, other := h.admitsBruno()
	p := h.joins(h.address, "Bia")
	p.mayAsk(other)
	p.do("holds", `Object.entries(localStorage).some(([key, value]) => key.endsWith("/others") && value.includes("http"))`)
	second.kill()
	p.do("close")
	p.do("open", h.host.phoneAddress("lobby", "--expires", "30d").URL)
	p.writes("With the new code")
	p.showsOnce("With the new code")
	h.host.kill()

	second.up()
	bruno := second.attach("Bruno")
	p.writes("With the old code")
	bruno.hearsFrom("Bia", "With the old code")
}

func TestPhoneHoldsBackMessagesAtAMemberThatHasMissedARemoval(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	second, third := h.village.laptop(2), h.village.laptop(3)
	for name, l := range map[string]*laptop{"Bruno": second, "Celia": third} {
		l.up()
		l.joins(h.host.command("invite"), "joined")
		l.attach(name).writes("I am " + name)
	}
	other := second.phoneAddress("lobby").URL
	p := h.joins(h.address, "Bia")
	p.mayAsk(other)
	p.showsOnce("I am Celia")
	p.do("holds", `Object.entries(localStorage).some(([key, value]) => key.endsWith("/others") && value.includes("http"))`)
	second.kill()
	third.kill()
	h.host.command("members", "remove", "lobby", "Celia")
	p.do("holds", `Object.entries(localStorage).some(([key, value]) => key.endsWith("/removals") && value !== "{}")`)
	h.host.kill()
	second.up()
	bruno := second.attach("Bruno")

	isUnaware := saying("status", "The computer of Bruno has not learnt yet that a member was removed.")
	p.sees(isUnaware)
	p.writes("The money is in the tea tin")
	p.starts("Poll", "Question", "Do we move the tea tin?")
	p.do("fill", named("textbox", "Option 1"), "Yes")
	p.do("fill", named("textbox", "Option 2"), "No")
	p.taps(button("Create"))
	bruno.writes("Anybody there?")
	p.sees(row("Anybody there?"))
	if history := second.command("history", "lobby", "--tentative"); strings.Contains(history, "tea tin") {
		t.Errorf("the member that has missed the removal has the message:\n%s", history)
	}
	h.host.up()
	bruno.hearsFrom("Bia", "The money is in the tea tin")
	p.sees(choice("radio", "Yes"))
	p.do("lacks", isUnaware)
}

func TestQueuedVoteReplyAndChangesWaitAtAMemberThatLacksTheirMessages(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	second, other := h.admitsBruno()
	p := h.joins(h.address, "Bia")
	p.mayAsk(other)
	p.do("holds", `Object.entries(localStorage).some(([key, value]) => key.endsWith("/others") && value.includes("http"))`)
	second.kill()
	h.ana.order(map[string]any{"poll": "Where do we sing?", "options": []string{"Hall", "Park"}})
	p.sees(choice("radio", "Park"))
	h.ana.writes("Who has the key?")
	p.writes("The code is 4711")
	h.ana.hearsFrom("Bia", "The code is 4711")
	p.showsOnce("Who has the key?", "The code is 4711")
	h.host.kill()
	p.taps(choice("radio", "Park"))
	p.sees(wording("Not sent yet"))
	p.acts("Who has the key?", "Reply")
	p.writes("I have it")
	p.acts("The code is 4711", "Delete")
	p.taps(button("Delete for everybody"))

	second.up()
	bruno := second.attach("Bruno")
	p.writes("Anybody there?")
	bruno.hearsFrom("Bia", "Anybody there?")
	h.host.up()
	eventually(t, "the vote is counted", func() bool { return strings.Contains(second.command("cards"), "1 vote") })
	bruno.hearsFrom("Bia", "I have it")
	eventually(t, "the deletion is stored", func() bool { return !strings.Contains(second.command("history", "--tentative"), "4711") })
}

func TestPhoneDoesNotCallAnAcceptedVoteLateWhenAnotherMemberRefusesItsCopy(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	second := h.village.laptop(2)
	second.up("--priority", "-1")
	second.joins(h.host.command("invite"), "joined")
	bruno := second.attach("Bruno")
	other := second.phoneAddress("lobby").URL
	p := h.joins(h.address, "Bia")
	p.mayAsk(other)
	p.do("holds", `Object.entries(localStorage).some(([key, value]) => key.endsWith("/others") && value.includes("http"))`)
	bruno.order(map[string]any{"poll": "Where do we sing?", "options": []string{"Hall", "Park"}})
	poll := bruno.expect("the poll", 1, event("poll")).ID
	p.sees(choice("radio", "Park"))

	second.plug(false)
	p.taps(choice("radio", "Park"))
	eventually(t, "the vote is counted", func() bool { return strings.Contains(h.host.command("cards"), "1 vote") })
	bruno.order(map[string]string{"close": poll})
	eventually(t, "the poll is closed", func() bool { return strings.Contains(second.command("cards"), "Provisional") })
	h.host.kill()
	second.plug(true)
	p.writes("Anybody there?") // the page resends the vote first
	bruno.hearsFrom("Bia", "Anybody there?")
	if text := ask[string](p, "evaluate", `document.body.textContent`); strings.Contains(text, "too late") {
		t.Errorf("the page says: %s", text)
	}
}

func TestPhoneResendsAMessageThatWasReadOnlyAtItsLostHost(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	second, other := h.admitsBruno("--priority", "-1") // the vote stays with the first node, so the message stays tentative

	bia, caio := h.joins(other, "Bia"), h.joins(other, "Caio")
	bia.mayAsk(h.address)
	bia.do("holds", `Object.entries(localStorage).some(([key, value]) => key.endsWith("/others") && value.includes("http"))`)
	caio.mayAsk(h.address)
	h.host.kill()
	bia.writes("My train arrives at 11")
	caio.showsOnce("My train arrives at 11")
	bia.sees(row("My train arrives at 11").with(named("img", "Read")))
	second.kill()
	h.host.up()
	h.host.attach("Ana").hearsFrom("Bia", "My train arrives at 11")
}

func TestPhoneDoesNotResendAnAnswerToAMemberThatLacksTheQuestion(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	second := h.village.laptop(2)
	second.up("--priority", "-1") // the vote stays with the first node, so the messages stay tentative
	second.joins(h.host.command("invite"), "joined")
	bruno := second.attach("Bruno")
	bia := h.joins(second.phoneAddress("lobby").URL, "Bia")
	bia.mayAsk(h.address)
	bia.do("holds", `Object.entries(localStorage).some(([key, value]) => key.endsWith("/others") && value.includes("http"))`)
	h.host.kill()
	bia.writes("Come at six")
	bruno.hearsFrom("Bia", "Come at six")
	bruno.writes("Can we do seven?")
	bia.showsOnce("Can we do seven?")
	bia.writes("Seven is fine")
	bruno.hearsFrom("Bia", "Seven is fine")

	second.kill()
	h.host.up()
	ana := h.host.attach("Ana")
	ana.hearsFrom("Bia", "Come at six")
	bia.writes("Anybody there?")
	ana.hearsFrom("Bia", "Anybody there?")
	second.up()
	var history string
	eventually(t, "the question and the answer are final", func() bool {
		history = h.host.command("history")
		return strings.Contains(history, "Can we do seven?") && strings.Contains(history, "Seven is fine")
	})
	if strings.Index(history, "Seven is fine") < strings.Index(history, "Can we do seven?") {
		t.Errorf("the answer is above its question:\n%s", history)
	}
}

func TestPhoneResendsATextThatFollowsAMessageOfARemovedMember(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	second := h.village.laptop(2)
	second.up("--priority", "-1") // the vote stays with the first node, so the messages stay tentative
	second.joins(h.host.command("invite"), "joined")
	bruno := second.attach("Bruno")
	other := second.phoneAddress("lobby").URL
	bia := h.joins(h.address, "Bia")
	bia.mayAsk(other)
	bia.do("holds", `Object.entries(localStorage).some(([key, value]) => key.endsWith("/others") && value.includes("http"))`)
	h.host.kill()
	bruno.writes("Who needs wax?")
	bia.showsOnce("Who needs wax?")
	bia.writes("My order goes out on Monday")
	bruno.hearsFrom("Bia", "My order goes out on Monday")

	second.kill()
	h.host.up()
	ana := h.host.attach("Ana")
	bia.writes("Anybody there?")
	ana.hearsFrom("Bia", "Anybody there?")
	h.host.command("members", "remove", "lobby", "Bruno")
	ana.hearsFrom("Bia", "My order goes out on Monday")
}

func TestPhoneSendsAnewWhatOnlyARemovedMemberHasAndLeavesItsAddress(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	second := h.village.laptop(2)
	second.up("--priority", "-1") // the vote stays with the first node
	second.joins(h.host.command("invite"), "joined")
	bruno := second.attach("Bruno")
	other := second.phoneAddress("lobby").URL
	isAt := func(address string) string {
		origin, _, _ := strings.Cut(address, "/#")
		return fmt.Sprintf(`location.origin === %q && /^#\w{32}$/.test(location.hash)`, origin)
	}
	bia := h.joins(h.address, "Bia")
	bia.mayAsk(other)
	bia.do("holds", `Object.entries(localStorage).some(([key, value]) => key.endsWith("/others") && value.includes("http"))`)
	bia.movesAfter(100 * time.Millisecond)
	h.host.kill()
	bia.do("holds", isAt(other))
	bia.movesAfter(100 * time.Millisecond)

	bruno.writes("Who needs wax?")
	bia.acts("Who needs wax?", "Reply")
	bia.writes("I need two pounds")
	bruno.hearsFrom("Bia", "I need two pounds")
	bia.writes("Come at 3")
	bruno.hearsFrom("Bia", "Come at 3")
	bia.acts("Come at 3", "Edit")
	bia.writes("Come at 8")
	bia.sendsFile("Camera", sunset(t), "The lake")
	bruno.hearsFrom("Bia", "The lake")
	bia.showsOnce("Come at 8", "The lake")

	second.kill()
	h.host.up()
	ana := h.host.attach("Ana")
	bia.writes("Anybody there?")
	ana.hearsFrom("Bia", "Anybody there?")
	h.host.command("members", "remove", "lobby", "Bruno")
	eventually(t, "the reply, the edited text and the photo are there once", func() bool {
		history := h.host.command("history", "--tentative")
		isOnce := func(text string) bool { return strings.Count(history, text) == 1 }
		return isOnce("I need two pounds") && isOnce("Come at 8") && isOnce("The lake")
	})
	bia.do("holds", isAt(h.address))
	bia.showsOnce("I need two pounds", "Come at 8", "The lake")
}

func TestPhoneUsersEditsAndDeletionsSurviveAResendToAnotherMember(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	second := h.village.laptop(2)
	second.up("--priority", "-1") // the vote stays with the first node, so the messages stay tentative
	second.joins(h.host.command("invite"), "joined")
	bruno := second.attach("Bruno")
	bia := h.joins(second.phoneAddress("lobby").URL, "Bia")
	bia.mayAsk(h.address)
	bia.do("holds", `Object.entries(localStorage).some(([key, value]) => key.endsWith("/others") && value.includes("http"))`)
	h.host.kill()
	bia.writes("Come at 3")
	bruno.hearsFrom("Bia", "Come at 3")
	bia.acts("Come at 3", "Edit")
	bia.writes("Come at 8")
	bia.sendsFile("Camera", sunset(t), "The lake")
	bruno.hearsFrom("Bia", "The lake")
	bia.writes("The code is 4711")
	bruno.hearsFrom("Bia", "The code is 4711")

	second.kill()
	h.host.up()
	h.host.attach("Ana").hearsFrom("Bia", "The code is 4711")
	if history := h.host.command("history", "--tentative"); strings.Contains(history, "Come at 3") {
		t.Errorf("the page has resent a text that was edited since:\n%s", history)
	}
	bia.acts("The code is 4711", "Delete")
	bia.taps(button("Delete for everybody"))
	eventually(t, "the deletion is stored", func() bool { return !strings.Contains(h.host.command("history", "--tentative"), "4711") })

	h.host.kill()
	second.up()
	second.attach("Bruno").writes("I am back")
	bia.showsOnce("Come at 8", "I am back")
	bia.do("lacks", row("The code is 4711"))
	h.host.up()
	eventually(t, "both copies are deleted", func() bool { return !strings.Contains(second.command("history", "--tentative"), "4711") })
	if history := second.command("history", "--tentative"); strings.Count(history, "The lake") != 1 {
		t.Errorf("the photo is not there exactly once:\n%s", history)
	}
}

func TestPhoneChangesTheOtherCopyOfAResentMessageToo(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	second, other := h.admitsBruno("--priority", "-1") // the vote stays with the first node, so the messages stay tentative
	bia, caio := h.joins(other, "Bia"), h.joins(other, "Caio")
	for _, p := range []*webPage{bia, caio} {
		p.mayAsk(h.address)
		p.do("holds", `Object.entries(localStorage).some(([key, value]) => key.endsWith("/others") && value.includes("http"))`)
	}
	h.host.kill()
	bia.writes("The code is 4711")
	bia.writes("Come at 3")
	caio.showsOnce("The code is 4711", "Come at 3")

	second.kill()
	h.host.up()
	h.host.attach("Ana").writes("Ana is back")
	for _, p := range []*webPage{bia, caio} {
		p.showsOnce("Ana is back")
		p.sees(row("Come at 3"))
	}
	bia.acts("The code is 4711", "Delete")
	bia.taps(button("Delete for everybody"))
	bia.acts("Come at 3", "Edit")
	bia.writes("Come at 8")
	caio.showsOnce("Come at 8")

	h.host.kill()
	bia.do("close") // until she returns, only Caio's page knows of the changes
	second.up()
	second.attach("Bruno").writes("Bruno is back")
	caio.showsOnce("Come at 8", "Bruno is back")
	caio.do("lacks", row("The code is 4711"))
	bia.do("open", other)
	eventually(t, "the first copies are changed", func() bool {
		history := second.command("history", "--tentative")
		return !strings.Contains(history, "4711") && strings.Contains(history, "Come at 8")
	})
	h.host.up()
	caio.showsOnce("Come at 8", "Ana is back")
	caio.do("lacks", saying("status", "The computer of Bruno does not have all recent messages yet."))
}

func TestAPhoneReturnsToItsOwnMemberWhenTheOtherStopsServing(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	second := h.village.laptop(2)
	second.up()
	second.joins(h.host.command("invite"), "joined")
	bruno, other := second.attach("Bruno"), second.phoneAddress("lobby")
	origin, _, _ := strings.Cut(other.URL, "/#")

	// Bia's page moves to Bruno's address, and Dora's stays at Ana's.
	pages := map[string]*webPage{"Bia": h.joins(h.address, "Bia"), "Dora": h.joins(h.address, "Dora")}
	pages["Bia"].movesAfter(100 * time.Millisecond)
	pages["Dora"].movesAfter(time.Hour)
	for _, p := range pages {
		p.mayAsk(other.URL)
		p.do("holds", `Object.entries(localStorage).some(([key, value]) => key.endsWith("/others") && value.includes("http"))`)
	}
	h.host.kill()
	pages["Bia"].do("holds", fmt.Sprintf(`location.origin === %q && /^#\w{32}$/.test(location.hash)`, origin))
	for name, p := range pages {
		p.writes(name + " before")
		bruno.hearsFrom(name, name+" before")
	}
	second.command("phones", "revoke", other.ID)
	for name, p := range pages {
		p.sees(noAnswer)
		p.writes(name + " after")
	}
	h.host.up()
	for name, p := range pages {
		p.showsOnce(name+" before", name+" after")
		h.host.has("lobby", name+" before")
		h.host.oneAuthor(name+" before", name+" after")
	}
}

func TestPhoneKeepsPendingMessagesInViewAndCanForgetItsIdentity(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	p := h.joins(h.address, "Bia")
	p.do("holds", `document.activeElement.localName === "textarea"`)
	p.writes("At the door")
	p.showsOnce("At the door")
	p.do("close")
	h.host.say("Caio", "@Bia, unread", 130)
	p.do("open", h.address)
	p.sees(button("Go to the message for you"))

	h.laptop.plug(false)
	p.sees(saying("heading", "Connecting"))
	p.writes("From the cellar")
	p.do("seesInView", row("From the cellar").with(named("img", "Waiting to be sent")))
	p.sendsFile("Camera", sunset(t), "No view")
	p.do("seesInView", row("No view").with(named("img", "Waiting to be sent")))
	h.laptop.plug(true)
	p.showsOnce("From the cellar", "No view", "unread 129")
	p.taps(buttonFrom("Newest messages")) // the page has returned to the unread messages
	p.do("seesInView", row("No view").with(wording("No view")))
	if fit := ask[string](p, "evaluate", `getComputedStyle(document.querySelector("img[alt='sunset.jpg']")).objectFit`); fit != "cover" {
		t.Errorf("the photo is drawn with object-fit: %s", fit)
	}

	// A text overtakes a file, whose bytes are held back here.
	p.do("evaluate", `{
		const read = Blob.prototype.arrayBuffer, held = new Promise((go) => (window.release = go));
		Blob.prototype.arrayBuffer = function () { return held.then(() => read.call(this)); };
	}`)
	p.sendsFile("Files", fileWith(t, "slow.txt", []byte("slow")), "Slow file")
	p.sees(row("Slow file"))
	p.writes("Quick text")
	h.ana.hearsFrom("Bia", "Quick text")
	p.do("evaluate", "release()")
	h.ana.hearsFrom("Bia", "Slow file")
	p.do("holds", `getComputedStyle(document.querySelector(".file small")).whiteSpace === "normal"`) // a long status wraps

	p.taps(button("Menu"), button("Forget me"), openDialog.with(button("Forget me")))
	p.sees(nameField)
	p.do("holds", `!Object.keys(localStorage).some((key) => /\/(seed|name|read|out\/.*)$/.test(key))`)
	p.do("reload")
	p.givesName("Dora")
	p.writes("My turn")
	h.ana.hearsFrom("Dora", "My turn")

	// A name that is taken stays in its field.
	eva := h.opens(h.address, device{})
	isRefused := func() {
		t.Helper()
		eva.sees(saying("alert", "Somebody here is already called Dora."))
		if name := ask[string](eva, "value", nameField); name != "Dora" {
			t.Errorf("the field has %q", name)
		}
	}
	eva.givesName("Dora")
	isRefused()
	eva.givesName("Eva")
	eva.sees(row("My turn"))
	eva.taps(button("Menu"), button("Change your name"))
	eva.do("fill", nameField, "Dora")
	eva.taps(button("Save"))
	isRefused()
	eva.taps(button("Close"))

	// A screen reader hears what tells two people of one name apart.
	eva.do("evaluate", `{
		const live = document.querySelector("[aria-live]");
		window.heard = "";
		new MutationObserver(() => (heard += live.textContent)).observe(live, { childList: true, subtree: true, characterData: true });
	}`)
	h.host.say("Dora", "Another Dora", 1)
	eva.sees(row("Another Dora"))
	p.writes("Namesake")
	eva.do("holds", `/Dora [^:]+: Namesake/.test(heard)`)
}

func TestThePageShowsJumpToMentionButtonUntilMentionIsSeen(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	p := h.joins(h.address, "Bia")
	p.writes("Back soon")
	p.showsOnce("Back soon")
	p.do("close")
	h.host.say("Caio", "before", 30)
	h.ana.writes("@Bia, look")
	h.host.say("Caio", "after", 30)
	p.do("open", h.address)
	p.taps(part{{Role: "button", Begins: "Newest messages"}})
	p.do("seesInView", row("after 29"))
	p.do("holds", `document.title === "lobby"`)
	p.taps(button("Go to the message for you"))
	p.do("seesInView", row("Bia, look"))
	p.do("holds", `!document.querySelector(".at")`)
}

// admitsBruno starts a second member with the given flags, and returns its computer and its address for phones.
func (h *hall) admitsBruno(flags ...string) (second *laptop, address string) {
	second = h.village.laptop(2)
	second.up(flags...)
	second.joins(h.host.command("invite"), "joined")
	second.attach("Bruno")
	return second, second.phoneAddress("lobby").URL
}

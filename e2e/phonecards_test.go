//go:build e2e

package e2e

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"tertulia/chat"
)

var dock = named("region", "Meeting")

func choice(role, text string) part { return part{{Role: role, Begins: text}} }

// projector shows the lobby on a wall.
func (h *hall) projector() *webPage {
	h.t.Helper()
	wall := h.opens(h.host.phoneAddress("lobby", "--projector").URL, device{Desktop: true})
	wall.do("resize", 1280, 720)
	wall.sees(wording("Scan to join"))
	wall.do("holds", fmt.Sprintf(`document.querySelector("code").textContent.replace(/[-\n]/g, "") === %q`, h.address))
	wall.do("holds", `/#\n(\w{4}-){4}\n/.test(document.querySelector("code").textContent)`)
	return wall
}

// starts opens the form of a card, and gives the card a title.
func (p *webPage) starts(kind, field, title string) {
	p.t.Helper()
	p.taps(button("Polls and meetings"), button(kind))
	p.do("fill", named("textbox", field), title)
}

func (p *webPage) picture(name string) {
	p.t.Helper()
	p.do("shot", filepath.Join(p.t.ArtifactDir(), name+".png"))
}

func TestAPhoneThatReturnsAfterTheCloseIsToldThatItsVoteIsLate(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	wall := h.projector()
	chair := h.joins(h.address, "Caio")
	chair.starts("Poll", "Question", "Lunch?")
	chair.do("fill", named("textbox", "Option 1"), "Soup")
	chair.do("fill", named("textbox", "Option 2"), "<b>Salad</b>")
	chair.isAccessible("the form of a poll")
	chair.picture("form")
	chair.taps(button("Create"))

	far := h.village.laptop(2)
	bia := far.browser("chromium").joins(h.address, "Bia")
	bia.taps(dock.with(button("Show ballot")), named("dialog", "Poll").with(choice("radio", "Soup")))
	wall.sees(wording("1 vote"))
	bia.taps(button("Close"), button("Menu"), button("Change your name"))
	bia.do("fill", nameField, "Beatriz")
	bia.taps(button("Save"))
	chair.sees(row("Lunch?").with(wording("Beatriz")))
	far.plug(false)
	bia.taps(choice("radio", "<b>Salad</b>"))
	bia.do("holds", `document.querySelector('[aria-checked="true"]').textContent.includes("Salad")`)
	chair.taps(button("Close the vote"), openDialog.with(button("Close the vote")))
	wall.sees(wording("Final result · 1 vote"), wording("Soup 1 100%"))
	far.plug(true)
	bia.sees(row("Final result").with(saying("status", "does not count")))
	bia.do("holds", `document.querySelector('[aria-checked="true"]').textContent.includes("Soup")`)
	bia.isAccessible("a closed poll")
	bia.picture("late")
	notice := saying("alert", "Lunch?")
	bia.sees(notice.with(wording("arrived too late")))

	saved := filepath.Join(t.TempDir(), "result")
	bia.taps(button("More: Lunch?"))
	if name := ask[string](bia, "download", button("Save as CSV"), saved); !strings.HasSuffix(name, ".csv") || !strings.Contains(string(contents(t, saved)), "Soup") {
		t.Errorf("%s has %q", name, contents(t, saved))
	}
	bia.sees(notice.with(button("Close")))
	fmt.Fprintln(h.ana.stdin, `{"decision":"Shall we buy a pump?","voters":["Beatriz"]}`)
	bia.do("holds", `!document.querySelector(".missed")`)
}

func TestPhoneSubmitsVoteOnEachCheckboxTapAndPollShowsCountdown(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	far := h.village.laptop(2)
	wall, p := h.projector(), far.browser("chromium").joins(h.address, "Caio")
	p.starts("Poll", "Question", "Lunch?")
	p.do("fill", named("textbox", "Option 1"), "Soup")
	p.do("fill", named("textbox", "Option 2"), "Salad")
	p.do("holds", `((s) => { s.value = "300"; return s.dispatchEvent(new Event("change")) })(document.querySelector("form select"))`)
	p.taps(named("checkbox", "Several answers"), button("Create"))
	p.sees(choice("checkbox", "Soup"), dock.with(saying("timer", "4:")))
	const places = `[...document.querySelectorAll(".option")].map((o) => Math.round(o.getBoundingClientRect().top)).join()`
	p.do("holds", `window.places = `+places+`, !document.querySelector(".card .primary")`)
	p.do("holds", `[0, 1, 0].every((i) => !document.querySelectorAll(".option")[i].click())`)
	wall.sees(saying("timer", "4:"), wording("Soup 0 0%"), wording("Salad 1 100%"))
	p.sees(wording("You voted"))
	p.do("holds", `document.querySelector(".option").focus(), true`)
	p.do("press", "ArrowDown")
	p.do("holds", `document.activeElement.textContent.includes("Salad")`)
	p.do("holds", `!document.querySelector(".dock .primary") && window.places === `+places)
	far.plug(false)
	p.taps(choice("checkbox", "Salad"), choice("checkbox", "Soup"))
	p.sees(wording("Not sent yet"))
	far.plug(true)
	wall.sees(wording("Soup 1 100%"), wording("Salad 0 0%"))
}

func TestPhonesHoldAMeetingThatTheProjectorShows(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	wall := h.projector()
	h.host.command("rooms", "rename", "lobby", "Garden club")
	wall.picture("wall-idle")
	chair, bia := h.joins(h.address, "Caio"), h.joins(h.address, "Bia")

	chair.starts("Questions", "Title", "Questions to the board")
	chair.taps(button("Create"))
	for _, question := range []string{"Who waters in August?", "What will the pond cost?"} {
		bia.taps(dock.with(button("Ask a question")))
		bia.do("fill", named("textbox", "Question"), question)
		bia.taps(openDialog.with(button("Send")))
	}
	// A long label takes two lines in the bar.
	bia.do("holds", `((label) => {
		const text = label.firstChild, was = text.data;
		text.data = "Chamar Maria Aparecida";
		const fits = label.scrollWidth <= label.clientWidth && label.scrollHeight <= label.clientHeight + 2;
		text.data = was;
		return fits;
	})(document.querySelector(".dock .button span"))`)
	chair.taps(choice("button", "Upvote: What will"))
	chair.starts("List of speakers", "Title", "Debate")
	chair.taps(button("Create"))
	wall.sees(wording("No hand is up"))
	wall.do("holds", `document.querySelector(".vacant").offsetHeight < innerHeight / 6`)
	wall.picture("wall-empty")
	bia.taps(dock.with(button("Raise hand")))
	chair.sees(dock.with(button("Call Bia"))) // the raised hand moves the buttons of the card
	chair.taps(button("More: Debate"), button("Speaking time"), button("2 minutes"), dock.with(button("Call Bia")), button("Raise hand"))
	bia.sees(saying("alert", "It is your turn"))
	wall.sees(saying("timer", ":"), wording("1. Caio"))

	chair.starts("Decision", "Proposal", "Shall we dig a pond this spring?")
	chair.taps(named("checkbox", "Who may vote: Everybody"), named("checkbox", "Bia"), named("checkbox", "Caio"))
	chair.isAccessible("the form of a decision")
	chair.taps(button("Create"), choice("radio", "For"))
	bia.sees(dock.with(button("Show ballot")), dock.with(wording("It is your turn")), dock.with(saying("timer", ":")))
	bia.picture("floor")
	for _, size := range [][2]int{{600, 360}, {360, 640}} {
		bia.do("resize", size[0], size[1])
		bia.do("holds", `[...document.querySelectorAll(".current, .dock, .turn")].reduce((sum, bar) => sum + bar.offsetHeight, 0) <= innerHeight / 4`)
	}
	bia.taps(choice("radio", "For"))
	chair.sees(row("2 of 2 have voted"))
	wall.sees(wording("Votes that no administrator opened"), wording("Caio: Shall we dig a pond"))
	bia.taps(dock.with(choice("button", "Debate")))
	bia.isAccessible("the open cards")
	bia.picture("sheet")
	bia.taps(button("Close"))
	chair.taps(button("Close the vote"), openDialog.with(button("Close the vote")))
	bia.sees(row("Result · not by an administrator").with(wording("Opened by Caio, not by an administrator")))
	wall.do("holds", `!document.querySelector(".verdict")`)

	chair.starts("Poll", "Question", "How many plots?")
	chair.do("fill", named("textbox", "Option 1"), "Twelve")
	chair.do("fill", named("textbox", "Option 2"), "Twenty")
	chair.taps(named("checkbox", "Quiz"), named("checkbox", "Right answer: Option 2"), button("Create"))
	wall.sees(wording("Results are shown after voting closes"))
	bia.taps(choice("radio", "Twelve"))
	wall.sees(wording("1 vote"))
	chair.taps(button("Close the vote"), openDialog.with(button("Close the vote")))
	for _, p := range []*webPage{wall, bia} {
		p.do("holds", `document.querySelector(".mark.right + .says")?.textContent.startsWith("Twenty · Right answer")`)
	}
	bia.do("holds", `document.querySelector(".mark.wrong + .says").textContent.startsWith("Twelve · Your answer is wrong")`)
	bia.isAccessible("a closed quiz")
	bia.picture("quiz")
	wall.picture("wall-quiz")

	fmt.Fprintln(h.ana.stdin, `{"decision":"Shall we buy a pump?","voters":["Bia"]}`)
	pump := h.ana.expect("the host's decision", 1, func(l line) bool { return l.Event == "message" && strings.Contains(l.Text, "pump") }).ID
	bia.taps(row("Shall we buy a pump?").with(choice("radio", "For")))
	wall.sees(wording("1 of 1 have voted"))
	fmt.Fprintf(h.ana.stdin, `{"close":%q}`+"\n", pump)
	wall.sees(wording("Carried"), wording("Final result"))
	wall.do("resize", 1920, 1080)
	wall.picture("wall")
	wall.isAccessible("the projector")
	wall.do("holds", `!document.querySelector("button, a") && [...document.querySelectorAll(".column")].every((c) => c.scrollHeight <= c.clientHeight)`)

	chair.starts("Minutes", "Title", "Spring meeting")
	chair.taps(button("Create"))
	bia.taps(messageList.with(button("Read and sign")))
	bia.sees(named("region", "Minutes").with(wording("Shall we dig a pond")))
	bia.sees(wording("cannot be taken back"), wording("Your key in the minutes"))
	bia.picture("signing")
	bia.taps(button("Sign"))
	chair.sees(row("1 signature"))
	saved := filepath.Join(t.TempDir(), "minutes.html")
	bia.do("download", button("Save as a page"), saved)
	if page := string(contents(t, saved)); !strings.Contains(page, "Shall we dig a pond") {
		t.Errorf("the saved minutes are %s", page)
	}

	h.host.kill()
	wall.sees(saying("status", "The computer is not responding."))
	h.host.up()
	h.host.command("rooms", "rename", "Garden club", "Pond club")
	wall.sees(named("heading", "Pond club"))
}

func TestPhonesElectABoardWithAProxyAndTheProjectorShowsIt(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	wall := h.projector()
	wall.do("resize", 1920, 1080)
	bia, caio, guest := h.joins(h.address, "Bia"), h.joins(h.address, "Caio"), h.joins(h.address, "Gil")
	bia.do("resize", 360, 640)
	order := func(format string, args ...any) { fmt.Fprintf(h.ana.stdin, format+"\n", args...) }
	opens := func(title, format string, args ...any) string {
		order(format, args...)
		return h.ana.expect(title, 1, func(l line) bool { return l.Event == "message" && strings.Contains(l.Text, title) }).ID
	}
	roll := opens("Members", `{"roll":"Members","voters":["Bia","Caio","Dora"],"quorum":2}`)
	order(`{"present":%q}`, roll)
	order(`{"proxy":%q,"item":"Dora","holder":"Bia"}`, roll)
	bia.sees(row("represented by Bia").with(wording("The quorum of 2 is met")))
	bia.picture("roll")
	agenda := opens("Annual meeting", `{"agenda":"Annual meeting","items":["The board","The roof"]}`)
	order(`{"begin":%q}`, agenda)
	wall.sees(named("heading", "1. The board"), wording("2. The roof"))
	wall.picture("wall-agenda")

	var candidates []string
	for i := range 20 {
		candidates = append(candidates, fmt.Sprintf(`"Candidate %c"`, 'A'+i))
	}
	election := opens("Our board", `{"election":"Our board","candidates":[%s],"seats":2}`, strings.Join(candidates, ","))
	guest.sees(wording("You can talk, but not vote"))
	ballot := dueBallot
	tick := func(letter string) part { return ballot.with(choice("checkbox", "Candidate "+letter)) }
	guest.do("lacks", ballot)
	bia.taps(tick("A"), ballot.with(button("Close")))
	bia.sees(messageList.with(wording("1 of 2 chosen"))) // both places share the ticks
	bia.taps(dock.with(button("Show ballot")))
	ballot = named("dialog", "Meeting")
	bia.taps(tick("B"))
	bia.sees(ballot.with(wording("2 of 2 chosen")))
	bia.do("holds", `document.querySelectorAll('.sheet [role="checkbox"][aria-disabled="true"]').length === 18`)
	bia.isAccessible("an election")
	bia.picture("election")
	bia.taps(ballot.with(button("Vote")))
	bia.sees(ballot.with(saying("status", "Ballots still to cast: Proxy for Dora")))
	wall.sees(wording("1 of 3 have voted"))
	bia.taps(ballot.with(button("Proxy for Dora")), tick("A"), tick("T"), ballot.with(button("Vote")))
	wall.sees(wording("2 of 3 have voted"))
	bia.taps(button("Close"))
	caio.taps(dueBallot.with(choice("radio", "Abstain")))
	caio.sees(dueBallot.with(wording("Your vote has been sent")))
	caio.picture("election-counted")
	wall.sees(wording("3 of 3 have voted"))
	order(`{"close":%q}`, election)
	for _, p := range []*webPage{wall, bia} {
		p.sees(wording("Tie for the last seat: Candidate B, Candidate T"), wording("Candidate A · elected"), wording("Final result"))
	}
	caio.sees(dueBallot.with(wording("Candidate A · elected")))
	caio.picture("election-result")
	bia.picture("elected")
	wall.picture("wall-elected")
	wall.do("holds", `[...document.querySelectorAll(".column")].every((c) => c.scrollHeight <= c.clientHeight)`)

	order(`{"begin":%q}`, agenda)
	long := strings.Repeat(`The roof of the hall is mended before the winter, and the board asks three firms for an offer.\n\n`, 12)
	motion := opens("Mend the roof", `{"motion":"Mend the roof","wording":"%sThe end.","tellers":["Bia"]}`, long)
	bia.taps(button("Read the whole text"))
	bia.sees(wording("The end."))
	bia.picture("wording")
	bia.taps(button("Close"))
	order(`{"tally":%q,"totals":[2,1,0]}`, motion)
	bia.taps(dock.with(button("Confirm the count")))
	bia.picture("teller")
	bia.do("holds", `!!document.querySelector(".sheet .button.primary") && !document.querySelector(".sheet .danger")`)
	bia.taps(openDialog.with(button("Confirm the count")))
	wall.sees(wording("Tellers who have confirmed: 1 of 1"))
	order(`{"void":%q,"reason":"A ballot was lost"}`, motion)
	wall.sees(wording("Void: A ballot was lost"))
	wall.picture("wall-void")
	bia.taps(button("Polls and meetings"), button("Decision"))
	bia.sees(wording("The voter roll “Members” decides"))
	bia.picture("decision")
	order(`{"show":%q,"item":%q}`, agenda, roll)
	wall.sees(wording("represented by Bia"))
	wall.picture("wall-roll")
}

func TestOwnersPageOpensChairDialogsFromCardAndMeetingButton(t *testing.T) {
	s := newStudy(t)
	_, err := s.bruno.client().Send(t.Context(), chat.Draft{Room: "lobby", Username: "Bruno", Card: &chat.CardSpec{Type: chat.CardMotion, Title: "Roof"}})
	must(t, err)
	s.taps(button("More: Roof"), button("Void this vote…"))
	s.sees(openDialog.with(choice("textbox", "Reason")))
	s.closes()
	s.taps(button("Polls and meetings"), button("Chair the meeting"))
	s.sees(named("complementary", "Chair the meeting"))
}

//go:build e2e

package e2e

import (
	"fmt"
	"os"
	"strings"
	"testing"
)

// The tests of the page run side by side, after all others: a browser takes much of the processor.

func TestPhoneUsersCanReplyEditAndUseOtherChatFeatures(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	question := h.ana.writes("Who brings the guitar?")
	bia := h.joins(h.address, "Bia")

	bia.acts("Who brings the guitar?", "Reply")
	bia.writes("I can bring mien")
	answer := h.ana.hearsFrom("Bia", "I can bring mien")
	if answer.ReplyTo != question {
		t.Errorf("the answer to %s is one to %q", question, answer.ReplyTo)
	}
	bia.sees(row("I can bring mien").with(saying("button", "Who brings the guitar?")), row("I can bring mien").with(named("img", "Sent")))
	changed := func(what, id string) line {
		t.Helper()
		return h.ana.expect(what, 1, func(l line) bool { return l.Event == what && l.ID == id })
	}
	bia.acts("I can bring mien", "Edit")
	bia.writes("I can bring mine")
	if l := changed("edited", answer.ID); l.Text != "I can bring mine" {
		t.Errorf("the correction says %q", l.Text)
	}

	bia.acts("I can bring mine")
	caio := h.joins(h.address, "Caio")
	bia.sees(openDialog.with(wording("Caio"))) // the open menu lists the new reader
	bia.do("press", "Escape")
	bia.sees(row("I can bring mine").with(named("img", "Read")))
	caio.acts("I can bring mine", "👍")
	changed("reaction", answer.ID)
	bia.sees(row("I can bring mine").with(button("👍 1")))
	for _, px := range []int{8, 5} { // a tap on the text opens the menu, however near the reaction is
		bia.do("tapAbove", button("👍 1"), px)
		bia.sees(button("Reply"))
		bia.do("press", "Escape")
		bia.do("lacks", button("Reply"))
	}
	bia.taps(button("👍 1"))
	caio.sees(button("👍 2"))

	caio.do("fill", composer, "Thank you, @Bi")
	bia.sees(wording("Caio is typing…"))
	caio.taps(saying("option", "Bia"), button("Send"))
	thanks := h.ana.hearsFrom("Caio", "Thank you, @Bia")
	bia.do("holds", `document.querySelector(".mention.me")?.textContent === "@Bia"`)

	caio.acts("I can bring mine", "Pin")
	changed("pin", answer.ID)
	bia.sees(saying("button", "Pinned message").with(wording("I can bring mine")))

	caio.acts("Thank you,", "Delete")
	caio.isAccessible("delete")
	caio.taps(button("Delete for everybody"))
	changed("deleted", thanks.ID)
	bia.do("lacks", row("Thank you,"))

	bia.taps(button("Menu"), button("Members"))
	members := named("list", "Members")
	bia.sees(members.with(saying("listitem", "Caio")).with(wording("on a phone, through the computer of Ana")), members.with(wording("Bia")))
	bia.taps(button("Close"), button("Menu"), button("Change your name"))
	bia.do("fill", nameField, "Beatriz")
	bia.taps(button("Save"))
	bia.writes("That is my whole name")
	h.ana.hearsFrom("Beatriz", "That is my whole name")

	h.ana.writes("שלום לכולם")
	for text, want := range map[string]string{"שלום לכולם": "rtl", "That is my whole name": "ltr"} {
		if got := ask[string](bia, "direction", messageList.with(saying("paragraph", text))); got != want {
			t.Errorf("%q runs %s", text, got)
		}
	}

	dora := h.opens(h.address, device{Locale: "pt-BR"})
	dora.do("fill", named("textbox", "Seu nome"), "Dora")
	dora.taps(button("Entrar"))
	dora.sees(named("region", "Mensagens").with(saying("listitem", "Hoje")), button("Enviar")) // the node's words, and the page's
}

func TestALongHistoryScrollsOnAPhoneWithoutJumps(t *testing.T) {
	t.Parallel()
	const history, mostRounds = 300, 90
	h := newHall(t, "chromium")
	lines := func(stem string, n int) {
		for i := range n {
			fmt.Fprintf(h.ana.stdin, "%s %d.%s\n", stem, i, strings.Repeat(" And so on.", i%7)) // of several heights
		}
		h.ana.expect("all lines", 1, func(l line) bool { return strings.HasPrefix(l.Text, fmt.Sprintf("%s %d.", stem, n-1)) })
	}
	lines("Old", history)
	p := h.joins(h.address, "Bia")
	p.writes("Here I am")
	p.showsOnce("Here I am")
	p.do("seesInView", row("Here I am"))
	if n := ask[int](p, "count", row("Old")); n >= history {
		t.Fatalf("the page has all %d messages at once, so none will arrive while it scrolls", n)
	}

	meanwhile := 0
	for ; !ask[bool](p, "scrollUp", messageList, "Old 0.", meanwhile > 0); meanwhile++ {
		if meanwhile == mostRounds {
			t.Fatal("the first message does not come")
		}
		fmt.Fprintln(h.ana.stdin, "Meanwhile", meanwhile)
	}
	p.do("holds", fmt.Sprintf(`document.title === "(%d) lobby"`, meanwhile))
	p.do("scrollUp", messageList, "Old 0.", true)

	p.taps(button("Search"))
	p.do("fill", named("searchbox", ""), "150")
	p.taps(openDialog.with(saying("button", "Old 150.")))
	p.do("seesInView", row("Old 150."))

	p.writes("Back at the end")
	p.do("seesInView", row("Back at the end"))
	p.showsOnce("Back at the end")
	p.do("holds", `document.title === "lobby"`)

	// What comes while the person reads further up is counted. After an absence, a line marks it.
	p.do("scrollUp", messageList, "Old 280.", false)
	p.sees(button("Newest messages"))
	lines("New", 30)
	p.sees(button("Newest messages: 30"))
	p.do("holds", `document.title === "(30) lobby"`)
	p.do("close")
	p.do("open", h.address)
	p.do("seesInView", row("Unread messages"))
	p.do("holds", `document.querySelector("li.unread + li")?.textContent.includes("New 0.")`)
	p.taps(part{{Role: "button", Begins: "Newest messages"}})
	p.do("seesInView", row("New 29."))
	p.do("holds", `document.title === "lobby"`)
}

func TestPageShowsHintWhenChromiumBlocksDocumentDownload(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	p, hint := h.joins(h.address, "Bia"), saying("status", "choose “Keep”")
	save := func(name string) {
		path := fileWith(t, name, []byte("the agenda"))
		p.sendsFile("Files", path, "")
		p.saves(saying("button", name), path)
	}
	if save("agenda.txt"); ask[int](p, "count", hint) > 0 {
		t.Error("the page warns of a type that Chromium saves at once")
	}
	save("agenda.pdf")
	p.sees(hint)
}

func TestPhoneRejectsOversizedFileAndCanDownloadInstallers(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	installer := fileWith(t, "tertulia_1.0.0_amd64.deb", []byte("!<arch>\nthe program"))
	h.host.command("phones", "--installers", strings.TrimSuffix(installer, "tertulia_1.0.0_amd64.deb"))
	p := h.joins(h.address, "Bia")
	p.taps(button("Menu"), button("Get Tertulia for a computer"))
	p.isAccessible("installers")
	p.sees(openDialog.with(wording("choose “Keep”")))
	if name := p.saves(saying("link", "amd64.deb"), installer); name != "tertulia_1.0.0_amd64.deb" {
		t.Errorf("the installer is saved as %q", name)
	}
	p.taps(button("Close"))

	large := fileWith(t, "film.mkv", nil)
	must(t, os.Truncate(large, 64<<20+1))
	p.chooses("Files", large)
	p.sees(saying("status", "film.mkv is too large. A file can be at most"))
	p.writes("It was too large")
	h.ana.hearsFrom("Bia", "It was too large")
	if n := h.ana.count(func(l line) bool { return l.File != nil }); n > 0 {
		t.Errorf("%d lines have a file", n)
	}
}

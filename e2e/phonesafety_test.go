//go:build e2e

package e2e

import (
	"bufio"
	"bytes"
	"encoding/base64"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// capture records all packets of a laptop's adapter. The function returns those so far.
func (l *laptop) capture() func() []byte {
	l.t.Helper()
	path := filepath.Join(l.t.TempDir(), "capture")
	cmd := l.inside(findTool(l.t, "tcpdump"), "-n", "-i", l.adapter(), "-Z", "root", "--packet-buffered", "-B", "32768", "-w", path)
	said, err := cmd.StderrPipe()
	must(l.t, err)
	beside(l.t, cmd)
	if first, _ := bufio.NewReader(said).ReadString('\n'); !strings.Contains(first, "listening on") {
		l.t.Fatalf("tcpdump does not listen: %s", first)
	}
	return func() []byte { return contents(l.t, path) }
}

func contents(t *testing.T, path string) []byte {
	t.Helper()
	data, err := os.ReadFile(path)
	must(t, err)
	return data
}

func TestPhoneFilesArriveIntactAndTrafficContainsNoPlaintext(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	h.host.command("rooms", "rename", "lobby", "Strike committee")
	captured := h.laptop.capture()
	p := h.joins(h.address, "Beatriz Quintana")
	p.writes("We meet behind the library")
	h.ana.hearsFrom("Beatriz Quintana", "We meet behind the library")

	up, down := randomFile(t, 1<<20+17), fileWith(t, "minutes of May.txt", bytes.Repeat([]byte("All voted in favour. "), 30_000))
	p.sendsFile("Files", up, "Our film of the march")
	id := h.ana.hearsFrom("Beatriz Quintana", "Our film of the march").ID
	saved := h.ana.getFile(id)
	h.ana.untilFile(id, "here")
	sameBytes(t, up, saved)
	h.ana.sendFile(down, "Burn after reading", h.ana)
	if name := p.saves(row("Burn after reading").with(saying("button", "minutes of May.txt")), down); name != "minutes of May.txt" {
		t.Errorf("the file is saved as %q", name)
	}

	p.do("evaluate", `fetch("/installers/?the-last-request").then(() => {})`)
	var wire []byte
	eventually(t, "the capture has the last request", func() bool {
		wire = captured()
		return bytes.Contains(wire, []byte("the-last-request"))
	})
	film := string(contents(t, up))
	if !bytes.Contains(wire, []byte("page.js HTTP/1.1")) || !bytes.Contains(wire, []byte("POST /tertulia/v1/")) || len(wire) < len(film)+len(contents(t, down)) {
		t.Fatalf("the capture of %d bytes lacks some of the page's traffic", len(wire))
	}
	_, code, _ := strings.Cut(h.address, "#")
	seed := ask[string](p, "evaluate", `JSON.parse(Object.entries(localStorage).find(([key]) => key.endsWith("/seed"))[1])`)
	key, err := base64.StdEncoding.DecodeString(seed)
	must(t, err)
	for _, secret := range []string{
		"Quintana", "Strike committee", "behind the library", "film of the march", "Burn after reading", "a film.mkv", "minutes of May",
		"voted in favour", film[:16], film[len(film)/2:][:16], film[len(film)-16:], code[len(code)-16:], seed, string(key),
	} {
		if bytes.Contains(wire, []byte(secret)) {
			t.Errorf("a listener reads %q", secret)
		}
	}
}

// What would run or load opens a dialog, breaks the policy or makes a request. Each of these fails a page's test.
func TestHTMLAndScriptsInUserContentAreInertOnPhone(t *testing.T) {
	t.Parallel()
	const (
		markup = `<img id=planted src=x onerror=alert(1)>`
		name   = `<i id=planted>Eve`
		room   = `<u id=planted>Club`
		script = `<script id="planted">alert(2)</script>`
		link   = `[here](javascript:alert(3)) javascript:alert(4)`
		svg    = `<svg xmlns="http://www.w3.org/2000/svg" id="planted" onload="alert(5)"><image href="/planted"/>` + script + `</svg>`
	)
	h := newHall(t, "chromium")
	h.host.command("rooms", "rename", "lobby", room)
	p := h.opens(h.address, device{})
	isInert := func(shown ...part) {
		t.Helper()
		p.sees(shown...)
		if found := ask[string](p, "evaluate", `document.querySelector("#planted, iframe, object, embed, [href^=javascript]")?.outerHTML ?? ""`); found != "" {
			t.Fatalf("the page has the element %s", found)
		}
	}
	isInert(named("heading", room))
	p.givesName(name)
	p.writes(markup + script)
	id := h.ana.hearsFrom(name, markup+script).ID
	h.ana.writes(link)
	h.host.types("Ana", room, `{"text":"An answer","reply_to":"`+id+`"}`, `{"pin":"`+id+`"}`)
	isInert(saying("heading", room), row("javascript:alert(4)"), row("An answer").with(wording(name)), saying("button", "Pinned message").with(wording(markup)))

	for file, data := range map[string]string{markup + ".txt": "plain", "drawing.svg": svg, "page.html": markup + script, "disguised.png": svg} {
		path := fileWith(t, file, []byte(data))
		p.chooses("Files", path)
		isInert(openDialog.with(wording(file)))
		p.taps(openDialog.with(button("Send")))
		kept := strings.NewReplacer("<", "_", ">", "_").Replace(file) // a node keeps no name that a system would refuse
		p.saves(row(kept).with(named("img", "Download")), path)
		isInert(row(kept))
	}
	if n := ask[int](p, "evaluate", `document.querySelectorAll("li img").length`); n > 0 {
		t.Errorf("%d of these files are drawn as pictures", n)
	}

	p.taps(button("Search"))
	p.do("fill", named("searchbox", ""), "onerror")
	isInert(openDialog.with(saying("button", name)))
	p.taps(button("Close"), button("Menu"), button("Members"))
	isInert(named("list", "Members").with(wording(name)))
}

//go:build e2e

package e2e

import (
	"bytes"
	"encoding/json"
	"fmt"
	"image"
	"image/color"
	"image/jpeg"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// hall is a village with Ana's node, whose lobby is open to phones, and a browser on another laptop.
type hall struct {
	*browser
	village *village
	host    *laptop
	ana     *process // her terminal
	address string
}

func newHall(t *testing.T, engine string) *hall {
	t.Helper()
	v := newVillage(t)
	h := &hall{village: v, host: v.laptop(0)}
	h.browser = v.laptop(1).browser(engine)
	h.host.up("--bootstrap")
	h.ana = h.host.attach("Ana")
	h.address = h.host.phoneAddress("lobby").URL
	return h
}

type phoneAddress struct{ ID, URL, Anywhere string }

func (m *member) phoneAddress(args ...string) (a phoneAddress) {
	m.t.Helper()
	must(m.t, json.Unmarshal([]byte(m.command(append([]string{"phones", "--json"}, args...)...)), &a))
	return a
}

// writes says a text in a terminal, and returns the id of its message.
func (p *process) writes(text string) string {
	p.t.Helper()
	p.order(map[string]string{"text": text})
	return p.expect("the own message", 1, says(text)).ID
}

// hearsFrom waits until a terminal has a text of a person.
func (p *process) hearsFrom(sender, text string) line {
	p.t.Helper()
	l := p.expect(fmt.Sprintf("%q", text), 1, says(text))
	if l.Sender != sender {
		p.t.Errorf("%q is by %q, not by %q", text, l.Sender, sender)
	}
	return l
}

// oneAuthor checks that a member has each text once, and all from the same key.
func (m *member) oneAuthor(texts ...string) {
	m.t.Helper()
	authors := make(map[string][]string)
	for text := range strings.Lines(m.command("history", "--json", "--tentative", "--room", "lobby")) {
		var l struct {
			Text   string
			Author string `json:"sender_id"`
		}
		must(m.t, json.Unmarshal([]byte(text), &l))
		authors[l.Text] = append(authors[l.Text], l.Author)
	}
	for _, text := range texts {
		if by := authors[text]; len(by) != 1 || by[0] == "" || by[0] != authors[texts[0]][0] {
			m.t.Fatalf("%s has %q by %q, and %q by %q", m.name, text, by, texts[0], authors[texts[0]])
		}
	}
}

func fileWith(t *testing.T, name string, data []byte) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	must(t, os.WriteFile(path, data, 0o600))
	return path
}

// sunset draws a photo of hills in the evening.
func sunset(t *testing.T) string {
	t.Helper()
	const width, height = 960, 640
	hills := []color.RGBA{{176, 106, 128, 255}, {112, 78, 118, 255}, {56, 52, 92, 255}}
	photo := image.NewRGBA(image.Rect(0, 0, width, height))
	for i := range width * height {
		x, y := float64(i%width), float64(i/width)
		c := color.RGBA{uint8(min(255, 226+y/12)), uint8(128 + y/5.2), uint8(128 + y/40), 255}
		if math.Hypot(x-640, y-300) < 84 {
			c = color.RGBA{255, 238, 190, 255}
		}
		for n, hill := range hills {
			if k := float64(n); y > 360+75*k+36*math.Sin(x/(130+30*k)+2.6*k+3)+12*math.Sin(x/53+k) {
				c = hill
			}
		}
		photo.SetRGBA(i%width, i/width, c)
	}
	var data bytes.Buffer
	must(t, jpeg.Encode(&data, photo, &jpeg.Options{Quality: 90}))
	return fileWith(t, "sunset.jpg", data.Bytes())
}

// converses is the way that must work in every browser: join, write, receive, reload.
func (h *hall) converses() *webPage {
	h.t.Helper()
	h.ana.writes("Welcome, everybody")
	p := h.joins(h.address, "Bia")
	if ask[bool](p, "evaluate", "isSecureContext") {
		h.t.Fatal("the browser trusts this address, and a phone would not")
	}
	p.sees(row("Welcome, everybody"))
	p.writes("Hello from my phone")
	h.ana.hearsFrom("Bia", "Hello from my phone")
	h.ana.writes("There you are")
	p.sees(row("There you are"))

	p.do("reload")
	p.sees(row("Welcome, everybody"), row("Hello from my phone"), row("There you are"))
	p.writes("Still me")
	h.ana.hearsFrom("Bia", "Still me")
	h.host.oneAuthor("Hello from my phone", "Still me")
	return p
}

func TestAPhoneScansTheCodeAndIsInTheConversation(t *testing.T) {
	h := newHall(t, "chromium")
	p := h.converses()
	p.sendsFile("Camera", sunset(t), "The view from here")
	if h.ana.hearsFrom("Bia", "The view from here").File == nil {
		t.Error("the caption came without its photo")
	}
	p.do("isDrawn", row("The view from here").with(named("img", "sunset.jpg")))
	p.taps(button("Show picture: sunset.jpg"))
	p.do("isDrawn", openDialog.with(named("img", "sunset.jpg")))
	p.taps(button("Close"))
	p.showsOnce("Hello from my phone", "Still me", "The view from here")
}

func TestThePageWorksInFirefox(t *testing.T) {
	t.Parallel()
	newHall(t, "firefox").converses()
}

func TestThePageWorksInWebKit(t *testing.T) {
	t.Parallel()
	newHall(t, "webkit").converses()
}

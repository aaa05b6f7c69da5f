//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

var themes = []string{"dark", "light"}

// isAccessible has axe check what the page shows, in both themes. Nothing may scroll sideways.
func (p *webPage) isAccessible(screen string) {
	p.t.Helper()
	for _, theme := range themes {
		p.do("theme", theme)
		for _, finding := range ask[[]string](p, "axe") {
			p.t.Errorf("%s, %s: %s", screen, theme, finding)
		}
	}
	for _, element := range ask[[]string](p, "overflows") {
		p.t.Errorf("%s is too wide for %s", element, screen)
	}
}

// choir names the lobby, and pins a question of Ana.
func (h *hall) choir() {
	h.t.Helper()
	h.host.command("rooms", "rename", "lobby", "Choir")
	h.ana.order(map[string]string{"pin": h.ana.writes("Rehearsal is on **Thursday at eight**. Is everybody coming?")})
}

// order gives a terminal a line of JSON.
func (p *process) order(line any) {
	p.t.Helper()
	must(p.t, json.NewEncoder(p.stdin).Encode(line))
}

// walksThroughScreens has Bia join the choir and open each screen of a room's page. It calls look on each.
func (h *hall) walksThroughScreens(p *webPage, lang locale.Language, look func(screen string)) {
	h.t.Helper()
	labelled := func(text string) part { return button(lang.Tr(text)) }
	said := func(text string) part { return named("region", lang.Tr(phrase.PageMessages)).with(wording(text)) }
	shows := func(screen string, parts ...part) {
		h.t.Helper()
		p.sees(parts...)
		look(screen)
	}
	clara := h.joins(h.address, "Clara")
	shows("name", labelled(phrase.Join))
	p.do("fill", named("textbox", lang.Tr(phrase.YourName)), "Bia")
	p.taps(labelled(phrase.Join))
	field := named("textbox", lang.Tr(phrase.Write))
	p.sees(field)

	clara.writes("Where shall we sing?")
	h.ana.hearsFrom("Clara", "Where shall we sing?")
	h.ana.sendFile(sunset(h.t), "We could sing up here!", h.ana)
	p.do("isDrawn", named("img", "sunset.jpg"))
	p.do("fill", field, "I can bring my guitar.")
	p.taps(labelled(phrase.Send))
	offer := h.ana.hearsFrom("Bia", "I can bring my guitar.").ID
	h.ana.order(map[string]string{"react": offer, "emoji": "🎸"})
	clara.acts("I can bring my guitar.", "Reply")
	clara.writes("Wonderful, thank you!")
	shows("room", said("Wonderful"), button("🎸 1"), named("img", lang.Tr(phrase.PageRead)))
	clara.do("close")

	h.ana.sendFile(fileWith(h.t, "songs for the evening of the summer concert.txt", []byte("Alto")), "مرحبا بالجميع", h.ana)
	h.ana.writes("@Bia see https://example.org/" + strings.Repeat("song", 15) + "\n> a quote\n- an item\n```\n" + strings.Repeat("la ", 30) + "\n```")
	shows("texts", said("an item"))
	p.taps(said("an item"))
	shows("actions", labelled(phrase.Reply))
	p.taps(labelled(phrase.PageMoreEmoji))
	shows("emoji", button("🔥"))
	p.taps(labelled(phrase.Close), said("an item"), labelled(phrase.Reply))
	p.do("fill", field, "Yes, @A")
	shows("reply", saying("option", "Ana"))
	p.do("fill", field, "")
	p.taps(labelled(phrase.CancelReply), labelled(phrase.SendFile))
	shows("attach", labelled(phrase.PageCamera))
	p.do("choose", labelled(phrase.SharedPictures), sunset(h.t))
	shows("caption", named("textbox", lang.Tr(phrase.Caption)))
	p.taps(labelled(phrase.Close), button(lang.Tr(phrase.PictureShow)+": sunset.jpg"))
	p.do("lacks", wording(lang.Tr(phrase.PictureLoading)))
	shows("picture", labelled(phrase.Save))
	p.taps(labelled(phrase.Close), labelled(phrase.Search))
	p.do("fill", named("searchbox", ""), "guitar")
	shows("search", openDialog.with(saying("button", "guitar")))
	p.taps(labelled(phrase.Close), labelled(phrase.PageMenu))
	shows("menu", labelled(phrase.Members))
	p.taps(labelled(phrase.Members))
	shows("members", openDialog.with(saying("listitem", "Bia")))
}

func TestEachScreenOfThePageIsAccessibleAndFits320Pixels(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	h.choir()
	p := h.opens(h.address, device{Locale: "pt-BR"}) // its words are the longer ones
	p.do("resize", 320, 568)
	h.walksThroughScreens(p, locale.Portuguese, p.isAccessible)
}

// Pictures for people to look at: make phone-shots.
func TestShotsOfThePage(t *testing.T) {
	dir := os.Getenv("E2E_SHOTS")
	if dir == "" {
		t.Skip("E2E_SHOTS is not set: run make phone-shots")
	}
	must(t, os.MkdirAll(dir, 0o755))
	for tag, lang := range map[string]locale.Language{"en-GB": locale.English, "pt-BR": locale.Portuguese} {
		t.Run(tag, func(t *testing.T) {
			h := newHall(t, "chromium")
			h.choir()
			p := h.opens(h.address, device{Locale: tag, Scale: 2})
			h.walksThroughScreens(p, lang, func(screen string) {
				for _, theme := range themes {
					p.do("theme", theme)
					p.do("shot", filepath.Join(dir, fmt.Sprintf("%s-%s_%s.png", theme, tag, screen)))
				}
			})
			for _, theme := range themes {
				name := theme + "-" + tag
				run(t, "", "montage", "-label", "%t", "-background", "#888888", "-geometry", "360x640+6+6", "-tile", "6x",
					filepath.Join(dir, name+"_*.png"), filepath.Join(dir, "sheet-"+name+".png"))
			}
		})
	}
}

func TestThePageWorksByKeyboardAlone(t *testing.T) {
	t.Parallel()
	const mostPresses = 20
	h := newHall(t, "chromium")
	question := h.ana.writes("Who is there?")
	p := h.opens(h.address, device{Desktop: true})
	reach := func(key string, target part) {
		t.Helper()
		p.sees(target)
		for n := 0; !ask[bool](p, "hasFocus", target); n++ {
			if n == mostPresses {
				t.Fatalf("%s does not lead to %v", key, target)
			}
			p.do("press", key)
		}
	}
	use := func(key string, target part) {
		t.Helper()
		reach(key, target)
		p.do("press", "Enter")
	}
	enter := func(field part, text string) {
		t.Helper()
		reach("Tab", field)
		p.do("type", text)
		p.do("press", "Enter")
	}
	enter(nameField, "Bia")
	p.sees(row("Who is there?"))
	enter(composer, "No mouse here")
	h.ana.hearsFrom("Bia", "No mouse here")

	reach("Shift+Tab", messageList)
	use("ArrowUp", row("Who is there?"))
	use("Tab", button("Reply"))
	enter(composer, "Only me")
	if l := h.ana.hearsFrom("Bia", "Only me"); l.ReplyTo != question {
		t.Errorf("the answer to %s is one to %q", question, l.ReplyTo)
	}

	use("Shift+Tab", button("Search"))
	enter(named("searchbox", ""), "mouse")
	use("Tab", openDialog.with(saying("button", "No mouse here")))
	use("Tab", button("Menu"))
	use("ArrowDown", button("Members"))
	p.sees(named("list", "Members").with(wording("Bia")))
	p.do("press", "Escape")
	p.do("lacks", openDialog)
	if !ask[bool](p, "hasFocus", button("Menu")) {
		t.Error("the focus does not go back to the menu's button")
	}
	p.isAccessible("a desktop")
}

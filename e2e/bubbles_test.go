//go:build e2e

package e2e

import (
	"bytes"
	"fmt"
	"image"
	"image/color"
	"image/gif"
	"slices"
	"testing"

	"tertulia/chat"
	"tertulia/client"
	"tertulia/ui"
)

// gifFile returns a GIF whose frames have one colour each.
func gifFile(t *testing.T, width, height int, colours ...color.Color) *bytes.Buffer {
	g := &gif.GIF{}
	for _, c := range colours {
		g.Image, g.Delay = append(g.Image, image.NewPaletted(image.Rect(0, 0, width, height), color.Palette{c, c})), append(g.Delay, 13)
	}
	var file bytes.Buffer
	if err := gif.EncodeAll(&file, g); err != nil {
		t.Fatal(err)
	}
	return &file
}

func TestAPersonActsOnMessagesWithTheMouse(t *testing.T) {
	w, other := newWindow(newDesktop(t), newMember(t, "ana"), ""), newMember(t, "n1")
	w.open("--join", other.up("--bootstrap").Invite)
	w.write("Ana")
	w.clickOn(label(t, "textContinue"))
	w.shows("lobby")
	bruno, err := client.Local(other.dir)
	if err != nil {
		t.Fatal(err)
	}
	defer bruno.Close()
	says := func(d chat.Draft, file *bytes.Buffer) string {
		d.Room, d.Username = "lobby", "Bruno"
		if file != nil {
			if d.File, err = bruno.AddFile(t.Context(), "a.gif", file, chat.FileOptions{}); err != nil {
				t.Fatal(err)
			}
		}
		sent, err := bruno.Send(t.Context(), d)
		if err != nil {
			t.Fatal(err)
		}
		return sent.ID
	}
	point := func(text string, dx, dy int, then ...string) {
		w.read(text)
		w.still()
		at := w.read(text)
		w.do(append([]string{"mousemove", "--window", w.id, fmt.Sprint(at.X + dx), fmt.Sprint(at.Y + dy)}, then...)...)
	}
	answers := func(id, text string) {
		w.write(text)
		w.keys("Return")
		if l := other.has("lobby", text); l.ReplyTo != id {
			t.Errorf("%q answers %q, not %q", text, l.ReplyTo, id)
		}
	}
	reacted := func(id, emoji string) {
		eventually(t, emoji+" at the other node", func() bool {
			page, err := bruno.Page(t.Context(), chat.PageQuery{Room: "lobby"})
			return err == nil && slices.ContainsFunc(page.Messages, func(m chat.Message) bool {
				return m.ID == id && slices.ContainsFunc(m.Reactions, func(r chat.Reaction) bool { return r.Emoji == emoji })
			})
		})
		w.read(emoji + " 1")
	}

	// The usual reactions, under the pointer and in the menu; a double click beside the bubble.
	rain := says(chat.Draft{Text: "rain?"}, nil)
	other.settles("lobby", "rain?")
	point("rain?", 0, 0)
	w.read("🙏")
	w.picture("usual")
	w.clickOn("😂")
	reacted(rain, "😂")
	point("rain?", 0, 0, "click", rightButton)
	w.read(label(t, "textReply"))
	w.picture("menu")
	w.clickOn("🙏")
	reacted(rain, "🙏")
	eventually(t, "a reply by a double click", func() bool { // a busy machine may take one for two single clicks
		point("rain?", 450, 0, "click", "--repeat", "2", "--delay", "30", leftButton)
		w.still()
		return slices.ContainsFunc(w.words(), func(word ui.Word) bool { return word.Text == "Reply to Bruno" })
	})
	answers(rain, "sunshine")

	// A spoiler, and a named link in it.
	says(chat.Draft{Text: "it was ||[the butler](https://example.org/who)||"}, nil)
	w.read("it was")
	w.gone("butler")
	point("••••••", 0, 0, "click", leftButton) // more dots than in the list of rooms
	point("the butler", 9, 0)
	w.read("https://example.org/who")
	w.do("click", leftButton)
	w.read("Open this link?")
	w.read("https://example.org/who")
	w.picture("link")
	w.clickOn(label(t, "textCancel"))
	w.gone("Open this link?")

	// The second picture of an album.
	const album = "0123456789abcdef"
	says(chat.Draft{Text: "two doors", Album: album}, gifFile(t, 300, 400, color.RGBA{R: 200, A: 255}))
	second := says(chat.Draft{Album: album}, gifFile(t, 300, 400, color.RGBA{B: 200, A: 255}))
	blue := func() bool { return bytes.Contains(w.grab(), bytes.Repeat([]byte{0, 0, 200}, 50)) }
	eventually(t, "the second picture", blue)
	point("two doors", 240, -100, "click", rightButton)
	w.clickOn(label(t, "textReply"))
	answers(second, "the blue one")
	w.picture("album")

	// A GIF moves in view, also after a menu. Out of view, the window rests.
	says(chat.Draft{Text: "lights"}, gifFile(t, 300, 200, color.Black, color.White, color.Gray{Y: 99}))
	moves := func() {
		for range 3 {
			before := w.grab()
			eventually(t, "the next frame", func() bool { return differ(before, w.grab()) > 300*200/2 })
		}
	}
	w.read("lights")
	moves()
	w.press("lights", rightButton)
	w.read(label(t, "textReply"))
	w.keys("Escape")
	moves()
	says(chat.Draft{Text: "the end" + string(bytes.Repeat([]byte("\n."), 29))}, nil)
	w.gone("lights")
	w.rests()
	w.close()
}

//go:build e2e

package e2e

import (
	"bytes"
	"image"
	"image/color"
	"image/png"
	"testing"
)

// plainPicture returns the path of a picture of one colour.
func plainPicture(t *testing.T, name string, width, height int, c color.Color) string {
	t.Helper()
	var data bytes.Buffer
	must(t, png.Encode(&data, image.NewPaletted(image.Rect(0, 0, width, height), color.Palette{c})))
	return fileWith(t, name, data.Bytes())
}

func TestThePageShowsAlbumsShapesSpoilersAndNamedLinks(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	h.host.say("Caio", "wheat", 60)
	bia, dora := h.joins(h.address, "Bia"), h.joins(h.address, "Dora")

	tall := plainPicture(t, "tall.png", 600, 900, color.RGBA{200, 90, 60, 255})
	bia.sendsFile("Pictures", tall, "A portrait")
	dora.sees(row("A portrait").with(named("img", "tall.png")))
	dora.do("holds", `(({width, height}) => Math.abs(width / height - 2 / 3) < 0.02)(document.querySelector("img[alt='tall.png']").getBoundingClientRect())`)

	bia.taps(button("Send a file"))
	bia.do("choose", button("Pictures"), []string{sunset(t), tall, plainPicture(t, "wide.png", 900, 500, color.RGBA{60, 90, 200, 255})})
	bia.do("fill", named("textbox", "Caption"), "Three views")
	bia.taps(openDialog.with(button("Send")))
	for _, p := range []*webPage{bia, dora} {
		p.sees(row("Three views").with(named("img", "sunset.jpg")), row("Three views").with(named("img", "wide.png")))
		p.do("holds", `document.querySelectorAll(".pictured").length === 2`)
	}

	h.ana.writes("The end: ||the butler||. See [the plan](https://example.org/plan)")
	dora.sees(row("The end").with(button("Show hidden text")))
	dora.do("holds", `!document.body.innerText.includes("butler")`)
	dora.isAccessible("albums")
	dora.taps(button("Show hidden text"))
	dora.do("holds", `document.body.innerText.includes("butler")`)
	dora.taps(named("link", "the plan"))
	dora.sees(openDialog.with(wording("https://example.org/plan")))
	dora.taps(button("Cancel"), button("Search"))

	dora.do("fill", named("searchbox", ""), "wheat")
	dora.taps(button("Show older results"))
	dora.sees(openDialog.with(saying("button", "wheat 0")))
}

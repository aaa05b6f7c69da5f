package finder

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/test"

	"tertulia/internal/locale"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/drawtest"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
)

func TestBidirectionalSearchResultIsInVisualOrder(t *testing.T) {
	test.NewTempApp(t).Settings().SetTheme(kit.NewTheme("system", "teal", locale.English))
	m := fakenode.Message(1, "Bob")
	m.Text = fakenode.Hebrew("a SHALOM, (OLAM) b")
	cell := kit.NewPickCell()
	cell.Item = hitItem(&m, fakenode.Hebrew("OLAM"), "Bob", fakenode.Start)
	got := ""
	for _, o := range cell.Draw(fyne.NewSize(600, kit.PickHeight)) {
		if words, ok := o.(*canvas.Text); ok && o.Position().Y > kit.PickHeight/2 {
			got += words.Text + "|"
		}
	}
	if want := fakenode.Hebrew("|a |" + typeset.RightMark + ")|" + typeset.RightMark + "OLAM|" + typeset.RightMark + "SHALOM, (| b|"); got != want {
		t.Errorf("it is drawn as %q, want %q", got, want)
	}
}

func TestSearchExcerptShowsMatchInContext(t *testing.T) {
	m := fakenode.Message(1, "Bob")
	m.Text = strings.Repeat("before ", 200) + "ÁRVORE\nand after"
	item := hitItem(&m, "aft arv ore", "Bob", fakenode.Start)
	if drawtest.InBold(item.Text, item.Query) != "ÁRVaft" || !strings.HasPrefix(item.Text, "…before ") || !strings.Contains(item.Text, "before ÁRVORE and after") {
		t.Errorf("hit %q in %q", drawtest.InBold(item.Text, item.Query), item.Text)
	}
	if item := hitItem(&m, "nowhere", "Bob", fakenode.Start); drawtest.InBold(item.Text, item.Query) != "" || !strings.HasPrefix(item.Text, "before") {
		t.Errorf("no hit is shown as %q in %q", drawtest.InBold(item.Text, item.Query), item.Text)
	}
}

func TestExcerptStripsMarkupAndCutsAtWordOrGraphemeBoundaries(t *testing.T) {
	test.NewTempApp(t).Settings().SetTheme(kit.NewTheme("system", "teal", locale.English))
	const family, marked = "👨‍👩‍👧", "بًا"
	m := fakenode.Message(1, "Bob")
	m.Text = "Reunião no café e outro café\nsegunda linha *negrito* **itálico**"
	if got := typeset.Excerpt(hitItem(&m, "italico", "", fakenode.Start).Text, "italico", 600, 12); got != "Reunião no café e outro café segunda linha negrito itálico" {
		t.Errorf("with room for all: %q", got)
	}
	for _, unit := range []string{"segunda ", marked + " ", family, "é\u0323"} {
		m.Text = strings.Repeat(unit, 150) + " zoom " + strings.Repeat(unit, 150)
		line := hitItem(&m, "zoom", "", fakenode.Start).Text
		for width := float32(60); width < 400; width += 37 {
			got := typeset.Excerpt(line, "zoom", width, 12)
			rest := strings.NewReplacer(strings.TrimSpace(unit), "", " ", "").Replace(got)
			if rest != "…zoom…" || typeset.TextWidth(got, 12, fyne.TextStyle{}) > width {
				t.Errorf("in %v points: %q", width, got)
			}
		}
		if got := typeset.CutLine(m.Text, 100, 12, false); unit == family && strings.ReplaceAll(got, unit, "") != "…" {
			t.Errorf("a line is cut to %q", got)
		}
	}
}

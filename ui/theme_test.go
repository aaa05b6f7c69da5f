package ui

import (
	"image/color"
	"math"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/internal/locale"
	"tertulia/ui/internal/kit"
)

// luminance and contrast are those of WCAG 2.1.
func luminance(c color.Color) float64 {
	r, g, b, _ := c.RGBA()
	linear := func(v uint32) float64 {
		x := float64(v) / 0xffff
		if x <= 0.03928 {
			return x / 12.92
		}
		return math.Pow((x+0.055)/1.055, 2.4)
	}
	return 0.2126*linear(r) + 0.7152*linear(g) + 0.0722*linear(b)
}

func contrast(a, b color.Color) float64 {
	x, y := luminance(a), luminance(b)
	return (max(x, y) + 0.05) / (min(x, y) + 0.05)
}

// looks are the program's theme in every accent, light and dark.
func looks() map[string]fyne.Theme {
	out := map[string]fyne.Theme{}
	for _, accent := range allAccents {
		out["light "+string(accent)] = kit.NewTheme("light", string(accent), locale.English)
		out["dark "+string(accent)] = kit.NewTheme("dark", string(accent), locale.English)
	}
	return out
}

func TestTextContrastMeetsWCAGInEveryThemeAndAccent(t *testing.T) {
	const enough = 4.5 // WCAG AA for text
	app := test.NewTempApp(t)
	for name, is := range looks() {
		app.Settings().SetTheme(is)
		for _, id := range []string{"a", "b", "c", "d", "e", "f", "g", "h", "i", "j", "k", "l", "m", "n", "o", "p"} {
			if c := contrast(kit.AuthorColor(id), theme.Color(kit.ColorBubble)); c < enough {
				t.Errorf("%s: the name of %s, %v, has a contrast of %.1f", name, id, kit.AuthorColor(id), c)
			}
		}
		for text, ground := range map[fyne.ThemeColorName]fyne.ThemeColorName{
			theme.ColorNameForegroundOnPrimary: theme.ColorNamePrimary, kit.ColorText: theme.ColorNameSelection,
			theme.ColorNameForeground: theme.ColorNameOverlayBackground, kit.ColorNoticeText: kit.ColorNotice, kit.ColorDayText: kit.ColorDay,
			kit.ColorMuted: theme.ColorNameOverlayBackground,
		} {
			if c := contrast(theme.Color(text), theme.Color(ground)); c < enough {
				t.Errorf("%s: %s on %s has a contrast of %.1f", name, text, ground, c)
			}
		}
		const enoughOfAShape = 3 // WCAG AA for what is not text
		for _, ground := range []fyne.ThemeColorName{theme.ColorNameOverlayBackground, kit.ColorSidebar} {
			if c := contrast(theme.Color(theme.ColorNamePrimary), theme.Color(ground)); c < enoughOfAShape {
				t.Errorf("%s: the accent on %s has a contrast of %.1f", name, ground, c)
			}
		}
		for _, ground := range []fyne.ThemeColorName{theme.ColorNameInputBackground, theme.ColorNameOverlayBackground, theme.ColorNameBackground} {
			if c := contrast(theme.Color(theme.ColorNameInputBorder), theme.Color(ground)); c < enoughOfAShape {
				t.Errorf("%s: what is typed into or ticked ends on %s with a contrast of %.1f", name, ground, c)
			}
		}
		for _, text := range []fyne.ThemeColorName{kit.ColorText, kit.ColorSecondary, kit.ColorClock, theme.ColorNameHyperlink} {
			for _, ground := range []fyne.ThemeColorName{kit.ColorBubble, kit.ColorBubbleMine} {
				if c := contrast(theme.Color(text), theme.Color(ground)); c < enough {
					t.Errorf("%s: %s on %s has a contrast of %.1f", name, text, ground, c)
				}
			}
		}
	}
	for _, c := range kit.AvatarColors {
		if r := contrast(c, kit.OnAvatar); r < enough {
			t.Errorf("initials on %v have a contrast of %.1f", c, r)
		}
	}
}

func TestTheFocusIsSeenOnEveryButton(t *testing.T) {
	const enough = 3 // WCAG AA for what is not text
	app := test.NewTempApp(t)
	b := kit.NewButton("Join", nil, func() {})
	win := test.NewTempWindow(t, b)
	win.Resize(fyne.NewSize(100, 40))
	for name, is := range looks() {
		app.Settings().SetTheme(is)
		for _, b.Importance = range []widget.Importance{widget.MediumImportance, widget.HighImportance, widget.LowImportance, widget.DangerImportance} {
			b.Refresh()
			before := win.Canvas().Capture()
			win.Canvas().Focus(b)
			after := win.Canvas().Capture()
			win.Canvas().Unfocus()
			seen := 0.0
			for y := range before.Bounds().Dy() / 4 {
				x := before.Bounds().Dx() / 2
				seen = max(seen, contrast(before.At(x, y), after.At(x, y)))
			}
			if seen < enough {
				t.Errorf("%s: on a button of importance %d the focus has a contrast of %.1f", name, b.Importance, seen)
			}
		}
	}
}

func TestNetworkPageColoursMeetWCAGContrastInEveryTheme(t *testing.T) {
	const (
		text = 4.5 // WCAG AA for text
		mark = 3.0 // and for what else carries a meaning
	)
	app := test.NewTempApp(t)
	for name, is := range looks() {
		app.Settings().SetTheme(is)
		for _, c := range []struct {
			ink, ground fyne.ThemeColorName
			enough      float64
		}{
			{kit.ColorAlarmText, kit.ColorAlarm, text},
			{theme.ColorNameForeground, theme.ColorNameBackground, text},
			{kit.ColorSecondary, theme.ColorNameBackground, text},
			{theme.ColorNameForeground, kit.ColorBubble, text},
			{kit.ColorMuted, kit.ColorBubble, text},
			{theme.ColorNameError, kit.ColorBubble, text},
			{kit.ColorDayText, kit.ColorDay, text},
			{theme.ColorNameHyperlink, theme.ColorNameOverlayBackground, text},
			{kit.ColorMuted, theme.ColorNameOverlayBackground, text},
			{kit.ColorCrown, kit.ColorBubble, mark},
			{kit.ColorOnline, kit.ColorBubble, mark},
			{kit.ColorOffline, kit.ColorBubble, mark},
			{kit.ColorOnline, theme.ColorNameBackground, mark},
			{kit.ColorOffline, theme.ColorNameBackground, mark},
			{theme.ColorNamePrimary, kit.ColorBubble, mark},
		} {
			if got := contrast(theme.Color(c.ink), theme.Color(c.ground)); got < c.enough {
				t.Errorf("%s: %s on %s has a contrast of %.1f, want %.1f", name, c.ink, c.ground, got, c.enough)
			}
		}
	}
}

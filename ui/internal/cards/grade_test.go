package cards

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/theme"

	"tertulia/internal/locale"
	"tertulia/internal/view/cardview"
	"tertulia/ui/internal/sheetstest"
)

func TestClosedQuizTicksOnlyCorrectAnswers(t *testing.T) {
	sheetstest.New(t, locale.English)
	for _, c := range []struct {
		grade               cardview.Grade
		chosen, tick, cross bool
	}{{cardview.Right, false, true, false}, {cardview.Wrong, true, false, true}, {cardview.Wrong, false, false, false}} {
		item := cardview.Item{Mark: cardview.MarkRadio, Grade: c.grade, Chosen: c.chosen}
		drawn := Draw(&cardview.View{Items: []cardview.Item{item}}, Width(), LocalState{}).Objects
		tick := slices.ContainsFunc(drawn, func(o fyne.CanvasObject) bool { _, is := o.(*canvas.Line); return is })
		cross := slices.ContainsFunc(drawn, func(o fyne.CanvasObject) bool {
			r, is := o.(*canvas.Rectangle)
			return is && r.FillColor == theme.Color(theme.ColorNameError)
		})
		if tick != c.tick || cross != c.cross {
			t.Errorf("%+v has a tick: %t, a cross: %t", c, tick, cross)
		}
	}
}

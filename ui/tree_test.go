package ui

import (
	"fmt"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/test"

	"tertulia/ui/internal/drawtest"
	"tertulia/ui/internal/kit"
)

// known fails the test where a widget asks for the painting of something else than
// itself, which no window has.
func known(t *testing.T, o fyne.CanvasObject) (painted int) {
	t.Helper()
	drawtest.Each(o, func(o fyne.CanvasObject) {
		w, ok := o.(fyne.Widget)
		if !ok {
			return
		}
		if r, ok := test.WidgetRenderer(w).(*kit.PaintRenderer); ok {
			painted++
			if r.Paint.Self != w {
				t.Errorf("a %T asks for the painting of a %T", w, r.Paint.Self)
			}
		}
	})
	return painted
}

// swallowers lists the objects in o that take a kind of click and so keep the plain
// one from what is around them: the toolkit asks the topmost object that takes any.
func swallowers(o fyne.CanvasObject) (all []string) {
	var walk func(o fyne.CanvasObject, in fyne.Tappable)
	walk = func(o fyne.CanvasObject, in fyne.Tappable) {
		tap, taps := o.(fyne.Tappable)
		takes := false
		switch o.(type) {
		case fyne.SecondaryTappable, fyne.DoubleTappable, desktop.Mouseable:
			takes = true
		}
		if takes && !taps && in != nil {
			all = append(all, fmt.Sprintf("%T in %T", o, in))
		}
		if taps {
			in = tap
		}
		for _, c := range drawtest.Children(o) {
			walk(c, in)
		}
	}
	walk(o, nil)
	return all
}

func TestNothingInTheWindowSwallowsAClick(t *testing.T) {
	_, s := inRooms(t)
	look := func(where string) {
		t.Helper()
		for _, o := range append(s.win.win.Canvas().Overlays().List(), s.win.win.Content()) {
			for _, found := range swallowers(o) {
				t.Errorf("%s: a click on a %s is lost", where, found)
			}
		}
	}
	look("the room")
	s.win.pages.openFinder()
	look("the search")
	test.Type(s.win.rooms.Search.Entry, "a")
	look("the search of all")
	s.win.showSettings()
	look("the settings")
}

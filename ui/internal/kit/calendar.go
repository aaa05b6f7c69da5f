package kit

import (
	"strconv"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/lang"
	"fyne.io/fyne/v2/layout"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/internal/locale"
)

// Calendar shows the days of a month, of which one can be chosen.
type Calendar struct {
	Root   *fyne.Container
	title  *widget.RichText
	Days   *fyne.Container
	month  time.Time // first day of the displayed month
	marked time.Time
	today  time.Time
	Choose func(time.Time)
}

// NewCalendar returns a calendar at the month of marked.
func NewCalendar(marked, today time.Time, choose func(time.Time)) *Calendar {
	c := &Calendar{marked: marked, today: today, Choose: choose, Days: container.NewGridWithColumns(7)}
	c.title = Paragraph("", theme.SizeNameText, theme.ColorNameForeground, true)
	c.title.Wrapping = fyne.TextWrapOff
	turn := func(icon fyne.Resource, by int) fyne.CanvasObject {
		return NewIconButton("", icon, func() { c.turn(c.month.AddDate(0, by, 0)) })
	}
	previous := turn(theme.NavigateBackIcon(), -1)
	next := turn(theme.NavigateNextIcon(), 1)
	head := container.NewBorder(nil, nil, previous, next, container.NewCenter(c.title))
	c.Root = Column(4, head, c.Days)
	c.turn(time.Date(marked.Year(), marked.Month(), 1, 0, 0, 0, 0, marked.Location()))
	return c
}

// turn shows another month; the days after today cannot be chosen.
func (c *Calendar) turn(month time.Time) {
	const weeks, week = 6, 7 // always six weeks, for a constant height
	c.month = month
	SetParagraph(c.title, Tr(month.Month().String())+" "+strconv.Itoa(month.Year()))
	c.Days.Objects = nil
	first := int(firstWeekday(lang.SystemLocale()))
	for d := range week {
		name := []rune(Tr(time.Weekday((first + d) % week).String()))
		label := Paragraph(string(name[:3]), theme.SizeNameCaptionText, ColorMuted, false)
		label.Wrapping = fyne.TextWrapOff
		c.Days.Add(container.NewCenter(label))
	}
	for range (int(month.Weekday()) + week - first) % week {
		c.Days.Add(layout.NewSpacer())
	}
	for d := month; d.Month() == month.Month(); d = d.AddDate(0, 0, 1) {
		b := NewButton(strconv.Itoa(d.Day()), nil, func() { c.Choose(d) })
		b.Importance = widget.LowImportance
		if locale.DayOf(d) == locale.DayOf(c.marked) {
			b.Importance = widget.HighImportance
		}
		if d.After(c.today) {
			b.Disable()
		}
		c.Days.Add(b)
	}
	for len(c.Days.Objects) < week+weeks*week {
		c.Days.Add(layout.NewSpacer())
	}
	c.Days.Refresh()
}

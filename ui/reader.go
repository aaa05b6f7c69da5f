package ui

import (
	"strconv"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/lang"
	"fyne.io/fyne/v2/layout"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
)

// askDay asks for a day, beginning with the month of one as dayOf writes it,
// and goes to the first message of it or later.
func (c *conversation) askDay(day string) {
	at, err := time.ParseInLocation(time.DateOnly, day, time.Local)
	if err != nil {
		at = c.loop.now()
	}
	c.chooseDay(tr(textGoToDay), at, func(t time.Time) { c.loop.goToPage(chat.PageQuery{At: t}) })
}

// chooseDay opens a calendar at a day.
func (d *host) chooseDay(title string, at time.Time, use func(time.Time)) {
	var s *sheet
	c := newCalendar(at, d.calls.now(), func(t time.Time) {
		s.hide()
		use(t)
	})
	s = newSheet(d.win, title, tr(textClose), "", c.root, nil)
	s.show()
}

// calendar shows the days of a month, of which one can be chosen.
type calendar struct {
	root   *fyne.Container
	title  *widget.RichText
	days   *fyne.Container
	month  time.Time // its first day
	marked time.Time
	today  time.Time
	choose func(time.Time)
}

func newCalendar(marked, today time.Time, choose func(time.Time)) *calendar {
	c := &calendar{marked: marked, today: today, choose: choose, days: container.NewGridWithColumns(7)}
	c.title = paragraph("", theme.SizeNameText, theme.ColorNameForeground, true)
	c.title.Wrapping = fyne.TextWrapOff
	turn := func(icon fyne.Resource, by int) fyne.CanvasObject {
		return newIconButton("", icon, func() { c.turn(c.month.AddDate(0, by, 0)) })
	}
	head := container.NewBorder(nil, nil, turn(theme.NavigateBackIcon(), -1), turn(theme.NavigateNextIcon(), 1), container.NewCenter(c.title))
	c.root = column(4, head, c.days)
	c.turn(time.Date(marked.Year(), marked.Month(), 1, 0, 0, 0, 0, time.Local))
	return c
}

// turn shows another month; the days after today cannot be chosen.
func (c *calendar) turn(month time.Time) {
	const weeks, week = 6, 7 // the height is that of the longest month
	c.month = month
	setParagraph(c.title, tr(month.Month().String())+" "+strconv.Itoa(month.Year()))
	c.days.Objects = nil
	first := int(firstWeekday(lang.SystemLocale()))
	for d := range week {
		name := []rune(tr(time.Weekday((first + d) % week).String()))
		label := paragraph(string(name[:3]), theme.SizeNameCaptionText, colorMuted, false)
		label.Wrapping = fyne.TextWrapOff
		c.days.Add(container.NewCenter(label))
	}
	for range (int(month.Weekday()) + week - first) % week {
		c.days.Add(layout.NewSpacer())
	}
	for d := month; d.Month() == month.Month(); d = d.AddDate(0, 0, 1) {
		b := newButton(strconv.Itoa(d.Day()), nil, func() { c.choose(d) })
		b.Importance = widget.LowImportance
		if dayOf(d) == dayOf(c.marked) {
			b.Importance = widget.HighImportance
		}
		if d.After(c.today) {
			b.Disable()
		}
		c.days.Add(b)
	}
	for len(c.days.Objects) < week+weeks*week {
		c.days.Add(layout.NewSpacer())
	}
	c.days.Refresh()
}

// counter says below the composer how much still fits, when that is little.
type counter struct {
	root *fyne.Container
	text *canvas.Text
}

func newCounter() *counter {
	c := &counter{text: newText(textSizeTiny)}
	c.text.Alignment = fyne.TextAlignTrailing
	c.root = container.NewStack(c.text)
	c.root.Hide()
	return c
}

// set tells whether the counter came or went; it is gone below 0.
func (c *counter) set(bytes int) bool {
	was := c.root.Visible()
	if bytes < 0 {
		c.root.Hide()
		return was
	}
	ink := colorMuted
	if bytes == 0 {
		ink = theme.ColorNameError
	}
	write(c.text, textOfLeft(bytes), theme.Color(ink)).Refresh()
	c.root.Show()
	return !was
}

package cards

import (
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"tertulia/internal/view/cardview"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
)

// maxOvertime is how long a speaker's timer keeps running past the time limit. After that it is assumed to be
// abandoned and is hidden.
const maxOvertime = 10 * time.Minute

// clock returns the countdown text of v, or "", and schedules a Redraw for when the text changes. All
// countdowns tick together on whole seconds, because each change repaints the whole window.
func (d *Controller) clock(v *cardview.View) string {
	ends, closes := v.ClosesMS, v.ClosesMS != 0
	if s := speaker(v); s != nil && s.EndsMS != 0 {
		ends, closes = s.EndsMS, false
	}
	now, end := d.Calls.Now().Truncate(time.Second), time.UnixMilli(ends).Truncate(time.Second)
	left := end.Sub(now)
	switch {
	case ends == 0, left < -maxOvertime, closes && left < 0:
		return ""
	case closes && left > cardview.Countdown:
		d.scheduleRedraw(end.Add(-cardview.Countdown))
		return ""
	}
	d.scheduleRedraw(now.Add(time.Second))
	return cardview.Clock(left)
}

// scheduleRedraw schedules a Redraw at the given whole second. Requests for the same second are merged.
func (d *Controller) scheduleRedraw(at time.Time) {
	if d.wakes[at.Unix()] || d.Hidden() {
		return
	}
	d.wakes[at.Unix()] = true
	d.later(at.Sub(d.Calls.Now()), func() {
		delete(d.wakes, at.Unix())
		d.Redraw()
	})
}

// speaker returns the item of the current speaker, or nil.
func speaker(v *cardview.View) *cardview.Item {
	mayHaveSpeaker := !v.Closed && v.Current == ""
	for i := range v.Items {
		item := &v.Items[i]
		isTimed := item.EndsMS != 0
		hasFloor := mayHaveSpeaker && item.Strong && item.Mark == ""
		if isTimed || hasFloor {
			return item
		}
	}
	return nil
}

// timerText is the drawn text of a countdown. It is updated in place, so that each tick needs no new layout.
type timerText struct {
	text     *canvas.Text // nil if none is drawn
	size     float32
	right, y float32
}

// draw adds the countdown to s, right-aligned at right, and returns the width to reserve for any value.
func (c *timerText) draw(s *kit.Sketch, clock string, size, right, y float32) float32 {
	*c = timerText{size: size, right: right, y: y}
	c.text = c.ink(clock).Text(clock)
	s.Line(c.text, right-c.text.MinSize().Width, y)
	return typeset.TextWidth("+00:00", size, fyne.TextStyle{Bold: true}) + gap
}

func (c *timerText) ink(clock string) kit.Ink {
	ink := clockInk(clock)
	ink.Size = c.size
	return ink
}

func (c *timerText) set(clock string) {
	if c.text == nil || c.text.Text == clock {
		return
	}
	c.text.Text, c.text.Color = clock, c.ink(clock).Text(clock).Color
	size := c.text.MinSize()
	kit.Put(c.text, c.right-size.Width, c.y, size.Width, size.Height)
	c.text.Refresh()
}

// Tick updates the countdown in place from look. It reports false if anything else has changed, in which case
// the card must be redrawn.
func (d *Drawing) Tick(look LocalState) bool {
	if d == nil || look.ticks != d.look.ticks || look.ballot != d.look.ballot {
		return false
	}
	d.dial.set(look.clock)
	return true
}

package ui

import (
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
)

// How messages are reached without a mouse. The cursor stays in the composer: a
// message that is chosen is lit up, and what is written answers it.

// litTime is how long a message that was jumped to stays lit.
const litTime = 3 * time.Second

// step lights up the message after the one that is lit, or the one before it where
// by is -1; without any, the last one in view. It returns its key, "" when there is
// no further one: then none is lit.
func (l *messageList) step(by int) string {
	if l.lit == "" && by > 0 {
		return ""
	}
	i := l.last
	for j := l.anchor; j < l.last; j++ {
		if l.rows[j].key == l.lit {
			i = j
		}
	}
	for i += by; i >= 0 && i < len(l.rows) && !l.rows[i].isMessage(); {
		i += by
	}
	if i < 0 {
		return l.lit // the first of all
	}
	if i >= len(l.rows) {
		l.unlight()
		return ""
	}
	l.lit = l.rows[i].key
	l.reveal(i)
	return l.lit
}

// reveal scrolls as far as it takes to have row i in view.
func (l *messageList) reveal(i int) {
	y := l.offset
	for j := l.anchor; j < i; j++ {
		y += l.height(j)
	}
	for j := i; j < l.anchor; j++ {
		y -= l.height(j)
	}
	room := max(l.Size().Height-padList-l.height(i), padList)
	switch {
	case y < padList:
		l.scrollBy(padList - y)
	case y > room:
		l.scrollBy(room - y)
	default:
		l.settle()
	}
}

// corner is where the bubble of a message in view begins, else the zero position.
func (l *messageList) corner(key string) (at fyne.Position) {
	y := l.offset
	for i := l.anchor; i < l.last; i++ {
		if l.rows[i].key == key {
			return l.shape(i).top.AddXY(0, y)
		}
		y += l.height(i)
	}
	return at
}

// stepMessage chooses the next message to answer, or the one before.
func (c *conversation) stepMessage(by int) {
	if !c.InSight() {
		return
	}
	m := c.shown.message(c.list.step(by))
	if m == nil || !c.mayAnswer(m) {
		c.answer(quote{})
		return
	}
	c.startReply(m)
}

// chosenMenu opens the menu of the chosen message, or of the last one.
func (c *conversation) chosenMenu() {
	if c.list.lit == "" {
		c.stepMessage(-1)
	}
	if key := c.list.lit; key != "" {
		at := fyne.CurrentApp().Driver().AbsolutePositionForObject(c.list)
		c.messageMenu(key, "", at.Add(c.list.corner(key)).AddXY(20, 20))
	}
}

// endStepWith has the items of a message's menu end an answer that was only begun by stepping to it.
func (c *conversation) endStepWith(id string, items []*fyne.MenuItem) {
	if c.list.lit != id || c.reply.to.id != id || c.reply.to.edits || c.composer.Text != "" {
		return
	}
	for _, item := range items {
		if do := item.Action; do != nil {
			item.Action = func() {
				c.list.unlight()
				c.answer(quote{})
				do()
			}
		}
	}
}

// paging gets the keys that concern the messages while one writes.
func (c *conversation) paging(e *fyne.KeyEvent) {
	switch {
	case e.Name == desktop.KeyMenu, e.Name == fyne.KeyF10 && currentModifiers() == fyne.KeyModifierShift:
		c.chosenMenu()
	case e.Name != fyne.KeyF10:
		c.list.TypedKey(e)
	}
}

// fade takes the light off a message that was jumped to, after a while.
func (c *conversation) fade(key string) {
	time.AfterFunc(litTime, func() {
		c.loop.post(func() {
			if c.list.lit == key && c.reply.to.id != key {
				c.list.unlight()
			}
		})
	})
}

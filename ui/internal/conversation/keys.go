package conversation

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
)

// This file implements keyboard navigation of messages. The focus stays in the composer, while the chosen
// message is highlighted and becomes the reply target.

// highlightTime is how long a message stays highlighted after a jump to it.
const highlightTime = 3 * time.Second

// StepMessage moves the highlight and the reply target to the next (1) or previous (-1) message. After a
// jump, the first step back takes the message that the jump highlighted.
func (c *View) StepMessage(by int) {
	if !c.InSight() {
		return
	}
	m := c.shown.Message(c.List.Lit)
	mayTakeHighlighted := by <= 0 && m != nil && c.MayAnswer(m)
	if !mayTakeHighlighted || m.ID == c.Editor.Reply.To.ID || !slices.Contains(c.session.IdsInView(), m.ID) {
		m = c.shown.Message(c.List.Step(by))
	}
	if m == nil || !c.MayAnswer(m) {
		c.Editor.SetReply(rowview.Quote{})
		return
	}
	c.reply(m)
}

// chosenMenu opens the menu of the highlighted message, or else of the last message.
func (c *View) chosenMenu() {
	if c.List.Lit == "" {
		c.StepMessage(-1)
	}
	if key := c.List.Lit; key != "" {
		at := fyne.CurrentApp().Driver().AbsolutePositionForObject(c.List)
		c.popMenu(key, "", at.Add(c.List.Corner(key)).AddXY(20, 20), true)
	}
}

// endStepWith wraps the menu items so that they first cancel the empty reply that keyboard navigation to the
// message started.
func (c *View) endStepWith(id string, items []*fyne.MenuItem) {
	isEmptyReply := c.Editor.Reply.To.ID == id && !c.Editor.Reply.To.Edits && c.Editor.Field.Text == ""
	if c.List.Lit != id || !isEmptyReply {
		return
	}
	for _, item := range items {
		if do := item.Action; do != nil {
			item.Action = func() {
				c.List.ClearHighlight()
				c.Editor.SetReply(rowview.Quote{})
				do()
			}
		}
	}
}

// Paging handles the keys that scroll the messages or open their menu while the composer has the focus.
func (c *View) Paging(e *fyne.KeyEvent) {
	switch {
	case e.Name == desktop.KeyMenu, e.Name == fyne.KeyF10 && kit.CurrentModifiers() == fyne.KeyModifierShift:
		c.Editor.WhenCurrent(c.chosenMenu)
	case e.Name != fyne.KeyF10:
		c.List.TypedKey(e)
	}
}

// fade removes the highlight from a jump target after [highlightTime]. The current search hit and the reply target
// stay highlighted.
func (c *View) fade(key string) {
	time.AfterFunc(highlightTime, func() {
		c.session.Post(func() {
			if c.List.Lit == key && c.Editor.Reply.To.ID != key && !c.Search.InRoom.Root.Visible() {
				c.List.ClearHighlight()
			}
		})
	})
}

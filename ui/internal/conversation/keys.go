package conversation

import (
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
)

// How messages are reached without a mouse. The cursor stays in the composer: a
// message that is chosen is lit up, and what is written answers it.

// litTime is how long a message that was jumped to stays lit.
const litTime = 3 * time.Second

// StepMessage chooses the next message to answer, or the one before.
func (c *View) StepMessage(by int) {
	if !c.InSight() {
		return
	}
	m := c.shown.Message(c.List.Step(by))
	if m == nil || !c.MayAnswer(m) {
		c.Editor.Answer(present.Quote{})
		return
	}
	c.reply(m)
}

// chosenMenu opens the menu of the chosen message, or of the last one.
func (c *View) chosenMenu() {
	if c.List.Lit == "" {
		c.StepMessage(-1)
	}
	if key := c.List.Lit; key != "" {
		at := fyne.CurrentApp().Driver().AbsolutePositionForObject(c.List)
		c.popMenu(key, "", at.Add(c.List.Corner(key)).AddXY(20, 20), true)
	}
}

// endStepWith has the items of a message's menu end an answer that was only begun by stepping to it.
func (c *View) endStepWith(id string, items []*fyne.MenuItem) {
	if c.List.Lit != id || c.Editor.Reply.To.ID != id || c.Editor.Reply.To.Edits || c.Editor.Field.Text != "" {
		return
	}
	for _, item := range items {
		if do := item.Action; do != nil {
			item.Action = func() {
				c.List.Unlight()
				c.Editor.Answer(present.Quote{})
				do()
			}
		}
	}
}

// Paging gets the keys that concern the messages while one writes.
func (c *View) Paging(e *fyne.KeyEvent) {
	switch {
	case e.Name == desktop.KeyMenu, e.Name == fyne.KeyF10 && kit.CurrentModifiers() == fyne.KeyModifierShift:
		c.chosenMenu()
	case e.Name != fyne.KeyF10:
		c.List.TypedKey(e)
	}
}

// fade takes the light off a message that was jumped to, after a while. The current hit of a search keeps it.
func (c *View) fade(key string) {
	time.AfterFunc(litTime, func() {
		c.session.Post(func() {
			if c.List.Lit == key && c.Editor.Reply.To.ID != key && !c.Search.InRoom.Root.Visible() {
				c.List.Unlight()
			}
		})
	})
}

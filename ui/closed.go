package ui

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/layout"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
)

// closed stands in place of the composer where nobody can write: it says why, and
// offers what can be done.
type closed struct {
	OnInvite func()
	OnRemove func()

	root    *fyne.Container
	why     *widget.RichText
	buttons *fyne.Container
	invite  *button
	remove  *button
	direct  *directBar // in place of buttons
}

func newClosed() *closed {
	c := &closed{why: paragraph("", theme.SizeNameText, theme.ColorNameForeground, false)}
	c.invite = newButton(tr(textJoinRoom), nil, func() { c.OnInvite() })
	c.invite.Importance = widget.HighImportance
	c.remove = newButton("", nil, func() { c.OnRemove() })
	c.buttons = container.New(layout.NewRowWrapLayout(), c.invite, c.remove)
	c.direct = newDirectBar()
	c.root = column(2, c.why, padded(0, 0, 8, 0, container.NewStack(c.buttons, c.direct.root)))
	c.root.Hide()
	return c
}

// set tells whether it came, went or says something else.
func (c *closed) set(r *chat.Room, text string) bool {
	if c.why.String() == text && c.root.Visible() == (text != "") {
		return false
	}
	setParagraph(c.why, text)
	show(c.invite, r.State != chat.Archived && !knocks(r) && !r.Private() && !r.Waiting.Unlinked)
	c.remove.SetText(goName(r))
	relayout(c.buttons)
	show(c.buttons, !c.direct.set(r) && text != tr(textWaitMoment)) // a moment later one can write
	show(c.root, text != "")
	return true
}

package rooms

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/layout"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/action"
	"tertulia/internal/view/roomtext"
	"tertulia/ui/internal/kit"
)

// ReadOnlyBar is the bar that replaces the composer when the user cannot post. It shows the reason and the
// available actions.
type ReadOnlyBar struct {
	OnInvite func()
	OnRemove func()

	Root    *fyne.Container
	Why     *widget.RichText
	Buttons *fyne.Container
	Invite  *kit.Button
	Remove  *kit.Button
	Direct  *DirectBar // replaces Buttons in a direct chat
}

// NewReadOnlyBar returns a bar that is hidden.
func NewReadOnlyBar(actions action.Set) *ReadOnlyBar {
	c := &ReadOnlyBar{Why: kit.Paragraph("", theme.SizeNameText, theme.ColorNameForeground, false)}
	c.Invite = kit.NewButton(kit.Tr(phrase.JoinRoom), nil, func() { c.OnInvite() })
	c.Remove = kit.NewButton("", nil, func() { c.OnRemove() })
	c.Buttons = container.New(layout.NewRowWrapLayout(), c.Invite, c.Remove)
	c.Direct = newDirectBar(actions)
	c.Root = kit.Column(2, c.Why, kit.Padded(0, 0, 8, 0, container.NewStack(c.Buttons, c.Direct.Root)))
	c.Root.Hide()
	return c
}

// Set shows text as the reason, or hides the bar if text is empty. It reports whether anything changed.
func (c *ReadOnlyBar) Set(r *chat.Room, text string) bool {
	if c.Why.String() == text && c.Root.Visible() == (text != "") {
		return false
	}
	kit.SetParagraph(c.Why, text)
	isPending := roomtext.AwaitsApproval(r) || r.Waiting.Reason == chat.WaitMailbox
	cannotRejoin := r.State == chat.Archived || r.Private() || r.Waiting.Unlinked
	kit.SetVisible(c.Invite, !isPending && !cannotRejoin)
	c.labelInvite(r)
	c.Remove.SetText(roomtext.LeaveLabel(kit.Lang(), r))
	kit.Relayout(c.Buttons)
	kit.SetVisible(c.Buttons, !c.Direct.set(r) && text != kit.Tr(phrase.WaitMoment)) // no buttons during a brief wait
	kit.SetVisible(c.Root, text != "")
	return true
}

// labelInvite makes Invite the main button, unless joining continues without a new invite.
func (c *ReadOnlyBar) labelInvite(r *chat.Room) {
	label, importance := phrase.JoinRoom, widget.HighImportance
	if r.State == chat.Joining {
		label, importance = phrase.AnotherInvite, widget.MediumImportance
	}
	c.Invite.Importance = importance
	c.Invite.SetText(kit.Tr(label))
}

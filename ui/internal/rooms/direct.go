package rooms

import (
	"context"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/layout"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/action"
	"tertulia/internal/view/roomtext"
	"tertulia/ui/internal/kit"
)

// DirectBar holds the buttons for a direct chat in which the user cannot post, such as a pending request or a
// blocked contact.
type DirectBar struct {
	Root                                          *fyne.Container
	Accept, refuse, block, unblock, again, remove *kit.Button
}

func newDirectBar(actions action.Set) *DirectBar {
	b := &DirectBar{Root: container.New(layout.NewRowWrapLayout())}
	add := func(label string) *kit.Button {
		x := kit.NewButton(label, nil, nil)
		b.Root.Add(x)
		return x
	}
	b.Accept = add(kit.Tr(phrase.Accept))
	b.refuse = add(kit.Tr(phrase.Refuse))
	b.block = add(actions.Block(&chat.Person{}).Label)
	b.unblock = add(actions.Block(&chat.Person{Blocked: true}).Label)
	b.again = add(kit.Tr(phrase.WriteAgain))
	b.remove = add(kit.Tr(phrase.RemoveRoom))
	b.Accept.Importance = widget.HighImportance
	b.Accept.Refresh()
	return b
}

// set shows the buttons that apply to r, and reports whether the bar is visible.
func (b *DirectBar) set(r *chat.Room) bool {
	why := r.Waiting.Reason
	for _, x := range []*kit.Button{b.Accept, b.refuse, b.block} {
		kit.SetVisible(x, why == chat.WaitRequest)
	}
	kit.SetVisible(b.unblock, why == chat.WaitBlocked)
	kit.SetVisible(b.again, why == chat.WaitOver)
	kit.SetVisible(b.remove, why != chat.WaitRequest)
	kit.Relayout(b.Root)
	kit.SetVisible(b.Root, roomtext.DirectClosed(r))
	return roomtext.DirectClosed(r)
}

// Connect sets the buttons' actions.
func (b *DirectBar) Connect(d *Dialogs, forOpen func(func(chat.Room)) func()) {
	answer := func(yes bool) func() {
		return forOpen(func(r chat.Room) {
			b.Accept.Disable()
			b.refuse.Disable()
			request := func(ctx context.Context) error { return d.Node.AnswerRequest(ctx, r.ID, yes) }
			done := func(err error) {
				b.Accept.Enable()
				b.refuse.Enable()
				d.Notice.Fail(err)
			}
			if yes {
				d.Calls.Do(request, done)
			} else {
				d.Leave(r.ID, request, done)
			}
		})
	}
	b.Accept.OnTapped, b.refuse.OnTapped = answer(true), answer(false)
	b.block.OnTapped = forOpen(func(r chat.Room) { d.Do(d.Actions().Block(&r.With)) })
	b.unblock.OnTapped, b.remove.OnTapped = b.block.OnTapped, forOpen(d.AskLeave)
	b.again.OnTapped = forOpen(func(r chat.Room) { d.Members.OpenDirect(r.With.ID, r.Name) })
}

package ui

import (
	"cmp"
	"context"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/layout"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
)

// Direct conversations and notes.

// openDirect opens the conversation with a person, by id. Without one, it opens the notes.
func (d *memberDialogs) openDirect(person string, done func(error)) {
	d.enter(func(ctx context.Context) (chat.Room, error) { return d.node.OpenDirect(ctx, "", "", person) }, done)
}

// offerContact adds below the card in the sheet s what one can do with the person of a member.
func (d *memberDialogs) offerContact(s *sheet, body *fyne.Container, room *chat.Room, m *chat.Member) {
	p := personOf(m)
	if p == nil || m.Self {
		return
	}
	buttons := container.NewHBox()
	if (p.Owner || p.Bot) && p.ID != room.With.ID {
		write := newButton(tr(textWriteTo), theme.MailComposeIcon(), func() {
			d.openDirect(p.ID, func(err error) {
				if s.fail(err); err == nil {
					d.hideMembers()
				}
			})
		})
		write.Importance = widget.HighImportance
		buttons.Add(write)
	}
	buttons.Add(newButton(tr(blockName(p)), nil, func() {
		s.hide()
		d.toggleBlock(*p)
	}))
	body.Objects = slices.Insert(body.Objects, 1, padded(0, 4, 8, 0, buttons))
}

// hideMembers closes all sheets that show members.
func (d *host) hideMembers() {
	for _, f := range slices.Backward(d.followers) {
		f.sheet.hide()
	}
}

// directBar has the buttons of a direct conversation in which one cannot write.
type directBar struct {
	root                                          *fyne.Container
	accept, refuse, block, unblock, again, remove *button
}

func newDirectBar() *directBar {
	b := &directBar{root: container.New(layout.NewRowWrapLayout())}
	add := func(label string) *button {
		x := newButton(tr(label), nil, nil)
		b.root.Add(x)
		return x
	}
	b.accept, b.refuse, b.block = add(textAccept), add(textRefuse), add(textBlock)
	b.unblock, b.again, b.remove = add(textUnblock), add(textWriteAgain), add(textRemoveRoom)
	b.accept.Importance = widget.HighImportance
	b.accept.Refresh()
	return b
}

// set reports whether the bar is shown.
func (b *directBar) set(r *chat.Room) bool {
	why := r.Waiting.Reason
	for _, x := range []*button{b.accept, b.refuse, b.block} {
		show(x, why == chat.WaitRequest)
	}
	show(b.unblock, why == chat.WaitBlocked)
	show(b.again, why == chat.WaitOver)
	show(b.remove, why != chat.WaitRequest)
	relayout(b.root)
	show(b.root, directClosed(r))
	return directClosed(r)
}

// connect says what the buttons do.
func (b *directBar) connect(d *roomDialogs, forOpen func(func(chat.Room)) func()) {
	answer := func(yes bool) func() {
		return forOpen(func(r chat.Room) {
			b.accept.Disable()
			b.refuse.Disable()
			d.calls.act(func(ctx context.Context) error { return d.node.AnswerRequest(ctx, r.ID, yes) }, func(err error) {
				b.accept.Enable()
				b.refuse.Enable()
				d.notice.fail(err)
			})
		})
	}
	b.accept.OnTapped, b.refuse.OnTapped = answer(true), answer(false)
	b.block.OnTapped = forOpen(func(r chat.Room) { d.members.toggleBlock(r.With) })
	b.unblock.OnTapped, b.remove.OnTapped = b.block.OnTapped, forOpen(d.askLeave)
	b.again.OnTapped = forOpen(func(r chat.Room) { d.members.openDirect(r.With.ID, d.notice.fail) })
}

// directStates say why one cannot write in a direct conversation.
var directStates = map[chat.WaitReason]string{chat.WaitRequest: textRequest, chat.WaitBlocked: textBlocked, chat.WaitOver: textNoMember}

func directClosed(r *chat.Room) bool { return directStates[r.Waiting.Reason] != "" }

// privateState is roomState of a private room that this computer is in.
func privateState(r *chat.Room) string {
	switch {
	case r.Kind == chat.Notes:
		return tr(textOnlyYou)
	case directClosed(r):
		return tr(directStates[r.Waiting.Reason])
	case r.Waiting.Reason == chat.WaitConsent:
		return tr(textNotAccepted)
	case r.Online > 1:
		return tr(textPresent)
	}
	return tr(textAway)
}

// roomFace is what the face of a room derives from: a direct conversation has that of the other person.
func roomFace(r *chat.Room) string { return cmp.Or(r.With.ID, r.ID) }

// successorOf returns the id of the room that has taken the place of one that is gone, "" if there is none.
// That happens when two people ask each other at once.
func successorOf(gone string, before, now []chat.Room) string {
	was, _ := roomIn(before, gone)
	i := slices.IndexFunc(now, func(r chat.Room) bool { return r.Kind == was.Kind && r.With.ID == was.With.ID && mayWrite(&r) })
	if !was.Private() || i < 0 || hasRoom(now, gone) {
		return ""
	}
	return now[i].ID
}

// begun returns a notification of a direct conversation that has just come with a request or with messages.
func (n *news) begun(r *chat.Room, quiet bool) (note notification, ok bool) {
	note = notification{Room: r.ID, Title: visibleLine(r.Name), Open: tr(textOpen)}
	switch {
	case quiet || r.Kind != chat.Direct || r.State != chat.Joined || n.synced:
		return note, false
	case r.Waiting.Reason == chat.WaitRequest:
		note.Text = tr(textRequest)
	case r.Unread > 0 && r.Last != nil:
		note.Text = newsText(r.Last)
	default:
		return note, false
	}
	n.told = true
	return note, true
}

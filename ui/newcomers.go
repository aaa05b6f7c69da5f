package ui

import (
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
)

// door asks an admin about newcomers, one after the other. It is gone while nobody waits.
type door struct {
	OnAnswer func(who chat.Newcomer, yes bool, done func())
	OnResize func() // it wants another height after a click

	root          *fyne.Container
	text          *widget.RichText
	yes, no, next *button
	waiting       []chat.Newcomer
	asked         int // the one of them that the door asks about
}

func newDoor() *door {
	d := &door{text: paragraph("", theme.SizeNameText, colorNoticeText, false)}
	d.yes = newButton(tr(textLetIn), nil, func() { d.answer(true) })
	d.yes.Importance = widget.HighImportance
	d.no = newButton(tr(textRefuse), nil, func() { d.answer(false) })
	d.next = newIconButton(tr(textNextOne), theme.NavigateNextIcon(), func() {
		d.asked = (d.asked + 1) % len(d.waiting)
		if d.ask() {
			d.OnResize()
		}
	})
	buttons := container.NewCenter(container.NewHBox(d.yes, d.no, d.next))
	d.root = container.NewStack(newGround(colorNotice, 0), padded(6, 6, padEdge-8, padEdge, container.NewBorder(nil, nil, nil, buttons, d.text)))
	d.root.Hide()
	return d
}

func (d *door) answer(yes bool) {
	buttons := []*button{d.yes, d.no, d.next}
	for _, b := range buttons {
		b.Disable()
	}
	d.OnAnswer(d.waiting[d.asked], yes, func() {
		for _, b := range buttons {
			b.Enable()
		}
	})
}

// set tells whether the door wants another height.
func (d *door) set(r *chat.Room) bool {
	if len(r.Newcomers) == 0 {
		was := d.root.Visible()
		d.root.Hide()
		d.waiting, d.asked = nil, 0
		return was
	}
	at := -1
	if len(d.waiting) > 0 { // the question stays under the hand
		at = slices.IndexFunc(r.Newcomers, func(x chat.Newcomer) bool { return x.PeerID == d.waiting[d.asked].PeerID })
	}
	if at < 0 { // it was answered: the next one has its place now
		at = d.asked % len(r.Newcomers)
	}
	d.waiting, d.asked = r.Newcomers, at
	show(d.next, len(d.waiting) > 1)
	changed := d.ask() || !d.root.Visible()
	d.root.Show()
	return changed
}

// ask writes the question, and tells whether it is another one.
func (d *door) ask() bool {
	words := newcomerText(&d.waiting[d.asked])
	if all := len(d.waiting); all > 1 {
		words += " (" + tr(textSomeOfAll, args{"Some": count(uint64(d.asked + 1)), "All": count(uint64(all))}) + ")"
	}
	return setParagraph(d.text, words)
}

// newcomerText says who would like to join.
func newcomerText(n *chat.Newcomer) string {
	words, text := args{"Name": quotedName(n.Name), "By": visibleLine(n.InvitedBy)}, textWouldJoinBy
	if n.Namesake != "" {
		words["Name"] = withTag(quotedName(n.Name), tr(textNamesakeShort))
	}
	if n.InvitedBy == "" {
		text = textWouldJoin
	}
	if n.RemovedBy == "" {
		return tr(text, words)
	}
	return tr(text, words) + " " + tr(textRemovedBefore, args{"By": visibleLine(n.RemovedBy)})
}

// quotedName marks where the name of a newcomer begins and ends, so that it cannot pass for a part
// of the sentence.
func quotedName(name string) string {
	return "“" + strings.NewReplacer("“", "'", "”", "'", "„", "'", "\"", "'").Replace(visibleLine(name)) + "”"
}

func quotedNames(who []chat.Newcomer) []string {
	names := make([]string, len(who))
	for i := range who {
		names[i] = quotedName(who[i].Name)
	}
	return names
}

// refusedForm lists the newcomers that were refused, so that an admin can still let them in.
func (d *roomDialogs) refusedForm(room *chat.Room, fail func(error)) fyne.CanvasObject {
	list := column(2)
	for _, who := range room.Refused {
		var in *button
		var line *fyne.Container
		in = newButton(tr(textLetIn), nil, func() {
			in.Disable()
			d.calls.act(func(ctx context.Context) error { return d.node.AcceptNewcomer(ctx, room.ID, who.PeerID) }, func(err error) {
				in.Enable()
				show(line, err != nil)
				fail(err)
			})
		})
		line = container.NewBorder(nil, nil, nil, container.NewCenter(in), small(tr(textRefusedBy, args{"By": visibleLine(who.RefusedBy), "Name": quotedName(who.Name)})))
		list.Add(line)
	}
	if len(room.Refused) > 0 {
		list.Add(small(tr(textRefusedAbout)))
	}
	return padded(0, 0, 20, 0, list)
}

// knocks reports whether the person waits until an admin lets them into a room.
func knocks(r *chat.Room) bool {
	return r.State == chat.Joining && r.Waiting.Reason == chat.WaitApproval
}

// answer lets somebody into a room or does not.
func (d *roomDialogs) answer(room string, who chat.Newcomer, yes bool, done func()) {
	answer := d.node.RefuseNewcomer
	if yes {
		answer = d.node.AcceptNewcomer
	}
	d.calls.act(func(ctx context.Context) error { return answer(ctx, room, who.PeerID) }, func(err error) {
		done()
		d.notice.fail(err)
	})
}

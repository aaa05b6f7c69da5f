package rooms

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/roomtext"
	"tertulia/ui/internal/kit"
)

// ApprovalBar is the bar that asks an admin to admit or refuse newcomers, one at a time. It is hidden while nobody
// is waiting.
type ApprovalBar struct {
	OnAnswer func(who chat.Newcomer, yes bool, done func())
	OnAll    func(who []chat.Newcomer, done func())
	OnResize func() // called when a click may have changed the height

	Root          *fyne.Container
	Text          *widget.RichText
	Yes, No, Next *kit.Button
	All           *kit.Button
	waiting       []chat.Newcomer
	asked         int // index in waiting of the displayed newcomer
}

// NewApprovalBar returns a hidden bar.
func NewApprovalBar() *ApprovalBar {
	d := &ApprovalBar{Text: kit.Paragraph("", theme.SizeNameText, kit.ColorNoticeText, false)}
	d.Yes = kit.NewButton(kit.Tr(phrase.LetIn), nil, func() { d.answer(true) })
	d.Yes.Importance = widget.HighImportance
	d.No = kit.NewButton(kit.Tr(phrase.Refuse), nil, func() { d.answer(false) })
	d.Next = kit.NewIconButton(kit.Tr(phrase.NextOne), theme.NavigateNextIcon(), func() {
		d.asked = (d.asked + 1) % len(d.waiting)
		if d.ask() {
			d.OnResize()
		}
	})
	d.All = kit.NewButton("", nil, func() { d.OnAll(roomtext.BulkAdmissible(d.waiting), d.pause()) })
	buttons := container.NewCenter(container.NewVBox(container.NewHBox(d.Yes, d.No, d.Next), d.All))
	row := kit.Padded(6, 6, kit.PadEdge-8, kit.PadEdge, container.NewBorder(nil, nil, nil, buttons, d.Text))
	d.Root = container.NewStack(kit.NewBackground(kit.ColorNotice, 0), row)
	d.Root.Hide()
	return d
}

func (d *ApprovalBar) answer(yes bool) { d.OnAnswer(d.waiting[d.asked], yes, d.pause()) }

// pause disables the buttons and returns a function that re-enables them.
func (d *ApprovalBar) pause() (done func()) {
	buttons := []*kit.Button{d.Yes, d.No, d.Next, d.All}
	for _, b := range buttons {
		b.Disable()
	}
	return func() {
		for _, b := range buttons {
			b.Enable()
		}
	}
}

// Set shows the newcomers of r, and reports whether the bar's height may have changed.
func (d *ApprovalBar) Set(r *chat.Room) bool {
	if len(r.Newcomers) == 0 {
		was := d.Root.Visible()
		d.Root.Hide()
		d.waiting, d.asked = nil, 0
		return was
	}
	at := -1
	if len(d.waiting) > 0 { // keep showing the same newcomer, in case the user is about to click
		at = slices.IndexFunc(r.Newcomers, func(x chat.Newcomer) bool { return x.PeerID == d.waiting[d.asked].PeerID })
	}
	if at < 0 { // that newcomer was answered; the next now has the same index
		at = d.asked % len(r.Newcomers)
	}
	d.waiting, d.asked = r.Newcomers, at
	kit.SetVisible(d.Next, len(d.waiting) > 1)
	all := len(roomtext.BulkAdmissible(d.waiting))
	changed := d.ask() || !d.Root.Visible() || d.All.Visible() != (all > 1)
	kit.SetVisible(d.All, all > 1)
	if text := kit.Tr(phrase.LetAllIn, locale.Args{"Count": kit.Lang().Number(uint64(all))}); text != d.All.Text {
		d.All.SetText(text)
	}
	d.Root.Show()
	return changed
}

// ask sets the question's text and reports whether it changed.
func (d *ApprovalBar) ask() bool {
	words := roomtext.NewcomerText(kit.Lang(), &d.waiting[d.asked])
	if all := len(d.waiting); all > 1 {
		position := kit.Lang().Number(uint64(d.asked + 1))
		total := kit.Lang().Number(uint64(all))
		words += " (" + kit.Tr(phrase.SomeOfAll, locale.Args{"Some": position, "All": total}) + ")"
	}
	return kit.SetParagraph(d.Text, words)
}

// refusedForm lists the newcomers that were refused, so that an admin can still let them in.
func (d *Dialogs) refusedForm(room *chat.Room, fail func(error)) fyne.CanvasObject {
	list := kit.Column(0)
	for _, who := range room.Refused {
		var row *kit.Row
		a := d.Actions().Readmit(room, who)
		row = kit.NewRow(kit.RowWords{Icon: InviteIcon, Title: a.Label, Below: a.Below}, func() {
			row.Button.Disable()
			d.Run(a, nil, func(err error) {
				row.Button.Enable()
				kit.SetVisible(row, err != nil)
				fail(err)
			})
		})
		list.Add(row)
	}
	if len(room.Refused) > 0 {
		list.Add(kit.Small(kit.Tr(phrase.RefusedAbout)))
	}
	return list
}

// LetIn admits newcomers one by one, skipping any who are no longer waiting.
func (d *Dialogs) LetIn(room string, who []chat.Newcomer, done func(error)) {
	actions := d.Actions()
	d.Calls.Do(func(ctx context.Context) error { return actions.LetIn(ctx, room, who) }, done)
}

// Answer admits or refuses a newcomer.
func (d *Dialogs) Answer(room string, who chat.Newcomer, yes bool, done func()) {
	answer := d.Node.RefuseNewcomer
	if yes {
		answer = d.Node.AcceptNewcomer
	}
	d.Calls.Do(func(ctx context.Context) error { return answer(ctx, room, who.PeerID) }, func(err error) {
		done()
		d.Notice.Fail(err)
	})
}

// AskAbout opens a dialog to admit or refuse a newcomer.
func (d *Dialogs) AskAbout(room chat.Room, who chat.Newcomer) {
	d.Show(d.Actions().Newcomer(&room, who))
}

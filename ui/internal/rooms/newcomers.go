package rooms

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/layout"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/action"
	"tertulia/internal/view/roomtext"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
)

// ApprovalBar is the bar that asks an admin to admit or refuse newcomers, one at a time. It is hidden while nobody
// is waiting.
type ApprovalBar struct {
	OnResize func() // called when a click may have changed the height

	Root          *fyne.Container
	Text          *widget.RichText
	Yes, No, Next *kit.Button
	All           *kit.Button

	host     *sheets.Host
	room     string // room ID
	admitAll action.Action
	waiting  []chat.Newcomer
	asked    int // index in waiting of the displayed newcomer
}

// NewApprovalBar returns a hidden bar.
func NewApprovalBar(host *sheets.Host) *ApprovalBar {
	d := &ApprovalBar{host: host, Text: kit.Paragraph("", theme.SizeNameText, kit.ColorNoticeText, false)}
	admit, refuse := host.Actions().AnswerNewcomer("", "") // the labels are the same for every newcomer
	d.Yes = kit.NewButton(admit.Label, nil, func() { d.answer(true) })
	d.Yes.Importance = widget.HighImportance
	d.No = kit.NewButton(refuse.Label, nil, func() { d.answer(false) })
	d.Next = kit.NewIconButton(kit.Tr(phrase.NextOne), theme.NavigateNextIcon(), func() {
		d.asked = (d.asked + 1) % len(d.waiting)
		if d.ask() {
			d.OnResize()
		}
	})
	d.All = kit.NewButton("", nil, func() { d.run(d.admitAll) })
	// The answers stay in the top right corner when the other buttons come and go, so that a click cannot hit the wrong one.
	answers := container.NewHBox(layout.NewSpacer(), d.Next, d.Yes, d.No)
	buttons := container.NewVBox(answers, d.All)
	row := kit.Padded(6, 6, kit.PadEdge-8, kit.PadEdge, container.NewBorder(nil, nil, nil, buttons, d.Text))
	d.Root = container.NewStack(kit.NewBackground(kit.ColorNotice, 0), row)
	d.Root.Hide()
	return d
}

// answer admits or refuses the displayed newcomer.
func (d *ApprovalBar) answer(yes bool) {
	admit, refuse := d.host.Actions().AnswerNewcomer(d.room, d.waiting[d.asked].PeerID)
	if yes {
		d.run(admit)
	} else {
		d.run(refuse)
	}
}

// run runs a, and disables the buttons meanwhile.
func (d *ApprovalBar) run(a action.Action) {
	buttons := []*kit.Button{d.Yes, d.No, d.Next, d.All}
	for _, b := range buttons {
		b.Disable()
	}
	d.host.Run(a, nil, func(err error) {
		for _, b := range buttons {
			b.Enable()
		}
		sheets.Fail(d.host.Notice, err)
	})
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
	d.room, d.admitAll = r.ID, d.host.Actions().AdmitAll(r)
	changed := d.ask() || !d.Root.Visible() || d.All.Visible() != d.admitAll.Offered()
	kit.SetVisible(d.All, d.admitAll.Offered())
	if d.admitAll.Label != d.All.Text {
		d.All.SetText(d.admitAll.Label)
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
	d.Run(d.Actions().Admit(room, who), nil, done)
}

// AskAbout opens a dialog to admit or refuse a newcomer.
func (d *Dialogs) AskAbout(room chat.Room, who chat.Newcomer) {
	d.Show(d.Actions().Newcomer(&room, who))
}

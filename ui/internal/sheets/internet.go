package sheets

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/layout"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/ui/internal/kit"
)

// InternetQuestion asks whether to search for people in other networks. It is part of a dialog or of a conversation,
// and never takes the keyboard focus by itself.
type InternetQuestion struct {
	OnAnswer   func(error) // called once the node has stored the answer, or has failed to
	OnTurnedOn func()      // called after OnAnswer if the search is now on; may be nil

	Root *fyne.Container
}

// NewInternetQuestion returns a hidden question, on a background whose corners have the given radius.
func (d *Host) NewInternetQuestion(radius float32) *InternetQuestion {
	q := &InternetQuestion{}
	dialog := d.Actions().InternetQuestion(nil)
	yes, no, details := dialog.Items[0], dialog.Items[1], dialog.Items[2]
	turnOn := kit.NewButton(yes.Label, nil, func() { d.Run(yes, nil, q.turnedOn) })
	turnOn.Importance = widget.HighImportance
	leaveOff := kit.NewButton(no.Label, nil, func() { d.Run(no, nil, q.OnAnswer) })
	explain := kit.NewButton(details.Label, nil, func() { d.Do(details) })
	explain.Importance = widget.LowImportance
	buttons := container.NewHBox(explain, layout.NewSpacer(), turnOn, leaveOff)
	title := kit.Paragraph(dialog.Title, theme.SizeNameText, kit.ColorNoticeText, true)
	text := kit.Paragraph(dialog.Text, theme.SizeNameText, kit.ColorNoticeText, false)
	body := kit.Column(0, kit.Column(-14, title, text), buttons)
	q.Root = container.NewStack(kit.NewBackground(kit.ColorNotice, radius), kit.Padded(2, 8, 4, 10, body))
	q.Root.Hide()
	return q
}

func (q *InternetQuestion) turnedOn(err error) {
	q.OnAnswer(err)
	if err == nil && q.OnTurnedOn != nil {
		q.OnTurnedOn()
	}
}

// Set shows or hides the question, and reports whether that is a change.
func (q *InternetQuestion) Set(shown bool) (changed bool) {
	changed = shown != q.Root.Visible()
	kit.SetVisible(q.Root, shown)
	return changed
}

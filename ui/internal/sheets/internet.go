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
	OnAnswer func(error) // called once the node has stored the answer, or has failed to

	Root *fyne.Container
}

// NewInternetQuestion returns a hidden question, on a background whose corners have the given radius.
func (d *Host) NewInternetQuestion(radius float32) *InternetQuestion {
	q := &InternetQuestion{}
	dialog := d.Actions().InternetQuestion(nil)
	buttons := container.NewHBox(layout.NewSpacer())
	for i, answer := range dialog.Items {
		button := kit.NewButton(answer.Label, nil, func() { d.Run(answer, nil, q.OnAnswer) })
		if i == 0 {
			button.Importance = widget.HighImportance
		}
		buttons.Add(button)
	}
	title := kit.Paragraph(dialog.Title, theme.SizeNameText, kit.ColorNoticeText, true)
	text := kit.Paragraph(dialog.Text, theme.SizeNameText, kit.ColorNoticeText, false)
	body := kit.Column(0, kit.Column(-14, title, text), buttons)
	q.Root = container.NewStack(kit.NewBackground(kit.ColorNotice, radius), kit.Padded(2, 8, 4, 10, body))
	q.Root.Hide()
	return q
}

// Set shows or hides the question, and reports whether that is a change.
func (q *InternetQuestion) Set(shown bool) (changed bool) {
	changed = shown != q.Root.Visible()
	kit.SetVisible(q.Root, shown)
	return changed
}

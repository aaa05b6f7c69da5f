package cards

import (
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/cardview"
	"tertulia/ui/internal/kit"
)

// question is the dialog that confirms a move. The text of a close is updated from the card, because votes
// arrive and phones leave while the dialog is open. Other moves carry what their text named, such as a count.
type question struct {
	sheet       *kit.Sheet
	text        *widget.RichText
	card, label string // identify the action
}

// confirm shows the action's confirmation question, and sends the move if the user agrees.
func (d *Controller) confirm(v *cardview.View, a *cardview.Action, move chat.Draft) {
	q := &question{text: kit.Paragraph(a.Sure, theme.SizeNameText, kit.ColorMuted, false), card: v.ID, label: a.Label}
	q.sheet = kit.NewSheet(d.Win, v.Title, kit.Tr(phrase.Cancel), a.Label, kit.Column(2, q.text), func() {
		d.submit(q.sheet, move, nil)
	})
	if !a.Primary {
		q.sheet.Action.Importance = widget.DangerImportance
	}
	q.sheet.First = q.sheet.Dismiss
	q.sheet.Show()
	d.asked = q
}

func (q *question) update(cards map[string]*cardview.View) {
	v := cards[q.card]
	if v == nil || !q.sheet.Popup.Visible() {
		return
	}
	for i := range v.Actions {
		if a := &v.Actions[i]; a.Do == chat.DoClose && a.Label == q.label && kit.SetParagraph(q.text, a.Sure) {
			q.sheet.Fit()
		}
	}
}

package rooms

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/action"
	"tertulia/internal/view/roster"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
)

// ClaimBar tells an admin that a new browser asks to continue as a phone user. It shows the room's first claim, and is
// hidden while there is none.
type ClaimBar struct {
	Root    *fyne.Container
	Yes, No *kit.Button

	host            *sheets.Host
	text            *widget.RichText
	confirm, refuse action.Action
}

// NewClaimBar returns a hidden bar.
func NewClaimBar(host *sheets.Host) *ClaimBar {
	b := &ClaimBar{host: host, text: kit.Paragraph("", theme.SizeNameText, kit.ColorNoticeText, false)}
	b.Yes = kit.NewButton(kit.Tr(phrase.ClaimAnswer), nil, func() { host.Do(b.confirm) })
	b.No = kit.NewButton(kit.Tr(phrase.Refuse), nil, func() { host.Do(b.refuse) })
	b.Yes.Importance = widget.HighImportance
	buttons := container.NewCenter(container.NewHBox(b.Yes, b.No))
	row := kit.Padded(6, 6, kit.PadEdge-8, kit.PadEdge, container.NewBorder(nil, nil, nil, buttons, b.text))
	b.Root = container.NewStack(kit.NewBackground(kit.ColorNotice, 0), row)
	b.Root.Hide()
	return b
}

// Set shows the first claim of r, and reports whether the bar's height may have changed.
func (b *ClaimBar) Set(r *chat.Room) bool {
	text := ""
	if len(r.Claims) > 0 {
		text = roster.ClaimText(kit.Lang(), &r.Claims[0])
		b.confirm, b.refuse = b.host.Actions().AnswerClaim(r, r.Claims[0].PersonID)
	}
	kit.SetVisible(b.Root, text != "")
	return kit.SetParagraph(b.text, text)
}

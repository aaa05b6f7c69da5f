package network

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/layout"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/internal/view/present"
	"tertulia/internal/view/roomtext"
	"tertulia/ui/internal/kit"
)

// StatusLine shows a connection problem as a coloured dot and a text. It is hidden while there is nothing to
// report.
type StatusLine struct {
	Root fyne.CanvasObject
	dot  *kit.Background
	Text *widget.RichText
	last string
}

// NewStatusLine returns a line that is hidden.
func NewStatusLine() *StatusLine {
	n := &StatusLine{
		dot:  kit.NewBackground(kit.ColorOffline, 4),
		Text: kit.Paragraph("", theme.SizeNameCaptionText, kit.ColorMuted, false),
	}
	dot := container.New(layout.NewGridWrapLayout(fyne.NewSize(8, 8)), n.dot)
	row := container.NewBorder(nil, nil, container.NewCenter(dot), nil, n.Text)
	n.Root = kit.Column(0, widget.NewSeparator(), kit.Padded(2, 2, kit.PadEdge, 4, row))
	n.Root.Hide()
	return n
}

// Set updates the line from s and reports whether it changed.
func (n *StatusLine) Set(s *present.Snapshot) bool {
	text, tone := present.ConnectionText(kit.Lang(), &s.View, &s.Link)
	dot := ColorOf(tone)
	if text == n.last && n.dot.Name == dot {
		return false
	}
	n.last, n.dot.Name = text, dot
	n.dot.Refresh()
	kit.SetParagraph(n.Text, text)
	kit.SetVisible(n.Root, text != "")
	return true
}

// ColorOf returns the colour of a tone.
func ColorOf(tone roomtext.Tone) fyne.ThemeColorName {
	switch tone {
	case roomtext.ToneGood:
		return kit.ColorOnline
	case roomtext.ToneNews:
		return theme.ColorNamePrimary
	case roomtext.ToneWaiting:
		return kit.ColorOffline
	case roomtext.ToneError:
		return theme.ColorNameError
	case roomtext.TonePlain:
	}
	return kit.ColorMuted
}

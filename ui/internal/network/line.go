package network

import (
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/layout"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/markup"
	"tertulia/internal/present"
	"tertulia/ui/internal/kit"
)

// networkText says which node elsewhere is used and what is the matter with the
// connection, and the colour of the dot before it; "" when there is nothing to say.
func networkText(v *chat.View, l *present.Link) (string, fyne.ThemeColorName) {
	node := locale.Args{"Node": markup.VisibleLine(v.NodeID), "Before": markup.VisibleLine(l.Before), "Time": locale.Clock(l.Since.Local())}
	switch {
	case l.Lost == chat.CodeForbidden:
		return kit.Tr(phrase.NodeOver, node), theme.ColorNameError
	case l.Lost != "":
		return kit.Tr(phrase.NodeSilent, node), kit.ColorOffline
	}
	trouble, dot := troubleText(v)
	switch {
	case !l.Elsewhere:
		return trouble, dot
	case l.Before != "":
		return strings.TrimSpace(kit.Tr(phrase.NodeNext, node) + " " + trouble), dot
	}
	return strings.TrimSpace(kit.Tr(phrase.NodeUsed, node) + " " + trouble), dot
}

// troubleText says what is the matter with a node that answers.
func troubleText(v *chat.View) (string, fyne.ThemeColorName) {
	switch cause := present.CauseText(kit.Lang(), v.Warnings, ""); {
	case v.NodeID == "":
		return kit.Tr(phrase.Connecting), kit.ColorOffline
	case !v.Healthy:
		return kit.Tr(phrase.DiskTrouble), theme.ColorNameError
	case cause != "":
		return cause, kit.ColorOffline
	case present.NobodyOnline(v.Rooms):
		return kit.Tr(phrase.Nobody), kit.ColorOffline
	}
	return "", kit.ColorOnline
}

// Line says what is the matter with the connection, after a dot in its colour;
// while nothing is, it is gone.
type Line struct {
	Root fyne.CanvasObject
	dot  *kit.Ground
	Text *widget.RichText
	last string
}

// NewLine returns a line that is hidden.
func NewLine() *Line {
	n := &Line{dot: kit.NewGround(kit.ColorOffline, 4), Text: kit.Paragraph("", theme.SizeNameCaptionText, kit.ColorMuted, false)}
	dot := container.New(layout.NewGridWrapLayout(fyne.NewSize(8, 8)), n.dot)
	n.Root = kit.Column(0, widget.NewSeparator(), kit.Padded(2, 2, kit.PadEdge, 4, container.NewBorder(nil, nil, container.NewCenter(dot), nil, n.Text)))
	n.Root.Hide()
	return n
}

// Set tells whether the line came, went or changed.
func (n *Line) Set(s *present.Snapshot) bool {
	text, dot := networkText(&s.View, &s.Link)
	if text == n.last && n.dot.Name == dot {
		return false
	}
	n.last, n.dot.Name = text, dot
	n.dot.Refresh()
	kit.SetParagraph(n.Text, text)
	kit.SetVisible(n.Root, text != "")
	return true
}

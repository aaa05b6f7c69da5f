package welcome

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
)

// ConnectingPage is the page shown until a remote node answers for the first time.
type ConnectingPage struct {
	Root  fyne.CanvasObject
	Title *widget.RichText
	About *widget.RichText
}

// Set updates the page from s and reports whether it is shown, which means that no remote node has answered
// yet.
func (a *ConnectingPage) Set(s *present.Snapshot) bool {
	title, about := phrase.NodeMissing, phrase.NodeMissingAll
	switch s.Link.Lost { //nolint:exhaustive // in all other cases none answers
	case "":
		title, about = phrase.NodeSeeking, phrase.NodeSeekingAll
	case chat.CodeForbidden:
		title, about = phrase.NodeRefuses, phrase.NodeRefusesAll
	}
	kit.SetParagraph(a.Title, kit.Tr(title))
	kit.SetParagraph(a.About, kit.Tr(about))
	absent := s.Link.Elsewhere && s.View.NodeID == ""
	kit.SetVisible(a.Root, absent)
	return absent
}

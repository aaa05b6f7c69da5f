package kit

import (
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/internal/locale/phrase"
)

// texts returns the text of each visible field of the dialog that is not blank. Passphrases and the search fields of pickers
// are left out.
func (s *Sheet) texts() map[fyne.CanvasObject]string {
	all := map[fyne.CanvasObject]string{}
	walkVisible(s.Content, func(o fyne.CanvasObject, _, _ fyne.Position, _ fyne.Size) bool {
		text := ""
		switch e := o.(type) {
		case *Entry:
			if !e.Password {
				text = e.Text
			}
		case interface{ written() string }:
			text = e.written()
		}
		if strings.TrimSpace(text) != "" {
			all[o] = text
		}
		return false
	}, nil)
	return all
}

func (a *Area) written() string { return a.Text }

// escape closes the dialog. If the dialog is a form with text that was entered since it opened, escape asks first. It does not
// ask while Action is disabled, so that Escape cancels a running action at once.
func (s *Sheet) escape() {
	isForm := s.Action != nil && !s.Action.Disabled()
	if isForm && !s.KeepsText && s.edited() {
		s.askDiscard()
		return
	}
	s.Hide()
}

// edited reports whether text was entered since the dialog opened.
func (s *Sheet) edited() bool {
	for field, text := range s.texts() {
		if text != s.initial[field] {
			return true
		}
	}
	return false
}

func (s *Sheet) askDiscard() {
	var ask *Sheet
	about := Paragraph(Tr(phrase.DiscardAbout), theme.SizeNameText, ColorMuted, false)
	ask = NewSheet(s.win, Tr(phrase.DiscardAsk), Tr(phrase.KeepWriting), Tr(phrase.Discard), about, func() {
		ask.Hide()
		s.Hide()
	})
	ask.Action.Importance, ask.First = widget.DangerImportance, ask.Dismiss
	ask.Show()
}

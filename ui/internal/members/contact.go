package members

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/view/action"
	"tertulia/ui/internal/kit"
)

// Direct conversations and notes.

// OpenDirect opens the direct chat with the person who has the given ID, or the user's notes if the ID is
// empty.
func (d *Dialogs) OpenDirect(person string, done func(error)) {
	d.Run(d.Actions().Write(person), nil, done)
}

// offerContact adds buttons to message and to block m's owner, below the member's card in the dialog s.
func (d *Dialogs) offerContact(s *kit.Sheet, body *fyne.Container, room *chat.Room, m *chat.Member) {
	buttons := container.NewHBox()
	for _, a := range d.Actions().Contact(room, m) {
		b := d.Button(s, a)
		if a.Icon == action.IconWrite {
			b.Icon, b.Importance, b.OnTapped = theme.MailComposeIcon(), widget.HighImportance, func() { d.Run(a, nil, s.Fail) }
		}
		buttons.Add(b)
	}
	if len(buttons.Objects) > 0 {
		body.Objects = slices.Insert(body.Objects, 1, kit.Padded(0, 4, 8, 0, buttons))
	}
}

package members

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
)

// Direct conversations and notes.

// OpenDirect opens the direct chat with the person who has the given ID, or the user's notes if the ID is
// empty.
func (d *Dialogs) OpenDirect(person string, done func(error)) {
	d.Enter(func(ctx context.Context) (chat.Room, error) { return present.OpenDirect(ctx, d.Node, "", "", person) }, done)
}

// offerContact adds buttons to message and to block m's owner, below the member's card in the dialog s.
func (d *Dialogs) offerContact(s *kit.Sheet, body *fyne.Container, room *chat.Room, m *chat.Member) {
	p := present.PersonOf(m)
	if p == nil || m.Self {
		return
	}
	buttons := container.NewHBox()
	if (p.Owner || p.Bot) && p.ID != room.With.ID {
		write := kit.NewButton(kit.Tr(phrase.WriteTo), theme.MailComposeIcon(), func() {
			d.OpenDirect(p.ID, func(err error) {
				if s.Fail(err); err == nil {
					d.HideMembers()
				}
			})
		})
		write.Importance = widget.HighImportance
		buttons.Add(write)
	}
	buttons.Add(kit.NewButton(kit.Tr(BlockName(p)), nil, func() {
		s.Hide()
		d.ToggleBlock(*p)
	}))
	body.Objects = slices.Insert(body.Objects, 1, kit.Padded(0, 4, 8, 0, buttons))
}

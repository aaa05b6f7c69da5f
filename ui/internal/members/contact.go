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

// OpenDirect opens the conversation with a person, by id. Without one, it opens the notes.
func (d *Dialogs) OpenDirect(person string, done func(error)) {
	d.Enter(func(ctx context.Context) (chat.Room, error) { return present.OpenDirect(ctx, d.Node, "", "", person) }, done)
}

// offerContact adds below the card in the sheet s what one can do with the person of a member.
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

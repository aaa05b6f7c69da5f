package phones

import (
	"context"
	"net/url"
	"slices"
	"strings"

	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/action"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
)

// ShowProjector opens a room's projector view in the browser, and shows its URL for use on another computer.
func (d *Dialogs) ShowProjector(room chat.Room) { d.project(room, "", d.Notice) }

// project opens the projector view, reporting early failures in notice. It prefers the address on host,
// because the projector view shows the join code for the network through which it was opened.
func (d *Dialogs) project(room chat.Room, host string, notice *kit.Notice) {
	actions := d.Actions()
	present.Fetch(d.Calls, func(ctx context.Context) (chat.PhoneAddress, error) {
		return actions.OpenProjector(ctx, room.ID)
	}, func(a chat.PhoneAddress, err error) {
		switch {
		case err != nil:
			notice.Fail(err)
		case a.URL == "":
			notice.Warn(kit.Tr(phrase.PhonesNoNetwork), "")
		default:
			isOnHost := func(u string) bool { return strings.Contains(u, "://"+host+"/") }
			if i := slices.IndexFunc(a.Others, isOnHost); i >= 0 {
				a.URL = a.Others[i]
			}
			d.showProjector(actions.ProjectorDialog(&a))
		}
	})
}

func (d *Dialogs) showProjector(dialog *action.Dialog) {
	code := dialog.Code
	var s *kit.Sheet
	open := func() {
		to, err := url.Parse(code.Text)
		isWebURL := err == nil && (to.Scheme == "http" || to.Scheme == "https")
		if !isWebURL || d.App.OpenURL(to) != nil {
			s.Notice.Warn(kit.Tr(phrase.LinkFailed), "")
		}
	}
	copier := kit.NewIconButton(code.Copy, theme.ContentCopyIcon(), nil)
	copier.OnTapped = func() {
		d.App.Clipboard().SetContent(code.Text)
		copier.SetIcon(theme.ConfirmIcon())
	}
	typed := kit.Mono("")
	kit.SetParagraph(typed, strings.Join(code.Lines, "\n"))
	row := container.NewBorder(nil, nil, nil, container.NewCenter(copier), typed)
	address := container.NewStack(kit.NewBackground(theme.ColorNameInputBackground, 10), row)
	body := kit.Column(4, kit.Small(dialog.Text), kit.Padded(0, 0, 8, 0, address))
	sheets.AddNotes(body, dialog.Notes)
	s = kit.NewSheet(d.Win, dialog.Title, kit.Tr(phrase.Close), code.Open, body, open)
	stop := dialog.Items[0]
	s.AddButton(kit.NewDangerButton(stop.Label, func() { d.Run(stop, nil, s.Done) }))
	s.First = s.Dismiss
	s.Show()
	open()
}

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
)

// ShowProjector opens a room's projector view in the browser, and shows its URL for use on another computer.
func (d *Dialogs) ShowProjector(room chat.Room) { d.project(room, "", d.Notice) }

// project opens the projector view, reporting early failures in notice. It prefers the address on host,
// because the projector view shows the join code for the network through which it was opened.
func (d *Dialogs) project(room chat.Room, host string, notice *kit.Notice) {
	present.Fetch(d.Calls, func(ctx context.Context) (chat.PhoneAddress, error) {
		return d.Node.OpenPhones(ctx, chat.PhoneOptions{Room: room.ID, Projector: true})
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
			d.showProjector(&a)
		}
	})
}

func (d *Dialogs) showProjector(a *chat.PhoneAddress) {
	var s *kit.Sheet
	open := func() {
		to, err := url.Parse(a.URL)
		isWebURL := err == nil && (to.Scheme == "http" || to.Scheme == "https")
		if !isWebURL || d.App.OpenURL(to) != nil {
			s.Notice.Warn(kit.Tr(phrase.LinkFailed), "")
		}
	}
	copier := kit.NewIconButton(kit.Tr(phrase.PhonesCopy), theme.ContentCopyIcon(), nil)
	copier.OnTapped = func() {
		d.App.Clipboard().SetContent(a.URL)
		copier.SetIcon(theme.ConfirmIcon())
	}
	typed := kit.Mono("")
	kit.SetParagraph(typed, strings.Join(action.Typed(a.URL), "\n"))
	row := container.NewBorder(nil, nil, nil, container.NewCenter(copier), typed)
	address := container.NewStack(kit.NewBackground(theme.ColorNameInputBackground, 10), row)
	about := kit.Small(kit.Tr(phrase.MeetWallAbout))
	body := kit.Column(4, about, kit.Padded(0, 0, 8, 0, address), kit.Small(kit.Tr(phrase.MeetWallWho)))
	s = kit.NewSheet(d.Win, kit.Tr(phrase.MeetWall), kit.Tr(phrase.Close), kit.Tr(phrase.Open), body, open)
	stop := kit.NewDangerButton(kit.Tr(phrase.PhonesStop), func() {
		d.Calls.Do(func(ctx context.Context) error { return d.Node.RevokePhones(ctx, a.ID) }, s.Done)
	})
	s.AddButton(stop)
	s.First = s.Dismiss
	s.Show()
	open()
}

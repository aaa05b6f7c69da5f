package invites

import (
	"context"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode/utf8"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/roomtext"
	"tertulia/node/invite"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
)

// NearbyEvery is the polling interval for nearby rooms while their list is shown.
const NearbyEvery = 3 * time.Second

// AskJoin opens the join dialog, which has an invite field prefilled with link and a list of nearby rooms.
func (d *Dialogs) AskJoin(link string) *kit.Sheet {
	if d.OnMailbox != nil && sheets.IsMailboxLink(link) {
		return d.OnMailbox(link)
	}
	var s *kit.Sheet
	field := NewField(d.Calls.Now)
	field.SetText(link)
	near := NewNearbyList(3)
	about := kit.Paragraph(kit.Tr(phrase.NoneNearby), theme.SizeNameCaptionText, kit.ColorMuted, false)
	about.Hidden = link != ""
	join := func(link string) {
		if s.Action.Disabled() && link == field.Link {
			return
		}
		s.Action.Disable()
		near.SetBusy(true)
		d.JoinRoom(link, func(err error) {
			near.SetBusy(false)
			s.Done(err)
		})
	}
	submit := func() { field.Submit(join) }
	field.Entry.OnSubmitted = func(string) { submit() }
	near.OnJoin = join
	body := kit.Column(6, near.Root, about, field.root)
	s = kit.NewSheet(d.Win, kit.Tr(phrase.JoinRoom), kit.Tr(phrase.Cancel), kit.Tr(phrase.Join), body, submit)
	field.OnValid = func(valid bool) { kit.SetEnabled(&s.Action.Button, valid) }
	field.OnValid(field.Link != "")
	if d.OnMailbox != nil {
		field.OnMailbox = func(link string) {
			s.Hide()
			d.OnMailbox(link)
		}
	}
	field.Remark.OnSize = s.Fit
	stop := d.WatchNearby(func(rooms []chat.Nearby) {
		if near.Set(rooms) {
			about.Hidden = len(rooms) > 0 || link != ""
			s.Fit()
		}
	})
	s.OnHide = stop
	s.First = field.Entry
	if field.Link != "" {
		s.First = s.Action
	}
	s.Show()
	return s
}

// ShowNearbyRooms opens the list of the rooms on the local network that the user can join.
func (d *Dialogs) ShowNearbyRooms() {
	near := NewNearbyList(6)
	none := kit.Paragraph(kit.Tr(phrase.NoneNearby), theme.SizeNameText, kit.ColorMuted, false)
	s := kit.NewSheet(d.Win, kit.Tr(phrase.NearbyButton), kit.Tr(phrase.Close), "", kit.Column(6, near.Root, none), nil)
	near.OnJoin = func(link string) {
		near.SetBusy(true)
		d.JoinRoom(link, func(err error) {
			near.SetBusy(false)
			s.Done(err)
		})
	}
	s.OnHide = d.WatchNearby(func(rooms []chat.Nearby) {
		if near.Set(rooms) {
			none.Hidden = len(rooms) > 0
			s.Fit()
		}
	})
	s.Show()
}

// WatchNearby calls show with the rooms on the local network that this node has not joined, immediately and
// then every NearbyEvery until stop is called.
func (d *Dialogs) WatchNearby(show func([]chat.Nearby)) (stop func()) {
	over := make(chan struct{})
	d.Calls.Do(func(ctx context.Context) error {
		ticker := time.NewTicker(d.NearbyEvery())
		defer ticker.Stop()
		for {
			rooms, err := d.Node.Nearby(ctx)
			if err != nil {
				return err
			}
			d.Calls.Post(func() { show(d.notIn(rooms)) })
			select {
			case <-ctx.Done():
				return nil
			case <-over:
				return nil
			case <-ticker.C:
			}
		}
	}, func(err error) {
		if err != nil {
			slog.Warn("rooms nearby are not known", "err", err)
		}
	})
	return sync.OnceFunc(func() { close(over) })
}

// notIn filters out the rooms that are already in the room list.
func (d *Dialogs) notIn(rooms []chat.Nearby) []chat.Nearby {
	return slices.DeleteFunc(slices.Clone(rooms[:min(len(rooms), chat.MaxNearby)]), func(n chat.Nearby) bool {
		return slices.ContainsFunc(d.Rooms(), func(r chat.Room) bool {
			return r.ID == n.RoomID && r.State != chat.Failed
		})
	})
}

// Field is the input for an invite. As the user types, it shows the invite's room or a validation error.
type Field struct {
	OnValid   func(valid bool)  // called with every change; may be nil
	OnMailbox func(link string) // gets a mailbox link that was pasted; may be nil

	root   fyne.CanvasObject
	Entry  *kit.Entry
	Remark *kit.Remark
	Link   string // the parsed invite; "" if the text has no valid invite
	now    func() time.Time
}

// NewField returns an empty field. now is the clock used to check expiry.
func NewField(now func() time.Time) *Field {
	f := &Field{Entry: kit.NewEntry(kit.Tr(phrase.InviteHint)), Remark: kit.NewRemark(), now: now}
	f.Entry.OnChanged = f.check
	f.root = kit.FormField(kit.Tr(phrase.InviteLink), f.Entry, nil, f.Remark)
	return f
}

// SetText replaces the text, and checks it.
func (f *Field) SetText(text string) { f.Entry.SetText(text) }

func (f *Field) check(text string) {
	if f.OnMailbox != nil && sheets.IsMailboxLink(text) {
		f.Entry.SetText("")
		f.OnMailbox(text)
		return
	}
	words, wrong := f.read(text)
	f.Remark.Set(words, wrong)
	if f.OnValid != nil {
		f.OnValid(f.Link != "")
	}
}

// read parses the invite in text into f.Link, and returns the message to show below the field.
func (f *Field) read(text string) (words string, wrong bool) {
	f.Link = ""
	if strings.TrimSpace(text) == "" {
		return "", false
	}
	link, err := invite.Parse(text, f.now())
	if err != nil {
		return kit.Explain(err), true
	}
	length := min(utf8.RuneCountInString(link.Name), chat.MaxNameRunes)
	name := string([]rune(link.Name)[:length])
	about := locale.Args{"Room": markup.VisibleLine(name)}
	f.Link = link.String()
	return kit.Tr(phrase.InviteGood, about) + " · " + kit.Lang().Expiry(link.Expires, f.now()), false
}

// Submit calls use if the invite is valid. Otherwise it does nothing, since the field already shows the
// error.
func (f *Field) Submit(use func(link string)) {
	if f.Link != "" {
		use(f.Link)
	}
}

// NearbyList lists joinable rooms on the local network. It is hidden while there are none.
type NearbyList struct {
	OnJoin func(invite string)

	Root    *fyne.Container
	list    *fyne.Container
	box     *kit.FixedHeight
	Rooms   []chat.Nearby
	Buttons []*kit.Button
	most    int // rooms visible without scrolling
	busy    bool
}

// NewNearbyList returns a list that shows up to the given number of rooms without scrolling.
func NewNearbyList(most int) *NearbyList {
	l := &NearbyList{list: kit.Column(4), box: &kit.FixedHeight{}, most: most}
	title := kit.Paragraph(kit.Tr(phrase.Nearby), theme.SizeNameCaptionText, theme.ColorNameForeground, true)
	l.Root = kit.Column(-2, title, container.New(l.box, kit.NewScroll(kit.Padded(0, 0, 8, 0, l.list))))
	l.Root.Hide()
	return l
}

// Set replaces the rooms and reports whether they changed.
func (l *NearbyList) Set(rooms []chat.Nearby) bool {
	if slices.Equal(l.Rooms, rooms) {
		return false
	}
	l.Rooms, l.Buttons = rooms, nil
	l.list.RemoveAll()
	height, scrollBar := float32(6), float32(0)
	if len(rooms) > l.most {
		scrollBar = 12
	}
	for i, r := range rooms {
		join := kit.NewButton(kit.Tr(phrase.Join), nil, func() { l.OnJoin(r.Invite) })
		l.Buttons = append(l.Buttons, join)
		row := container.NewBorder(nil, nil, nil, kit.Padded(0, 0, 8, scrollBar, container.NewCenter(join)),
			kit.NewCard(kit.CardWords{Who: r.RoomID, Title: markup.VisibleLine(r.Room), Below: offeredBy(r.By)}))
		l.list.Add(row)
		if i < l.most {
			height += row.MinSize().Height + 4
		}
	}
	l.SetBusy(l.busy)
	l.box.Height = height
	l.Root.Hidden = len(rooms) == 0
	l.Root.Refresh()
	return true
}

// SetBusy disables the join buttons while busy is true.
func (l *NearbyList) SetBusy(busy bool) {
	l.busy = busy
	for _, b := range l.Buttons {
		kit.SetEnabled(&b.Button, !busy)
	}
}

func offeredBy(name string) string {
	if name == "" {
		return ""
	}
	return kit.Tr(phrase.OfferedBy, locale.Args{"Name": markup.VisibleLine(name)})
}

// JoinRoom joins and opens the room of an invite. It shows a notice if the user is already a member.
func (d *Dialogs) JoinRoom(invite string, done func(error)) {
	before := d.Rooms()
	var joined chat.Room
	d.Enter(func(ctx context.Context) (_ chat.Room, err error) {
		joined, err = d.Node.JoinRoom(ctx, invite)
		return joined, err
	}, func(err error) {
		done(err)
		if err != nil {
			return
		}
		if was, ok := roomtext.FindRoom(before, joined.ID); ok && roomtext.MayWrite(&was) {
			words := kit.Tr(phrase.AlreadyIn, locale.Args{"Room": markup.VisibleLine(was.Name)})
			d.Notice.InfoBriefly(words, "", d.Calls.Post)
		}
	})
}

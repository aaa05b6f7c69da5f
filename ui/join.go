package ui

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
	"tertulia/node/invite"
)

// nearbyEvery is how often rooms nearby are asked for while they are shown.
const nearbyEvery = 3 * time.Second

// OpenInvite offers to join by a link that came from outside the window. It
// never joins by itself.
func (w *Window) OpenInvite(link string) {
	if w.main.Visible() {
		w.offerInvite(link)
		return
	}
	w.invited = link
	w.onboarding.invite.setText(link)
	if w.onboarding.starting.Visible() {
		w.onboarding.focus()
	}
}

// offerInvite asks whether to join, in place of an earlier such question. An invite to a room that the person is in opens that.
func (w *Window) offerInvite(link string) {
	if w.offered != nil {
		w.offered.hide()
	}
	if to, err := invite.Parse(link, w.loop.now()); err == nil {
		id := to.Room.String()
		if slices.ContainsFunc(w.shown.view.Rooms, func(r chat.Room) bool { return r.ID == id && r.State == chat.Joined }) {
			w.openRoom(id)
			return
		}
	}
	w.offered = w.dialogs.askJoin(link)
}

// askJoin asks for an invite, which may be filled in already, and offers the
// rooms nearby.
func (d *inviteDialogs) askJoin(link string) *sheet {
	var s *sheet
	field := newInviteField(d.calls.now)
	field.setText(link)
	near := newNearbyList(3)
	about := paragraph(tr(textNoneNearby), theme.SizeNameCaptionText, colorMuted, false)
	about.Hidden = link != ""
	join := func(link string) {
		if s.act.Disabled() && link == field.link {
			return
		}
		s.act.Disable()
		near.work(true)
		d.joinRoom(link, func(err error) {
			near.work(false)
			s.done(err)
		})
	}
	submit := func() { field.submit(join) }
	field.entry.OnSubmitted = func(string) { submit() }
	near.OnJoin = join
	s = newSheet(d.win, tr(textJoinRoom), tr(textCancel), tr(textJoin), column(6, near.root, about, field.root), submit)
	field.OnValid = func(valid bool) { enable(&s.act.Button, valid) }
	field.OnValid(field.link != "")
	field.remark.OnSize = s.fit
	stop := d.watchNearby(func(rooms []chat.Nearby) {
		if near.set(rooms) {
			about.Hidden = len(rooms) > 0 || link != ""
			s.fit()
		}
	})
	s.OnHide = stop
	s.first = field.entry
	if field.link != "" {
		s.first = s.act
	}
	s.show()
	return s
}

// watchNearby tells show of the rooms on the same network that this node is not
// in, at once and then every nearbyEvery until stop is called.
func (d *inviteDialogs) watchNearby(show func([]chat.Nearby)) (stop func()) {
	over := make(chan struct{})
	d.calls.act(func(ctx context.Context) error {
		ticker := time.NewTicker(d.nearbyEvery())
		defer ticker.Stop()
		for {
			rooms, err := d.node.Nearby(ctx)
			if err != nil {
				return err
			}
			d.calls.post(func() { show(d.notIn(rooms)) })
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

// notIn leaves out the rooms that the list has already.
func (d *inviteDialogs) notIn(rooms []chat.Nearby) []chat.Nearby {
	return slices.DeleteFunc(slices.Clone(rooms[:min(len(rooms), chat.MaxNearby)]), func(n chat.Nearby) bool {
		return slices.ContainsFunc(d.Rooms(), func(r chat.Room) bool { return r.ID == n.RoomID && r.State != chat.Failed })
	})
}

// inviteField is where an invite is pasted. It says what the invite is for, or
// what is wrong with it, while it is typed.
type inviteField struct {
	OnValid func(valid bool) // called with every change; may be nil

	root   fyne.CanvasObject
	entry  *entry
	remark *remark
	link   string // the valid invite in what was typed, "" = there is none
	now    func() time.Time
}

func newInviteField(now func() time.Time) *inviteField {
	f := &inviteField{entry: newEntry(tr(textInviteHint)), remark: newRemark(), now: now}
	f.entry.OnChanged = f.check
	f.root = asking(tr(textInviteLink), f.entry, nil, f.remark)
	return f
}

func (f *inviteField) setText(text string) { f.entry.SetText(text) }

func (f *inviteField) check(text string) {
	words, wrong := f.read(text)
	f.remark.say(words, wrong)
	if f.OnValid != nil {
		f.OnValid(f.link != "")
	}
}

// read finds the invite within what was typed and says what to tell of it.
func (f *inviteField) read(text string) (words string, wrong bool) {
	f.link = ""
	if strings.TrimSpace(text) == "" {
		return "", false
	}
	link, err := invite.Parse(text, f.now())
	about := args{"Room": visibleLine(string([]rune(link.Name)[:min(utf8.RuneCountInString(link.Name), chat.MaxNameRunes)]))}
	switch {
	case chat.CodeOf(err) == chat.CodeExpired:
		return tr(textInviteOver, about), true
	case err != nil:
		return tr(textInviteWrong), true
	}
	f.link = link.String()
	return tr(textInviteGood, about) + " · " + textOfExpiry(link.Expires, f.now()), false
}

// submit hands a valid invite over; of another it has said already what is wrong.
func (f *inviteField) submit(use func(link string)) {
	if f.link != "" {
		use(f.link)
	}
}

// nearbyList offers rooms on the same network; it is gone while there are none.
type nearbyList struct {
	OnJoin func(invite string)

	root    *fyne.Container
	list    *fyne.Container
	box     *tall
	rooms   []chat.Nearby
	buttons []*button
	most    int // rooms in sight at once
	busy    bool
}

func newNearbyList(most int) *nearbyList {
	l := &nearbyList{list: column(4), box: &tall{}, most: most}
	title := paragraph(tr(textNearby), theme.SizeNameCaptionText, theme.ColorNameForeground, true)
	l.root = column(-2, title, container.New(l.box, newScroll(padded(0, 0, 8, 0, l.list))))
	l.root.Hide()
	return l
}

// set tells whether anything changed.
func (l *nearbyList) set(rooms []chat.Nearby) bool {
	if slices.Equal(l.rooms, rooms) {
		return false
	}
	l.rooms, l.buttons = rooms, nil
	l.list.RemoveAll()
	height, scrollBar := float32(6), float32(0)
	if len(rooms) > l.most {
		scrollBar = 12
	}
	for i, r := range rooms {
		join := newButton(tr(textJoin), nil, func() { l.OnJoin(r.Invite) })
		l.buttons = append(l.buttons, join)
		row := container.NewBorder(nil, nil, nil, padded(0, 0, 8, scrollBar, container.NewCenter(join)),
			newCard(cardWords{who: r.RoomID, title: visibleLine(r.Room), below: offeredBy(r.By)}))
		l.list.Add(row)
		if i < l.most {
			height += row.MinSize().Height + 4
		}
	}
	l.work(l.busy)
	l.box.height = height
	l.root.Hidden = len(rooms) == 0
	l.root.Refresh()
	return true
}

// work disables the list while an answer is awaited.
func (l *nearbyList) work(busy bool) {
	l.busy = busy
	for _, b := range l.buttons {
		enable(&b.Button, !busy)
	}
}

func offeredBy(name string) string {
	if name == "" {
		return ""
	}
	return tr(textOfferedBy, args{"Name": visibleLine(name)})
}

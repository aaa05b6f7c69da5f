// Package phones provides the dialog that gives phones access to a room, or to all of the user's
// conversations. The dialog shows the QR code, lists who has joined with it, and can revoke it. The web page
// that phones load is implemented elsewhere.
package phones

import (
	"context"
	"slices"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/layout"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/capability"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/action"
	"tertulia/internal/view/present"
	"tertulia/internal/view/roomtext"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/poster"
	"tertulia/ui/internal/sheets"
)

// Dialogs opens the dialogs for phone access.
type Dialogs struct {
	*sheets.Host
	Node      chat.Phones
	Elsewhere bool // the node is remote, so its folders cannot be browsed
	Posters   *poster.Files

	LetIn     func(room string, who []chat.Newcomer, done func(error))
	OnPerson  func(room chat.Room, id, name string)
	OnWaiting func(room chat.Room, who chat.Newcomer)

	open *view // the most recent dialog, or nil

	reading bool                 // a FindOpen request is in flight
	next    func(rooms []string) // callback of the latest FindOpen call made meanwhile
}

// FindOpen calls use with the IDs of the rooms that have a valid phone code. Only one request runs at a time;
// of the calls made meanwhile, only the last is served, by a follow-up request.
func (d *Dialogs) FindOpen(use func(rooms []string)) {
	if d.reading {
		d.next = use
		return
	}
	d.reading, d.next = true, nil
	present.Fetch(d.Calls, d.Node.PhoneAddresses, func(all []chat.PhoneAddress, err error) {
		d.reading = false
		if err == nil { // ignore errors: the next change triggers a retry
			var rooms []string
			for i := range all {
				if !all[i].Mine && !all[i].Projector {
					rooms = append(rooms, all[i].RoomID)
				}
			}
			use(rooms)
		}
		if d.next != nil {
			d.FindOpen(d.next)
		}
	})
}

// FollowWindow fits the open dialog to the window's current size.
func (d *Dialogs) FollowWindow() {
	if v := d.open; v != nil && v.Popup.Visible() && v.window != v.Canvas.Size() {
		v.arrange()
		v.fit()
	}
}

// ShowRoom shows a room's phone code, creating one if necessary.
func (d *Dialogs) ShowRoom(room chat.Room) {
	d.show(d.Actions().PhoneCode(&room), room).open(0)
}

// ShowMine opens the dialog for using all of the user's conversations on a phone. No code is created or shown
// until the user clicks.
func (d *Dialogs) ShowMine() { d.show(d.Actions().MyPhoneCode(), chat.Room{}).reload() }

// view is the phone access dialog for one room, or for all of the user's conversations (mine). If there are
// several addresses, it shows the newest one's code and lists the people of all.
type view struct {
	*kit.Sheet
	dialogs *Dialogs
	actions action.Set
	about   action.PhoneCode
	room    chat.Room // zero if mine is set
	mine    bool

	addresses []chat.PhoneAddress // oldest first
	opened    bool                // OpenPhones succeeded, so the code may be shown
	opening   bool
	lost      bool                      // the node was unreachable at the last read, so the code may not work
	reload    func()                    // reloads the addresses
	paper     struct{ id, link string } // the code as it was first shown, or last printed
	window    fyne.Size                 // the window size of the current layout

	code       *code
	access     *kit.Remark // explains what access the code grants
	top, words *fyne.Container
	expiry     *widget.RichText
	advice     *widget.RichText // says which network the phones need
	limit      *fyne.Container
	sharing    *kit.Row // suggests chat.RulePhones
	body       fyne.CanvasObject
	stop       *kit.Button
	network    *network
	people     *people
}

// Sizes of the dialog, in points.
const (
	maxWidth  = 680
	minBeside = 520 // a narrower dialog shows the code above the text
	maxCode   = 292
	minCode   = 160
	aroundAll = 50  // total side margin around the dialog
	aboveCode = 160 // height reserved for the title and buttons
)

func (d *Dialogs) show(about action.PhoneCode, room chat.Room) *view {
	v := &view{dialogs: d, actions: d.Actions(), about: about, room: room, mine: room.ID == ""}
	v.code, v.access = newCode(d.Host, room.Name, about.Copy), kit.NewRemark()
	v.code.cover.OnTapped = func() { v.open(0) }
	limits := kit.NewMenuButton(v.limits)
	limits.SetText(kit.Tr(phrase.InviteEnds))
	v.expiry, v.advice = kit.Small(""), kit.Small("")
	v.limit = beside(v.expiry, limits)
	v.stop = kit.NewDangerButton(about.Stop.Label, func() { d.ShowThen(about.Stop.Dialog, v.Hide) })
	v.network, v.people = newNetwork(d, !v.mine && !d.Elsewhere), newPeople(d, room)

	words, act := kit.Column(4), kit.Tr(phrase.PhonesPrint)
	if v.mine {
		words.Add(kit.Paragraph(about.Warning, theme.SizeNameText, theme.ColorNameForeground, true))
		act = ""
	}
	words.Objects = append(words.Objects, v.code.trouble.Text, v.access.Text, v.advice, v.code.address, v.limit)
	if projector := v.actions.Projector(&room); !v.mine && projector.Offered() {
		words.Add(kit.NewStepRow(theme.ComputerIcon(), projector.Label, "", func() {
			d.project(room, v.network.chosen, v.Notice)
		}))
	}
	share := v.actions.Rule(&chat.Room{ID: room.ID}, chat.RulePhones) // the row is shown only while the rule is off
	v.sharing = kit.NewStepRow(theme.AccountIcon(), share.Label, kit.Tr(phrase.SharedPhonesSuggest), func() {
		d.ShowThen(share.Dialog, v.reload)
	})
	words.Add(v.sharing)
	v.top, v.words = container.NewStack(), words
	v.body = kit.Padded(0, 0, 0, 10, kit.Column(4, v.top, v.network.fold.Root, v.people.root)) // leave room for the scroll bar
	v.Sheet = kit.NewSheet(d.Win, about.Title, kit.Tr(phrase.Close), act, v.body, v.print)
	v.arrange()
	v.AddButton(v.stop)
	v.First = v.Dismiss
	v.network.sheet = v.Sheet
	v.network.OnChoose = v.draw
	v.network.fold.OnSize = v.fit
	v.people.sheet = v.Sheet
	v.people.list.OnSize = v.fit
	v.follow()
	v.draw()
	v.Show()
	d.open = v
	return v
}

// follow keeps the dialog in sync with the node. Errors are wrapped in the result, so that a failed read also
// updates the dialog.
func (v *view) follow() {
	type result struct {
		addresses []chat.PhoneAddress
		err       error
	}
	v.reload = sheets.Follow(v.dialogs.Host, v.Sheet, func(ctx context.Context) (result, error) {
		addresses, err := v.actions.ReadPhoneCodes(ctx, v.room.ID)
		return result{addresses, err}, nil
	}, func(now result) {
		v.lost = chat.CodeOf(now.err) == chat.CodeUnreachable
		if now.err == nil {
			v.addresses, v.opened = now.addresses, v.opened && (len(now.addresses) > 0 || !v.mine)
		}
		v.draw()
	})
}

// arrange sizes the dialog and the QR code, and puts the code beside or above the text.
func (v *view) arrange() {
	v.window = v.Canvas.Size()
	width := min(v.window.Width-aroundAll, maxWidth)
	v.Widen(width)
	v.code.resize(max(min(v.window.Height-aboveCode, width*0.43, maxCode), minCode))
	both := container.NewBorder(nil, nil, kit.Padded(0, 0, 6, 4, container.NewVBox(v.code.root)), nil, v.words)
	if width < minBeside {
		both = kit.Column(4, container.NewCenter(v.code.root), v.words)
	}
	v.top.Objects = []fyne.CanvasObject{both}
}

// open requests the code from the node. A non-zero lifetime creates a new code and revokes the earlier ones.
func (v *view) open(life time.Duration) {
	v.opening = true
	v.draw()
	present.Fetch(v.dialogs.Calls, func(ctx context.Context) (chat.PhoneAddress, error) {
		a, err := v.dialogs.Node.OpenPhones(ctx, chat.PhoneOptions{Room: v.room.ID, Mine: v.mine, Expires: life})
		if err == nil && life != 0 {
			err = v.actions.RevokePhoneCodes(ctx, v.room.ID, a.ID)
		}
		return a, err
	}, func(a chat.PhoneAddress, err error) {
		v.Notice.Hide()
		v.opening = false
		if err == nil {
			v.opened = true
			v.addresses = slices.DeleteFunc(v.addresses, func(o chat.PhoneAddress) bool { return o.ID == a.ID })
			v.addresses = append(v.addresses, a)
		}
		v.Fail(err)
		v.draw()
		v.reload()
	})
}

// newest returns the address whose code is shown, or the zero value.
func (v *view) newest() *chat.PhoneAddress {
	if len(v.addresses) == 0 {
		return &chat.PhoneAddress{}
	}
	return &v.addresses[len(v.addresses)-1]
}

func (v *view) draw() {
	a := v.newest()
	link := v.network.set(a)
	room, _ := roomtext.FindRoom(v.dialogs.Rooms(), v.room.ID)
	advice, scan := v.about.Advice, phrase.PhonesSameWiFi
	if link != "" && link == a.Anywhere {
		advice, scan = kit.Tr(phrase.AnywhereAdvice), phrase.AnywhereScan
	}
	kit.SetParagraph(v.advice, advice)
	v.code.fullscreen.advice = kit.Tr(scan)
	switch {
	case v.opening:
		v.code.withhold("", "")
	case !v.opened:
		v.code.withhold("", v.about.Show)
	case v.lost:
		v.code.withhold(kit.Tr(phrase.NodeSeeking), "")
	case a.ID == "":
		v.code.withhold(kit.Tr(phrase.PhonesEnded), kit.Tr(phrase.PhonesNew))
	case a.Full:
		v.code.withhold(kit.Tr(phrase.PhonesFull), kit.Tr(phrase.PhonesNew))
	case link == "":
		v.code.withhold(kit.Tr(phrase.PhonesNoNetwork), "")
	case link == a.Anywhere && a.AnywhereDown:
		v.code.show(link, kit.Tr(phrase.AnywhereDown))
	case a.AnywhereDown:
		v.code.show(link, kit.Tr(phrase.AnywhereLocal))
	default:
		v.code.show(link, v.moved(a, link))
	}
	kit.SetVisible(v.sharing, !v.mine && roomtext.SuggestsSharing(&room, a))
	if !v.mine {
		v.access.Set(roomtext.PhoneAccess(kit.Lang(), &room, a), false)
	}
	kit.SetParagraph(v.expiry, roomtext.PhoneExpiry(kit.Lang(), a, v.dialogs.Calls.Now()))
	kit.SetVisible(v.limit, a.ID != "")
	kit.SetEnabled(v.stop, a.ID != "")
	if v.Action != nil {
		kit.SetEnabled(v.Action, v.code.link != "")
	}
	v.code.fullscreen.setWaiting(v.people.set(v.addresses))
	v.fit()
}

// moved returns a warning if a code that may have been printed no longer points to this computer, and ""
// otherwise.
func (v *view) moved(a *chat.PhoneAddress, link string) string {
	if v.paper.id != a.ID {
		v.paper.id, v.paper.link = a.ID, link
	}
	printed := v.paper.link
	isCurrent := printed == a.URL || printed == a.Anywhere || slices.Contains(a.Others, printed)
	if v.mine || isCurrent {
		return ""
	}
	return kit.Tr(phrase.PhonesMoved)
}

// fit lays out the whole dialog again. Fyne does that only for parts whose size has changed.
func (v *view) fit() {
	v.Fit()
	for range 2 { // two passes: the height of wrapped text depends on its width
		layOut(v.body)
	}
	v.Fit()
}

func layOut(o fyne.CanvasObject) {
	if c, ok := o.(*fyne.Container); ok && c.Visible() {
		kit.Relayout(c)
		for _, part := range c.Objects {
			layOut(part)
		}
	}
}

// beside puts a button at the right of a text.
func beside(text fyne.CanvasObject, b *kit.Button) *fyne.Container {
	centered := container.NewVBox(layout.NewSpacer(), text, layout.NewSpacer())
	return container.NewBorder(nil, nil, nil, container.NewCenter(b), centered)
}

// keep removes the expiry of the room's codes.
func (v *view) keep(node chat.LastingPhones) {
	v.dialogs.Calls.Do(func(ctx context.Context) error {
		_, err := node.KeepPhones(ctx, v.room.ID)
		return err
	}, func(err error) {
		v.Fail(err)
		v.reload()
	})
}

// limits returns the menu of lifetimes for a new code. Its first item keeps the current code instead, if that expires.
func (v *view) limits() []*fyne.MenuItem {
	d := v.dialogs
	item := func(name string, life time.Duration) *fyne.MenuItem {
		return fyne.NewMenuItem(kit.Tr(name), func() {
			title := kit.Tr(phrase.InviteEnds) + ": " + kit.Tr(name)
			d.Confirm(title, kit.Tr(phrase.PhonesLimit), kit.Tr(phrase.PhonesNew), func(s *kit.Sheet) {
				s.Hide()
				v.open(life)
			})
		})
	}
	items := []*fyne.MenuItem{
		item(phrase.Hour, time.Hour),
		item(phrase.OneDay, 24*time.Hour),
		item(phrase.Week, chat.InviteLife),
		item(phrase.Always, chat.NeverExpires),
	}
	node := capability.Of(d.Node).LastingPhones
	expires := func(a chat.PhoneAddress) bool { return !a.Expires.IsZero() }
	if node != nil && !v.mine && slices.ContainsFunc(v.addresses, expires) {
		keep := fyne.NewMenuItem(kit.Tr(phrase.PhonesKeep), func() { v.keep(node) })
		items = slices.Insert(items, 0, keep, fyne.NewMenuItemSeparator())
	}
	return items
}

// print opens a printable poster with the code in the browser.
func (v *view) print() {
	lang := kit.Lang()
	link := v.code.link
	expires := v.newest().Expires
	anywhere := link == v.newest().Anywhere
	v.paper.link = link
	present.Fetch(v.dialogs.Calls, func(context.Context) (string, error) {
		page, err := poster.Page(lang, v.room.Name, link, anywhere, expires)
		if err != nil {
			return "", err
		}
		return v.dialogs.Posters.Save(page)
	}, func(path string, err error) {
		if err != nil {
			v.Notice.Warn(kit.Tr(phrase.PhonesPrintFailed), markup.VisibleLine(err.Error()))
			return
		}
		words := kit.Tr(phrase.PhonesPrintFile) // always show the path: some systems do not report whether a browser opened
		if v.dialogs.App.OpenURL(kit.FileURL(path)) != nil {
			words = kit.Tr(phrase.PhonesPrintFailed) + " " + words
		}
		v.Notice.Info(words, markup.VisibleLine(path))
	})
}

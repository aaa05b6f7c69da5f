// Package mailboxes provides the dialogs that manage mailboxes, which store a room's messages for offline
// members. It also manages settling: a mailbox or member that "settles the order" holds the votes that make
// messages final.
//
// A room ID of "" refers to the user's personal mailboxes.
package mailboxes

import (
	"context"
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/action"
	"tertulia/internal/view/present"
	"tertulia/internal/view/roomtext"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
)

// Dialogs opens the mailbox dialogs.
type Dialogs struct {
	*sheets.Host
	Node chat.Mailboxes
	// Warnings returns the node's current warnings.
	Warnings func() []chat.Warning
	// Later runs a function on the toolkit's goroutine after a delay.
	Later func(time.Duration, func())
	// OnLongOutage is called when an outage exceeds shortOutage, which may change the result of
	// [Dialogs.RecoveryAction].
	OnLongOutage func()

	outages map[string]*outage // by room
}

// Section returns the mailbox section of a room's dialog s, and keeps it up to date while s is open.
func (d *Dialogs) Section(s *kit.Sheet, room chat.Room) fyne.CanvasObject {
	body := kit.Column(2)
	draw := func() {
		list := d.Actions().RoomMailboxes(&room)
		rows := d.rows(room.ID, room.Mailboxes, list.MayChange, func() {})
		body.Objects = append([]fyne.CanvasObject{kit.Small(list.About)}, rows...)
		sheets.AddNotes(body, list.Notes)
		if list.MayAdd(len(room.Mailboxes)) {
			add := d.Actions().AddMailbox(room.ID)
			body.Add(kit.NewStepRow(theme.ContentAddIcon(), add.Label, "", func() { d.AskAdd(room.ID) }))
		}
		body.Refresh()
	}
	draw()
	d.WatchMembers(s, func() {
		now, ok := roomtext.FindRoom(d.Rooms(), room.ID)
		if ok && (!slices.Equal(now.Mailboxes, room.Mailboxes) || !slices.Equal(now.Settlers, room.Settlers)) {
			room.Mailboxes, room.Settlers = now.Mailboxes, now.Settlers
			draw()
			s.Fit()
		}
	})
	return body
}

// ShowMine lists the person's mailboxes.
func (d *Dialogs) ShowMine() {
	read := func(ctx context.Context) ([]chat.Mailbox, error) { return d.Node.Mailboxes(ctx, "") }
	present.Fetch(d.Calls, read, func(shown []chat.Mailbox, err error) {
		if err != nil {
			d.Notice.Fail(err)
			return
		}
		var look func()
		list, add := d.Actions().OwnMailboxes(), d.Actions().AddMailbox("")
		about := kit.Small(list.About + " " + strings.Join(list.Notes, " "))
		rows := kit.Column(2)
		s := kit.NewSheet(d.Win, list.Title, kit.Tr(phrase.Close), add.Label, kit.Column(4, about, rows), func() {
			d.AskAdd("").OnHide = look
		})
		draw := func() {
			rows.Objects = d.rows("", shown, list.MayChange, look)
			if len(shown) == 0 {
				sheets.AddNotes(rows, add.Dialog.Notes)
			}
			rows.Refresh()
			s.ShowAction(list.MayAdd(len(shown)))
			s.Fit()
		}
		look = sheets.Follow(d.Host, s, read, func(now []chat.Mailbox) {
			if !slices.Equal(now, shown) {
				shown = now
				draw()
			}
		})
		s.Show()
		draw()
	})
}

// rows returns a row for each mailbox, with a menu if the person may change it. changed is called after a change.
func (d *Dialogs) rows(room string, boxes []chat.Mailbox, may bool, changed func()) (rows []fyne.CanvasObject) {
	for _, b := range boxes {
		words := kit.CardWords{
			Icon:  theme.IconNameStorage,
			Title: roomtext.MailboxName(kit.Lang(), b),
			Below: d.Actions().MailboxState(d.view(), room, b),
		}
		if b.Online {
			words.Dot = kit.ColorOnline
		}
		more := kit.NewMenuButton(func() []*fyne.MenuItem { return d.menu(room, b, changed) })
		more.Label = kit.Tr(phrase.More)
		more.Icon = theme.MoreVerticalIcon()
		more.Importance = widget.LowImportance
		more.Hidden = !may
		rows = append(rows, kit.WithButton(kit.NewCard(words), more))
		if !b.Online {
			rows = append(rows, kit.NewStepRow(theme.ContentPasteIcon(), kit.Tr(phrase.MailboxMoved), "", func() {
				d.askMoved(room, b, "").OnHide = changed
			}))
		}
	}
	return rows
}

// menu returns the shared actions of a mailbox. The window opens them in its own dialogs, which offer to retry with
// force and to recover.
func (d *Dialogs) menu(room string, b chat.Mailbox, changed func()) (items []*fyne.MenuItem) {
	for _, a := range d.Actions().OfMailbox(d.view(), room, b) {
		switch a.ID {
		case action.IDSettle:
			items = append(items, kit.Item(a.Label, theme.ListIcon(), func() {
				d.askSettle(room, b, "").OnHide = changed
			}))
		case action.IDUnsettle:
			items = append(items, kit.Item(a.Label, theme.CancelIcon(), func() {
				d.askRevoke(room, b, a.Dialog).OnHide = changed
			}))
		case action.IDRecover:
			items = append(items, kit.DangerItem(a.Label, theme.DeleteIcon(), func() {
				d.askRecover(room, b, changed)
			}))
		default:
			items = append(items, kit.DangerItem(a.Label, theme.DeleteIcon(), func() {
				d.askRevoke(room, b, a.Dialog).OnHide = changed
			}))
		}
	}
	return items
}

func (d *Dialogs) view() *chat.View { return &chat.View{Rooms: d.Rooms(), Warnings: d.Warnings()} }

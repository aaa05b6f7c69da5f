// Package sheets holds what all dialogs ("sheets") share. [Host] gives access to the window and to background
// node calls, and provides common prompts for a name, a file, a day or a confirmation. The package depends on
// no view.
package sheets

import (
	"context"
	"slices"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/locale/zone"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
)

// AskName opens a rename dialog, prefilled with the current name.
func (d *Host) AskName(label, hint, now string, save func(ctx context.Context, name string) error) {
	name := NewNameField(label, hint)
	name.Entry.SetText(now)
	s := kit.NewSheet(d.Win, kit.Tr(phrase.Rename), kit.Tr(phrase.Cancel), kit.Tr(phrase.Save), name.Root, name.Submit)
	name.Remark.OnSize = s.Fit
	name.OnSubmit = func(to string) {
		if s.Begin() {
			s.HoldKeys()
			d.Calls.Do(func(ctx context.Context) error { return save(ctx, to) }, s.Done)
		}
	}
	s.First = name.Entry
	s.Show()
	name.Entry.TypedShortcut(&fyne.ShortcutSelectAll{})
}

// Confirm asks for confirmation of an irreversible action.
func (d *Host) Confirm(title, words, act string, do func(*kit.Sheet), more ...fyne.CanvasObject) *kit.Sheet {
	body := kit.Column(2, kit.Paragraph(words, theme.SizeNameText, kit.ColorText, false))
	body.Objects = append(body.Objects, more...)
	var s *kit.Sheet
	s = kit.NewSheet(d.Win, title, kit.Tr(phrase.Cancel), act, body, func() { do(s) })
	s.Action.Importance = widget.DangerImportance
	s.First = s.Dismiss
	s.Show()
	return s
}

// Host opens dialogs over a window. All views share one Host.
type Host struct {
	// OnEnter is called with a room that was made or joined. Only its ID is required.
	OnEnter func(chat.Room)
	// OnAwait opens a room with the given name that the node is still creating. arrive takes its ID, or "" after a failure.
	OnAwait func(name string) (arrive func(room string))
	// OnChair shows the chair's panel of the open room.
	OnChair func()
	// ChoosePicture lets the person choose a picture file.
	ChoosePicture func(chosen func(path string))
	// Rooms returns the rooms in the list.
	Rooms func() []chat.Room
	// Warnings returns the warnings about the node and its rooms.
	Warnings func() []chat.Warning

	App    fyne.App
	Win    fyne.Window
	Calls  *present.Calls
	Notice *kit.Notice // the window's notice

	// Actor, Settings and MarkRead carry out the shared actions.
	Actor    chat.Interactive
	Settings *present.Settings
	MarkRead func(room string)
	// StartAtLogin is nil if the desktop cannot start the program, or the window shows another computer's node.
	StartAtLogin func() error

	followers []follower
	lists     []follower // the live lists of package action
}

// WatchMembers calls look whenever members may have changed, until the dialog s is closed.
func (d *Host) WatchMembers(s *kit.Sheet, look func()) {
	d.followers = append(d.followers, follower{s, look})
}

// Follow calls read and passes the result to use whenever members may have changed, until the dialog s is
// closed. Requests made during a read are merged into one, so a burst of joins builds no backlog. The
// returned function requests another read.
func Follow[T any](d *Host, s *kit.Sheet, read func(context.Context) (T, error), use func(T)) (look func()) {
	var reading, again bool
	look = func() {
		again = reading
		if reading {
			return
		}
		reading = true
		present.Fetch(d.Calls, read, func(got T, err error) {
			reading = false
			if !s.Popup.Visible() {
				return
			}
			if err == nil { // ignore errors: the user's next action will report them
				use(got)
			}
			if again {
				look()
			}
		})
	}
	d.WatchMembers(s, look)
	return look
}

// Enter opens the room that call returns.
func (d *Host) Enter(call func(context.Context) (chat.Room, error), done func(error)) {
	present.Fetch(d.Calls, call, func(room chat.Room, err error) {
		done(err)
		if err == nil {
			d.OnEnter(room)
		}
	})
}

// ChooseDay opens a calendar at a day.
func (d *Host) ChooseDay(title string, at time.Time, use func(time.Time)) {
	var s *kit.Sheet
	c := kit.NewCalendar(zone.Local(at), zone.Local(d.Calls.Now()), func(t time.Time) {
		s.Hide()
		use(t)
	})
	s = kit.NewSheet(d.Win, title, kit.Tr(phrase.Close), "", c.Root, nil)
	s.Show()
}

// follower is a dialog that subscribes to member changes.
type follower struct {
	sheet  *kit.Sheet
	reload func() // reloads the dialog's data
}

// MembersChanged refreshes the open dialogs that show members.
func (d *Host) MembersChanged() { d.followers = reload(d.followers) }

// reload reloads the followers whose dialogs are open, and returns them.
func reload(all []follower) []follower {
	all = slices.DeleteFunc(all, func(f follower) bool { return !f.sheet.Popup.Visible() })
	for _, f := range all {
		f.reload()
	}
	return all
}

// AskOnlyCopy asks for confirmation to delete what may be the only copy of some data.
func (d *Host) AskOnlyCopy(words string, anyway func()) *kit.Sheet {
	return d.Confirm(kit.Tr(phrase.SpaceOnly), words, kit.Tr(phrase.SpaceAnyway), func(s *kit.Sheet) {
		s.Hide()
		anyway()
	})
}

// HideMembers closes all dialogs that show members.
func (d *Host) HideMembers() {
	for _, f := range slices.Backward(d.followers) {
		f.sheet.Hide()
	}
}

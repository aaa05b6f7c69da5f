// Package sheets is what the sheets of all views share: the window that they open over, the calls to the
// node, and common questions such as a name, a file, a day or a confirmation. It knows no view.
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

// AskName asks for another name in place of the one there is.
func (d *Host) AskName(label, hint, now string, save func(ctx context.Context, name string) error) {
	name := NewNameField(label, hint)
	name.Entry.SetText(now)
	s := kit.NewSheet(d.Win, kit.Tr(phrase.Rename), kit.Tr(phrase.Cancel), kit.Tr(phrase.Save), name.Root, name.Submit)
	name.Remark.OnSize = s.Fit
	name.OnSubmit = func(to string) {
		if s.Begin() {
			d.Calls.Do(func(ctx context.Context) error { return save(ctx, to) }, s.Done)
		}
	}
	s.First = name.Entry
	s.Show()
	name.Entry.TypedShortcut(&fyne.ShortcutSelectAll{})
}

// AskSure asks before something is done that cannot be taken back.
func (d *Host) AskSure(title, words, act string, do func(*kit.Sheet), more ...fyne.CanvasObject) *kit.Sheet {
	body := kit.Column(2, kit.Paragraph(words, theme.SizeNameText, kit.ColorMuted, false))
	body.Objects = append(body.Objects, more...)
	var s *kit.Sheet
	s = kit.NewSheet(d.Win, title, kit.Tr(phrase.Cancel), act, body, func() { do(s) })
	s.Action.Importance = widget.DangerImportance
	s.First = s.Dismiss
	s.Show()
	return s
}

// Host opens sheets over a window. Views share one.
type Host struct {
	// OnEnter is called with the ID of a room that was made or joined.
	OnEnter func(room string)
	// Rooms returns the rooms in the list.
	Rooms func() []chat.Room

	App    fyne.App
	Win    fyne.Window
	Calls  *present.Calls
	Notice *kit.Notice // the window's own

	followers []follower
}

// WatchMembers has look called whenever members may have changed, until the sheet s is closed.
func (d *Host) WatchMembers(s *kit.Sheet, look func()) {
	d.followers = append(d.followers, follower{s, look})
}

// Follow hands over what read returns whenever members may have changed, until the sheet s is closed. One read runs
// at a time, so a crowd that joins fills no queue. The result asks for another read.
func Follow[T any](d *Host, s *kit.Sheet, read func(context.Context) (T, error), use func(T)) (look func()) {
	var reading, again bool
	look = func() {
		if again = reading; reading {
			return
		}
		reading = true
		present.Fetch(d.Calls, read, func(got T, err error) {
			if reading = false; !s.Popup.Visible() {
				return
			}
			if err == nil { // an error is told by what the person does next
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
			d.OnEnter(room.ID)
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

// follower is a sheet that shows members.
type follower struct {
	sheet *kit.Sheet
	look  func() // reads them again
}

// MembersChanged brings the sheets that show members up to date.
func (d *Host) MembersChanged() {
	d.followers = slices.DeleteFunc(d.followers, func(f follower) bool { return !f.sheet.Popup.Visible() })
	for _, f := range d.followers {
		f.look()
	}
}

// AskOnlyCopy asks before data is deleted that may be nowhere else.
func (d *Host) AskOnlyCopy(words string, anyway func()) *kit.Sheet {
	return d.AskSure(kit.Tr(phrase.SpaceOnly), words, kit.Tr(phrase.SpaceAnyway), func(s *kit.Sheet) {
		s.Hide()
		anyway()
	})
}

// HideMembers closes all sheets that show members.
func (d *Host) HideMembers() {
	for _, f := range slices.Backward(d.followers) {
		f.sheet.Hide()
	}
}

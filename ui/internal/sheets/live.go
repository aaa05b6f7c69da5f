package sheets

import (
	"context"
	"errors"

	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/action"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
)

// This file opens the menus and the live lists of package action.

// Open takes the action that path leads to from root.
func (d *Host) Open(root action.Action, path ...string) {
	d.Do(action.Action{Load: func(ctx context.Context) (*action.Dialog, error) {
		out, err := d.Actions().Follow(ctx, root, path, nil)
		return out.Dialog, err
	}})
}

// open shows the dialog of a. A list of items closes after a choice, unless it is live.
func (d *Host) open(a action.Action, dialog *action.Dialog) {
	if dialog.Submit.Offered() || dialog.Code != nil || len(dialog.Fields) > 0 {
		d.Show(dialog)
		return
	}
	l := NewItems()
	s := kit.NewSheet(d.Win, dialog.Title, kit.Tr(phrase.Close), "", l.Root, nil)
	l.OnSize = s.Fit
	l.OnChoose = d.Chooser(s.Notice, func() {
		if !dialog.Live {
			s.Hide()
		}
	})
	l.Set(dialog)
	if dialog.Searchable() {
		s.First = l.Find
	}
	s.Show()
	if dialog.Live && a.Load != nil {
		load := func(ctx context.Context) (*action.Dialog, error) {
			now, err := a.Load(ctx)
			if _, gone := errors.AsType[*action.Refusal](err); gone {
				err = nil
			}
			return now, err
		}
		look := Follow(d, s, load, func(now *action.Dialog) {
			if now == nil { // the list is no longer offered
				s.Hide()
			} else {
				l.Set(now)
			}
		})
		d.lists = append(d.lists, follower{s, look})
		look() // the room may have changed since the dialog was loaded
	}
}

// Chooser returns a function that takes an action, and calls then once it has opened its dialog or has succeeded. Errors go to
// notice. While an action runs, another click on it is ignored.
func (d *Host) Chooser(notice *kit.Notice, then func()) func(action.Action) {
	running := map[string]bool{}
	return func(a action.Action) {
		if running[a.ID] {
			return
		}
		running[a.ID] = true
		notice.Hide()
		done := func(err error) {
			delete(running, a.ID)
			Fail(notice, err)
			if err == nil {
				then()
			}
		}
		switch {
		case a.Run != nil:
			d.Run(a, nil, done)
		case a.Load != nil:
			present.Fetch(d.Calls, a.Load, func(dialog *action.Dialog, err error) {
				done(err)
				if err == nil {
					d.open(a, dialog)
				}
			})
		default:
			done(nil)
			d.Do(a)
		}
	}
}

// RoomChanged reloads the live lists, because the open room has new messages or moves.
func (d *Host) RoomChanged() { d.lists = reload(d.lists) }

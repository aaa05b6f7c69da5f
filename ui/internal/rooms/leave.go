package rooms

import (
	"context"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/roomtext"
	"tertulia/ui/internal/kit"
)

// LeaveLabel names the action of AskLeave. A direct conversation is removed rather than left.
func LeaveLabel(room *chat.Room) string {
	if room.Kind == chat.Direct && roomtext.MayWrite(room) {
		return kit.Tr(phrase.RemoveRoom)
	}
	return roomtext.LeaveLabel(kit.Lang(), room)
}

// AskLeave asks for confirmation to leave a room or, if it is read-only, to remove it from the list.
func (d *Dialogs) AskLeave(room chat.Room) {
	if !roomtext.MayWrite(&room) {
		d.AskRemoveRoom(room)
		return
	}
	d.Members.WithDevices(room.ID, func(members []chat.Member) {
		act := phrase.LeaveConfirm
		if room.Kind == chat.Direct {
			act = phrase.Remove
		}
		text := roomtext.LeaveText(kit.Lang(), &room, members)
		d.confirmLeave(room, LeaveLabel(&room), text, kit.Tr(act))
	})
}

// AskRemoveRoom removes a room in which this device does not participate from the list. It asks first if the
// room has messages.
func (d *Dialogs) AskRemoveRoom(room chat.Room) {
	if room.Total == 0 { // there is nothing to lose
		d.leave(room.ID)
		return
	}
	title, act := phrase.RemoveRoom, phrase.Remove
	if room.State == chat.Archived {
		title, act = phrase.DeleteArchive, phrase.Delete
	}
	d.confirmLeave(room, kit.Tr(title), roomtext.LeaveText(kit.Lang(), &room, nil), kit.Tr(act))
}

// confirmLeave confirms removing a room from the list, with an option to delete its data too.
func (d *Dialogs) confirmLeave(room chat.Room, title, words, act string) {
	erase := kit.NewToggle(kit.Tr(phrase.DeleteRoomToo), false)
	kit.SetVisible(erase, room.State != chat.Archived) // an archive's data is always deleted
	d.Confirm(title, words, act, func(s *kit.Sheet) {
		s.Hide()
		if erase.Checked {
			d.leaveAndDelete(room.ID, room.Name)
		} else {
			d.leave(room.ID)
		}
	}, erase)
}

// leaveAndDelete leaves a room and deletes its data. If the node postpones the deletion, a notice says so.
func (d *Dialogs) leaveAndDelete(room, name string) {
	call := func(ctx context.Context) error {
		ctx = context.WithoutCancel(ctx) // the room has gone from the list, so the user may quit at once
		if err := d.Node.LeaveRoom(ctx, room); err != nil {
			return err
		}
		return d.Node.DeleteRoom(ctx, room, false)
	}
	d.OnLeave()
	d.Leave(room, call, func(err error) {
		if chat.CodeOf(err) == chat.CodeConflict {
			later := kit.Tr(phrase.DeleteLater, locale.Args{"Name": roomtext.QuotedName(name)})
			d.Notice.InfoBriefly(later, "", d.Calls.Post)
			return
		}
		d.Notice.Fail(err)
	})
}

func (d *Dialogs) leave(room string) {
	d.OnLeave()
	d.Leave(room, d.leaveCall(room), d.Notice.Fail)
}

// DeleteRoom deletes the data of a room that was left. It asks again if this may be the only copy of some
// data.
func (d *Dialogs) DeleteRoom(room string, force bool, done func(error)) {
	d.Calls.Do(func(ctx context.Context) error { return d.Node.DeleteRoom(ctx, room, force) }, func(err error) {
		if chat.CodeOf(err) == chat.CodeConflict {
			d.AskOnlyCopy(kit.Tr(phrase.SpaceUntold), func() { d.DeleteRoom(room, true, done) })
			return
		}
		done(err)
	})
}

func (d *Dialogs) leaveCall(room string) func(context.Context) error {
	return func(ctx context.Context) error { return d.Node.LeaveRoom(ctx, room) }
}

package rooms

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/action"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
)

// notifies lists the notification levels of a room.
var notifies = []chat.Notify{chat.NotifyAll, chat.NotifyMentions, chat.NotifyNone}

// ShowRoom shows the details and the settings of a room.
func (d *Dialogs) ShowRoom(room chat.Room) {
	if room.State == chat.Archived {
		card := kit.NewCard(kit.CardWords{Who: room.ID, Title: markup.VisibleLine(room.Name), Below: present.RoomState(kit.Lang(), &room)})
		kit.NewSheet(d.Win, kit.Tr(phrase.About), kit.Tr(phrase.Close), "", kit.Column(4, card, kit.Small(present.ClosedText(kit.Lang(), &room))), nil).Show()
		return
	}
	d.Members.WithMembers(room.ID, func(members []chat.Member) {
		card := kit.NewCard(kit.CardWords{Who: room.ID})
		controls, heading, list := kit.Column(4), kit.Paragraph("", theme.SizeNameCaptionText, theme.ColorNameForeground, true), kit.NewCardList()
		s := kit.NewSheet(d.Win, kit.Tr(phrase.About), kit.Tr(phrase.Close), "", kit.Column(4, controls, heading, list.Root), nil)
		var drawn rights
		fill := func(room chat.Room, members []chat.Member) {
			card.Set(kit.CardWords{Who: present.RoomAvatarKey(&room), Title: markup.VisibleLine(room.Name), Below: present.RoomState(kit.Lang(), &room)})
			if now := (rights{present.IsAdmin(members), present.MayWrite(&room), room.MayInvite()}); len(controls.Objects) == 0 || now != drawn {
				drawn, controls.Objects = now, d.roomControls(s, card, room, members)
				controls.Refresh()
				s.Fit()
			}
		}
		fill(room, members)
		d.Members.Follow(s, room.ID, func(members []chat.Member) { fill(d.roomNow(room, members), members) })
		d.Members.KeepMembers(s, heading, list, room, members)
		s.Show()
	})
}

// rights are what the person may do in a room.
type rights struct{ admin, write, invite bool }

// roomNow returns the latest state of room, with its admin flag and member counts recomputed from members.
func (d *Dialogs) roomNow(room chat.Room, members []chat.Member) chat.Room {
	rooms := d.Rooms()
	if i := slices.IndexFunc(rooms, func(r chat.Room) bool { return r.ID == room.ID }); i >= 0 {
		room = rooms[i]
	}
	if room.Private() {
		return room
	}
	room.Admin, room.Members, room.Online = present.IsAdmin(members), len(members), 0
	for i := range members {
		if members[i].Self || members[i].State == chat.PeerConnected {
			room.Online++
		}
	}
	return room
}

// roomControls returns the room's card and settings controls for the dialog s.
func (d *Dialogs) roomControls(s *kit.Sheet, card *kit.Card, room chat.Room, members []chat.Member) []fyne.CanvasObject {
	fold := func(title string, parts ...fyne.CanvasObject) fyne.CanvasObject {
		f := kit.NewFold(kit.Tr(title), kit.Column(2, parts...))
		f.OnSize = s.Fit
		return f.Root
	}
	usual, joining, rare := d.settingsForm(&room, s.Fail)
	next := func(ask func(chat.Room)) func() {
		return func() {
			s.Hide()
			ask(room)
		}
	}
	if room.Admin = present.IsAdmin(members); d.Actions().Timer(&room).Offered() {
		usual = kit.Column(2, usual, d.timerSetting(room, next(func(r chat.Room) { d.Do(d.Actions().Timer(&r)) })))
	}
	var mailbox []fyne.CanvasObject
	if d.MailboxPart != nil && present.MayWrite(&room) {
		parts := []fyne.CanvasObject{d.MailboxPart(s, room)}
		if (room.Admin || room.Private()) && waitsForFormer(&room, members) {
			parts = append(parts, kit.Small(kit.Tr(phrase.RecoverNeeds, locale.Args{"Names": kit.Lang().Names(room.Waiting.Members)})),
				kit.Padded(0, 0, 8, 0, container.NewHBox(kit.NewButton(kit.Tr(phrase.Recover), nil, next(d.askRecover)))))
		}
		mailbox = append(mailbox, fold(phrase.Mailbox, parts...))
	}
	creator := slices.ContainsFunc(members, func(m chat.Member) bool { return m.Creator && m.Self })
	if room.Private() {
		if creator && room.Waiting.Restored {
			mailbox = append(mailbox, kit.Small(kit.Tr(phrase.RecoverOldNeeds)),
				kit.Padded(0, 0, 8, 0, container.NewHBox(kit.NewButton(kit.Tr(phrase.Recover), nil, next(d.askRecover)))))
		}
		return slices.Concat([]fyne.CanvasObject{kit.Padded(0, 4, 8, 0, card), usual}, mailbox, []fyne.CanvasObject{fold(phrase.Advanced, rare)})
	}
	rules := present.IsAdmin(members) && present.MayWrite(&room)
	order := kit.Column(2, kit.Labelled(kit.Tr(phrase.OrderLabel), kit.Paragraph(kit.Lang().OrderName(room.Order), theme.SizeNameText, theme.ColorNameForeground, false)),
		kit.Small(present.OrderAbout(kit.Lang(), room.Order)))
	var rename fyne.CanvasObject
	if a := d.Actions().Rename(&room); a.Offered() {
		rename = container.NewCenter(kit.NewButton(a.Label, nil, next(d.AskRename)))
	}
	if rules {
		order.Add(kit.Padded(0, 0, 8, 0, container.NewHBox(kit.NewButton(kit.Tr(phrase.Switch), nil, next(d.AskSwitch)))))
	}
	if stuck(&room) {
		names, _ := kit.Lang().AwaitedNames(&room.Waiting)
		needs := phrase.RecoverNeeds
		if room.Waiting.Restored {
			needs = phrase.RecoverOldNeeds
		}
		order.Add(kit.Small(kit.Tr(needs, locale.Args{"Names": names})))
		if rules && creator {
			order.Add(kit.Padded(0, 0, 8, 0, container.NewHBox(kit.NewButton(kit.Tr(phrase.Recover), nil, next(d.askRecover)))))
		}
	}
	controls := []fyne.CanvasObject{kit.Padded(0, 4, 8, 0, container.NewBorder(nil, nil, nil, rename, card)), usual}
	switch {
	case present.MayInvite(&room):
		controls = append(controls, fold(phrase.WhoJoins, joining, d.ruleForm(&room, members, s.Fail)))
	case present.MayWrite(&room):
		controls = append(controls, d.ruleForm(&room, members, s.Fail))
	}
	return append(append(controls, mailbox...), fold(phrase.Advanced, rare, order))
}

// settingsForm returns the controls for a room's local settings, in three groups. Each change is saved
// immediately. Saves are serialized, so that the last change wins.
func (d *Dialogs) settingsForm(room *chat.Room, fail func(error)) (usual, joining, rare fyne.CanvasObject) {
	var (
		id            = room.ID
		saved, wanted = room.Settings, room.Settings
		saving        bool
	)
	var draw, save func()
	change := func(set func()) {
		set()
		save()
	}
	notify := kit.Selection(notifies, wanted.Notify, kit.Lang().NotifyName, func(n chat.Notify) {
		if n != wanted.Notify { // otherwise draw triggered this call, not the user
			change(func() { wanted.Notify, wanted.MutedUntil = n, 0 })
		}
	})
	times := sheets.KeepTimes(wanted.KeepDays)
	keep := kit.Selection(times, wanted.KeepDays, sheets.KeepName, func(days int) {
		keep := func() { change(func() { wanted.KeepDays = days }) }
		switch {
		case days == wanted.KeepDays: // triggered by draw, not by the user
		case days == 0 || wanted.KeepDays > 0 && days > wanted.KeepDays:
			keep()
		default:
			d.askErase(days, keep).OnHide = draw
		}
	})
	sizes := sheets.Including(wanted.FetchBelow, chat.FetchNothing, 1e6, 0, 100e6, 1e9)
	atOnce := kit.Selection(sizes, wanted.FetchBelow, fetchName, func(below int64) { change(func() { wanted.FetchBelow = below }) })
	reading := kit.NewToggle(kit.Tr(phrase.TellRead), !wanted.HideRead)
	reading.OnChanged = func(on bool) { change(func() { wanted.HideRead = !on }) }
	nearby := kit.NewToggle(kit.Tr(phrase.Offer), wanted.Nearby)
	nearby.OnChanged = func(on bool) { change(func() { wanted.Nearby = on }) }
	draw = func() {
		notify.SetSelectedIndex(slices.Index(notifies, wanted.Notify))
		keep.SetSelectedIndex(slices.Index(times, wanted.KeepDays))
		atOnce.SetSelectedIndex(slices.Index(sizes, wanted.FetchBelow))
		reading.Checked, nearby.Checked = !wanted.HideRead, wanted.Nearby
		reading.Refresh()
		nearby.Refresh()
	}
	save = func() {
		if saving || wanted == saved {
			return
		}
		saving = true
		asked := wanted
		d.saveSettings(id, asked, func(err error) {
			saving = false
			if err != nil {
				wanted = saved
				draw()
				fail(err)
				return
			}
			saved = asked
			save()
		})
	}
	return kit.Setting(kit.Tr(phrase.Notify), notify),
		kit.Column(2, nearby, kit.Padded(-8, 0, 28, 0, kit.Small(kit.Tr(phrase.OfferAbout)))),
		kit.Column(2, kit.Setting(kit.Tr(phrase.Keep), keep), kit.Setting(kit.Tr(phrase.FetchAtOnce), atOnce), reading)
}

// saveSettings saves s, but preserves the current pinned, archived and unread flags, which may have changed
// since s was read.
func (d *Dialogs) saveSettings(room string, s chat.RoomSettings, done func(error)) {
	if now, ok := present.FindRoom(d.Rooms(), room); ok {
		s.Pinned, s.Archived, s.MarkedUnread = now.Settings.Pinned, now.Settings.Archived, now.Settings.MarkedUnread
	}
	d.Calls.Do(func(ctx context.Context) error { return d.Node.SetRoomSettings(ctx, room, s) }, done)
}

// AskSwitch explains the other ordering mode and asks whether to switch to it.
func (d *Dialogs) AskSwitch(room chat.Room) {
	to := chat.Leader
	if room.Order == chat.Leader {
		to = chat.Lamport
	}
	var s *kit.Sheet
	s = kit.NewSheet(d.Win, kit.Lang().OrderName(to), kit.Tr(phrase.Cancel), kit.Tr(phrase.Switch),
		kit.Column(0, kit.Paragraph(present.OrderAbout(kit.Lang(), to), theme.SizeNameText, theme.ColorNameForeground, false), kit.Small(kit.Tr(phrase.SwitchAbout))),
		func() {
			s.Action.Disable()
			d.Calls.Do(func(ctx context.Context) error { return d.Node.SwitchOrder(ctx, room.ID, to) }, s.Done)
		})
	s.First = s.Dismiss
	s.Show()
}

// stuck reports whether no message can become final until other members return. Being alone online counts
// only with tentative messages, since in a room of two this member may be the deciding one.
func stuck(r *chat.Room) bool {
	return r.Waiting.Reason == chat.WaitReturn || r.Waiting.Reason == chat.WaitNobody && r.HasTentative()
}

// waitsForFormer reports whether no message can become final until a removed mailbox hands over its votes.
func waitsForFormer(r *chat.Room, members []chat.Member) bool {
	return r.Waiting.Reason == chat.WaitReturn && slices.ContainsFunc(r.Waiting.Members, func(name string) bool {
		return !slices.Contains(r.Settlers, name) && !slices.ContainsFunc(members, func(m chat.Member) bool { return m.Title == name })
	})
}

// askRecover offers to recover the room without the members whose computers are lost, so that messages become
// final again.
func (d *Dialogs) askRecover(room chat.Room) {
	about := phrase.RecoverAbout
	if room.Waiting.Restored {
		about = phrase.RecoverOldAbout
	}
	var s *kit.Sheet
	s = kit.NewSheet(d.Win, kit.Tr(phrase.Recover), kit.Tr(phrase.Cancel), kit.Tr(phrase.Recover),
		kit.Paragraph(kit.Tr(about, locale.Args{"Names": kit.Lang().Names(room.Waiting.Members)}), theme.SizeNameText, theme.ColorNameForeground, false),
		func() {
			s.Action.Disable()
			d.Calls.Do(func(ctx context.Context) error { return d.Node.RecoverRoom(ctx, room.ID) }, s.Done)
		})
	s.First = s.Dismiss
	s.Show()
}

// AskRename asks for a new name for the room.
func (d *Dialogs) AskRename(room chat.Room) {
	form := d.Actions().RenameForm(&room)
	field := form.Fields[0]
	d.AskName(field.Label, kit.Tr(phrase.RoomNameHint), field.Value, func(ctx context.Context, name string) error {
		_, err := form.Submit.Run(ctx, action.Values{field.ID: {name}})
		return err
	})
}

// AskLeave asks for confirmation to leave a room or, if it is read-only, to remove it from the list.
func (d *Dialogs) AskLeave(room chat.Room) {
	if !present.MayWrite(&room) {
		d.AskRemoveRoom(room)
		return
	}
	d.Members.WithMembers(room.ID, func(members []chat.Member) {
		d.confirmLeave(room, kit.Tr(phrase.Leave), present.LeaveText(kit.Lang(), &room, members), kit.Tr(phrase.LeaveConfirm))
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
	d.confirmLeave(room, kit.Tr(title), present.LeaveText(kit.Lang(), &room, nil), kit.Tr(act))
}

// confirmLeave confirms removing a room from the list, with an option to delete its data too.
func (d *Dialogs) confirmLeave(room chat.Room, title, words, act string) {
	erase := kit.NewToggle(kit.Tr(phrase.DeleteRoomToo), false)
	kit.SetVisible(erase, room.State != chat.Archived) // an archive's data is always deleted
	d.Confirm(title, words, act, func(s *kit.Sheet) {
		s.Hide()
		d.OnLeave()
		d.Leave(room.ID, func(err error) {
			if d.Notice.Fail(err); err == nil && erase.Checked {
				d.DeleteRoom(room.ID, false, d.Notice.Fail)
			}
		})
	}, erase)
}

func (d *Dialogs) leave(room string) {
	d.OnLeave()
	d.Leave(room, d.Notice.Fail)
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

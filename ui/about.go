package ui

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
)

// notifies are the choices of Notify.
var notifies = []chat.Notify{chat.NotifyAll, chat.NotifyMentions, chat.NotifyNone}

// showRoom tells of a room, and holds what can be set for it.
func (d *roomDialogs) showRoom(room chat.Room) {
	if room.State == chat.Archived {
		card := newCard(cardWords{who: room.ID, title: visibleLine(room.Name), below: roomState(&room)})
		newSheet(d.win, tr(textAbout), tr(textClose), "", column(4, card, small(closedText(&room))), nil).show()
		return
	}
	d.members.withMembers(room.ID, func(members []chat.Member) {
		card := newCard(cardWords{who: room.ID})
		controls, heading, list := column(4), paragraph("", theme.SizeNameCaptionText, theme.ColorNameForeground, true), column(2)
		s := newSheet(d.win, tr(textAbout), tr(textClose), "", column(4, controls, heading, list), nil)
		var drawn rights
		fill := func(room chat.Room, members []chat.Member) {
			card.set(cardWords{who: roomFace(&room), title: visibleLine(room.Name), below: roomState(&room)})
			if now := (rights{isAdmin(members), mayWrite(&room), room.MayInvite()}); len(controls.Objects) == 0 || now != drawn {
				drawn, controls.Objects = now, d.roomControls(s, card, room, members)
				controls.Refresh()
				s.fit()
			}
		}
		fill(room, members)
		d.members.follow(s, room.ID, func(members []chat.Member) { fill(d.roomNow(room, members), members) })
		d.members.keepMembers(s, heading, list, room, members)
		s.show()
	})
}

// rights are what the person may do in a room.
type rights struct{ admin, write, invite bool }

// roomNow returns a room as it is now that it has these members.
func (d *roomDialogs) roomNow(room chat.Room, members []chat.Member) chat.Room {
	rooms := d.Rooms()
	if i := slices.IndexFunc(rooms, func(r chat.Room) bool { return r.ID == room.ID }); i >= 0 {
		room = rooms[i]
	}
	if room.Private() {
		return room
	}
	room.Admin, room.Members, room.Online = isAdmin(members), len(members), 0
	for i := range members {
		if members[i].Self || members[i].State == chat.PeerConnected {
			room.Online++
		}
	}
	return room
}

// roomControls are what can be set for a room in the sheet s, below its card.
func (d *roomDialogs) roomControls(s *sheet, card *card, room chat.Room, members []chat.Member) []fyne.CanvasObject {
	if room.Private() {
		return []fyne.CanvasObject{padded(0, 4, 8, 0, card), d.settingsForm(&room, s.fail)}
	}
	rules := isAdmin(members) && mayWrite(&room)
	next := func(ask func(chat.Room)) func() {
		return func() {
			s.hide()
			ask(room)
		}
	}
	order := column(2, field(tr(textOrderLabel), paragraph(orderName(room.Order), theme.SizeNameText, theme.ColorNameForeground, false)),
		small(orderAbout(room.Order)))
	var rename fyne.CanvasObject
	if rules {
		rename = container.NewCenter(newButton(tr(textRename), nil, next(d.askRename)))
		order.Add(padded(0, 0, 8, 0, container.NewHBox(newButton(tr(textSwitch), nil, next(d.askSwitch)))))
	}
	if stuck(&room) {
		names, _ := textOfEnough(&room.Waiting)
		order.Add(small(tr(textRecoverNeeds, args{"Names": names})))
		if rules && slices.ContainsFunc(members, func(m chat.Member) bool { return m.Creator && m.Self }) {
			order.Add(padded(0, 0, 8, 0, container.NewHBox(newButton(tr(textRecover), nil, next(d.askRecover)))))
		}
	}
	form := column(2, d.settingsForm(&room, s.fail))
	if mayWrite(&room) {
		form.Add(d.ruleForm(&room, members, s.fail))
	}
	more := newFold(tr(textAdvanced), order)
	more.OnSize = s.fit
	return []fyne.CanvasObject{padded(0, 4, 8, 0, container.NewBorder(nil, nil, nil, rename, card)), form, more.root}
}

// settingsForm is what this node alone keeps of a room. Each change is saved at
// once; one after the other, so that the last one stays.
func (d *roomDialogs) settingsForm(room *chat.Room, fail func(error)) fyne.CanvasObject {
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
	notify := selection(notifies, wanted.Notify, notifyName, func(n chat.Notify) { change(func() { wanted.Notify = n }) })
	times := keepTimes(wanted.KeepDays)
	keep := selection(times, wanted.KeepDays, keepName, func(days int) {
		keep := func() { change(func() { wanted.KeepDays = days }) }
		switch {
		case days == wanted.KeepDays: // it was drawn
		case days == 0 || wanted.KeepDays > 0 && days > wanted.KeepDays:
			keep()
		default:
			d.askErase(days, keep).OnHide = draw
		}
	})
	sizes := including(wanted.FetchBelow, chat.FetchNothing, 1e6, 0, 100e6, 1e9)
	atOnce := selection(sizes, wanted.FetchBelow, fetchName, func(below int64) { change(func() { wanted.FetchBelow = below }) })
	reading := newToggle(tr(textTellRead), !wanted.HideRead)
	reading.OnChanged = func(on bool) { change(func() { wanted.HideRead = !on }) }
	nearby := newToggle(tr(textOffer), wanted.Nearby)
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
	form := column(2, setting(tr(textNotify), notify), setting(tr(textKeep), keep), setting(tr(textFetchAtOnce), atOnce), reading)
	if room.MayInvite() {
		form.Add(nearby)
		form.Add(padded(-8, 0, 28, 0, small(tr(textOfferAbout))))
	}
	return form
}

func (d *roomDialogs) saveSettings(room string, s chat.RoomSettings, done func(error)) {
	d.calls.act(func(ctx context.Context) error { return d.node.SetRoomSettings(ctx, room, s) }, done)
}

// askSwitch explains what another order means before it is asked for.
func (d *roomDialogs) askSwitch(room chat.Room) {
	to := chat.Leader
	if room.Order == chat.Leader {
		to = chat.Lamport
	}
	var s *sheet
	s = newSheet(d.win, orderName(to), tr(textCancel), tr(textSwitch),
		column(0, paragraph(orderAbout(to), theme.SizeNameText, theme.ColorNameForeground, false), small(tr(textSwitchAbout))),
		func() {
			s.act.Disable()
			d.calls.act(func(ctx context.Context) error { return d.node.SwitchOrder(ctx, room.ID, to) }, s.done)
		})
	s.first = s.dismiss
	s.show()
}

// stuck reports whether nothing becomes final until others return. Somebody who is alone in a room of two
// may be the one who decides.
func stuck(r *chat.Room) bool {
	return r.Waiting.Reason == chat.WaitReturn || r.Waiting.Reason == chat.WaitNobody && r.HasTentative()
}

// askRecover goes on without members whose computers are lost, so that messages keep their places again.
func (d *roomDialogs) askRecover(room chat.Room) {
	var s *sheet
	s = newSheet(d.win, tr(textRecover), tr(textCancel), tr(textRecover),
		paragraph(tr(textRecoverAbout, args{"Names": textOfNames(room.Waiting.Members)}), theme.SizeNameText, theme.ColorNameForeground, false),
		func() {
			s.act.Disable()
			d.calls.act(func(ctx context.Context) error { return d.node.RecoverRoom(ctx, room.ID) }, s.done)
		})
	s.first = s.dismiss
	s.show()
}

func (d *roomDialogs) askRename(room chat.Room) {
	d.askName(tr(textRoomName), tr(textRoomNameHint), room.Name, func(ctx context.Context, name string) error {
		return d.node.RenameRoom(ctx, room.ID, name)
	})
}

// askName asks for another name in place of the one there is.
func (d *host) askName(label, hint, now string, save func(ctx context.Context, name string) error) {
	name := newNameField(label, hint)
	name.entry.SetText(now)
	s := newSheet(d.win, tr(textRename), tr(textCancel), tr(textSave), name.root, name.submit)
	name.remark.OnSize = s.fit
	name.OnSubmit = func(to string) {
		if s.begin() {
			d.calls.act(func(ctx context.Context) error { return save(ctx, to) }, s.done)
		}
	}
	s.first = name.entry
	s.show()
	name.entry.TypedShortcut(&fyne.ShortcutSelectAll{})
}

func (d *roomDialogs) askLeave(room chat.Room) {
	if !mayWrite(&room) {
		d.askRemoveRoom(room)
		return
	}
	d.members.withMembers(room.ID, func(members []chat.Member) {
		words := tr(textLeaveSure, args{"Room": visibleLine(room.Name)})
		switch {
		case len(members) == 1 && room.Kind != chat.Direct:
			words = tr(textLeaveLast, args{"Room": visibleLine(room.Name)})
		case isAdmin(members) && !slices.ContainsFunc(members, func(m chat.Member) bool { return m.Admin > 0 && !m.Self }):
			words += " " + tr(textLeaveRuler)
		}
		d.askGo(room, tr(textLeave), words, tr(textLeaveConfirm))
	})
}

// askRemoveRoom takes a room that this computer has no part in off the list.
func (d *roomDialogs) askRemoveRoom(room chat.Room) {
	if room.Total == 0 { // there is nothing to lose
		d.leave(room.ID)
		return
	}
	title, sure, act := textRemoveRoom, textRemoveRoomSure, textRemove
	if room.State == chat.Archived {
		title, sure, act = textDeleteArchive, textDeleteArchiveSure, textDelete
	}
	d.askGo(room, tr(title), tr(sure, args{"Room": visibleLine(room.Name)}), tr(act))
}

// goName is what it is called to take a room off the list.
func goName(r *chat.Room) string {
	switch {
	case r.State == chat.Archived:
		return tr(textDeleteArchive)
	case knocks(r):
		return tr(textCancelRequest)
	case mayWrite(r):
		return tr(textLeave)
	}
	return tr(textRemoveRoom)
}

// askGo asks before a room leaves the list, and offers to free its space.
func (d *roomDialogs) askGo(room chat.Room, title, words, act string) {
	erase := newToggle(tr(textDeleteRoomToo), false)
	show(erase, room.State != chat.Archived) // which is always deleted
	d.askSure(title, words, act, func(s *sheet) {
		s.hide()
		d.OnLeave()
		d.Leave(room.ID, func(err error) {
			if d.notice.fail(err); err == nil && erase.Checked {
				d.deleteRoom(room.ID, false, d.notice.fail)
			}
		})
	}, erase)
}

func (d *roomDialogs) leave(room string) {
	d.OnLeave()
	d.Leave(room, d.notice.fail)
}

// askSure asks before something is done that cannot be taken back.
func (d *host) askSure(title, words, act string, do func(*sheet), more ...fyne.CanvasObject) *sheet {
	body := column(2, paragraph(words, theme.SizeNameText, colorMuted, false))
	body.Objects = append(body.Objects, more...)
	var s *sheet
	s = newSheet(d.win, title, tr(textCancel), act, body, func() { do(s) })
	s.act.Importance = widget.DangerImportance
	s.first = s.dismiss
	s.show()
	return s
}

// openMenu offers what can be done with the open room, below its menu button.
func (m *roomMenus) openMenu(at fyne.Position) {
	if room, ok := m.shown.openRoom(); ok {
		m.roomMenu(room, at)
	}
}

// roomMenu offers what can be done with a room; what only an admin can do, only to admins.
func (m *roomMenus) roomMenu(room chat.Room, at fyne.Position) {
	m.dialogs.withMembers(room.ID, func(members []chat.Member) {
		popMenu(m.dialogs.win.Canvas(), at, m.roomMenuItems(room, isAdmin(members))...)
	})
}

func (m *roomMenus) roomMenuItems(room chat.Room, rules bool) []*fyne.MenuItem {
	archive, open := room.State == chat.Archived, room.ID == m.shown.room // an archive has no members and no network
	var items []*fyne.MenuItem
	add := func(offered bool, label string, do func()) {
		if offered {
			items = append(items, fyne.NewMenuItem(tr(label), do))
		}
	}
	add(true, textAbout, func() { m.dialogs.showRoom(room) })
	add(open && !archive && !room.Private(), textNetwork, m.pages.openNetwork)
	add(open, textSearch, m.pages.openFinder)
	add(open, textSharedPage, m.pages.openShared)
	add(!archive && !room.Private(), textMembers, func() { m.dialogs.showMembers(room) })
	add(mayInvite(&room), textInvite, func() { m.dialogs.showInvite(room) })
	items = append(items, fyne.NewMenuItemSeparator())
	if !archive {
		items = append(items, m.dialogs.muteItem(&room))
	}
	add(room.Kind == chat.Direct, blockName(&room.With), func() { m.dialogs.toggleBlock(room.With) })
	add(rules, textRename, func() { m.dialogs.askRename(room) })
	add(room.Total > 0, textExport, func() { m.dialogs.askExport(room) })
	return append(items, fyne.NewMenuItem(goName(&room), func() { m.dialogs.askLeave(room) }))
}

// muteItem mutes a room, or ends that.
func (d *roomDialogs) muteItem(room *chat.Room) *fyne.MenuItem {
	label, to := textMute, room.Settings
	to.Notify = chat.NotifyNone
	if room.Settings.Notify == chat.NotifyNone {
		label, to.Notify = textUnmute, chat.NotifyAll
	}
	return fyne.NewMenuItem(tr(label), func() { d.saveSettings(room.ID, to, d.notice.fail) })
}

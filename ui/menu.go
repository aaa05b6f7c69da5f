package ui

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/members"
	"tertulia/ui/internal/rooms"
)

// roomMenus builds and shows the menus of room actions.
type roomMenus struct {
	dialogs *dialogs
	pages   *pages
	shown   *present.Snapshot // the currently displayed snapshot
	at      fyne.Position     // position of the last opened menu
}

// showForOpen shows the open room's menu below its menu button.
func (m *roomMenus) showForOpen(at fyne.Position) {
	if room, ok := m.shown.OpenedRoom(); ok {
		m.pop(false, room, at)
	}
}

// show opens the menu of a room in the list.
func (m *roomMenus) show(room chat.Room, at fyne.Position) { m.pop(true, room, at) }

// pop opens the menu of a room. Only admins see the actions that need an admin.
func (m *roomMenus) pop(listed bool, room chat.Room, at fyne.Position) {
	m.dialogs.members.WithMembers(room.ID, func(members []chat.Member) {
		m.at = at
		kit.PopMenu(m.dialogs.Win.Canvas(), at, m.itemsAt(listed, room, present.IsAdmin(members))...)
	})
}

// items returns the context menu of a room in the room list. It begins with the list actions, such as archive
// and pin.
func (m *roomMenus) items(room chat.Room, rules bool) []*fyne.MenuItem {
	return m.itemsAt(true, room, rules)
}

func (m *roomMenus) itemsAt(listed bool, room chat.Room, rules bool) []*fyne.MenuItem {
	archive, open := room.State == chat.Archived, !listed // an archive has no members and no network
	var items []*fyne.MenuItem
	add := func(offered bool, label string, icon fyne.Resource, do func()) {
		if offered {
			items = append(items, kit.Item(kit.Tr(label), icon, do))
		}
	}
	place := func(offered bool, icon fyne.Resource, a rooms.Action) { add(offered, a.Label, icon, a.Do) }
	places, sound := m.dialogs.places, theme.VolumeMuteIcon()
	mute := rooms.Action{Label: phrase.Mute, Do: func() { m.askMute(&room) }}
	if room.Settings.Notify == chat.NotifyNone {
		sound, mute = theme.VolumeUpIcon(), places.Mute(&room)
	}
	if listed {
		place(true, rooms.ArchiveIcon, places.Archive(&room))
		place(true, kit.PinIcon, places.Pin(&room))
		place(true, theme.ConfirmIcon(), places.Read(&room))
		place(!archive, sound, mute)
		items = append(items, fyne.NewMenuItemSeparator())
	}
	add(true, phrase.About, theme.InfoIcon(), func() { m.dialogs.rooms.ShowRoom(room) })
	add(open && !archive && !room.Private(), phrase.Network, kit.NetworkIcon, m.pages.openNetwork)
	add(open, phrase.Search, theme.SearchIcon(), m.pages.openFinder)
	add(open, phrase.SharedPage, theme.FolderIcon(), m.pages.openShared)
	desk := m.pages.room.Cards
	add(open && desk.Offered(&room), phrase.MeetMenu, kit.PollIcon, func() { kit.PopMenu(m.dialogs.Win.Canvas(), m.at, desk.NewItems()...) })
	add(open && m.dialogs.phones != nil && present.MayInvite(&room), phrase.MeetWall, theme.ComputerIcon(), func() { m.dialogs.phones.ShowProjector(room) })
	add(!archive && !room.Private(), phrase.Members, theme.AccountIcon(), func() { m.dialogs.members.ShowMembers(room) })
	add(present.MayInvite(&room), phrase.Invite, rooms.InviteIcon, func() { m.dialogs.invites.ShowInvite(room) })
	items = append(items, fyne.NewMenuItemSeparator())
	place(!listed && !archive, sound, mute)
	add(room.Kind == chat.Direct, members.BlockName(&room.With), theme.CancelIcon(), func() { m.dialogs.members.ToggleBlock(room.With) })
	add(rules, phrase.Rename, theme.DocumentCreateIcon(), func() { m.dialogs.rooms.AskRename(room) })
	add(room.Total > 0, phrase.Export, theme.DownloadIcon(), func() { m.dialogs.archive.AskExport(room) })
	return append(items, kit.DangerItem(present.LeaveLabel(kit.Lang(), &room), theme.LogoutIcon(), func() { m.dialogs.rooms.AskLeave(room) }))
}

// askMute replaces the room's menu with a menu of mute durations.
func (m *roomMenus) askMute(room *chat.Room) {
	var items []*fyne.MenuItem
	for _, a := range m.dialogs.places.MuteTimes(room) {
		items = append(items, kit.Item(kit.Tr(a.Label), theme.VolumeMuteIcon(), a.Do))
	}
	kit.PopMenu(m.dialogs.Win.Canvas(), m.at, items...)
}

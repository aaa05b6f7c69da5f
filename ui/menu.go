package ui

import (
	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/present"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/members"
	"tertulia/ui/internal/rooms"
)

// roomMenus offer what can be done with a room.
type roomMenus struct {
	dialogs *dialogs
	pages   *pages
	shown   *present.Snapshot // the snapshot in the window
}

// showForOpen offers what can be done with the open room, below its menu button.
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
		kit.PopMenu(m.dialogs.Win.Canvas(), at, m.itemsAt(listed, room, present.IsAdmin(members))...)
	})
}

// items returns the menu of a room in the list. It begins with the room's place there.
func (m *roomMenus) items(room chat.Room, rules bool) []*fyne.MenuItem {
	return m.itemsAt(true, room, rules)
}

func (m *roomMenus) itemsAt(listed bool, room chat.Room, rules bool) []*fyne.MenuItem {
	archive, open := room.State == chat.Archived, !listed // an archive has no members and no network
	var items []*fyne.MenuItem
	add := func(offered bool, label string, do func()) {
		if offered {
			items = append(items, fyne.NewMenuItem(kit.Tr(label), do))
		}
	}
	place := func(offered bool, a rooms.Action) { add(offered, a.Label, a.Do) }
	places := m.dialogs.places
	if listed {
		place(true, places.Archive(&room))
		place(true, places.Pin(&room))
		place(true, places.Read(&room))
		place(!archive, places.Mute(&room))
		items = append(items, fyne.NewMenuItemSeparator())
	}
	add(true, phrase.About, func() { m.dialogs.rooms.ShowRoom(room) })
	add(open && !archive && !room.Private(), phrase.Network, m.pages.openNetwork)
	add(open, phrase.Search, m.pages.openFinder)
	add(open, phrase.SharedPage, m.pages.openShared)
	add(!archive && !room.Private(), phrase.Members, func() { m.dialogs.members.ShowMembers(room) })
	add(present.MayInvite(&room), phrase.Invite, func() { m.dialogs.invites.ShowInvite(room) })
	items = append(items, fyne.NewMenuItemSeparator())
	place(!listed && !archive, places.Mute(&room))
	add(room.Kind == chat.Direct, members.BlockName(&room.With), func() { m.dialogs.members.ToggleBlock(room.With) })
	add(rules, phrase.Rename, func() { m.dialogs.rooms.AskRename(room) })
	add(room.Total > 0, phrase.Export, func() { m.dialogs.archive.AskExport(room) })
	return append(items, fyne.NewMenuItem(present.LeaveLabel(kit.Lang(), &room), func() { m.dialogs.rooms.AskLeave(room) }))
}

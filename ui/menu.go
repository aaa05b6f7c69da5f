package ui

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/assets"
	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/action"
	"tertulia/internal/view/present"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/roster"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/rooms"
)

// roomMenus builds and shows the menus of room actions.
type roomMenus struct {
	dialogs *dialogs
	pages   *pages
	folders *rooms.Folders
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
		kit.PopMenu(m.dialogs.Win.Canvas(), at, m.itemsAt(listed, room, roster.IsAdmin(members))...)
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
	actions := m.dialogs.Actions()
	custom := func(a action.Action, icon fyne.Resource, do func()) { // for an action that the window draws in its own way
		if a.Offered() {
			items = append(items, kit.Item(a.Label, icon, do))
		}
	}
	shared := func(a action.Action, icon fyne.Resource) { custom(a, icon, func() { m.take(a) }) }
	sound := fyne.Resource(theme.NewThemedResource(fyne.NewStaticResource("muted.svg", assets.MutedSVG)))
	if room.Settings.Notify == chat.NotifyNone {
		sound = kit.BellIcon
	}
	room.Admin = rules
	if listed {
		shared(actions.Archive(&room), rooms.ArchiveIcon)
		shared(actions.Pin(&room), kit.PinIcon)
		shared(actions.Read(&room), theme.ConfirmIcon())
		shared(actions.Mute(&room), sound)
		add(true, phrase.FolderAdd, theme.FolderNewIcon(), func() { m.folders.AskFor(room.ID, m.at) })
		items = append(items, fyne.NewMenuItemSeparator())
	}
	shared(actions.Offers(&room), theme.MailForwardIcon())
	add(true, phrase.About, theme.InfoIcon(), func() { m.dialogs.rooms.ShowRoom(room) })
	add(open && !archive && !room.Private(), phrase.Network, kit.NetworkIcon, m.pages.openNetwork)
	add(open, phrase.Search, theme.SearchIcon(), m.pages.openFinder)
	add(open, phrase.SharedPage, theme.FolderIcon(), m.pages.openShared)
	desk := m.pages.room.Cards
	add(open && desk.Offered(&room), phrase.MeetMenu, kit.PollIcon, func() {
		kit.PopMenu(m.dialogs.Win.Canvas(), m.at, desk.NewItems()...)
	})
	if open && actions.MayChair(&room) {
		custom(actions.MeetingMenu(room.ID), theme.ListIcon(), m.dialogs.OnChair)
	}
	if open {
		custom(actions.Projector(&room), theme.ComputerIcon(), func() { m.dialogs.phones.ShowProjector(room) })
	}
	add(!archive && !room.Private(), phrase.Members, theme.AccountIcon(), func() {
		m.dialogs.members.ShowMembers(room)
	})
	add(roomtext.MayInvite(&room), phrase.Invite, rooms.InviteIcon, func() { m.dialogs.invites.ShowInvite(room) })
	items = append(items, fyne.NewMenuItemSeparator())
	if open {
		shared(actions.Mute(&room), sound)
	}
	shared(actions.BlockOther(&room), theme.CancelIcon())
	add(actions.Rename(&room).Offered(), phrase.EditRoom, theme.DocumentCreateIcon(), func() {
		m.dialogs.rooms.AskEdit(room)
	})
	add(room.Total > 0, phrase.Export, theme.DownloadIcon(), func() { m.dialogs.archive.AskExport(room) })
	return append(items, kit.DangerItem(rooms.LeaveLabel(&room), theme.LogoutIcon(), func() {
		m.dialogs.rooms.AskLeave(room)
	}))
}

// take takes an action. If it only leads to a choice of more actions, they replace the menu, below a heading.
func (m *roomMenus) take(a action.Action) {
	if a.Dialog == nil || a.Dialog.Submit.Offered() {
		m.dialogs.Do(a)
		return
	}
	var items []*fyne.MenuItem
	for _, next := range a.Dialog.Items {
		items = append(items, kit.Item(next.Label, nil, func() { m.dialogs.Do(next) }))
	}
	heading := kit.ParagraphNoWrap(a.Dialog.Title, theme.SizeNameText, kit.ColorMuted, true)
	kit.PopMenuBelow(m.dialogs.Win.Canvas(), m.at, kit.Padded(0, 0, 3, 3, heading), items...)
}

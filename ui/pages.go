package ui

import (
	"context"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/view/netview"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/conversation"
	"tertulia/ui/internal/files"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/network"
	"tertulia/ui/internal/pictures"
	"tertulia/ui/internal/rooms"
	"tertulia/ui/internal/sheets"
)

// pages switches the room pane between the messages, the network page and the shared files. It also opens and
// closes the search fields.
type pages struct {
	*sheets.Host
	session *connection
	shown   *present.Snapshot // the currently displayed snapshot
	panes   *panes

	OnDone  func() // restores the default focus
	OnCover func() // called when a page covers or uncovers the messages

	room    *conversation.View
	network *network.Page
	shared  *files.SharedPage
}

// connectSearch wires up the in-room and global search fields, so that results appear in list and choosing a
// result navigates to it.
func (p *pages) connectSearch(list *rooms.List, shortcut func(fyne.Shortcut) bool, openRoom func(id string),
	openMessage func(room, id string), openPerson func(id, name string),
) {
	c, s := p.room, p.room.Search
	list.SetResults(s.InRoom.Results)
	s.InRoom.OnResults, s.InRoom.ShowResults.OnTapped = list.UpdateBody, p.panes.showRooms
	s.OnWords = c.List.SetFound
	s.OnHit = func(id string) {
		p.panes.showRoomPane()
		p.Win.Canvas().Focus(s.InRoom.Entry)
		c.GoTo(id)
	}
	s.InRoom.OnShortcut, s.Everywhere.OnShortcut = shortcut, shortcut
	s.Everywhere.OnDown = func() { p.Win.Canvas().Focus(list.List) }
	s.OnRoom = func(room string) {
		p.closeSearch()
		openRoom(room)
	}
	s.OnPerson = func(id, name string) {
		p.closeSearch()
		openPerson(id, name)
	}
	s.OnMessage = openMessage
}

func (p *pages) openFinder() {
	p.closeShared()
	p.closeNetwork()
	p.panes.showRoomPane()
	if p.room.Search.Everywhere.Entry.Text != "" { // global results would hide the in-room results
		p.room.Search.Everywhere.Clear()
	}
	p.room.Pins.MakeWay(true)
	p.room.Cards.Bar.MakeWay(true)
	p.room.Search.InRoom.Open()
}

// stepFinder goes to the next search hit, or opens the in-room search if it is closed.
func (p *pages) stepFinder() {
	if bar := p.room.Search.InRoom; bar.Root.Visible() {
		bar.StepByKey()
		return
	}
	p.openFinder()
}

func (p *pages) closeFinder() {
	if !p.room.Search.InRoom.Root.Visible() {
		return
	}
	p.room.Search.EndRoomSearch()
	p.room.Pins.MakeWay(false)
	p.room.Cards.Bar.MakeWay(false)
	if p.room.List.Lit != p.room.Editor.Reply.To.ID { // the highlight is a search hit, not the reply target
		p.room.List.ClearHighlight()
	}
	kit.Relayout(p.room.Root)
	p.OnDone()
}

// openSearch focuses the global search field above the room list.
func (p *pages) openSearch() {
	p.closeFinder()
	p.panes.showRooms()
	field := p.room.Search.Everywhere.Entry
	p.Win.Canvas().Focus(field)
	field.Entry.TypedShortcut(&fyne.ShortcutSelectAll{}) // a new search replaces the last one
}

// closeSearch clears the global search, which shows the room list again.
func (p *pages) closeSearch() {
	p.room.Search.Everywhere.Clear()
	p.OnDone()
}

// coversMessages reports whether a page is shown instead of the messages.
func (p *pages) coversMessages() bool { return p.network.Visible() || p.shared.Root.Visible() }

// openNetwork toggles between the open room's network page and its messages.
func (p *pages) openNetwork() {
	room, ok := p.shown.OpenedRoom()
	if !ok || room.State == chat.Archived {
		return
	}
	if p.network.Visible() {
		p.closeNetwork()
		return
	}
	p.network.Set(room.Name, nil)
	p.network.Show() // first, so that the messages do not count as seen between two pages
	p.closeShared()
	p.closeFinder()
	p.panes.showRoomPane()
	p.room.Root.Hide()
	p.Win.Canvas().Focus(p.network)
	p.session.WatchNetwork(room.ID)
	p.OnCover()
}

func (p *pages) closeNetwork() {
	if !p.network.Visible() {
		return
	}
	p.session.WatchNetwork("")
	p.network.Hide()
	p.room.Root.Show()
	p.OnCover()
	p.OnDone()
}

// showNetworkStatus updates the network page with a status reported by the node.
func (p *pages) showNetworkStatus(g *present.NetworkStatus, err error) {
	room, ok := p.shown.OpenedRoom()
	switch {
	case !p.network.Visible() || !ok || g.Room != room.ID:
	case err != nil:
		p.Notice.Fail(err)
	default:
		p.network.Set(room.Name, netview.New(kit.Lang(), &room, &g.Status, g.Members, p.shown.Link.Elsewhere))
	}
}

// newPages creates the pages that can replace the conversation view c.
func newPages(c *conversation.View, l *connection, shown *present.Snapshot, pane *panes) *pages {
	p := &pages{
		Host:    c.Host,
		room:    c,
		session: l,
		shown:   shown,
		panes:   pane,
		network: network.NewPage(),
		shared:  files.NewSharedPage(),
	}
	p.network.OnClose = p.closeNetwork
	p.network.Hide()
	c.Header.OnSearch = p.openFinder
	c.Header.OnShared = p.openShared
	c.Header.OnNetwork = p.openNetwork
	c.Search.InRoom.OnClose = p.closeFinder
	c.Search.Everywhere.OnClose = p.closeSearch

	p.shared.OnClose = p.closeShared
	p.shared.OnTurn = func() { p.OnDone() }
	p.shared.Search = func(q chat.SearchQuery, done func([]chat.Message, error)) {
		search := func(ctx context.Context) ([]chat.Message, error) { return l.source.Node.Search(ctx, q) }
		present.Fetch(l.Calls, search, func(found []chat.Message, err error) {
			p.Notice.Fail(err)
			done(shown.Names.Of(found), err)
		})
	}
	shelf := p.shared.Shelf
	shelf.OnFile = c.Downloads.OpenFile
	shelf.OnLink = c.OpenLink
	shelf.Pictures = c.List.Pictures
	c.List.Pictures.OnRead = func(f pictures.FileRef) {
		c.List.ThumbnailRead(f)
		shelf.Refresh()
	}
	shelf.OnMessage = func(id string) {
		p.closeShared()
		c.GoTo(id)
	}
	return p
}

func (p *pages) openShared() {
	p.shared.Root.Show() // first, so that the messages do not count as seen between two pages
	p.closeNetwork()
	p.closeFinder()
	p.panes.showRoomPane()
	p.room.Root.Hide()
	p.shared.Open(p.shown.Room, chat.HasPicture)
	p.OnCover()
}

func (p *pages) closeShared() {
	if !p.shared.Root.Visible() {
		return
	}
	p.shared.Root.Hide()
	p.shared.Shelf.Clear()
	p.room.Root.Show()
	p.OnCover()
	p.OnDone()
}

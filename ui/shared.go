package ui

import (
	"context"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
)

const sharedAtOnce = 24 // messages on one page

var sharedTabs = []struct {
	has  chat.Content
	name string
}{{chat.HasPicture, textSharedPictures}, {chat.HasDocument, textSharedFiles}, {chat.HasLink, textSharedLinks}}

// sharedPage stands in the place of a room, and lists its pictures, files or links, the newest first.
type sharedPage struct {
	Search  func(q chat.SearchQuery, done func([]chat.Message, error))
	OnTurn  func() // called when it goes to another page
	OnClose func()

	root         *fyne.Container
	tabs         []*button
	shelf        *shelf
	newer, older *button

	query   chat.SearchQuery // of the page shown
	earlier []uint64         // Before of the pages with newer messages
	next    uint64           // Before of the next page; 0: there is none
	asking  bool             // a search is under way
	again   bool             // and another one is to follow it
}

func newSharedPage() *sharedPage {
	p := &sharedPage{shelf: newShelf()}
	left := container.NewHBox(newIconButton(tr(textBack), theme.NavigateBackIcon(), func() { p.OnClose() }))
	for i, tab := range sharedTabs {
		p.tabs = append(p.tabs, newButton(tr(tab.name), nil, func() { p.open(p.query.Room, tab.has) }))
		left.Add(p.tabs[i])
	}
	p.newer, p.older = newButton(tr(textSharedNewer), theme.NavigateBackIcon(), p.toNewer), newButton(tr(textSharedOlder), theme.NavigateNextIcon(), p.toOlder)
	p.older.IconPlacement = widget.ButtonIconTrailingText
	p.shelf.OnNewer, p.shelf.OnOlder = p.toNewer, p.toOlder
	head := container.NewStack(newGround(theme.ColorNameHeaderBackground, 0), column(0, padded(9, 9, 6, 8, left), widget.NewSeparator()))
	p.root = container.New(frame{}, head, p.shelf.scroll, padded(6, 8, 0, 0, container.NewCenter(container.NewHBox(p.newer, p.older))))
	p.root.Hide()
	return p
}

// open shows the first page of a tab.
func (p *sharedPage) open(room string, has chat.Content) {
	p.query, p.earlier = chat.SearchQuery{Room: room, Has: has, Limit: sharedAtOnce + 1}, nil
	for i, b := range p.tabs {
		if b.Importance = widget.LowImportance; sharedTabs[i].has == has {
			b.Importance = widget.HighImportance
		}
		b.Refresh()
	}
	p.turn(0)
}

func (p *sharedPage) toOlder() {
	if p.next != 0 {
		p.earlier = append(p.earlier, p.query.Before)
		p.turn(p.next)
	}
}

func (p *sharedPage) toNewer() {
	if n := len(p.earlier); n > 0 {
		before := p.earlier[n-1]
		p.earlier = p.earlier[:n-1]
		p.turn(before)
	}
}

func (p *sharedPage) turn(before uint64) {
	p.query.Before, p.next = before, 0
	p.shelf.clear()
	p.renew()
	p.OnTurn()
}

// renew reads the page again, since messages come and go, and files arrive.
func (p *sharedPage) renew() {
	if p.again = p.asking; p.asking || !p.root.Visible() {
		return
	}
	q := p.query
	p.asking = true
	p.Search(q, func(found []chat.Message, err error) {
		if p.asking = false; err == nil && q == p.query {
			p.set(found)
		}
		if p.again {
			p.renew()
		}
	})
}

func (p *sharedPage) set(found []chat.Message) {
	if p.next = 0; len(found) > sharedAtOnce {
		found, p.next = found[:sharedAtOnce], found[sharedAtOnce-1].Arrival
	}
	enable(p.newer, len(p.earlier) > 0)
	enable(p.older, p.next != 0)
	p.shelf.set(p.query.Has, found)
}

// newPages makes the pages that can take the place of the room c.
func newPages(c *conversation, l *connection, shown *state, pane *panes) *pages {
	p := &pages{host: c.host, room: c, session: l, shown: shown, panes: pane, network: newNetworkPage(), shared: newSharedPage()}
	p.network.OnClose = p.closeNetwork
	p.network.Hide()
	c.header.OnSearch, c.header.OnShared, c.header.OnNetwork = p.openFinder, p.openShared, p.openNetwork
	c.finder.OnClose, c.everywhere.OnClose = p.closeFinder, p.closeSearch

	p.shared.OnClose, p.shared.OnTurn = p.closeShared, func() { p.OnDone() }
	p.shared.Search = func(q chat.SearchQuery, done func([]chat.Message, error)) {
		fetch(l.caller, func(ctx context.Context) ([]chat.Message, error) { return l.source.Node.Search(ctx, q) }, func(found []chat.Message, err error) {
			p.notice.fail(err)
			done(shown.names.of(found), err)
		})
	}
	shelf := p.shared.shelf
	shelf.OnFile, shelf.OnLink, shelf.pictures = c.openFile, c.openLink, c.list.pictures
	c.list.pictures.OnRead = func(f fileRef) {
		c.list.thumbnailRead(f)
		shelf.Refresh()
	}
	shelf.OnMessage = func(id string) {
		p.closeShared()
		c.goTo(id)
	}
	return p
}

func (p *pages) openShared() {
	p.closeNetwork()
	p.closeFinder()
	p.panes.showRoomPane()
	p.room.chat.Hide()
	p.shared.root.Show()
	p.shared.open(p.shown.room, chat.HasPicture)
	p.OnCover()
}

func (p *pages) closeShared() {
	if !p.shared.root.Visible() {
		return
	}
	p.shared.root.Hide()
	p.shared.shelf.clear()
	p.room.chat.Show()
	p.OnCover()
	p.OnDone()
}

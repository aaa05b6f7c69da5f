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

func (w *Window) buildShared() {
	p, l := newSharedPage(), w.loop
	w.shared, w.header.OnShared = p, w.openShared
	p.OnClose, p.OnTurn = w.closeShared, w.home
	p.Search = func(q chat.SearchQuery, done func([]chat.Message, error)) {
		fetch(l, func(ctx context.Context) ([]chat.Message, error) { return l.node.Search(ctx, q) }, func(found []chat.Message, err error) {
			if err != nil {
				w.notice.fail(err)
			}
			done(w.shown.names.of(found), err)
		})
	}
	p.shelf.OnFile, p.shelf.OnLink, p.shelf.pictures = w.openFile, w.openLink, w.list.pictures
	w.list.pictures.OnRead = func(f fileRef) {
		w.list.thumbnailRead(f)
		p.shelf.Refresh()
	}
	p.shelf.OnMessage = func(id string) {
		w.closeShared()
		w.goTo(id)
	}
}

func (w *Window) openShared() {
	w.closeNetwork()
	w.closeFinder()
	w.showRoomPane()
	w.chat.Hide()
	w.shared.root.Show()
	w.shared.open(w.shown.room, chat.HasPicture)
	w.look()
}

func (w *Window) closeShared() {
	if !w.shared.root.Visible() {
		return
	}
	w.shared.root.Hide()
	w.shared.shelf.clear()
	w.chat.Show()
	w.look()
	w.home()
}

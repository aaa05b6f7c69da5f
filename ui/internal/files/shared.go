package files

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
)

// SharedPageSize is the number of messages per page of a SharedPage.
const SharedPageSize = 24

var sharedTabs = []struct {
	has  chat.Content
	name string
}{{chat.HasPicture, phrase.SharedPictures}, {chat.HasDocument, phrase.SharedFiles}, {chat.HasLink, phrase.SharedLinks}}

// SharedPage replaces the conversation with a paged list of its pictures, files or links, newest first.
type SharedPage struct {
	Search  func(q chat.SearchQuery, done func([]chat.Message, error))
	OnTurn  func() // called when the page or tab changes
	OnClose func()

	Root         *fyne.Container
	Tabs         []*kit.Button
	Shelf        *Gallery
	Newer, Older *kit.Button

	query   chat.SearchQuery // the query for the current page
	earlier []uint64         // stack of query.Before cursors of the newer pages
	next    uint64           // query.Before cursor of the next page; 0 if none
	asking  bool             // a search is under way
	again   bool             // repeat the search when it finishes
}

// NewSharedPage returns a page that is hidden.
func NewSharedPage() *SharedPage {
	p := &SharedPage{Shelf: newGallery()}
	left := container.NewHBox(kit.NewIconButton(kit.Tr(phrase.Back), theme.NavigateBackIcon(), func() { p.OnClose() }))
	for i, tab := range sharedTabs {
		p.Tabs = append(p.Tabs, kit.NewButton(kit.Tr(tab.name), nil, func() { p.Open(p.query.Room, tab.has) }))
		left.Add(p.Tabs[i])
	}
	p.Newer = kit.NewButton(kit.Tr(phrase.SharedNewer), theme.NavigateBackIcon(), p.toNewer)
	p.Older = kit.NewButton(kit.Tr(phrase.SharedOlder), theme.NavigateNextIcon(), p.toOlder)
	p.Newer.Hidden, p.Older.Hidden = true, true
	p.Older.IconPlacement = widget.ButtonIconTrailingText
	p.Shelf.OnNewer, p.Shelf.OnOlder = p.toNewer, p.toOlder
	tabs := kit.Column(0, kit.Padded(9, 9, 6, 8, left), widget.NewSeparator())
	head := container.NewStack(kit.NewBackground(theme.ColorNameHeaderBackground, 0), tabs)
	paging := container.NewCenter(container.NewHBox(p.Newer, p.Older))
	p.Root = container.New(kit.Frame{}, head, p.Shelf.scroll, kit.Padded(6, 8, 0, 0, paging))
	p.Root.Hide()
	return p
}

// Open shows the first page of a tab.
func (p *SharedPage) Open(room string, has chat.Content) {
	p.query, p.earlier = chat.SearchQuery{Room: room, Has: has, Limit: SharedPageSize + 1}, nil
	for i, b := range p.Tabs {
		b.Importance = widget.LowImportance
		if sharedTabs[i].has == has {
			b.Importance = widget.HighImportance
		}
		b.Refresh()
	}
	p.turn(0)
}

func (p *SharedPage) toOlder() {
	if p.next != 0 {
		p.earlier = append(p.earlier, p.query.Before)
		p.turn(p.next)
	}
}

func (p *SharedPage) toNewer() {
	if n := len(p.earlier); n > 0 {
		before := p.earlier[n-1]
		p.earlier = p.earlier[:n-1]
		p.turn(before)
	}
}

func (p *SharedPage) turn(before uint64) {
	p.query.Before, p.next = before, 0
	p.Shelf.Clear()
	p.Reload()
	p.OnTurn()
}

// Reload reloads the current page, to reflect new or deleted messages and downloaded files.
func (p *SharedPage) Reload() {
	p.again = p.asking
	if p.asking || !p.Root.Visible() {
		return
	}
	q := p.query
	p.asking = true
	p.Search(q, func(found []chat.Message, err error) {
		p.asking = false
		if err == nil && q == p.query {
			p.set(found)
		}
		if p.again {
			p.Reload()
		}
	})
}

func (p *SharedPage) set(found []chat.Message) {
	p.next = 0
	if len(found) > SharedPageSize {
		found, p.next = found[:SharedPageSize], found[SharedPageSize-1].Arrival
	}
	kit.SetEnabled(p.Newer, len(p.earlier) > 0)
	kit.SetEnabled(p.Older, p.next != 0)
	if paged := len(p.earlier) > 0 || p.next != 0; paged != p.Older.Visible() {
		p.Newer.Hidden, p.Older.Hidden = !paged, !paged
		p.Root.Refresh()
	}
	p.Shelf.set(p.query.Has, found)
}

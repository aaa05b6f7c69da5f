package reader

import (
	"context"
	"slices"

	"tertulia/chat"
)

// A guest may have the room open on several pages, such as two tabs of one browser. Each page has a Phone with a read mark
// of its own. When one page confirms a mark, the other pages adopt it.

// addTab lists p among the open pages of its guest until ctx is done.
func (a *roomCache) addTab(ctx context.Context, p *Phone) {
	a.all.mu.Lock()
	defer a.all.mu.Unlock()
	a.setTabs(p.person, append(a.tabs[p.person], p))
	context.AfterFunc(ctx, func() {
		a.all.mu.Lock()
		defer a.all.mu.Unlock()
		a.setTabs(p.person, slices.DeleteFunc(a.tabs[p.person], func(tab *Phone) bool { return tab == p }))
	})
}

// setTabs records the open pages of a person. The caller must hold RoomCaches.mu.
func (a *roomCache) setTabs(person string, tabs []*Phone) {
	a.tabs[person] = tabs
	if len(tabs) == 0 {
		delete(a.tabs, person)
	}
	for _, tab := range tabs {
		tab.hasOtherTabs.Store(len(tabs) > 1)
	}
}

// ShareMark passes a mark that p's page has confirmed to the guest's other pages at this node.
func (p *Phone) ShareMark(confirmed Mark) {
	if !p.hasOtherTabs.Load() {
		return
	}
	offer, a := new(confirmed), p.cache
	a.all.mu.Lock()
	defer a.all.mu.Unlock()
	for _, tab := range a.tabs[p.person] {
		if mark, _ := tab.Mark(); tab != p && mark != confirmed {
			tab.offered.Store(offer)
			tab.subscription.tell(chat.Changes{Rooms: map[string]string{a.room: ""}})
		}
	}
}

// adoptOffer extends p's mark by the mark that another page has offered, if any. It ignores a mark that adds nothing, because
// two pages would otherwise confirm that mark to each other forever.
func (p *Phone) adoptOffer(ctx context.Context) {
	if p.offered.Load() == nil {
		return
	}
	offer := p.offered.Swap(nil)
	if offer == nil {
		return
	}
	own, _ := p.Mark()
	mark, ok := p.locate(ctx, *offer)
	mark.UpTo, mark.Beyond = max(mark.UpTo, own.UpTo), mark.Beyond.Union(own.Beyond)
	if ok && !mark.coversSameAs(own) {
		p.setMark(mark)
	}
}

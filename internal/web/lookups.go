package web

import (
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/chat/search"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/present"
	"tertulia/internal/view/rowview"
	"tertulia/internal/web/reader"
	"tertulia/internal/web/view"
)

// lookups answers the calls with which a page reads more than its snapshots contain.
type lookups struct {
	*pageUser
	reader present.Node
	cards  cardview.Node
	screen *view.Screen
	stale  *staleWatch
	caches *reader.RoomCaches

	copyClock func() time.Time // the clock of the rate limit for copies
}

func (l *lookups) search(shown *present.Snapshot, c *call, a *answer) error {
	q := chat.SearchQuery{Room: c.Room, Before: c.Before, Limit: maxHits}
	if err := search.Parse(&q, c.Text, l.now()); err != nil {
		return err
	}
	if i := slices.IndexFunc(shown.Rows, func(r rowview.Row) bool { return r.Key == c.Key }); i >= 0 {
		q.ReplyTo = shown.Rows[i].RepliesQuery(c.Room).ReplyTo
	}
	hits, err := l.reader.Search(l.ctx, q)
	for i := range hits {
		a.Hits = append(a.Hits, l.screen.Hit(shown, &q, &hits[i]))
	}
	if len(hits) == maxHits {
		a.Before = hits[maxHits-1].Arrival
	}
	return err
}

func (l *lookups) members(shown *present.Snapshot, c *call, a *answer) error {
	l.stale.lists.Store(c.Watch)
	members, err := l.reader.Members(l.ctx, c.Room)
	me := ""
	if !l.Mine {
		me = l.Person.ID
	}
	a.Members = l.screen.Members(shown, members, me, c.Text)
	if len(a.Members) > maxMembers {
		omitted := uint64(len(a.Members) - maxMembers)
		a.Text = l.lang.Tr(phrase.WebMoreMembers, locale.Args{"Count": l.lang.Number(omitted)})
		a.Members = a.Members[:maxMembers]
	}
	l.noteOpenCards(c.Room, a.Members)
	return err
}

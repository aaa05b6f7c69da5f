package reader

import (
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/memo"
	"tertulia/internal/view/present"
	"tertulia/internal/view/rowview"
)

// newestMessages is the size of the shared page from which all phones of a room count unread messages. Only a
// phone that is further behind makes its own queries.
const newestMessages = 100

// maxTentative is the largest number of tentative messages by which that page is extended.
const maxTentative = chat.MaxPage

// Phone implements present.Node for a guest on a phone.
type Phone struct {
	*Own
	cache        *roomCache
	subscription *subscription
	name         string
	unread       unread

	hasOtherTabs atomic.Bool          // the guest has other open pages
	offered      atomic.Pointer[Mark] // a mark from one of those pages that has not been adopted yet
}

// NewPhone returns a Phone for a person who has read room up to the mark read. It is valid until ctx is done.
// If the mark is missing or unknown, all existing messages count as read.
func (as *RoomCaches) NewPhone(
	ctx context.Context,
	room string,
	who chat.Person,
	zone *time.Location,
	read Mark,
) *Phone {
	a, sub := as.join(ctx, room)
	p := &Phone{
		Own:          &Own{Node: a, cards: as.Node, zone: zone, person: who.ID},
		cache:        a,
		subscription: sub,
		name:         who.Name,
		unread:       unread{of: who, people: a.names},
	}
	if mark, ok := p.locate(ctx, read); ok {
		p.setMark(p.withReceipts(ctx, mark))
	} else if recent, _ := a.recent(ctx); len(recent.Messages) > 0 {
		last := &recent.Messages[len(recent.Messages)-1]
		upTo := Mark{Room: room, Position: last.Position, ID: last.ID}
		mark, _ = p.advance(ctx, Mark{}, upTo) // after an error, the messages are unread
		p.setMark(mark)
	}
	a.addTab(ctx, p)
	return p
}

// Changes implements present.Node.
func (p *Phone) Changes(context.Context) <-chan chat.Changes { return p.subscription.changes }

// Start runs the viewer s, which must read from p. Once ctx is done, the caller must call the returned function, which
// stops s and waits for it.
func (p *Phone) Start(ctx context.Context, s *present.Session) (wait func()) {
	task := s.Start(ctx, &p.cache.all.sessions)
	p.subscription.task.Store(task)
	task.Wake()
	return task.Stop
}

// Shared returns the cache for values that the room's phones compute from query results, such as rows.
func (p *Phone) Shared() *memo.Cache { return &p.cache.derived }

// Page implements present.Node. Phones that see the same messages get the same slice.
func (p *Phone) Page(ctx context.Context, q chat.PageQuery) (chat.Page, error) {
	limit := q.Limit
	if limit > 0 && limit < newestMessages && q == (chat.PageQuery{Room: q.Room, Limit: limit}) {
		q.Limit = newestMessages // one query serves the rows and the count of unread messages
	}
	page, err := p.cache.Page(ctx, q)
	if extra := len(page.Messages) - limit; limit != q.Limit && extra > 0 {
		page.Messages, page.Older = page.Messages[extra:], true
	}
	page.Messages = p.personalizeShared(page.Messages)
	return page, err
}

// personalizeShared is like [Own.personalize] for messages from the room's cache. Guests get the same slice if they
// have the same time zone and the same contribution, which for most of them is none.
func (p *Phone) personalizeShared(messages []chat.Message) []chat.Message {
	type (
		contributionsKey struct{ messages memo.SliceID[chat.Message] }
		variantKey       struct {
			messages memo.SliceID[chat.Message]
			zone     *time.Location
			places   string
		}
	)
	contributions := memo.Get(p.Shared(), contributionsKey{memo.IDOf(messages)}, func() map[string]contribution {
		return contributionsTo(messages)
	})
	mine := contributions[p.person]
	if mine.wrote {
		p.cache.wantReceipts(p.subscription)
	}
	return memo.Get(p.Shared(), variantKey{memo.IDOf(messages), p.zone, mine.places}, func() []chat.Message {
		return p.personalize(messages)
	})
}

// contribution describes one person's messages and reactions within a list of messages.
type contribution struct {
	places string // their indexes, as a string so that they can be part of a cache key
	wrote  bool   // the person wrote a chat message, which shows read receipts
}

// contributionsTo returns, by person id, the contribution of each person who has written or reacted to one of the messages.
func contributionsTo(messages []chat.Message) map[string]contribution {
	all := map[string]contribution{}
	add := func(person, place string, wrote bool) {
		all[person] = contribution{all[person].places + place, all[person].wrote || wrote}
	}
	for i := range messages {
		m := &messages[i]
		if m.Kind != chat.KindJoined {
			add(m.SenderID, fmt.Sprint(i, ","), rowview.IsChatMessage(m))
		}
		for j, r := range m.Reactions {
			place := fmt.Sprint(i, ".", j, ",")
			for _, by := range r.By {
				add(by.ID, place, false)
			}
		}
	}
	return all
}

// View implements present.Node.
func (p *Phone) View(ctx context.Context) (chat.View, error) {
	v, err := p.cache.View(ctx)
	v.Username, v.Rooms = p.name, slices.Clone(v.Rooms)
	for i := range v.Rooms {
		p.complete(ctx, &v.Rooms[i])
	}
	return v, err
}

// Room implements present.Node.
func (p *Phone) Room(ctx context.Context, id string) (chat.Room, error) {
	r, err := p.cache.Room(ctx, id)
	p.complete(ctx, &r)
	return r, err
}

// complete fills in the per-person fields of a room from the cache, such as the unread count.
func (p *Phone) complete(ctx context.Context, r *chat.Room) {
	type (
		mergesKey struct {
			merges memo.SliceID[chat.Merge]
			zone   *time.Location
		}
		lastKey struct{ last *chat.Message }
	)
	if len(r.Merges) > 0 {
		r.Merges = memo.Get(p.Shared(), mergesKey{memo.IDOf(r.Merges), p.zone}, func() []chat.Merge {
			return p.inZone(r.Merges)
		})
	}
	if r.Last != nil {
		r.Last = &p.personalizeShared(memo.Get(p.Shared(), lastKey{r.Last}, func() []chat.Message {
			return []chat.Message{*r.Last}
		}))[0]
	}
	r.Settings = chat.RoomSettings{} // the stored settings belong to the host
	p.adoptOffer(ctx)
	revision := p.cache.revision.Load() // read first, so that the queries below are at least as new
	newest, _ := p.cache.recent(ctx)    // the session's own query reports any error
	p.unread.revise(revision, &newest, p.cache.revisedIn)
	mark, _ := p.Mark()
	r.Unread, r.FirstUnread, r.Mentions = p.unread.count(mark, &newest, func(q chat.PageQuery) []chat.Message {
		q.Room = r.ID
		page, _ := p.cache.Page(ctx, q)
		return page.Messages
	})
	r.Mentioned = len(r.Mentions) > 0
}

package reader

import (
	"context"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/view/present"
)

// newestMessages is the size of the shared page from which all phones of a room count unread messages. Only a
// phone that is further behind makes its own queries.
const newestMessages = 100

// Phone implements present.Node for a guest on a phone.
type Phone struct {
	*Own
	cache   *roomCache
	changes <-chan chat.Changes
	name    string
	unread  unread
}

// NewPhone returns a Phone for a person who has read room up to the mark read. It is valid until ctx is done.
// If the mark is missing or unknown, all existing messages count as read.
func (as *RoomCaches) NewPhone(ctx context.Context, room string, who chat.Person, zone *time.Location, read Mark) *Phone {
	a, changes := as.join(ctx, room)
	p := &Phone{Own: &Own{Node: a, cards: as.Node, zone: zone, person: who.ID}, cache: a, changes: changes, name: who.Name, unread: unread{of: who}}
	if !p.resume(ctx, read) {
		if newest, _ := p.newest(ctx); len(newest.Messages) > 0 {
			p.markAt(&newest.Messages[len(newest.Messages)-1])
		}
	}
	return p
}

// resume restores a read mark that the page has stored, and reports whether it is valid for this room.
func (p *Phone) resume(ctx context.Context, read Mark) bool {
	if read.Room != p.cache.room || read.Position == "" {
		return false
	}
	q := chat.PageQuery{Room: read.Room, Around: read.ID, Limit: 1}
	if read.ID == "" {
		q.Before = read.Position
	}
	found, err := p.cache.Page(ctx, q)
	if err != nil {
		// The message may exist only on another node, so fall back to its position.
		return read.ID != "" && p.resume(ctx, Mark{Room: read.Room, Position: read.Position})
	}
	if read.ID != "" && len(found.Messages) > 0 {
		read.Position = found.Messages[0].Position
	}
	p.setMark(read)
	return true
}

func (p *Phone) markAt(m *chat.Message) {
	p.setMark(Mark{Room: p.cache.room, Position: m.Position, ID: m.ID})
}

func (p *Phone) newest(ctx context.Context) (chat.Page, error) {
	return p.cache.Page(ctx, chat.PageQuery{Room: p.cache.room, Limit: newestMessages})
}

// Changes implements present.Node.
func (p *Phone) Changes(context.Context) <-chan chat.Changes { return p.changes }

// Names implements present.Namer.
func (p *Phone) Names(ctx context.Context) present.NameBook { return p.cache.names(ctx) }

// MarkRead implements present.Node. The mark never moves backwards.
func (p *Phone) MarkRead(ctx context.Context, room, position string) error {
	newest, err := p.newest(ctx)
	mark, _ := p.Mark()
	read := readIn(newest.Messages, mark)
	for i, m := range slices.Backward(newest.Messages[max(read-1, 0):]) {
		if m.Position == position {
			p.markAt(&newest.Messages[max(read-1, 0)+i])
			return nil
		}
	}
	if read == 0 && position > mark.Position {
		p.setMark(Mark{Room: room, Position: position})
	}
	return err
}

// readIn returns how many messages of newest are read according to mark.
func readIn(newest []chat.Message, mark Mark) int {
	for i := len(newest) - 1; i >= 0; i-- {
		if mark.ID == newest[i].ID {
			return i + 1
		}
	}
	covered, _ := slices.BinarySearchFunc(newest, mark.Position, func(m chat.Message, position string) int {
		if m.Position <= position {
			return -1
		}
		return 1
	})
	return covered
}

// View implements present.Node.
func (p *Phone) View(ctx context.Context) (chat.View, error) {
	v, err := p.Own.View(ctx)
	v.Username = p.name
	for i := range v.Rooms {
		p.complete(ctx, &v.Rooms[i])
	}
	return v, err
}

// Room implements present.Node.
func (p *Phone) Room(ctx context.Context, id string) (chat.Room, error) {
	r, err := p.Own.Room(ctx, id)
	p.complete(ctx, &r)
	return r, err
}

// complete fills in the per-person fields of r, such as the unread count.
func (p *Phone) complete(ctx context.Context, r *chat.Room) {
	r.Settings = chat.RoomSettings{} // the stored settings belong to the host
	r.Typing = slices.DeleteFunc(slices.Clone(r.Typing), func(o chat.Person) bool { return o.ID == p.person })
	newest, _ := p.newest(ctx) // the session's own query reports any error
	mark, _ := p.Mark()
	p.unread.people = p.Names(ctx)
	r.Unread, r.FirstUnread, r.Mentions = p.unread.count(mark, &newest, func(q chat.PageQuery) []chat.Message {
		q.Room = r.ID
		page, _ := p.cache.Page(ctx, q)
		return page.Messages
	})
	r.Mentioned = len(r.Mentions) > 0
}

package reader

import (
	"context"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/view/present"
)

// newestMessages is how many messages all phones of a room share, to count what is unread. Only a phone that
// is further behind reads for itself.
const newestMessages = 100

// Phone is the node as a person on a phone sees it.
type Phone struct {
	*Own
	audience *audience
	changes  <-chan chat.Changes
	name     string
	unread   unread
}

// NewPhone returns the node for a person who has read a room up to a mark, until ctx ends. Without a mark that
// is known here, the history is no news.
func (as *Audiences) NewPhone(ctx context.Context, room string, who chat.Person, zone *time.Location, read Mark) *Phone {
	a, changes := as.join(ctx, room)
	p := &Phone{Own: &Own{Node: a, cards: as.Node, zone: zone, person: who.ID}, audience: a, changes: changes, name: who.Name, unread: unread{of: who}}
	if !p.resume(ctx, read) {
		if newest, _ := p.newest(ctx); len(newest.Messages) > 0 {
			p.markAt(&newest.Messages[len(newest.Messages)-1])
		}
	}
	return p
}

// resume takes a mark that the page has kept, and reports whether it names a place in the room.
func (p *Phone) resume(ctx context.Context, read Mark) bool {
	if read.Room != p.audience.room || read.Position == "" {
		return false
	}
	q := chat.PageQuery{Room: read.Room, Around: read.ID, Limit: 1}
	if read.ID == "" {
		q.Before = read.Position
	}
	found, err := p.audience.Page(ctx, q)
	if err != nil {
		return read.ID != "" && p.resume(ctx, Mark{Room: read.Room, Position: read.Position}) // another node had it
	}
	if read.ID != "" && len(found.Messages) > 0 {
		read.Position = found.Messages[0].Position
	}
	p.setMark(read)
	return true
}

func (p *Phone) markAt(m *chat.Message) {
	p.setMark(Mark{Room: p.audience.room, Position: m.Position, ID: m.ID})
}

func (p *Phone) newest(ctx context.Context) (chat.Page, error) {
	return p.audience.Page(ctx, chat.PageQuery{Room: p.audience.room, Limit: newestMessages})
}

// Changes implements present.Node.
func (p *Phone) Changes(context.Context) <-chan chat.Changes { return p.changes }

// Names implements present.Namer.
func (p *Phone) Names(ctx context.Context) present.NameBook { return p.audience.names(ctx) }

// MarkRead implements present.Node. The mark never goes back.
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

// readIn returns how many of the newest messages a mark covers.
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

// complete fills in what of a room depends on the person.
func (p *Phone) complete(ctx context.Context, r *chat.Room) {
	r.Settings = chat.RoomSettings{} // they are the host's
	r.Typing = slices.DeleteFunc(slices.Clone(r.Typing), func(o chat.Person) bool { return o.ID == p.person })
	newest, _ := p.newest(ctx) // the session reads a page, too, and tells of an error
	mark, _ := p.Mark()
	p.unread.people = p.Names(ctx)
	r.Unread, r.FirstUnread, r.Mentions = p.unread.count(mark, &newest, func(q chat.PageQuery) []chat.Message {
		q.Room = r.ID
		page, _ := p.audience.Page(ctx, q)
		return page.Messages
	})
	r.Mentioned = len(r.Mentions) > 0
}

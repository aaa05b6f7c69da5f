// Package reader is a node as the session of one page sees it: in the page's time zone, and with read marks that
// count only once the page has drawn them. A person on a phone also has own messages and an own unread count,
// which the node does not keep. The package knows no transport.
package reader

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/present"
)

// Own is the node as its own person sees it on a page.
type Own struct {
	present.Node
	cards  cardview.Node
	zone   *time.Location
	person string // id of a person on a phone, else ""

	mu    sync.Mutex // guards what follows
	mark  Mark
	marks int // how many there were
}

// Mark says how far a person has read.
type Mark struct {
	Room, Position string
	ID             string // of the message, if it is known: the position of a tentative one changes
}

// ParseMark reads what [Own.Mark] returns. The page keeps it, so it may be anything.
func ParseMark(text string) Mark {
	f := append(strings.SplitN(text, " ", 4), "", "")
	return Mark{Room: f[0], Position: f[1], ID: f[2]}
}

// NewOwn returns the node for a page in a time zone.
func NewOwn(n Node, zone *time.Location) *Own { return &Own{Node: n, cards: n, zone: zone} }

// MarkRead implements present.Node. It does not tell the node: a phone that has lost the network reads nothing,
// though its session goes on for a while.
func (o *Own) MarkRead(_ context.Context, room, position string) error {
	o.setMark(Mark{Room: room, Position: position})
	return nil
}

func (o *Own) setMark(m Mark) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.mark = m
	o.marks++
}

// Mark returns the last mark, also as a text that differs for each.
func (o *Own) Mark() (Mark, string) {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.mark, o.mark.Room + " " + o.mark.Position + " " + o.mark.ID + " " + strconv.Itoa(o.marks)
}

// LeaveRoom implements present.Node. It takes seconds, and goes on if the page is closed meanwhile.
func (o *Own) LeaveRoom(ctx context.Context, room string) error {
	return o.Node.LeaveRoom(context.WithoutCancel(ctx), room)
}

// View implements present.Node.
func (o *Own) View(ctx context.Context) (chat.View, error) {
	v, err := o.Node.View(ctx)
	v.Rooms = slices.Clone(v.Rooms)
	for i := range v.Rooms {
		o.adoptRoom(&v.Rooms[i])
	}
	return v, err
}

// Room implements present.Node.
func (o *Own) Room(ctx context.Context, id string) (chat.Room, error) {
	r, err := o.Node.Room(ctx, id)
	o.adoptRoom(&r)
	return r, err
}

// Page implements present.Node.
func (o *Own) Page(ctx context.Context, q chat.PageQuery) (chat.Page, error) {
	p, err := o.Node.Page(ctx, q)
	p.Messages = o.adopt(p.Messages)
	return p, err
}

// Search implements present.Node.
func (o *Own) Search(ctx context.Context, q chat.SearchQuery) ([]chat.Message, error) {
	hits, err := o.Node.Search(ctx, q)
	return o.adopt(hits), err
}

func (o *Own) adoptRoom(r *chat.Room) {
	r.Merges = slices.Clone(r.Merges)
	for i := range r.Merges {
		r.Merges[i].From, r.Merges[i].To = r.Merges[i].From.In(o.zone), r.Merges[i].To.In(o.zone)
	}
	if r.Last == nil {
		return
	}
	r.Last = &o.adopt([]chat.Message{*r.Last})[0]
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.mark.Room == r.ID && o.mark.Position == r.Last.Position { // the node hears of it in a moment
		r.Unread, r.FirstUnread, r.Mentioned, r.Mentions = 0, "", false, nil
	}
}

// adopt returns a copy of messages as this reader sees them.
func (o *Own) adopt(messages []chat.Message) []chat.Message {
	messages = slices.Clone(messages)
	for i := range messages {
		m := &messages[i]
		if m.Time = m.Time.In(o.zone); o.person == "" {
			continue
		}
		m.Mine, m.Reactions = m.SenderID == o.person, slices.Clone(m.Reactions)
		for j := range m.Reactions {
			m.Reactions[j].Mine = slices.ContainsFunc(m.Reactions[j].By, func(p chat.Person) bool { return p.ID == o.person })
		}
	}
	return messages
}

// Package reader adapts a node for the session of one web page. It converts times to the page's time zone,
// and defers read marks until the page confirms that it has displayed the messages. For a guest on a phone,
// it also determines which messages are theirs and which are unread, because the node does not track that.
// The package is independent of the transport.
package reader

import (
	"context"
	"slices"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/present"
)

// Own implements present.Node for the node owner's page. [Phone] extends it for guests.
type Own struct {
	present.Node
	cards  cardview.Node
	zone   *time.Location
	person string // id of the phone guest; "" for the owner

	mu    sync.Mutex // guards the fields below
	mark  Mark
	marks int // number of times mark was set

	loaded map[string]uint64 // for each room, the highest arrival number that Page has returned
	marked map[string]uint64 // for each room, the value of loaded when the room was last marked as read
}

// NewOwn wraps n for a page in the given time zone.
func NewOwn(n Node, zone *time.Location) *Own {
	return &Own{Node: n, cards: n, zone: zone, loaded: map[string]uint64{}, marked: map[string]uint64{}}
}

// MarkRead implements present.Node. It only records the mark locally, because a session outlives a lost
// connection for a while and must not mark messages that the phone never displayed.
func (o *Own) MarkRead(_ context.Context, room, position string) error {
	o.setMark(Mark{Room: room, Position: position})
	o.mu.Lock()
	defer o.mu.Unlock()
	o.marked[room] = o.loaded[room]
	return nil
}

// MarkSeen marks single messages as read. They need no confirmation, because the page has reported them as visible.
func (o *Own) MarkSeen(ctx context.Context, room string, ids []string) error {
	if node, ok := o.Node.(chat.CarefulReading); ok {
		return node.MarkSeen(ctx, room, ids)
	}
	return nil
}

// Confirm passes a mark that the page has displayed to the node, unless the mark would cover a message that has arrived since.
func (o *Own) Confirm(ctx context.Context, m Mark) error {
	r, err := o.Node.Room(ctx, m.Room)
	if err != nil || o.coversLaterArrival(ctx, &r, m.Position) {
		return err
	}
	return o.Node.MarkRead(ctx, m.Room, m.Position)
}

// coversLaterArrival reports whether the first unread message of r is above position, but arrived after the room was last
// marked. That happens to an older message from a computer that was away.
func (o *Own) coversLaterArrival(ctx context.Context, r *chat.Room, position string) bool {
	o.mu.Lock()
	marked, isMarked := o.marked[r.ID]
	o.mu.Unlock()
	if !isMarked || r.FirstUnread == "" {
		return false
	}
	found, err := o.Node.Page(ctx, chat.PageQuery{Room: r.ID, Around: r.FirstUnread, Limit: 1})
	if err != nil || len(found.Messages) == 0 {
		return false
	}
	first := &found.Messages[0]
	return first.Arrival > marked && first.Position < position
}

func (o *Own) setMark(m Mark) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.mark = m
	o.marks++
}

// Mark returns the latest read mark, and how often a mark has been set.
func (o *Own) Mark() (_ Mark, count int) {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.mark, o.marks
}

// LeaveRoom implements present.Node. Leaving can take seconds, so it continues even if the page is closed.
func (o *Own) LeaveRoom(ctx context.Context, room string) error {
	return o.Node.LeaveRoom(context.WithoutCancel(ctx), room)
}

// View implements present.Node.
func (o *Own) View(ctx context.Context) (chat.View, error) {
	v, err := o.Node.View(ctx)
	v.Rooms = slices.Clone(v.Rooms)
	for i := range v.Rooms {
		o.personalizeRoom(ctx, &v.Rooms[i])
	}
	return v, err
}

// Room implements present.Node.
func (o *Own) Room(ctx context.Context, id string) (chat.Room, error) {
	r, err := o.Node.Room(ctx, id)
	o.personalizeRoom(ctx, &r)
	return r, err
}

// Page implements present.Node.
func (o *Own) Page(ctx context.Context, q chat.PageQuery) (chat.Page, error) {
	p, err := o.Node.Page(ctx, q)
	p.Messages = o.personalize(p.Messages)
	o.mu.Lock()
	defer o.mu.Unlock()
	for i := range p.Messages {
		o.loaded[q.Room] = max(o.loaded[q.Room], p.Messages[i].Arrival)
	}
	return p, err
}

// Search implements present.Node.
func (o *Own) Search(ctx context.Context, q chat.SearchQuery) ([]chat.Message, error) {
	hits, err := o.Node.Search(ctx, q)
	return o.personalize(hits), err
}

// inZone returns a copy of merges with times in the reader's zone.
func (o *Own) inZone(merges []chat.Merge) []chat.Merge {
	merges = slices.Clone(merges)
	for i := range merges {
		merges[i].From, merges[i].To = merges[i].From.In(o.zone), merges[i].To.In(o.zone)
	}
	return merges
}

func (o *Own) personalizeRoom(ctx context.Context, r *chat.Room) {
	r.Merges = o.inZone(r.Merges)
	if r.Last == nil {
		return
	}
	r.Last = &o.personalize([]chat.Message{*r.Last})[0]
	mark, _ := o.Mark()
	isReadHere := mark.Room == r.ID && mark.Position == r.Last.Position // the node's mark may not be updated yet
	if isReadHere && !o.coversLaterArrival(ctx, r, mark.Position) {
		r.Unread, r.FirstUnread = 0, ""
		r.Mentioned, r.Mentions = false, nil
	}
}

// personalize returns a copy of messages with times in the reader's zone and, for a guest, with Mine corrected.
func (o *Own) personalize(messages []chat.Message) []chat.Message {
	messages = slices.Clone(messages)
	for i := range messages {
		m := &messages[i]
		m.Time = m.Time.In(o.zone)
		if o.person == "" {
			continue
		}
		// A guest's join notice is not marked as Mine, because the session recognizes it by its author. Otherwise guests
		// who have just joined would each need a slice of their own, and could not share rows.
		m.Mine, m.Reactions = m.SenderID == o.person && m.Kind != chat.KindJoined, slices.Clone(m.Reactions)
		for j := range m.Reactions {
			m.Reactions[j].Mine = slices.ContainsFunc(m.Reactions[j].By, func(p chat.Person) bool {
				return p.ID == o.person
			})
		}
	}
	return messages
}

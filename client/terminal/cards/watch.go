package cards

import (
	"maps"
	"reflect"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/internal/view/cardview"
)

const (
	maxKnown = 1000   // cards whose last state is kept; more are shown anew
	maxStale = 10_000 // cards that wait to be read
)

// Watch follows the cards of one room for one reader. It says which ones have to be read, and what is new in them.
// It is for one goroutine.
type Watch struct {
	room  chat.Room
	name  func(id string) string
	known map[string]*known
	stale map[string]bool // may have changed since they were read
	open  bool            // all open cards have to be read

	closing map[string]bool // the reader has closed them, and that is not final yet
	touched map[string]bool // the reader has opened them, or made a move
}

// known is a card as it was shown last.
type known struct {
	line    jsonline.Card
	gist    gist
	numbers numbers
	late    bool // the reader was told
	read    bool // it is minutes, and the reader has seen them. Later signatures do not change what is signed
}

// News is what has become of a card.
type News struct {
	Line  jsonline.Card // for programs
	Words []string      // for people; none if it is not worth their attention
	Late  bool          // it is now certain that the reader's vote does not count
	Until time.Time     // the closing time of a card that is new and open; the caller then calls Stale
}

// NewWatch returns the watch of a room. name returns what commands call a card.
func NewWatch(room chat.Room, name func(id string) string) *Watch {
	return &Watch{room: room, name: name, known: map[string]*known{}, stale: map[string]bool{}, closing: map[string]bool{}, touched: map[string]bool{}}
}

// Attached notes that a stream of the room has begun.
func (w *Watch) Attached() { w.open = true }

// Came notes a line of the room.
func (w *Watch) Came(m *chat.Message) {
	switch {
	case m.Card != "":
		note(w.stale, m.ID)
	case m.Kind == chat.KindMove, m.Kind == chat.KindDeleted && w.known[m.ReplyTo] != nil:
		note(w.stale, m.ReplyTo)
	}
}

// Stale notes that a card has to be read again.
func (w *Watch) Stale(id string) { note(w.stale, id) }

// Sent notes that the node has taken a draft of the reader under an id.
func (w *Watch) Sent(d *chat.Draft, id string) {
	switch {
	case d.Card != nil:
		note(w.touched, id)
	case d.Move != nil:
		note(w.touched, d.ReplyTo)
		if d.Move.Do == chat.DoClose {
			note(w.closing, d.ReplyTo)
		}
	}
}

func note(set map[string]bool, id string) {
	if len(set) < maxStale {
		set[id] = true
	}
}

// Settle has the cards read once more that the reader has touched. It reports whether nothing is left to read,
// and every close of the reader is final.
func (w *Watch) Settle() bool {
	maps.Copy(w.stale, w.touched)
	clear(w.touched)
	return len(w.stale)+len(w.closing) == 0 && !w.open
}

// Next returns what has to be read, if anything. Its answer goes to Take before Next is called again.
func (w *Watch) Next() (q chat.CardQuery, ok bool) {
	q = chat.CardQuery{Room: w.room.ID, Open: w.open}
	for id := range w.stale {
		if len(q.IDs) == chat.MaxCards {
			break
		}
		q.IDs = append(q.IDs, id)
		delete(w.stale, id)
	}
	w.open = false
	return q, q.Open || len(q.IDs) > 0
}

// Take returns what is new in the cards that were read for q.
func (w *Watch) Take(q chat.CardQuery, cards []chat.Card) (all []News) {
	for _, id := range q.IDs {
		if !slices.ContainsFunc(cards, func(c chat.Card) bool { return c.ID == id && c.State != chat.Final }) {
			delete(w.closing, id)
		}
	}
	for i := range cards {
		c := &cards[i]
		k, line := w.of(c), jsonline.CardOf(c, w.room.Name)
		if reflect.DeepEqual(k.line, line) {
			continue
		}
		n := News{Line: line, Words: w.words(c, k, slices.Contains(q.IDs, c.ID)), Late: c.Late && c.State == chat.Final && !k.late}
		if k.line.ID == "" && !c.Closed {
			n.Until = c.Until
		}
		k.line, k.late = line, k.late || n.Late
		all = append(all, n)
	}
	return all
}

// of returns what is known of c, with numbers for all its items.
func (w *Watch) of(c *chat.Card) *known {
	k := w.known[c.ID]
	if k == nil {
		if len(w.known) >= maxKnown {
			clear(w.known)
		}
		k = new(known)
		w.known[c.ID] = k
	}
	k.numbers.add(c)
	return k
}

// words shows a card whole the first time, and later in short. live says that a line of the room has told of it.
func (w *Watch) words(c *chat.Card, k *known, live bool) []string {
	v := cardview.Of(c, reader())
	if v == nil {
		return nil // its message says it in words
	}
	was := k.gist
	if k.gist = gistOf(v); c.Late {
		v.Warning = "" // News.Late says it
	}
	if was.items != nil {
		if c.Abandoned && !k.line.Abandoned && c.Type != chat.CardMinutes ||
			c.Overdue && (!k.line.Overdue || !slices.Equal(c.AwaitedMailboxes, k.line.AwaitedMailboxes)) {
			return append([]string{head(c, v, w.name(c.ID))}, notes(v)...)
		}
		if changed, worth := k.gist.news(was, v); worth {
			return append([]string{head(c, v, w.name(c.ID))}, items(changed, k.numbers)...)
		}
		return nil
	}
	if !live && !v.Docked {
		return nil
	}
	if live && c.Type == chat.CardPoll && c.Voted == 0 && !c.Closed {
		v.Items = nil // its message has just listed them
	}
	return w.full(c, v)
}

func (w *Watch) full(c *chat.Card, v *cardview.View) []string {
	lines := []string{head(c, v, w.name(c.ID))}
	if v == nil {
		return lines
	}
	lines = slices.Concat(lines, items(v.Items, w.of(c).numbers), notes(v))
	if !c.Closed && !c.Overdue && (!c.Abandoned || c.Type == chat.CardMinutes) {
		lines = append(lines, "  "+cardview.Looks[c.Type].How)
	}
	return lines
}

package present

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"tertulia/chat"
)

// Limits of what a session holds of a room.
const (
	PageMessages = 100 // messages in one request
	FeedMessages = 600 // messages held; beyond, those at the far end are let go
	pageQuotes   = 20  // answered messages asked for in one go
	maxQuotes    = 500 // answered messages kept that are not among the held
)

// Feed is a stretch of one room's messages, held in order: usually the newest,
// or an older stretch while history is read. One goroutine owns it.
type Feed struct {
	Node     Node
	room     string // id; "" = none
	Messages []chat.Message
	Older    bool                     // there are messages before the first held
	Newer    bool                     // there are messages after the last held
	newest   int                      // counts LoadNewest
	members  []chat.Member            // of the room; nil: to be read
	quoted   map[string]*chat.Message // a nil one is to be read again

	revisions int // counts the times when any message may have changed, also one that is not held
	pins      []chat.Message
	pinsOf    int // the revisions when they were read

	size int // messages in one request; 0: PageMessages
}

func (f *Feed) pageSize() int { return cmp.Or(f.size, PageMessages) }

// Open turns to a room and loads its newest page, or, when around is the ID of
// a message that is here, the page around it; then it returns the ID under which
// this is shown.
func (f *Feed) Open(ctx context.Context, room, around string) (string, error) {
	f.room, f.Messages, f.Older, f.Newer, f.quoted, f.members = room, nil, false, false, nil, nil
	f.revisions++
	if room == "" {
		return "", nil
	}
	if around != "" {
		id, err := f.loadAround(ctx, around)
		if err == nil || chat.CodeOf(err) != chat.CodeNotFound {
			return id, err
		}
	}
	return "", f.LoadNewest(ctx)
}

// LoadNewest replaces the held messages with the newest page.
func (f *Feed) LoadNewest(ctx context.Context) error {
	p, err := f.page(ctx, chat.PageQuery{Limit: f.pageSize()})
	if err != nil {
		return err
	}
	f.Messages, f.Older, f.Newer = p.Messages, p.Older, false
	f.newest++
	return nil
}

// LoadOlder adds a page before the held messages. It keeps the message at, which is at the top of the view, and
// one page after it. If the first message has become final and moved since it was read, a message may be missing
// or repeated until the next Reload.
func (f *Feed) LoadOlder(ctx context.Context, at string) error {
	if !f.Older || len(f.Messages) == 0 || f.index(at)+2*f.pageSize() > chat.MaxPage {
		return nil
	}
	p, err := f.page(ctx, chat.PageQuery{Before: f.Messages[0].Position, Limit: f.pageSize()})
	if err != nil {
		return err
	}
	f.Messages = join(p.Messages, f.Messages)
	f.Older = p.Older
	f.letGoNewest(at)
	return nil
}

// LoadNewer adds a page after the held messages. It keeps the message at and all later ones.
func (f *Feed) LoadNewer(ctx context.Context, at string) error {
	if !f.Newer || len(f.Messages) == 0 {
		return nil
	}
	p, err := f.page(ctx, chat.PageQuery{After: f.Messages[len(f.Messages)-1].Position, Limit: f.pageSize()})
	if err != nil {
		return err
	}
	f.Messages = join(f.Messages, p.Messages)
	f.Newer = p.Newer
	f.letGoOldest(at)
	return nil
}

// Reload reads the changed part of the held messages again. It gets the position of the first change, and the IDs
// of the messages in view, topmost first. Final messages before that position stay. All others are read in one
// call, so that a message that moves meanwhile is neither lost nor repeated.
func (f *Feed) Reload(ctx context.Context, from string, following bool, view []string) error {
	if from <= FinalPosition(0) {
		f.revisions++
		for id := range f.quoted {
			f.quoted[id] = nil
		}
	}
	kept := 0
	for kept < len(f.Messages) && f.Messages[kept].State == chat.Final && f.Messages[kept].Position < from {
		kept++
	}
	switch {
	case kept == 0 || following && f.Newer:
		return f.reloadAll(ctx, following, view)
	case f.Newer && kept == len(f.Messages):
		return nil // the change is outside the held messages
	}
	p, err := f.page(ctx, chat.PageQuery{After: f.Messages[kept-1].Position, Limit: min(len(f.Messages)-kept+f.pageSize(), chat.MaxPage)})
	if err != nil {
		return err
	}
	messages := slices.Concat(f.Messages[:kept], p.Messages)
	if following {
		if p.Newer {
			return f.LoadNewest(ctx)
		}
		extra := max(0, len(messages)-min(max(f.pageSize(), len(f.Messages)), FeedMessages))
		f.Messages, f.Older = messages[extra:], f.Older || extra > 0
		return nil
	}
	top := f.steadiest(view)[0]
	if IndexOf(messages, top) < 0 {
		return f.reloadAll(ctx, following, view)
	}
	if len(view) > 0 && IndexOf(messages, view[0]) >= 0 {
		top = view[0]
	}
	f.Messages, f.Newer = messages, p.Newer
	f.letGoOldest(top)
	f.letGoNewest(top)
	return nil
}

// reloadAll reads the held stretch again: a message may come to stand anywhere in
// the tentative tail, become readable, or become final and move. Following the
// end, it reads the newest messages; else a stretch around what is in view,
// whose IDs are given topmost first: a position is no place to read on from,
// since it changes when its message becomes final.
func (f *Feed) reloadAll(ctx context.Context, following bool, view []string) error {
	if f.room == "" {
		return nil
	}
	if len(f.Messages) == 0 {
		return f.LoadNewest(ctx)
	}
	if following {
		p, err := f.page(ctx, chat.PageQuery{Limit: min(max(f.pageSize(), len(f.Messages)), FeedMessages)})
		if err != nil {
			return err
		}
		if !f.Newer {
			f.Messages, f.Older = p.Messages, p.Older
			return nil
		}
		return f.LoadNewest(ctx)
	}
	p, err := f.around(ctx, f.steadiest(view))
	if err != nil {
		return err
	}
	if p.Messages == nil { // nothing that is in view is shown any longer
		return f.LoadNewest(ctx)
	}
	f.Messages, f.Older, f.Newer = p.Messages, p.Older, p.Newer
	return nil
}

// steadiest orders the messages in view by how likely they are to stay where
// they are: the final ones never move, and of a tentative tail not all settle
// at once.
func (f *Feed) steadiest(view []string) []string {
	var final, tentative []string
	for _, id := range view {
		switch i := f.index(id); {
		case i < 0:
		case f.Messages[i].State == chat.Final:
			final = append(final, id)
		default:
			tentative = append(tentative, id)
		}
	}
	if len(final)+len(tentative) == 0 {
		return []string{f.Messages[0].ID}
	}
	return append(final, tentative...)
}

// around reads the messages on both sides of an anchor, as many as are held now. The anchor is the first of ids
// that has not moved or, if all have moved, the first that is still shown. The page is empty if none is shown.
func (f *Feed) around(ctx context.Context, ids []string) (chat.Page, error) {
	const tries = 3
	if len(ids) > tries {
		ids = []string{ids[0], ids[len(ids)/2], ids[len(ids)-1]}
	}
	var moved chat.Page
	for _, id := range ids {
		i := f.index(id)
		limit := min(max(f.pageSize(), 2*max(i, len(f.Messages)-1-i)+1), FeedMessages)
		p, err := f.page(ctx, chat.PageQuery{Around: id, Limit: limit})
		if chat.CodeOf(err) == chat.CodeNotFound {
			continue
		}
		if err != nil {
			return p, err
		}
		if j := IndexOf(p.Messages, id); j >= 0 && p.Messages[j].State == f.Messages[i].State {
			return p, nil
		}
		if moved.Messages == nil {
			moved = p
		}
	}
	return moved, nil
}

// loadAround holds a stretch around the message id, and returns the ID under
// which it is shown: that of another if it is a repeat.
func (f *Feed) loadAround(ctx context.Context, id string) (string, error) {
	m, err := f.find(ctx, id)
	if err != nil {
		return "", err
	}
	p, err := f.page(ctx, chat.PageQuery{Around: m.ID, Limit: f.pageSize()})
	if err != nil {
		return "", err
	}
	f.Messages, f.Older, f.Newer = p.Messages, p.Older, p.Newer
	return m.ID, nil
}

// loadPage holds the page that q asks for and returns the ID of its first
// message; the newest page and "" when it is empty.
func (f *Feed) loadPage(ctx context.Context, q chat.PageQuery) (string, error) {
	q.Limit = f.pageSize()
	p, err := f.page(ctx, q)
	if err != nil {
		return "", err
	}
	if len(p.Messages) == 0 {
		return "", f.LoadNewest(ctx)
	}
	f.Messages, f.Older, f.Newer = p.Messages, p.Older, p.Newer
	return p.Messages[0].ID, nil
}

// before counts the messages of room before those held; it is exact unless the
// first is amid the tentative ones.
func (f *Feed) before(room *chat.Room) uint64 {
	switch {
	case len(f.Messages) == 0 || !f.Older:
		return 0
	case f.Messages[0].Index > 0: // corrections and reactions have an index, too
		return min(f.Messages[0].Index-1, max(room.Total, uint64(len(f.Messages)))-uint64(len(f.Messages)))
	case f.Newer:
		return room.FinalIndex
	}
	return max(room.Total, uint64(len(f.Messages))) - uint64(len(f.Messages))
}

// find returns the message id, or the one that it repeats.
func (f *Feed) find(ctx context.Context, id string) (chat.Message, error) {
	p, err := f.page(ctx, chat.PageQuery{Around: id, Limit: 1})
	if err != nil {
		return chat.Message{}, err
	}
	if len(p.Messages) == 0 {
		return chat.Message{}, chat.Errorf(chat.CodeNotFound, "This message is not here.")
	}
	return p.Messages[0], nil
}

// isBehind reports whether a held message stands behind another one. That may be "", or not held.
func (f *Feed) isBehind(ctx context.Context, held, other string) bool {
	i := f.index(held)
	if i < 0 || other == "" {
		return false
	}
	m, err := f.find(ctx, other)
	return err == nil && f.Messages[i].Position > m.Position
}

// quotes returns the messages that held ones answer, by the ID they answer.
// One that is not here yet is asked for again later.
func (f *Feed) quotes(ctx context.Context) map[string]*chat.Message {
	out := map[string]*chat.Message{}
	asked := 0
	for i := range f.Messages {
		id := f.Messages[i].ReplyTo
		if id == "" || out[id] != nil {
			continue
		}
		if at := f.index(id); at >= 0 {
			out[id] = &f.Messages[at]
			continue
		}
		if m := f.quoted[id]; m != nil {
			out[id] = m
			continue
		}
		if _, again := f.quoted[id]; again {
			delete(f.quoted, id)
		} else if asked++; asked > pageQuotes {
			continue
		}
		m, err := f.find(ctx, id)
		if err != nil {
			continue
		}
		out[id] = &m
		if m.Unreadable {
			continue
		}
		if f.quoted == nil || len(f.quoted) >= maxQuotes {
			f.quoted = map[string]*chat.Message{}
		}
		f.quoted[id] = &m
	}
	return out
}

// index is where the message id is, -1 when it is not held.
func (f *Feed) index(id string) int {
	return IndexOf(f.Messages, id)
}

// IndexOf returns the index of the message id, or -1.
func IndexOf(messages []chat.Message, id string) int {
	return slices.IndexFunc(messages, func(m chat.Message) bool { return m.ID == id })
}

func (f *Feed) letGoOldest(at string) {
	extra := len(f.Messages) - FeedMessages
	if i := f.index(at); i >= 0 {
		extra = min(extra, i)
	}
	if extra > 0 {
		f.Messages = append([]chat.Message(nil), f.Messages[extra:]...)
		f.Older = true
	}
}

// letGoNewest keeps a page behind the message at.
func (f *Feed) letGoNewest(at string) {
	if keep := max(FeedMessages, f.index(at)+f.pageSize()); len(f.Messages) > keep {
		f.Messages = f.Messages[:keep:keep]
		f.Newer = true
	}
}

func (f *Feed) page(ctx context.Context, q chat.PageQuery) (chat.Page, error) {
	q.Room = f.room
	p, err := f.Node.Page(ctx, q)
	if err != nil {
		return chat.Page{}, fmt.Errorf("present: read messages: %w", err)
	}
	return p, nil
}

// join makes one new list of two that are each in order, a's before b's. A
// message in both is kept once, as it is in b.
func join(a, b []chat.Message) []chat.Message {
	in := make(map[string]bool, len(b))
	for i := range b {
		in[b[i].ID] = true
	}
	out := make([]chat.Message, 0, len(a)+len(b))
	for i := range a {
		if !in[a[i].ID] {
			out = append(out, a[i])
		}
	}
	return append(out, b...)
}

// FinalPosition is that of the n-th final message of a room, 1 first.
func FinalPosition(n uint64) string { return fmt.Sprintf("%s%016x", chat.BeforeAll, n) }

// pinned returns the pinned messages of the room. It asks the node only if they may have changed.
func (f *Feed) pinned(ctx context.Context) []chat.Message {
	if f.pinsOf != f.revisions && f.room != "" {
		var err error
		if f.pins, err = f.Node.Pins(ctx, f.room); !chat.Temporary(err) { // an older node has none
			f.pinsOf = f.revisions
		}
	}
	return f.pins
}

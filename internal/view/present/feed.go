package present

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/view/rowview"
)

// Limits on how much of a room a session keeps in memory.
const (
	PageMessages = 100 // messages in one request
	FeedMessages = 600 // loaded messages; the excess is dropped at the far end
	pageQuotes   = 20  // quoted messages newly fetched per snapshot
	maxQuotes    = 500 // cached quoted messages outside the loaded range
)

// Feed is a sliding window over one room's ordered messages. It usually holds the newest messages, or an
// older range while the user reads history. It is not safe for concurrent use.
type Feed struct {
	Node     Node
	room     string // room id, or ""
	Messages []chat.Message
	Older    bool                     // more messages precede the loaded range
	Newer    bool                     // more messages follow the loaded range
	newest   int                      // number of successful LoadNewest calls
	members  []chat.Member            // cached members of the room; nil if not loaded
	quoted   map[string]*chat.Message // cached quoted messages by ID; nil values are stale

	revisions int // incremented when any message, loaded or not, may have changed
	pins      []chat.Message
	pinsOf    int // value of revisions when pins was loaded

	tailStart time.Time // when the first tentative message was written, as of the last [Feed.seek]; may be zero

	// crowded means that more join notices precede the newest messages than the feed can hold; see [Feed.fillScreen].
	crowded bool

	size int // messages per request; 0 means PageMessages
	// shared means that Node answers many feeds from one cache. A feed at the end of the room then always asks for
	// whole pages, and so holds the same slice as the others.
	shared bool
}

func (f *Feed) pageSize() int { return cmp.Or(f.size, PageMessages) }

// Open switches to a room. If the message with the ID around exists, Open loads the page around it and
// returns the ID under which it is displayed. Otherwise it loads the newest page and returns "".
func (f *Feed) Open(ctx context.Context, room, around string) (string, error) {
	f.room = room
	f.Messages = nil
	f.Older, f.Newer = false, false
	f.quoted = nil
	f.members = nil
	f.crowded = false
	f.tailStart = time.Time{}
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

// LoadNewest replaces the loaded messages with the newest page.
func (f *Feed) LoadNewest(ctx context.Context) error {
	p, err := f.page(ctx, chat.PageQuery{Limit: f.pageSize()})
	if err != nil {
		return err
	}
	f.Messages = p.Messages
	f.Older, f.Newer = p.Older, false
	f.newest++
	return nil
}

// LoadOlder prepends a page to the loaded messages. When trimming, it keeps the message with the ID at, which
// is the topmost visible one, and one page after it. If the first loaded message has become final and moved,
// a message may be missing or duplicated until the next Reload.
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
	f.trimNewest(at)
	return nil
}

// fillScreen extends a feed that begins with join notices, which collapse into one row and so cannot fill a screen.
// It reloads the feed from the newest message back to the message before those notices. If that would take more than
// FeedMessages, it leaves the feed unchanged and sets f.crowded.
func (f *Feed) fillScreen(ctx context.Context) error {
	p, err := f.page(ctx, chat.PageQuery{Limit: FeedMessages})
	if err != nil {
		return err
	}
	start := max(IndexOf(p.Messages, f.Messages[0].ID), 0)
	for start > 0 && rowview.IsJoin(&p.Messages[start-1]) {
		start--
	}
	f.crowded = start == 0 && p.Older
	if f.crowded {
		return nil
	}
	p, err = f.page(ctx, chat.PageQuery{Limit: min(f.wholePages(len(p.Messages)-start+1), FeedMessages)})
	if err == nil {
		f.Messages, f.Older = p.Messages, p.Older
	}
	return err
}

// leadingJoins returns the number of join notices that the loaded messages begin with.
func (f *Feed) leadingJoins() (n int) {
	for n < len(f.Messages) && rowview.IsJoin(&f.Messages[n]) {
		n++
	}
	return n
}

// wholePages rounds a number of messages up to whole pages.
func (f *Feed) wholePages(messages int) int {
	return (messages + f.pageSize() - 1) / f.pageSize() * f.pageSize()
}

// LoadNewer appends a page to the loaded messages. When trimming, it keeps the message with the ID at and all
// later ones.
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
	f.trimOldest(at)
	return nil
}

// Reload refreshes the loaded messages after a change. from is the first changed position, and view holds the
// IDs of the visible messages, topmost first. Final messages before from are kept. The rest are read in a
// single call, so that a message that moves concurrently is neither lost nor duplicated.
func (f *Feed) Reload(ctx context.Context, from string, following bool, view []string) error {
	if from <= beforeFinals {
		f.revisions++
		for id := range f.quoted {
			f.quoted[id] = nil
		}
	}
	kept := 0
	for kept < len(f.Messages) && f.Messages[kept].State == chat.Final && f.Messages[kept].Position < from {
		kept++
	}
	needsNewestPage := following && (f.Newer || f.shared)
	switch {
	case kept == 0 || needsNewestPage:
		return f.reloadAll(ctx, following, view)
	case f.Newer && kept == len(f.Messages):
		return nil // the change is outside the loaded range
	}
	p, err := f.page(ctx, chat.PageQuery{
		After: f.Messages[kept-1].Position,
		Limit: min(len(f.Messages)-kept+f.pageSize(), chat.MaxPage),
	})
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
	top := f.anchorCandidates(view)[0]
	if IndexOf(messages, top) < 0 {
		return f.reloadAll(ctx, following, view)
	}
	if len(view) > 0 && IndexOf(messages, view[0]) >= 0 {
		top = view[0]
	}
	f.Messages, f.Newer = messages, p.Newer
	f.trimOldest(top)
	f.trimNewest(top)
	return nil
}

// reloadAll reloads the whole range, because messages can be inserted anywhere among the tentative ones,
// become readable, or move when they become final. If following is set, it loads the newest messages.
// Otherwise it loads a range around the visible messages, whose IDs view lists topmost first. It anchors on
// IDs because a message's position changes when it becomes final.
func (f *Feed) reloadAll(ctx context.Context, following bool, view []string) error {
	if f.room == "" {
		return nil
	}
	if len(f.Messages) == 0 {
		return f.LoadNewest(ctx)
	}
	if following {
		limit := max(f.pageSize(), len(f.Messages))
		if f.shared {
			limit = f.wholePages(limit)
			if f.Older { // whole pages of join notices at the top add nothing to the screen
				limit = max(limit-f.leadingJoins()/f.pageSize()*f.pageSize(), f.pageSize())
			}
		}
		p, err := f.page(ctx, chat.PageQuery{Limit: min(limit, FeedMessages)})
		if err != nil {
			return err
		}
		if !f.Newer {
			f.Messages, f.Older = p.Messages, p.Older
			return nil
		}
		return f.LoadNewest(ctx)
	}
	p, err := f.around(ctx, f.anchorCandidates(view))
	if err != nil {
		return err
	}
	if p.Messages == nil { // all visible messages have disappeared
		return f.LoadNewest(ctx)
	}
	f.setPage(p)
	return nil
}

// setPage replaces the loaded range with p.
func (f *Feed) setPage(p chat.Page) {
	f.Messages = p.Messages
	f.Older, f.Newer = p.Older, p.Newer
}

// anchorCandidates returns the IDs of the visible messages as candidate anchors. Final messages come first, because
// they never move. Tentative ones are still useful, because they do not all become final at once.
func (f *Feed) anchorCandidates(view []string) []string {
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

// around loads a range of about the current size around an anchor message. The anchor is the first of ids
// that has not moved or, failing that, the first that still exists. At most three ids are tried, and the page
// is empty if none of them exists.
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

// loadAround loads a page around the message id. It returns the ID under which the message is displayed,
// which is the original's ID if the message is a duplicate.
func (f *Feed) loadAround(ctx context.Context, id string) (string, error) {
	m, err := f.find(ctx, id)
	if err != nil {
		return "", err
	}
	p, err := f.page(ctx, chat.PageQuery{Around: m.ID, Limit: f.pageSize()})
	if err != nil {
		return "", err
	}
	f.setPage(p)
	return m.ID, nil
}

// loadPage loads the page that q selects and returns the ID of its first message. If that page is empty, it
// loads the newest page and returns "".
func (f *Feed) loadPage(ctx context.Context, q chat.PageQuery) (string, error) {
	q.Limit = f.pageSize()
	p, err := f.page(ctx, q)
	if err != nil {
		return "", err
	}
	if len(p.Messages) == 0 {
		return "", f.LoadNewest(ctx)
	}
	f.setPage(p)
	return p.Messages[0].ID, nil
}

// find fetches the message id, or the original if that message is a duplicate.
func (f *Feed) find(ctx context.Context, id string) (chat.Message, error) {
	p, err := f.page(ctx, chat.PageQuery{Around: id, Limit: 1})
	if err != nil {
		return chat.Message{}, err
	}
	if len(p.Messages) == 0 {
		return chat.Message{}, chat.Errorf(chat.CodeNotFound, "This message was not found.")
	}
	return p.Messages[0], nil
}

// isAfter reports whether the loaded message held comes after the message other. other may be "" or outside
// the loaded range.
func (f *Feed) isAfter(ctx context.Context, held, other string) bool {
	i := f.index(held)
	if i < 0 || other == "" {
		return false
	}
	m, err := f.find(ctx, other)
	return err == nil && f.Messages[i].Position > m.Position
}

// quotes returns the messages that the loaded messages reply to, keyed by ReplyTo. It fetches at most limit
// new ones. The others, and messages that have not arrived yet, are retried on the next call.
func (f *Feed) quotes(ctx context.Context, limit int) map[string]*chat.Message {
	out := map[string]*chat.Message{}
	asked := 0
	for i := range f.Messages {
		id := f.Messages[i].ReplyTo
		if id == "" || out[id] != nil || f.Messages[i].OriginalDisappeared {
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
		} else {
			asked++
			if asked > limit {
				continue
			}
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

// index returns the index of the message id in f.Messages, or -1.
func (f *Feed) index(id string) int {
	return IndexOf(f.Messages, id)
}

// IndexOf returns the index of the message id, or -1.
func IndexOf(messages []chat.Message, id string) int {
	for i := range messages { // slices.IndexFunc would copy each message
		if messages[i].ID == id {
			return i
		}
	}
	return -1
}

// trimOldest drops the oldest messages beyond FeedMessages. It keeps the message with the ID at, and the one before it, whose
// edge may be visible.
func (f *Feed) trimOldest(at string) {
	extra := len(f.Messages) - FeedMessages
	if i := f.index(at); i >= 0 {
		extra = min(extra, i-1)
	}
	if extra > 0 {
		f.Messages = append([]chat.Message(nil), f.Messages[extra:]...)
		f.Older = true
	}
}

// trimNewest drops the newest messages beyond FeedMessages, but keeps one page after the message with the ID
// at.
func (f *Feed) trimNewest(at string) {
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

// join returns a new slice with the messages of a followed by those of b. For a message that is in both, only
// b's copy is kept.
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

// FinalPosition returns the position of a room's n-th final message, counting from 1.
func FinalPosition(n uint64) string { return fmt.Sprintf("%s%016x", chat.BeforeAll, n) }

var beforeFinals = FinalPosition(0)

// ChangesAny reports whether from, the first changed position in [chat.Changes], lies before all messages. The node
// reports such a position for an edit or a reaction, which may affect any message.
func ChangesAny(from string) bool { return from != "" && from <= beforeFinals }

// pinned returns the pinned messages of the room. It asks the node only if they may have changed.
func (f *Feed) pinned(ctx context.Context) []chat.Message {
	if f.pinsOf != f.revisions && f.room != "" {
		var err error
		f.pins, err = f.Node.Pins(ctx, f.room)
		if !chat.Temporary(err) { // no retry after a permanent error: older nodes lack pins
			f.pinsOf = f.revisions
		}
	}
	return f.pins
}

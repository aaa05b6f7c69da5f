package present

import (
	"context"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/memo"
	"tertulia/internal/locale"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/rowview"
)

// layout holds the loaded messages of a session and the rows that display them. It is immutable.
type layout struct {
	messages []chat.Message // with their authors' current names
	rows     []rowview.Row
	shared   bool // other sessions may have the same slices
}

// layoutBuilder holds the inputs from which the layout of one snapshot is built.
type layoutBuilder struct {
	feed   *Feed
	room   *chat.Room
	names  rowview.NameBook
	cards  map[string]*cardview.View // as the reader sees them, by message ID
	unread string                    // ID of the message below the unread divider, or ""
	reader identity
	lang   locale.Language
	now    time.Time
}

// layoutKey holds everything that a shared layout depends on.
type layoutKey struct {
	messages memo.SliceID[chat.Message]
	members  memo.SliceID[chat.Member]
	merges   memo.SliceID[chat.Merge]
	class    bool // the room has [chat.RuleClass]
	unread   string
	lang     locale.Language
	today    int // day of the year, because date separators say "Today"
}

// personal builds a layout for the reader alone. pending holds the reader's unsent messages, which are shown last.
func (b *layoutBuilder) personal(ctx context.Context, pending []chat.Message) layout {
	for i := range pending {
		pending[i].Timer = b.room.Timer
	}
	own := rowview.MessageRange{ReaderName: b.reader.name, ReaderID: b.reader.id, Cards: b.cards}
	return b.build(own, b.feed.quotes(ctx, pageQuotes), pending)
}

// shared returns the layout that all viewers with the same messages use, and builds it if it is not in cache yet.
// ok is false if cache is nil, or if the rows must look different to this reader.
func (b *layoutBuilder) shared(ctx context.Context, cache *memo.Cache) (_ layout, ok bool) {
	f := b.feed
	if cache == nil || b.reader.needsOwnRows(f.Messages, b.names) {
		return layout{}, false
	}
	key := layoutKey{
		messages: memo.IDOf(f.Messages),
		members:  memo.IDOf(f.members),
		merges:   memo.IDOf(b.room.Merges),
		class:    slices.Contains(b.room.Rules, chat.RuleClass),
		unread:   b.unread,
		lang:     b.lang,
		today:    b.now.YearDay(),
	}
	common := memo.Get(cache, key, func() layout {
		// A new feed reads the quoted messages again, because the copies that f has cached may be out of date.
		fresh := Feed{Node: f.Node, room: f.room, Messages: f.Messages}
		return b.build(rowview.MessageRange{}, fresh.quotes(ctx, maxQuotes), nil)
	})
	if b.reader.isNamedIn(common.rows) {
		return layout{}, false
	}
	return layout{messages: common.messages, rows: b.withCards(cache, common), shared: true}, true
}

// build lays out the feed's messages, followed by pending. For a personal layout, r has the reader's name, id and cards.
// For a shared layout, r is empty. build replaces the messages in quotes with copies that have current names.
func (b *layoutBuilder) build(r rowview.MessageRange, quotes map[string]*chat.Message, pending []chat.Message) layout {
	for id, m := range quotes {
		quoted := b.names.Of([]chat.Message{*m})[0]
		quoted.Mine = false // a quoted system line names its author instead of saying "you"
		quotes[id] = &quoted
	}
	messages := b.names.Of(b.feed.Messages)
	r.Messages = slices.Clip(messages)
	r.Messages = append(r.Messages, pending...)
	r.Quotes = quotes
	r.Admins = adminsOf(b.room, b.feed.members)
	r.Room = *b.room
	r.Names = b.names
	r.Unread = b.unread
	r.Lang = b.lang
	r.Now = b.now
	r.Renames = b.names.RenamesIn(b.feed.Messages, b.feed.Newer)
	return layout{messages: messages, rows: r.Rows()}
}

// withCards returns the rows of a shared layout, with the reader's views of the cards filled in. It adds one card at a
// time and caches each result, so readers who have the same views get the same slice.
func (b *layoutBuilder) withCards(cache *memo.Cache, common layout) []rowview.Row {
	type key struct {
		rows memo.SliceID[rowview.Row]
		card *cardview.View
	}
	rows := common.rows
	for i := range common.messages {
		m := &common.messages[i]
		if m.Card == "" && m.Result == nil || b.cards[m.ID] == nil {
			continue
		}
		rows = memo.Get(cache, key{memo.IDOf(rows), b.cards[m.ID]}, func() []rowview.Row {
			with := slices.Clone(rows)
			showsMessage := func(r rowview.Row) bool { return r.Key == m.ID && r.Kind == rowview.RowMessage }
			if at := slices.IndexFunc(with, showsMessage); at >= 0 {
				with[at].SetCard(b.lang, m, b.cards[m.ID])
			}
			return with
		})
	}
	return rows
}

// adminsOf returns the person ids of the admins if the room has [chat.RuleClass], under which only admins
// invite, and nil otherwise. Admins' messages get a badge in such rooms, because others could use their
// names.
func adminsOf(r *chat.Room, members []chat.Member) map[string]bool {
	if !slices.Contains(r.Rules, chat.RuleClass) {
		return nil
	}
	admins := make(map[string]bool)
	for i := range members {
		for _, p := range members[i].People {
			if members[i].Admin > 0 && p.Owner {
				admins[p.ID] = true
			}
		}
	}
	return admins
}

// nameBook returns the current names of the people in the feed's room, and loads the members if necessary. If shared
// is nil, an author who is not among the members gets the name of their newest loaded message. Otherwise the book
// lists only the members, so that all viewers can use the same one.
func (f *Feed) nameBook(ctx context.Context, shared *memo.Cache) rowview.NameBook {
	if f.members == nil {
		f.members, _ = f.Node.Members(ctx, f.room) // on error, the next call retries
	}
	if shared != nil {
		type key struct{ members memo.SliceID[chat.Member] }
		return memo.Get(shared, key{memo.IDOf(f.members)}, func() rowview.NameBook { return rowview.NameBook{}.With(f.members) })
	}
	book := rowview.NameBook{}
	for i := range f.Messages {
		m := &f.Messages[i]
		book[m.SenderID] = chat.Person{Name: m.Sender, Tag: m.Tag}
	}
	return book.With(f.members)
}

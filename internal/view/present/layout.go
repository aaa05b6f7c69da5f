package present

import (
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/internal/async/memo"
	"tertulia/internal/locale"
	"tertulia/internal/view/cardview"
)

// layout is the loaded messages of a session, as its reader sees them. It is immutable.
type layout struct {
	messages []chat.Message // with their authors' current names
	rows     []Row
	shared   bool // other sessions may have the same slices
}

// layoutKey holds everything that a shared layout depends on.
type layoutKey struct {
	messages memo.SliceID[chat.Message]
	members  memo.SliceID[chat.Member]
	merges   memo.SliceID[chat.Merge]
	class    bool
	unread   string
	lang     locale.Language
	today    int
}

// layOut converts the loaded messages to rows. A viewer uses the rows that were built for all viewers with the same
// messages, unless they would look different to its reader.
func (s *Session) layOut(ctx context.Context, room *chat.Room, names NameBook, cards map[string]*cardview.View) layout {
	f := &s.feed
	l := MessageRange{lang: s.language(), Unread: s.read.firstUnread(f.Messages), Room: *room, Now: s.Now(), names: names}
	build := func(f *Feed, fetches int, pending []chat.Message) layout {
		messages := names.Of(f.Messages)
		l.Messages, l.quotes, l.admins = append(slices.Clip(messages), pending...), f.quotes(ctx, fetches), adminsOf(room, f.members)
		for id, m := range l.quotes {
			quoted := names.Of([]chat.Message{*m})[0]
			quoted.Mine = false // a quoted system line names its author
			l.quotes[id] = &quoted
		}
		return layout{messages: messages, rows: l.Rows()}
	}
	if s.mayShare(names) {
		key := layoutKey{memo.IDOf(f.Messages), memo.IDOf(f.members), memo.IDOf(room.Merges), slices.Contains(room.Rules, chat.RuleClass), l.Unread, l.lang, l.Now.YearDay()}
		common := memo.Get(s.shared, key, func() layout {
			// The quotes are read anew, because those that this session has cached may be older than the messages.
			return build(&Feed{Node: f.Node, room: f.room, Messages: f.Messages, members: f.members}, maxQuotes, nil)
		})
		if !s.isNamedIn(common.rows) {
			return layout{common.messages, s.withCards(common, cards), true}
		}
	}
	l.me, l.reader, l.cards = s.view.Username, s.readerID(), cards
	return build(f, pageQuotes, s.pendingMessages())
}

// mayShare reports whether the session is a viewer whose reader has neither written nor deleted a loaded message.
func (s *Session) mayShare(names NameBook) bool {
	if s.shared == nil {
		return false
	}
	unlisted := names[s.person].Name != s.view.Username // shared rows mark only the mentions of listed names
	for i := range s.feed.Messages {
		if m := &s.feed.Messages[i]; m.Mine || m.DeletedBy.ID == s.person || unlisted && hasAtSign(m.Text) {
			return false
		}
	}
	return true
}

// isNamedIn reports whether one of the rows mentions the reader, or is a system line by the reader.
func (s *Session) isNamedIn(rows []Row) bool {
	for i := range rows {
		if r := &rows[i]; r.Named.Has(s.view.Username) || r.Kind == RowSystem && r.ids == "" && r.Who == s.person {
			return true
		}
	}
	return false
}

// withCards returns the rows of a shared layout with the reader's views of its cards. Readers who have the same
// views get the same slice.
func (s *Session) withCards(common layout, cards map[string]*cardview.View) []Row {
	type key struct {
		rows memo.SliceID[Row]
		card *cardview.View
	}
	rows := common.rows
	for i := range common.messages {
		m := &common.messages[i]
		if m.Card == "" && m.Result == nil || cards[m.ID] == nil {
			continue
		}
		rows = memo.Get(s.shared, key{memo.IDOf(rows), cards[m.ID]}, func() []Row {
			with := slices.Clone(rows)
			if at := slices.IndexFunc(with, func(r Row) bool { return r.Key == m.ID && r.Kind == RowMessage }); at >= 0 {
				with[at].setCard(s.language(), m, cards[m.ID])
			}
			return with
		})
	}
	return rows
}

// nameBook returns the current names of the people in the open room. Names come from the member list or,
// failing that and for a session that shares nothing, from the person's newest loaded message.
func (s *Session) nameBook(ctx context.Context) NameBook {
	if s.feed.members == nil {
		s.feed.members, _ = s.node.Members(ctx, s.feed.room) // on error, the next call retries
	}
	if s.shared != nil {
		type key struct{ members memo.SliceID[chat.Member] }
		return memo.Get(s.shared, key{memo.IDOf(s.feed.members)}, func() NameBook { return NameBook{}.With(s.feed.members) })
	}
	now := NameBook{}
	for i := range s.feed.Messages {
		m := &s.feed.Messages[i]
		now[m.SenderID] = chat.Person{Name: m.Sender, Tag: m.Tag}
	}
	return now.With(s.feed.members)
}

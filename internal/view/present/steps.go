package present

import (
	"context"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"tertulia/chat"
	"tertulia/internal/async/memo"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/cardview"
)

// In a hall, most viewers are in the same state: they show the same rows, follow the end of the room, and have
// read everything. One of them loads each change, and the others copy its new state, unless the change concerns
// their reader.

// maxSharedDocked is the most docked cards that sessions may have and still share a step.
const maxSharedDocked = 4

// stepKey identifies a change, and the state of the sessions that share the step for it.
type stepKey struct {
	change     memo.MapID
	rows       memo.SliceID[Row]
	docked     [maxSharedDocked]*cardview.View
	finalIndex uint64
	crowded    bool
}

// step is the state of a session after it has loaded a change. It holds nothing that is personal to that session's reader.
type step struct {
	snapshot       *Snapshot
	view           chat.View
	messages       []chat.Message // of the feed
	older, crowded bool           // of the feed
	read           mark
	reloaded       bool // the whole view was read again

	texts  []string        // of the new messages, folded
	people map[string]bool // ids of those who wrote a new message, or were answered in one
}

// handleChange loads a change, or copies the result from a session that has loaded it.
func (s *Session) handleChange(ctx context.Context, c chat.Changes) (err error) {
	from, named := c.Rooms[s.feed.room]
	if s.shared == nil || !named || c.All || ChangesAny(from) || !s.isPlain() {
		return s.refresh(ctx, c)
	}
	was := s.latest.Load()
	key := stepKey{change: memo.IDOfMap(c.Rooms), rows: memo.IDOf(was.Rows), finalIndex: was.OpenedRoomRef().FinalIndex, crowded: s.feed.crowded}
	copy(key.docked[:], was.Cards.Docked)
	var (
		led   bool
		posts []func()
	)
	next := memo.Get(s.shared, key, func() *step {
		// The other sessions wait for this function, so it must not wait for this session's reader.
		post := s.Post
		s.Post = func(f func()) { posts = append(posts, f) }
		led, err = true, s.refresh(ctx, c)
		s.Post = post
		return s.stepSince(ctx, was, from)
	})
	switch {
	case led:
		for _, f := range posts {
			s.Post(f)
		}
		return err
	case next == nil || s.isConcerned(next):
		return s.refresh(ctx, c)
	}
	return s.takeStep(ctx, next, c)
}

// isPlain reports whether the session has shared rows, is up to date, and its reader is watching the end of the room
// and has seen everything.
func (s *Session) isPlain() bool {
	snap := s.latest.Load()
	if snap == nil || !snap.Shared || snap.Skipped || snap.Newer || len(snap.Rows) == 0 || len(snap.Cards.Docked) > maxSharedDocked {
		return false
	}
	room := snap.OpenedRoomRef()
	return room.Unread == 0 && !room.Mentioned && s.Seen() && s.follows() && !s.due.All && !s.due.Node && s.due.Rooms == nil
}

// stepSince returns the step from the snapshot was to the session's state, or nil if other readers might not take the
// same one. from is the first position that has changed.
func (s *Session) stepSince(ctx context.Context, was *Snapshot, from string) *step {
	now := s.latest.Load()
	if !s.isPlain() || now.Jumps != was.Jumps || now.Room != was.Room || !sameCardsForAll(was, now, from) {
		return nil
	}
	next := &step{
		snapshot: now, view: s.view, messages: s.feed.Messages, older: s.feed.Older, crowded: s.feed.crowded,
		read: s.read.reported, reloaded: now.Looks != was.Looks, people: map[string]bool{},
	}
	sameMark := func(a, b chat.Reaction) bool { return a.Mine == b.Mine && a.Emoji == b.Emoji }
	for i := range now.Messages {
		m := &now.Messages[i]
		switch old := was.Message(m.ID); {
		case old != nil && slices.EqualFunc(old.Reactions, m.Reactions, sameMark):
		case old != nil, i == 0, len(m.Reactions) > 0, m.Deleted(): // if the first is new, more new ones may precede it
			return nil
		default:
			next.texts, next.people[m.SenderID] = append(next.texts, foldCase(m.Text)), true
			if m.ReplyTo != "" {
				answered, _ := s.feed.find(ctx, m.ReplyTo) // a missing message has no author to tell
				next.people[answered.SenderID] = true
			}
		}
	}
	return next
}

// sameCardsForAll reports whether the cards are unchanged between two snapshots, also for other readers. A move
// may show only to the person who made it, so every change must be explained by the messages.
func sameCardsForAll(was, now *Snapshot, from string) bool {
	if len(was.Cards.ByID)+len(now.Cards.ByID) == 0 {
		return true
	}
	for id, v := range now.Cards.ByID {
		if was.Cards.ByID[id] != v {
			return false
		}
	}
	finalized := was.OpenedRoomRef().FinalIndex
	for i, before := 0, finalized; i < len(now.Messages); i++ {
		if index := now.Messages[i].Index; index > before && index <= now.OpenedRoomRef().FinalIndex {
			finalized++
		}
	}
	return slices.Equal(was.Cards.Docked, now.Cards.Docked) && finalized == now.OpenedRoomRef().FinalIndex && (from == "" || !slices.Equal(was.Rows, now.Rows))
}

// isConcerned reports whether a step might look different to the session's reader.
func (s *Session) isConcerned(next *step) bool {
	name, names := s.view.Username, next.snapshot.Names
	folded := foldCase(name)
	return next.people[s.person] || names[s.person].Name != name || s.isNamedIn(next.snapshot.Rows) ||
		slices.ContainsFunc(next.texts, func(text string) bool {
			return strings.Contains(text, folded) && markup.Mentioned(text, name, names.All)
		})
}

// takeStep does what [Session.refresh] would do for the change c, by copying the state of another session.
func (s *Session) takeStep(ctx context.Context, next *step, c chat.Changes) error {
	other, f, name := next.snapshot, &s.feed, s.view.Username
	if next.read.beyond(s.read.reported) {
		if s.node.MarkRead(ctx, f.room, next.read.position) != nil {
			return s.refresh(ctx, c)
		}
		s.read.reported, s.read.upTo = next.read, max(s.read.upTo, next.read.arrival)
	}
	s.view = next.view
	s.view.Username = name
	f.Messages, f.Older, f.crowded, f.members = next.messages, next.older, next.crowded, other.Members
	s.cards.Changed(c)
	if next.reloaded {
		s.viewReloads++
	}
	if c.Rooms[f.room] != "" {
		s.roomChanges++
	}
	if n := s.notifier.rooms[f.room]; n != nil {
		n.arrival = max(n.arrival, next.read.arrival)
	}
	snap := *s.latest.Load()
	snap.View, snap.Looks, snap.RoomChanges = s.visibleView(), s.viewReloads, s.roomChanges
	snap.Rows, snap.Messages, snap.Older, snap.Before, snap.Names, snap.Members = other.Rows, other.Messages, other.Older, other.Before, other.Names, other.Members
	s.deliver(&snap)
	return nil
}

// visibleView returns the view for a snapshot. It lists the mentions that the reader has not seen, and omits that
// the reader is typing.
func (s *Session) visibleView() chat.View {
	v := s.mentions.addTo(s.view)
	isReader := func(p chat.Person) bool { return p.ID == s.person }
	if s.person != "" && slices.ContainsFunc(roomIn(v.Rooms, s.feed.room).Typing, isReader) {
		v.Rooms = slices.Clone(v.Rooms)
		room := roomIn(v.Rooms, s.feed.room)
		room.Typing = slices.DeleteFunc(slices.Clone(room.Typing), isReader)
	}
	return v
}

// foldCase returns text in the form in which [markup.Mentioned] searches it for a name.
func foldCase(text string) string { return strings.ToLower(norm.NFC.String(text)) }

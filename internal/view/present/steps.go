package present

import (
	"context"
	"slices"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"tertulia/chat"
	"tertulia/internal/async/memo"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/rowview"
)

// maxSharedDocked is the largest number of docked cards with which a session can share a step.
const maxSharedDocked = 4

// crossingTime is the age up to which a message may have crossed others on the network.
const crossingTime = 10 * time.Second

// assumedVisible returns how many of the last messages every screen is assumed to show when m arrives. Messages that cross
// are too common to ask every page for its rows.
func assumedVisible(m *chat.Message, now time.Time) int {
	if now.Sub(m.Time) < crossingTime {
		return 3
	}
	return 1
}

// A step is the result of loading one change, in a form that other sessions can copy.
//
// In a large room, most viewers are in the same state: they show the same rows, follow the end of the room, and have
// read everything. The first of them to handle a change loads it and records a step. The others copy the step, unless
// it concerns their reader. A step is immutable.
type step struct {
	snapshot       *Snapshot
	view           chat.View
	messages       []chat.Message // Feed.Messages
	older, crowded bool           // Feed.Older and Feed.crowded
	read           mark           // the read mark after the change
	reloaded       bool           // the whole view was read again

	texts  []string        // the texts of the new messages, converted by foldCase
	people map[string]bool // ids of the authors of the new messages, and of the messages that these reply to
}

// stepKey identifies a change and the state of a session before it. Sessions with equal keys can share a step.
type stepKey struct {
	change     memo.MapID
	rows       memo.SliceID[rowview.Row]
	docked     [maxSharedDocked]*cardview.View
	finalIndex uint64
	crowded    bool
}

// stepKeyOf returns the key for the change c in a session whose latest snapshot is was and whose feed is f.
func stepKeyOf(c chat.Changes, was *Snapshot, f *Feed) stepKey {
	key := stepKey{
		change:     memo.IDOfMap(c.Rooms),
		rows:       memo.IDOf(was.Rows),
		finalIndex: was.OpenedRoomRef().FinalIndex,
		crowded:    f.crowded,
	}
	copy(key.docked[:], was.Cards.Docked)
	return key
}

// newStep returns the step between two snapshots of a session, whose feed, view and read mark are given as of the
// snapshot now. from is the first changed position. It returns nil if the change may have another result for other readers.
func newStep(ctx context.Context, was, now *Snapshot, from string, f *Feed, view chat.View, read mark) *step {
	if now.Jumps != was.Jumps || now.Room != was.Room || !sameCardsForAll(was, now, from) {
		return nil
	}
	next := &step{
		snapshot: now,
		view:     view,
		messages: f.Messages,
		older:    f.Older,
		crowded:  f.crowded,
		read:     read,
		reloaded: now.Looks != was.Looks,
		people:   map[string]bool{},
	}
	arrival := time.Now()
	sameReaction := func(a, b chat.Reaction) bool { return a.Mine == b.Mine && a.Emoji == b.Emoji }
	for i := range now.Messages {
		m := &now.Messages[i]
		minVisible := assumedVisible(m, arrival)
		switch old := was.Message(m.ID); {
		case old != nil && slices.EqualFunc(old.Reactions, m.Reactions, sameReaction):
		case old != nil, len(m.Reactions) > 0, m.Deleted(): // another reader may be the one who reacted or deleted
			return nil
		case i == 0: // more new messages may precede the loaded range
			return nil
		case len(was.Messages) > minVisible && precedes(now, m, was.Messages[len(was.Messages)-minVisible].ID):
			return nil // a smaller screen may not show the new message
		default:
			next.texts, next.people[m.SenderID] = append(next.texts, foldCase(m.Text)), true
			if m.ReplyTo != "" {
				answered, _ := f.find(ctx, m.ReplyTo) // a reply to a missing message concerns nobody
				next.people[answered.SenderID] = true
			}
		}
	}
	return next
}

// precedes reports whether a snapshot has the message id after m.
func precedes(snap *Snapshot, m *chat.Message, id string) bool {
	other := snap.Message(id)
	return other != nil && m.Position < other.Position
}

// sameCardsForAll reports whether the cards are unchanged between two snapshots for every reader. A move on a card,
// such as a secret vote, may be visible only to its author. The function therefore also requires that the messages account
// for every entry that has become final, and that the rows differ if the node reported a changed position, from.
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
	if !slices.Equal(was.Cards.Docked, now.Cards.Docked) || finalized != now.OpenedRoomRef().FinalIndex {
		return false
	}
	return from == "" || !slices.Equal(was.Rows, now.Rows)
}

// concerns reports whether the step may look different to a reader, for example because a new message is theirs,
// replies to them or mentions them. That reader's session must load the change itself.
func (st *step) concerns(who identity) bool {
	names, folded := st.snapshot.Names, foldCase(who.name)
	if st.people[who.id] || !who.isListedIn(names) || who.isNamedIn(st.snapshot.Rows) {
		return true
	}
	return slices.ContainsFunc(st.texts, func(text string) bool {
		return strings.Contains(text, folded) && markup.Mentioned(text, who.name, names.All)
	})
}

// copyTo copies the loaded messages and their rows into another session's feed and next snapshot.
func (st *step) copyTo(f *Feed, snap *Snapshot) {
	from := st.snapshot
	f.Messages = st.messages
	f.Older = st.older
	f.crowded = st.crowded
	f.members = from.Members

	snap.Rows = from.Rows
	snap.Messages = from.Messages
	snap.Older = from.Older
	snap.Before = from.Before
	snap.Names = from.Names
	snap.Members = from.Members
	snap.Phones = from.Phones
}

// foldCase returns text in the form in which [markup.Mentioned] searches it for a name.
func foldCase(text string) string { return strings.ToLower(norm.NFC.String(text)) }

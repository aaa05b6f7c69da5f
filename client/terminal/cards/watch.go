package cards

import (
	"maps"
	"reflect"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/cardview"
)

const (
	maxKnown = 1000   // cached card states; on overflow, cards are shown in full again
	maxStale = 10_000 // cards that wait to be read
)

// Watch tracks the cards of one room for one user. It determines which cards must be fetched and what has
// changed in them. It is not safe for concurrent use.
type Watch struct {
	room  chat.Room
	name  func(id string) string
	known map[string]*cardState
	stale map[string]bool // may have changed since they were read
	open  bool            // all open cards have to be read

	closing map[string]bool // cards closed by the user, until the close is final
	touched map[string]bool // cards that the user created or made a move on
}

// cardState is the state of a card when it was last shown.
type cardState struct {
	line       jsonline.Card
	gist       gist
	numbers    numbers
	details    []string // see [details]
	late       bool     // the user was told that their vote was too late
	lateVoters int      // see chat.Card.LateVoters
	// read is set once the user has seen these minutes. Later signatures do not change the signed text.
	read bool
}

// News describes a change to a card.
type News struct {
	Line  jsonline.Card // for JSON output
	Words []string      // text output; empty for minor changes
	Late  bool          // it is now certain that the reader's vote does not count
	Until time.Time     // closing time of a new, open card; call Stale after it passes
}

// NewWatch returns a Watch for room. name maps a card's id to the reference used in commands.
func NewWatch(room chat.Room, name func(id string) string) *Watch {
	return &Watch{
		room:    room,
		name:    name,
		known:   map[string]*cardState{},
		stale:   map[string]bool{},
		closing: map[string]bool{},
		touched: map[string]bool{},
	}
}

// Attached records that a stream of the room has started, so that all open cards are fetched.
func (w *Watch) Attached() { w.open = true }

// Came marks the card that m affects, if any, to be fetched again.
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

// Sent records that the node accepted the user's draft d under the message id.
func (w *Watch) Sent(d *chat.Draft, id string) {
	switch {
	case d.Card != nil:
		note(w.touched, id)
	case d.Move != nil:
		note(w.touched, d.ReplyTo)
		if d.Move.Do == chat.DoClose || d.Move.Do == chat.DoVoid {
			note(w.closing, d.ReplyTo)
		}
	}
}

func note(set map[string]bool, id string) {
	if len(set) < maxStale {
		set[id] = true
	}
}

// Settle marks the cards that the user acted on to be fetched once more. It reports whether nothing is left
// to fetch and all of the user's closes are final.
func (w *Watch) Settle() bool {
	maps.Copy(w.stale, w.touched)
	clear(w.touched)
	return len(w.stale)+len(w.closing) == 0 && !w.open
}

// Next returns the query for the cards to fetch, if any. Pass its result to Take before calling Next again.
func (w *Watch) Next() (q chat.CardQuery, ok bool) {
	q = chat.CardQuery{Room: w.room.ID, Open: w.open, Roll: w.open}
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

// Take records the cards fetched for q and returns their changes.
func (w *Watch) Take(q chat.CardQuery, cards []chat.Card) (all []News) {
	for _, id := range q.IDs {
		if !slices.ContainsFunc(cards, func(c chat.Card) bool { return c.ID == id && c.State != chat.Final }) {
			delete(w.closing, id)
		}
	}
	for i := range cards {
		c := &cards[i]
		k, line := w.of(c), jsonline.CardOf(c, w.room.Name)
		if reflect.DeepEqual(k.line, line) && c.LateVoters <= k.lateVoters {
			continue
		}
		n := News{
			Line:  line,
			Words: w.words(c, k, slices.Contains(q.IDs, c.ID)),
			Late:  c.Late && c.State == chat.Final && !k.late,
		}
		if n.Late && cardview.VotesForOthers(c) {
			n.Words = append(n.Words, "  "+phrase.CardLateBallots)
			n.Words = append(n.Words, k.details...)
		}
		if k.line.ID == "" && !c.Closed {
			n.Until = c.Until
		}
		resultChanged := k.line.Verdict != line.Verdict || k.line.State != line.State
		if c.Draft != "" && (k.line.ID == "" || resultChanged) {
			w.staleAgendas()
		}
		k.line, k.late = line, k.late || n.Late
		k.lateVoters = c.LateVoters
		all = append(all, n)
	}
	return all
}

// staleAgendas marks the open agendas to be fetched again, because they show the votes on their drafts.
func (w *Watch) staleAgendas() {
	for id, k := range w.known {
		if k.line.Event == string(chat.CardAgenda) && !k.line.Closed {
			note(w.stale, id)
		}
	}
}

// of returns the cached state of c, creating it if needed, and numbers any new items.
func (w *Watch) of(c *chat.Card) *cardState {
	k := w.known[c.ID]
	if k == nil {
		if len(w.known) >= maxKnown {
			clear(w.known)
		}
		k = new(cardState)
		w.known[c.ID] = k
	}
	k.numbers.add(c)
	return k
}

// words formats a card in full the first time, and only its changes afterwards. live means that the card was
// fetched by id after an event, not as one of all open cards.
func (w *Watch) words(c *chat.Card, k *cardState, live bool) []string {
	v := viewOf(c, c.Chair) // the chair sees the effect of each edit
	if v == nil {
		return nil // unknown card type; its message has a text fallback
	}
	if c.Author.Blocked { // the user sees such a card only on request
		return nil
	}
	was, shown := k.gist, k.details
	k.details = details(c, v, k.numbers)
	k.gist = gistOf(c, v)
	if c.Late {
		v.Warning = "" // reported through News.Late
	}
	if was.items != nil {
		newlyAbandoned := c.Abandoned && !k.line.Abandoned && c.Type != chat.CardMinutes
		awaitsSame := slices.Equal(c.AwaitedMailboxes, k.line.AwaitedMailboxes) &&
			slices.Equal(c.AwaitedMembers, k.line.AwaitedMembers)
		overdueChanged := c.Overdue && (!k.line.Overdue || !awaitsSame)
		hasNewLateVotes := c.LateVoters > k.lateVoters && !c.Late && k.line.Closed
		if newlyAbandoned || overdueChanged || hasNewLateVotes {
			return append([]string{head(c, v, w.name(c.ID))}, notes(v)...)
		}
		changed, worth := k.gist.news(was, v)
		lines := items(changed, k.numbers)
		if c.Verdict == chat.Voided || c.Type == chat.CardRoll || c.Type == chat.CardAgenda {
			lines = nil
		}
		for _, line := range k.details {
			if !slices.Contains(shown, line) && !slices.Contains(lines, line) && !c.Closed {
				lines = append(lines, line)
			}
		}
		unchanged := !worth && slices.Equal(shown, k.details)
		onlyForChair := c.Type == chat.CardRoll && k.gist.verdict == was.verdict
		if unchanged || onlyForChair && !c.Chair {
			return nil
		}
		return append([]string{head(c, v, w.name(c.ID))}, lines...)
	}
	if !live && !v.Docked {
		return nil
	}
	if live && !c.Closed && itemsRepeatMessage(c) {
		v.Items = nil // the card's message has just listed them
	}
	return w.full(c, v)
}

// itemsRepeatMessage reports whether the items of an open card would tell the user no more than its message does.
func itemsRepeatMessage(c *chat.Card) bool {
	if c.Type == chat.CardRoll {
		return !c.Chair || !c.Roll.Weighted
	}
	return c.Type == chat.CardPoll && c.Voted == 0
}

func (w *Watch) full(c *chat.Card, v *cardview.View) []string {
	lines := []string{head(c, v, w.name(c.ID))}
	if v == nil {
		return lines
	}
	lines = append(lines, body(c, v, w.of(c).numbers)...)
	abandoned := c.Abandoned && c.Type != chat.CardMinutes
	onlyWatches := c.Barred && !c.Chair && !c.IsEntered()
	takesMoves := !c.Closed && !c.Overdue && !abandoned
	if takesMoves && !onlyWatches {
		lines = append(lines, "  "+how(c))
	}
	return lines
}

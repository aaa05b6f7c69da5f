package view

import (
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/meeting/card"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/cardview"
)

const (
	wallLines   = 4           // items of a list shown on the projector
	chosenLines = 12          // items of a list that the chair has put on the projector
	mainLines   = 20          // items of a roll or an agenda
	resultTime  = time.Minute // how long a new result takes precedence over open polls
	endedTime   = time.Hour   // how long the projector says that the meeting has ended
)

// Wall is the content of the projector screen.
type Wall struct {
	Room string `json:"room"`
	// The current item of the agenda.
	Topic string `json:"topic,omitempty"`
	// The URL at which phones can join, if there is one.
	Address string           `json:"address,omitempty"`
	QR      []string         `json:"qr,omitempty"`
	Poll    *cardview.View   `json:"poll,omitempty"` // the main card: usually a vote
	Lists   []*cardview.View `json:"lists,omitempty"`
	// The meeting has not begun.
	Early bool `json:"early,omitempty"`
}

// Results tracks which poll has just closed, and whether the meeting has ended. For a poll, it uses the time at which it
// first sees the close, because the clock of the closing node may be off by more than resultTime.
type Results struct {
	Until time.Time // when the current result expires; zero if there is none

	closed map[string]bool // state of each poll at the last check; nil before the first
	id     string
	topic  string    // the current item of the agenda at the last check
	ended  time.Time // when the notice that the meeting has ended expires; zero if there is none
}

// Expires returns when the projector changes even if no card does, or the zero time.
func (rs *Results) Expires() time.Time {
	if rs.Until.IsZero() {
		return rs.ended
	}
	return rs.Until
}

// fresh returns the poll that closed within the last resultTime. It returns nil if there is none, or if
// another poll has opened since.
func (rs *Results) fresh(cards []chat.Card, now time.Time) *chat.Card {
	was := rs.closed
	rs.closed = map[string]bool{}
	// An unofficial poll must not displace the fresh result of an administrator's poll.
	isOfficialResult := func(c chat.Card) bool { return c.ID == rs.id && !c.Unofficial }
	guarded := now.Before(rs.Until) && slices.ContainsFunc(cards, isOfficialResult)
	for i := range cards {
		c := &cards[i]
		if !c.Type.IsVote() {
			continue
		}
		rs.closed[c.ID] = c.Closed
		if guarded && c.Unofficial {
			continue
		}
		if closed, seen := was[c.ID]; c.Closed && !closed && was != nil {
			rs.id, rs.Until = c.ID, now.Add(resultTime)
		} else if !c.Closed && !seen {
			rs.id = ""
		}
	}
	isResult := func(c chat.Card) bool { return c.ID == rs.id && c.Closed }
	if i := slices.IndexFunc(cards, isResult); i >= 0 && now.Before(rs.Until) {
		return &cards[i]
	}
	rs.id, rs.Until = "", time.Time{}
	return nil
}

// SetCards selects what to project from cards, which are sorted oldest first. It picks the newest open card
// of each type, or the last closed poll if no poll is open. A fresh result takes precedence over an open
// poll, but not over an open motion or election. Decisions that no administrator opened appear only in a summary list. The choice of the agenda's chair
// takes precedence over all that.
func (w *Wall) SetCards(cards []chat.Card, results *Results, r cardview.Reader) {
	cards, farewell := results.afterMeeting(cards, r)
	agenda := agendaOf(cards)
	results.follow(agenda)
	others := othersOf(cards, r)
	cards = slices.DeleteFunc(slices.Clone(cards), func(c chat.Card) bool { return isOther(&c) })
	chosen := map[chat.CardType]*chat.Card{}
	for i := range cards {
		c := &cards[i]
		slot := c.Type
		if slot.IsVote() {
			slot = chat.CardPoll
		}
		if replaces(c, chosen[slot]) {
			chosen[slot] = c
		}
	}
	if result := results.fresh(cards, r.Now); result != nil {
		poll := chosen[chat.CardPoll]
		interrupts := !poll.Closed && poll.Tally == nil && !yields(result, poll)
		outranks := poll.Unofficial && !result.Unofficial
		if interrupts || outranks {
			chosen[chat.CardPoll] = result
		}
	}
	w.Poll, w.Lists = onWall(chosen[chat.CardPoll], r, mainLines), nil
	lists := cardview.Lists()
	slices.SortStableFunc(lists, func(a, b *cardview.List) int { return a.Wall - b.Wall })
	for _, l := range lists {
		if v := onWall(chosen[l.Type], r, wallLines); v != nil {
			w.Lists = append(w.Lists, v)
		}
	}
	w.Topic, w.Early = "", false
	if agenda != nil {
		w.follow(agenda, cards, chosen[chat.CardPoll], results.id, r)
	} else if w.Poll == nil && len(w.Lists) == 0 {
		w.Poll = farewell
	}
	if others != nil {
		w.Lists = append(w.Lists, others)
	}
}

// replaces reports whether c takes the place of an older card on the projector. older is nil if the place is free.
func replaces(c, older *chat.Card) bool {
	if !c.Closed {
		return !yields(c, older)
	}
	if !c.Type.IsVote() {
		return false
	}
	return older == nil || older.Abandoned || closedLater(c, older)
}

// yields reports whether other, which may be nil, takes precedence over c on the projector. Anyone can open a
// card, so an unofficial card does not replace an administrator's open card unless that card is abandoned.
func yields(c, other *chat.Card) bool {
	if !c.Unofficial || other == nil {
		return false
	}
	return !other.Unofficial && !other.Closed && !other.Abandoned
}

// isOther reports whether c is a decision or an election that no administrator opened.
func isOther(c *chat.Card) bool { return (c.Majority != "" || c.Tally != nil) && c.Unofficial }

// othersOf lists the newest decisions that no administrator opened, by author and title, or returns nil if there are
// none. The list has no verdicts, because the author also chose who may vote.
func othersOf(cards []chat.Card, r cardview.Reader) *cardview.View {
	v := &cardview.View{
		ID:    "others",
		Type:  "others",
		Kind:  r.Lang.Tr(phrase.CardOthersKind),
		Title: r.Lang.Tr(phrase.CardOthers),
	}
	for _, c := range slices.Backward(cards) {
		if isOther(&c) && len(v.Items) < wallLines {
			v.Items = append(v.Items, cardview.Item{
				ID:   c.ID,
				Text: markup.VisibleLine(c.Author.Called() + ": " + c.Title),
			})
		}
	}
	if v.Items == nil {
		return nil
	}
	return v
}

// closedLater reports whether the closed card c was closed after the card older. A close that is not final
// has no index yet, and counts as the latest.
func closedLater(c, older *chat.Card) bool {
	hasLaterIndex := older.Index > 0 && c.Index > older.Index
	return older.Closed && (c.Index == 0 || hasLaterIndex)
}

// onWall returns the projector's view of c, with at most lines items and without voter names or controls.
func onWall(c *chat.Card, r cardview.Reader, lines int) *cardview.View {
	if c == nil {
		return nil
	}
	bare := *c
	bare.Missing, bare.Items = nil, admitted(c.Items)
	bare.Text = cardview.Excerpt(strings.Join(strings.Fields(c.Text), " ")) // leaves room for the counts
	for i := range bare.Items {
		bare.Items[i].People, bare.Items[i].Chosen = nil, false
		bare.Items[i].Note = ""
		bare.Items[i].Mover, bare.Items[i].Seconder = "", ""
		if bare.Items[i].Parent != "" {
			bare.Items[i].Text, _ = card.SplitMotion(bare.Items[i].Text)
		}
	}
	if c.Tally != nil {
		tally := *c.Tally
		tally.Mover, tally.Seconder = "", ""
		bare.Tally = &tally
	}
	v := cardview.WithAllNames(&bare, r)
	if v == nil {
		return nil
	}
	switch {
	case c.Type.IsVote():
		lines = len(v.Items) // no option is left out
	case c.Type == chat.CardRoll && len(v.Items) > lines:
		v.Items = nil
	case c.Type == chat.CardAgenda:
		v.Status = ""
		if len(v.Items) > lines { // the header names the current item, and a long agenda begins with it
			v.Items = v.Items[max(slices.IndexFunc(v.Items, func(i cardview.Item) bool { return i.Strong }), 0):]
		}
	case c.Type != chat.CardRoll:
		v.Items = slices.DeleteFunc(v.Items, func(i cardview.Item) bool { return i.Faint })
	}
	v.Items = cutOff(v.Items, lines, r)
	if !c.Type.IsVote() {
		v.Notes = nil
	}
	v.Notes = mainNotes(v.Notes, max(v.MainNotes, 1), c, r)
	v.MainNotes = 0 // nobody can unfold a projector
	if c.Unofficial {
		v.Kind += " · " + markup.VisibleLine(c.Author.Called())
	}
	return v
}

// mainNotes returns the first main notes of c, and the note that the quorum is not met. More small print would crowd the result.
func mainNotes(notes []string, main int, c *chat.Card, r cardview.Reader) []string {
	kept := notes[:min(len(notes), main)]
	if c.Roll == nil {
		return kept
	}
	missed := r.Lang.Tr(phrase.QuorumMissed, locale.Args{"Count": cardview.QuorumText(r.Lang, c.Roll)})
	if i := slices.IndexFunc(notes, func(note string) bool { return strings.Contains(note, missed) }); i >= main {
		return append(kept, notes[i])
	}
	return kept
}

// cutOff returns at most lines of items, followed by the number of those that are left out.
func cutOff(items []cardview.Item, lines int, r cardview.Reader) []cardview.Item {
	if len(items) <= lines {
		return items
	}
	rest := r.Lang.Tr(phrase.ProjectorMore, locale.Args{"Count": r.Lang.Number(uint64(len(items) - lines))})
	return append(items[:lines], cardview.Item{ID: "more", Text: rest, Faint: true})
}

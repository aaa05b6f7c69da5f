package view

import (
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/meeting/card"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/cardview"
)

// This file makes the projector follow the agenda.

// agendaOf returns the agenda that the room uses, or nil.
func agendaOf(cards []chat.Card) *chat.Card {
	for i := len(cards) - 1; i >= 0; i-- {
		if c := &cards[i]; c.Type == chat.CardAgenda && !c.Unofficial && !c.Closed {
			return c
		}
	}
	return nil
}

// chairsChoice returns the id of what the chair has put on the projector, and whether that is a point of the agenda. A draft
// gives way to its vote, unless the vote was voided or missed the quorum.
func chairsChoice(agenda *chat.Card) (id string, isPoint bool) {
	for i := range agenda.Items {
		switch point := &agenda.Items[i]; {
		case point.ID != agenda.Shown:
		case point.Card != "" && point.Verdict != chat.Voided && point.Verdict != chat.NoQuorum:
			return point.Card, false
		default:
			return point.ID, true
		}
	}
	return agenda.Shown, false
}

// MissingCard returns the id of the card that the chair has put on the projector if cards lack it, and "" otherwise.
func MissingCard(cards []chat.Card) string {
	if agenda := agendaOf(cards); agenda != nil {
		id, isPoint := chairsChoice(agenda)
		if !isPoint && !slices.ContainsFunc(cards, func(c chat.Card) bool { return c.ID == id }) {
			return id
		}
	}
	return ""
}

// follow ends the precedence of a fresh result when the chair begins another item. agenda may be nil.
func (rs *Results) follow(agenda *chat.Card) {
	if topic := currentOf(agenda); topic != rs.topic {
		rs.topic, rs.id = topic, ""
	}
}

// currentOf returns the id of the current item of agenda, which may be nil, or "".
func currentOf(agenda *chat.Card) string {
	if agenda != nil {
		if i := slices.IndexFunc(agenda.Items, func(p chat.CardItem) bool { return p.Now }); i >= 0 {
			return agenda.Items[i].ID
		}
	}
	return ""
}

// afterMeeting checks whether the newest official agenda was begun, and closed within endedTime. If so, it returns only the open votes
// and the cards opened since, with a notice that the meeting has ended. Otherwise it returns all cards and nil.
func (rs *Results) afterMeeting(cards []chat.Card, r cardview.Reader) ([]chat.Card, *cardview.View) {
	var agenda chat.Card
	for i := range cards {
		if cards[i].Type == chat.CardAgenda && !cards[i].Unofficial {
			agenda = cards[i]
		}
	}
	until := agenda.ClosedAt.Add(endedTime)
	if !agenda.Closed || !card.HasBegun(&agenda) || !r.Now.Before(until) {
		if !rs.ended.IsZero() {
			rs.closed = nil // the results that were hidden must not count as fresh
		}
		rs.ended = time.Time{}
		return cards, nil
	}
	rs.ended = until
	stale := func(c chat.Card) bool { return !c.Time.After(agenda.ClosedAt) && (c.Closed || !c.Type.IsVote()) }
	return slices.DeleteFunc(slices.Clone(cards), stale), &cardview.View{
		ID:    "ended",
		Type:  "ended",
		Title: r.Lang.Tr(phrase.ProjectorEnded),
	}
}

// follow adds the current item of the agenda, and shows what its chair has chosen. Without such a choice, the projector
// chooses by itself, and the agenda fills an empty screen. vote is the card of w.Poll, and fresh the id of a fresh result.
func (w *Wall) follow(agenda *chat.Card, cards []chat.Card, vote *chat.Card, fresh string, r cardview.Reader) {
	outline := onWall(agenda, r, mainLines)
	w.Topic = outline.Current
	id, isPoint := chairsChoice(agenda)
	at := slices.IndexFunc(cards, func(c chat.Card) bool { return c.ID == id })
	switch {
	case isPoint:
		w.Poll = pointOnWall(agenda, id, r)
	case at >= 0 && cardview.TypeSpecs[cards[at].Type].List != nil:
		rest := slices.DeleteFunc(w.Lists, func(v *cardview.View) bool { return v.Type == cards[at].Type })
		w.Poll, w.Lists = nil, slices.Insert(rest, 0, onWall(&cards[at], r, chosenLines))
	case at >= 0:
		w.Poll = onWall(&cards[at], r, mainLines)
	case vote == nil || vote.Unofficial || isOldResult(vote, fresh):
		w.showDebate(agenda, vote, fresh, r)
	}
	showsOpenVote := w.Poll != nil && w.Poll.Type.IsVote() && !w.Poll.Closed
	w.Early = w.Topic == "" && !showsOpenVote
	if w.Poll == nil && len(w.Lists) == 0 {
		w.Poll = outline
	}
}

// isOldResult reports whether vote is closed and no longer takes precedence on the projector. fresh is the id
// of the recently closed vote that still does, if any.
func isOldResult(vote *chat.Card, fresh string) bool {
	return vote.Closed && vote.ID != fresh
}

// showDebate removes the result of an earlier item, and shows the current item's first draft that has no vote. The outcome
// of the item's last vote then stays beside the draft.
func (w *Wall) showDebate(agenda, vote *chat.Card, fresh string, r cardview.Reader) {
	showsOtherItem := w.Poll != nil && w.Topic != "" && w.Poll.Topic != w.Topic
	if showsOtherItem && isOldResult(vote, fresh) {
		w.Poll = nil
	}
	item := currentOf(agenda)
	at := slices.IndexFunc(agenda.Items, func(p chat.CardItem) bool {
		inCurrentItem := item != "" && p.Parent == item
		return inCurrentItem && p.Card == "" && !p.Proposed
	})
	if at < 0 {
		return
	}
	if last := w.Poll; last != nil && last.Verdict != "" {
		last.Text = ""
		last.Items, last.Notes = nil, nil
		w.Lists = append(w.Lists, last)
	} else if last != nil && !last.Closed { // a member's poll
		w.Lists = append(w.Lists, last)
	}
	w.Poll = pointOnWall(agenda, agenda.Items[at].ID, r)
}

// admitted returns a copy of items without the proposals, which anybody can write.
func admitted(items []chat.CardItem) []chat.CardItem {
	return slices.DeleteFunc(slices.Clone(items), func(p chat.CardItem) bool { return p.Proposed })
}

// pointOnWall returns the projector's view of a point of the agenda, with its candidates or the wording of its amendments.
// It returns nil for a proposal.
func pointOnWall(agenda *chat.Card, id string, r cardview.Reader) *cardview.View {
	bare := *agenda
	bare.Items = admitted(agenda.Items)
	v := cardview.OfPoint(&bare, id, r)
	if v == nil {
		return nil
	}
	v.Text, v.Items = compact(v.Text), cutOff(v.Items, chosenLines, r)
	for _, p := range bare.Items {
		_, wording := card.SplitMotion(p.Text)
		if p.ID == id && p.Point == chat.PointElection {
			v.Text, v.Items = "", nil
			for _, name := range card.CandidatesIn(wording) {
				v.Items = append(v.Items, cardview.Item{ID: name, Text: markup.VisibleLine(name)})
			}
			continue
		}
		i := slices.IndexFunc(v.Items, func(item cardview.Item) bool { return item.ID == p.ID })
		if i >= 0 && p.Point == chat.PointAmendment {
			v.Items[i].Heading = r.Lang.Tr(phrase.CardAmendment)
			if p.Verdict != "" {
				v.Items[i].Heading = v.Items[i].Detail // also says how the vote went
			}
			if wording != "" {
				v.Items[i].Text += ": " + cardview.Excerpt(markup.VisibleLine(wording))
			}
		}
	}
	return v
}

// compact removes the blank lines of a wording, and all line breaks if the lines would not fit on the screen.
func compact(wording string) string {
	lines := strings.FieldsFunc(wording, func(c rune) bool { return c == '\n' })
	if len(lines) > mainLines {
		return strings.Join(lines, " ")
	}
	return strings.Join(lines, "\n")
}

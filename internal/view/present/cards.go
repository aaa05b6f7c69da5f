package present

import (
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/cardview"
)

// readCards returns the cards of the open room, and tells the reader of a vote that has come too late.
func (s *Session) readCards(ctx context.Context, room *chat.Room) cardview.Shown {
	node, ok := s.node.(cardview.Node)
	if !ok || room.ID == "" {
		return cardview.Shown{}
	}
	reader := cardview.Reader{Lang: s.language(), Now: s.Now(), Plays: MayWrite(room)}
	shown, late, err := s.cards.Read(ctx, node, room.ID, s.feed.Messages, reader)
	if code := chat.CodeOf(err); code != chat.CodeLater && code != chat.CodeUnreachable { // an earlier version has no cards
		s.report(ctx, err)
	}
	for _, id := range late {
		if v := shown.ByID[id]; v != nil {
			s.refuse(chat.Draft{Room: room.ID, Kind: chat.KindMove, ReplyTo: id}, lateVote(v))
		}
	}
	var previous cardview.Shown
	if snap := s.latest.Load(); snap != nil {
		previous = snap.Cards
	}
	shown.ByID = s.cards.NameAwayVoters(s.feed.members, previous.ByID, reader)
	if node, ok := s.node.(informer); ok {
		shown.ByID = s.votes.mark(ctx, node, room, shown.ByID, s.language().Tr(phrase.MeetUnsent))
	}
	shown.Docked = slices.Clone(shown.Docked)
	for i, v := range shown.Docked {
		shown.Docked[i] = shown.ByID[v.ID]
	}
	slices.SortStableFunc(shown.Docked, func(a, b *cardview.View) int { return urgency(b) - urgency(a) })
	return shown
}

// urgency orders the open cards: a vote, then a list on which somebody speaks or waits, then the others. Within
// each, a card that waits for the reader comes first.
func urgency(v *cardview.View) (rank int) {
	switch {
	case v.Closed:
	case v.Type == chat.CardPoll:
		rank = 4
	case len(v.Items) > 0 && v.Items[0].Mark == "": // people in a queue
		rank = 2
	}
	if v.Due {
		rank++
	}
	return rank
}

package present

import (
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/roomtext"
)

// readCards returns the card views of the open room. It reports votes that came too late through OnRefused.
func (s *Session) readCards(ctx context.Context, room *chat.Room) cardview.Shown {
	node, ok := s.node.(cardview.Node)
	if !ok || room.ID == "" {
		return cardview.Shown{}
	}
	guest := chat.GuestOf(ctx)
	reader := cardview.Reader{
		Lang:  s.language(),
		Now:   s.Now(),
		Plays: roomtext.MayWrite(room),
		Owner: guest == nil || guest.Owner && guest.Kind != chat.GrantPhone,
	}
	shown, late, err := s.cards.Read(ctx, node, room.ID, s.feed.Messages, reader)
	if code := chat.CodeOf(err); code != chat.CodeLater && code != chat.CodeUnreachable { // older nodes do not support cards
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
	warning := phrase.MeetUnsent
	if isRemoved(room) {
		warning = phrase.MeetStranded
	}
	if room.UndeliveredChange || isRemoved(room) {
		s.votes.resume(room.ID, s.cards.OwnVotes)
	}
	if node, ok := s.node.(informer); ok {
		shown.ByID = s.votes.mark(ctx, node, room, shown.ByID, s.language().Tr(warning))
	}
	shown.Docked = slices.Clone(shown.Docked)
	for i, v := range shown.Docked {
		shown.Docked[i] = shown.ByID[v.ID]
	}
	slices.SortStableFunc(shown.Docked, func(a, b *cardview.View) int { return urgency(b) - urgency(a) })
	return shown
}

// urgency ranks docked cards: votes highest, then speaker lists that are not empty, then the rest. Within
// each group, cards that need the reader's action rank higher.
func urgency(v *cardview.View) (rank int) {
	switch {
	case v.Closed:
	case v.Type == chat.CardAgenda: // its current item has a line of its own
		rank = -1
	case v.Type.IsVote():
		rank = 4
	case len(v.Items) > 0 && v.Items[0].Mark == "": // a list of speakers
		rank = 2
	}
	if v.Due {
		rank++
	}
	return rank
}

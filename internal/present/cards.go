package present

import (
	"context"

	"tertulia/chat"
	"tertulia/internal/card"
	"tertulia/internal/cardview"
)

// readCards returns the cards of the open room, and tells the reader of a vote that has come too late.
func (s *Session) readCards(ctx context.Context, room *chat.Room) cardview.Shown {
	node, ok := s.node.(cardview.Node)
	if !ok || room.ID == "" {
		return cardview.Shown{}
	}
	shown, late, err := s.cards.Read(ctx, node, room.ID, s.feed.Messages, cardview.Reader{Lang: s.language(), Now: s.Now(), Plays: MayWrite(room)})
	if code := chat.CodeOf(err); code != chat.CodeLater && code != chat.CodeUnreachable { // an earlier version has no cards
		s.report(ctx, err)
	}
	for _, id := range late {
		s.refuse(chat.Draft{Room: room.ID, Kind: chat.KindMove, ReplyTo: id}, card.ErrLate)
	}
	return shown
}

package minutes

import (
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
	"tertulia/internal/meeting/minutes"
	"tertulia/ordering"
	"tertulia/storage"
)

// maxWriters limits card.Terms.Writers, so that the opening fits into one move beside a full roll. Minutes name further
// writers by their keys.
const maxWriters = 100

// settleTerms chooses the agenda and the format version of new minutes. It chooses version 2 if that loses nothing,
// because earlier releases cannot sign version 3.
func (c *Builder) settleTerms(ctx context.Context, o *card.Opening) error {
	rows, err := c.finals(ctx, o.Stretch.First, o.Stretch.Last)
	if err != nil {
		return err
	}
	t := &o.Terms
	if t.Agenda, err = c.agendaOf(ctx, rows, t.Agenda); err != nil {
		return err
	}
	opensNewCard := func(row storage.Row) bool {
		move := moveOf(&row)
		return move.Opens() != move.OpensIn(2)
	}
	if t.Conversation && t.Place+t.Chair+t.Secretary == "" && len(t.Roll)+len(t.Agenda) == 0 && !slices.ContainsFunc(rows, opensNewCard) {
		o.Stretch.Version, o.Terms = 2, card.Terms{}
	}
	return nil
}

// moveOf returns the move in a row, or the zero Move.
func moveOf(row *storage.Row) card.Move {
	if !row.Kind.IsMove(row.ClientID) || row.Line.ReplyTo == nil {
		return card.Move{}
	}
	return card.Decode(row.Line.Text)
}

// agendaOf returns the agenda that was used in rows, or nil. That is the last official agenda on which the chair began an
// item, even if it has been closed or replaced since. Otherwise it is the standing one, if one of its motions was opened.
func (c *Builder) agendaOf(ctx context.Context, rows []storage.Row, standing []card.AgendaItem) (used []card.AgendaItem, err error) {
	for i := len(rows) - 1; i >= 0; i-- {
		move := moveOf(&rows[i])
		if move.Opens() == chat.CardMotion && move.Card.Terms.Draft != "" &&
			slices.ContainsFunc(standing, func(item card.AgendaItem) bool { return item.Topic == move.Card.Terms.Topic }) {
			used = standing
		}
		if move.Do != chat.DoBegin {
			continue
		}
		items, err := c.agendaBegunBy(ctx, &rows[i])
		if err != nil && chat.CodeOf(err) != chat.CodeNotFound {
			return nil, err
		}
		if len(items) > 0 {
			used = items
			break
		}
	}
	var end int64
	for i := range rows {
		end = max(end, rows[i].WallMS)
	}
	for i := range used {
		if used[i].BeganMS > end {
			used[i].BeganMS = 0
		}
	}
	return used, nil
}

// agendaBegunBy returns the items of the card that a move is made on, if the card is an official agenda and its chair made
// the move.
func (c *Builder) agendaBegunBy(ctx context.Context, move *storage.Row) (items []card.AgendaItem, err error) {
	message, err := c.History.Row(ctx, c.Room, move.Line.ReplyTo.String())
	if err != nil {
		return nil, err
	}
	valid, err := c.Official(ctx, &message)
	if valid && move.ClientKey != message.ClientKey {
		valid, err = c.Admin(ctx, move)
	}
	if !valid || err != nil {
		return nil, err
	}
	var shown chat.Card
	err = c.Look(ctx, message.ID.String(), func(b *card.Board) error {
		shown, _ = b.Show(card.Reader{})
		return nil
	})
	for _, item := range shown.Items {
		if item.Number > 0 {
			items = append(items, card.AgendaItem{Topic: card.TopicOf(&item), BeganMS: max(item.Time.UnixMilli(), 0)})
		}
	}
	return items, err
}

// omitConversation removes the plaintext of all messages and edits. It returns the people who are then left without a name,
// with the name of their last message. Cards are unaffected, because their state depends only on their moves.
func (f *evidenceCollector) omitConversation() (writers []card.Voter) {
	names := map[ordering.PersonKey]string{}
	for i := range f.places {
		x := &f.places[i]
		if p, err := ordering.DecodePayload(x.Payload); err == nil && x.IsMessage() {
			if _, known := names[x.Entry.Client.Key]; !known {
				writers = append(writers, card.Voter{Key: x.Entry.Client.Key})
			}
			names[x.Entry.Client.Key] = p.Name
		}
		if x.IsMessage() || x.Is(ordering.LineEdited) {
			x.Payload = nil
		}
	}
	for _, x := range f.places {
		if x.Payload != nil {
			delete(names, x.Entry.Client.Key)
		}
	}
	for i := range writers {
		writers[i].Name = names[writers[i].Key]
	}
	writers = slices.DeleteFunc(writers, func(v card.Voter) bool { return v.Name == "" })
	return writers[:min(len(writers), maxWriters)]
}

// confirmsWriters reports whether each of the writers wrote a message under that name. A message without its plaintext
// confirms any name, because a later deletion must not invalidate the minutes. It must precede omitConversation.
func (f *evidenceCollector) confirmsWriters(writers []card.Voter) bool {
	wrote := map[card.Voter]bool{}
	for _, x := range f.places {
		if x.IsMessage() && !x.IsPostedResult(minutes.Version) {
			p, _ := ordering.DecodePayload(x.Payload)
			wrote[card.Voter{Key: x.Entry.Client.Key, Name: p.Name}] = true
		}
	}
	return !slices.ContainsFunc(writers, func(v card.Voter) bool { return !wrote[v] && !wrote[card.Voter{Key: v.Key}] })
}

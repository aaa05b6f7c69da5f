package minutes

import (
	"cmp"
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
	cards, err := c.officialCards(ctx, rows, o.Stretch.Last)
	if err != nil {
		return err
	}
	m, err := c.meetingIn(ctx, cards, o.Stretch.First, o.Stretch.Last)
	if err != nil {
		return err
	}
	if t.Agenda = nil; m != nil {
		m.record(t, rows)
		restoreAttendance(t, cards)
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

// record sets the agenda and the end of the meeting in t, as far as rows reach.
func (m *meeting) record(t *card.Terms, rows []storage.Row) {
	var end int64
	for i := range rows {
		end = max(end, rows[i].WallMS)
	}
	for _, item := range m.agenda.Items {
		if item.Number == 0 {
			continue
		}
		recorded := card.AgendaItem{Topic: card.TopicOf(&item), Note: item.Note}
		if began := item.Time.UnixMilli(); began > 0 && began <= end {
			recorded.BeganMS = began
		}
		t.Agenda = append(t.Agenda, recorded)
	}
	if m.end > 0 {
		t.EndedMS = max(m.agenda.ClosedAt.UnixMilli(), 0)
	}
}

// restoreAttendance takes the attendance from the last vote among cards that has one, if the roll has been reset since.
func restoreAttendance(t *card.Terms, cards []officialCard) {
	present := func(e card.Entry) bool { return e.Present }
	for i := len(cards) - 1; i >= 0 && !slices.ContainsFunc(t.Roll, present); i-- {
		vote := &cards[i].Terms
		if _, err := card.SummaryOf(vote.Roll, vote.Quorum); err == nil && cards[i].Type.IsVote() && slices.ContainsFunc(vote.Roll, present) {
			t.Roll, t.Quorum = vote.Roll, vote.Quorum
			for j := range t.Roll {
				t.Roll[j].Key = card.Key{}
			}
		}
	}
}

// checkSize returns an error that says what to shorten if the opening of minutes does not fit into one move.
func checkSize(o *card.Opening) error {
	move, _ := o.Move() // the caller of DrawUp reports other errors
	excess, notes := len(move.Encode())-ordering.MaxText, 0
	if excess <= 0 {
		return nil
	}
	for _, item := range o.Terms.Agenda {
		notes += len(item.Note)
	}
	err := chat.Errorf(chat.CodeInvalid, "The agenda, its notes and the roll are %d bytes too long for minutes.", excess)
	if notes < excess {
		return err.WithHint("Shorten the notes, the items of the agenda, and the names on the roll.")
	}
	longest := slices.MaxFunc(o.Terms.Agenda, func(a, b card.AgendaItem) int { return cmp.Compare(len(a.Note), len(b.Note)) })
	return err.WithHint("Shorten the notes. The longest is that of %q.", longest.Topic)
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

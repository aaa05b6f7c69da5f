package minutes

import (
	"cmp"
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/internal/meeting/card"
	"tertulia/internal/meeting/minutes"
	"tertulia/ordering"
	"tertulia/storage"
)

// maxWriters limits card.Terms.Writers, so that the opening fits into one move beside a full roll. Minutes name further
// writers by their keys.
const maxWriters = 100

// settleTerms records the agenda and the attendance of new minutes, because both may have been set before the range that the
// minutes cover. It also chooses the format version.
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
	roll, quorum, err := c.RollAt(ctx, attendanceIndex(rows, m, cards))
	if err != nil {
		return err
	}
	t.Roll, t.Quorum = roll, quorum
	if m != nil {
		m.record(t, rows)
		restoreAttendance(t, cards)
	}
	t.Roll = slices.Clone(t.Roll)
	for i := range t.Roll {
		t.Roll[i].Key = card.Key{} // attendance needs no keys
	}
	hasOutdatedEdit, err := c.hasOutdatedEdit(ctx, rows)
	if err != nil {
		return err
	}
	o.Stretch.Version = c.versionFor(t, rows, hasOutdatedEdit)
	if o.Stretch.Version == 2 {
		o.Terms = card.Terms{}
	}
	return nil
}

// versionFor returns the format version of minutes with the terms t. It chooses an older version if that loses nothing, or
// lets a member with an earlier release sign.
func (c *Builder) versionFor(t *card.Terms, rows []storage.Row, hasOutdatedEdit bool) int {
	knowsAllCards := func(version int) bool {
		return !slices.ContainsFunc(rows, func(row storage.Row) bool {
			move := moveOf(&row)
			return move.Opens() != move.OpensIn(version)
		})
	}
	hasTerms := !t.Conversation || t.Place+t.Chair+t.Secretary != "" || len(t.Roll)+len(t.Agenda) > 0
	// Earlier formats record an outcome as an ordinary message. Deleting its card would erase that message without
	// evidence, and so change the digest.
	hasOutcome := slices.ContainsFunc(rows, func(row storage.Row) bool {
		return clientid.Outcome.Marks(row.Kind, row.ClientID)
	})
	switch {
	case hasOutdatedEdit && t.Conversation:
		return minutes.Version
	case hasOutcome:
		return 5
	case !hasTerms && knowsAllCards(2):
		return 2
	case c.HasOlderMember && knowsAllCards(3):
		return 3
	}
	return 5
}

// attendanceIndex returns the final index at which the roll has the attendance of the meeting in rows, so that later changes
// of the roll do not affect the minutes. m is nil if no agenda was used.
func attendanceIndex(rows []storage.Row, m *meeting, cards []officialCard) uint64 {
	if m != nil && m.end > 0 {
		return m.end
	}
	var lastVote *storage.Row
	for i := range cards {
		if cards[i].Type.IsVote() && len(cards[i].Terms.Roll) > 0 {
			lastVote = &cards[i].message
		}
	}
	var last int // the position in rows of the meeting's last line, or -1 for the end of rows
	switch {
	case m != nil: // the chair has not ended the meeting, so it lasts until a long pause
		isLater := func(row storage.Row) bool {
			return row.Index > m.last && row.WallMS > m.lastMS+maxPause.Milliseconds()
		}
		last = max(slices.IndexFunc(rows, isLater)-1, -1)
	case lastVote != nil:
		last = slices.IndexFunc(rows, func(row storage.Row) bool {
			return isClose(&row) && *row.Line.ReplyTo == lastVote.ID
		})
	default:
		last = -1
	}
	if last < 0 {
		last = len(rows) - 1
	}
	return rows[last].Index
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
		_, err := card.SummaryOf(vote.Roll, vote.Quorum)
		isValidVote := err == nil && cards[i].Type.IsVote()
		if isValidVote && slices.ContainsFunc(vote.Roll, present) {
			t.Roll, t.Quorum = vote.Roll, vote.Quorum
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
	err := chat.Errorf(chat.CodeInvalid,
		"The agenda, its notes and the voter roll exceed the size limit for minutes by %d bytes.",
		excess)
	if notes < excess {
		return err.WithHint("Shorten the notes, the agenda items, and the names on the voter roll.")
	}
	longest := slices.MaxFunc(o.Terms.Agenda, func(a, b card.AgendaItem) int {
		return cmp.Compare(len(a.Note), len(b.Note))
	})
	return err.WithHint("Shorten the notes. The longest note is on the item %q.", longest.Topic)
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
		if x.IsMessage() && !x.IsPostedResult(f.stretch.Version) {
			p, _ := ordering.DecodePayload(x.Payload)
			wrote[card.Voter{Key: x.Entry.Client.Key, Name: p.Name}] = true
		}
	}
	return !slices.ContainsFunc(writers, func(v card.Voter) bool { return !wrote[v] && !wrote[card.Voter{Key: v.Key}] })
}

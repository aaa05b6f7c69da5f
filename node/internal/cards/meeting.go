package cards

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
	"tertulia/node/internal/roomview"
)

// The rules of a card see only its own moves. This file connects the cards of a meeting: the node that opens a card copies
// what it needs from the room's roll and agenda into the opening.

// maxStandingLookup limits the rolls or agendas that are examined to find the newest official one.
const maxStandingLookup = 50

// standing returns the roll or the agenda that the room uses: the newest official one. It returns nil if there is none, or
// if that one is closed.
func (t *roomCards) standing(ctx context.Context, of chat.CardType) (*board, error) {
	b, err := t.newestOfficial(ctx, of)
	if b != nil && b.Close() != nil {
		b = nil
	}
	return b, err
}

// newestOfficial returns the newest official card of a type, open or closed, or nil.
func (t *roomCards) newestOfficial(ctx context.Context, of chat.CardType) (*board, error) {
	rows, err := t.store.MovesBeginning(ctx, t.room.ID, card.OpeningPrefix(of), maxStandingLookup)
	for _, row := range rows {
		if row.Line.ReplyTo == nil {
			continue
		}
		b, err := t.board(ctx, row.Line.ReplyTo.String())
		switch {
		case chat.CodeOf(err) == chat.CodeNotFound:
		case err != nil:
			return nil, err
		case b.Opening().Type == of && b.isOfficial(t.room):
			return b, nil
		}
	}
	return nil, err
}

// newestOfType returns the newest cards of a type, newest first.
func (t *roomCards) newestOfType(ctx context.Context, of chat.CardType) (list []*board, err error) {
	rows, err := t.store.MovesBeginning(ctx, t.room.ID, card.OpeningPrefix(of), maxStandingLookup)
	for _, row := range rows {
		if row.Line.ReplyTo == nil {
			continue
		}
		b, err := t.board(ctx, row.Line.ReplyTo.String())
		switch {
		case chat.CodeOf(err) == chat.CodeNotFound:
		case err != nil:
			return nil, err
		case b.Opening().Type == of && !slices.Contains(list, b):
			list = append(list, b)
		}
	}
	return list, err
}

// votesOn returns the official votes on the drafts of an agenda, oldest first.
func (t *roomCards) votesOn(ctx context.Context, agenda *chat.Card) (votes []chat.Card, err error) {
	frames, err := t.listed(ctx)
	for _, frame := range frames {
		o := frame.Opening()
		isVote := o.Type == chat.CardMotion || o.Type == chat.CardElection
		if !isVote || draftOn(agenda, o.Terms.Draft) == nil {
			continue
		}
		b, err := t.board(ctx, frame.message.ID.String())
		if chat.CodeOf(err) == chat.CodeNotFound { // the vote was deleted
			continue
		} else if err != nil {
			return nil, err
		}
		if c := b.show(t.room, card.Reader{}); !c.Unofficial {
			votes = append(votes, c)
		}
	}
	return votes, err
}

// addVotes sets the newest official vote, and its verdict, on each draft of an agenda.
func (t *roomCards) addVotes(ctx context.Context, agenda *chat.Card) error {
	votes, err := t.votesOn(ctx, agenda)
	setVotes(agenda, votes)
	return err
}

// setVotes does the work of addVotes. An amended motion gets the wording that was put to the vote. A run-off that has
// failed is passed over, because the round before it stands.
func setVotes(agenda *chat.Card, votes []chat.Card) {
	for i := range votes {
		c := &votes[i]
		draft := draftOn(agenda, c.Draft)
		hasResult := draft.Done && draft.Card != "" && draft.Verdict == ""
		hasValidRound := c.Type == chat.CardElection && hasResult
		if hasValidRound && hasFailed(c.Verdict) {
			continue
		}
		draft.Card = c.ID
		draft.Verdict = c.Verdict
		draft.Provisional = c.Closed && c.State != chat.Final
		draft.Done = c.Closed
		if c.Tally.Original != "" && !hasFailed(c.Verdict) {
			draft.Text = c.Title + "\n" + c.Text
		}
	}
}

func hasFailed(v chat.Verdict) bool { return v == chat.Voided || v == chat.NoQuorum }

// meeting is what a new card takes from the room's roll and agenda.
type meeting struct {
	hasRoll bool
	entries []card.Entry
	quorum  string
	agenda  chat.Card   // without items if the room has none
	votes   []chat.Card // on the drafts of the agenda
	// failed has the opening of each draft's newest vote, by the draft's id, if that vote is void or missed the quorum.
	failed map[string]*card.Opening
}

func (t *roomCards) meeting(ctx context.Context) (m meeting, err error) {
	roll, err := t.standing(ctx, chat.CardRoll)
	if err != nil {
		return m, err
	}
	if roll != nil {
		m.entries, m.quorum = roll.Roll()
		m.hasRoll, m.entries = true, withCurrentKeys(t.room.View(), m.entries)
	}
	agenda, err := t.standing(ctx, chat.CardAgenda)
	if agenda == nil {
		return m, err
	}
	m.agenda, _ = agenda.Show(card.Reader{})
	m.votes, err = t.votesOn(ctx, &m.agenda)
	if err != nil {
		return m, err
	}
	setVotes(&m.agenda, m.votes)
	m.failed = map[string]*card.Opening{}
	for _, draft := range m.agenda.Items {
		if !hasFailed(draft.Verdict) {
			continue
		}
		vote, err := t.board(ctx, draft.Card)
		if err != nil {
			return m, err
		}
		m.failed[draft.ID] = vote.Opening()
	}
	return m, nil
}

// topic returns the name of the agenda item that has the given point, or of the current item if point is "".
func (m *meeting) topic(point string) (topic string) {
	for i := range m.agenda.Items {
		item := &m.agenda.Items[i]
		if item.Parent == "" {
			topic = card.TopicOf(item)
		}
		if item.ID == point || point == "" && item.Now {
			return topic
		}
	}
	return ""
}

// typeOf returns the type of card that spec opens. A decision becomes a motion if it needs what only a motion has.
func (m *meeting) typeOf(spec *chat.CardSpec) chat.CardType {
	usesRoll := m.hasRoll && len(spec.Voters) == 0
	isCountedByPeople := len(spec.Tellers) > 0 || spec.ByHands
	hasMotionTerms := spec.Text != "" || spec.QuorumRule != "" || len(spec.Excluded) > 0
	formal := usesRoll || isCountedByPeople || hasMotionTerms
	if spec.Type == chat.CardPoll && spec.Majority != "" && formal {
		return chat.CardMotion
	}
	return spec.Type
}

// completeVote fills in the roll, the tellers and the draft of a motion or an election. voters are those whom spec names.
func (m *meeting) completeVote(
	o *card.Opening,
	spec *chat.CardSpec,
	v *roomview.View,
	by card.Voter,
	voters []card.Voter,
) (err error) {
	t := &o.Terms
	t.Tellers, err = peopleCalled(v, by, spec.Tellers)
	if err != nil {
		return err
	}
	switch {
	case len(voters) > 0:
		t.Roll = entriesOf(voters)
	case m.hasRoll:
		t.Roll, t.Quorum = m.entries, cmp.Or(t.Quorum, m.quorum)
	case len(t.Tellers) == 0 && !t.ByHands: // people who vote on paper or by hand need no device
		t.Roll = entriesOf(everybody(v, by))
	}
	if spec.Draft != "" {
		if err := m.takeDraft(o, spec.Draft); err != nil {
			return err
		}
	}
	if o.Type == chat.CardElection {
		t.Seats = cmp.Or(t.Seats, 1)
	} else {
		t.Majority = cmp.Or(t.Majority, chat.MajoritySimple)
	}
	if sum, err := card.SummaryOf(t.Roll, t.Quorum); err == nil && len(t.Roll) > 0 && sum.Quorum > sum.Total {
		return chat.Errorf(chat.CodeInvalid,
			"The quorum is %s, but the voter roll has only %s votes.", sum.Quorum, sum.Total)
	}
	return nil
}

// completeMinutes records the heading of minutes in their opening.
func completeMinutes(o *card.Opening, spec *chat.CardSpec) error {
	t := &o.Terms
	t.Place = strings.TrimSpace(spec.Place)
	t.Chair = strings.TrimSpace(spec.ChairName)
	t.Secretary = strings.TrimSpace(spec.Secretary)
	t.Conversation = spec.Conversation
	if size := max(len(t.Place), len(t.Chair), len(t.Secretary)); size > chat.MaxOptionText {
		return chat.Errorf(chat.CodeInvalid, "The text is %d bytes long; at most %d are allowed here.",
			size, chat.MaxOptionText).
			WithHint("Shorten the text.")
	}
	return nil
}

// withoutNumbers removes the numbers from agenda items that are numbered 1, 2, 3 and so on, because every screen numbers them.
func withoutNumbers(items []string) []string {
	bare := make([]string, len(items))
	for i, item := range items {
		number, text, _ := strings.Cut(item, " ")
		bare[i] = strings.TrimSpace(text)
		digits := strings.TrimRight(number, ".)")
		isNumbered := digits == strconv.Itoa(i+1) && digits != number // "1." or "1)", but not "1"
		if !isNumbered || bare[i] == "" {
			return items
		}
	}
	return bare
}

// checkFields refuses the settings of a meeting that a type of card would ignore.
func checkFields(spec *chat.CardSpec) error {
	isMotion := spec.Type == chat.CardMotion
	isElection := spec.Type == chat.CardElection
	isRoll := spec.Type == chat.CardRoll
	isFormalVote := isMotion || isElection
	isCountedByPeople := len(spec.Tellers) > 0 || spec.ByHands
	hasVoteTerms := isCountedByPeople || spec.Draft != "" || len(spec.Excluded) > 0
	hasHeading := spec.Place != "" || spec.ChairName != "" || spec.Secretary != ""
	switch {
	case len(spec.Entries) > 0 && !isRoll,
		spec.QuorumRule != "" && !isFormalVote && !isRoll,
		spec.Text != "" && !isMotion,
		spec.Seats != 0 && !isElection,
		hasVoteTerms && !isFormalVote,
		(hasHeading || spec.Conversation) && spec.Type != chat.CardMinutes,
		len(spec.Options) > 0 && isRoll,
		len(spec.Voters) > 0 && !spec.Type.IsVote():
		return chat.Errorf(chat.CodeInvalid,
			"One of the settings cannot be used with a card of the type %q.", spec.Type)
	}
	return nil
}

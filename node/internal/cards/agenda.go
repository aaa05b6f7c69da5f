package cards

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
)

// This file connects the drafts on an agenda with their votes.

// point returns the point below an item that has the given id, or nil.
func (m *meeting) point(id string) *chat.CardItem { return draftOn(&m.agenda, id) }

func draftOn(agenda *chat.Card, id string) *chat.CardItem {
	if i := slices.IndexFunc(agenda.Items, func(p chat.CardItem) bool { return p.ID == id && p.Parent != "" }); i >= 0 {
		return &agenda.Items[i]
	}
	return nil
}

// takeDraft fills in a vote from its draft on the agenda.
func (m *meeting) takeDraft(o *card.Opening, id string) error {
	draft := m.point(id)
	switch {
	case draft == nil && o.Type == chat.CardElection && len(o.Terms.Items) > 0: // a run-off can outlast the draft of its election
		return nil
	case draft == nil || (draft.Point == chat.PointElection) != (o.Type == chat.CardElection):
		return chat.Errorf(chat.CodeNotFound, "The agenda has no such motion or election.")
	case draft.Proposed:
		return chat.Errorf(chat.CodeInvalid, "The chair has not admitted that proposal yet.")
	}
	o.Terms.Draft, o.Terms.Topic = id, m.topic(id)
	if o.Type == chat.CardElection {
		return m.takeElection(o, draft)
	}
	return m.takeMotion(o, draft)
}

// takeElection fills in what the opening of an election leaves out. A run-off names its own candidates, and may therefore follow
// an election that has a result.
func (m *meeting) takeElection(o *card.Opening, draft *chat.CardItem) error {
	t := &o.Terms
	hasResult := draft.Done && draft.Verdict == ""
	namesCandidates := len(t.Items) > 0
	if isBeingVotedOn(draft) || hasResult && !namesCandidates {
		return errVoted(draft)
	}
	title, wording := card.SplitMotion(draft.Text)
	if !namesCandidates {
		t.Items = card.CandidatesIn(wording)
	}
	o.Title = cmp.Or(o.Title, title)
	t.Seats = cmp.Or(t.Seats, draft.Seats)
	return m.checkRound(t, draft)
}

// checkRound refuses a further round of an election that would fill more seats than are left, or elect somebody twice.
func (m *meeting) checkRound(t *card.Terms, draft *chat.CardItem) error {
	var elected []string
	seats := 0 // of the first valid round
	for i := range m.votes {
		round := &m.votes[i]
		if round.Draft != draft.ID || hasFailed(round.Verdict) {
			continue
		}
		seats = cmp.Or(seats, round.Seats)
		for _, n := range round.Tally.Elected {
			elected = append(elected, round.Options[n-1])
		}
	}
	isElected := func(name string) bool { return slices.Contains(elected, name) }
	if len(elected) > 0 && (len(elected)+t.Seats > seats || slices.ContainsFunc(t.Items, isElected)) {
		return chat.Errorf(chat.CodeInvalid, "%d of %d seats are already filled, by %s.",
			len(elected), seats, strings.Join(elected, ", ")).
			WithHint("Hold a run-off among the remaining candidates, or void the earlier rounds first.")
	}
	return nil
}

// takeMotion fills in a motion or an amendment. It refuses a draft that has been decided, and a motion whose amendments have not.
func (m *meeting) takeMotion(o *card.Opening, draft *chat.CardItem) error {
	if isDecided(draft) || isBeingVotedOn(draft) {
		return errVoted(draft)
	}
	t := &o.Terms
	t.Mover, t.Seconder = draft.Mover, draft.Seconder
	t.Majority = cmp.Or(t.Majority, draft.Majority)
	if motion := m.point(draft.Parent); motion != nil {
		if isDecided(motion) || isBeingVotedOn(motion) {
			return errVoted(motion)
		}
		t.Amends = titleOf(motion)
	}
	for i := range m.agenda.Items {
		switch amendment := &m.agenda.Items[i]; {
		case amendment.Parent != draft.ID || amendment.Proposed:
		case isBeingVotedOn(amendment):
			return chat.Errorf(chat.CodeInvalid, "The amendment %q must be decided first.", titleOf(amendment)).
				WithHint("Close the vote on the amendment.")
		case !isDecided(amendment):
			return chat.Errorf(chat.CodeInvalid, "The amendment %q must be decided first.", titleOf(amendment)).
				WithHint("Put the amendment to the vote, or remove it from the agenda.")
		case amendment.Verdict == chat.Carried:
			// The wording is included, because the text of the motion may still have what the amendment replaces.
			name, wording := card.SplitMotion(amendment.Text)
			oneLine := strings.Join(strings.Fields(wording), " ")
			t.Amended = append(t.Amended, strings.TrimSuffix(name+": "+oneLine, ": "))
		}
	}
	hasWording := o.Title != "" || t.Text != ""
	if earlier := m.failed[draft.ID]; earlier != nil && !hasWording {
		// A repeated vote keeps the wording into which the chair has worked the amendments, unless these have changed.
		if earlier.Terms.Original == draft.Text && slices.Equal(earlier.Terms.Amended, t.Amended) {
			o.Title, t.Text = earlier.Title, earlier.Terms.Text
			t.Original = draft.Text
			return nil
		}
	}
	title, wording := card.SplitMotion(draft.Text)
	o.Title, t.Text = cmp.Or(o.Title, title), cmp.Or(t.Text, wording)
	if o.Title == title && t.Text == wording {
		return nil
	}
	if len(t.Amended) == 0 {
		return chat.Errorf(chat.CodeInvalid,
			"The wording put to the vote can differ from the agenda only if an amendment to the motion was carried.").
			WithHint("Edit its text on the agenda instead.")
	}
	t.Original = draft.Text
	return nil
}

// checkUndecided refuses a move that would amend a draft on the agenda b, or add a candidate, after the draft was put to the vote.
// It also refuses a new wording for a motion that has been amended.
func (t *roomCards) checkUndecided(ctx context.Context, b *board, move *card.Move) error {
	changesDraft := slices.Contains([]chat.Action{chat.DoAdd, chat.DoPropose, chat.DoAdmit, chat.DoRevise}, move.Do)
	if b.Opening().Type != chat.CardAgenda || !changesDraft {
		return nil
	}
	var m meeting
	m.agenda, _ = b.Show(card.Reader{})
	if err := t.addVotes(ctx, &m.agenda); err != nil {
		return err
	}
	draft := m.point(move.Item)
	if move.Do == chat.DoRevise {
		return m.checkRevision(draft, move.Text)
	}
	if draft != nil && move.Do == chat.DoAdmit {
		draft = m.point(draft.Parent)
	}
	wasPutToVote := draft != nil && draft.Card != ""
	if wasPutToVote && draft.Verdict != chat.Voided && draft.Verdict != chat.NoQuorum {
		return errVoted(draft)
	}
	return nil
}

// checkRevision refuses to replace the wording to which a carried amendment refers, because the minutes need it. draft may be nil.
func (m *meeting) checkRevision(draft *chat.CardItem, text string) error {
	if draft == nil || draft.Text == text {
		return nil
	}
	amendsDraft := func(p chat.CardItem) bool { return p.Parent == draft.ID && p.Verdict == chat.Carried }
	if !slices.ContainsFunc(m.agenda.Items, amendsDraft) {
		return nil
	}
	return chat.Errorf(chat.CodeInvalid, "%q has been amended, so its original wording must be kept for the minutes.",
		titleOf(draft)).
		WithHint("Give the new wording when you put the motion to the vote.")
}

func isDecided(p *chat.CardItem) bool {
	return p.Verdict == chat.Carried || p.Verdict == chat.NotCarried
}

func isBeingVotedOn(p *chat.CardItem) bool { return p.Card != "" && !p.Done }

func titleOf(p *chat.CardItem) string {
	title, _ := card.SplitMotion(p.Text)
	return title
}

func errVoted(p *chat.CardItem) error {
	return chat.Errorf(chat.CodeInvalid, "%q has already been put to the vote.", titleOf(p)).
		WithHint("To vote again, void the earlier vote first.")
}

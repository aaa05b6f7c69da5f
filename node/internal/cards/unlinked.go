package cards

import (
	"context"
	"crypto/ed25519"
	"maps"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
	"tertulia/node/internal/people"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage"
)

// An unlinked device keeps its owner's key, so whoever has that device can vote in the owner's name. The card rules ignore
// membership and cannot be changed, so the owner's other devices cast the previous ballot again with an ordinary move.
// Older versions and minutes therefore count the same votes.

// UndoVotesOfUnlinked restores the ballots of this node's people that a device has changed after it was unlinked, in all polls
// that are not closed yet.
func (k *Manager) UndoVotesOfUnlinked(ctx context.Context, r *replica.Room) error {
	if err := r.Refresh(ctx); err != nil { // the view may not have the removal yet
		return err
	}
	if v := r.View(); len(v.UnlinkedAtMS) == 0 || !v.Inside() || v.IsContinued() {
		return nil
	}
	return k.eachUnclosedPoll(ctx, r, func(t *roomCards, b *board) error {
		genuine, impersonated, err := t.replayWithoutUnlinked(ctx, b)
		if err != nil {
			return err
		}
		for person := range impersonated {
			key, isLocal := k.people.KeyOf(person)
			if !isLocal {
				continue
			}
			if err := b.restoreBallots(ctx, r, key, genuine); err != nil {
				return err
			}
		}
		return nil
	})
}

// replayWithoutUnlinked returns the card of b without the votes that devices have cast after they were unlinked, and the
// people in whose names those votes were cast.
func (t *roomCards) replayWithoutUnlinked(ctx context.Context, b *board) (*board, map[ordering.PersonKey]bool, error) {
	rows, err := t.store.Moves(ctx, t.room.ID, b.message.ID, storage.FinalPlace(0))
	if err != nil {
		return nil, nil, err
	}
	v := t.room.View()
	genuine := &board{Board: card.New(b.message.ID.String(), b.message.ClientKey), message: b.message}
	impersonated := make(map[ordering.PersonKey]bool)
	for i := range rows {
		row := &rows[i]
		switch {
		case !row.Line.Readable:
		case v.IsAfterUnlinking(row) && card.Decode(row.Line.Text).Do == chat.DoVote:
			impersonated[row.ClientKey] = true
		default:
			if err := t.play(ctx, genuine, row, false); err != nil {
				return nil, nil, err
			}
		}
	}
	return genuine, impersonated, nil
}

// restoreBallots votes with a person's key until that person's ballots in b equal those in genuine, which is the
// same card without the votes of unlinked devices.
func (b *board) restoreBallots(ctx context.Context, r *replica.Room, key ed25519.PrivateKey, genuine *board) error {
	person := people.PersonKey(key)
	current, wanted := b.votesOf(person), genuine.votesOf(person)
	for _, entry := range slices.Sorted(maps.Keys(wanted)) {
		is, vote := current[entry], wanted[entry]
		if slices.Equal(is.Choices, vote.Choices) && is.Details.Abstain == vote.Details.Abstain {
			continue
		}
		var earliest time.Time // gives the lowest counter that has an effect, so that a newer vote of the person wins
		vote.Counter = b.Counter(person, &vote, earliest)
		if b.Try(card.Played{Move: vote, By: card.Voter{Key: person}}) != nil {
			continue
		}
		if err := b.voteAs(ctx, r, key, vote, earliest); err != nil {
			return err
		}
	}
	return nil
}

// votesOf returns the moves that repeat a person's ballots, by the name of the roll's entry. The person's own ballot has no name.
func (b *board) votesOf(person ordering.PersonKey) map[string]card.Move {
	c, _ := b.Show(card.Reader{Key: person})
	if c.Tally == nil {
		return map[string]card.Move{"": b.ballotOf(person).vote}
	}
	votes := make(map[string]card.Move)
	for _, ballot := range c.Tally.Ballots {
		move := chat.Move{Do: chat.DoVote, For: ballot.For, Choices: ballot.Choices, Abstain: ballot.Abstained}
		votes[ballot.For] = card.MoveOf(&move)
	}
	return votes
}

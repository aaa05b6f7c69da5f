package cards

import (
	"context"
	"crypto/ed25519"
	"slices"
	"time"

	"github.com/google/uuid"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
	"tertulia/node/internal/people"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
)

// When an administrator merges two entries of one person, both may have voted in an open poll. The card rules cannot
// be changed, so a node that stores the key of the retired entry withdraws that vote with an ordinary move. Older
// versions and minutes therefore count the same votes, and closed polls stay as they are.

// eachOpenPoll calls f with each poll that still takes votes.
func (k *Manager) eachOpenPoll(ctx context.Context, r *replica.Room, f func(*board) error) error {
	return k.eachUnclosedPoll(ctx, r, func(_ *roomCards, b *board) error {
		if deadline := b.Until(); !deadline.IsZero() && !k.host.Now().Before(deadline) {
			return nil
		}
		return f(b)
	})
}

// eachUnclosedPoll is like eachOpenPoll, and includes the polls whose time is up.
func (k *Manager) eachUnclosedPoll(ctx context.Context, r *replica.Room, f func(*roomCards, *board) error) error {
	return k.withRoomCards(ctx, r, func(t *roomCards) error {
		frames, err := t.listed(ctx)
		for _, frame := range frames {
			if !frame.Opening().Type.IsVote() || frame.Close() != nil {
				continue
			}
			b, err := t.board(ctx, frame.message.ID.String())
			if chat.CodeOf(err) == chat.CodeNotFound { // the poll was deleted
				continue
			} else if err != nil {
				return err
			}
			if err := f(t, b); err != nil {
				return err
			}
		}
		return err
	})
}

// participation describes how a person takes part in a vote.
type participation struct {
	vote    card.Move // repeats the person's own ballot
	voted   bool
	mayVote bool // the person has a ballot of their own
	proxies bool // the person holds proxies
}

func (b *board) ballotOf(person ordering.PersonKey) participation {
	c, _ := b.Show(card.Reader{Key: person})
	s := participation{vote: card.Move{Do: chat.DoVote}, mayVote: !c.Barred}
	for i, item := range c.Items {
		if item.Chosen {
			s.vote.Choices, s.voted = append(s.vote.Choices, i+1), true
		}
	}
	if c.Tally != nil && !c.Barred {
		first := c.Tally.Ballots[0]
		s.mayVote, s.proxies = first.For == "", c.Tally.Ballots[len(c.Tally.Ballots)-1].For != ""
		if s.mayVote && first.Abstained {
			s.vote.Choices, s.vote.Details.Abstain = nil, true
		}
	}
	return s
}

// CheckMerge returns an error if merging person into another entry would cost the person their place on the voter list
// of an open decision, or would leave an empty place on a list from which an absolute majority is measured.
func (k *Manager) CheckMerge(ctx context.Context, r *replica.Room, person, into ordering.PersonKey) error {
	return k.eachOpenPoll(ctx, r, func(b *board) error {
		retired := b.ballotOf(person)
		o := b.Opening()
		majorities := []chat.Majority{o.Majority, o.Terms.Majority, o.AddedTerms().Majority}
		switch {
		case retired.proxies || retired.mayVote && !b.ballotOf(into).mayVote:
			return chat.Errorf(chat.CodeInvalid,
				"The entry that would be removed has voting rights in %q that the remaining entry "+
					"does not have.", o.Title).
				WithHint(
					"Swap the two member entries, so that the one with the voting rights remains. " +
						"Or merge them after the vote has closed.")
		case retired.mayVote && slices.Contains(majorities, chat.MajorityAbsolute):
			return chat.Errorf(chat.CodeInvalid,
				"%q requires an absolute majority, and this person is on its list of voters twice.",
				o.Title).
				WithHint("Delete that decision, merge the entries, and open the decision again.")
		}
		return nil
	})
}

// MoveMergedVotes withdraws the votes of merged entries from open polls, as far as this node stores their keys. If the
// remaining entry has not voted and its key is stored too, it takes over the vote.
func (k *Manager) MoveMergedVotes(ctx context.Context, r *replica.Room) error {
	if err := r.Refresh(ctx); err != nil || len(r.View().MergedPeople) == 0 { // the view may not have the merge yet
		return err
	}
	return k.eachOpenPoll(ctx, r, func(b *board) error {
		v := r.View()
		var taken []ordering.PersonKey // those who have taken over a vote, which b does not show yet
		for person := range v.MergedPeople {
			into, _ := v.MergedPeople.Into(person)
			retired, remaining := b.ballotOf(person), b.ballotOf(into)
			if !retired.voted || !remaining.mayVote {
				continue
			}
			oldKey, err := k.host.PhoneKey(ctx, r.ID, person)
			if err != nil {
				return err
			} else if oldKey == nil {
				continue
			}
			newKey, err := k.host.PhoneKey(ctx, r.ID, into)
			phone := v.Phones.Find(into)
			canTakeOver := newKey != nil && phone != nil && !phone.Removed()
			hasVoted := remaining.voted || slices.Contains(taken, into)
			if canTakeOver && !hasVoted {
				taken = append(taken, into)
				err = b.voteAs(ctx, r, newKey, retired.vote, time.Time{}) // the lowest counter, so that the person's own vote wins
			}
			if err == nil {
				err = b.voteAs(ctx, r, oldKey, card.Move{Do: chat.DoVote}, k.host.Now())
			}
			if err != nil {
				return err
			}
		}
		return nil
	})
}

// voteAs writes a vote with a person's key, dated at. It returns once the vote is durable.
func (b *board) voteAs(ctx context.Context, r *replica.Room, key ed25519.PrivateKey, m card.Move, at time.Time) error {
	person := people.PersonKey(key)
	m.Counter = b.Counter(person, &m, at)
	author, _ := r.View().AuthorAt(r.View().Origin.Device, person)
	return r.WriteAndWait(ctx, r.StampedEntry(key, ordering.LineMove, uuid.NewString(), ordering.Payload{
		Name:    author.Name,
		ReplyTo: &b.message.ID,
		Text:    m.Encode(),
	}))
}

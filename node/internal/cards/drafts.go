package cards

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
)

// Opening validates spec and returns the move that opens the card. The author, by, need not have written in
// the room before.
func (k *Manager) Opening(ctx context.Context, r *replica.Room, by card.Voter, spec *chat.CardSpec) (card.Move, error) {
	o := card.OpeningOf(spec)
	switch {
	case !spec.Until.IsZero() && spec.Until.Before(time.Now()):
		return card.Move{}, chat.Errorf(chat.CodeInvalid, "The closing time has passed.")
	case len(spec.Voters) > chat.MaxVoters:
		return card.Move{}, chat.Errorf(chat.CodeInvalid, "A decision has 1 to %d voters, each named once.", chat.MaxVoters)
	}
	v := r.View()
	for _, ref := range spec.Voters {
		key, name, err := v.PersonCalled(ref)
		if chat.CodeOf(err) == chat.CodeNotFound && ref == by.Name {
			key, name, err = by.Key, by.Name, nil
		}
		if err != nil {
			return card.Move{}, err
		}
		o.Voters = append(o.Voters, card.Voter{Key: key, Name: name})
	}
	if spec.Majority != "" && len(spec.Voters) == 0 {
		o.Voters = everybody(v, by)
	}
	if spec.Type == chat.CardMinutes {
		if err := k.minutesBuilder(r).DrawUp(ctx, by.Key, o, spec.First, spec.Last); err != nil {
			return card.Move{}, err
		}
		if err := k.withRoomCards(ctx, r, func(t *roomCards) error { return t.hidesNothingUpTo(ctx, o.Stretch.Last) }); err != nil {
			return card.Move{}, err
		}
	}
	return o.Move()
}

// hidesNothingUpTo returns an error if a poll up to an index is open and hides its counts or its answer. Minutes carry both.
// An abandoned poll is exempt, because it would prevent minutes forever.
func (t *roomCards) hidesNothingUpTo(ctx context.Context, index uint64) error {
	list, err := t.listed(ctx)
	for _, b := range list {
		o, at := b.Opening(), b.message.Index
		if b.Close() == nil && (o.HideCounts || len(o.Answer) > 0) && at > 0 && at <= index && !t.isGone(ctx, &b.message) && !b.isAbandoned(t.room.View()) {
			return chat.Errorf(chat.CodeInvalid, "The poll %q is still open, and minutes would show what it hides.", o.Title).WithHint("Close the poll first.")
		}
	}
	return err
}

// Move returns the move that d describes, ready for signing, or an error that explains why the move would
// have no effect.
func (k *Manager) Move(ctx context.Context, r *replica.Room, by card.Voter, d *chat.Draft) (m card.Move, err error) {
	m = card.MoveOf(d.Move)
	if m.Do == chat.DoSign {
		if m, err = k.signature(ctx, r, d.ReplyTo); err != nil {
			return m, err
		}
	}
	made := time.Now()
	if !d.Written.IsZero() && d.Written.Before(made) {
		made = d.Written
	}
	err = k.withRoomCards(ctx, r, func(t *roomCards) error {
		b, err := t.board(ctx, d.ReplyTo)
		if err != nil {
			return err
		}
		m.Counter = b.Counter(by.Key, &m, made)
		over := !b.Until().IsZero() && !time.Now().Before(b.Until())
		switch {
		case over && m.Do == chat.DoVote:
			return card.ErrLate
		case over && m.Do != chat.DoClose:
			return chat.Errorf(chat.CodeExpired, "The closing time has passed.")
		case len(m.Encode()) > ordering.MaxText:
			return chat.Errorf(chat.CodeInvalid, "The move is too long.")
		}
		return b.Try(card.Played{
			Move: m, By: by, Admin: r.View().Room.Admin && host.IsOwner(ctx), Home: over && b.message.ID.Origin.Device == k.host.Device,
		})
	})
	return m, err
}

// everybody returns the people in a room, including author and excluding bots, sorted by name.
func everybody(v *roomview.View, author card.Voter) (all []card.Voter) {
	found := v.Writers(func(_ ordering.DeviceKey, a storage.Author) bool {
		return a.Marks&(storage.AuthorProgram|storage.AuthorHuman) != storage.AuthorProgram
	})
	if _, wrote := v.Authors.NameOf(v.Origin.Device, author.Key); !wrote {
		found[author.Key] = author.Name
	}
	for key, name := range found {
		all = append(all, card.Voter{Key: key, Name: name})
	}
	slices.SortFunc(all, func(a, b card.Voter) int {
		return cmp.Or(strings.Compare(a.Name, b.Name), strings.Compare(a.ID(), b.ID()))
	})
	return all
}

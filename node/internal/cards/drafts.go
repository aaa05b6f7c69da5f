package cards

import (
	"cmp"
	"context"
	"crypto/rand"
	"slices"
	"strings"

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
	switch {
	case !spec.Until.IsZero() && spec.Until.Before(k.host.Now()):
		return card.Move{}, chat.Errorf(chat.CodeInvalid, "The closing time has passed.")
	case len(spec.Voters) > chat.MaxVoters:
		return card.Move{}, chat.Errorf(chat.CodeInvalid,
			"A decision must have between 1 and %d voters, with no duplicates.",
			chat.MaxVoters)
	case spec.Draft != "" && (!r.View().Room.Admin || !host.IsOwner(ctx)):
		return card.Move{}, chat.Errorf(chat.CodeForbidden,
			"Only an administrator can put a motion on the agenda to the vote.")
	}
	o, err := k.openingOf(ctx, r, by, *spec)
	if err != nil {
		return card.Move{}, err
	}
	if spec.Type == chat.CardMinutes {
		if err := k.minutesBuilder(r).DrawUp(ctx, by.Key, o, spec.First, spec.Last); err != nil {
			return card.Move{}, err
		}
		checkHidden := func(t *roomCards) error { return t.hidesNothingUpTo(ctx, o.Stretch.Last) }
		if err := k.withRoomCards(ctx, r, checkHidden); err != nil {
			return card.Move{}, err
		}
	}
	return o.Move()
}

// openingOf returns the stored form of spec, with the people that it names and what it takes from the room's roll and agenda.
func (k *Manager) openingOf(
	ctx context.Context,
	r *replica.Room,
	by card.Voter,
	spec chat.CardSpec,
) (o *card.Opening, err error) {
	var m meeting
	err = k.withRoomCards(ctx, r, func(t *roomCards) error {
		m, err = t.meeting(ctx)
		return err
	})
	spec.Type = m.typeOf(&spec)
	if err != nil || checkFields(&spec) != nil {
		return nil, cmp.Or(err, checkFields(&spec))
	}
	v := r.View()
	o = card.OpeningOf(&spec)
	voters, err := peopleCalled(v, by, spec.Voters)
	if err != nil {
		return nil, err
	}
	switch o.Type {
	case chat.CardRoll:
		editor := newRollEditor(v, by, nil)
		err = editor.enrol(spec.Entries, false)
		o.Terms.Roll = editor.entries
	case chat.CardAgenda:
		o.Terms.Items = withoutNumbers(o.Terms.Items)
	case chat.CardMinutes:
		err = completeMinutes(o, &spec)
	case chat.CardMotion, chat.CardElection:
		o.Terms.Topic = m.topic("")
		err = m.completeVote(o, &spec, v, by, voters)
		if err == nil {
			err = exclude(o, spec.Excluded)
		}
		k.chooseRules(o, v, by, v.Room.Admin && host.IsOwner(ctx))
	case chat.CardPoll, chat.CardSpeakers, chat.CardQuestions:
		o.Terms.Topic, o.Voters = m.topic(""), voters
		if spec.Majority != "" && len(voters) == 0 {
			o.Voters = everybody(v, by)
		}
	}
	return o, err
}

// hidesNothingUpTo returns an error if a poll up to an index is open and hides its counts or its answer. Minutes carry both.
// An abandoned poll is exempt, because it would prevent minutes forever.
func (t *roomCards) hidesNothingUpTo(ctx context.Context, index uint64) error {
	list, err := t.listed(ctx)
	for _, b := range list {
		o, at := b.Opening(), b.message.Index
		hidesWhileOpen := o.HideCounts || o.Terms.HideCounts || len(o.Answer) > 0
		isCovered := at > 0 && at <= index
		if b.Close() != nil || !hidesWhileOpen || !isCovered {
			continue
		}
		if t.isGone(ctx, &b.message) || b.isAbandoned(t.room.View()) {
			continue
		}
		if o.Type != chat.CardPoll {
			return chat.Errorf(chat.CodeInvalid,
				"The vote %q is still open, and the minutes would reveal its hidden counts.",
				o.Title).
				WithHint("Close the vote first.")
		}
		return chat.Errorf(chat.CodeInvalid,
			"The poll %q is still open, and the minutes would reveal its hidden counts or its right answer.",
			o.Title).
			WithHint("Close the poll first.")
	}
	return err
}

// Move returns the move that d describes, ready for signing, or an error that explains why the move would
// have no effect.
func (k *Manager) Move(ctx context.Context, r *replica.Room, by card.Voter, d *chat.Draft) (m card.Move, err error) {
	m = card.MoveOf(d.Move)
	if m.Do == chat.DoSign {
		m, err = k.signature(ctx, r, d.ReplyTo)
		if err != nil {
			return m, err
		}
	}
	var online map[string]bool
	if m.Do == chat.DoPresent && m.Item == "" {
		online = k.Online(ctx, r.ID.String())
	}
	made := k.host.Now()
	if !d.Written.IsZero() && d.Written.Before(made) {
		made = d.Written
	}
	err = k.withRoomCards(ctx, r, func(t *roomCards) error {
		b, err := t.board(ctx, d.ReplyTo)
		if err != nil {
			return err
		}
		m, err = b.complete(r.View(), by, d, m, online)
		if err != nil {
			return err
		}
		if err := t.checkUndecided(ctx, b, &m); err != nil {
			return err
		}
		if err := b.checkEnterable(r, by, &m); err != nil {
			return err
		}
		m.Counter = b.Counter(by.Key, &m, made)
		over := !b.Until().IsZero() && !k.host.Now().Before(b.Until())
		switch {
		case over && m.Do == chat.DoVote && !made.Before(b.Until()):
			return card.ErrLate
		case over && m.Do == chat.DoVote: // a phone has cast it in time, without a connection; it counts until the close
		case over && m.Do != chat.DoClose:
			return chat.Errorf(chat.CodeExpired, "The closing time has passed.")
		case len(m.Encode()) > ordering.MaxText:
			return chat.Errorf(chat.CodeInvalid, "This action contains too much data to be sent.")
		}
		return b.Try(card.Played{
			Move:  m,
			By:    by,
			Admin: r.View().Room.Admin && host.IsOwner(ctx),
			Home:  over && b.message.ID.Origin.Device == k.host.Device,
		})
	})
	return m, err
}

// IsCompletedByNode reports whether the node supplies part of the moves with an action, so that a resent draft can give
// another move than the first time.
func IsCompletedByNode(do chat.Action) bool {
	return editsRoll(do) || slices.Contains([]chat.Action{chat.DoSign, chat.DoAdd, chat.DoPropose, chat.DoVoid}, do)
}

// editsRoll reports whether an action changes the entries of a roll.
func editsRoll(do chat.Action) bool {
	return slices.Contains([]chat.Action{chat.DoEnrol, chat.DoPresent, chat.DoAbsent, chat.DoProxy}, do)
}

// complete returns m, the stored form of the move in d, with what depends on the card's current state.
func (b *board) complete(
	v *roomview.View,
	by card.Voter,
	d *chat.Draft,
	m card.Move,
	online map[string]bool,
) (card.Move, error) {
	switch of := b.Opening().Type; {
	case of == chat.CardRoll && editsRoll(m.Do):
		entries, _ := b.Roll()
		editor := newRollEditor(v, by, entries)
		err := editor.apply(d.Move, online)
		return editor.move(), err
	case of == chat.CardAgenda && (m.Do == chat.DoAdd || m.Do == chat.DoPropose):
		m.Details.ID = strings.ToLower(rand.Text()[:pointIDLength])
	case of == chat.CardPoll && m.Do == chat.DoVoid:
		return m, chat.Errorf(chat.CodeInvalid, "Only a motion or an election can be voided.").
			WithHint("Close this vote, and open a new one.")
	case of == chat.CardPoll && (m.Details.For != "" || m.Details.Abstain):
		return m, chat.Errorf(chat.CodeInvalid,
			"Proxy votes and blank ballots are only possible in a motion or an election.")
	case m.Do == chat.DoVoid && b.Close() == nil && of.IsVote():
		m.Do, m.Details.Void = chat.DoClose, true
	}
	return m, nil
}

// pointIDLength is the length of the random id of a new item, motion or amendment.
const pointIDLength = 6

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

package minutes

import (
	"cmp"
	"context"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
	"tertulia/storage"
)

// This file finds a meeting in a room's history: the agenda that was used, and the entries from its opening to its end.

const (
	// maxAgendas limits the agendas that are examined, newest first.
	maxAgendas = 50
	// maxPause is the longest time without a step of the chair that still belongs to one meeting.
	maxPause = 12 * time.Hour
)

// meeting is one use of an official agenda.
type meeting struct {
	agenda chat.Card
	first  storage.Row // the move that began the first item, or the message of an earlier vote on a draft
	lastMS int64       // the time of the chair's last step
	last   uint64      // final index of that step
	end    uint64      // final index of the agenda's close, or 0
}

// officialCard is the message and the opening of a card that an administrator opened.
type officialCard struct {
	message storage.Row
	*card.Opening
}

// officialCards returns the official cards that the moves open, as far as they are final at or before the index last.
func (c *Builder) officialCards(
	ctx context.Context,
	moves []storage.Row,
	last uint64,
) (list []officialCard, err error) {
	for i := range moves {
		row, move := &moves[i], moveOf(&moves[i])
		if move.Opens() == "" || row.Index == 0 || row.Index > last {
			continue
		}
		message, err := c.History.Row(ctx, c.Room, row.Line.ReplyTo.String())
		official := false
		if err == nil && message.Index > 0 && message.ClientKey == row.ClientKey {
			official, err = c.Official(ctx, &message)
		}
		if err != nil && chat.CodeOf(err) != chat.CodeNotFound {
			return nil, err
		}
		if official {
			list = append(list, officialCard{message, move.Card})
		}
	}
	return list, nil
}

// recentCards returns the newest official cards up to the index last, newest first.
func (c *Builder) recentCards(ctx context.Context, last uint64) ([]officialCard, error) {
	moves, err := c.Store.FramingMoves(ctx, c.Room.ID, chat.MaxPage)
	if err != nil {
		return nil, err
	}
	return c.officialCards(ctx, moves, last)
}

// meetingIn returns the meeting of the newest agenda that was used from the index first to last, or nil. An agenda is used
// when its chair begins an item, or when one of cards is a vote on one of its drafts.
func (c *Builder) meetingIn(ctx context.Context, cards []officialCard, first, last uint64) (*meeting, error) {
	moves, err := c.Store.MovesBeginning(ctx, c.Room.ID, card.OpeningPrefix(chat.CardAgenda), maxAgendas)
	if err != nil {
		return nil, err
	}
	agendas, err := c.officialCards(ctx, moves, last)
	for i := range agendas {
		m := new(meeting)
		steps, err := c.stepsOf(ctx, m, &agendas[i].message, cards)
		if err != nil && chat.CodeOf(err) != chat.CodeNotFound {
			return nil, err
		}
		steps = slices.DeleteFunc(steps, func(r storage.Row) bool { return r.Index < first || r.Index > last })
		if len(steps) == 0 {
			continue
		}
		slices.SortFunc(steps, func(a, b storage.Row) int { return cmp.Compare(a.Index, b.Index) })
		m.first, m.lastMS = steps[0], steps[len(steps)-1].WallMS
		m.last = steps[len(steps)-1].Index
		if m.end > last {
			m.end = 0
		}
		return m, nil
	}
	return nil, err
}

// stepsOf sets the agenda and the end of m from the card in message. It returns the entries that used the agenda.
func (c *Builder) stepsOf(
	ctx context.Context,
	m *meeting,
	message *storage.Row,
	cards []officialCard,
) (steps []storage.Row, err error) {
	err = c.Look(ctx, message.ID.String(), func(b *card.Board) error {
		m.agenda, _ = b.Show(card.Reader{})
		return nil
	})
	if err != nil {
		return nil, err
	}
	for i := range cards {
		isDraftOfCard := func(p chat.CardItem) bool { return p.Parent != "" && p.ID == cards[i].Terms.Draft }
		if slices.ContainsFunc(m.agenda.Items, isDraftOfCard) {
			steps = append(steps, cards[i].message)
		}
	}
	moves, err := c.Store.Moves(ctx, c.Room.ID, message.ID, storage.FinalPlace(0))
	for i := 0; i < len(moves) && err == nil && m.end == 0; i++ {
		row, do := &moves[i], moveOf(&moves[i]).Do
		byChair := row.ClientKey == message.ClientKey
		if !byChair && (do == chat.DoBegin || do == chat.DoClose) {
			byChair, err = c.Admin(ctx, row)
		}
		if byChair && do == chat.DoBegin {
			steps = append(steps, *row)
		} else if byChair && do == chat.DoClose && m.agenda.Closed {
			m.end = row.Index
		}
	}
	return steps, err
}

// coverMeeting sets the start of s to that of the last meeting, and with toEnd also its end. It reports false if there is no
// meeting, or if today has official votes long after it.
func (c *Builder) coverMeeting(ctx context.Context, s *card.MinutesRange, toEnd bool) (bool, error) {
	cards, err := c.recentCards(ctx, s.Last)
	if err != nil {
		return false, err
	}
	m, err := c.meetingIn(ctx, cards, 1, s.Last)
	if m == nil {
		return false, err
	}
	later := max(m.lastMS+maxPause.Milliseconds(), midnight().UnixMilli())
	isLaterVote := func(o officialCard) bool {
		followsMeeting := o.message.Index > m.last // an earlier vote may have a wrong date
		return o.Type.IsVote() && followsMeeting && o.message.WallMS > later
	}
	if slices.ContainsFunc(cards, isLaterVote) {
		return false, nil
	}
	first, last := m.first.Index, cmp.Or(m.end, s.Last)
	for i := range cards {
		o := &cards[i]
		describesMeeting := o.Type == chat.CardRoll || o.Type == chat.CardAgenda || o.Type == chat.CardMinutes
		if o.message.Index > last || describesMeeting {
			continue
		}
		moves, err := c.Store.Moves(ctx, c.Room.ID, o.message.ID, storage.FinalPlace(m.first.Index))
		if err != nil {
			return false, err
		}
		// A list or a vote that was opened shortly before the first item belongs to the meeting if it was still in use.
		openedLongBefore := o.message.WallMS < m.first.WallMS-maxPause.Milliseconds()
		isUnusedVote := len(moves) == 0 && o.Type.IsVote()
		if o.message.Index < first && (openedLongBefore || isUnusedVote) {
			break
		}
		for j := range moves {
			if do := moveOf(&moves[j]).Do; do == chat.DoClose || do == chat.DoVoid {
				if o.Type.IsVote() && o.message.Index >= m.first.Index {
					last = max(last, moves[j].Index) // the chair may close or void a vote after the end
				}
			} else {
				first = min(first, o.message.Index)
			}
		}
	}
	s.First = first
	if toEnd {
		s.Last = min(last, s.Last)
	}
	return true, nil
}

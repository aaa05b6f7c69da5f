// Package minutes selects the range of messages that meeting minutes cover, and collects the signed entries
// that prove their content. Package tertulia/internal/meeting/minutes computes the minutes from that
// evidence.
package minutes

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale/zone"
	"tertulia/internal/meeting/card"
	"tertulia/internal/meeting/minutes"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/history"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage"
)

// Builder builds and verifies the minutes of one room.
type Builder struct {
	Room    *replica.Room
	Store   *storage.Store
	History *history.History
	Look    func(ctx context.Context, id string, f func(*card.Board) error) error // calls f with the board of a card
	Admin   func(ctx context.Context, move *storage.Row) (bool, error)            // whether an administrator made the move
	// Official reports whether an administrator wrote the message of a card.
	Official func(ctx context.Context, message *storage.Row) (bool, error)
	// RollAt returns the roll that the room used at a final index. The caller must not modify the entries.
	RollAt func(ctx context.Context, index uint64) (entries []card.Entry, quorum string, err error)
	// Corrected returns the minutes that a person's new minutes with the range s replace.
	Corrected func(ctx context.Context, by ordering.PersonKey, s *card.MinutesRange) ([]Earlier, error)
	// HasOlderMember reports that a member can sign minutes of version 3, but of no later version.
	HasOlderMember bool
}

var (
	errNotFinal = chat.Errorf(chat.CodeInvalid, "The order of the last messages is not final yet.").
			WithHint("Try again in a moment.")
	errNotHere = chat.Errorf(chat.CodeInvalid,
		"This computer has not yet received all the messages that these minutes cover.").
		WithHint("Try again in a moment.")
	errTooLong = chat.Errorf(chat.CodeInvalid, "There is too much content for one set of minutes.").
			WithHint("Start the minutes at a later message.")
	errArchive = chat.Errorf(chat.CodeInvalid, "An archive does not contain the signed evidence that minutes require.").
			WithHint("Ask a member for the saved file of the minutes.")
	errDiffer = chat.Errorf(chat.CodeInvalid, "These minutes do not match the history on this computer.").
			WithHint("Ask for the minutes to be drawn up again.")
)

// DrawUp fills in the range, version and digest of a new minutes card. first and last are message IDs; see
// chat.CardSpec.First.
func (c *Builder) DrawUp(ctx context.Context, by ordering.PersonKey, o *card.Opening, first, last string) (err error) {
	if c.Room.IsArchive() {
		return errArchive
	}
	s := &card.MinutesRange{Version: minutes.Version, Room: c.Room.View().Meta.Name}
	if err := c.settleRange(ctx, s, first, last); err != nil {
		return err
	}
	o.Stretch = s
	corrected, err := c.Corrected(ctx, by, s)
	if err != nil {
		return err
	}
	keepHeading(&o.Terms, corrected)
	if err := c.settleTerms(ctx, o); err != nil {
		return err
	}
	if s.Version >= 4 {
		o.Terms.Added.Replaces = asReplaced(corrected)
	}
	f, err := c.gather(ctx, s)
	if err != nil {
		return err
	}
	if !minutes.HasConversation(o) {
		o.Terms.Writers = f.omitConversation()
	}
	_, s.Zone = zone.Local(entrytext.WrittenAt(f.rows[0].WallMS)).Zone()
	s.Before, s.Order = f.before.String(), f.rows[len(f.rows)-1].OrderHash.String()
	m, err := minutes.Read(c.Room.ID, card.Voter{Key: by}, o, slices.Concat(f.places, f.deletions))
	if err != nil {
		return fmt.Errorf("node: draw up minutes: %w", err)
	}
	s.Digest = m.Digest
	return checkSize(o)
}

// settleRange sets the first and last index of s. Without first, the range covers the last meeting, or else today.
func (c *Builder) settleRange(ctx context.Context, s *card.MinutesRange, first, last string) (err error) {
	if err := c.awaitFinal(ctx, last); err != nil {
		return err
	}
	s.Last, err = c.end(ctx, last)
	if err != nil {
		return err
	}
	if first == "" {
		if found, err := c.coverMeeting(ctx, s, last == ""); found && s.Last-s.First >= chat.MaxMinutes {
			return errTooLong
		} else if found || err != nil {
			return err
		}
	}
	s.First, err = c.beginning(ctx, first)
	if err != nil {
		return err
	}
	if s.First > s.Last {
		return chat.Errorf(chat.CodeInvalid, "The last message of the minutes must not come before the first.")
	}
	return c.extendToPolls(ctx, s)
}

// notFinal returns errNotFinal with the computers that the order waits for, if any.
func (c *Builder) notFinal() error {
	v := c.Room.View()
	w := v.Waiting()
	if away, enough := v.VotersAway(v.Online); w.Reason == chat.WaitNobody && len(away) > 0 {
		w = v.WaitingForVoters(away, enough)
	}
	switch names := strings.Join(w.Members, ", "); {
	case w.Restored, w.Removed, len(w.Former) > 0:
		return errNotFinal
	case !slices.Contains([]chat.WaitReason{chat.WaitNobody, chat.WaitReturn, chat.WaitAnswer}, w.Reason):
		return errNotFinal
	case w.Enough > 0 && w.Enough < len(w.Members):
		return errNotFinal.WithHint(
			"The order becomes final when %d of these members are online: %s. "+
				"Until then, you can end the minutes at an earlier message.", w.Enough, names)
	default:
		return errNotFinal.WithHint(
			"The order becomes final when these members are online: %s. "+
				"Until then, you can end the minutes at an earlier message.", names)
	}
}

func (c *Builder) indexOf(ctx context.Context, id string) (uint64, error) {
	row, err := c.History.Row(ctx, c.Room, id)
	if err == nil && row.Index == 0 {
		err = c.notFinal()
	}
	return row.Index, err
}

// end returns the final index of message id or, if id is empty, the newest final index. The latter fails
// while any card's closing move is tentative.
func (c *Builder) end(ctx context.Context, id string) (uint64, error) {
	if id != "" {
		return c.indexOf(ctx, id)
	}
	last := c.Room.View().Order.FinalIndex
	tail, err := c.Store.LinesAfter(ctx, c.Room.ID, storage.FinalPlace(last))
	for _, row := range tail {
		last = max(last, row.Index)
		if row.Index == 0 && isClose(&row) {
			return 0, c.notFinal()
		}
	}
	return last, err
}

func isClose(row *storage.Row) bool { return moveOf(row).Do == chat.DoClose }

// midnight returns the start of today.
func midnight() time.Time {
	year, month, day := zone.Now().Date()
	return time.Date(year, month, day, 0, 0, 0, 0, zone.Here())
}

func (c *Builder) beginning(ctx context.Context, id string) (uint64, error) {
	if id != "" {
		return c.indexOf(ctx, id)
	}
	today := midnight()
	rows, _, _, err := c.Store.Page(ctx, c.Room.ID, storage.Query{At: today, Limit: 1})
	switch {
	case err != nil:
		return 0, err
	case len(rows) == 0 || rows[0].WallMS < today.UnixMilli():
		return 0, chat.Errorf(chat.CodeInvalid, "There are no messages from today.").
			WithHint("Choose the first message that the minutes should cover.")
	case rows[0].Index == 0:
		return 0, c.notFinal()
	}
	return rows[0].Index, nil
}

// extendToPolls extends the start of s to include the opening message of every poll that closes within s.
func (c *Builder) extendToPolls(ctx context.Context, s *card.MinutesRange) error {
	for end := s.Last; end >= s.First; {
		if s.Last-s.First >= chat.MaxMinutes {
			return errTooLong
		}
		rows, err := c.finals(ctx, s.First, end)
		if err != nil {
			return err
		}
		end = s.First - 1
		for i := range rows {
			if isClose(&rows[i]) {
				if err := c.include(ctx, s, &rows[i]); err != nil && chat.CodeOf(err) != chat.CodeNotFound {
					return err
				}
			}
		}
	}
	return nil
}

// include extends s back to a poll's message, if move is the one that closed the poll.
func (c *Builder) include(ctx context.Context, s *card.MinutesRange, move *storage.Row) error {
	message, err := c.History.Row(ctx, c.Room, move.Line.ReplyTo.String())
	if err != nil || message.Index == 0 || message.Index >= s.First {
		return err
	}
	return c.Look(ctx, message.ID.String(), func(b *card.Board) error {
		if b.Opening().Type.IsVote() && b.Close() != nil && b.Close().Index == move.Index {
			s.First = message.Index
		}
		return nil
	})
}

// finals returns the lines from one final index to another.
func (c *Builder) finals(ctx context.Context, first, last uint64) (rows []storage.Row, err error) {
	for after := first - 1; after < last; after = first - 1 + uint64(len(rows)) {
		page, err := c.Store.Finals(ctx, c.Room.ID, after, int(min(chat.MaxPage, last-after)))
		if err != nil {
			return nil, err
		}
		if len(page) == 0 || page[len(page)-1].Index != after+uint64(len(page)) {
			return nil, errNotHere
		}
		rows = append(rows, page...)
	}
	return rows, nil
}

// Check recomputes a card's minutes from the local history, and returns an error if they differ from the
// card, or leave out a vote.
func (c *Builder) Check(ctx context.Context, id string) error {
	m, err := c.read(ctx, id, false)
	if err == nil && m.Uncounted > 0 {
		return chat.Errorf(chat.CodeInvalid,
			"These minutes are missing a vote, because they were drawn up by an older version of Tertulia.").
			WithHint("Ask for the minutes to be drawn up again.")
	}
	return err
}

// Write writes the minutes of a card, or nothing if they differ from the local history.
func (c *Builder) Write(ctx context.Context, id string, form chat.MinutesForm, w io.Writer) error {
	if form != chat.MinutesPage && form != chat.MinutesText && form != chat.MinutesBlocks {
		return chat.Errorf(chat.CodeInvalid, "The format of the minutes must be html or text.")
	}
	m, err := c.read(ctx, id, form == chat.MinutesPage)
	if err != nil {
		return err
	}
	if form == chat.MinutesBlocks {
		return json.NewEncoder(w).Encode(m.Blocks())
	}
	if form == chat.MinutesText {
		_, err = io.WriteString(w, m.Text())
		return err
	}
	page := m.Page()
	if _, err := minutes.Verify(page); err != nil {
		return fmt.Errorf("node: the page of the minutes would not verify: %w", err)
	}
	_, err = w.Write(page)
	return err
}

// read computes and checks a card's minutes. If offices is set, the evidence also proves that those who
// deleted others' messages were administrators.
func (c *Builder) read(ctx context.Context, id string, offices bool) (*minutes.Minutes, error) {
	var o *card.Opening
	var shown chat.Card
	err := c.Look(ctx, id, func(b *card.Board) error {
		o = b.Opening()
		shown, _ = b.Show(card.Reader{})
		return nil
	})
	switch {
	case err != nil:
		return nil, err
	case o.Type != chat.CardMinutes:
		return nil, chat.Errorf(chat.CodeInvalid, "This message does not contain minutes.")
	case c.Room.IsArchive():
		return nil, errArchive
	case o.Stretch.Version > minutes.Version:
		return nil, chat.Errorf(chat.CodeInvalid, "These minutes were drawn up by a newer version of Tertulia.")
	}
	f, err := c.gather(ctx, o.Stretch)
	if err != nil {
		return nil, err
	}
	if !minutes.HasConversation(o) {
		if !f.confirmsWriters(o.Terms.Writers) {
			return nil, errDiffer
		}
		f.omitConversation()
	}
	author, err := f.addMoves(ctx, &shown, o.Stretch)
	if err == nil && offices {
		err = f.addAppointments(ctx)
	}
	if err != nil {
		return nil, err
	}
	m, err := minutes.Read(c.Room.ID, author, o, f.evidence())
	if fault, ok := errors.AsType[*minutes.Fault](err); ok && fault.Message == 0 { // the author has written malformed terms
		return nil, errDiffer
	} else if err != nil {
		return nil, fmt.Errorf("node: read minutes: %w", err)
	}
	s := o.Stretch
	if m.Digest != s.Digest || f.before.String() != s.Before {
		return nil, errDiffer
	}
	if last := &f.rows[len(f.rows)-1]; last.OrderHash.String() != s.Order {
		return nil, errDiffer
	}
	return m, nil
}

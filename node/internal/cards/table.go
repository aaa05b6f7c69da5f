package cards

import (
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/history"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/storage"
)

// maxBoards is how many cards of a room are in memory: all that one query may name.
const maxBoards = 3 * chat.MaxCards

// table has the cards of one room. Whoever has its turn owns it.
type table struct {
	room    *replica.Room
	store   *storage.Store
	history *history.History
	turn    chan struct{}

	boards map[string]*board
	frames []*board // the newest cards, oldest first, with no moves but those that open and close them
	framed uint64   // the edition of frames

	overdue map[string]*overdue // by the id of the card
}

// board is a card, and how far it was read.
type board struct {
	*card.Board
	message storage.Row
	gone    bool   // its message was deleted or forgotten
	settled []byte // the place of its last final move
	edition uint64
	agreed  bool               // it is minutes, and this node has worked out the same
	closer  ordering.DeviceKey // that wrote its close

	office, officeKnown bool // see noteOffice
}

// edition changes whenever a card may read otherwise. It is never 0.
func (t *table) edition() uint64 {
	e := 2*t.store.Edition() + 1
	if t.isWhole() {
		e++
	}
	return e
}

// isWhole reports whether the room has every line before its last final one.
func (t *table) isWhole() bool { return t.room.View().Meta.State != string(chat.Joining) }

// board returns a card with all its moves. It reads only those behind the last final one that it has.
func (t *table) board(ctx context.Context, id string) (*board, error) {
	b, edition := t.boards[id], t.edition()
	if b == nil || b.edition != edition {
		row, err := t.history.Row(ctx, t.room, id)
		if err != nil {
			return nil, err
		}
		if b == nil || b.message.Hash != row.Hash {
			b = t.add(id, &row)
		}
		b.message, b.edition = row, 0
		if b.gone = t.isGone(ctx, &row); !b.gone {
			if err := t.read(ctx, b); err != nil {
				return nil, err
			}
		}
		b.edition = edition
	}
	if b.gone || b.Opening() == nil {
		return nil, card.ErrNoCard
	}
	return b, b.noteOffice(ctx, t.room)
}

// isGone reports whether a message is not a card, or no longer one. A posted result is ruled out first, because reading
// it would wait for the turn at this table.
func (t *table) isGone(ctx context.Context, row *storage.Row) bool {
	return row.Hidden || entrytext.IsResult(row) || t.history.MessageOf(ctx, t.room, *row).Card == ""
}

func (t *table) add(id string, row *storage.Row) *board {
	for other := range t.boards {
		if len(t.boards) < maxBoards {
			break
		}
		delete(t.boards, other)
	}
	t.boards[id] = &board{Board: card.New(row.ID.String(), row.ClientKey), settled: storage.FinalPlace(0)}
	return t.boards[id]
}

// read plays the moves that are not settled. Behind a move that waits for its key, nothing is.
func (t *table) read(ctx context.Context, b *board) error {
	final := t.isWhole()
	rows, err := t.store.Moves(ctx, t.room.ID, b.message.ID, b.settled)
	if err != nil {
		return err
	}
	b.Rewind()
	for i := range rows {
		row := &rows[i]
		if !row.Line.Readable {
			final = final && slices.Compare(row.Place(), b.message.Place()) < 0
			continue
		}
		final = final && row.Index > 0
		if err := t.play(ctx, b, row, final); err != nil {
			return err
		}
		if final {
			b.settled = row.Place()
		}
	}
	return nil
}

// play makes a stored move. One without effect is no error.
func (t *table) play(ctx context.Context, b *board, row *storage.Row, final bool) (err error) {
	m := card.Played{
		Move: card.Decode(row.Line.Text), By: card.Voter{Key: row.ClientKey, Name: row.Line.Sender}, Time: entrytext.WrittenAt(row.WallMS),
		Home: row.ID.Origin.Device == b.message.ID.Origin.Device,
	}
	if final {
		m.Index = row.Index
	}
	if m.OfChair() && row.ClientKey != b.message.ClientKey {
		if m.Admin, err = ByAdministrator(ctx, t.room, row); err != nil {
			return err
		}
	}
	if b.Play(m) == nil && m.Do == chat.DoClose {
		b.closer = row.ID.Origin.Device
	}
	return nil
}

// ByAdministrator returns the card.Played.Admin of a move. An archive has no graph, and takes each move's word.
func ByAdministrator(ctx context.Context, r *replica.Room, move *storage.Row) (bool, error) {
	if r.IsArchive() {
		return true, nil
	}
	ref := ordering.Ref{EntryID: move.ID, Hash: move.Hash}
	return replica.Inspect(ctx, r, func(c *core.Core) bool { return c.Graph().HadOffice(ref) })
}

// listed returns the newest cards, of which it only tells whether they are open.
func (t *table) listed(ctx context.Context) ([]*board, error) {
	edition := t.edition()
	if t.framed == edition {
		return t.frames, nil
	}
	rows, err := t.store.FramingMoves(ctx, t.room.ID, 2*chat.MaxCards)
	if err != nil {
		return nil, err
	}
	var list []*board
	byID := map[ordering.EntryID]*board{}
	for _, row := range slices.Backward(rows) {
		if row.Line.ReplyTo == nil {
			continue
		}
		b := byID[*row.Line.ReplyTo]
		if b == nil {
			message, err := t.history.Row(ctx, t.room, row.Line.ReplyTo.String())
			if chat.CodeOf(err) == chat.CodeNotFound {
				continue
			} else if err != nil {
				return nil, err
			}
			b = &board{Board: card.New(message.ID.String(), message.ClientKey), message: message}
			byID[message.ID], list = b, append(list, b)
		}
		if err := t.play(ctx, b, &row, row.Index > 0); err != nil {
			return nil, err
		}
	}
	t.frames, t.framed = slices.DeleteFunc(list, func(b *board) bool { return b.Opening() == nil }), edition
	return t.frames, nil
}

// named returns the ids of the cards that a query asks for.
func (t *table) named(ctx context.Context, q chat.CardQuery) ([]string, error) {
	ids := slices.Clone(q.IDs)
	if !q.Open && q.Newest == 0 {
		return ids, nil
	}
	list, err := t.listed(ctx)
	open := 0
	for i, b := range slices.Backward(list) {
		isOpen := q.Open && b.Close() == nil && open < chat.MaxCards
		if isOpen {
			open++
		}
		if isOpen || len(list)-i <= q.Newest {
			ids = append(ids, b.message.ID.String())
		}
	}
	return ids, err
}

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

// maxBoards limits the cached cards per room. It is the most that a single query can ask for.
const maxBoards = 3 * chat.MaxCards

// maxFramingMoves is the number of moves from which the newest cards are listed: an opening and a close for each.
const maxFramingMoves = 2 * chat.MaxCards

// roomCards caches the cards of one room. The channel turn acts as its mutex.
type roomCards struct {
	followed []ordering.RoomID // the successors at the time of caching, which decide whose moves count
	room     *replica.Room
	origin   ordering.Origin // changes when the room starts over, which can give final moves other positions (P11)
	store    *storage.Store
	history  *history.History
	turn     chan struct{}

	boards map[string]*board
	// frames caches the newest cards, oldest first, with only their opening and closing moves applied.
	frames []*board
	framed uint64 // the edition at which frames was loaded
	// framing is the revision of the moves that frames was built from. framesWhole is set if the messages of all their
	// cards were final then.
	framing     storage.Revision
	framesWhole bool

	overdue map[string]*overdue // keyed by card ID
}

// board is the cached state of a card, with the position up to which its moves were replayed.
type board struct {
	*card.Board
	message storage.Row
	gone    bool   // the card's message was deleted or forgotten
	settled []byte // position of the last final move that was applied
	edition uint64
	agreed  bool               // for minutes: they match the local history
	closer  ordering.DeviceKey // the device that wrote the closing move
	// devices has the device of each person's last move.
	devices map[ordering.PersonKey]ordering.DeviceKey
	// disowned has the people whose votes are ignored because they came from a device that was left behind.
	disowned []ordering.PersonKey

	byAdmin, byAdminKnown bool // see [board.loadByAdmin]
}

// edition returns a version number that changes whenever cached cards may be stale. It is never 0.
func (t *roomCards) edition() uint64 {
	e := 2*t.store.Edition() + 1
	if t.isWhole() {
		e++
	}
	return e
}

// isWhole reports whether the local history has no gaps before its last final line. The history may have gaps
// while the room is being joined. A former member that asks to return fetches nothing until it is admitted, so its history
// stays whole until then.
func (t *roomCards) isWhole() bool {
	v := t.room.View()
	isFormer := v.Removed || v.Former(v.Origin.Device)
	return v.Meta.State != string(chat.Joining) || isFormer && len(v.Meta.Target) == 0
}

// board returns a card with all its moves applied. It loads only the moves after the last cached final move.
func (t *roomCards) board(ctx context.Context, id string) (*board, error) {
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
		b.gone = t.isGone(ctx, &row)
		if !b.gone {
			if err := t.read(ctx, b); err != nil {
				return nil, err
			}
		}
		b.edition = edition
	}
	if b.gone || b.Opening() == nil {
		return nil, card.ErrNoCard
	}
	return b, b.loadByAdmin(ctx, t.room)
}

// isGone reports whether a message is not, or is no longer, a card. A posted result is ruled out first,
// because rendering it would deadlock on the lock of t.
func (t *roomCards) isGone(ctx context.Context, row *storage.Row) bool {
	return row.Hidden || entrytext.IsResult(row) || t.history.MessageOf(ctx, t.room, *row).Card == ""
}

func (t *roomCards) add(id string, row *storage.Row) *board {
	for other := range t.boards {
		if len(t.boards) < maxBoards {
			break
		}
		delete(t.boards, other)
	}
	t.boards[id] = &board{Board: card.New(row.ID.String(), row.ClientKey), settled: storage.FinalPlace(0)}
	return t.boards[id]
}

// read replays the moves after b.settled. Moves that follow one that cannot be decrypted yet are applied as
// tentative.
func (t *roomCards) read(ctx context.Context, b *board) error {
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
		if t.room.View().IsDisowned(row.ID.Origin.Device, row.WallMS) {
			b.noteDisowned(row)
			continue
		}
		if err := t.play(ctx, b, row, final); err != nil {
			return err
		}
		if final {
			b.settled = row.Place()
		}
	}
	return nil
}

// noteDisowned records the author of an ignored move, if the move is a vote.
func (b *board) noteDisowned(row *storage.Row) {
	if card.Decode(row.Line.Text).Do == chat.DoVote && !slices.Contains(b.disowned, row.ClientKey) {
		b.disowned = append(b.disowned, row.ClientKey)
	}
}

// play applies a stored move to b. A move that has no effect is not an error.
func (t *roomCards) play(ctx context.Context, b *board, row *storage.Row, final bool) (err error) {
	m := card.Played{
		Move: card.Decode(row.Line.Text),
		ID:   row.ID.String(),
		By:   card.Voter{Key: row.ClientKey, Name: row.Line.Sender},
		Time: entrytext.WrittenAt(row.WallMS),
		Home: row.ID.Origin.Device == b.message.ID.Origin.Device,
	}
	if final {
		m.Index = row.Index
	}
	if m.DependsOnAdmin() && row.ClientKey != b.message.ClientKey {
		m.Admin, err = ByAdministrator(ctx, t.room, row)
		if err != nil {
			return err
		}
	}
	if b.devices == nil {
		b.devices = map[ordering.PersonKey]ordering.DeviceKey{}
	}
	b.devices[row.ClientKey] = row.ID.Origin.Device
	if b.Play(m) == nil && m.Do == chat.DoClose {
		b.closer = row.ID.Origin.Device
	}
	return nil
}

// ByAdministrator reports whether a move's device was an administrator when it wrote the move, for
// card.Played.Admin. An archive has no graph to check, so there the result is always true.
func ByAdministrator(ctx context.Context, r *replica.Room, move *storage.Row) (bool, error) {
	if r.IsArchive() {
		return true, nil
	}
	ref := ordering.Ref{EntryID: move.ID, Hash: move.Hash}
	return replica.Inspect(ctx, r, func(c *core.Core) bool { return c.Graph().HadOffice(ref) })
}

// listed returns the newest cards with only their opening and closing moves applied, which is enough to tell
// whether they are open.
func (t *roomCards) listed(ctx context.Context) ([]*board, error) {
	edition := t.edition()
	if t.framed == edition {
		return t.frames, nil
	}
	revision, err := t.store.FramingRevision(ctx, t.room.ID, maxFramingMoves)
	if err != nil {
		return nil, err
	}
	if t.framesWhole && revision == t.framing { // reading the openings again would be most of the work
		t.framed = edition
		return t.frames, nil
	}
	rows, err := t.store.FramingMoves(ctx, t.room.ID, maxFramingMoves)
	if err != nil {
		return nil, err
	}
	whole := true
	var list []*board
	byID := map[ordering.EntryID]*board{}
	for _, row := range slices.Backward(rows) {
		if row.Line.ReplyTo == nil {
			continue
		}
		b := byID[*row.Line.ReplyTo]
		if b == nil {
			message, err := t.history.Row(ctx, t.room, row.Line.ReplyTo.String())
			whole = whole && err == nil && message.Index > 0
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
	t.framing, t.framesWhole = revision, whole
	return t.frames, nil
}

// named returns the ids of the cards that a query asks for.
func (t *roomCards) named(ctx context.Context, q chat.CardQuery) ([]string, error) {
	ids := slices.Clone(q.IDs)
	if q.Roll {
		roll, err := t.standing(ctx, chat.CardRoll)
		if err != nil {
			return nil, err
		} else if roll != nil {
			ids = append(ids, roll.message.ID.String())
		}
	}
	if q.Agenda {
		agenda, err := t.newestOfficial(ctx, chat.CardAgenda)
		if err != nil {
			return nil, err
		} else if agenda != nil {
			ids = append(ids, agenda.message.ID.String())
		}
	}
	if !q.Open && q.Newest == 0 {
		return ids, nil
	}
	list, err := t.listed(ctx)
	open := 0
	for i, b := range slices.Backward(list) {
		wantsMoreOpen := q.Open && open < chat.MaxCards
		isOpen := wantsMoreOpen && b.Close() == nil && b.Opening().Type != chat.CardRoll
		if isOpen {
			open++
		}
		if isOpen || len(list)-i <= q.Newest {
			ids = append(ids, b.message.ID.String())
		}
	}
	return ids, err
}

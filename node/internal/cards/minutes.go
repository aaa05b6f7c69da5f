package cards

import (
	"context"
	"io"
	"slices"

	"tertulia/chat"
	"tertulia/internal/earlier"
	"tertulia/internal/meeting/card"
	"tertulia/node/internal/host"
	"tertulia/node/internal/minutes"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage"
)

// Minutes writes the document of a chat.CardMinutes card to w.
func (k *Manager) Minutes(ctx context.Context, room, id string, form chat.MinutesForm, w io.Writer) error {
	room, id = earlier.Locate(room, id)
	r, err := k.rooms.Find(ctx, room)
	if err != nil {
		return err
	}
	return k.minutesBuilder(r).Write(ctx, id, form, w)
}

// signature returns the move that signs a minutes card, after checking that the minutes match the local
// history. A successful check is cached.
func (k *Manager) signature(ctx context.Context, r *replica.Room, id string) (m card.Move, err error) {
	var of *board
	agreed := false
	err = k.withRoomCards(ctx, r, func(t *roomCards) (err error) {
		of, err = t.board(ctx, id)
		if err == nil && of.Opening().Type == chat.CardMinutes {
			m, agreed = of.Opening().Stretch.Signature(), of.agreed
			err = t.checkNotReplaced(ctx, of)
		}
		return err
	})
	if err != nil || agreed {
		return m, err
	}
	if err := k.minutesBuilder(r).Check(ctx, id); err != nil {
		return m, err
	}
	return m, k.withRoomCards(ctx, r, func(*roomCards) error {
		of.agreed = true
		return nil
	})
}

func (k *Manager) minutesBuilder(r *replica.Room) *minutes.Builder {
	return &minutes.Builder{
		Room:    r,
		Store:   k.host.Store,
		History: k.history,
		Look: func(ctx context.Context, id string, f func(*card.Board) error) error {
			return k.WithBoard(ctx, r, id, f)
		},
		Admin:    func(ctx context.Context, move *storage.Row) (bool, error) { return ByAdministrator(ctx, r, move) },
		Official: func(ctx context.Context, message *storage.Row) (bool, error) { return isOfficial(ctx, r, message) },
		RollAt: func(ctx context.Context, index uint64) (entries []card.Entry, quorum string, err error) {
			err = k.withRoomCards(ctx, r, func(t *roomCards) error {
				entries, quorum, err = t.rollAt(ctx, index)
				return err
			})
			return entries, quorum, err
		},
		Corrected: func(
			ctx context.Context,
			by ordering.PersonKey,
			s *card.MinutesRange,
		) (list []minutes.Earlier, err error) {
			official := r.View().Room.Admin && host.IsOwner(ctx)
			err = k.withRoomCards(ctx, r, func(t *roomCards) error {
				list, err = t.correctedBy(ctx, s, by, official)
				return err
			})
			return list, err
		},
		HasOlderMember: k.hasOlderMember(r.View()),
	}
}

// rollAt returns the roll that the room used when the line with a final index was written, or nothing if it had none.
func (t *roomCards) rollAt(ctx context.Context, index uint64) (entries []card.Entry, quorum string, err error) {
	rolls, err := t.newestOfType(ctx, chat.CardRoll)
	if err != nil {
		return nil, "", err
	}
	for _, current := range rolls {
		if !current.isOfficial(t.room) {
			continue
		}
		past, err := t.replayUpTo(ctx, &current.message, index)
		switch {
		case err != nil:
			return nil, "", err
		case past.Opening() == nil: // it was opened later
			continue
		case past.Close() == nil:
			entries, quorum = past.Roll()
		}
		break
	}
	return entries, quorum, nil
}

// replayUpTo returns the state of the card in message after the moves up to a final index.
func (t *roomCards) replayUpTo(ctx context.Context, message *storage.Row, index uint64) (*board, error) {
	b := &board{Board: card.New(message.ID.String(), message.ClientKey), message: *message}
	moves, err := t.store.Moves(ctx, t.room.ID, message.ID, storage.FinalPlace(0))
	if err != nil {
		return nil, err
	}
	for i := range moves {
		move := &moves[i]
		if move.Index == 0 || move.Index > index || !move.Line.Readable {
			continue
		}
		if err := t.play(ctx, b, move, true); err != nil {
			return nil, err
		}
	}
	return b, nil
}

// isCorrectedBy reports whether the minutes b are replaced by later ones with the range s. Only their author or an
// administrator can replace minutes.
func (b *board) isCorrectedBy(s *card.MinutesRange, author ordering.PersonKey, official bool) bool {
	mayReplace := official || author == b.message.ClientKey
	return mayReplace && s.Corrects(b.Opening().Stretch)
}

// replacementOf returns the id of the newest minutes that replace the minutes b, or "".
func (t *roomCards) replacementOf(ctx context.Context, b *board) (string, error) {
	all, err := t.newestOfType(ctx, chat.CardMinutes)
	for _, later := range all {
		isLater := slices.Compare(later.message.Place(), b.message.Place()) > 0
		if isLater && b.isCorrectedBy(later.Opening().Stretch, later.message.ClientKey, later.isOfficial(t.room)) {
			return later.message.ID.String(), nil
		}
	}
	return "", err
}

func (t *roomCards) checkNotReplaced(ctx context.Context, b *board) error {
	later, err := t.replacementOf(ctx, b)
	if later != "" {
		return chat.Errorf(chat.CodeExpired, "These minutes have been replaced by a corrected version.").
			WithHint("Read and sign the newer minutes.")
	}
	return err
}

// correctedBy returns the minutes that new ones with the range s replace, oldest first.
func (t *roomCards) correctedBy(
	ctx context.Context,
	s *card.MinutesRange,
	author ordering.PersonKey,
	official bool,
) ([]minutes.Earlier, error) {
	all, err := t.newestOfType(ctx, chat.CardMinutes)
	var list []minutes.Earlier
	for _, b := range slices.Backward(all) {
		if b.isCorrectedBy(s, author, official) {
			list = append(list, minutes.Earlier{Opening: b.Opening(), DrawnMS: max(b.message.WallMS, 0)})
		}
	}
	return list, err
}

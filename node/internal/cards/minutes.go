package cards

import (
	"context"
	"io"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
	"tertulia/node/internal/minutes"
	"tertulia/node/internal/replica"
	"tertulia/storage"
)

// Minutes writes the document of a chat.CardMinutes card to w.
func (k *Manager) Minutes(ctx context.Context, room, id string, form chat.MinutesForm, w io.Writer) error {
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
		if of, err = t.board(ctx, id); err == nil && of.Opening().Type == chat.CardMinutes {
			m, agreed = of.Opening().Stretch.Signature(), of.agreed
		}
		return err
	})
	if err != nil || agreed {
		return m, err
	}
	if err := k.minutesBuilder(r).Check(ctx, id); err != nil {
		return m, err
	}
	return m, k.withRoomCards(ctx, r, func(*roomCards) error { of.agreed = true; return nil })
}

func (k *Manager) minutesBuilder(r *replica.Room) *minutes.Builder {
	return &minutes.Builder{
		Room: r, Store: k.host.Store, History: k.history,
		Look: func(ctx context.Context, id string, f func(*card.Board) error) error {
			return k.WithBoard(ctx, r, id, f)
		},
		Admin:    func(ctx context.Context, move *storage.Row) (bool, error) { return ByAdministrator(ctx, r, move) },
		Official: func(ctx context.Context, message *storage.Row) (bool, error) { return isOfficial(ctx, r, message) },
	}
}

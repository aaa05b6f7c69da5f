package portable

import (
	"context"
	"sync"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage"
)

// An archive is a room that was imported. It has lines on the disk and a view like any room, but
// no core and no goroutine. No member ever hears of it.

const maxArchives = 256

// stateImporting is an archive that is not complete yet. If the import is interrupted, the archive
// is deleted.
const stateImporting = "importing"

// Archives makes and deletes the rooms that are imported.
type Archives struct {
	host  *host.Host
	rooms *registry.Registry
	env   *replica.Env
	erase func(context.Context, ordering.RoomID) error

	importing sync.Mutex // held while an archive is made or removed
}

// NewArchives returns the archives among rooms. erase deletes all that the disk has of a room.
func NewArchives(e *replica.Env, rooms *registry.Registry, erase func(context.Context, ordering.RoomID) error) *Archives {
	return &Archives{host: e.Host, rooms: rooms, env: e, erase: erase}
}

// IsHidden reports whether a room of the disk is an archive that nobody sees.
func IsHidden(state string) bool { return state == stateImporting || state == storage.StateDropped }

// DropArchive takes an archive from the list, and deletes it.
func (as *Archives) DropArchive(ctx context.Context, r *replica.Room) error {
	if !as.importing.TryLock() {
		return errImporting
	}
	defer as.importing.Unlock()
	if err := as.discard(ctx, r.View().Meta); err != nil {
		return err
	}
	as.rooms.ForgetArchive(r.ID)
	as.host.Notify(chat.Changes{All: true})
	return nil
}

// discard deletes an archive in the background.
func (as *Archives) discard(ctx context.Context, meta storage.Room) error {
	meta.State = storage.StateDropped
	if err := as.host.Store.Commit(ctx, &storage.Write{Room: meta.ID, Meta: &meta}); err != nil {
		return err
	}
	as.host.Go(func(ctx context.Context) {
		if err := as.erase(ctx, meta.ID); err != nil && ctx.Err() == nil {
			as.host.Log.Warn("could not delete a room", "room", meta.ID.String(), "err", err)
		}
	})
	return nil
}

// DiscardHidden deletes what the last run has left of archives and deleted rooms.
func (as *Archives) DiscardHidden(ctx context.Context) error {
	metas, err := as.host.Store.Rooms(ctx)
	for _, m := range metas {
		if err == nil && IsHidden(m.State) {
			err = as.discard(ctx, m)
		}
	}
	return err
}

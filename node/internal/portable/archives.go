package portable

import (
	"context"
	"slices"
	"sync"

	"tertulia/chat"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/filecache"
	"tertulia/node/internal/host"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
)

// maxArchives limits the archives of a node. An archive is an imported, read-only room. It has stored lines
// and a view, but no core or goroutine, and is never shared with peers.

const maxArchives = 256

// stateImporting is the room state of an incomplete archive. If the import is interrupted, the archive is
// deleted.
const stateImporting = "importing"

// Archives exports rooms, and imports and deletes archives.
type Archives struct {
	host  *host.Host
	rooms *registry.Registry
	env   *replica.Env
	cache *filecache.Cache
	erase func(context.Context, ordering.RoomID) error

	// Misstates reports whether an export must leave out the text of a line. It may be nil.
	Misstates Filter

	importing sync.Mutex // held while an archive is made or removed
}

// NewArchives returns an Archives for the given registry. erase must delete all stored data of a room.
func NewArchives(
	e *replica.Env,
	rooms *registry.Registry,
	cache *filecache.Cache,
	erase func(context.Context, ordering.RoomID) error,
) *Archives {
	return &Archives{host: e.Host, rooms: rooms, env: e, cache: cache, erase: erase}
}

// Open loads an archive's authors, receipts and settings, but not its lines.
func Open(ctx context.Context, e *replica.Env, meta storage.Room) (*replica.Room, error) {
	authors, err := e.Host.Store.Authors(ctx, meta.ID)
	if err != nil {
		return nil, err
	}
	receipts, err := e.Host.Store.Receipts(ctx, meta.ID)
	if err != nil {
		return nil, err
	}
	total, _, err := e.Host.Store.Counts(ctx, meta.ID)
	if err != nil {
		return nil, err
	}
	v := &roomview.View{Meta: meta, Names: make(map[ordering.DeviceKey]string), NameOwners: make(roomview.NameOwners)}
	for _, a := range slices.Backward(authors) { // of two people with one name, the first has it without a tag
		if a.Device != (ordering.DeviceKey{}) {
			v.Names[a.Device] = a.Name
		} else {
			v.NameOwners[naming.Outline(a.Name)] = a.Person
		}
	}
	for _, r := range receipts {
		v.Readers = append(v.Readers, roomview.Reader{
			Key:    r.Person,
			Reader: chat.Reader{Person: v.PersonOf(r.Person, r.Name), UpTo: r.UpTo},
		})
	}
	v.Readers = roomview.OnePerPerson(v.Readers)
	v.Order.FinalIndex = total
	v.Room = chat.Room{
		ID:         meta.ID.String(),
		Name:       meta.Name,
		Order:      entrytext.OrderOf(meta.Mode),
		State:      chat.Archived,
		FinalIndex: total,
		Waiting:    v.Waiting(),
	}
	v.Room.Settings, err = loadSettings(ctx, e.Host, meta.ID)
	if err != nil {
		return nil, err
	}
	return replica.NewArchive(e, v), nil
}

// IsHidden reports whether a stored room in this state is hidden because it is being imported or deleted.
func IsHidden(state string) bool { return state == stateImporting || state == storage.StateDropped }

// DropArchive removes an archive from the room list and deletes it.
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
	return as.host.Store.Put(ctx, host.SettingRoom+r.ID.String(), nil) // importing the file again would reuse the id and its settings
}

// discard deletes an archive in the background.
func (as *Archives) discard(ctx context.Context, meta storage.Room) error {
	meta.State = storage.StateDropped
	if err := as.host.Store.Commit(ctx, &storage.Write{Room: meta.ID, Meta: &meta}); err != nil {
		return err
	}
	as.eraseLater(meta.ID)
	return nil
}

// eraseLater deletes a room in storage.StateDropped, and its files, in the background.
func (as *Archives) eraseLater(id ordering.RoomID) {
	as.host.Go(func(ctx context.Context) {
		if err := as.erase(ctx, id); err != nil && ctx.Err() == nil {
			as.host.Log.Warn("could not delete a room", "room", id.String(), "err", err)
		}
	})
}

// DiscardHidden deletes the incomplete archives and partly deleted rooms left over from before the restart.
func (as *Archives) DiscardHidden(ctx context.Context) error {
	metas, err := as.host.Store.Rooms(ctx)
	for _, m := range metas {
		if err == nil && IsHidden(m.State) {
			err = as.discard(ctx, m)
		}
	}
	return err
}

package filecache

import (
	"context"
	"slices"
	"sync"

	"tertulia/internal/async/longlock"
	"tertulia/node/internal/host"
	"tertulia/ordering"
	"tertulia/storage"
	"tertulia/storage/files"
)

// localReader is a placeholder in a file's holder list for people who downloaded it locally, not as member
// devices: a phone user, or the host of the phone that sent the file.
var localReader ordering.DeviceKey

// reliedOn is a placeholder in a file's holder list. It says that another member has cleared the file because this device keeps it.
var reliedOn = ordering.DeviceKey{1}

// holders stores which devices have confirmed a complete copy of a file. A device stays listed if it clears the file later.
type holders struct {
	store  *storage.Store
	cache  sync.Map       // files.ID to []ordering.DeviceKey; a stored slice is never modified
	adding longlock.Mutex // serializes add, across its commit
}

// of returns the holders of a file. After a read error it returns none.
func (h *holders) of(ctx context.Context, id files.ID) (list []ordering.DeviceKey) {
	cached, ok := h.cache.Load(id)
	if !ok {
		stored, err := h.store.Get(ctx, host.SettingHolders+id.String())
		if err != nil || len(stored)%len(localReader) != 0 {
			return nil
		}
		for key := range slices.Chunk(stored, len(localReader)) {
			list = append(list, ordering.DeviceKey(key))
		}
		cached, _ = h.cache.LoadOrStore(id, list)
	}
	return cached.([]ordering.DeviceKey)
}

// add records a holder, and reports whether it is new. If the commit fails, the record lasts until the node stops.
func (h *holders) add(ctx context.Context, id files.ID, d ordering.DeviceKey) (added bool, err error) {
	h.adding.Lock()
	defer h.adding.Unlock()
	ctx = context.WithoutCancel(ctx)
	list := h.of(ctx, id)
	if slices.Contains(list, d) {
		return false, nil
	}
	list = append(slices.Clone(list), d)
	var stored []byte
	for _, key := range list {
		stored = append(stored, key[:]...)
	}
	err = h.store.Put(ctx, host.SettingHolders+id.String(), stored)
	h.cache.Store(id, list)
	return true, err
}

// forget deletes the records of some files.
func (h *holders) forget(ctx context.Context, list []files.ID) error {
	put := make(map[string][]byte)
	for _, id := range list {
		if len(h.of(ctx, id)) > 0 {
			put[host.SettingHolders+id.String()] = nil
		}
		h.cache.Delete(id)
	}
	if len(put) == 0 {
		return nil
	}
	return h.store.Commit(ctx, &storage.Write{Put: put})
}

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

// holders stores which devices have confirmed a complete copy of a file. A device that has kept the file stays listed if it
// clears the file later, because its user has had the file. A device that only carried the file is listed until it has evicted it.
type holders struct {
	listed   deviceLists
	carriers deviceLists    // the devices that have had only a carried copy, including those that have evicted it
	changing longlock.Mutex // serializes changes, across their commits
}

func newHolders(store *storage.Store) *holders {
	return &holders{
		listed:   deviceLists{store: store, prefix: host.SettingHolders},
		carriers: deviceLists{store: store, prefix: host.SettingCarriers},
	}
}

// of returns the holders of a file. After a read error it returns none.
func (h *holders) of(ctx context.Context, id files.ID) []ordering.DeviceKey {
	return h.listed.of(ctx, id)
}

// hasOnlyCarried reports whether d has had a carried copy of a file, and is not known to have kept the file.
func (h *holders) hasOnlyCarried(ctx context.Context, id files.ID, d ordering.DeviceKey) bool {
	return slices.Contains(h.carriers.of(ctx, id), d)
}

// hasKept reports whether d is a holder of a file for good.
func (h *holders) hasKept(ctx context.Context, id files.ID, d ordering.DeviceKey) bool {
	return slices.Contains(h.of(ctx, id), d) && !h.hasOnlyCarried(ctx, id, d)
}

// note records which copy of a file d has, and reports whether the list of holders has changed. If the commit fails, the
// record lasts until the node stops.
func (h *holders) note(ctx context.Context, id files.ID, d ordering.DeviceKey, held peerCopy) (isChanged bool, err error) {
	h.changing.Lock()
	defer h.changing.Unlock()
	ctx = context.WithoutCancel(ctx)
	if h.hasKept(ctx, id, d) {
		return false, nil
	}
	put := make(map[string][]byte)
	isChanged = h.listed.set(ctx, put, id, d, held != noCopy)
	if held != noCopy {
		h.carriers.set(ctx, put, id, d, held == carriedCopy)
	}
	return isChanged, h.commit(ctx, put)
}

// forget deletes the records of some files.
func (h *holders) forget(ctx context.Context, list []files.ID) error {
	put := make(map[string][]byte)
	for _, id := range list {
		h.listed.forget(ctx, put, id)
		h.carriers.forget(ctx, put, id)
	}
	return h.commit(ctx, put)
}

func (h *holders) commit(ctx context.Context, put map[string][]byte) error {
	if len(put) == 0 {
		return nil
	}
	return h.listed.store.Commit(ctx, &storage.Write{Put: put})
}

// deviceLists stores a list of devices for each file. Each list is a setting whose key is the prefix and the file's id.
type deviceLists struct {
	store  *storage.Store
	prefix string
	cache  sync.Map // files.ID to []ordering.DeviceKey; a stored slice is never modified
}

func (l *deviceLists) of(ctx context.Context, id files.ID) (list []ordering.DeviceKey) {
	cached, ok := l.cache.Load(id)
	if !ok {
		stored, err := l.store.Get(ctx, l.prefix+id.String())
		if err != nil || len(stored)%len(localReader) != 0 {
			return nil
		}
		for key := range slices.Chunk(stored, len(localReader)) {
			list = append(list, ordering.DeviceKey(key))
		}
		cached, _ = l.cache.LoadOrStore(id, list)
	}
	return cached.([]ordering.DeviceKey)
}

// set adds d to a file's list or takes it out, and reports whether the list has changed. The changed setting goes into put,
// which the caller must commit.
func (l *deviceLists) set(ctx context.Context, put map[string][]byte, id files.ID, d ordering.DeviceKey, isListed bool) bool {
	list := slices.Clone(l.of(ctx, id))
	at := slices.Index(list, d)
	switch {
	case isListed && at < 0:
		list = append(list, d)
	case !isListed && at >= 0:
		list = slices.Delete(list, at, at+1)
	default:
		return false
	}
	var stored []byte
	for _, key := range list {
		stored = append(stored, key[:]...)
	}
	put[l.prefix+id.String()] = stored
	l.cache.Store(id, list)
	return true
}

// forget empties a file's list. The deleted setting goes into put, which the caller must commit.
func (l *deviceLists) forget(ctx context.Context, put map[string][]byte, id files.ID) {
	if len(l.of(ctx, id)) > 0 {
		put[l.prefix+id.String()] = nil
	}
	l.cache.Delete(id)
}

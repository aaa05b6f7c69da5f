package mailbox

import (
	"context"
	"errors"
	"slices"

	"tertulia/node/internal/replica"
	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/storage"
	"tertulia/storage/files"
)

// Erase asks a mailbox to erase the bodies of entries, and the files that no other entry refers to (M8).
// Invalid releases are ignored. The reply reports whether the mailbox had all the entries; if not, the caller
// must retry.
var Erase = define("erase", (*Mailbox).erase)

// Release is a signed permission to erase an entry's body.
type Release struct {
	Entry     EntryID
	Signature []byte // an ordering.Release
}

func (m *Mailbox) erase(
	ctx context.Context,
	d ordering.DeviceKey,
	id ordering.RoomID,
	releases []Release,
) (all bool, err error) {
	malformed := func(r Release) bool { return len(r.Signature) != len(ordering.Release{}) }
	if len(releases) > MaxOffers || slices.ContainsFunc(releases, malformed) {
		return false, Malformed
	}
	r, k, err := m.member(d, id)
	if err != nil {
		return false, err
	}
	defer k.writeMu.Unlock()
	all = true
	released := make(ordering.Released)
	ids := make(map[EntryID]bool)
	freed := 0
	for _, release := range releases {
		e, _, err := m.host.Store.Entry(ctx, id, ordering.EntryID(release.Entry))
		if errors.Is(err, storage.ErrNotFound) {
			all = false
			continue
		}
		if err != nil {
			return false, err
		}
		erased := e.Release(ordering.Release(release.Signature))
		may, err := replica.Inspect(ctx, r, func(c *core.Core) bool { return c.Graph().MayLackBody(erased) })
		if err != nil {
			return false, err
		}
		// Include entries that are already erased, because the control log may have delivered the body again.
		if may && !ids[release.Entry] {
			released[e.Hash()] = erased
			ids[release.Entry] = true
			freed += max(0, len(e.Bytes())-len(erased.Bytes()))
		}
	}
	if len(released) == 0 {
		return all, nil
	}
	if err := r.EraseBodies(ctx, released); err != nil {
		return false, err
	}
	r.OnDeletion() // purge remnants of the bodies from the disk
	m.mu.Lock()
	k.entryBytes -= int64(freed)
	m.mu.Unlock()
	m.changed(id)
	return all, m.noteFiles(ctx, id, k, k.without(ids))
}

// without returns the records of the files that the given entries refer to, with those references removed.
// The caller must hold [storedRoom.writeMu].
func (k *storedRoom) without(entries map[EntryID]bool) map[files.ID]keptFile {
	changed := make(map[files.ID]keptFile)
	gone := func(e EntryID) bool { return entries[e] }
	for id, f := range k.files {
		if slices.ContainsFunc(f.Entries, gone) {
			f.Entries = slices.DeleteFunc(slices.Clone(f.Entries), gone)
			changed[id] = f
		}
	}
	return changed
}

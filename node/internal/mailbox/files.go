package mailbox

import (
	"context"
	"encoding/hex"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
	"tertulia/storage/files"
)

// Limits of the files of a room (M7).
const (
	MaxOffers   = 256                 // files or releases in one call
	maxFiles    = storage.MaxSettings // at a time
	maxNamings  = 64                  // entries that are noted for one file
	partialDays = 7                   // for which a file that does not come whole keeps its space
	leastFile   = 4 << 10             // bytes that a file takes on a disk
)

// keptFile is what the disk has of a file of a room, beside its pieces. A value does not change.
type keptFile struct {
	Size    int64     // bytes
	Entries []EntryID // that name it
	Offered time.Time // when the last of them was first offered
}

// OfferFiles tells a mailbox of files, which it then fetches from the members. Without files it only asks how full
// the mailbox is. The asker is sent News from then on.
var OfferFiles = define("files", (*Mailbox).offer)

// Offer says that an entry names a file.
type Offer struct {
	Entry EntryID
	File  []byte // its id
	Size  int64  // bytes
}

// Offered is the reply of OfferFiles.
type Offered struct {
	Fates []Fate // one for each offer
	roomview.Space
	Since int64 // when the mailbox began its copy of the room, in Unix nanoseconds; another copy knows nothing of earlier calls
}

// Fate says what has become of an offer.
type Fate string

// The fates. Any but the first two may change.
const (
	Whole    Fate = "whole"
	Obsolete Fate = "obsolete" // the entry is erased, or older than files are kept
	Coming   Fate = "coming"
	Early    Fate = "early" // the entry is not here yet
	NoSpace  Fate = "no-space"
)

// member returns a room with its turn held, if a device is a member of it.
func (m *Mailbox) member(d ordering.DeviceKey, id ordering.RoomID) (*replica.Room, *kept, error) {
	r := m.rooms.Room(id)
	if r == nil || !r.View().Member[d] {
		return nil, nil, UnknownRoom
	}
	k, err := m.take(id)
	return r, k, err
}

func (m *Mailbox) offer(ctx context.Context, d ordering.DeviceKey, id ordering.RoomID, offers []Offer) (reply Offered, err error) {
	malformed := func(o Offer) bool { return len(o.File) != len(files.ID{}) || o.Size < 0 || o.Size > files.MaxSize }
	if len(offers) > MaxOffers || slices.ContainsFunc(offers, malformed) {
		return reply, Malformed
	}
	r, k, err := m.member(d, id)
	if err != nil {
		return reply, err
	}
	defer k.turn.Unlock()
	m.mu.Lock()
	k.askers[d] = asker{k.askers[d].knows, k.askers[d].waits || len(offers) > 0}
	m.mu.Unlock()
	for _, o := range offers {
		fate, err := m.takeFile(ctx, r, k, o)
		if err != nil {
			return reply, err
		}
		if fate == Coming {
			m.cache.Fetch(r, d, &ordering.File{ID: ordering.Hash(o.File), Size: uint64(o.Size)}) //nolint:gosec // checked above
		}
		reply.Fates = append(reply.Fates, fate)
	}
	if len(offers) > 0 {
		m.changed(id)
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	reply.Space, reply.Since = m.space(k), k.Since.UnixNano()
	k.askers[d] = asker{reply.Space, k.askers[d].waits}
	return reply, nil
}

// takeFile notes an offered file, if it may stay. The caller holds the room's turn.
func (m *Mailbox) takeFile(ctx context.Context, r *replica.Room, k *kept, o Offer) (Fate, error) {
	e, arrived, err := m.host.Store.Entry(ctx, r.ID, ordering.EntryID(o.Entry))
	switch {
	case errors.Is(err, storage.ErrNotFound):
		return Early, nil
	case err != nil:
		return "", err
	case e.Erased || !e.Kind.Said():
		return Obsolete, nil
	}
	id, fate := files.ID(o.File), Coming
	f, known := k.files[id]
	before := f.Size
	f.Size = max(f.Size, o.Size, leastFile) // an offer with a wrong size frees no space
	if size, _, here := m.cache.Store.Used(id); here {
		f.Size, fate = max(size, leastFile), Whole
	}
	fresh := !slices.Contains(f.Entries, o.Entry) && len(f.Entries) < maxNamings
	switch {
	case !known && !arrived.IsZero() && outlived(arrived, m.fileDays(k)):
		return Obsolete, nil
	case (!known || fate == Coming && f.Size > before) && !m.hasSpace(k, f.Size-before):
		return NoSpace, nil
	case fresh:
		f.Entries, f.Offered = append(slices.Clone(f.Entries), o.Entry), time.Now()
	case f.Size == before:
		return fate, nil
	}
	return fate, m.noteFiles(ctx, r.ID, k, map[files.ID]keptFile{id: f})
}

// outlived reports whether some days have passed since a time. Negative days never do.
func outlived(since time.Time, days int) bool {
	return days >= 0 && int(time.Since(since)/host.Day) >= days
}

func (m *Mailbox) fileDays(k *kept) int {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.limitsOf(k).FileDays
}

func filesKey(room ordering.RoomID) string { return host.SettingMailboxFile + room.String() + "/" }

// noteFiles replaces the records of some files of a room. A file without entries goes, and so do its pieces unless
// another room names it. The caller holds the room's turn.
func (m *Mailbox) noteFiles(ctx context.Context, room ordering.RoomID, k *kept, changed map[files.ID]keptFile) (err error) {
	if len(changed) == 0 {
		return nil
	}
	put := make(map[string][]byte)
	var gone []files.ID
	for id, f := range changed {
		if key := filesKey(room) + id.String(); len(f.Entries) == 0 {
			put[key], gone = nil, append(gone, id)
		} else if put[key], err = json.Marshal(f); err != nil {
			return err
		}
	}
	ctx = context.WithoutCancel(ctx)
	if err := m.host.Store.Commit(ctx, &storage.Write{Put: put}); err != nil {
		return err
	}
	m.mu.Lock()
	for id, f := range changed {
		k.fileBytes -= k.files[id].Size
		if delete(k.files, id); len(f.Entries) > 0 {
			k.files[id], k.fileBytes = f, k.fileBytes+f.Size
		}
	}
	m.mu.Unlock()
	m.changed(room)
	return m.cache.Drop(ctx, gone) // after a crash, the next start does it
}

// loadFiles reads what noteFiles has stored.
func (m *Mailbox) loadFiles(ctx context.Context, room ordering.RoomID, k *kept) error {
	stored, err := m.host.Store.Settings(ctx, filesKey(room))
	for key, b := range stored {
		var f keptFile
		id, _ := hex.DecodeString(strings.TrimPrefix(key, filesKey(room)))
		if len(id) == len(files.ID{}) && json.Unmarshal(b, &f) == nil { // else members offer it again
			k.files[files.ID(id)], k.fileBytes = f, k.fileBytes+f.Size
		}
	}
	return err
}

// expire drops the files of a room whose time is over.
func (m *Mailbox) expire(ctx context.Context, room ordering.RoomID) error {
	k, err := m.take(room)
	if err != nil {
		return nil // the room was dropped, and its files with it
	}
	defer k.turn.Unlock()
	days, over := m.fileDays(k), make(map[files.ID]keptFile)
	for id, f := range k.files {
		if outlived(f.Offered, days) || outlived(f.Offered, partialDays) && !m.cache.Store.Has(id) {
			over[id] = keptFile{}
		}
	}
	return m.noteFiles(ctx, room, k, over)
}

// Names reports whether a room has named a file to this mailbox. The zero room stands for any.
func (m *Mailbox) Names(room ordering.RoomID, id files.ID) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	names := func(k *kept) bool { return k != nil && len(k.files[id].Entries) > 0 }
	if room == (ordering.RoomID{}) {
		return slices.ContainsFunc(slices.Collect(maps.Values(m.kept)), names)
	}
	return names(m.kept[room])
}

// FileCame has those who offered files to a room told that one is whole.
func (m *Mailbox) FileCame(r *replica.Room) {
	m.mu.Lock()
	k := m.kept[r.ID]
	if k != nil {
		k.fileCame = true
	}
	m.mu.Unlock()
	if k != nil {
		m.changed(r.ID)
	}
}

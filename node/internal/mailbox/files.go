package mailbox

import (
	"bytes"
	"context"
	"encoding/hex"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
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
	maxFiles    = storage.MaxSettings // files stored per room
	maxFileRefs = 64                  // referring entries recorded per file
	maxHolders  = 4                   // devices recorded per file, besides its sender
	partialDays = 7                   // days after which an incomplete file is deleted
	leastFile   = 4 << 10             // minimum bytes charged per file
)

// keptFile is the stored metadata of a room's file. Values are never modified in place.
type keptFile struct {
	Size    int64     // bytes
	Entries []EntryID // entries that refer to the file
	Offered time.Time // when the latest of those entries was first offered
	Undated bool      `json:",omitempty"` // no member had confirmed the date in Offered
	// Holders are the devices in a private room that have offered the file of another device's entry, and so have all of it.
	Holders [][]byte `json:",omitempty"`
}

// OfferFiles announces files to a mailbox, which then downloads them from the members. An empty list only
// queries how full the mailbox is. The call also subscribes the caller to notifications of changes.
var OfferFiles = define("files", (*Mailbox).offer)

// Offer states that an entry refers to a file. The mailbox cannot see this itself, because the entry is
// encrypted.
type Offer struct {
	Entry EntryID
	File  []byte // file ID
	Size  int64  // bytes
}

// Offered is the reply of OfferFiles.
type Offered struct {
	Fates []OfferStatus // one for each offer
	// Holders has, by the index of an offer of the caller's own entry, the keys of the other devices that have offered that file.
	// It is empty in a group, and from versions up to 0.4.0.
	Holders map[int][][]byte `json:",omitempty"`
	roomview.Space
	// Since is when the mailbox created its copy of the room, in Unix nanoseconds. If it changes, the effects
	// of earlier calls are lost.
	Since int64
}

// OfferStatus is the status of an offered file at the mailbox.
type OfferStatus string

// Statuses of an offered file. Only Whole and Obsolete are permanent.
const (
	Whole    OfferStatus = "whole"
	Obsolete OfferStatus = "obsolete" // the entry is erased or older than the retention period
	Coming   OfferStatus = "coming"
	Early    OfferStatus = "early" // the mailbox has not received the entry yet
	NoSpace  OfferStatus = "no-space"
)

// member returns a room with [storedRoom.writeMu] locked, or UnknownRoom if d is not a member.
func (m *Mailbox) member(d ordering.DeviceKey, id ordering.RoomID) (*replica.Room, *storedRoom, error) {
	r := m.rooms.Room(id)
	if r == nil || !r.View().Member[d] {
		return nil, nil, UnknownRoom
	}
	k, err := m.lockRoom(id)
	return r, k, err
}

// mayOffer reports whether d is a member, or has left and offers only the files of its own entries.
func mayOffer(v *roomview.View, d ordering.DeviceKey, offers []Offer) bool {
	isOfOtherDevice := func(o Offer) bool { return o.Entry.Origin.Device != d }
	return v.Member[d] || v.HasLeft(d) && len(offers) > 0 && !slices.ContainsFunc(offers, isOfOtherDevice)
}

func (m *Mailbox) offer(
	ctx context.Context,
	d ordering.DeviceKey,
	id ordering.RoomID,
	offers []Offer,
) (reply Offered, err error) {
	malformed := func(o Offer) bool { return len(o.File) != len(files.ID{}) || o.Size < 0 || o.Size > files.MaxSize }
	if len(offers) > MaxOffers || slices.ContainsFunc(offers, malformed) {
		return reply, Malformed
	}
	r := m.rooms.Room(id)
	if r == nil || !mayOffer(r.View(), d, offers) {
		return reply, UnknownRoom
	}
	k, err := m.lockRoom(id)
	if err != nil {
		return reply, err
	}
	defer k.writeMu.Unlock()
	m.mu.Lock()
	sub := k.subscribers[d]
	sub.waits = sub.waits || len(offers) > 0
	k.subscribers[d] = sub
	m.mu.Unlock()
	reply.Holders = make(map[int][][]byte)
	for i, o := range offers {
		fate, err := m.takeFile(ctx, r, k, o)
		if err == nil {
			err = m.noteHolder(ctx, r, k, o, d)
		}
		if err != nil {
			return reply, err
		}
		if holders := k.files[files.ID(o.File)].Holders; len(holders) > 0 && o.Entry.Origin.Device == d {
			reply.Holders[i] = holders
		}
		if fate == Coming {
			m.cache.Fetch(r, d, &ordering.File{ID: ordering.Hash(o.File), Size: uint64(o.Size)})
		}
		reply.Fates = append(reply.Fates, fate)
	}
	if len(offers) > 0 {
		m.changed(id)
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	reply.Space = m.space(k)
	reply.Since = k.Since.UnixNano()
	k.subscribers[d] = subscriber{knows: reply.Space, waits: k.subscribers[d].waits}
	return reply, nil
}

// takeFile records an offered file if the limits allow it, and returns its status. The caller must hold
// [storedRoom.writeMu].
func (m *Mailbox) takeFile(ctx context.Context, r *replica.Room, k *storedRoom, o Offer) (OfferStatus, error) {
	e, arrived, err := m.host.Store.Entry(ctx, r.ID, ordering.EntryID(o.Entry))
	switch {
	case errors.Is(err, storage.ErrNotFound):
		return Early, nil
	case err != nil:
		return "", err
	case e.Erased || !e.Kind.Said():
		return Obsolete, nil
	}
	id := files.ID(o.File)
	fate := Coming
	f, known := k.files[id]
	before := f.Size
	// Never shrink the size, so that a false offer cannot free quota.
	f.Size = max(f.Size, o.Size, leastFile)
	if size, _, here := m.cache.Store.Used(id); here {
		f.Size = max(size, leastFile)
		fate = Whole
	}
	addsEntry := !slices.Contains(f.Entries, o.Entry) && len(f.Entries) < maxFileRefs
	isTooOld := !known && !arrived.IsZero() && m.outlived(arrived, m.fileDays(k))
	needsSpace := !known || (fate == Coming && f.Size > before)
	switch {
	case isTooOld && m.trustsDate():
		return Obsolete, nil
	case needsSpace && !m.hasSpace(k, f.Size-before):
		return NoSpace, nil
	case addsEntry:
		f.Entries = append(slices.Clone(f.Entries), o.Entry)
		f.Offered = m.host.Now()
		f.Undated = !m.trustsDate()
	case f.Size == before:
		return fate, nil
	}
	return fate, m.noteFiles(ctx, r.ID, k, map[files.ID]keptFile{id: f})
}

// noteHolder records that d has the file of an offer, so that the sender learns of the delivery even if the two never meet. The
// caller must hold [storedRoom.writeMu].
func (m *Mailbox) noteHolder(ctx context.Context, r *replica.Room, k *storedRoom, o Offer, d ordering.DeviceKey) error {
	id := files.ID(o.File)
	f, isStored := k.files[id]
	isRecorded := slices.ContainsFunc(f.Holders, func(key []byte) bool { return bytes.Equal(key, d[:]) })
	isNews := isStored && !isRecorded && d != o.Entry.Origin.Device
	if !isNews || !r.View().Private() || len(f.Holders) >= maxHolders {
		return nil
	}
	f.Holders = append(slices.Clone(f.Holders), d[:])
	return m.noteFiles(ctx, r.ID, k, map[files.ID]keptFile{id: f})
}

// outlived reports whether at least the given number of days has passed. A negative number means no limit.
func (m *Mailbox) outlived(since time.Time, days int) bool {
	return days >= 0 && int(m.host.Since(since)/host.Day) >= days
}

// trustsDate reports whether the date may decide that files or rooms are too old: a member agrees with it, or the mailbox has
// run for so long that nobody waits for them. A start with a wrong date must not delete what members have yet to fetch.
func (m *Mailbox) trustsDate() bool {
	now := m.host.CompareClocks()
	return now.Confirmed || now.Uptime >= chat.DeliveryLimit.Milliseconds()
}

func (m *Mailbox) fileDays(k *storedRoom) int {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.limitsOf(k).FileDays
}

func filesKey(room ordering.RoomID) string { return host.SettingMailboxFile + room.String() + "/" }

// noteFiles updates file records of a room. A record without entries is deleted, together with the file
// unless another room refers to it. The caller must hold [storedRoom.writeMu].
func (m *Mailbox) noteFiles(
	ctx context.Context,
	room ordering.RoomID,
	k *storedRoom,
	changed map[files.ID]keptFile,
) (err error) {
	if len(changed) == 0 {
		return nil
	}
	put := make(map[string][]byte)
	var gone []files.ID
	for id, f := range changed {
		key := filesKey(room) + id.String()
		if len(f.Entries) == 0 {
			put[key] = nil
			gone = append(gone, id)
			continue
		}
		put[key], err = json.Marshal(f)
		if err != nil {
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
		delete(k.files, id)
		if len(f.Entries) > 0 {
			k.files[id] = f
			k.fileBytes += f.Size
		}
	}
	m.mu.Unlock()
	m.changed(room)
	return m.cache.Drop(ctx, gone) // after a crash, the next startup deletes them
}

// loadFiles reads what noteFiles has stored.
func (m *Mailbox) loadFiles(ctx context.Context, room ordering.RoomID, k *storedRoom) error {
	stored, err := m.host.Store.Settings(ctx, filesKey(room))
	for key, b := range stored {
		var f keptFile
		id, _ := hex.DecodeString(strings.TrimPrefix(key, filesKey(room)))
		if len(id) == len(files.ID{}) && json.Unmarshal(b, &f) == nil { // skip bad records; members offer those files again
			k.files[files.ID(id)], k.fileBytes = f, k.fileBytes+f.Size
		}
	}
	return err
}

// expire deletes a room's files that have exceeded their retention period.
func (m *Mailbox) expire(ctx context.Context, room ordering.RoomID) error {
	if !m.trustsDate() {
		return nil
	}
	k, err := m.lockRoom(room)
	if err != nil {
		return nil // the room was dropped, and its files with it
	}
	defer k.writeMu.Unlock()
	days, changed := m.fileDays(k), make(map[files.ID]keptFile)
	for id, f := range k.files {
		switch {
		case f.Undated:
			f.Offered, f.Undated = m.host.Now(), false
			changed[id] = f
		case m.outlived(f.Offered, days), m.outlived(f.Offered, partialDays) && !m.cache.Store.Has(id):
			changed[id] = keptFile{}
		}
	}
	return m.noteFiles(ctx, room, k, changed)
}

// References reports whether a room stored at this mailbox refers to a file. The zero room ID matches any room.
func (m *Mailbox) References(room ordering.RoomID, id files.ID) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	names := func(k *storedRoom) bool { return k != nil && len(k.files[id].Entries) > 0 }
	if room == (ordering.RoomID{}) {
		return slices.ContainsFunc(slices.Collect(maps.Values(m.kept)), names)
	}
	return names(m.kept[room])
}

// OnFileComplete is called when a download completes. It schedules a notification to the members that offered files
// in the room.
func (m *Mailbox) OnFileComplete(r *replica.Room) {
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

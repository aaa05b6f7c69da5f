package mailbox

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/longlock"
	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
	"tertulia/storage/files"
)

// Limits of the rooms of a mailbox.
const (
	MaxRooms   = 1024
	maxOnTrial = MaxRooms / 4 // rooms added without a link and not confirmed since
)

// record is the persistent metadata of a stored room.
type record struct {
	Link    string             // ID of the link that added the room; "" for a trial room
	Since   time.Time          // when this copy of the room was created
	Again   time.Time          // when the mailbox was last re-added after a removal, or zero
	Removed time.Time          // when the mailbox noticed its removal from the room, or zero
	Limits  chat.MailboxLimits // zero fields mean the mailbox's defaults

	Founded   time.Time           `json:",omitzero"` // the date in the room's genesis entry
	Secret    replica.GroupSecret `json:",omitzero"`
	Continues ordering.RoomID     `json:",omitzero"` // the room under whose link this one is stored; see [KeepSuccessor]

	// EntriesWhenNamed is how many entries the room had when the mailbox first saw a decision that names it. A copy with
	// fewer entries is being fetched again.
	EntriesWhenNamed uint64 `json:",omitzero"`
}

// trialStart returns when the trial of a room began. A room is not older than its genesis, so a date that was too early
// when the room arrived does not shorten the trial. A genesis cannot extend the trial by a date in the future.
func (rec *record) trialStart(now time.Time) time.Time {
	if rec.Founded.After(rec.Since) && rec.Founded.Before(now) {
		return rec.Founded
	}
	return rec.Since
}

// storedRoom is the state of a room stored at this mailbox.
type storedRoom struct {
	writeMu longlock.Mutex // serializes writes of the room's records; lock before Mailbox.mu
	gone    bool           // the room was dropped; guarded by [storedRoom.writeMu]

	// Only Run uses these fields.
	logged  chat.Fullness
	stopped bool // the replica is refusing new entries
	removed bool // whether the stored record shows a removal

	// Mailbox.mu guards the remaining fields. Changing record or files also requires [storedRoom.writeMu].
	record
	files                 map[files.ID]keptFile
	entryBytes, fileBytes int64
	refused               int64 // size of the largest file recently refused for lack of space
	refusedAt             time.Time
	subscribers           map[ordering.DeviceKey]subscriber // members to notify of changes
	fileCame              bool                              // a download has completed since the last notification
}

// subscriber is a member that subscribed to status changes by calling OfferFiles.
type subscriber struct {
	knows roomview.Space // the status at the last reply or notification
	waits bool           // the member is waiting for a file to complete
}

func newStoredRoom(r record, entryBytes int) *storedRoom {
	return &storedRoom{
		record:      r,
		entryBytes:  int64(entryBytes),
		files:       make(map[files.ID]keptFile),
		subscribers: make(map[ordering.DeviceKey]subscriber),
	}
}

// Load reads the limits and records of the stored rooms. It is called before the rooms start.
func (m *Mailbox) Load(ctx context.Context) error {
	if !m.host.Mailbox {
		return nil
	}
	if err := m.get(ctx, host.SettingMailboxLimits, &m.limits); err != nil {
		return err
	}
	m.measureDisk()
	for _, r := range m.rooms.All() {
		size, err := m.host.Store.Size(ctx, r.ID)
		k := newStoredRoom(record{}, size)
		recordErr := m.get(ctx, host.SettingMailboxRoom+r.ID.String(), &k.record)
		filesErr := m.loadFiles(ctx, r.ID, k)
		if err := cmp.Or(err, recordErr, filesErr); err != nil {
			return err
		}
		m.kept[r.ID] = k
		if err := m.applyQuota(ctx, r, k); err != nil {
			return err
		}
	}
	return nil
}

// KeepRoom asks a mailbox to store a room, given its genesis entry. The members then replicate the other
// entries.
var KeepRoom = define("keep", (*Mailbox).keep)

// RoomToKeep is the request of KeepRoom.
type RoomToKeep struct {
	Secret  string // secret of a mailbox link
	Genesis []byte // an encoded run
	Again   bool   // the room removed this mailbox before, perhaps unnoticed by it
}

func (m *Mailbox) keep(
	ctx context.Context,
	_ ordering.DeviceKey,
	id ordering.RoomID,
	req RoomToKeep,
) (none struct{}, err error) {
	l, err := m.linkWith(ctx, req.Secret)
	if err != nil {
		return none, err
	}
	return none, m.open(ctx, id, req, l.ID)
}

// foundedAt returns the date in a genesis entry, or zero if JSON cannot hold that date.
func foundedAt(genesis *ordering.Entry) time.Time {
	date := time.UnixMilli(genesis.WallMS).UTC()
	if _, err := date.MarshalJSON(); err != nil {
		return time.Time{}
	}
	return date
}

// open starts storing a room under the given link ID. Without a link it is a trial room, which has a small
// quota and accepts no files. An existing room is kept, but a link ends its trial.
func (m *Mailbox) open(ctx context.Context, id ordering.RoomID, req RoomToKeep, link string) error {
	w, err := founding(id, req.Genesis)
	if err != nil {
		return err
	}
	m.rooms.Entering.Lock()
	defer m.rooms.Entering.Unlock()
	if r := m.rooms.Room(id); r != nil {
		return m.change(ctx, id, func(rec *record) {
			rec.Link = cmp.Or(rec.Link, link)
			if link != "" && (req.Again || r.View().Removed) {
				rec.Again, rec.Removed = m.host.Now(), time.Time{}
			}
		})
	}
	genesis := w.Entries[0].Entry
	k := newStoredRoom(record{Link: link, Since: m.host.Now(), Founded: foundedAt(genesis)}, len(genesis.Bytes()))
	if req.Again || m.host.HasDeleted(ctx, id) {
		k.Again = k.Since
	}
	b, err := json.Marshal(k.record)
	if err != nil {
		return err
	}
	w.Put = map[string][]byte{host.SettingMailboxRoom + id.String(): b}
	if err := m.add(id, k); err != nil {
		m.host.Log.Warn("this mailbox has no place for another room", "err", err, "most", MaxRooms, "on_trial", link == "")
		return NoPlace
	}
	if _, err = m.node.Open(context.WithoutCancel(ctx), w); err != nil && m.rooms.Room(id) == nil {
		m.forget(id)
	}
	return err
}

// founding is like [replica.Founding], with an error for the caller.
func founding(id ordering.RoomID, genesis []byte) (*storage.Write, error) {
	w, err := replica.Founding(id, genesis)
	if err != nil {
		return nil, Malformed
	}
	return w, nil
}

// add registers a room, or returns the reason why the mailbox has no capacity for it.
func (m *Mailbox) add(id ordering.RoomID, k *storedRoom) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	onTrial := 0
	for _, other := range m.kept {
		if other.Link == "" {
			onTrial++
		}
	}
	switch {
	case m.disk == chat.FullForAll:
		return errors.New("the disk has too little free space")
	case len(m.kept) >= MaxRooms:
		return errors.New("the limit of rooms is reached")
	case k.Link == "" && onTrial >= maxOnTrial:
		return errors.New("the limit of trial rooms is reached")
	}
	m.kept[id] = k
	return nil
}

func (m *Mailbox) forget(id ordering.RoomID) {
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.kept, id)
}

// lockRoom returns a room with [storedRoom.writeMu] locked, or UnknownRoom.
func (m *Mailbox) lockRoom(id ordering.RoomID) (*storedRoom, error) {
	m.mu.Lock()
	k := m.kept[id]
	m.mu.Unlock()
	if k == nil {
		return nil, UnknownRoom
	}
	k.writeMu.Lock()
	if k.gone {
		k.writeMu.Unlock()
		return nil, UnknownRoom
	}
	return k, nil
}

// change edits a room's record, persisting it before updating memory.
func (m *Mailbox) change(ctx context.Context, id ordering.RoomID, edit func(*record)) error {
	k, err := m.lockRoom(id)
	if err != nil {
		return err
	}
	defer k.writeMu.Unlock()
	next := k.record
	edit(&next)
	if next == k.record {
		return nil
	}
	if err := m.put(context.WithoutCancel(ctx), host.SettingMailboxRoom+id.String(), next); err != nil {
		return err
	}
	m.mu.Lock()
	k.record = next
	m.mu.Unlock()
	m.changed(id)
	return nil
}

// changed notifies subscribers that a room's status has changed.
func (m *Mailbox) changed(id ordering.RoomID) {
	m.host.Notify(chat.Changes{Rooms: map[string]string{id.String(): ""}})
}

// drop deletes all stored data of a room. The caller must hold m.rooms.Entering.
func (m *Mailbox) drop(ctx context.Context, r *replica.Room) error {
	k, err := m.lockRoom(r.ID)
	if err != nil {
		return err
	}
	defer k.writeMu.Unlock()
	defer m.host.Notify(chat.Changes{All: true})
	if err = m.node.Drop(ctx, r); m.rooms.Room(r.ID) != nil {
		return err
	}
	k.gone = true
	m.forget(r.ID)
	return cmp.Or(err, m.cache.Drop(context.WithoutCancel(ctx), slices.Collect(maps.Keys(k.files))))
}

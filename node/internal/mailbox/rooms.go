package mailbox

import (
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"slices"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/host"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
	"tertulia/storage/files"
)

// Limits of the rooms of a mailbox.
const (
	MaxRooms   = 1024
	maxOnTrial = MaxRooms / 4 // of them, that came without a link and are not confirmed
)

// record is what the disk has of a kept room, beside its entries and files.
type record struct {
	Link    string             // the id of the link by which it came; "" while it is on trial
	Since   time.Time          // when this copy was begun
	Again   time.Time          // when it was last added after a removal; zero: never
	Removed time.Time          // when this mailbox saw that it is removed; zero: it is not
	Limits  chat.MailboxLimits // zero fields mean those of all rooms
}

// kept is a room at this mailbox.
type kept struct {
	turn sync.Mutex // held while the disk's records of the room change; it comes before Mailbox.mu
	gone bool       // under turn: the room was dropped

	// Run alone touches these.
	logged  chat.Fullness
	stopped bool // the replica takes no entries
	removed bool // as the record has it

	// Mailbox.mu guards the rest. The record and the files change only with the turn held, too.
	record
	files                 map[files.ID]keptFile
	entryBytes, fileBytes int64
	refused               int64 // bytes of the largest file that had no space lately
	refusedAt             time.Time
	askers                map[ordering.DeviceKey]asker // members that get news
	fileCame              bool                         // and they are not told yet
}

// asker is a member that has asked how full the mailbox is.
type asker struct {
	knows roomview.Space // by the last answer or news
	waits bool           // for a file
}

func newKept(r record, entryBytes int) *kept {
	return &kept{record: r, entryBytes: int64(entryBytes), files: make(map[files.ID]keptFile), askers: make(map[ordering.DeviceKey]asker)}
}

// Load reads how the rooms are kept. They do not run yet.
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
		k := newKept(record{}, size)
		if err := cmp.Or(err, m.get(ctx, host.SettingMailboxRoom+r.ID.String(), &k.record), m.loadFiles(ctx, r.ID, k)); err != nil {
			return err
		}
		m.kept[r.ID] = k
		if err := m.applyQuota(ctx, r, k); err != nil {
			return err
		}
	}
	return nil
}

// KeepRoom asks a mailbox to keep the room that begins with a genesis. Its members bring the rest.
var KeepRoom = define("keep", (*Mailbox).keep)

// RoomToKeep is the request of KeepRoom.
type RoomToKeep struct {
	Secret  string // of a link
	Genesis []byte // an encoded run
	Again   bool   // the room has removed this mailbox before, which it may not know
}

func (m *Mailbox) keep(ctx context.Context, _ ordering.DeviceKey, id ordering.RoomID, req RoomToKeep) (none struct{}, err error) {
	l, err := m.linkWith(ctx, req.Secret)
	if err != nil {
		return none, err
	}
	return none, m.open(ctx, id, req, l.ID)
}

// open keeps a room for the link with an id. Without a link the room is
// on trial: it has a small quota, and takes no files. A room that is kept already stays as it is, but
// a link ends its trial.
func (m *Mailbox) open(ctx context.Context, id ordering.RoomID, req RoomToKeep, link string) error {
	w, err := founding(id, req.Genesis)
	if err != nil {
		return err
	}
	m.rooms.Entering.Lock()
	defer m.rooms.Entering.Unlock()
	if r := m.rooms.Room(id); r != nil {
		return m.change(ctx, id, func(rec *record) {
			if rec.Link = cmp.Or(rec.Link, link); link != "" && (req.Again || r.View().Removed) {
				rec.Again, rec.Removed = time.Now(), time.Time{}
			}
		})
	}
	k := newKept(record{Link: link, Since: time.Now()}, len(w.Entries[0].Entry.Bytes()))
	if req.Again || m.host.HasDeleted(ctx, id) {
		k.Again = k.Since
	}
	b, err := json.Marshal(k.record)
	if err != nil {
		return err
	}
	w.Put = map[string][]byte{host.SettingMailboxRoom + id.String(): b}
	if !m.add(id, k) {
		m.host.Log.Warn("this mailbox has no place for another room", "most", MaxRooms, "on_trial", link == "")
		return NoPlace
	}
	if _, err = m.node.Open(context.WithoutCancel(ctx), w); err != nil && m.rooms.Room(id) == nil {
		m.forget(id)
	}
	return err
}

// founding checks a genesis, and returns the first write of its room.
func founding(id ordering.RoomID, genesis []byte) (*storage.Write, error) {
	run, err := ordering.DecodeRun(genesis)
	if err == nil {
		_, err = ordering.VerifyRun(run)
	}
	if err != nil {
		return nil, Malformed
	}
	first := run.First()
	g, err := ordering.DecodeGenesis(first.Body)
	if err != nil || len(run.Entries) != 1 || first.Kind != ordering.KindGenesis || first.Seq != 1 || first.TS != 1 || len(first.Deps) > 0 || entrytext.RoomOf(first) != id {
		return nil, Malformed
	}
	meta := storage.Room{ID: id, Name: naming.OfRoom(g.Name, id), State: string(chat.Joined), Mode: g.Mode}
	return &storage.Write{Room: id, Meta: &meta, Entries: []storage.Entry{{Entry: first, Run: 1, Sig: run.Sig}}}, nil
}

// add reports whether there was place for a room.
func (m *Mailbox) add(id ordering.RoomID, k *kept) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	onTrial := 0
	for _, other := range m.kept {
		if other.Link == "" {
			onTrial++
		}
	}
	if len(m.kept) >= MaxRooms || m.disk == chat.FullForAll || k.Link == "" && onTrial >= maxOnTrial {
		return false
	}
	m.kept[id] = k
	return true
}

func (m *Mailbox) forget(id ordering.RoomID) {
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.kept, id)
}

// take returns a room with its turn held. The error is UnknownRoom.
func (m *Mailbox) take(id ordering.RoomID) (*kept, error) {
	m.mu.Lock()
	k := m.kept[id]
	m.mu.Unlock()
	if k == nil {
		return nil, UnknownRoom
	}
	if k.turn.Lock(); k.gone {
		k.turn.Unlock()
		return nil, UnknownRoom
	}
	return k, nil
}

// change edits the record of a room, on the disk first.
func (m *Mailbox) change(ctx context.Context, id ordering.RoomID, edit func(*record)) error {
	k, err := m.take(id)
	if err != nil {
		return err
	}
	defer k.turn.Unlock()
	next := k.record
	if edit(&next); next == k.record {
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

// changed says that the status of a room reads otherwise.
func (m *Mailbox) changed(id ordering.RoomID) {
	m.host.Notify(chat.Changes{Rooms: map[string]string{id.String(): ""}})
}

// drop deletes all that is here of a room. The caller holds the registry's Entering.
func (m *Mailbox) drop(ctx context.Context, r *replica.Room) error {
	k, err := m.take(r.ID)
	if err != nil {
		return err
	}
	defer k.turn.Unlock()
	defer m.host.Notify(chat.Changes{All: true})
	if err = m.node.Drop(ctx, r); m.rooms.Room(r.ID) != nil {
		return err
	}
	k.gone = true
	m.forget(r.ID)
	return cmp.Or(err, m.cache.Drop(context.WithoutCancel(ctx), slices.Collect(maps.Keys(k.files))))
}

package filecache

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/host"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/people"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
	"tertulia/storage/files"
)

const (
	// DeliveryPeriod is how long after sending a file this node offers it to mailboxes and warns if it is
	// undelivered.
	DeliveryPeriod = 30 * host.Day

	uploadGrace       = 2 * time.Second // a file that is delivered within this time causes no warning
	maxUploadWarnings = 10              // per room; the oldest files come first
)

// Deliveries tracks who has downloaded the files sent from this device (by its user or a phone) or from a
// linked device. A member can have a message without its file, so delivery ticks and warnings need this
// information.
type Deliveries struct {
	host    *host.Host
	linked  *people.Linked
	rooms   *registry.Registry
	store   *files.Store
	holders *holders
	prober  prober
	since   time.Time // when this data directory began to record holders
	mailed  sync.Map  // by room and mailbox: the set of files that the mailbox has reported as complete

	handOvers handOvers

	isDeleted func(context.Context, *replica.Room, *storage.Row) bool // see [Cache.IsDeleted]

	arrivals atomic.Uint64 // see [Cache.Arrivals]
	resumed  atomic.Bool   // sent has the files from before the last start

	mu   sync.Mutex
	sent map[ordering.RoomID][]sentFile // the files for which peers are probed; elements are never modified
}

type sentFile struct {
	entry   ordering.EntryID
	id      files.ID
	name    string
	voice   time.Duration // the duration of a voice message; 0 for other files
	written time.Time
	warnAt  time.Time
}

func newDeliveries(h *host.Host, linked *people.Linked, rooms *registry.Registry, store *files.Store) *Deliveries {
	ds := &Deliveries{
		host:    h,
		linked:  linked,
		rooms:   rooms,
		store:   store,
		holders: newHolders(h.Store),
		since:   holdersSince(h),
		sent:    make(map[ordering.RoomID][]sentFile),
	}
	ds.prober = prober{host: h, ask: ds.askPeer, answered: ds.noteCopy, queues: make(map[ordering.DeviceKey]*probeQueue)}
	return ds
}

// holdersSince returns when this data directory began to record holders. The first start stores that time.
func holdersSince(h *host.Host) time.Time {
	ctx := context.Background()
	stored, err := h.Store.Get(ctx, host.SettingHoldersSince)
	if ms, invalid := strconv.ParseInt(string(stored), 10, 64); invalid == nil {
		return time.UnixMilli(ms)
	}
	started := h.Now().UnixMilli()
	if err == nil {
		_ = h.Store.Put(ctx, host.SettingHoldersSince, strconv.AppendInt(nil, started, 10)) // the next start tries again
	}
	return time.UnixMilli(started)
}

// sentFileOf reports whether the holders of a message's file are tracked. Earlier versions recorded no holders. Of the
// files that they sent, only the recent large ones are tracked, because members fetch small files without being asked.
// Of the files that a linked device has sent before this one existed, all recent ones are tracked.
func (ds *Deliveries) sentFileOf(id ordering.EntryID, wallMS int64, f *ordering.File) (_ sentFile, tracked bool) {
	if by := id.Origin.Device; f == nil || by != ds.host.Device && !ds.linked.Has(by) {
		return sentFile{}, false
	}
	written := entrytext.WrittenAt(wallMS)
	since := ds.since
	if f.Size >= chat.DefaultFetchBelow || id.Origin.Device != ds.host.Device {
		since = since.Add(-DeliveryPeriod)
	}
	var shown chat.File
	showVoice(&shown, f)
	sent := sentFile{entry: id, id: files.ID(f.ID), name: f.Name, voice: shown.Duration, written: written}
	return sent, !written.Before(since)
}

// Delivery describes who has a complete copy of a file.
type Delivery struct {
	Holders []ordering.DeviceKey
	// People counts the members among Holders. One person's linked devices count once, and the local user's
	// do not count.
	People int
	Former bool // a former member is among Holders
	Mailed bool // a mailbox of the room has the file
	// Fetched is set if another member or a mailbox has the file, or if a former member, a phone or a phone's
	// host has downloaded it.
	Fetched bool
}

// Of returns the delivery of a message's file. If that is not tracked, only Mailed is known.
func (ds *Deliveries) Of(ctx context.Context, r *replica.Room, row *storage.Row) (_ Delivery, tracked bool) {
	if row.Line.File == nil || r.IsArchive() {
		return Delivery{}, false
	}
	f, tracked := ds.sentFileOf(row.ID, row.WallMS, row.Line.File)
	f.id = files.ID(row.Line.File.ID)
	// The recipient of a request downloads nothing before accepting it, so the message's arrival says nothing about its file.
	isInRequest := r.View().Room.Waiting.Reason == chat.WaitConsent
	return ds.deliveryOf(ctx, r.View(), f), tracked || isInRequest
}

func (ds *Deliveries) deliveryOf(ctx context.Context, v *roomview.View, f sentFile) Delivery {
	to := Delivery{Holders: ds.holders.of(ctx, f.id)}
	var persons []ordering.DeviceKey
	for _, d := range to.Holders {
		first := v.FirstOf(d)
		isOtherPerson := v.Member[d] && first != v.FirstOf(ds.host.Device)
		if isOtherPerson && !slices.Contains(persons, first) {
			persons = append(persons, first)
		}
		to.Former = to.Former || v.Former(d) && !ds.linked.Has(d)
		to.Fetched = to.Fetched || d == localReader || to.Former
	}
	// A mailbox can lose a file, so its latest answer overrides the record. It answers only for the files that are offered.
	offered := f.entry.Origin.Device == ds.host.Device && ds.host.Since(f.written) < DeliveryPeriod
	for _, b := range v.Mailboxes {
		answer, answered := ds.mailed.Load([2][32]byte{v.Meta.ID, b.Device})
		whole, _ := answer.(map[files.ID]bool)
		overridden := answered && offered
		onRecord := !overridden && slices.Contains(to.Holders, b.Device)
		if !b.Former && (whole[f.id] || onRecord) {
			to.Mailed = true
		}
	}
	to.People = len(persons)
	to.Fetched = to.Fetched || to.People > 0 || to.Mailed
	return to
}

// undelivered returns the recent files that the members of a room can get only while this node is online.
func (ds *Deliveries) undelivered(ctx context.Context, v *roomview.View) (list []sentFile) {
	alone := v.Room.Members <= 1 && v.Room.Kind != chat.Direct
	if !v.Inside() || alone || v.Room.Waiting.Reason == chat.WaitOver {
		return nil
	}
	for _, f := range ds.sentIn(v.Meta.ID) {
		if f.entry.Origin.Device != ds.host.Device || ds.host.Since(f.written) >= DeliveryPeriod {
			continue
		}
		if to := ds.deliveryOf(ctx, v, f); to.People == 0 && !to.Mailed && ds.isOnOffer(ctx, v.Meta.ID, f) {
			list = append(list, f)
		}
	}
	return list
}

// isOnOffer reports whether this node has a file and still shows its message. The file of a message that has
// disappeared may stay for absent members, but its name must not be shown any more.
func (ds *Deliveries) isOnOffer(ctx context.Context, room ordering.RoomID, f sentFile) bool {
	row, err := ds.host.Store.Find(ctx, room, ordering.OriginTag(f.entry.Origin), f.entry.Seq)
	if err != nil || row.Line.File == nil || !ds.store.Has(f.id) {
		return false
	}
	r := ds.rooms.Room(room)
	return r != nil && !ds.isDeleted(ctx, r, &row)
}

// Recipient is a device of another person that has all of a file.
type Recipient struct {
	Device    ordering.DeviceKey
	IsCarrier bool // the device only carries the file, and may evict it
}

// Recipients returns, for each of a room's tracked files that another person has, one device of such a person.
// A device that has kept the file comes before a carrier.
func (ds *Deliveries) Recipients(ctx context.Context, r *replica.Room) map[files.ID]Recipient {
	recipients := make(map[files.ID]Recipient)
	isOfOtherPerson := ds.isOfOtherPerson(r.View())
	for _, f := range ds.sentIn(r.ID) {
		for _, d := range ds.holders.of(ctx, f.id) {
			if found, isFound := recipients[f.id]; isOfOtherPerson(d) && (!isFound || found.IsCarrier) {
				recipients[f.id] = Recipient{Device: d, IsCarrier: ds.holders.hasOnlyCarried(ctx, f.id, d)}
			}
		}
	}
	return recipients
}

// isOfOtherPerson returns a test for the present and former members of a room that are not the local person's devices.
func (ds *Deliveries) isOfOtherPerson(v *roomview.View) func(ordering.DeviceKey) bool {
	return func(d ordering.DeviceKey) bool {
		isOwn := d == ds.host.Device || ds.linked.Has(d)
		return !isOwn && (v.Member[d] || v.Former(d))
	}
}

// Undelivered counts the recent files that the members of a room can get only while this node is online.
func (ds *Deliveries) Undelivered(ctx context.Context, v *roomview.View) int {
	return len(ds.undelivered(ctx, v))
}

// HoldsUndelivered reports whether the device d has all the files that [Deliveries.Undelivered] counts.
func (ds *Deliveries) HoldsUndelivered(ctx context.Context, v *roomview.View, d ordering.DeviceKey) bool {
	isMissing := func(f sentFile) bool { return !slices.Contains(ds.holders.of(ctx, f.id), d) }
	return !slices.ContainsFunc(ds.undelivered(ctx, v), isMissing)
}

// Warnings returns warnings about the undelivered files in the given rooms.
func (ds *Deliveries) Warnings(ctx context.Context, views []*roomview.View) (all []chat.Warning) {
	for _, v := range views {
		if v.Pair.Blocked { // staying online would not help
			continue
		}
		late := slices.DeleteFunc(ds.undelivered(ctx, v), func(f sentFile) bool {
			return ds.host.Now().Before(f.warnAt)
		})
		for _, f := range late[:min(len(late), maxUploadWarnings)] {
			all = append(all, chat.Warning{
				Kind:   chat.WarnUpload,
				Room:   v.Room.Name,
				RoomID: v.Room.ID,
				File:   naming.OfFile(f.name),
				Time:   f.voice,
			})
		}
	}
	return all
}

// NoteMailed records the set of a room's files that are complete at a mailbox. The caller must not modify the
// set afterwards.
func (ds *Deliveries) NoteMailed(
	ctx context.Context,
	room ordering.RoomID,
	mailbox ordering.DeviceKey,
	whole map[files.ID]bool,
) {
	for _, f := range ds.sentIn(room) {
		if whole[f.id] {
			ds.noteCopy(ctx, f.id, mailbox, keptCopy)
		}
	}
	old, answered := ds.mailed.Swap([2][32]byte{room, mailbox}, whole)
	if before, _ := old.(map[files.ID]bool); !maps.Equal(before, whole) || !answered && len(ds.sentIn(room)) > 0 {
		ds.notify(room)
	}
}

// noteRead records that the caller has read the file of a message, if the caller or the author is on a phone and the
// two are different people.
func (ds *Deliveries) noteRead(ctx context.Context, r *replica.Room, row *storage.Row) {
	f, tracked := ds.sentFileOf(row.ID, row.WallMS, row.Line.File)
	other := r.View().Phones.Find(row.ClientKey) != nil
	if g := host.PhoneOf(ctx); g != nil {
		other = g.Key != nil && people.PersonKey(g.Key) != row.ClientKey
	}
	if tracked && other {
		ds.noteCopy(ctx, f.id, localReader, keptCopy)
	}
}

// NoteRecipient records that a device has a file, according to a linked device or a mailbox. A report about a carrier is
// ignored if this device has its own record of that carrier, which may have evicted the file since.
func (ds *Deliveries) NoteRecipient(ctx context.Context, id files.ID, to Recipient) {
	switch {
	case !to.IsCarrier:
		ds.noteCopy(ctx, id, to.Device, keptCopy)
	case !ds.holders.hasOnlyCarried(ctx, id, to.Device):
		ds.noteCopy(ctx, id, to.Device, carriedCopy)
	}
}

// noteCopy records which copy of a file a device has.
func (ds *Deliveries) noteCopy(ctx context.Context, id files.ID, d ordering.DeviceKey, held peerCopy) {
	isChanged, err := ds.holders.note(ctx, id, d, held)
	if err != nil {
		ds.host.Log.Warn("could not store who has a file", "file", id.String(), "err", err)
	}
	if !isChanged {
		return
	}
	ds.arrivals.Add(1)
	ds.host.Notify(chat.Changes{Node: true})
	for room, list := range ds.allSent() {
		if slices.ContainsFunc(list, func(f sentFile) bool { return f.id == id }) {
			ds.notify(room)
			ds.recheckFarewell(room)
		}
	}
}

func (ds *Deliveries) notify(room ordering.RoomID) {
	ds.host.Notify(chat.Changes{Node: true, Rooms: map[string]string{room.String(): chat.BeforeAll}})
}

// dropped stops tracking the erased messages that carried a file in list. It also deletes the holder records
// of unnamed, the files that no message refers to any more.
func (ds *Deliveries) dropped(ctx context.Context, list, unnamed []files.ID) error {
	for room, sent := range ds.allSent() {
		for _, f := range sent {
			if !slices.Contains(list, f.id) {
				continue
			}
			row, err := ds.host.Store.Find(ctx, room, ordering.OriginTag(f.entry.Origin), f.entry.Seq)
			if errors.Is(err, storage.ErrNotFound) || err == nil && row.Line.File == nil {
				ds.untrack(room, f.entry)
			}
		}
	}
	return ds.holders.forget(ctx, unnamed)
}

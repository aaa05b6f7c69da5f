// Package outbox queues the frames for one peer: it decides which goes next, and which is dropped if there are too many. It
// knows neither the stream nor the time.
package outbox

import (
	"bytes"
	"cmp"
	"container/list"
	"slices"
	"sync"

	"tertulia/ordering"
	"tertulia/p2p/internal/wake"
	"tertulia/p2p/wire"
)

// Limits of what waits for one peer. The queues of all peers share the bytes of a run.
const (
	maxQueuedSignals     = 1024    // signals and relays
	maxQueuedSignalBytes = 4 << 20 // bytes that they carry
	maxQueuedRooms       = 4096    // rooms with a Digest or Have waiting
	maxRecordLists       = 16      // PeerRecords frames
	maxQueuedEphemera    = 256     // Ephemerals, of all rooms
)

// Limits of the pushes that wait for one peer.
const (
	MaxQueuedHints = 4096
	MaxQueuedBytes = 8 << 20 // of their runs
)

// fewBytes is the size up to which a Raft message, or all pushes of a room, go before longer ones.
const fewBytes = 2 << 10

// Queue is the queue of frames to one peer. Rooms come first, then signals and relays in
// their order, then signed addresses, then the other messages in their order, and Ephemerals
// last. Of a room's Digests, of its Haves and of a device's Notices, only the last is kept. If there are too many
// messages of a kind, the oldest is dropped; of signals, the oldest that is repeated anyway.
// A line of text in a quiet room overtakes the bulk of other rooms, and long Raft messages.
type Queue struct {
	Ready wake.Signal // there is something to take

	mu       sync.Mutex
	rooms    *wire.Rooms
	shared   *wire.Rooms // the last that were queued
	records  []*wire.PeerRecords
	signals  list.List               // of *wire.Room
	carried  int                     // bytes that the signals carry
	sending  *wire.Room              // the long Raft message that was taken last, until the link has room again
	queue    list.List               // of *wire.Room
	hints    list.List               // of the queue's elements that are pushes
	bytes    int                     // of the runs in hints
	bytesOf  map[ordering.RoomID]int // the same for each room that has some
	control  map[controlKey]*list.Element
	ephemera list.List // of *wire.Room; they go last, and beyond the limit the oldest is dropped
}

// Dropped counts the messages that were dropped for others.
type Dropped struct{ Hints, Signals int }

type controlKey struct {
	room   ordering.RoomID
	digest bool // a Digest, else a Have
	notice bool // neither, but the Notice of a device
	of     ordering.DeviceKey
}

func keyOf(f *wire.Room) controlKey {
	if n, ok := f.Msg.(*ordering.Notice); ok {
		return controlKey{room: f.Room, notice: true, of: n.Device}
	}
	_, digest := f.Msg.(*ordering.Digest)
	return controlKey{room: f.Room, digest: digest}
}

// New returns an empty queue.
func New() *Queue {
	return &Queue{Ready: wake.New(), bytesOf: map[ordering.RoomID]int{}, control: map[controlKey]*list.Element{}}
}

// Put appends a message.
func (o *Queue) Put(f *wire.Room) (gone Dropped) {
	o.mu.Lock()
	defer o.mu.Unlock()
	switch m := f.Msg.(type) {
	case *ordering.Push:
		o.hints.PushBack(o.queue.PushBack(f))
		o.bytes += m.Run.Size()
		o.bytesOf[f.Room] += m.Run.Size()
		for o.hints.Len() > MaxQueuedHints || o.bytes > MaxQueuedBytes && o.hints.Len() > 1 {
			o.drop(o.hints.Front())
			gone.Hints++
		}
	case *ordering.Digest, *ordering.Notice:
		o.replace(keyOf(f), f)
	case *ordering.Have:
		key := keyOf(f)
		if old, ok := o.control[key]; ok && old.Value.(*wire.Room).Msg.(*ordering.Have).Answer {
			f = &wire.Room{Room: f.Room, Msg: &ordering.Have{Vector: m.Vector, Answer: true}}
		}
		o.replace(key, f)
	case *ordering.Ephemeral:
		o.ephemera.PushBack(f)
		if o.ephemera.Len() > maxQueuedEphemera {
			o.ephemera.Remove(o.ephemera.Front())
			gone.Hints++
		}
	default:
		if o.isOnItsWay(f) {
			return Dropped{Signals: 1}
		}
		o.signals.PushBack(f)
		o.carried += carries(f)
		for o.signals.Len() > maxQueuedSignals || o.carried > maxQueuedSignalBytes {
			o.dropSignal(o.leastMissed())
			gone.Signals++
		}
	}
	o.Ready.Wake()
	return gone
}

// isOnItsWay reports whether a long Raft message is the same as one that waits or is being sent. Its sender
// repeats it sooner than a slow link carries it.
func (o *Queue) isOnItsWay(f *wire.Room) bool {
	raft, ok := f.Msg.(*ordering.Raft)
	if !ok || BulkBytes(f) == 0 {
		return false
	}
	same := func(other *wire.Room) bool {
		m, ok := other.Msg.(*ordering.Raft)
		return ok && other.Room == f.Room && bytes.Equal(m.Data, raft.Data)
	}
	for e := o.signals.Front(); e != nil; e = e.Next() {
		if same(e.Value.(*wire.Room)) {
			return true
		}
	}
	return o.sending != nil && same(o.sending)
}

// carries returns the bytes that a signal or relay carries. Other signals are small, and
// only their number is bounded.
func carries(f *wire.Room) int {
	switch m := f.Msg.(type) {
	case *ordering.Raft:
		return len(m.Data)
	case *ordering.Relay:
		return len(m.Data)
	case *ordering.Attestation:
		return len(m.Snapshot)
	}
	return 0
}

// leastMissed returns the oldest signal that its sender repeats, or if there is none the
// oldest of all. signals is not empty.
func (o *Queue) leastMissed() *list.Element {
	for e := o.signals.Front(); e != nil; e = e.Next() {
		switch e.Value.(*wire.Room).Msg.(type) {
		case *ordering.Raft, *ordering.Standing, *ordering.Ack:
			return e
		}
	}
	return o.signals.Front()
}

func (o *Queue) dropSignal(e *list.Element) *wire.Room {
	f := o.signals.Remove(e).(*wire.Room)
	o.carried -= carries(f)
	return f
}

func (o *Queue) replace(key controlKey, f *wire.Room) {
	if old, ok := o.control[key]; ok {
		o.queue.Remove(old)
	} else if len(o.control) >= maxQueuedRooms {
		return // anti-entropy says it again
	}
	o.control[key] = o.queue.PushBack(f)
}

// drop removes one of the hints, and returns its push.
func (o *Queue) drop(hint *list.Element) *wire.Room {
	f := o.queue.Remove(o.hints.Remove(hint).(*list.Element)).(*wire.Room)
	size := BulkBytes(f)
	o.bytes -= size
	if o.bytesOf[f.Room] -= size; o.bytesOf[f.Room] == 0 {
		delete(o.bytesOf, f.Room)
	}
	return f
}

// Share replaces the Rooms that wait, unless the peer was told the same.
func (o *Queue) Share(rooms *wire.Rooms) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.shared != nil && slices.Equal(o.shared.IDs, rooms.IDs) {
		return
	}
	o.rooms, o.shared = rooms, rooms
	o.Ready.Wake()
}

// Tell appends signed addresses. Beyond the limit they are left out.
func (o *Queue) Tell(r *wire.PeerRecords) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if len(o.records) < maxRecordLists {
		o.records = append(o.records, r)
		o.Ready.Wake()
	}
}

// BulkBytes returns the bytes of a message that count as bulk: those of a push, or of a long Raft message.
func BulkBytes(f *wire.Room) int {
	switch m := f.Msg.(type) {
	case *ordering.Push:
		return m.Run.Size()
	case *ordering.Raft:
		if len(m.Data) > fewBytes {
			return len(m.Data)
		}
	}
	return 0
}

// Take removes the next frame, or returns nil.
func (o *Queue) Take() wire.Frame { return o.next(true) }

// TakeUrgent is Take for a full link. It leaves the bulk, and the messages that must not overtake it.
func (o *Queue) TakeUrgent() wire.Frame { return o.next(false) }

func (o *Queue) next(withBulk bool) wire.Frame {
	o.mu.Lock()
	defer o.mu.Unlock()
	if withBulk {
		o.sending = nil
	}
	if r := o.rooms; r != nil {
		o.rooms = nil
		return r
	}
	if e := o.urgentSignal(); e != nil && (!withBulk || e == o.signals.Front()) {
		return o.dropSignal(e)
	}
	if withBulk && o.signals.Len() > 0 {
		if e := o.lightPush(); e != nil {
			return o.drop(e)
		}
		o.sending = o.dropSignal(o.signals.Front())
		return o.sending
	}
	if len(o.records) > 0 {
		r := o.records[0]
		o.records = slices.Delete(o.records, 0, 1)
		return r
	}
	if e := o.queue.Front(); e != nil {
		f := e.Value.(*wire.Room)
		if BulkBytes(f) == 0 {
			delete(o.control, keyOf(f))
			return o.queue.Remove(e).(*wire.Room)
		}
		if withBulk {
			return o.drop(cmp.Or(o.lightPush(), o.hints.Front()))
		}
	}
	if e := o.ephemera.Front(); e != nil {
		return o.ephemera.Remove(e).(*wire.Room)
	}
	return nil
}

// urgentSignal returns the first signal that is no bulk, or nil. The Raft messages of a room keep their order.
func (o *Queue) urgentSignal() *list.Element {
	var held []ordering.RoomID
	for e := o.signals.Front(); e != nil; e = e.Next() {
		f := e.Value.(*wire.Room)
		_, raft := f.Msg.(*ordering.Raft)
		switch {
		case raft && slices.Contains(held, f.Room):
		case BulkBytes(f) > 0:
			held = append(held, f.Room)
		default:
			return e
		}
	}
	return nil
}

// lightPush returns the first of the hints of a room in which only a little waits, or nil.
func (o *Queue) lightPush() *list.Element {
	for _, size := range o.bytesOf {
		if size <= fewBytes {
			e := o.hints.Front()
			for o.bytesOf[pushOf(e).Room] > fewBytes {
				e = e.Next()
			}
			return e
		}
	}
	return nil
}

func pushOf(hint *list.Element) *wire.Room { return hint.Value.(*list.Element).Value.(*wire.Room) }

// Package outbox implements the send queue for one peer. It decides which frame is sent next, and which is
// dropped on overflow. It does no I/O and uses no clock.
package outbox

import (
	"bytes"
	"cmp"
	"container/list"
	"slices"
	"sync"

	"tertulia/internal/async/wake"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// Limits of one peer's queue. A run that is queued for several peers is in memory only once.
const (
	maxQueuedSignals     = 1024    // signals and relays
	maxQueuedSignalBytes = 4 << 20 // total payload of signals and relays
	maxQueuedRooms       = 4096    // rooms with a Digest or Have waiting
	maxRecordLists       = 16      // PeerRecords frames
	maxQueuedEphemera    = 256     // Ephemerals, of all rooms
)

// Limits of the pushes ("hints") queued for one peer.
const (
	MaxQueuedHints = 4096
	MaxQueuedBytes = 8 << 20 // total size of their runs
)

// fewBytes is the size up to which a Raft message, or a room's whole backlog of pushes, has priority over
// larger ones.
const fewBytes = 2 << 10

// Queue is the priority queue of frames to one peer. The Rooms frame is sent first, then signals and relays
// in order, then signed addresses, then other messages in order, and Ephemerals last. A small push in a quiet
// room overtakes other rooms' backlogs and large Raft messages.
//
// Only the latest Digest and Have of each room, and the latest Notice of each device, are kept. On overflow
// the oldest message of the same class is dropped. Among signals, those that the sender retransmits anyway
// are dropped first.
type Queue struct {
	Ready wake.Signal // signals that a frame is available

	mu       sync.Mutex
	rooms    *wire.Rooms
	shared   *wire.Rooms // the most recently queued room list
	records  []*wire.PeerRecords
	signals  list.List               // of *wire.Room
	carried  int                     // total payload bytes in signals
	sending  *wire.Room              // the large Raft message in flight, until the next Take
	queue    list.List               // of *wire.Room
	pushes   list.List               // the elements of queue that are pushes
	bytes    int                     // total size of the queued pushes
	bytesOf  map[ordering.RoomID]int // size of the queued pushes per room
	control  map[controlKey]*list.Element
	ephemera list.List // of *wire.Room; they go last, and beyond the limit the oldest is dropped
}

// Dropped counts the messages that Put discarded. Hints covers pushes and Ephemerals.
type Dropped struct{ Hints, Signals int }

type controlKey struct {
	room   ordering.RoomID
	digest bool // a Digest, else a Have
	notice bool // the key is for a device's Notice instead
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

// Put appends messages. The sender finds all of them at once, so that they can share a packet.
func (o *Queue) Put(frames ...*wire.Room) (gone Dropped) {
	o.mu.Lock()
	defer o.mu.Unlock()
	for _, f := range frames {
		dropped := o.put(f)
		gone.Hints += dropped.Hints
		gone.Signals += dropped.Signals
	}
	return gone
}

func (o *Queue) put(f *wire.Room) (gone Dropped) {
	switch m := f.Msg.(type) {
	case *ordering.Push:
		o.pushes.PushBack(o.queue.PushBack(f))
		o.bytes += m.Run.Size()
		o.bytesOf[f.Room] += m.Run.Size()
		for o.pushes.Len() > MaxQueuedHints || o.bytes > MaxQueuedBytes && o.pushes.Len() > 1 {
			o.drop(o.pushes.Front())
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
		if o.isDuplicate(f) {
			return Dropped{Signals: 1}
		}
		o.signals.PushBack(f)
		o.carried += payloadSize(f)
		for o.signals.Len() > maxQueuedSignals || o.carried > maxQueuedSignalBytes {
			o.dropSignal(o.signalToDrop())
			gone.Signals++
		}
	}
	o.Ready.Wake()
	return gone
}

// isDuplicate reports whether f duplicates a large Raft message that is queued or in flight. Raft can
// retransmit faster than a slow link delivers.
func (o *Queue) isDuplicate(f *wire.Room) bool {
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

// payloadSize returns the payload size of a signal or relay. Small signal types count as 0, and are limited only
// in number.
func payloadSize(f *wire.Room) int {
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

// signalToDrop picks the signal to drop: the oldest that its sender will retransmit, or else the oldest of
// all. o.signals must not be empty.
func (o *Queue) signalToDrop() *list.Element {
	for e := o.signals.Front(); e != nil; e = e.Next() {
		switch e.Value.(*wire.Room).Msg.(type) {
		case *ordering.Raft, *ordering.ReplicaStatus, *ordering.Ack:
			return e
		}
	}
	return o.signals.Front()
}

func (o *Queue) dropSignal(e *list.Element) *wire.Room {
	f := o.signals.Remove(e).(*wire.Room)
	o.carried -= payloadSize(f)
	return f
}

func (o *Queue) replace(key controlKey, f *wire.Room) {
	if old, ok := o.control[key]; ok {
		o.queue.Remove(old)
	} else if len(o.control) >= maxQueuedRooms {
		return // anti-entropy will resend it
	}
	o.control[key] = o.queue.PushBack(f)
}

// drop removes a push from the queue and returns it.
func (o *Queue) drop(hint *list.Element) *wire.Room {
	f := o.queue.Remove(o.pushes.Remove(hint).(*list.Element)).(*wire.Room)
	size := BulkBytes(f)
	o.bytes -= size
	o.bytesOf[f.Room] -= size
	if o.bytesOf[f.Room] == 0 {
		delete(o.bytesOf, f.Room)
	}
	return f
}

// Share queues a list of shared rooms, replacing any pending one. It does nothing if the list is unchanged.
func (o *Queue) Share(rooms *wire.Rooms) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.shared != nil && slices.Equal(o.shared.IDs, rooms.IDs) {
		return
	}
	o.rooms, o.shared = rooms, rooms
	o.Ready.Wake()
}

// PutRecords queues signed addresses, or drops them if too many are pending.
func (o *Queue) PutRecords(r *wire.PeerRecords) {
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

// TakeUrgent is like Take, for when the send window is full. It skips bulk messages and those that must not
// overtake them.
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
			return o.drop(cmp.Or(o.lightPush(), o.pushes.Front()))
		}
	}
	if e := o.ephemera.Front(); e != nil {
		return o.ephemera.Remove(e).(*wire.Room)
	}
	return nil
}

// urgentSignal returns the first non-bulk signal, or nil. It never reorders the Raft messages of one room.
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

// lightPush returns the oldest push from a room with at most [fewBytes] queued, or nil.
func (o *Queue) lightPush() *list.Element {
	for _, size := range o.bytesOf {
		if size <= fewBytes {
			e := o.pushes.Front()
			for o.bytesOf[pushOf(e).Room] > fewBytes {
				e = e.Next()
			}
			return e
		}
	}
	return nil
}

func pushOf(hint *list.Element) *wire.Room { return hint.Value.(*list.Element).Value.(*wire.Room) }

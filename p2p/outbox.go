package p2p

import (
	"container/list"
	"slices"
	"sync"

	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// Limits of what waits for one peer. The queues of all peers share the bytes of a run.
const (
	maxQueuedSignals     = 1024    // signals and relays
	maxQueuedSignalBytes = 4 << 20 // bytes that they carry
	maxQueuedHints       = 4096    // pushes
	maxQueuedBytes       = 8 << 20 // bytes of their runs
	maxQueuedRooms       = 4096    // rooms with a Digest or Have waiting
	maxRecordLists       = 16      // PeerRecords frames
	maxQueuedEphemera    = 256     // Ephemerals, of all rooms
)

// outbox is the queue of frames to one peer. Rooms come first, then signals and relays in
// their order, then signed addresses, then the other messages in their order, and Ephemerals
// last. Of a room's Digests and of its Haves, only the last is kept. If there are too many
// messages of a kind, the oldest is dropped; of signals, the oldest that is repeated anyway.
type outbox struct {
	ready waker // there is something to take

	mu       sync.Mutex
	rooms    *wire.Rooms
	shared   *wire.Rooms // the last that were queued
	records  []*wire.PeerRecords
	signals  list.List // of *wire.Room
	carried  int       // bytes that the signals carry
	queue    list.List // of *wire.Room
	hints    list.List // of the queue's elements that are pushes
	bytes    int       // of the runs in hints
	control  map[controlKey]*list.Element
	ephemera list.List // of *wire.Room; they go last, and beyond the limit the oldest is dropped
}

// dropped counts the messages that were dropped for newer ones.
type dropped struct{ hints, signals int }

type controlKey struct {
	room   ordering.RoomID
	digest bool // a Digest, else a Have
}

func newOutbox() *outbox {
	return &outbox{ready: newWaker(), control: map[controlKey]*list.Element{}}
}

// put appends a message.
func (o *outbox) put(f *wire.Room) (gone dropped) {
	o.mu.Lock()
	defer o.mu.Unlock()
	switch m := f.Msg.(type) {
	case *ordering.Push:
		o.hints.PushBack(o.queue.PushBack(f))
		o.bytes += m.Run.Size()
		for o.hints.Len() > maxQueuedHints || o.bytes > maxQueuedBytes && o.hints.Len() > 1 {
			o.drop(o.hints.Front().Value.(*list.Element))
			gone.hints++
		}
	case *ordering.Digest:
		o.replace(controlKey{f.Room, true}, f)
	case *ordering.Have:
		key := controlKey{f.Room, false}
		if old, ok := o.control[key]; ok && old.Value.(*wire.Room).Msg.(*ordering.Have).Answer {
			f = &wire.Room{Room: f.Room, Msg: &ordering.Have{Vector: m.Vector, Answer: true}}
		}
		o.replace(key, f)
	case *ordering.Ephemeral:
		o.ephemera.PushBack(f)
		if o.ephemera.Len() > maxQueuedEphemera {
			o.ephemera.Remove(o.ephemera.Front())
			gone.hints++
		}
	default:
		o.signals.PushBack(f)
		o.carried += carries(f)
		for o.signals.Len() > maxQueuedSignals || o.carried > maxQueuedSignalBytes {
			o.dropSignal(o.leastMissed())
			gone.signals++
		}
	}
	o.ready.wake()
	return gone
}

// carries returns the bytes that a signal or relay carries. Other signals are small, and
// only their number is bounded.
func carries(f *wire.Room) int {
	switch m := f.Msg.(type) {
	case *ordering.Raft:
		return len(m.Data)
	case *ordering.Relay:
		return len(m.Data)
	}
	return 0
}

// leastMissed returns the oldest signal that its sender repeats, or if there is none the
// oldest of all. signals is not empty.
func (o *outbox) leastMissed() *list.Element {
	for e := o.signals.Front(); e != nil; e = e.Next() {
		switch e.Value.(*wire.Room).Msg.(type) {
		case *ordering.Raft, *ordering.Standing, *ordering.Ack:
			return e
		}
	}
	return o.signals.Front()
}

func (o *outbox) dropSignal(e *list.Element) {
	o.signals.Remove(e)
	o.carried -= carries(e.Value.(*wire.Room))
}

func (o *outbox) replace(key controlKey, f *wire.Room) {
	if old, ok := o.control[key]; ok {
		o.queue.Remove(old)
	} else if len(o.control) >= maxQueuedRooms {
		return // anti-entropy says it again
	}
	o.control[key] = o.queue.PushBack(f)
}

// drop removes a push, which is the oldest.
func (o *outbox) drop(e *list.Element) {
	o.hints.Remove(o.hints.Front())
	o.queue.Remove(e)
	o.bytes -= e.Value.(*wire.Room).Msg.(*ordering.Push).Run.Size()
}

// share replaces the Rooms that wait, unless the peer was told the same.
func (o *outbox) share(rooms *wire.Rooms) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.shared != nil && slices.Equal(o.shared.IDs, rooms.IDs) {
		return
	}
	o.rooms, o.shared = rooms, rooms
	o.ready.wake()
}

// tell appends signed addresses. Beyond the limit they are left out.
func (o *outbox) tell(r *wire.PeerRecords) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if len(o.records) < maxRecordLists {
		o.records = append(o.records, r)
		o.ready.wake()
	}
}

// take removes the next frame, or returns nil.
func (o *outbox) take() wire.Frame {
	o.mu.Lock()
	defer o.mu.Unlock()
	if r := o.rooms; r != nil {
		o.rooms = nil
		return r
	}
	if e := o.signals.Front(); e != nil {
		o.dropSignal(e)
		return e.Value.(*wire.Room)
	}
	if len(o.records) > 0 {
		r := o.records[0]
		o.records = slices.Delete(o.records, 0, 1)
		return r
	}
	e := o.queue.Front()
	if e == nil {
		if e = o.ephemera.Front(); e == nil {
			return nil
		}
		return o.ephemera.Remove(e).(*wire.Room)
	}
	f := e.Value.(*wire.Room)
	switch f.Msg.(type) {
	case *ordering.Push:
		o.drop(e)
	case *ordering.Digest:
		o.queue.Remove(e)
		delete(o.control, controlKey{f.Room, true})
	case *ordering.Have:
		o.queue.Remove(e)
		delete(o.control, controlKey{f.Room, false})
	}
	return f
}

package filecache

import (
	"context"
	"slices"
	"sync"
	"time"

	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage/files"
)

// A member that once had a file may have cleared or evicted it since. A device that leaves a room therefore relies only on
// the copies that members confirm during its departure.

// handOverCheckTime limits how long a departure waits for the connected members to confirm their copies.
const handOverCheckTime = 2 * time.Second

// heldCopy is a device's complete copy of a file.
type heldCopy struct {
	file   files.ID
	holder ordering.DeviceKey
}

// handOvers has the state of each room that this device is leaving. After a restart, the members confirm their copies again.
type handOvers struct {
	mu    sync.Mutex
	rooms map[ordering.RoomID]*handOver
}

type handOver struct {
	confirmed map[heldCopy]bool
	hasProbed bool // the peers that were connected when the device left have been probed
}

// update calls change with the state of a room.
func (hs *handOvers) update(room ordering.RoomID, change func(*handOver)) {
	hs.mu.Lock()
	defer hs.mu.Unlock()
	if hs.rooms == nil {
		hs.rooms = make(map[ordering.RoomID]*handOver)
	}
	if hs.rooms[room] == nil {
		hs.rooms[room] = &handOver{confirmed: make(map[heldCopy]bool)}
	}
	change(hs.rooms[room])
}

func (hs *handOvers) confirm(room ordering.RoomID, c heldCopy) {
	hs.update(room, func(h *handOver) { h.confirmed[c] = true })
}

func (hs *handOvers) isConfirmed(room ordering.RoomID, c heldCopy) (isConfirmed bool) {
	hs.update(room, func(h *handOver) { isConfirmed = h.confirmed[c] })
	return isConfirmed
}

// BeginHandOver must be called before this device leaves a room. It asks the connected members whether they still have the
// files that they once confirmed, so that the room can usually be deleted at once.
func (ds *Deliveries) BeginHandOver(ctx context.Context, r *replica.Room) {
	ds.handOvers.update(r.ID, func(h *handOver) { *h = handOver{confirmed: make(map[heldCopy]bool)} })
	ctx, cancel := context.WithTimeout(ctx, handOverCheckTime)
	defer cancel()
	v := r.View()
	others := slices.DeleteFunc(slices.Clone(v.Connected), func(d ordering.DeviceKey) bool { return !ds.isOfOtherPerson(v)(d) })
	for _, f := range ds.sentIn(r.ID) {
		if ds.host.Since(f.written) >= DeliveryPeriod {
			continue
		}
		for _, d := range ds.holders.of(ctx, f.id) {
			if !slices.Contains(others, d) {
				continue
			}
			if held, _ := askCopy(ctx, ds.host, r.ID, d, f.id); held != noCopy { // after an error, a probe asks again
				ds.handOvers.confirm(r.ID, heldCopy{f.id, d})
				break
			}
		}
	}
}

// probeForHandOver probes the connected peers for the files of a room that this device has left, once per departure. Peers
// that connect later are probed then.
func (ds *Deliveries) probeForHandOver(ctx context.Context, r *replica.Room) {
	var hasProbed bool
	ds.handOvers.update(r.ID, func(h *handOver) { hasProbed, h.hasProbed = h.hasProbed, true })
	if hasProbed {
		return
	}
	for d := range ds.host.Connections.Where(func(host.Peer) bool { return true }) {
		ds.connected(ctx, r, d)
	}
}

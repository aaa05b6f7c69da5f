package devices

import (
	"context"
	"slices"
	"sync"

	"tertulia/chat"
	"tertulia/internal/earlier"
	"tertulia/node/devicebook"
	"tertulia/node/internal/host"
	"tertulia/node/internal/people"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// Read marks pass only between the members of a room, and a device may have no more than a copy of a room that was continued.
// Linked devices therefore tell each other directly whether they have such a room, and what is read in it
// (docs/protocol/continuing.md#history).

// EarlierCall is the name of the request by which linked devices compare a room that was continued.
const EarlierCall = "earlier"

// earlierState is the state of an earlier room and of the connection to a linked device. Each change causes an EarlierCall.
type earlierState struct {
	session       uint64
	isFetched     bool
	total, unread uint64
}

// fetchReports records which earlier rooms the linked devices have fetched. It is safe for concurrent use.
type fetchReports struct {
	mu      sync.Mutex
	reports map[deviceInRoom]fetchReport
}

type fetchReport struct {
	session   uint64
	isFetched bool
}

// add records a report, and returns whether the result of isMissing has changed. A late reply cannot undo a report of success.
func (f *fetchReports) add(at deviceInRoom, report fetchReport) (isNews bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	old, isKnown := f.reports[at]
	if old.isFetched && old.session == report.session {
		return false
	}
	if f.reports == nil {
		f.reports = make(map[deviceInRoom]fetchReport)
	}
	f.reports[at] = report
	wasMissing := isKnown && !old.isFetched
	return wasMissing == report.isFetched
}

// isMissing reports whether a device has last said that it lacks a room.
func (f *fetchReports) isMissing(at deviceInRoom) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	report, isKnown := f.reports[at]
	return isKnown && !report.isFetched
}

// lacksEarlierRoom reports whether d is known to lack one of the rooms from which the person has followed to successor.
func (ds *Devices) lacksEarlierRoom(d ordering.DeviceKey, successor ordering.RoomID) bool {
	b := ds.Book()
	for range earlier.MaxRooms {
		old, hasFollowed := devicebook.ID(b[people.ChoiceOf(people.ChoiceFollowed, successor)].Value)
		if !hasFollowed {
			return false
		}
		r := ds.rooms.Room(old)
		mayBeDeleted := r == nil && ds.HasLeft(old) // possibly no device has the room any more
		isMissingHere := d == ds.host.Device && !isFetched(r) && !mayBeDeleted
		if isMissingHere || ds.fetched.isMissing(deviceInRoom{d, old}) {
			return true
		}
		successor = old
	}
	return false
}

// isFetched reports whether this device has the history of an earlier room, which may be nil. A copy has that history once it has
// an offer.
func isFetched(old *replica.Room) bool {
	if old == nil {
		return false
	}
	v := old.View()
	wasMember := v.Member[v.Origin.Device] || v.Former(v.Origin.Device)
	return v.Room.State != chat.Joining && (wasMember || len(v.Offers) > 0)
}

// sharesEarlierRoom reports whether old is a continued room, and this device and the linked device d take part in its newest
// successor. old may be nil.
func (ds *Devices) sharesEarlierRoom(d ordering.DeviceKey, old *replica.Room) bool {
	if old == nil || !old.View().IsContinued() || !ds.Has(d) {
		return false
	}
	newest := ds.rooms.Newest(old).View()
	return newest.Inside() && newest.Member[d] && !newest.Bars(d)
}

// compareEarlierRooms sends the connected linked devices an EarlierCall, in the background, for each earlier room that has changed.
// told has the state at the last call.
func (ds *Devices) compareEarlierRooms(ctx context.Context, told map[deviceInRoom]earlierState) error {
	for d, peer := range ds.host.Connections.Where(func(p host.Peer) bool { return !p.Vital.Suspected }) {
		if !ds.Has(d) {
			continue
		}
		for _, old := range ds.rooms.All() {
			if !ds.sharesEarlierRoom(d, old) {
				continue
			}
			total, unread, err := ds.host.Store.Counts(ctx, old.ID)
			if err != nil {
				return err
			}
			at := deviceInRoom{d, old.ID}
			state := earlierState{session: peer.Session, isFetched: isFetched(old), total: total, unread: unread}
			if told[at] == state {
				continue
			}
			told[at] = state
			ds.host.Go(func(ctx context.Context) {
				if err := ds.compareEarlierRoom(ctx, at); err != nil {
					old.Log.Debug("could not compare an earlier room with a linked device", "err", err)
				}
			})
		}
	}
	return nil
}

func (ds *Devices) compareEarlierRoom(ctx context.Context, at deviceInRoom) error {
	own, err := ds.describeEarlierRoom(ctx, at)
	if err != nil {
		return err
	}
	reply, err := ds.host.Net.Mail(ctx, at.device, wire.MailRequest{Call: EarlierCall, Room: at.room, Data: own})
	if err != nil || len(reply.Data) == 0 { // versions up to 0.4.0 refuse the call
		return err
	}
	return ds.applyEarlierRoom(ctx, at, reply.Data)
}

// ServeEarlier answers an EarlierCall of a linked device.
func (ds *Devices) ServeEarlier(ctx context.Context, d ordering.DeviceKey, req wire.MailRequest) wire.MailReply {
	if !ds.Has(d) {
		return wire.MailReply{Refused: wire.RefusedLink}
	}
	at := deviceInRoom{d, req.Room}
	if ds.applyEarlierRoom(ctx, at, req.Data) != nil {
		return wire.MailReply{Refused: wire.RefusedBusy}
	}
	own, err := ds.describeEarlierRoom(ctx, at)
	if err != nil {
		return wire.MailReply{Refused: wire.RefusedBusy}
	}
	return wire.MailReply{Data: own}
}

// describeEarlierRoom returns the data of an EarlierCall or of its reply.
//
// Only a device that was linked later is told of the messages that have never counted as unread. That device may take
// messages for history that are unread on this one.
func (ds *Devices) describeEarlierRoom(ctx context.Context, at deviceInRoom) (data []byte, err error) {
	old := ds.rooms.Room(at.room)
	var read ordering.Vector
	switch {
	case !ds.sharesEarlierRoom(at.device, old):
	case ds.wasLinkedLater(at.device):
		read, err = ds.host.Store.ChainsWithoutUnread(ctx, at.room)
	default:
		read, err = ds.host.Store.SeenChains(ctx, at.room)
	}
	var out ordering.Encoder
	out.Flag(isFetched(old))
	out.Vector(read)
	return out.B, err
}

// wasLinkedLater reports whether the linked device d is newer than this device.
func (ds *Devices) wasLinkedLater(d ordering.DeviceKey) bool {
	linked := ds.Book().Linked()
	rank := func(key ordering.DeviceKey) int {
		return slices.IndexFunc(linked, func(l devicebook.Device) bool { return l.Key == key })
	}
	return rank(d) > rank(ds.host.Device)
}

// applyEarlierRoom records whether a linked device has fetched an earlier room, and takes the messages that were read there out
// of the unread count. data is that device's result of describeEarlierRoom.
func (ds *Devices) applyEarlierRoom(ctx context.Context, at deviceInRoom, data []byte) error {
	in := ordering.Decoder{B: data}
	report := fetchReport{session: ds.host.Connections.SessionOf(at.device), isFetched: in.Flag()}
	read := in.Vector()
	if in.Err != nil || !ds.sharesEarlierRoom(at.device, ds.rooms.Room(at.room)) {
		return in.Err
	}
	if ds.fetched.add(at, report) {
		ds.host.Notify(chat.Changes{Node: true})
	}
	_, unread, err := ds.host.Store.Counts(ctx, at.room)
	if err != nil || unread == 0 || len(read) == 0 {
		return err
	}
	if err := ds.host.Store.SkipChains(ctx, at.room, read); err != nil {
		return err
	}
	ds.host.Notify(chat.Changes{Rooms: map[string]string{at.room.String(): ""}})
	return nil
}

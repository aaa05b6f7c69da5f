package filecache

import (
	"bytes"
	"context"
	"maps"
	"slices"

	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/p2p/wire"
	"tertulia/storage/files"
)

// A device that has left a room keeps looking for the members until one of them has its last files
// (docs/protocol/members.md#leaving).

// ArrivedCall is the name of the request by which a device that has left asks whether a member has all of a file. A
// former member cannot send file requests.
const ArrivedCall = "file-arrived"

// askPeer asks a peer which copy of a file it has.
func (ds *Deliveries) askPeer(ctx context.Context, d ordering.DeviceKey, f roomFile) (peerCopy, error) {
	if r := ds.rooms.Room(f.room); r == nil || !r.View().Former(ds.host.Device) {
		return askCopy(ctx, ds.host, f.room, d, f.file)
	}
	reply, err := ds.host.Net.Mail(ctx, d, wire.MailRequest{Call: ArrivedCall, Room: f.room, Data: f.file[:]})
	if !bytes.Equal(reply.Data, f.file[:]) {
		return noCopy, err
	}
	ds.handOvers.confirm(f.room, heldCopy{f.file, d})
	ds.recheckFarewell(f.room)
	return carriedCopy, err // the reply does not say whether the peer keeps the file
}

// ServeArrived answers an ArrivedCall. The reply repeats the file's id if the file is here.
func (c *Cache) ServeArrived(d ordering.DeviceKey, req wire.MailRequest) wire.MailReply {
	r := c.rooms.Room(req.Room)
	if r == nil || len(req.Data) != len(files.ID{}) || c.host.Mailbox {
		return wire.MailReply{}
	}
	mayAsk := r.View().HasLeft(d) || r.View().Member[d] // the Leave entry may not have arrived yet
	if !mayAsk || !c.keeps(files.ID(req.Data)) {
		return wire.MailReply{}
	}
	return wire.MailReply{Data: req.Data}
}

// Owes reports whether this device has a recent file that another person could still get, and that no member has confirmed
// during the departure. The sender's copy of a carried file does not count. Only the files count that this device has sent or must hand over.
// Owes reports true until [Cache.Resume] has listed the files.
func (ds *Deliveries) Owes(r *replica.Room) bool {
	if !ds.resumed.Load() {
		return true
	}
	ctx, v := context.Background(), r.View()
	isOfOtherPerson := ds.isOfOtherPerson(v)
	members := slices.Collect(maps.Keys(v.Member))
	if !slices.ContainsFunc(members, isOfOtherPerson) || v.Pair.Blocked {
		return false
	}
	ds.trackOrphans(ctx, r)
	ds.probeForHandOver(ctx, r)
	return slices.ContainsFunc(ds.sentIn(r.ID), func(f sentFile) bool {
		sender := f.entry.Origin.Device
		if sender != ds.host.Device && !ds.mustHandOver(ctx, v, f) || ds.host.Since(f.written) >= DeliveryPeriod {
			return false
		}
		isRecipient := func(d ordering.DeviceKey) bool {
			isCarriedFrom := d == sender && ds.store.Carried(f.id)
			return v.Member[d] && isOfOtherPerson(d) && !isCarriedFrom
		}
		hasCopy := func(d ordering.DeviceKey) bool {
			return isRecipient(d) && ds.handOvers.isConfirmed(r.ID, heldCopy{f.id, d})
		}
		isDelivered := ds.deliveryOf(ctx, v, f).Mailed || slices.ContainsFunc(members, hasCopy)
		return !isDelivered && slices.ContainsFunc(members, isRecipient) && ds.isOnOffer(ctx, r.ID, f)
	})
}

// HasFileOfLeaver reports whether this device has a recent file whose sender has left the room. The sender may
// have erased its own copy, so this one may be the last. It reports true after an error.
func (ds *Deliveries) HasFileOfLeaver(ctx context.Context, r *replica.Room) bool {
	for row, err := range ds.host.Store.FilesSince(ctx, r.ID, ds.host.Now().Add(-DeliveryPeriod)) {
		if err != nil {
			return true
		}
		if r.View().HasLeft(row.ID.Origin.Device) && ds.store.Has(files.ID(row.Line.File.ID)) {
			return true
		}
	}
	return false
}

// mustHandOver reports whether this device passes on another device's file before it stops taking part. If the sender
// has left, or a member has cleared the file, this device may have the last copy. If this device carries the file, the other
// members may never meet its sender.
func (ds *Deliveries) mustHandOver(ctx context.Context, v *roomview.View, f sentFile) bool {
	sender := f.entry.Origin.Device
	isNeeded := ds.store.Carried(f.id) || slices.Contains(ds.holders.of(ctx, f.id), reliedOn)
	return v.HasLeft(sender) || v.Member[sender] && isNeeded
}

// trackOrphans tracks the recent files of other devices that this device has, and must hand over.
func (ds *Deliveries) trackOrphans(ctx context.Context, r *replica.Room) {
	var orphans []sentFile
	for row, err := range ds.host.Store.FilesSince(ctx, r.ID, ds.host.Now().Add(-DeliveryPeriod)) {
		if err != nil {
			r.Log.Warn("could not look for the files of former members", "err", err)
			break
		}
		f := sentFile{entry: row.ID, id: files.ID(row.Line.File.ID), written: entrytext.WrittenAt(row.WallMS)}
		isTracked := slices.ContainsFunc(ds.sentIn(r.ID), func(o sentFile) bool { return o.entry == f.entry })
		if ds.mustHandOver(ctx, r.View(), f) && !isTracked && ds.store.Has(f.id) {
			orphans = append(orphans, f)
		}
	}
	for _, f := range orphans {
		ds.track(ctx, r, f, true)
	}
}

// recheckFarewell makes a room that this device has left call Owes again.
func (ds *Deliveries) recheckFarewell(room ordering.RoomID) {
	if r := ds.rooms.Room(room); r != nil && r.View().Meta.Reason == roomview.ReasonUntold {
		r.Reconcile()
	}
}

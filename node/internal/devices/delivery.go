package devices

import (
	"context"
	"slices"

	"tertulia/node/internal/filecache"
	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/p2p/wire"
	"tertulia/storage/files"
)

// A device learns that a message is delivered when it meets the recipient. Its linked devices may not meet the recipient
// for weeks, so they ask each other once for each room and connection (docs/protocol/members.md#devices).

// DeliveryCall is the name of the request for a room's delivery status.
const DeliveryCall = "delivered"

// maxReportedFiles limits the files in a reply.
const maxReportedFiles = 4096

// fileDeliveries knows which devices have the files that the person has sent.
type fileDeliveries interface {
	// Recipients returns, for each of a room's recent files that another person has, one device of such a person.
	Recipients(context.Context, *replica.Room) map[files.ID]filecache.Recipient
	// NoteRecipient records a recipient that a linked device has reported.
	NoteRecipient(context.Context, files.ID, filecache.Recipient)
}

// deviceInRoom identifies a linked device in one room.
type deviceInRoom struct {
	device ordering.DeviceKey
	room   ordering.RoomID
}

// askDeliveries asks the connected linked devices, in the background, about the rooms that they have not been asked about
// in their current session. asked has the session of each earlier request.
func (ds *Devices) askDeliveries(asked map[deviceInRoom]uint64) {
	for d, peer := range ds.host.Connections.Where(func(p host.Peer) bool { return !p.Vital.Suspected }) {
		if !ds.Has(d) {
			continue
		}
		var rooms []*replica.Room
		for _, r := range ds.rooms.All() {
			v, key := r.View(), deviceInRoom{d, r.ID}
			isShared := v.Inside() && slices.Contains(v.Connected, d)
			if isShared && v.EverHadAudience() && asked[key] != peer.Session {
				asked[key] = peer.Session
				rooms = append(rooms, r)
			}
		}
		if len(rooms) == 0 {
			continue
		}
		ds.host.Go(func(ctx context.Context) {
			for _, r := range rooms {
				if err := ds.askDelivery(ctx, d, r); err != nil {
					r.Log.Debug("could not ask a linked device what is delivered", "err", err)
				}
			}
		})
	}
}

func (ds *Devices) askDelivery(ctx context.Context, d ordering.DeviceKey, r *replica.Room) error {
	reply, err := ds.host.Net.Mail(ctx, d, wire.MailRequest{Call: DeliveryCall, Room: r.ID})
	if err != nil || len(reply.Data) == 0 { // versions up to 0.4.0 refuse the call
		return err
	}
	in := ordering.Decoder{B: reply.Data}
	upTo := in.Vector()
	for len(in.B) > 0 && in.Err == nil {
		file := files.ID(in.Hash())
		to := filecache.Recipient{Device: in.Device(), IsCarrier: in.Flag()}
		if in.Err == nil {
			ds.Files.NoteRecipient(ctx, file, to)
		}
	}
	if in.Err != nil {
		return in.Err
	}
	return r.NoteDelivered(ctx, upTo)
}

// ServeDelivery tells a linked device which of the person's messages and files in a room are delivered.
func (ds *Devices) ServeDelivery(ctx context.Context, d ordering.DeviceKey, req wire.MailRequest) wire.MailReply {
	r := ds.rooms.Room(req.Room)
	if r == nil || !ds.Has(d) || !r.View().EverHadAudience() {
		return wire.MailReply{}
	}
	var out ordering.Encoder
	out.Vector(r.DeliveredUpTo())
	count := 0
	for file, to := range ds.Files.Recipients(ctx, r) {
		if count == maxReportedFiles {
			break
		}
		out.Raw(file[:])
		out.Raw(to.Device[:])
		out.Flag(to.IsCarrier)
		count++
	}
	return wire.MailReply{Data: out.B}
}

package phones

import (
	"crypto/sha256"
	"maps"
	"slices"

	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// Members who are never online together exchange their notices through a mailbox (M15).

// digest identifies the part of a notice that members store; see mustReplaceStored.
func (n *notice) digest() ordering.Hash {
	lasting := ordering.Serving{Page: n.Page, Addresses: n.Addresses, Askers: n.Askers, Answers: n.Answers, StandsIn: n.StandsIn, Push: n.Push}
	return sha256.Sum256(slices.Concat(n.Device[:], lasting.Encode()))
}

// NoticesForMailbox encodes this device's notice into at most limit bytes. In a small room, the notices of the other members follow.
func (e *noticeExchange) NoticesForMailbox(v *roomview.View, limit int) (encoded []byte, digests []ordering.Hash) {
	e.table.mu.Lock()
	defer e.table.mu.Unlock()
	rm := e.table.served[v.Meta.ID]
	if rm == nil {
		return nil, nil
	}
	authors := []ordering.DeviceKey{e.host.Device}
	if len(v.Member) <= roomview.SmallRoom {
		others := slices.SortedFunc(maps.Keys(rm.notices), ordering.DeviceKey.Compare)
		authors = append(authors, slices.DeleteFunc(others, func(d ordering.DeviceKey) bool { return d == e.host.Device })...)
	}
	var all ordering.Encoder
	for _, d := range authors {
		n := rm.notices[d]
		if n == nil {
			continue
		}
		frame, _ := wire.Encode(&wire.Room{Room: rm.id, Msg: n.Notice}) // cannot fail: the limits of a notice fit a frame
		if len(all.B)+len(frame) < limit {
			all.Bytes(frame)
			digests = append(digests, n.digest())
		}
	}
	return all.B, digests
}

// ReceiveMailedNotices handles the notices that the device from has left at a mailbox, and returns their digests.
func (e *noticeExchange) ReceiveMailedNotices(room ordering.RoomID, from ordering.DeviceKey, encoded []byte) (digests []ordering.Hash) {
	for d := (ordering.Decoder{B: encoded}); d.Err == nil && len(d.B) > 0; {
		_, n := decodeNotice(d.Bytes(len(encoded)))
		if n == nil {
			break
		}
		e.HandleNotice(from, room, n.Notice)
		digests = append(digests, n.digest())
	}
	return digests
}

// decodeNotice verifies the notice in a frame, and returns it with its room. The notice is nil if the frame is invalid.
func decodeNotice(b []byte) (ordering.RoomID, *notice) {
	frame, _ := wire.Decode(b) // nil after an error
	f, isOfRoom := frame.(*wire.Room)
	if !isOfRoom {
		return ordering.RoomID{}, nil
	}
	m, isNotice := f.Msg.(*ordering.Notice)
	if !isNotice {
		return f.Room, nil
	}
	n, _ := read(f.Room, m)
	return f.Room, n
}

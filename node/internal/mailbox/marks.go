package mailbox

import (
	"context"
	"encoding/hex"
	"maps"
	"slices"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/ordering"
)

// Limits of the read marks that members leave at a mailbox (M15), in bytes.
const (
	MaxMarks        = 32 << 10  // of one device in one room
	maxMarksInReply = 256 << 10 // of all devices in one reply
)

// LeaveMarks stores the caller's encrypted read marks in a room, replacing its previous ones.
var LeaveMarks = define("leave-marks", (*Mailbox).leaveMarks)

// ReadMarks returns the read marks of the members whose device keys sort after the given one, in that order. The caller
// repeats the call until the reply is empty.
var ReadMarks = define("read-marks", (*Mailbox).readMarks)

// Marks is what one device has stored by LeaveMarks.
type Marks struct {
	Device [32]byte
	Sealed []byte
}

func marksKey(room ordering.RoomID, d ordering.DeviceKey) string {
	return host.SettingMailboxMarks + room.String() + "/" + hex.EncodeToString(d[:])
}

func (m *Mailbox) leaveMarks(ctx context.Context, d ordering.DeviceKey, id ordering.RoomID, sealed []byte) (none struct{}, err error) {
	if len(sealed) == 0 || len(sealed) > MaxMarks {
		return none, Malformed
	}
	_, k, err := m.member(d, id)
	if err != nil {
		return none, err
	}
	defer k.writeMu.Unlock()
	if !m.DiskFits(chat.MailboxSpareOfEntries) {
		return none, NoPlace
	}
	return none, m.host.Store.Put(ctx, marksKey(id, d), sealed)
}

func (m *Mailbox) readMarks(ctx context.Context, d ordering.DeviceKey, id ordering.RoomID, after [32]byte) (page []Marks, err error) {
	r, k, err := m.member(d, id)
	if err != nil {
		return nil, err
	}
	k.writeMu.Unlock()
	size := 0
	for _, member := range slices.SortedFunc(maps.Keys(r.View().Member), ordering.DeviceKey.Compare) {
		if member.Compare(after) <= 0 {
			continue
		}
		sealed, err := m.host.Store.Get(ctx, marksKey(id, member))
		if err != nil {
			return nil, err
		}
		size += len(sealed)
		if size > maxMarksInReply {
			break
		}
		if len(sealed) > 0 {
			page = append(page, Marks{Device: member, Sealed: sealed})
		}
	}
	return page, nil
}

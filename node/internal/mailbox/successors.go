package mailbox

import (
	"context"

	"tertulia/node/internal/host"
	"tertulia/ordering"
)

// maxSuccessors limits the successors that are stored under one link, because any member of a room can add one.
const maxSuccessors = 32

// KeepSuccessor asks a mailbox to store a room under the link of the room that it continues (M16). The member who had that
// link may be gone.
var KeepSuccessor = define("keep-successor", (*Mailbox).keepSuccessor)

// SuccessorToKeep is the request of KeepSuccessor.
type SuccessorToKeep struct {
	Continues ordering.RoomID
	Genesis   []byte // an encoded run
}

func (m *Mailbox) keepSuccessor(
	ctx context.Context,
	d ordering.DeviceKey,
	id ordering.RoomID,
	req SuccessorToKeep,
) (none struct{}, err error) {
	old := m.rooms.Room(req.Continues)
	if old == nil || !old.View().Member[d] || !old.View().IsMailbox(m.host.Device) {
		return none, UnknownRoom
	}
	if m.rooms.Room(id) != nil {
		return none, nil
	}
	m.asking.Lock()
	defer m.asking.Unlock()
	link, successors := m.linkOfRoom(req.Continues)
	stored, err := m.host.Store.Get(ctx, host.SettingMailboxLink+link)
	switch {
	case err != nil:
		return none, err
	case stored == nil, m.host.HasDeleted(ctx, id): // the owner has revoked the link, or dropped the successor
		return none, UnknownLink
	case successors >= maxSuccessors:
		return none, NoPlace
	}
	if err := m.open(ctx, id, RoomToKeep{Genesis: req.Genesis}, link); err != nil {
		return none, err
	}
	return none, m.change(ctx, id, func(rec *record) { rec.Continues = req.Continues })
}

// linkOfRoom returns the ID of the link that added a room, and the number of successors that are stored under that link.
func (m *Mailbox) linkOfRoom(id ordering.RoomID) (link string, successors int) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if k := m.kept[id]; k != nil {
		link = k.Link
	}
	for _, k := range m.kept {
		if k.Link == link && k.Continues != (ordering.RoomID{}) {
			successors++
		}
	}
	return link, successors
}

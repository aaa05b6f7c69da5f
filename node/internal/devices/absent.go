package devices

import (
	"context"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/node/devicebook"
	"tertulia/node/internal/people"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/p2p/wire"
)

// A device admits its linked devices to a room in advance. If the person leaves before such a device has come, the
// members would list it, and keep messages for it, for good. Only the device itself can write its Leave entry, so it
// joins the room and then leaves.

// askedRooms returns the rooms for which this device asks a linked one for invites. Besides the wanted ones, those are
// the rooms from which it was removed, and those that the person has left and this device has not joined yet.
func (ds *Devices) askedRooms(ctx context.Context, b devicebook.Book) []ordering.RoomID {
	rooms := WantedRooms(b)
	for key, e := range b {
		about, isRoom := strings.CutPrefix(key, people.ChoiceRoom+"/")
		if !isRoom || len(rooms) == wire.MaxWanted {
			continue
		}
		id, _ := devicebook.ID(about)
		r := ds.rooms.Room(id)
		if e.Value != "" {
			if !e.Pending && r != nil && isRemovedByAdmin(r.View()) {
				rooms = append(rooms, id)
			}
			continue
		}
		if isTakenBack(b, id) {
			continue
		}
		isUnseen := r == nil && !ds.host.HasDeleted(ctx, id)
		if isUnseen || r != nil && mustJoinToLeave(r.View()) { // the first invite may name only the device that has left
			rooms = append(rooms, id)
		}
	}
	return rooms
}

// isRemovedByAdmin reports whether another person has removed this device, and it has not asked to return.
func isRemovedByAdmin(v *roomview.View) bool {
	return v.Removed && !v.Room.Waiting.Unlinked && v.Meta.State == string(chat.Joined)
}

// staysRemoved reports whether the linked device d was removed from r, and the person has not been admitted since.
func staysRemoved(ctx context.Context, r *replica.Room, d ordering.DeviceKey) bool {
	stays, err := replica.Inspect(ctx, r, func(c *core.Core) bool {
		removal, isRemoved := c.Graph().Removal(d)
		return isRemoved && !c.Graph().IsMember(d) && !c.Graph().AdmittedAfter(r.Host.Device, removal)
	})
	return stays || err != nil
}

// linkToLeave returns a link to a group that this device has left while the linked device d was still a member, or "".
// r may be nil.
func linkToLeave(ctx context.Context, r *replica.Room, d ordering.DeviceKey) string {
	if r == nil {
		return ""
	}
	v := r.View()
	hasOtherMembers := len(v.Member) > 1
	isLeftGroup := v.Meta.State == roomview.StateLeft && !v.Private()
	if !isLeftGroup || !v.Member[d] || !hasOtherMembers {
		return ""
	}
	link, _ := r.MembersLink(ctx) // empty if the node is stopping
	return link
}

// mustJoinToLeave reports whether a room is being joined, and this device may have been admitted already.
func mustJoinToLeave(v *roomview.View) bool {
	notAdmitted := []chat.WaitReason{chat.WaitApproval, chat.WaitCreator}
	isJoining := v.Meta.State == string(chat.Joining)
	return isJoining && !v.Private() && !slices.Contains(notAdmitted, v.Room.Waiting.Reason)
}

// isTakenBack reports whether the person has left a successor and returned to the room that it continues. Possibly nobody else has
// joined that successor, so a linked device must not wait to join it in order to leave it.
func isTakenBack(b devicebook.Book, successor ordering.RoomID) bool {
	old, hasFollowed := devicebook.ID(b[people.ChoiceOf(people.ChoiceFollowed, successor)].Value)
	choice, isKnown := b[people.ChoiceOf(people.ChoiceRoom, successor)]
	hasLeft := isKnown && choice.Value == ""
	return hasFollowed && hasLeft && b[people.ChoiceOf(people.ChoiceRoom, ordering.RoomID(old))].Value == people.Chosen
}

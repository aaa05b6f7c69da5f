package replica

import (
	"context"

	"tertulia/node/internal/host"
	"tertulia/node/internal/people"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/storage"
)

// Env holds a replica's dependencies on the rest of the node. All rooms of a node share one Env.
type Env struct {
	Host     *host.Host
	People   *people.People
	Siblings siblings
	Directs  directRooms
	Metrics  Metrics
	Order    core.Config // Priority, Waits and Keep apply to all rooms

	OnCommit   func(*Room, *storage.Write) // called after lines are persisted
	OnAgreed   func(*Room)                 // if set, called when a direct conversation has been accepted, here or on a linked device
	OnDeletion func()                      // called when texts may need erasing

	// OnPeersChanged, if set, is called after a view is published in which other peers are reachable than before.
	OnPeersChanged func(*Room)
	// OnMarks, if set, is called when the room may have new read marks.
	OnMarks func(*Room)
	// OwesFiles, if set, reports whether this device has a file to hand over before it stops taking part.
	OwesFiles func(*Room) bool
}

// siblings has the operations that span all rooms of a node.
type siblings interface {
	// MembersChanged signals that a room's membership or state changed.
	MembersChanged()
	// NameChanged announces the name of the node's own person in all rooms. It does not wait.
	NameChanged()
	// RefreshDirects updates the views of the direct conversations after the members of a group have changed.
	RefreshDirects()
	// NameOfPartner returns the latest known name of the other person of a direct conversation, or "".
	NameOfPartner(*roomview.View) string
	// IsTaggedInAGroup reports whether a group shows a person with a tag, because somebody else has the name there.
	IsTaggedInAGroup(p ordering.PersonKey, name string) bool
	// SetDisk records the disk's write error, or nil if the disk is writable again.
	SetDisk(error)
	// KeepAlone adds settings to put that pin the current instance id for each room that must not switch to a
	// new one.
	KeepAlone(put map[string][]byte)
	// RenewOthers switches every room except but to the data directory's instance id.
	RenewOthers(but *Room)
	// IsOffered reports whether a member of another room has offered a room as its successor.
	IsOffered(ordering.RoomID) bool
	// MissedByOffer returns the members of a successor that had been removed from the room that it continues.
	MissedByOffer(successor *roomview.View) []ordering.DeviceKey
	// ExcludedLater returns the members of a continued room that its successors have removed or left behind since.
	ExcludedLater(*roomview.View) map[ordering.DeviceKey]int64
	// LostSinceMS returns the time of loss in Unix milliseconds, if the offer of a successor has left this device behind.
	LostSinceMS(successor *roomview.View) (wallMS int64, wasLost bool)
	// JoinedLater returns the members of a continued room that take part in a successor although its offer did not include them.
	JoinedLater(*roomview.View) []ordering.DeviceKey
	// DemotedLater returns the administrators of a continued room that are ordinary members of its successor.
	DemotedLater(*roomview.View) []ordering.DeviceKey
	// LeftEarlier returns the members of a successor that have left the room that it continues, and have never followed.
	LeftEarlier(successor *roomview.View) []ordering.DeviceKey
	// RemoverOf names the member that has removed a device from a room, or from the earlier room whose removal it repeats.
	RemoverOf(*roomview.View, ordering.DeviceKey) string
	// RoomCount returns the number of the node's rooms.
	RoomCount() int
	// NameOf returns a device's node id.
	NameOf(ordering.DeviceKey) string
	// DevicesOf returns a person's devices in all rooms, with the name used on each.
	DevicesOf(ordering.PersonKey) map[ordering.DeviceKey]string
	// OwnerOf returns the owner of a device, if some room lists that person there under the given name.
	OwnerOf(d ordering.DeviceKey, name string) (storage.Author, bool)
	// OwnsDevice reports whether some room lists a person as the owner of this device.
	OwnsDevice(ordering.PersonKey) bool
}

// directRooms gives access to the node's direct conversations.
type directRooms interface {
	// Trusts reports whether a conversation request from other to own is accepted automatically.
	Trusts(own, other ordering.PersonKey) bool
	// Expects reports whether a device may join a room without an invite.
	Expects(*Room, ordering.DeviceKey) bool
	// DropIfReplaced abandons a direct room that is being joined if the same two people have another one, and
	// reports whether they do.
	DropIfReplaced(context.Context, *Room) bool
	// Wake signals that a direct conversation has changed.
	Wake()
}

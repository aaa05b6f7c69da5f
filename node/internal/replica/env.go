package replica

import (
	"context"

	"tertulia/node/internal/host"
	"tertulia/node/internal/people"
	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/storage"
)

// Env is what a replica needs of the node around it. All rooms of a node have the same.
type Env struct {
	Host     *host.Host
	People   *people.People
	Siblings siblings
	Directs  pairs
	Metrics  Metrics
	Order    core.Config // its Priority, Waits and Keep hold for all rooms

	OnCommit   func(*Room, *storage.Write) // is told of lines that are durable now
	OnDeletion func()                      // some texts may have to be erased
}

// siblings is what concerns all rooms of a node at once.
type siblings interface {
	// MembersChanged says that a room has other members, or another state.
	MembersChanged()
	// SetDisk says whether the disk takes writes; nil means that it does.
	SetDisk(error)
	// KeepAlone adds to put the instance of each room that has to keep it.
	KeepAlone(put map[string][]byte)
	// RenewOthers has all rooms but one go on under the directory's instance.
	RenewOthers(but *Room)
	// NameOf returns a device's node id.
	NameOf(ordering.DeviceKey) string
	// OwnsDevice reports whether some room lists a person as the owner of this device.
	OwnsDevice(ordering.PersonKey) bool
}

// pairs knows the direct conversations of a node.
type pairs interface {
	// trusts reports whether a person's request needs no yes.
	Trusts(own, other ordering.PersonKey) bool
	// expects reports whether a device may join a room without an invite.
	Expects(*Room, ordering.DeviceKey) bool
	// DropIfReplaced leaves a room that is being joined if its two people have another one, and reports whether they have.
	DropIfReplaced(context.Context, *Room) bool
	// wake says that a direct conversation has changed.
	Wake()
}

package host

import (
	"sync/atomic"

	"tertulia/ordering"
)

// Unlinking says since when a device no longer counts as its owner's. The zero value means that the device counts.
type Unlinking struct {
	SinceMS int64 // in Unix milliseconds
	// IsStolen means that the device has unlinked its owner's other device, and that a group has gone on with that one instead.
	// Otherwise its owner has removed it.
	IsStolen bool
}

// Unlinked is the set of devices that no longer count as their owners', according to any of the node's rooms. The zero value is
// empty. It is safe for concurrent use.
type Unlinked struct {
	devices  atomic.Pointer[map[ordering.DeviceKey]Unlinking]
	isVictim atomic.Bool
}

// SetVictim records whether a thief has unlinked this device, and reports whether that is a change.
func (u *Unlinked) SetVictim(isVictim bool) bool { return u.isVictim.Swap(isVictim) != isVictim }

// IsVictim reports whether a thief has unlinked this device, and a group has gone on with this device. u may be nil.
func (u *Unlinked) IsVictim() bool { return u != nil && u.isVictim.Load() }

// Set replaces the set. The caller must not modify devices afterwards.
func (u *Unlinked) Set(devices map[ordering.DeviceKey]Unlinking) { u.devices.Store(&devices) }

// Has reports whether d is in the set, which may be nil.
func (u *Unlinked) Has(d ordering.DeviceKey) bool { return u.Of(d) != Unlinking{} }

// Of returns the unlinking of d, or the zero value if d still counts as its owner's device. u may be nil.
func (u *Unlinked) Of(d ordering.DeviceKey) Unlinking {
	if u == nil {
		return Unlinking{}
	}
	if devices := u.devices.Load(); devices != nil {
		return (*devices)[d]
	}
	return Unlinking{}
}

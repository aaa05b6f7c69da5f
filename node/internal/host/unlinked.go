package host

import (
	"sync/atomic"

	"tertulia/ordering"
)

// Unlinked is the set of devices that their owners have removed, according to any of the node's rooms. The zero value is
// empty. It is safe for concurrent use.
type Unlinked struct {
	devices atomic.Pointer[map[ordering.DeviceKey]bool]
}

// Set replaces the set. The caller must not modify devices afterwards.
func (u *Unlinked) Set(devices map[ordering.DeviceKey]bool) { u.devices.Store(&devices) }

// Has reports whether d is in the set, which may be nil.
func (u *Unlinked) Has(d ordering.DeviceKey) bool {
	if u == nil {
		return false
	}
	devices := u.devices.Load()
	return devices != nil && (*devices)[d]
}

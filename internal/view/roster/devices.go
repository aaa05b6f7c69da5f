package roster

import (
	"slices"

	"tertulia/chat"
)

// IsStillLoading reports whether this device, which is among devices, lacks some of the reader's conversations.
func IsStillLoading(devices []chat.Device) bool {
	return slices.ContainsFunc(devices, func(d chat.Device) bool { return d.Self && d.Groups.Have < d.Groups.Want })
}

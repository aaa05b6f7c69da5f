package p2p

import (
	"slices"

	"tertulia/ordering"
)

// LacksMailboxes reports whether a device is known to run a version without mailbox support. It returns false
// for devices that have not been connected recently.
func (b *base) LacksMailboxes(d ordering.DeviceKey) bool {
	protocols, _ := b.host.Peerstore().GetProtocols(idOf(d)) // nil if nothing is known
	return slices.Contains(protocols, protocolPeer) && slices.Contains(protocols, protocolJoin) && slices.Contains(protocols, protocolKeys) &&
		!slices.Contains(protocols, protocolMail)
}

// LacksTimers reports whether a device is known to run a version without disappearing messages. It returns false if
// the device's protocols are unknown.
func (b *base) LacksTimers(d ordering.DeviceKey) bool {
	protocols, _ := b.host.Peerstore().GetProtocols(idOf(d)) // nil if nothing is known
	return slices.Contains(protocols, protocolPeer) && !slices.Contains(protocols, protocolTimer)
}

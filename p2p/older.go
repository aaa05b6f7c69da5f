package p2p

import (
	"slices"

	"github.com/libp2p/go-libp2p/core/protocol"

	"tertulia/ordering"
)

// LacksMailboxes reports whether a device is known to run a version without mailbox support. It returns false
// for devices that have not been connected recently.
func (b *base) LacksMailboxes(d ordering.DeviceKey) bool {
	protocols, _ := b.host.Peerstore().GetProtocols(idOf(d)) // nil if nothing is known
	identified := slices.Contains(protocols, protocolPeer) &&
		slices.Contains(protocols, protocolJoin) &&
		slices.Contains(protocols, protocolKeys)
	return identified && !slices.Contains(protocols, protocolMail)
}

// LacksTimers reports whether a device is known to run a version without disappearing messages. It returns false if
// the device's protocols are unknown.
func (b *base) LacksTimers(d ordering.DeviceKey) bool { return b.lacks(d, protocolTimer) }

// LacksRevisedVotes is like LacksTimers for revised votes, and for minutes of version 4.
func (b *base) LacksRevisedVotes(d ordering.DeviceKey) bool { return b.lacks(d, protocolBallot) }

func (b *base) lacks(d ordering.DeviceKey, feature protocol.ID) bool {
	protocols, _ := b.host.Peerstore().GetProtocols(idOf(d)) // nil if nothing is known
	return slices.Contains(protocols, protocolPeer) && !slices.Contains(protocols, feature)
}

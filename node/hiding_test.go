package node

import (
	"testing"

	"tertulia/chat"
	"tertulia/node/invite"
	"tertulia/ordering"
)

func TestHidingRoomFromLANInvalidatesInvitesOfferedToNeighbours(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := acquainted(t, "Ana", "Bob")[0]
		neighbour, room := ordering.DeviceKey{1}, ana.inner().ID
		link := must(ana.offers.To(neighbour, invite.Link{Room: room, Name: lobby}))(t)
		for _, visible := range []bool{true, false} {
			ana.succeeds(ana.SetRoomSettings(t.Context(), lobby, chat.RoomSettings{Nearby: visible}))
			if holds := ana.offers.Holds(neighbour, room, link.PublicKey()); holds != visible {
				t.Errorf("visible %t: the offer holds: %t", visible, holds)
			}
		}
	})
}

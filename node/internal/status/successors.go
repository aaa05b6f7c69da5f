package status

import (
	"time"

	"tertulia/chat"
	"tertulia/node/internal/roomview"
)

const missedSettingsTTL = 7 * 24 * time.Hour

// successorWarnings returns a warning if the room of v continues another, whose settings have changed without the knowledge of
// the offer's author.
func (rp *Reporter) successorWarnings(v *roomview.View) []chat.Warning {
	if v.Private() || v.IsContinued() {
		return nil
	}
	predecessor := rp.rooms.Predecessor(v.Meta.ID)
	if predecessor == nil {
		return nil
	}
	old := predecessor.View()
	offer := old.OfferOf(v.Meta.ID, v.Creator())
	// A device that lacks the offer's line may also lack changes that the author knew.
	if offer == nil || offer.Arrival == 0 || old.Legacy == nil || rp.host.Since(time.UnixMilli(offer.WallMS)) >= missedSettingsTTL {
		return nil
	}
	if old.Legacy.Digest(offer.Kept) == offer.Settings {
		return nil
	}
	return []chat.Warning{{Kind: chat.WarnMissedSettings, Room: v.Meta.Name, RoomID: v.Room.ID}}
}

package status

import (
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

const (
	missedSettingsTTL = 7 * 24 * time.Hour
	leftOutGuestsTTL  = 7 * 24 * time.Hour
)

// successorWarnings returns the warnings about what the offer that has led to the room of v has missed.
func (rp *Reporter) successorWarnings(v *roomview.View) (all []chat.Warning) {
	if v.Private() || v.IsContinued() || !v.Inside() {
		return nil
	}
	predecessor := rp.rooms.Predecessor(v.Meta.ID)
	if predecessor == nil {
		return nil
	}
	old := predecessor.View()
	offer := old.OfferOf(v.Meta.ID, v.Creator())
	if offer == nil || old.Legacy == nil {
		return nil
	}
	age := rp.host.Since(time.UnixMilli(offer.WallMS))
	// A device that lacks the offer's line may also lack changes that the author knew.
	if offer.Arrival != 0 && age < missedSettingsTTL && !old.Legacy.Matches(offer) {
		all = append(all, chat.Warning{Kind: chat.WarnMissedSettings, Room: v.Meta.Name, RoomID: v.Room.ID})
	}
	if names := missedMembers(old, v); age < conflictTTL && len(names) > 0 {
		all = append(all, chat.Warning{Kind: chat.WarnMissedMembers, Members: names, Room: v.Meta.Name, RoomID: v.Room.ID})
	}
	if names := leftOutGuests(old); age < leftOutGuestsTTL && v.Room.Admin && len(names) > 0 {
		all = append(all, chat.Warning{Kind: chat.WarnLeftOutGuests, Members: names, Room: v.Meta.Name, RoomID: v.Room.ID})
	}
	if names := lostMailboxes(old, v); v.Room.Admin && len(names) > 0 {
		all = append(all, chat.Warning{Kind: chat.WarnLostMailbox, Members: names, Room: v.Meta.Name, RoomID: v.Room.ID})
	}
	return all
}

// lostMailboxes names the mailboxes that a successor has taken over from old, and that have never been connected there, if they have
// since been removed from old. A mailbox takes a successor only while it stores the old room (M16).
func lostMailboxes(old, successor *roomview.View) (names []string) {
	for _, b := range old.Mailboxes {
		wasConnected := successor.IsOnline(b.Device) || !successor.LastSeen(b.Device).IsZero()
		if b.Former && successor.IsMailbox(b.Device) && !wasConnected {
			names = append(names, old.TitleOf(b.Device))
		}
	}
	return names
}

// leftOutGuests names the computers that are left out of the successor of old, because they came in through a lost one.
func leftOutGuests(old *roomview.View) (names []string) {
	for _, d := range old.Legacy.Guests {
		if old.Member[d] && old.HasLeftBehind(d) {
			names = append(names, old.ComputerOf(d))
		}
	}
	return names
}

// missedMembers names the people of the room old who were never admitted to its successor, and are not left behind.
func missedMembers(old, successor *roomview.View) (names []string) {
	isKnownThere := func(d ordering.DeviceKey) bool { return successor.Member[d] || successor.Former(d) }
	for _, m := range old.Legacy.Members {
		d := m.Device
		isGone := m.Former || old.HasDeparted(d) || old.Bars(d) || slices.Contains(old.Legacy.Guests, d)
		if !isGone && !isKnownThere(d) && !slices.ContainsFunc(old.DevicesWith(d), isKnownThere) {
			names = append(names, old.TitleOf(old.FirstOf(d)))
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

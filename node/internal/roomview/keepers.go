package roomview

import (
	"slices"

	"tertulia/node/invite"
	"tertulia/ordering"
)

// KeepsWithoutMailbox is the announcement of a keeper that offers no mailbox. Any other keeper announces the link of its
// mailbox, and a device that has stopped announces "" (docs/protocol/mailboxes.md#m17).
const KeepsWithoutMailbox = "on"

// IsKeeper reports whether d is a current member that has announced itself as a keeper (see [chat.KeepOptions]).
func (v *View) IsKeeper(d ordering.DeviceKey) bool {
	return v.Keepers[d] != "" && v.Member[d] && !v.Bars(d)
}

// HasKeeper reports whether any device is a keeper of the group.
func (v *View) HasKeeper() bool {
	for d := range v.Keepers {
		if v.IsKeeper(d) {
			return true
		}
	}
	return false
}

// IsKeptHere reports whether this device is a keeper of the group.
func (v *View) IsKeptHere() bool { return v.IsKeeper(v.Origin.Device) && v.Inside() }

// OwnDevicesInSync returns the local person's other devices that are connected members, and have every entry of this device.
func (v *View) OwnDevicesInSync() (list []ordering.DeviceKey) {
	held := v.HeldBy[v.Origin]
	for _, d := range v.Connected {
		if v.Member[d] && held[d] >= v.OwnSeq && v.HasSameOwner(d) {
			list = append(list, d)
		}
	}
	return list
}

// MayHoldDirect reports whether the members use the mailbox of the keeper d. That mailbox learns who writes to whom, so
// an administrator must have given d a role.
func (v *View) MayHoldDirect(d ordering.DeviceKey) bool {
	return v.IsKeeper(d) && (v.IsAdmin(d) || slices.Contains(v.Settlers, d))
}

// KeeperMailboxes returns the links of the mailboxes that the members use for their direct conversations, by keeper.
func (v *View) KeeperMailboxes() map[ordering.DeviceKey]invite.Mailbox {
	if !v.Inside() {
		return nil
	}
	return v.LastKeeperMailboxes()
}

// OwnKeeperMailbox returns the mailbox that this device offers as a keeper of the group, if there is one.
func (v *View) OwnKeeperMailbox() (mailbox ordering.DeviceKey, isOffered bool) {
	if !v.IsKeptHere() {
		return mailbox, false
	}
	link, isOffered := v.KeeperMailboxes()[v.Origin.Device]
	return link.Node.Device, isOffered
}

// LastKeeperMailboxes is like KeeperMailboxes. If this device is no longer a member, it returns the last links that it has seen.
func (v *View) LastKeeperMailboxes() (links map[ordering.DeviceKey]invite.Mailbox) {
	for d, text := range v.Keepers {
		if !v.MayHoldDirect(d) {
			continue
		}
		link, err := invite.ParseMailbox(text)
		if err != nil {
			continue
		}
		if links == nil {
			links = make(map[ordering.DeviceKey]invite.Mailbox)
		}
		links[d] = link
	}
	return links
}

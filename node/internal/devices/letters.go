package devices

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"tertulia/node/devicebook"
	"tertulia/node/internal/invites"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomkey"
	"tertulia/node/internal/workspace"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// letter is a sync message for a linked device that is offline. A mailbox stores it (M12), or members carry it.
type letter struct {
	To      [32]byte
	Facts   []wire.Fact
	Invites []string         // invite links to the person's groups
	Drafts  workspace.Drafts `json:",omitempty"` // only in a mailbox's letter
}

// seal encrypts l for its recipient.
func (ds *Devices) seal(l letter) ([]byte, error) {
	text, err := json.Marshal(l)
	if err != nil {
		return nil, err
	}
	return roomkey.EncryptLetter(text, ds.host.Key, l.To)
}

// unseal decrypts a letter. It fails unless sender has written the letter to this device.
func (ds *Devices) unseal(sealed []byte, sender ordering.DeviceKey) (l letter, err error) {
	text, err := roomkey.DecryptLetter(sealed, sender, ds.host.Key)
	if err != nil || json.Unmarshal(text, &l) != nil || l.To != ds.host.Device {
		return l, roomkey.ErrLetter
	}
	return l, nil
}

// receive merges the facts of a letter, and uses those of its invites that this device needs.
func (ds *Devices) receive(ctx context.Context, sender ordering.DeviceKey, l letter) error {
	if err := ds.merge(ctx, sender, l.Facts); err != nil || !ds.Has(sender) {
		return err
	}
	if err := ds.mergeDrafts(ctx, l.Drafts); err != nil {
		return err
	}
	b := ds.Book()
	wanted := ds.askedRooms(ctx, b)
	return ds.join(ctx, b, slices.DeleteFunc(l.Invites, func(link string) bool {
		to, err := invite.Parse(link, time.Time{})
		return err != nil || !slices.Contains(wanted, to.Room)
	}))
}

// linkFor returns the link to r that belongs in a letter to d, or "". It admits d to a group in advance if it may.
func (ds *Devices) linkFor(ctx context.Context, b devicebook.Book, d ordering.DeviceKey, r *replica.Room) string {
	if !ds.isGroup(r) {
		return linkToLeave(ctx, r, d)
	}
	_, removable := b.Consent(d, ds.host.Device)
	v := r.View()
	mayInvite := removable && !v.Leaving && !ds.mustCopy(v, d)
	if !mayInvite || v.Former(d) { // a former member rejoins only at its own request
		return ""
	}
	link, err := invites.Of(r).InviteLinkedDevice(ctx, d, naming.Shown(b.NameOf(d), "?"))
	if err != nil {
		r.Log.Warn("could not bring in a linked device", "err", err)
		return ""
	}
	return link.String()
}

// isGroup reports whether r is one of the person's groups. Letters omit private rooms, because the other person or a
// mailbox (M11) offers those to each device.
func (ds *Devices) isGroup(r *replica.Room) bool {
	v := r.View()
	return v.Inside() && !v.Private() && !ds.LeftElsewhere(r.ID)
}

// groups returns the person's groups.
func (ds *Devices) groups() []*replica.Room {
	return slices.DeleteFunc(slices.Clone(ds.rooms.All()), func(r *replica.Room) bool { return !ds.isGroup(r) })
}

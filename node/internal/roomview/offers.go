package roomview

import (
	"crypto/ed25519"
	"encoding/base64"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/storage"
)

// Offer is a device's offer to continue the room in a successor (docs/protocol/continuing.md#offer).
type Offer struct {
	Successor ordering.RoomID
	Without   []ordering.DeviceKey // the devices that the author has chosen to leave behind
	Kept      []ordering.DeviceKey // the devices that the author has admitted to the successor, the administrators first
	Admins    int                  // how many of Kept are administrators
	WallMS    int64                // when the offer was made
	LostMS    int64                // since when others may have the devices in Without; at most WallMS
	Settings  [8]byte              // Legacy.Digest as the author knew it

	By      ordering.DeviceKey // the author
	Via     ordering.DeviceKey // the follower that has passed the offer on, or zero if the room has its line
	Text    string             // the signed text
	Arrival uint64             // the line's storage.Row.Arrival; 0 if a follower has passed the offer on

	IsWithdrawn bool // the room has a later offer line by the author, and the user keeps this offer because they have followed it
}

// Sign returns the text of the line that makes the offer in a room. The text has a signature of its own, so that a follower
// can pass it on without the entries that the line depends on.
func (o *Offer) Sign(key ed25519.PrivateKey, room ordering.RoomID) string {
	var out ordering.Encoder
	out.U64(uint64(o.WallMS))
	out.U64(uint64(o.LostMS))
	out.Raw(o.Successor[:])
	out.Raw(o.Settings[:])
	out.U16(uint16(len(o.Without)))
	out.U16(uint16(o.Admins))
	for _, d := range slices.Concat(o.Without, o.Kept) {
		out.Raw(d[:])
	}
	signature := ed25519.Sign(key, offerToSign(room, out.B))
	return base64.StdEncoding.EncodeToString(slices.Concat(signature, out.B))
}

func offerToSign(room ordering.RoomID, fields []byte) []byte {
	return slices.Concat([]byte("tertulia offer 1\x00"), room[:], fields)
}

// ParseOffer reverses [Offer.Sign]. It returns false for a text that is malformed or not signed by author, and for the empty
// text that withdraws an offer.
func ParseOffer(text string, author ordering.DeviceKey, room ordering.RoomID) (Offer, bool) {
	b, err := base64.StdEncoding.DecodeString(text)
	if err != nil || len(b) < ed25519.SignatureSize {
		return Offer{}, false
	}
	signature, fields := b[:ed25519.SignatureSize], b[ed25519.SignatureSize:]
	if !ed25519.Verify(author[:], offerToSign(room, fields), signature) {
		return Offer{}, false
	}
	in := ordering.Decoder{B: fields}
	o := Offer{By: author, Text: text, WallMS: int64(in.U64())}
	o.LostMS = min(int64(in.U64()), o.WallMS)
	in.Fill(o.Successor[:])
	in.Fill(o.Settings[:])
	without := int(in.U16())
	o.Admins = int(in.U16())
	var devices []ordering.DeviceKey
	for len(in.B) > 0 && in.Err == nil {
		devices = append(devices, in.Device())
	}
	if in.Err != nil || without+o.Admins > len(devices) || o.Successor == room {
		return Offer{}, false
	}
	o.Without, o.Kept = devices[:without], devices[without:]
	return o, true
}

// Disowns reports whether the offer leaves d behind, and says that d was already lost at wallMS.
func (o *Offer) Disowns(d ordering.DeviceKey, wallMS int64) bool {
	return slices.Contains(o.Without, d) && wallMS > o.LostMS
}

// IsContinued reports whether the user has followed an offer, so that a successor stands for this room.
func (v *View) IsContinued() bool { return len(v.Followed) > 0 }

// ErrContinued returns the error for an attempt to write in a room that has been continued.
func (v *View) ErrContinued() error {
	return chat.Errorf(chat.CodeForbidden,
		"%s continues in a new room. Its earlier messages can be read, forwarded and deleted, but not answered or changed.",
		v.Meta.Name).
		WithHint("Open it by its name: %q", v.Meta.Name)
}

// OfferOf returns the offer of a successor, or nil. If several devices offer the same successor, creator selects one.
func (v *View) OfferOf(successor ordering.RoomID, creator ordering.DeviceKey) *Offer {
	for i := range v.Offers {
		o := &v.Offers[i]
		if o.Successor == successor && (o.By == creator || creator == ordering.DeviceKey{}) {
			return o
		}
	}
	return nil
}

// Creator returns the device that created the room, or zero if the genesis entry has not arrived.
func (v *View) Creator() ordering.DeviceKey {
	for _, m := range v.Members {
		if m.Creator {
			return m.Device
		}
	}
	return ordering.DeviceKey{}
}

// WasLeftBehind reports whether the user has followed an offer that leaves d behind, or the device
// through which d has come in since the loss. It is also true for a device that a successor has excluded.
func (v *View) WasLeftBehind(d ordering.DeviceKey) bool {
	_, isLeftBehind := v.LeftBehind[d]
	return isLeftBehind
}

// HasLeftBehind is like WasLeftBehind, but is false once d has been invited to the successor after all.
func (v *View) HasLeftBehind(d ordering.DeviceKey) bool {
	return v.WasLeftBehind(d) && !slices.Contains(v.JoinedLater, d)
}

// IsLeftOutAsGuest reports whether d has come in through a lost device since its loss, and no offer that the user has followed includes d.
func (v *View) IsLeftOutAsGuest(d ordering.DeviceKey) bool {
	includes := func(o Offer) bool { return slices.Contains(v.Followed, o.Successor) && slices.Contains(o.Kept, d) }
	return v.Legacy != nil && slices.Contains(v.Legacy.Guests, d) && !slices.ContainsFunc(v.Offers, includes)
}

// IsDisowned reports whether d was lost or excluded when it wrote a line at wallMS. The device may be stolen, so
// such a line must not change the messages and cards that the successor shows.
func (v *View) IsDisowned(d ordering.DeviceKey, wallMS int64) bool {
	sinceMS, isLeftBehind := v.LeftBehind[d]
	return isLeftBehind && wallMS > sinceMS
}

// IsDecisionDisowned is like IsDisowned for an administrator's decision. It is also true if the decision is dated after an offer, and
// its author is no administrator of the successor.
func (v *View) IsDecisionDisowned(d ordering.DeviceKey, wallMS int64) bool {
	isEarlier := func(o Offer) bool { return slices.Contains(v.Followed, o.Successor) && o.WallMS < wallMS }
	return v.IsDisowned(d, wallMS) || slices.Contains(v.DemotedLater, d) && slices.ContainsFunc(v.Offers, isEarlier)
}

// MayBeDisowned reports whether an offer that the user may still follow, if only after an invite, disowns a line.
func (v *View) MayBeDisowned(line *storage.Row) bool {
	return !v.IsContinued() && slices.ContainsFunc(v.Offers, func(o Offer) bool {
		return !slices.Contains(o.Without, v.Origin.Device) && o.Disowns(line.ID.Origin.Device, line.WallMS)
	})
}

// OpenOffers returns the offers that the user has not followed, except for those of devices that were left behind.
func (v *View) OpenOffers() (open []chat.Offer) {
	for i := range v.Offers {
		o := &v.Offers[i]
		if !slices.Contains(v.Followed, o.Successor) && !v.WasLeftBehind(o.By) {
			open = append(open, v.Summary(o))
		}
	}
	return open
}

// Summary returns an offer as front ends show it.
func (v *View) Summary(o *Offer) chat.Offer {
	by := o.By
	if !v.Member[by] && !v.Former(by) { // the author has joined since this device last had entries from the followers
		by = o.Via
	}
	title := v.TitleOf(by)
	if owner, hasOwner := v.Authors.Owner(by); hasOwner && v.wasUnlinked(by) { // the title of a former device has only a tag
		title = chat.ComputerName(owner.Name, v.Names[by])
	}
	return chat.Offer{
		Successor: o.Successor.String(),
		By:        title,
		Relayed:   by != o.By,
		LeftOut:   v.leftOutBy(o),
		FollowOn:  v.followingDevice(o),
		Included:  slices.Contains(o.Kept, v.Origin.Device) && !v.wasRemovedBeforeLoss(v.Origin.Device, o) && !v.staysUnlinked(o),
		Removed:   v.removedSinceLoss(o),
		Unlinks:   v.unlinkedBy(o),
		Disputed:  v.isDisputed(o),
		LostSince: o.lostSince(),
	}
}

// lostSince returns the value of [chat.Offer.LostSince].
func (o *Offer) lostSince() time.Time {
	if o.LostMS == o.WallMS {
		return time.Time{}
	}
	return time.UnixMilli(o.LostMS).UTC()
}

// removedSinceLoss names the other devices that an offer includes, although they were removed between the loss and the offer.
func (v *View) removedSinceLoss(o *Offer) (names []string) {
	for _, d := range o.Kept {
		removedAtMS := max(v.RemovedAtMS[d], v.UnlinkedAtMS[d])
		if d != v.Origin.Device && removedAtMS > o.LostMS && removedAtMS < o.WallMS {
			names = append(names, v.ComputerOf(d))
		}
	}
	return names
}

// unlinkedBy returns the value of [chat.Offer.Unlinks].
func (v *View) unlinkedBy(o *Offer) (names []string) {
	if slices.Contains(o.Without, v.Origin.Device) {
		return nil
	}
	for _, d := range o.Without {
		if v.Member[d] && v.HasSameOwner(d) {
			names = append(names, v.Names[d])
		}
	}
	return names
}

// isDisputed reports whether another offer leaves the author of o behind.
func (v *View) isDisputed(o *Offer) bool {
	return slices.ContainsFunc(v.Offers, func(other Offer) bool { return slices.Contains(other.Without, o.By) })
}

// wasRemovedBeforeLoss reports whether an administrator's removal of d is dated before the loss that an offer states.
func (v *View) wasRemovedBeforeLoss(d ordering.DeviceKey, o *Offer) bool {
	removedAtMS, isRemoved := v.RemovedAtMS[d]
	return isRemoved && removedAtMS <= o.LostMS
}

// staysUnlinked reports whether this device is unlinked, and an offer leaves none of its owner's devices behind that could have done that.
func (v *View) staysUnlinked(o *Offer) bool {
	return v.RemovedByConsent() && !slices.Contains(o.Without, v.Remover) && !slices.ContainsFunc(o.Without, v.HasSameOwner)
}

// leftOutBy names the members that do not come along with an offer. That includes those who were removed since the loss.
func (v *View) leftOutBy(o *Offer) (names []string) {
	for _, m := range v.Members {
		isRemovedSince := v.RemovedAtMS[m.Device] > o.LostMS && o.LostMS < o.WallMS
		wasMemberAtLoss := !m.Former || isRemovedSince || slices.Contains(o.Without, m.Device)
		comesAlong := slices.Contains(o.Kept, m.Device) || v.includedSibling(m.Device, o) != nil || v.replacesIncluded(m.Device, o)
		if wasMemberAtLoss && !comesAlong {
			names = append(names, v.ComputerOf(m.Device))
		}
	}
	return names
}

// includedSibling returns a device that an offer includes, and that will bring its linked device d along. It returns nil if there is none.
func (v *View) includedSibling(d ordering.DeviceKey, o *Offer) *ordering.DeviceKey {
	siblings := v.DevicesWith(d)
	isLost := func(sibling ordering.DeviceKey) bool { return slices.Contains(o.Without, sibling) }
	i := slices.IndexFunc(siblings, func(sibling ordering.DeviceKey) bool { return slices.Contains(o.Kept, sibling) })
	if i < 0 || slices.ContainsFunc(siblings, isLost) { // the lost device may have linked d
		return nil
	}
	return &siblings[i]
}

// replacesIncluded reports whether d's owner has given up an included device after an offer, and the offer does not leave d behind. That
// device has usually brought d along first.
func (v *View) replacesIncluded(d ordering.DeviceKey, o *Offer) bool {
	isIncluded := func(sibling ordering.DeviceKey) bool {
		unlinkedMS, isUnlinked := v.UnlinkedAtMS[sibling]
		return slices.Contains(o.Kept, sibling) && (!isUnlinked || unlinkedMS > o.WallMS)
	}
	isLost := func(sibling ordering.DeviceKey) bool { return slices.Contains(o.Without, sibling) }
	return slices.ContainsFunc(v.GivenUpDevicesWith(d), isIncluded) && !isLost(d) && !slices.ContainsFunc(v.DevicesWith(d), isLost)
}

// followingDevice returns the value of [chat.Offer.FollowOn].
func (v *View) followingDevice(o *Offer) string {
	if sibling := v.includedSibling(v.Origin.Device, o); sibling != nil && !slices.Contains(o.Kept, v.Origin.Device) {
		return v.Names[*sibling]
	}
	return ""
}

// ComputerOf returns the title of a device together with its node id.
func (v *View) ComputerOf(d ordering.DeviceKey) string {
	return chat.ComputerName(v.TitleOf(d), v.Names[d])
}

package registry

import (
	"cmp"
	"context"
	"encoding/hex"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/people"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/storage"
)

// Contact is somebody who writes in a room.
type Contact struct {
	Key  ordering.PersonKey
	Name string
	Room *replica.Room
}

// LastSeen returns the latest time at which any room knows that one of the devices was on, or zero.
func (g *Registry) LastSeen(devices ...ordering.DeviceKey) (last time.Time) {
	for _, r := range g.All() {
		v := r.View()
		for _, d := range devices {
			if seen := v.LastSeen(d); seen.After(last) {
				last = seen
			}
		}
	}
	return last
}

// TitleOf returns a device's display name, from the first room where the device has an author or else the
// first room that lists it. Rooms that both devices are still in take priority, because renames reach only
// those.
func (g *Registry) TitleOf(d ordering.DeviceKey) string {
	var former, title string
	for _, r := range g.All() {
		v := r.View()
		if len(v.Authors[d]) > 0 && v.Titles[d] != "" {
			if v.Inside() && v.Member[d] {
				return v.Titles[d]
			}
			former = cmp.Or(former, v.Titles[d])
		}
		title = cmp.Or(title, v.Titles[d])
	}
	if known := cmp.Or(former, title); known != "" {
		return known
	}
	return g.NameOf(d)
}

// ContactCalled finds a person by name or id in the room ref, or in all rooms if ref is "".
func (g *Registry) ContactCalled(ctx context.Context, ref, person string) (found Contact, err error) {
	if ref != "" {
		found.Room, err = g.FindOpen(ctx, ref)
		if err == nil {
			found.Key, found.Name, err = g.personCalled(found.Room, person)
		}
		return found, err
	}
	var silent error // set if person names a member that has never written
	for _, r := range g.Readable(ctx) {
		key, name, err := g.personCalled(r, person)
		// The partner of a direct conversation matches even if they have not written yet.
		v := r.View()
		isPartner := v.Room.With.ID == person || v.Room.With.Called() == person && !v.Over()
		if v.Pair.Kind == chat.Direct && isPartner {
			key, name = v.Pair.Other, v.Room.With.Name
			err = nil
		}
		c := Contact{Key: key, Name: name, Room: r}
		switch {
		case chat.CodeOf(err) == chat.CodeNotFound:
			if r.View().HasSilentMember(person) {
				silent = err
			}
		case err != nil:
			return found, err
		case people.PersonOf(key, name).ID == person: // an id match wins, so that a name cannot shadow an id
			return c, nil
		case isPersonID(person):
		case found.Room == nil:
			found = c
		case found.Key != key:
			return found, chat.Errorf(chat.CodeAmbiguous, "Several people are called %q.", person).
				WithHint("Use --room to specify a room that the person is in.")
		}
	}
	if found.Room == nil && silent != nil {
		return found, silent
	}
	if found.Room == nil {
		return found, chat.Errorf(chat.CodeNotFound, "Nobody called %q was found in this node's rooms.", person).
			WithHint("`tertulia members ROOM` lists the members; add --json to list everybody who writes in the room.")
	}
	return found, nil
}

func isPersonID(ref string) bool {
	b, err := hex.DecodeString(ref)
	return err == nil && len(b) == 8
}

// OwnsDevice reports whether some room lists a person as the owner of this device. Guests and bots are no owners.
func (g *Registry) OwnsDevice(p ordering.PersonKey) bool {
	for _, r := range g.All() {
		if owner, known := r.View().Authors.Owner(g.Host.Device); known && owner.Person == p {
			return true
		}
	}
	return false
}

// FormerMemberCalled returns the owner of a former member's device, if exactly one has the given name or id.
func (g *Registry) FormerMemberCalled(ctx context.Context, person string) (found Contact, isUnique bool) {
	for _, r := range g.Readable(ctx) {
		v := r.View()
		for _, m := range v.Members {
			owner, isKnown := v.Authors.Owner(m.Device)
			isCalled := person == owner.Name || person == people.PersonOf(owner.Person, owner.Name).ID
			if !m.Former || !isKnown || !isCalled {
				continue
			}
			if found.Room != nil && found.Key != owner.Person {
				return Contact{}, false
			}
			found = Contact{Key: owner.Person, Name: owner.Name, Room: r}
		}
	}
	return found, found.Room != nil
}

// OwnerOf returns the owner of a device, if some room lists that person there under the given name.
func (g *Registry) OwnerOf(d ordering.DeviceKey, name string) (storage.Author, bool) {
	if _, isUnlinked := g.UnlinkedDevices()[d]; isUnlinked { // it may be stolen
		return storage.Author{}, false
	}
	for _, r := range g.All() {
		if owner, known := r.View().Authors.Owner(d); known && owner.Name == name {
			return owner, true
		}
	}
	return storage.Author{}, false
}

// DevicesOf returns the member devices, across all rooms, that hold p's key, with the name used on each. p's
// own signature is the proof. A device that was left behind counts as removed from that room.
func (g *Registry) DevicesOf(p ordering.PersonKey) map[ordering.DeviceKey]string {
	homes := make(map[ordering.DeviceKey]string)
	for _, r := range g.All() {
		v := r.View()
		for d := range v.Member {
			if v.Meta.State != roomview.StateLeft && !v.HasLeftBehind(d) && v.Authors.IsOwnDevice(d, p) {
				homes[d], _ = v.Authors.NameOf(d, p)
			}
		}
	}
	for d := range g.UnlinkedDevices() { // it may be stolen, and still be a member of other rooms
		delete(homes, d)
	}
	return homes
}

// LastDevicesOf is like DevicesOf. If that finds none, it returns the devices that p had in the groups that either person has
// left, except for removed ones. A request for a direct conversation can thus arrive after its author has left the group.
func (g *Registry) LastDevicesOf(p ordering.PersonKey) map[ordering.DeviceKey]string {
	homes := g.DevicesOf(p)
	if len(homes) > 0 {
		return homes
	}
	unlinked := g.UnlinkedDevices()
	for _, r := range g.All() {
		v := r.View()
		for _, m := range v.Members {
			_, isUnlinked := unlinked[m.Device]
			isExcluded := v.Private() || m.Removed || v.HasLeftBehind(m.Device) || isUnlinked
			if !isExcluded && v.Authors.IsOwnDevice(m.Device, p) {
				homes[m.Device], _ = v.Authors.NameOf(m.Device, p)
			}
		}
	}
	return homes
}

// NameOnDevice returns the name that p has used on d in any room, even if an administrator has removed d since. It returns "" if d
// is not known as p's, or p has unlinked d.
func (g *Registry) NameOnDevice(d ordering.DeviceKey, p ordering.PersonKey) string {
	if _, isUnlinked := g.UnlinkedDevices()[d]; isUnlinked {
		return ""
	}
	for _, r := range g.All() {
		if authors := r.View().Authors; authors.IsOwnDevice(d, p) {
			name, _ := authors.NameOf(d, p)
			return name
		}
	}
	return ""
}

// IsUnlinkedFromMember reports whether another room shows that d's owner has removed d, and that person is a member of the room
// of v on another device. d still has the person's key, and would pass for that member.
func (g *Registry) IsUnlinkedFromMember(v *roomview.View, d ordering.DeviceKey) bool {
	_, isUnlinkedHere := v.UnlinkedAtMS[d] // possibly by a thief
	isFoundAgain := v.Former(d) && v.Unlinked.Of(d).IsStolen
	if !v.Unlinked.Has(d) || isUnlinkedHere || isFoundAgain { // an administrator decides on the return of those
		return false
	}
	return slices.ContainsFunc(g.All(), func(r *replica.Room) bool {
		owner, isKnown := r.View().Authors.Owner(d)
		isOtherDevice := func(other ordering.DeviceKey) bool { return other != d }
		return isKnown && slices.ContainsFunc(v.MembersOf(owner.Person), isOtherDevice)
	})
}

// WasRemoved reports whether any room lists d as removed.
func (g *Registry) WasRemoved(d ordering.DeviceKey) bool {
	return slices.ContainsFunc(g.All(), func(r *replica.Room) bool {
		return slices.ContainsFunc(r.View().Members, func(m dag.Member) bool { return m.Device == d && m.Removed })
	})
}

// MayShareRoomWith reports whether p is a member of a room that this device is in or has only left, or the members of one of
// a linked device's rooms are not known here yet.
func (g *Registry) MayShareRoomWith(p ordering.PersonKey) bool {
	for _, r := range g.All() {
		v := r.View()
		if v.Unknown && v.Room.State == chat.Joining {
			return true
		}
		hasOnlyLeft := v.IsLeft() && !v.Removed && !v.Private()
		for d := range v.Member {
			isTheirMember := v.Authors.IsOwnDevice(d, p) && !v.HasLeftBehind(d)
			if isTheirMember && (v.Inside() || hasOnlyLeft) {
				return true
			}
		}
	}
	return false
}

// Outsiders returns the names of devices ever admitted to a private room that neither participant has claimed
// by signature, and that the local person's devices have not let in.
func (g *Registry) Outsiders(v *roomview.View) (titles []string) {
	if !v.Private() || v.Room.State != chat.Joined {
		return nil
	}
	for _, m := range v.Members {
		signed := func(r *replica.Room) bool {
			as := r.View().Authors
			return as.IsOwnDevice(m.Device, v.Pair.Own) || as.IsOwnDevice(m.Device, v.Pair.Other)
		}
		owner, hasOwner := v.OwnerOf(m.Device) // also a device that has not come yet, if a linked one has claimed it
		// The other person's devices name their owner only once that person has accepted the request.
		awaitsAcceptance := !hasOwner && v.Room.Waiting.Reason == chat.WaitConsent
		isKnown := v.Ours(m.Device) || v.LetInByUs(m.Device) || owner.Person == v.Pair.Other || awaitsAcceptance
		if !isKnown && !slices.ContainsFunc(g.All(), signed) {
			titles = append(titles, v.Titles[m.Device])
		}
	}
	return titles
}

// ReconcileAll signals every room to refresh its set of peers.
func (g *Registry) ReconcileAll() {
	for _, r := range g.All() {
		r.Reconcile()
	}
}

// NameOf returns a device's node id for display. A non-member's self-reported name gets a tag if it could be
// mistaken for a member's.
func (g *Registry) NameOf(d ordering.DeviceKey) string {
	for _, r := range g.All() {
		if known, ok := r.View().Names[d]; ok {
			return known
		}
	}
	said := g.Host.Connections.NameOf(d)
	if keeper, isKeepers := g.KeeperOf(d); isKeepers {
		said = keeper.MailboxName
	}
	name := said
	for _, r := range g.All() {
		v := r.View()
		if _, named := v.NameOwners[naming.Outline(said)]; named {
			name = said + "~" + ordering.Origin{Device: d}.Tag()
		}
		for _, known := range v.Names {
			if known == said {
				name = said + "~" + ordering.Origin{Device: d}.Tag()
			}
		}
	}
	if name == "" {
		return "~" + ordering.Origin{Device: d}.Tag()
	}
	return name
}

// Keeper describes the member who offers a mailbox in the groups that they keep going.
type Keeper struct {
	Title       string           // the person's title, which names none of their devices
	MailboxName string           // the mailbox's node id
	Groups      []*roomview.View // includes the groups that this device is no longer in
}

// KeeperOf returns the keeper who offers the mailbox d, and reports whether there is one.
func (g *Registry) KeeperOf(d ordering.DeviceKey) (k Keeper, isKeepers bool) {
	for _, r := range g.All() {
		v := r.View()
		for member, link := range v.LastKeeperMailboxes() {
			if link.Node.Device == d {
				k.Title = cmp.Or(k.Title, v.TitleOf(v.FirstOf(member)))
				k.MailboxName = cmp.Or(k.MailboxName, naming.Shown(link.Username, "?"))
				k.Groups = append(k.Groups, v)
			}
		}
	}
	return k, len(k.Groups) > 0
}

// RefreshDirects updates the views of the direct conversations that depend on the groups: those that await the other
// person's answer, and those whose other person has a new name.
func (g *Registry) RefreshDirects() {
	for _, r := range g.All() {
		v := r.View()
		if v.Room.Waiting.Reason == chat.WaitConsent || v.Pair.OtherName != g.NameOfPartner(v) {
			r.Reconcile()
		}
	}
}

// NameOfPartner returns the name of the other person of a direct conversation, or "". It takes the name from the room that
// has that person's latest entry, because third members carry a rename only in groups.
func (g *Registry) NameOfPartner(direct *roomview.View) string {
	if direct.Pair.Kind != chat.Direct {
		return ""
	}
	partner := direct.Pair.Other
	name, _ := direct.Authors.NameOf(ordering.DeviceKey{}, partner)
	_, latest := direct.LatestNameOf(partner)
	for _, r := range g.All() {
		group := r.View()
		if group.Private() || group.Kept || r.IsArchive() {
			continue
		}
		if inGroup, at := group.LatestNameOf(partner); name == "" || at.After(latest) {
			name, latest = inGroup, at
		}
	}
	return name
}

// IsTaggedInAGroup reports whether a group shows p with a tag, because somebody else has the name there.
func (g *Registry) IsTaggedInAGroup(p ordering.PersonKey, name string) bool {
	return slices.ContainsFunc(g.All(), func(r *replica.Room) bool {
		group := r.View()
		return !group.Private() && group.NameOwners.TagOf(p, name) != "" && group.Authors.Joined(p)
	})
}

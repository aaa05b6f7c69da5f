package roomview

import (
	"cmp"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/p2p/wire"
	"tertulia/storage"
)

// This file has the permission checks.

// RequireAdmin returns an error unless this device is an administrator of the room.
func (v *View) RequireAdmin(act string) error {
	admins := v.Admins()
	switch {
	case v.Private():
		return OnlyInGroups(v, act)
	case len(v.Members) == 0:
		return chat.Errorf(chat.CodeBusy, "This computer is still joining %s.", v.Meta.Name).
			WithHint("Wait until the history has been downloaded.")
	case v.IsAdmin(v.Origin.Device):
		return nil
	case len(admins) == 0:
		return chat.Errorf(chat.CodeForbidden,
			"Only an administrator can %s, and %s no longer has an administrator.", act, v.Meta.Name).
			WithHint("Any member can continue the room as its new administrator: tertulia rooms continue ROOM")
	}
	return chat.Errorf(chat.CodeForbidden, "Only an administrator of %s can %s.", v.Meta.Name, act).
		WithHint("Ask %s.", strings.Join(admins, " or "))
}

// IsAdmin reports whether a device is an administrator.
func (v *View) IsAdmin(d ordering.DeviceKey) bool {
	return slices.ContainsFunc(v.Members, func(m dag.Member) bool { return m.Admin > 0 && m.Device == d })
}

// Admins returns the administrators' display names, most senior first.
func (v *View) Admins() (titles []string) {
	isOrdinaryOrGone := func(m dag.Member) bool { return m.Admin == 0 || v.HasDeparted(m.Device) }
	admins := slices.DeleteFunc(slices.Clone(v.Members), isOrdinaryOrGone)
	slices.SortFunc(admins, func(a, b dag.Member) int { return cmp.Compare(a.Admin, b.Admin) })
	for _, m := range admins {
		if title := v.Titles[v.FirstOf(m.Device)]; !slices.Contains(titles, title) {
			titles = append(titles, title)
		}
	}
	return titles
}

// Approvers returns the administrators' names for a reply to a newcomer, and whether all of them are
// offline.
func (v *View) Approvers() (names []string, away bool) {
	for _, name := range v.Admins() {
		if len(name) <= wire.MaxTitle && len(names) < wire.MaxAdmins {
			names = append(names, name)
		}
	}
	return names, len(names) > 0 && !v.IsAdmin(v.Origin.Device) && !slices.ContainsFunc(v.Connected, v.IsAdmin)
}

// MayRevoke reports whether this device may revoke i: it must have issued i or be an administrator.
func (v *View) MayRevoke(i dag.Invite) bool {
	return i.By == v.Origin.Device || v.RequireAdmin("") == nil
}

// A message's last pin or unpin line wins. Under chat.RuleClass, only the lines of current administrators
// count. Every member enforces this when reading, so a modified client gains nothing.

// Pinners returns the devices that may pin messages, or nil if everybody may.
func (v *View) Pinners() (list []ordering.DeviceKey) {
	if !slices.Contains(v.Rules, chat.RuleClass) {
		return nil
	}
	for _, m := range v.Members {
		if m.Admin > 0 {
			list = append(list, m.Device)
		}
	}
	return list
}

// OverrulesPin reports whether c is an unauthorized pin or unpin.
func (v *View) OverrulesPin(c *storage.Row) bool {
	if !c.Kind.Pins() {
		return false
	}
	by := v.Pinners()
	return by != nil && !slices.Contains(by, c.ID.Origin.Device)
}

// Overrules reports whether the change c of the message of does not count, because its author lacked the right to it.
func (v *View) Overrules(c, of *storage.Row) bool {
	isErased := c.Kind != ordering.LineEdited && of.Line.Empty()
	isByLostDevice := v.MayBeByFinder(c) && !isErased
	return v.OverrulesPin(c) || IsVoidDeletion(c, of, v.Overruled) || isByLostDevice
}

// IsVoidDeletion reports whether c is an administrator's deletion among the overruled decisions. A deletion that has
// already erased the message still counts on this device, because there is no text to show.
func IsVoidDeletion(c, of *storage.Row, overruled []ordering.EntryID) bool {
	return c.Deed == ordering.Delete && !of.Line.Empty() && slices.Contains(overruled, c.ID)
}

// RequireCreator returns an error unless this device is the room's creator or the creator's successor.
func (v *View) RequireCreator(act string) error {
	made := slices.IndexFunc(v.Members, func(m dag.Member) bool { return m.Device == v.Founder })
	switch {
	case made < 0:
		return chat.Errorf(chat.CodeBusy, "This computer is still joining %s.", v.Meta.Name).
			WithHint("Wait until the history has been downloaded.")
	case v.Founder != v.Origin.Device && v.FirstOf(v.Founder) == v.FirstOf(v.Origin.Device):
		return chat.Errorf(chat.CodeForbidden, "Only the computer that created %s can %s.", v.Meta.Name, act).
			WithHint("Do this on your other computer.")
	case v.Founder != v.Origin.Device && v.Private():
		return chat.Errorf(chat.CodeForbidden, "Only the computer that created %s can %s.", v.Meta.Name, act).
			WithHint("Ask the other person. If that computer is lost, leave this conversation and start a new one.")
	case v.Founder != v.Origin.Device && v.Members[made].Former:
		return chat.Errorf(chat.CodeForbidden, "Only the member who created %s can %s.", v.Meta.Name, act).
			WithHint("The creator, %s, is no longer a member. Invite them back first, or go on without them: "+
				"tertulia rooms continue ROOM", v.TitleOf(v.Founder))
	case v.Members[made].Device != v.Origin.Device:
		return chat.Errorf(chat.CodeForbidden, "Only the member who created %s can %s.", v.Meta.Name, act).
			WithHint("The creator is %s. If that computer is lost, go on without it: "+
				"tertulia rooms continue ROOM --without MEMBER", v.TitleOf(v.Members[made].Device))
	}
	return nil
}

// NeedsAdminToAdmit reports whether the room's rules let no device in without an administrator.
func (v *View) NeedsAdminToAdmit() bool {
	return slices.Contains(v.Rules, chat.RuleAsk) || slices.Contains(v.Rules, chat.RuleClass)
}

// MayInvite returns an error if the room's rules forbid this device to invite people.
func (v *View) MayInvite() error {
	if v.Room.MayInvite() {
		return nil
	}
	return v.RequireAdmin("invite people")
}

// MayInviteAt reports whether the rules of the room let people at a device invite others.
func (v *View) MayInviteAt(d ordering.DeviceKey) bool {
	return v.Member[d] && (!slices.Contains(v.Rules, chat.RuleClass) || v.IsAdmin(d))
}

// SharesPhones reports whether every member serves the room's phones.
func (v *View) SharesPhones() bool { return !v.Private() && slices.Contains(v.Rules, chat.RulePhones) }

// MayServeAt reports whether a device may serve the room to phones.
func (v *View) MayServeAt(d ordering.DeviceKey) bool {
	return v.MayInviteAt(d) || v.Member[d] && v.SharesPhones()
}

package roomview

import (
	"cmp"
	"slices"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/storage"
)

// A private room is an ordinary room whose genesis names two people. It is a direct conversation or, if both
// are the same person, a notes room. A person accepts it by writing a "joined" line, which all their devices
// can see.

// Pairing is the state of a private room from the local person's side. It is zero for a group.
type Pairing struct {
	Kind       chat.RoomKind
	Own, Other ordering.PersonKey
	OtherName  string                                      // the latest name of Other that any room knows, or ""
	IsNamesake bool                                        // Other has not written here yet, and has a tag in a group
	Hosts      map[ordering.DeviceKey][]ordering.DeviceKey // for each device, those that have invited or admitted it
	Began      bool                                        // the local person created the room
	Agreed     bool                                        // the local person has accepted, or need not be asked
	Blocked    bool                                        // the local person has blocked the other
	Linked     func(ordering.DeviceKey) bool               // reports whether a device is linked to this one
	SaidLeft   Departure                                   // what a device of the other person has answered when it was shown the room
}

// Departure says how the other person has ended a direct conversation. Its values are stored.
type Departure byte

// The kinds of departure, from the weakest. The zero value means none.
const (
	DepartureRefused Departure = iota + 1 // on a device that had not joined; void if another device has accepted
	DepartureLeft                         // on a device that had joined
)

// Merged reports whether a direct conversation was given up for another one of the same people.
func (v *View) Merged() bool {
	return v.Meta.State == StateLeft && (v.Meta.Reason == ReasonMerging || v.Meta.Reason == ReasonMerged)
}

// Private reports whether the room is a direct conversation, or notes.
func (v *View) Private() bool { return v.Pair.Kind != chat.Group }

// IsOwnDevice reports whether p has joined from d as its own device, meaning that d holds p's key.
func (as Authors) IsOwnDevice(d ordering.DeviceKey, p ordering.PersonKey) bool {
	i := as.Find(d, p)
	return i >= 0 && as[d][i].Marks&storage.AuthorAtHome != 0
}

// Joined reports whether p has joined from any device of their own.
func (as Authors) Joined(p ordering.PersonKey) bool {
	for d := range as {
		if as.IsOwnDevice(d, p) {
			return true
		}
	}
	return false
}

// Ours reports whether a device in a private room belongs to the local person.
func (v *View) Ours(d ordering.DeviceKey) bool {
	return d == v.Origin.Device || v.Pair.Linked(d) || v.Authors.IsOwnDevice(d, v.Pair.Own)
}

// LetInByUs reports whether only this device and its linked ones have invited and admitted d to a direct conversation. They do
// that only for the devices of the two people, which they may have known from a group that is gone. An unlinked device does not
// count, because it may have been stolen.
func (v *View) LetInByUs(d ordering.DeviceKey) bool {
	isForeign := func(host ordering.DeviceKey) bool { return host != v.Origin.Device && !v.Pair.Linked(host) }
	return v.Pair.Kind == chat.Direct && !slices.ContainsFunc(v.Pair.Hosts[d], isForeign)
}

// Bars reports whether d is denied access, even if it is a member.
func (v *View) Bars(d ordering.DeviceKey) bool {
	if v == nil {
		return false
	}
	_, needsInvite := v.Uninvited[d]
	return needsInvite || v.RefusesToAdmit(d) || v.HasLeftBehind(d)
}

// RefusesToAdmit reports whether d is denied access, even with an invite. That is so if the other person of this private room
// is blocked, if d's owner was removed from this room, or if another room shows that d's owner has removed d.
func (v *View) RefusesToAdmit(d ordering.DeviceKey) bool {
	isBlocked := v.Pair.Blocked && !v.Ours(d)
	_, isMissed := v.Missed[d]
	return isBlocked || isMissed || v.isUnlinkedElsewhere(d)
}

// isUnlinkedElsewhere reports whether the removal of the member d by its owner has yet to reach this room. A device that
// has joined a group afterwards, without its owner's other devices, is not affected.
func (v *View) isUnlinkedElsewhere(d ordering.DeviceKey) bool {
	if !v.Unlinked.Has(d) || !v.Member[d] {
		return false
	}
	unlinking := v.Unlinked.Of(d)
	hadJoined := !unlinking.IsStolen && v.AdmittedAtMS[d] < unlinking.SinceMS
	return v.Private() || hadJoined || len(v.DevicesWith(d)) > 1
}

// Over reports whether the other person has left a direct conversation, or refused it. One of that person's devices
// speaks for all, because the others follow when they are next online.
func (v *View) Over() bool {
	if v.Pair.Kind != chat.Direct {
		return false
	}
	if v.Pair.SaidLeft == DepartureLeft {
		return true
	}
	hasLeft := v.Pair.SaidLeft == DepartureRefused
	var hasGone, stays bool
	for _, m := range v.Members {
		if v.Ours(m.Device) {
			continue
		}
		if m.Former && !m.Removed && v.Authors.IsOwnDevice(m.Device, v.Pair.Other) {
			return true // the line that says "left" may be on another device of that person
		}
		hasGone = hasGone || m.Former
		hasLeft = hasLeft || m.Former && !m.Removed
		isStolen := v.Unlinked.Of(m.Device).IsStolen
		stays = stays || !m.Former && !v.HasDeparted(m.Device) && !isStolen
	}
	isRefused := hasLeft && v.Pair.Began && !v.Authors.Joined(v.Pair.Other)
	return hasGone && !stays || isRefused
}

// hasStolenMember reports whether one of the members is stolen, as in host.Unlinking.
func (v *View) hasStolenMember() bool {
	return slices.ContainsFunc(v.Members, func(m dag.Member) bool { return !m.Former && v.Unlinked.Of(m.Device).IsStolen })
}

// LacksOtherPerson reports whether the room is a direct conversation without any device of the other person.
func (v *View) LacksOtherPerson() bool {
	isTheirs := func(m dag.Member) bool { return !m.Former && !v.Ours(m.Device) }
	return v.Pair.Kind == chat.Direct && !slices.ContainsFunc(v.Members, isTheirs)
}

// IsBeingRequested reports whether the room is a direct conversation that one of its two people has yet to join. Their
// devices may then be connected without sharing the room.
func (v *View) IsBeingRequested() bool {
	if v.Pair.Kind != chat.Direct || v.Pair.Blocked || v.Over() {
		return false
	}
	return v.Meta.State == string(chat.Joining) || !v.Authors.Joined(v.Pair.Other)
}

// ShowPair adapts v.Room for a private room: it uses the other person's name and clears the fields for
// groups. The other person being offline is not reported as a waiting reason. onlineElsewhere means that the other person
// is online, although their devices may not share this room yet.
func (v *View) ShowPair(onlineElsewhere bool) {
	c := &v.Room
	c.Kind = v.Pair.Kind
	c.Admin, c.LoneAdmin, c.OnlyCopy = false, false, false
	c.Merges = nil
	c.Rules = nil
	isPartnerDevice := func(d ordering.DeviceKey) bool { return v.Member[d] && !v.Ours(d) }
	partnerOnline := onlineElsewhere || slices.ContainsFunc(v.Online, isPartnerDevice)
	c.Online = 1
	if partnerOnline {
		c.Online++
	}
	for d := range v.Member {
		if seen := v.LastSeen(d); !partnerOnline && seen.After(c.Seen) && isPartnerDevice(d) {
			c.Seen = seen
		}
	}
	if c.Kind == chat.Direct {
		c.Name = cmp.Or(v.Pair.OtherName, c.Name)
		c.With = v.PersonOf(v.Pair.Other, c.Name)
		if v.Pair.IsNamesake {
			c.With.Tag = DigitsOf(v.Pair.Other)
		}
		c.With.Blocked = v.Pair.Blocked
		c.Name = c.With.Called()
		v.Meta.Name = c.Name
	}
	if c.State != chat.Joined || !v.Self || c.Waiting.Reason == chat.WaitDiffers {
		return
	}
	switch reason := v.pairWaits(); {
	case reason != "":
		c.Waiting = chat.Waiting{Reason: reason, Members: []string{c.Name}}
		c.Waiting.Removed = v.Over() && (v.Pair.Blocked || v.hasStolenMember())
	case !c.Waiting.Restored && c.Waiting.Reason != chat.WaitSplit: // these two waits do not end by themselves
		c.Waiting = chat.Waiting{}
	}
}

func (v *View) pairWaits() chat.WaitReason {
	switch {
	case v.Pair.Blocked:
		return chat.WaitBlocked
	case v.Over():
		return chat.WaitOver
	case !v.Pair.Agreed:
		return chat.WaitRequest
	case v.Pair.Kind == chat.Direct && v.Pair.Began && !v.Authors.Joined(v.Pair.Other):
		return chat.WaitConsent
	}
	return ""
}

// MayTalk returns an error if the other person of a direct conversation is blocked, or has left or refused
// it.
func (v *View) MayTalk() error {
	switch with := v.Room.With; {
	case v.Pair.Blocked:
		return chat.Errorf(chat.CodeForbidden, "You have blocked %s.", with.Called()).
			WithHint("To unblock them: tertulia members unblock %s", with.ID)
	case v.Over() && v.hasStolenMember():
		return chat.Errorf(chat.CodeForbidden, "This conversation has ended, because only the lost computer of %s was left in it.", with.Called()).
			WithHint("To start a new conversation: tertulia rooms direct %s", with.ID)
	case v.Over():
		return chat.Errorf(chat.CodeForbidden, "%s has refused or left this conversation.", with.Called()).
			WithHint(
				"After a refusal, requests are ignored for a week. "+
					"To start a new conversation: tertulia rooms direct %s", with.ID)
	}
	return nil
}

// OnlyInGroups returns the error for attempting act in a private room.
func OnlyInGroups(v *View, act string) error {
	return chat.Errorf(chat.CodeForbidden, "%s is not a group, so nobody can %s.", v.Meta.Name, act).
		WithHint("To create a group: tertulia rooms create NAME")
}

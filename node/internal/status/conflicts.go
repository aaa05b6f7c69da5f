package status

import (
	"cmp"
	"context"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/people"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
)

// How long the warnings about overruled decisions are shown.
const (
	conflictTTL      = 30 * 24 * time.Hour
	lateRefusalTTL   = 7 * 24 * time.Hour
	reorderedTTL     = 24 * time.Hour
	voidAdmissionTTL = 7 * 24 * time.Hour
)

// conflictWarnings returns the warnings about what has changed in a room because decisions on different computers have
// contradicted each other. A former member gets none, because it can do nothing about them.
func (rp *Reporter) conflictWarnings(ctx context.Context, v *roomview.View) (all []chat.Warning) {
	if !v.Self {
		return nil
	}
	add := func(kind chat.WarningKind, names ...string) {
		if len(names) > 0 {
			all = append(all, chat.Warning{Kind: kind, Members: names, Room: v.Meta.Name, RoomID: v.Room.ID})
		}
	}
	add(chat.WarnStray, v.TitlesOf(rp.strays(ctx, v))...)
	add(chat.WarnUninvited, uninvited(v)...)
	add(chat.WarnVoidAdmission, rp.admittedInVain(v)...)
	add(chat.WarnReinstated, rp.recent(v, v.Reinstated)...)
	add(chat.WarnRemovedAgain, rp.recent(v, v.RemovedAgain)...)
	if rp.hasLostInvite(v) {
		owner, _ := v.OwnerOf(v.LostInvite.Removed)
		removed := v.PersonOf(owner.Person, owner.Name)
		add(chat.WarnInviteEnded, removed.Called())
	}
	if rp.host.Since(v.ReorderedAt) < reorderedTTL {
		all = append(all, chat.Warning{Kind: chat.WarnReordered, Room: v.Meta.Name, RoomID: v.Room.ID})
	}
	if rp.hasLateRefusal(v) {
		add(chat.WarnLateRefusal, v.Room.With.Called())
	}
	if acts := v.RemovedCreator; acts != nil && !v.IsContinued() && rp.host.Since(time.UnixMilli(acts.LastMS)) < conflictTTL {
		owner, _ := v.OwnerOf(v.Creator())
		add(chat.WarnRemovedCreator, cmp.Or(owner.Name, v.TitleOf(v.Creator())))
	}
	add(chat.WarnLeftBehind, rp.ownersOfLeftBehind(v)...)
	return append(all, rp.successorWarnings(v)...)
}

// ownersOfLeftBehind names the people in a room whose computer another group has left behind. In a group that ends after
// conflictTTL, because the computer may have been left out for another reason than its loss.
func (rp *Reporter) ownersOfLeftBehind(v *roomview.View) (names []string) {
	if v.IsContinued() {
		return nil
	}
	isOfPartner := func(d ordering.DeviceKey) bool { return !v.Ours(d) && !v.HasSameOwner(d) }
	if v.Pair.Kind == chat.Direct && slices.ContainsFunc(rp.rooms.LeftBehindIn(v, 0), isOfPartner) {
		return []string{v.Room.With.Called()}
	}
	for _, d := range rp.rooms.LeftBehindIn(v, rp.host.Now().Add(-conflictTTL).UnixMilli()) {
		names = append(names, v.TitleOf(d))
	}
	return names
}

// strays returns the members whose admission is in doubt. It leaves out the devices of the user, of verified people, and
// of people who also have a device that is not in doubt, or had one until they left or unlinked it.
func (rp *Reporter) strays(ctx context.Context, v *roomview.View) (strays []ordering.Origin) {
	doubtful := slices.Concat(v.LateStrays, v.Unwanted)
	isVerified := func(a storage.Author) bool { return rp.people.IsVerified(ctx, a.Person) }
	isUndoubted := func(d ordering.DeviceKey) bool { return !slices.Contains(doubtful, d) }
	for _, d := range doubtful {
		isOwn := d == v.Origin.Device || rp.people.Linked.Has(d)
		devices := slices.Concat(v.DevicesWith(d), v.GivenUpDevicesWith(d))
		isOfMember := !slices.Contains(v.Unwanted, d) && slices.ContainsFunc(devices, isUndoubted)
		isTrusted := isOwn || isOfMember || slices.ContainsFunc(v.Authors[d], isVerified)
		_, isUninvited := v.Uninvited[d]
		if !isTrusted && !isUninvited && !slices.Contains(strays, ordering.Origin{Device: d}) {
			strays = append(strays, ordering.Origin{Device: d})
		}
	}
	return strays
}

// uninvited returns the members that need a new invite, sorted. It returns none if this device is among them.
func uninvited(v *roomview.View) []string {
	if v.Unaccepted() {
		return nil
	}
	var origins []ordering.Origin
	for d := range v.Uninvited {
		if !v.RefusesToAdmit(d) {
			origins = append(origins, ordering.Origin{Device: d})
		}
	}
	return v.TitlesOf(origins)
}

// admittedInVain returns the people who have recently joined by an admission that has no effect, sorted.
func (rp *Reporter) admittedInVain(v *roomview.View) (names []string) {
	for d := range v.AdmittedInVain {
		owner, hasJoined := v.Authors.Owner(d)
		if hasJoined && !v.Member[d] && rp.host.Since(v.Wrote[d]) < voidAdmissionTTL {
			names = append(names, owner.Name)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// hasLostInvite reports whether v.LostInvite has ended recently, and would otherwise still be valid.
func (rp *Reporter) hasLostInvite(v *roomview.View) bool {
	lost := v.LostInvite
	if lost == nil {
		return false
	}
	hasExpired := lost.ExpiresMS > 0 && rp.host.Now().UnixMilli() >= lost.ExpiresMS
	return !hasExpired && rp.host.Since(time.UnixMilli(lost.EndedMS)) < chat.InviteLife
}

// hasLateRefusal reports whether the user has recently refused a direct conversation that goes on, because a linked device
// had accepted it.
func (rp *Reporter) hasLateRefusal(v *roomview.View) bool {
	if v.Pair.Kind != chat.Direct || v.MayTalk() != nil {
		return false
	}
	fact := rp.people.Linked.Book()[people.ChoiceOf(people.ChoiceLateRefusal, v.Meta.ID)]
	return fact.Value != "" && rp.host.Since(time.UnixMilli(fact.At)) < lateRefusalTTL
}

// recent returns the other people among the devices whose conflict has a recent wall clock, sorted.
func (rp *Reporter) recent(v *roomview.View, conflicts map[ordering.DeviceKey]int64) (names []string) {
	for d, wallMS := range conflicts {
		isOwn := v.FirstOf(d) == v.FirstOf(v.Origin.Device)
		if !isOwn && rp.host.Since(time.UnixMilli(wallMS)) < conflictTTL {
			names = append(names, v.TitleOf(v.FirstOf(d)))
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

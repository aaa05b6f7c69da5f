package devices

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/devicebook"
	"tertulia/node/internal/invites"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/people"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	core "tertulia/ordering/room"
)

// expelRemoved expels the devices that the person has unlinked from all rooms, even if they have rejoined.
func (ds *Devices) expelRemoved(ctx context.Context) (errs error) {
	ds.expelling.Lock()
	defer ds.expelling.Unlock()
	b := ds.Book()
	for _, gone := range b.Removed() {
		consent, given := b.Consent(gone.Key, ds.host.Device)
		lacksIt := func(r *replica.Room) bool { return !r.View().Inside() || !r.View().Member[gone.Key] }
		rooms := slices.DeleteFunc(slices.Clone(ds.rooms.All()), lacksIt)
		isOverruled := func(r *replica.Room) bool { return ds.overrulesUnlinking(ctx, r, gone) }
		if !given || slices.ContainsFunc(rooms, isOverruled) {
			continue
		}
		for _, r := range rooms {
			removal := r.OwnDeviceEntry(ordering.Decision{Deed: ordering.Expel, Device: gone.Key, Consent: consent})
			if unlinkedMS := gone.Since.UnixMilli(); r.View().AdmittedAtMS[gone.Key] < unlinkedMS {
				removal.WallMS = min(unlinkedMS, ds.host.Now().UnixMilli()) // the device's later lines may be a finder's
			}
			errs = errors.Join(errs, r.WriteAndWait(ctx, removal), r.Refresh(ctx))
		}
	}
	return errs
}

// overrulesUnlinking reports whether the group r, which has the unlinked device, had left this device behind, and has let it in
// only after the unlinking. A finder may have done the unlinking. A successor removes such a device before it has written anything.
func (ds *Devices) overrulesUnlinking(ctx context.Context, r *replica.Room, unlinked devicebook.Device) bool {
	if !slices.Contains(r.View().RemovalIDs, dag.RemovalID{Device: ds.host.Device}) {
		return false
	}
	firstMS, err := r.FirstWrittenMS(ctx, ds.host.Device)
	return err != nil || firstMS == 0 || firstMS > unlinked.Since.UnixMilli()
}

// endRequestsOf keeps an unlinked device out of the groups in which it may still await approval. Other linked devices that wait
// there ask for a new invite.
func (ds *Devices) endRequestsOf(ctx context.Context, unlinked ordering.DeviceKey) (errs error) {
	for _, r := range ds.groups() {
		if v := r.View(); v.Inside() && !v.Member[unlinked] {
			errs = errors.Join(errs, invites.Of(r).RevokeLinkedDeviceInvites(ctx))
		}
	}
	return errs
}

// EndRequests ends the requests of the linked devices that may await approval in a group that the person is about to leave.
func (ds *Devices) EndRequests(ctx context.Context, r *replica.Room) error {
	v := r.View()
	isOutside := func(d devicebook.Device) bool { return !v.Member[d.Key] }
	if v.Private() || !slices.Contains(v.Rules, chat.RuleAsk) || !slices.ContainsFunc(ds.Book().Linked(), isOutside) {
		return nil
	}
	return invites.Of(r).RevokeLinkedDeviceInvites(ctx)
}

// claimAbsent tells each room about the linked devices among its members that are off and have never named their owner.
// Another member or an earlier version has admitted those, because this device claims the ones that it admits.
func (ds *Devices) claimAbsent(ctx context.Context) (errs error) {
	for _, linked := range ds.Book().Linked() {
		if linked.Key == ds.host.Device || !ds.host.Connections.Silent(linked.Key) {
			continue
		}
		for _, r := range ds.groups() {
			if !r.View().Member[linked.Key] {
				continue
			}
			if claim := r.ClaimEntries(linked.Key); len(claim) > 0 {
				errs = errors.Join(errs, r.WriteAndWait(ctx, claim...), r.Refresh(ctx))
			}
		}
	}
	return errs
}

// admitToDirects admits the linked devices that are off to each direct conversation whose other person no longer shares a
// group with them. That person's node would not recognize them otherwise. tried records the attempts.
func (ds *Devices) admitToDirects(ctx context.Context, tried map[deviceInRoom]bool) (errs error) {
	for _, r := range ds.rooms.All() {
		v := r.View()
		isAccepted := v.Pair.Kind == chat.Direct && v.Pair.Agreed && v.Authors.Joined(v.Pair.Other)
		isOpen := isStaying(v) && v.MayTalk() == nil && !ds.LeftElsewhere(r.ID)
		if !isAccepted || !isOpen {
			continue
		}
		for _, linked := range invites.Of(r).AbsentLinkedDevices() {
			d, attempt := linked.Key, deviceInRoom{linked.Key, r.ID}
			if tried[attempt] || ds.sharesGroup(d, v.Pair.Other) {
				continue
			}
			tried[attempt] = true
			_, err := invites.Of(r).InviteLinkedDevice(ctx, d, naming.Shown(linked.Name, "?"))
			errs = errors.Join(errs, err)
		}
	}
	return errs
}

// linkingTime is how long a new linked device may take to connect. It then gets invites, which name more members than a
// pushed Admit entry does.
const linkingTime = 5 * time.Second

// admitToFirstGroups admits the linked devices that are off to the person's groups, if they have no group in which a letter
// could reach them. The members then push the Admit entries to them. tried records the attempts.
func (ds *Devices) admitToFirstGroups(ctx context.Context, tried map[deviceInRoom]bool) (errs error) {
	for _, r := range ds.groups() {
		if !ds.mayAdmitLinked(r.View()) || !r.View().EverHadAudience() {
			continue
		}
		for _, linked := range invites.Of(r).AbsentLinkedDevices() {
			d, attempt := linked.Key, deviceInRoom{linked.Key, r.ID}
			isBeingLinked := ds.host.Since(linked.Since) < linkingTime
			if tried[attempt] || isBeingLinked || len(ds.carriersTo(d)) > 0 {
				continue
			}
			tried[attempt] = true
			_, err := invites.Of(r).InviteLinkedDevice(ctx, d, naming.Shown(linked.Name, "?"))
			errs = errors.Join(errs, err)
		}
	}
	return errs
}

// mayAdmitLinked reports whether this device can admit a linked device to a group without asking an administrator.
func (ds *Devices) mayAdmitLinked(v *roomview.View) bool {
	return !v.Leaving && (!v.NeedsAdminToAdmit() || v.IsAdmin(ds.host.Device))
}

// mustCopy reports whether the linked device d gets a continued room as a copy from the followers, because nobody would approve it there.
func (ds *Devices) mustCopy(v *roomview.View, d ordering.DeviceKey) bool {
	return v.IsContinued() && !v.Member[d] && !ds.mayAdmitLinked(v)
}

// sharesGroup reports whether one of the person's groups has both the linked device d and the person p.
func (ds *Devices) sharesGroup(d ordering.DeviceKey, p ordering.PersonKey) bool {
	return slices.ContainsFunc(ds.groups(), func(r *replica.Room) bool {
		v := r.View()
		isPresent := func(other ordering.DeviceKey) bool { return !v.HasDeparted(other) }
		return v.Member[d] && slices.ContainsFunc(v.MembersOf(p), isPresent)
	})
}

// appointLinked makes the linked devices administrators of each room in which this device is one. The member who promoted
// this device may not have known of them. A device whose rights were withdrawn is not appointed again. tried records the
// attempts, so that a decision without effect is not repeated.
func (ds *Devices) appointLinked(ctx context.Context, tried map[deviceInRoom]bool) (errs error) {
	for _, r := range ds.groups() {
		v := r.View()
		if !v.IsAdmin(ds.host.Device) {
			continue
		}
		for _, linked := range ds.Book().Linked() {
			d, attempt := linked.Key, deviceInRoom{linked.Key, r.ID}
			if !v.Member[d] {
				delete(tried, attempt) // the device may return
			}
			if !v.Member[d] || v.IsAdmin(d) || tried[attempt] {
				continue
			}
			tried[attempt] = true
			isDecided, err := replica.Inspect(ctx, r, func(c *core.Core) bool { return c.Graph().HasRoleByDecision(d) })
			if err == nil && !isDecided {
				err = r.WriteAndWait(ctx, r.OwnDeviceEntry(ordering.Decision{Deed: ordering.Appoint, Device: d}))
			}
			errs = errors.Join(errs, err)
		}
	}
	return errs
}

// recoverStranded starts recovery (P11) in rooms that have lost their quorum because voters were removed. It
// waits until all members are connected, so that no member's final messages are missed.
func (ds *Devices) recoverStranded() {
	for _, r := range ds.rooms.All() {
		v := r.View()
		if !v.Inside() || v.Founder != v.Origin.Device || !v.Stranded() {
			continue
		}
		if others := len(v.Member) - 1; v.MembersAmong(v.Connected) == others {
			r.TryRecover()
		}
	}
}

// followToSuccessor makes successor stand for old, because the user has followed on a linked device. The successor
// inherits this device's settings of old, except for those that the user has already set for the successor on some device.
func (ds *Devices) followToSuccessor(ctx context.Context, old, successor *replica.Room) error {
	if !slices.Contains(old.View().Followed, successor.ID) {
		earlier, s := old.View().Room.Settings, successor.View().Room.Settings
		s.KeepDays, s.FetchBelow = earlier.KeepDays, earlier.FetchBelow
		isUnchosen := func(kind string) bool { return ds.Book()[people.ChoiceOf(kind, successor.ID)].At == 0 }
		if isUnchosen(people.ChoiceNotify) {
			s.Notify, s.MutedUntil = earlier.Notify, earlier.MutedUntil
		}
		if isUnchosen(people.ChoiceHideRead) {
			s.HideRead = earlier.HideRead
		}
		if isUnchosen(people.ChoicePinned) {
			s.Pinned = earlier.Pinned
		}
		if isUnchosen(people.ChoiceArchived) {
			s.Archived = earlier.Archived
		}
		if err := ds.node.SetRoomSettings(ctx, successor.ID.String(), s); err != nil {
			return err
		}
	}
	if err := old.SetFollowed(ctx, successor.ID, true); err != nil {
		return err
	}
	return ds.preferLatestChoice(ctx, old)
}

// preferLatestChoice makes the successor current that the user has followed most recently, on any device. The current
// successor is the last one in View.Followed.
func (ds *Devices) preferLatestChoice(ctx context.Context, old *replica.Room) error {
	b, followed := ds.Book(), old.View().Followed
	if len(followed) < 2 {
		return nil
	}
	chosenAtMS := func(id ordering.RoomID) int64 { // a choice that the book still lacks has just been made here
		return cmp.Or(b[people.ChoiceOf(people.ChoiceFollowed, id)].At, ds.host.Now().UnixMilli())
	}
	latest := slices.MaxFunc(followed, func(x, y ordering.RoomID) int {
		return cmp.Or(cmp.Compare(chosenAtMS(x), chosenAtMS(y)), bytes.Compare(x[:], y[:]))
	})
	return old.SetFollowed(ctx, latest, true)
}

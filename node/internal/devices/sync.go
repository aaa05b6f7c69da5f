package devices

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/backoff"
	"tertulia/node/devicebook"
	"tertulia/node/internal/host"
	"tertulia/node/internal/invites"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/people"
	"tertulia/node/internal/roomview"
	"tertulia/node/internal/workspace"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

const (
	syncPause     = 250 * time.Millisecond // minimum interval between checks for changes
	minRetryDelay = time.Second            // initial retry delay; doubles on each retry
	maxRetryDelay = 5 * time.Minute
)

// awaitLink returns once a device is linked, or changes is closed. Meanwhile it only looks after the rooms in which another person
// has unlinked a voter, and after the links that a restore has forgotten.
func (ds *Devices) awaitLink(ctx context.Context, changes <-chan chat.Changes) {
	var checkDue <-chan time.Time
	for len(ds.Book()) == 0 {
		select {
		case <-ds.wakeup:
		case _, isOpen := <-changes:
			if !isOpen {
				return
			}
			if checkDue == nil {
				checkDue = time.After(syncPause)
			}
		case <-checkDue:
			checkDue = nil
			ds.recoverStranded()
			if err := ds.recallClaimed(ctx); err != nil && ctx.Err() == nil {
				ds.host.Log.Warn("could not recall the devices that were linked after the backup", "err", err)
			}
		}
	}
}

// Run synchronizes this device with the linked devices until ctx is done.
func (ds *Devices) Run(ctx context.Context) {
	changes := ds.host.Changes(ctx)
	ds.awaitLink(ctx, changes)
	talks := make(map[ordering.DeviceKey]syncState)
	routes := make(map[route]routeState)
	asked := make(map[deviceInRoom]uint64)
	appointed := make(map[deviceInRoom]bool)
	admitted := make(map[deviceInRoom]bool)
	readmitted := make(map[ordering.Ref]bool)
	carried := make(map[ordering.DeviceKey]devicebook.Book)
	compared := make(map[deviceInRoom]earlierState)
	var draftsChecked devicebook.Book
	for ctx.Err() == nil {
		err := errors.Join(
			ds.Edit(ctx, ds.observe),
			ds.readCarried(ctx),
			ds.recallClaimed(ctx),
			ds.recallRemovals(ctx),
			ds.recordLeftRooms(ctx),
			ds.applyPending(ctx),
			ds.dropObsoleteDrafts(ctx, &draftsChecked),
			ds.expelRemoved(ctx),
			ds.claimAbsent(ctx),
			ds.readmitAbsent(ctx, readmitted),
			ds.admitToFirstGroups(ctx, admitted),
			ds.admitToDirects(ctx, admitted),
			ds.appointLinked(ctx, appointed),
			ds.sendViaMembers(ctx, carried),
			ds.compareEarlierRooms(ctx, compared),
		)
		if err != nil && ctx.Err() == nil {
			ds.host.Log.Warn("could not follow the person's other devices", "err", err)
		}
		ds.recoverStranded()
		ds.askDeliveries(asked)
		waits := ds.syncConnected(ctx, talks)
		waits = append(waits, ds.syncViaMailboxes(ctx, routes)...)
		var again <-chan time.Time
		if len(waits) > 0 {
			again = time.After(slices.Min(waits))
		}
		select {
		case <-time.After(syncPause):
		case <-ctx.Done():
		}
		select {
		case <-changes: // closed when ctx ends
		case <-again:
		}
	}
}

// observe records the person's current local settings in b. Leaving a room is recorded by [Devices.Left]
// instead, because a device can be out of a room for other reasons.
func (ds *Devices) observe(b devicebook.Book, now time.Time) {
	ds.people.ObserveName(b, now)
	for _, r := range ds.rooms.All() {
		if v := r.View(); isStaying(v) {
			b.Observe(people.ChoiceOf(people.ChoiceRoom, r.ID), people.Chosen, chosenAt(v, now))
			// Timed mutes are not synchronized. Another device would stay muted while this one is off.
			if s := v.Room.Settings; s.MutedUntil == 0 {
				b.Observe(people.ChoiceOf(people.ChoiceNotify, r.ID), string(s.Notify), now)
			}
			b.Observe(people.ChoiceOf(people.ChoiceHideRead, r.ID), chosenIf(v.Room.Settings.HideRead), now)
			b.Observe(people.ChoiceOf(people.ChoicePinned, r.ID), chosenIf(v.Room.Settings.Pinned), now)
			b.Observe(people.ChoiceOf(people.ChoiceArchived, r.ID), chosenIf(v.Room.Settings.Archived), now)
		}
		if old := ds.rooms.Predecessor(r.ID); old != nil && isStaying(ds.rooms.Newest(r).View()) {
			b.Observe(people.ChoiceOf(people.ChoiceFollowed, r.ID), old.ID.String(), now)
		}
	}
	ds.reopenLostInvites(b)
	verified := make(map[ordering.PersonKey]string)
	for _, p := range ds.people.AllVerified() {
		verified[p] = people.Chosen
	}
	observeAll(b, people.ChoiceVerified, verified, now)
	observeAll(b, people.ChoiceBlocked, ds.people.Blocks.All(), now)
	observeAll(b, people.ChoiceMailbox, ds.node.MailboxFacts(), now)
}

// recordGroups starts a book with the groups that the person is in, dated by their admissions. A linked device counts the
// messages since then as unread, except for those that the person's read marks cover.
func (ds *Devices) recordGroups(b devicebook.Book, now time.Time) {
	for _, r := range ds.rooms.All() {
		if v := r.View(); isStaying(v) && !v.Private() {
			joined := time.UnixMilli(min(v.AdmittedAtMS[ds.host.Device], now.UnixMilli()))
			b.Set(people.ChoiceOf(people.ChoiceRoom, r.ID), people.Chosen, joined)
		}
	}
}

// chosenAt returns the date of the person's choice to be in a room. Receiving a request for a direct conversation is no choice,
// so it is dated before any refusal on a linked device.
func chosenAt(v *roomview.View, now time.Time) time.Time {
	if v.Pair.Kind == chat.Direct && !v.Pair.Agreed {
		return time.UnixMilli(1)
	}
	return now
}

func chosenIf(isChosen bool) string {
	if isChosen {
		return people.Chosen
	}
	return ""
}

// isStaying reports whether this device is in a room that the person has not left. A restored device remains a member
// of a left room until it has caught up and can write its Leave entry.
func isStaying(v *roomview.View) bool { return v.Inside() && !v.Leaving }

// reopenLostInvites makes this device ask again for the person's rooms whose invites no member knows. The device that
// wrote such an invite was restored from a backup before it had passed the invite on. Or it wrote no invite, because it
// did not know yet that this device had left. The same applies to an invite that is used up, expired or revoked.
func (ds *Devices) reopenLostInvites(b devicebook.Book) {
	for _, r := range ds.rooms.All() {
		v := r.View()
		key := people.ChoiceOf(people.ChoiceRoom, r.ID)
		reason := chat.WaitReason(v.Meta.Reason)
		isLost := v.Meta.State == string(chat.Failed) && reason == chat.WaitUnknown || hasEndedInvite(v)
		isOvertaken := reason == chat.WaitInvite && (v.HasLeft(ds.host.Device) || v.Meta.State == roomview.StateLeft)
		if (isLost || isOvertaken) && b[key].Value == people.Chosen {
			b.Reopen(key)
		}
	}
}

// hasEndedInvite reports whether joining a room has failed because its invite is no longer valid.
func hasEndedInvite(v *roomview.View) bool {
	ends := []chat.WaitReason{chat.WaitUsedUp, chat.WaitGuestLimit, chat.WaitExpired, chat.WaitRevoked}
	return v.Meta.State == string(chat.Failed) && slices.Contains(ends, chat.WaitReason(v.Meta.Reason))
}

// hasFailedWith reports whether this device has tried the invite l, and found that it has ended. A device that may not invite
// can only repeat the invite by which it joined.
func (ds *Devices) hasFailedWith(l invite.Link) bool {
	r := ds.rooms.Room(l.Room)
	if r == nil || !hasEndedInvite(r.View()) {
		return false
	}
	tried, err := invite.Parse(r.View().Meta.Invite, time.Time{})
	return err == nil && tried.Secret == l.Secret
}

// observeAll records a setting's value for each ID in chosen, and clears the setting for all other IDs.
func observeAll[ID ~[32]byte](b devicebook.Book, kind string, chosen map[ID]string, now time.Time) {
	values := make(map[string]string)
	for key := range b {
		if strings.HasPrefix(key, kind+"/") {
			values[key] = ""
		}
	}
	for p, value := range chosen {
		values[people.ChoiceOf(kind, p)] = value
	}
	for key, value := range values {
		b.Observe(key, value, now)
	}
}

// Left records that the person left a room, so that the linked devices leave it too. Leaving can take seconds, in which the
// person may return on another device. The record therefore has the time of the choice.
func (ds *Devices) Left(ctx context.Context, room ordering.RoomID, chosenAt time.Time) error {
	return ds.Edit(ctx, func(b devicebook.Book, _ time.Time) {
		b.Observe(people.ChoiceOf(people.ChoiceRoom, room), "", chosenAt)
	})
}

// Blocked records that the person has blocked p under a name, or has unblocked p if name is empty. That wins over an
// earlier change from a linked device, even if it changes nothing on this one.
func (ds *Devices) Blocked(ctx context.Context, p ordering.PersonKey, name string) error {
	return ds.Edit(ctx, func(b devicebook.Book, now time.Time) {
		b.Restate(people.ChoiceOf(people.ChoiceBlocked, p), name, now)
	})
}

// Refused records that the person ignores the requests of p for a direct conversation until a time.
func (ds *Devices) Refused(ctx context.Context, p ordering.PersonKey, until time.Time) error {
	return ds.Edit(ctx, func(b devicebook.Book, now time.Time) {
		b.Set(people.ChoiceOf(people.ChoiceRefused, p), strconv.FormatInt(until.UnixMilli(), 10), now)
	})
}

// Accepted records that the person has accepted p's request for a direct conversation. That overrides an earlier refusal
// on a linked device.
func (ds *Devices) Accepted(ctx context.Context, room ordering.RoomID, p ordering.PersonKey) error {
	if len(ds.Book()) == 0 {
		return nil
	}
	return ds.Edit(ctx, func(b devicebook.Book, now time.Time) {
		b.Restate(people.ChoiceOf(people.ChoiceRoom, room), people.Chosen, now)
		b.Set(people.ChoiceOf(people.ChoiceAccepted, room), people.Chosen, now)
		b.Restate(people.ChoiceOf(people.ChoiceRefused, p), "", now)
	})
}

// Rejoined records that the person asks to join a room that they have left, or from which they were removed. The linked
// devices then follow. Otherwise one that still reports the leaving would take this device out again.
func (ds *Devices) Rejoined(ctx context.Context, room ordering.RoomID) error {
	key := people.ChoiceOf(people.ChoiceRoom, room)
	e, known := ds.Book()[key]
	r := ds.rooms.Room(room)
	wasOut := e.Value == "" || r != nil && r.View().Removed
	if !known || !wasOut {
		return nil
	}
	return ds.Edit(ctx, func(b devicebook.Book, now time.Time) {
		if left := time.UnixMilli(e.At); now.Before(left) { // one of the clocks is wrong
			now = left.Add(maxLeaveDuration)
		}
		b.Restate(key, people.Chosen, now)
	})
}

// maxLeaveDuration bounds the time between a device's "left" line and the end of its leaving. This device may know only
// the date of the line, whereas a device with a version up to 0.4.0 has recorded the later date.
const maxLeaveDuration = time.Minute

// applyPending applies the pending setting changes made on other devices.
func (ds *Devices) applyPending(ctx context.Context) (errs error) {
	for key, e := range ds.Book() {
		if !e.Pending {
			continue
		}
		done, err := ds.apply(ctx, key, e)
		if done && (err == nil || chat.CodeOf(err) == chat.CodeInvalid) { // otherwise retry later
			err = ds.settle(ctx, key, e)
		}
		errs = errors.Join(errs, err)
	}
	return errs
}

func (ds *Devices) settle(ctx context.Context, key string, e devicebook.Entry) error {
	return ds.Edit(ctx, func(b devicebook.Book, _ time.Time) { b.Settle(key, e) })
}

// apply applies one setting locally. It returns false if the setting must stay pending, for example until a
// room is joined or a newer version understands it.
func (ds *Devices) apply(ctx context.Context, key string, e devicebook.Entry) (done bool, err error) {
	value := e.Value
	kind, about, _ := strings.Cut(key, "/")
	id, _ := devicebook.ID(about)
	r := ds.rooms.Room(id)
	inside := r != nil && r.View().Inside()
	switch {
	case kind == people.ChoiceName:
		return true, ds.followName(ctx, e)
	case kind == workspace.Choice || kind == people.ChoiceNamesake: // their readers use the book itself
		return true, nil
	case kind == people.ChoiceVerified:
		return true, ds.node.MarkVerified(ctx, id, value == people.Chosen)
	case kind == people.ChoiceBlocked:
		return true, ds.node.Block(ctx, id, naming.Shown(value, ""), e.At)
	case kind == people.ChoiceRefused:
		return true, ds.followRefusal(ctx, id, value)
	case kind == people.ChoiceAccepted && r != nil:
		return true, r.Refresh(ctx)
	case kind == people.ChoiceMailbox:
		return true, ds.node.FollowMailbox(ctx, id, value)
	case kind == people.ChoiceNotify && inside:
		s := r.View().Room.Settings
		s.Notify, s.MutedUntil = chat.Notify(value), 0
		return true, ds.node.SetRoomSettings(ctx, about, s)
	case kind == people.ChoiceHideRead && inside:
		s := r.View().Room.Settings
		s.HideRead = value == people.Chosen
		return true, ds.node.SetRoomSettings(ctx, about, s)
	case kind == people.ChoicePinned && inside:
		s := r.View().Room.Settings
		s.Pinned = value == people.Chosen
		return true, ds.node.SetRoomSettings(ctx, about, s)
	case kind == people.ChoiceArchived && inside:
		if err := ds.host.Store.Put(ctx, host.SettingArchivedElsewhere+about, strconv.AppendInt(nil, e.At, 10)); err != nil {
			return false, err
		}
		s := r.View().Room.Settings
		s.Archived = value == people.Chosen
		return true, ds.node.SetRoomSettings(ctx, about, s)
	case kind == people.ChoiceFollowed && r != nil && !isTakenBack(ds.Book(), id):
		oldID, _ := devicebook.ID(value)
		if old := ds.rooms.Room(oldID); old != nil && old != r {
			return true, ds.followToSuccessor(ctx, old, r)
		}
	case kind == people.ChoiceRoom && value == people.Chosen && r != nil && hasRefused(r.View()):
		return false, ds.followAcceptance(ctx, r)
	case kind == people.ChoiceRoom && value == people.Chosen:
		return inside, nil // [Devices.syncWith] requests the invite
	case kind == people.ChoiceRoom && r != nil && mustJoinToLeave(r.View()) && !isTakenBack(ds.Book(), id):
		return false, nil // only a device that has the history can write its Leave entry
	case kind == people.ChoiceRoom && inside && ds.isStaleRefusal(r.View()):
		return true, ds.overruleRefusal(ctx, r.View())
	case kind == people.ChoiceRoom && r != nil && !r.View().IsLeft():
		return true, ds.followLeave(ctx, r, e.At)
	}
	return kind == people.ChoiceRoom || kind == people.ChoiceLateRefusal || kind == people.ChoiceAccepted, nil
}

// isStaleRefusal reports whether a linked device has refused the request for a direct conversation that the person has
// accepted. That device cannot have known of the acceptance, and following it would lose the conversation.
func (ds *Devices) isStaleRefusal(v *roomview.View) bool {
	book := ds.Book()
	refusal := book[people.ChoiceOf(people.ChoiceRefused, v.Pair.Other)]
	departure := book[people.ChoiceOf(people.ChoiceRoom, v.Meta.ID)]
	sinceRefusal := time.Duration(departure.At-refusal.At) * time.Millisecond
	isAccepted := v.Pair.Kind == chat.Direct && !v.Pair.Began && v.Authors.Joined(v.Pair.Own)
	return isAccepted && refusal.Value != "" && sinceRefusal.Abs() <= maxLeaveDuration
}

// overruleRefusal keeps a conversation despite a stale refusal, and makes each of the person's devices warn of that.
func (ds *Devices) overruleRefusal(ctx context.Context, v *roomview.View) error {
	err := ds.Edit(ctx, func(b devicebook.Book, now time.Time) {
		b.Restate(people.ChoiceOf(people.ChoiceLateRefusal, v.Meta.ID), people.Chosen, now)
	})
	if err != nil {
		return err
	}
	return ds.Accepted(ctx, v.Meta.ID, v.Pair.Other)
}

// followRefusal applies a refusal that the user made on another device: it leaves the rooms of that person's unanswered
// requests. untilMS is when the refusal ends. Package direct checks later requests against the device book.
func (ds *Devices) followRefusal(ctx context.Context, refused ordering.PersonKey, untilMS string) (errs error) {
	until, _ := strconv.ParseInt(untilMS, 10, 64) // 0 if the value is malformed
	if ds.host.Now().UnixMilli() >= until {
		return nil
	}
	for _, r := range ds.rooms.All() {
		v := r.View()
		isUnanswered := v.Room.Waiting.Reason == chat.WaitRequest && !v.IsLeft()
		if isUnanswered && v.Pair.Other == refused {
			errs = errors.Join(errs, ds.node.LeaveRoom(ctx, r.ID.String()))
		}
	}
	return errs
}

// followName applies the name that the person chose on another device.
func (ds *Devices) followName(ctx context.Context, e devicebook.Entry) error {
	name, err := naming.Clean("Your name", e.Value)
	if err != nil {
		return err
	}
	if err := ds.people.FollowName(ctx, name, e.At); err != nil {
		return err
	}
	ds.rooms.NameChanged()
	return nil
}

// WantedRooms returns the person's rooms to which this device has no invite yet.
func WantedRooms(b devicebook.Book) (rooms []ordering.RoomID) {
	for key, e := range b {
		about, isRoom := strings.CutPrefix(key, people.ChoiceRoom+"/")
		wanted := isRoom && e.Pending && e.Value == people.Chosen
		if wanted && len(rooms) < wire.MaxWanted {
			id, _ := devicebook.ID(about)
			rooms = append(rooms, id)
		}
	}
	return rooms
}

// syncState is the state of the last sync with a linked device.
type syncState struct {
	session uint64
	told    devicebook.Book
	drafts  uint64 // the value of Devices.draftEdits
	// out counts the rooms that had removed this device. A change triggers a sync, so that the peer can
	// confirm the removal, or bring this device back.
	out   int
	pause time.Duration // current retry backoff; 0 if no retry is pending
	again time.Time
}

// syncConnected syncs with each connected linked device if something has changed or a retry is due. It returns the
// time until each pending retry.
func (ds *Devices) syncConnected(ctx context.Context, talks map[ordering.DeviceKey]syncState) (waits []time.Duration) {
	for d, p := range ds.host.Connections.Where(func(p host.Peer) bool { return !p.Vital.Suspected }) {
		if !ds.Has(d) {
			continue
		}
		t := talks[d]
		b := ds.Book()
		out := ds.countRooms(func(v *roomview.View) bool { return v.Removed })
		drafts := ds.draftEdits.Load()
		changed := t.session != p.Session || !maps.Equal(t.told, b) || t.out != out || t.drafts != drafts
		if changed {
			t = syncState{session: p.Session, told: b, out: out, drafts: drafts}
		}
		retryDue := t.pause > 0 && !time.Now().Before(t.again)
		if changed || retryDue {
			t.pause = max(minRetryDelay, backoff.Double(t.pause, maxRetryDelay))
			if err := ds.syncWith(ctx, d, b); err != nil {
				ds.host.Log.Debug("could not talk with a linked device", "err", err)
			} else if len(WantedRooms(b)) == 0 {
				t.pause = 0
			}
			t.again = time.Now().Add(t.pause)
		}
		talks[d] = t
		if t.pause > 0 {
			waits = append(waits, time.Until(t.again))
		}
	}
	return waits
}

// syncWith exchanges device books with d, and joins the rooms for which d returns invites.
func (ds *Devices) syncWith(ctx context.Context, d ordering.DeviceKey, told devicebook.Book) error {
	reply, err := ds.host.Net.Devices(ctx, d, wire.DevicesRequest{
		Facts:  told.Facts(),
		Wanted: ds.askedRooms(ctx, told),
	})
	switch {
	case err != nil || !ds.Has(d):
		return err
	case reply.Refused == wire.RefusedRemoved:
		return ds.Edit(ctx, func(b devicebook.Book, _ time.Time) { clear(b) })
	case reply.Refused != "":
		return errRefused(reply.Refused)
	}
	return errors.Join(ds.merge(ctx, d, reply.Facts), ds.join(ctx, told, reply.Invites), ds.sendDrafts(ctx, d))
}

func errRefused(reason string) error { return errors.New("node: the device refuses: " + reason) }

// join joins the rooms of the invite links and marks them as applied in the device book. A room that the person has left
// becomes pending instead, so that this device leaves it too.
func (ds *Devices) join(ctx context.Context, told devicebook.Book, links []string) (errs error) {
	for _, link := range links {
		l, err := invite.Parse(link, time.Time{})
		if ds.hasFailedWith(l) {
			continue
		}
		if err == nil {
			_, err = ds.node.UseInvite(ctx, link)
		}
		key := people.ChoiceOf(people.ChoiceRoom, l.Room)
		switch {
		case err != nil:
		case told[key].Value == people.Chosen:
			err = ds.settle(ctx, key, told[key])
		default:
			err = ds.Edit(ctx, func(b devicebook.Book, _ time.Time) { b.Reopen(key) })
		}
		errs = errors.Join(errs, err)
	}
	return errs
}

// merge adds the facts received from a device to the book, unless that device has been unlinked meanwhile.
func (ds *Devices) merge(ctx context.Context, from ordering.DeviceKey, facts []wire.Fact) error {
	err := ds.Edit(ctx, func(b devicebook.Book, now time.Time) {
		if b.NameOf(from) != "" {
			b.Merge(facts, now)
		}
	})
	if err != nil || !ds.Has(from) {
		return err
	}
	return ds.noteKnown(ctx, from, facts)
}

// Serve handles a sync request from a linked device, or a link request from a new device.
func (ds *Devices) Serve(ctx context.Context, d ordering.DeviceKey, req wire.DevicesRequest) (reply wire.DevicesReply) {
	switch {
	case ds.Book().WasRemoved(d):
		if err := ds.takeConsent(ctx, d, req.Facts); err != nil { // d forgets its book after the refusal below
			return wire.DevicesReply{Refused: wire.RefusedBusy}
		}
		return wire.DevicesReply{Refused: wire.RefusedRemoved}
	case req.Secret != "":
		return ds.acceptLink(ctx, d, req)
	case !ds.Has(d) && !ds.recallLink(ctx, d, req.Facts):
		return wire.DevicesReply{Refused: wire.RefusedLink}
	case ds.merge(ctx, d, req.Facts) != nil:
		return wire.DevicesReply{Refused: wire.RefusedBusy}
	}
	b := ds.Book()
	_, removable := b.Consent(d, ds.host.Device)
	for _, id := range req.Wanted {
		r := ds.rooms.Room(id)
		if link := linkToLeave(ctx, r, d); link != "" && len(reply.Invites) < wire.MaxInvites {
			reply.Invites = append(reply.Invites, link)
		}
		stays := r != nil && isStaying(r.View())
		hasSpace := len(reply.Invites) < wire.MaxInvites
		mayInvite := stays && removable && hasSpace
		if !mayInvite || staysRemoved(ctx, r, d) || ds.mustCopy(r.View(), d) {
			continue
		}
		if link, err := invites.Of(r).InviteLinkedDevice(ctx, d, naming.Shown(b.NameOf(d), "?")); err != nil {
			r.Log.Warn("could not bring in a linked device", "err", err)
		} else {
			reply.Invites = append(reply.Invites, link.String())
		}
	}
	reply.Facts = b.Facts()
	return reply
}

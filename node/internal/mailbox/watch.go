package mailbox

import (
	"context"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/p2p/wire"
)

// Check intervals and retention periods.
const (
	expiryInterval    = time.Hour       // interval between expiry checks of files and rooms
	diskCheckInterval = 2 * time.Second // interval between free space checks while the disk is full
	unnamedDays       = 1               // retention of a room that never adds this mailbox by a decision
	removedDays       = 7               // retention after removal, unless the members take over earlier
	trialDays         = 30              // retention of a room that was added without a link
)

// news is the name of the call with which a mailbox notifies a member that the reply to OfferFiles has
// changed.
const news = "news"

// Run enforces the rooms' limits and drops rooms that no longer need this mailbox. It checks a room whenever
// it changes, and all rooms every hour.
func (m *Mailbox) Run(ctx context.Context, ready <-chan struct{}) error {
	if !m.host.Mailbox {
		return nil
	}
	select {
	case <-ready:
	case <-ctx.Done():
	}
	changes, timer := m.host.Changes(ctx), time.NewTimer(expiryInterval)
	defer timer.Stop()
	var diskDue <-chan time.Time
	for changed := (chat.Changes{All: true}); ctx.Err() == nil; {
		m.host.CompareClocks() // while a member is connected
		all := m.measureDisk() || changed.All
		if diskDue == nil && m.shortOfDisk() {
			diskDue = time.After(diskCheckInterval)
		}
		for _, r := range m.rooms.All() {
			if _, named := changed.Rooms[r.View().Room.ID]; named || all || changed.Node {
				if err := m.checkRoom(ctx, r, all); err != nil && ctx.Err() == nil {
					r.Log.Warn("could not look after a kept room", "err", err)
				}
			}
		}
		if all {
			if err := m.expireLetters(ctx); err != nil && ctx.Err() == nil {
				m.host.Log.Warn("could not delete old letters", "err", err)
			}
			timer.Reset(expiryInterval)
		}
		select {
		case <-diskDue:
			changed, diskDue = chat.Changes{Node: true}, nil
		case changed = <-changes:
		case <-timer.C:
			changed = chat.Changes{All: true}
		}
	}
	return nil
}

// checkRoom drops a room that is no longer needed, or else applies its quota. If ages is set, it also deletes
// expired files.
func (m *Mailbox) checkRoom(ctx context.Context, r *replica.Room, ages bool) error {
	m.mu.Lock()
	k := m.kept[r.ID]
	m.mu.Unlock()
	if k == nil {
		return nil
	}
	if m.whyDrop(r, k) != "" {
		m.rooms.Entering.Lock()
		defer m.rooms.Entering.Unlock()
		why := m.whyDrop(r, k) // the mailbox may have been re-added meanwhile
		if why == "" || m.rooms.Room(r.ID) != r {
			return nil
		}
		r.Log.Info("dropping a kept room", "why", why)
		return m.drop(ctx, r)
	}
	if err := m.noteNamed(ctx, r, k); err != nil {
		return err
	}
	if err := m.applyQuota(ctx, r, k); err != nil {
		return err
	}
	if removed := r.View().Removed; removed != k.removed || ages {
		err := m.change(ctx, r.ID, func(rec *record) {
			if !removed {
				rec.Removed = time.Time{}
			} else if rec.Removed.IsZero() {
				rec.Removed = m.host.Now()
			}
		})
		if err != nil {
			return err
		}
		k.removed = removed
	}
	if ages {
		return m.expire(ctx, r.ID)
	}
	return nil
}

// isNamedIn reports whether a decision in the room has ever added this mailbox.
func (m *Mailbox) isNamedIn(v *roomview.View) bool {
	return slices.ContainsFunc(v.Mailboxes, func(b dag.Mailbox) bool { return b.Device == m.host.Device })
}

// noteNamed sets [record.EntriesWhenNamed], once.
func (m *Mailbox) noteNamed(ctx context.Context, r *replica.Room, k *storedRoom) error {
	m.mu.Lock()
	isNoted := k.EntriesWhenNamed > 0
	m.mu.Unlock()
	v := r.View()
	if isNoted || !m.isNamedIn(v) {
		return nil
	}
	return m.change(ctx, r.ID, func(rec *record) { rec.EntriesWhenNamed = v.Entries })
}

// whyDrop returns the reason to drop a room, or "" if the room must be kept.
func (m *Mailbox) whyDrop(r *replica.Room, k *storedRoom) string {
	m.mu.Lock()
	rec := k.record
	m.mu.Unlock()
	v := r.View()
	named := m.isNamedIn(v) || v.Entries < rec.EntriesWhenNamed
	// Members would wait for good for a mailbox that has dropped a room in which it has a seat.
	hasSeat := votes(v, m.host.Device) || slices.Contains(v.Order.Learners, v.Origin)
	switch {
	case v.Entries > 0 && len(v.Member) == 0:
		return "no member is left"
	case rec.Link == "" && m.outlived(rec.trialStart(m.host.Now()), trialDays) && m.trustsDate():
		return "nobody has confirmed it"
	// The mailbox was re-added recently. The history contains the old removal, and the newer decision may not
	// have arrived yet.
	case !m.outlived(rec.Again, unnamedDays):
		return ""
	case !named && !hasSeat && m.outlived(rec.Since, unnamedDays):
		return "no decision names this mailbox"
	case !v.Removed:
		return ""
	case m.takenOver(r), !rec.Removed.IsZero() && m.outlived(rec.Removed, removedDays):
		return "this mailbox was removed"
	}
	return ""
}

// takenOver reports whether the members are continuing without this mailbox. A member stops listing the room
// as shared once it has seen the removal and the mailbox has no seat.
//
// The mailbox may never receive the record that ends its vote. In that case only another voter counts as
// evidence, because other members may never have learned of the vote.
func (m *Mailbox) takenOver(r *replica.Room) bool {
	v := r.View()
	for d := range m.host.Connections.Sharing(r.ID) {
		if v.Member[d] {
			return false
		}
	}
	for d := range m.host.Connections.Unaware(r.ID) {
		if v.Member[d] && (votes(v, d) || !votes(v, m.host.Device)) {
			return true
		}
	}
	return false
}

// notifyMembers notifies members that a room's status has changed. Failures are not retried, because a member with
// pending work polls anyway.
func (m *Mailbox) notifyMembers(room ordering.RoomID, members []ordering.DeviceKey) {
	for _, d := range members {
		m.host.Go(func(ctx context.Context) {
			if _, err := m.host.Net.Mail(ctx, d, wire.MailRequest{Call: news, Room: room}); err != nil {
				m.host.Log.Debug("could not tell a member of news", "err", err)
			}
		})
	}
}

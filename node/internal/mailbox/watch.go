package mailbox

import (
	"context"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/p2p/wire"
)

// Waits of a mailbox.
const (
	lookEvery   = time.Hour       // at the ages of files and rooms
	lookAtDisk  = 2 * time.Second // while something is refused for lack of disk space
	unnamedDays = 1               // for which a room stays that no decision gives to this mailbox
	removedDays = 7               // for which one stays after the removal, if no member shows that it has taken over
	trialDays   = 30              // for which one stays on trial
)

// news is the call by which a mailbox tells a member that OfferFiles would answer otherwise now.
const news = "news"

// Run keeps the rooms within their limits, and drops those that need this mailbox no more. It looks at a room when
// that has changed, and at all of them seldom.
func (m *Mailbox) Run(ctx context.Context, ready <-chan struct{}) error {
	if !m.host.Mailbox {
		return nil
	}
	select {
	case <-ready:
	case <-ctx.Done():
	}
	changes, timer := m.host.Changes(ctx), time.NewTimer(lookEvery)
	defer timer.Stop()
	var diskDue <-chan time.Time
	for changed := (chat.Changes{All: true}); ctx.Err() == nil; {
		all := m.measureDisk() || changed.All
		if diskDue == nil && m.shortOfDisk() {
			diskDue = time.After(lookAtDisk)
		}
		for _, r := range m.rooms.All() {
			if _, named := changed.Rooms[r.View().Room.ID]; named || all || changed.Node {
				if err := m.look(ctx, r, all); err != nil && ctx.Err() == nil {
					r.Log.Warn("could not look after a kept room", "err", err)
				}
			}
		}
		if all {
			if err := m.expireLetters(ctx); err != nil && ctx.Err() == nil {
				m.host.Log.Warn("could not delete old letters", "err", err)
			}
			timer.Reset(lookEvery)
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

// look does what is due in a room; with ages, also to its files.
func (m *Mailbox) look(ctx context.Context, r *replica.Room, ages bool) error {
	m.mu.Lock()
	k := m.kept[r.ID]
	m.mu.Unlock()
	if k == nil {
		return nil
	}
	if m.whyDrop(r, k) != "" {
		m.rooms.Entering.Lock()
		defer m.rooms.Entering.Unlock()
		why := m.whyDrop(r, k) // it may have been added again meanwhile
		if why == "" || m.rooms.Room(r.ID) != r {
			return nil
		}
		r.Log.Info("dropping a kept room", "why", why)
		return m.drop(ctx, r)
	}
	if err := m.applyQuota(ctx, r, k); err != nil {
		return err
	}
	if removed := r.View().Removed; removed != k.removed || ages {
		err := m.change(ctx, r.ID, func(rec *record) {
			if !removed {
				rec.Removed = time.Time{}
			} else if rec.Removed.IsZero() {
				rec.Removed = time.Now()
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

// whyDrop says why a room needs this mailbox no more; "" if it does.
func (m *Mailbox) whyDrop(r *replica.Room, k *kept) string {
	m.mu.Lock()
	rec := k.record
	m.mu.Unlock()
	v := r.View()
	named := slices.ContainsFunc(v.Mailboxes, func(b dag.Mailbox) bool { return b.Device == m.host.Device })
	switch {
	case v.Entries > 0 && len(v.Member) == 0:
		return "no member is left"
	case rec.Link == "" && outlived(rec.Since, trialDays):
		return "nobody has confirmed it"
	case !outlived(rec.Again, unnamedDays): // the history has a removal, and the decision after it may not be here yet
		return ""
	case !named && outlived(rec.Since, unnamedDays):
		return "no decision names this mailbox"
	case v.Removed && (m.takenOver(r) || !rec.Removed.IsZero() && outlived(rec.Removed, removedDays)):
		return "this mailbox was removed"
	}
	return ""
}

// takenOver reports whether the members go on without this mailbox. A member shares a room with it until that member
// knows of the removal, and that the mailbox has no seat. The mailbox may never get the record that ends its vote;
// then only another voter counts, since any other member may never have known of the vote.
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

// tell sends news to members. One that misses it asks again by itself, while it waits for something.
func (m *Mailbox) tell(room ordering.RoomID, members []ordering.DeviceKey) {
	for _, d := range members {
		m.host.Go(func(ctx context.Context) {
			if _, err := m.host.Net.Mail(ctx, d, wire.MailRequest{Call: news, Room: room}); err != nil {
				m.host.Log.Debug("could not tell a member of news", "err", err)
			}
		})
	}
}

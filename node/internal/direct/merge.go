package direct

import (
	"cmp"
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
)

// Merge checks whether another room of the same two people has replaced r. If so, it copies the messages and
// settings of r there and abandons r.
func (ds *Conversations) Merge(ctx context.Context, r *replica.Room) error {
	v := r.View()
	if !v.Private() {
		return nil
	}
	mergeBegun := v.Meta.Reason == roomview.ReasonMerging
	if !mergeBegun && (v.Room.State != chat.Joined || ds.delivered(v)) {
		return nil
	}
	to := ds.Between(v.Pair.Own, v.Pair.Other)
	replaced := to != nil && to != r
	if !replaced || to.View().Room.State != chat.Joined || ds.rooms.Outsiders(to.View()) != nil {
		return nil
	}
	if err := ds.copySettings(ctx, r, to); err != nil {
		return err
	}
	// The second round copies messages written during the first.
	for _, reason := range []string{roomview.ReasonMerging, roomview.ReasonMerged} {
		if err := ds.RepostAll(ctx, r, to); err != nil {
			return err
		}
		if err := r.GiveUp(ctx, reason); err != nil {
			return err
		}
	}
	return to.AnnounceSelf(ctx) // the copies have the name under which they were written
}

// Successor returns the ID of the room into which room ref was merged, or ref if it was not merged.
func (ds *Conversations) Successor(ref string) string {
	for _, r := range ds.rooms.All() {
		if v := r.View(); v.Merged() && v.Room.ID == ref {
			if to := ds.Between(v.Pair.Own, v.Pair.Other); to != nil {
				return to.ID.String()
			}
		}
	}
	return ref
}

// RepostAll reposts the messages of r in another room, with their edits, deletions and reactions.
func (ds *Conversations) RepostAll(ctx context.Context, r, to *replica.Room) error {
	copies := make(map[ordering.EntryID]*storage.Row)
	for after := uint64(0); ; {
		rows, err := ds.host.Store.Since(ctx, r.ID, after, chat.MaxPage)
		if err != nil || len(rows) == 0 {
			return err
		}
		for i := range rows {
			if err := ds.copyTo(ctx, r, to, &rows[i], copies); err != nil {
				return err
			}
			after = rows[i].Arrival
		}
	}
}

// repost reposts one line in another room, unless it is already there or was erased.
func (ds *Conversations) repost(
	ctx context.Context,
	r, to *replica.Room,
	row *storage.Row,
	copies map[ordering.EntryID]*storage.Row,
) error {
	e, _, err := ds.host.Store.Entry(ctx, r.ID, row.ID)
	if err != nil {
		return err
	}
	key, own := ds.people.KeyOf(row.ClientKey)
	if own && e.Kind == ordering.LineDecision {
		return repostTimer(ctx, to, e, key)
	}
	p, _ := r.Keyring().Read(e) // nil if it was erased
	if !own || p == nil {
		return nil
	}
	hadContent := p.Text != "" || p.File != nil
	if hadContent && row.Line.Empty() {
		return nil
	}
	var about *storage.Row
	if p.ReplyTo != nil {
		about = copies[*p.ReplyTo]
		p.ReplyTo = nil
	}
	if about != nil {
		p.ReplyTo = &about.ID
	} else if !e.Kind.Said() {
		return nil
	}
	// Releases, the signed permissions to erase a body, are valid in one room only.
	if e.Kind == ordering.LineDeleted {
		p.Releases, err = ds.history.Releases(ctx, to, about, key, ordering.MaxReleases)
		if err != nil {
			return err
		}
	}
	s := to.StampedEntry(key, e.Kind, row.ClientID, *p)
	s.WallMS = e.WallMS
	if e.Kind.Said() {
		return writeWithTimerOf(ctx, r, to, e.Ref(), s, key)
	}
	return to.WriteAndWait(ctx, s)
}

// copyTo copies one line to another room and records the copy in copies. The copy of a hidden line is hidden
// too.
func (ds *Conversations) copyTo(
	ctx context.Context,
	r, to *replica.Room,
	row *storage.Row,
	copies map[ordering.EntryID]*storage.Row,
) error {
	failed := ds.repost(ctx, r, to, row, copies)
	if !row.Kind.Said() && failed == nil {
		return nil
	}
	said, found, err := ds.host.Store.Client(ctx, to.ID, row.ClientKey, row.ClientID)
	if !found {
		return cmp.Or(failed, err)
	}
	copies[row.ID] = &said
	if row.Dismissed && row.Kind.Said() {
		return ds.history.Hide(ctx, to.ID.String(), []string{said.ID.String()})
	}
	return nil
}

// copySettings copies the settings of r to another room, except those already set there.
func (ds *Conversations) copySettings(ctx context.Context, r, to *replica.Room) error {
	old, s := r.View().Room.Settings, to.View().Room.Settings
	if s.Notify == chat.NotifyAll {
		s.MutedUntil = old.MutedUntil
	}
	s.Notify, s.HideRead = cmp.Or(s.Notify, old.Notify), s.HideRead || old.HideRead
	s.KeepDays, s.FetchBelow = cmp.Or(s.KeepDays, old.KeepDays), cmp.Or(s.FetchBelow, old.FetchBelow)
	s.Pinned, s.MarkedUnread = s.Pinned || old.Pinned, s.MarkedUnread || old.MarkedUnread
	return to.SetSettings(ctx, s)
}

// DropIfReplaced leaves the requested room r if the same two people have another active room, into which r
// was merged. It reports whether that is the case.
func (ds *Conversations) DropIfReplaced(ctx context.Context, r *replica.Room) bool {
	v := r.View()
	replaces := func(other *replica.Room) bool {
		o := other.View()
		samePair := o.Pair.Own == v.Pair.Own && o.Pair.Other == v.Pair.Other
		return samePair && o.Room.State == chat.Joined && !o.Over()
	}
	if !v.Private() || !slices.ContainsFunc(ds.rooms.All(), replaces) {
		return false
	}
	if err := ds.node.LeaveRoom(ctx, r.ID.String()); err != nil {
		r.Log.Warn("could not drop a request that was withdrawn", "err", err)
	}
	return true
}

package node

import (
	"cmp"
	"context"
	"strings"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/storage"
)

// Two people who ask each other at once have made two rooms. The one that was never delivered is given
// up, and what its person wrote there is said again in the other. Client ids make it harmless to do that twice.

// The Reason of a room that was left for that.
const (
	reasonMerging = "merging" // its last messages may not be in the other room yet
	reasonMerged  = "merged"
)

func (v *roomView) merged() bool {
	return v.meta.State == stateLeft && (v.meta.Reason == reasonMerging || v.meta.Reason == reasonMerged)
}

// merge gives up a room if another one has taken its place.
func (ds *directs) merge(ctx context.Context, r *room) error {
	v := r.view.Load()
	if !v.private() || v.meta.Reason != reasonMerging && (v.room.State != chat.Joined || ds.delivered(v)) {
		return nil
	}
	to := ds.between(v.pair.own, v.pair.other)
	if to == nil || to == r || to.view.Load().room.State != chat.Joined || ds.n.outsiders(to.view.Load()) != nil {
		return nil
	}
	if err := r.handSettings(ctx, to); err != nil {
		return err
	}
	for _, reason := range []string{reasonMerging, reasonMerged} { // the second round is for what was written during the first
		if err := r.sayAllIn(ctx, to); err != nil {
			return err
		}
		err := r.do(ctx, func() error {
			r.meta.State, r.meta.Reason = stateLeft, reason
			return r.saveMeta()
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// successor returns the id of the room that has taken the place of the one with the id ref; else ref.
func (ds *directs) successor(ref string) string {
	for _, r := range ds.n.all() {
		if v := r.view.Load(); v.merged() && v.room.ID == ref {
			if to := ds.between(v.pair.own, v.pair.other); to != nil {
				return to.id.String()
			}
		}
	}
	return ref
}

// mergedError says where a conversation goes on, if ref begins the id of a room that was given up.
func (g *registry) mergedError(ctx context.Context, ref string) error {
	for _, r := range g.all() {
		if v := r.view.Load(); v.merged() && mayKnow(ctx) && len(ref) >= shortestPrefix && strings.HasPrefix(v.room.ID, ref) {
			return chat.Errorf(chat.CodeNotFound, "This conversation goes on under another id.").
				WithHint("Open it by its name: %q", v.room.Name)
		}
	}
	return nil
}

// sayAllIn says the messages of r in another room, with what changes them.
func (r *room) sayAllIn(ctx context.Context, to *room) error {
	copies := make(map[ordering.EntryID]*storage.Row)
	for after := uint64(0); ; {
		rows, err := r.n.store.Since(ctx, r.id, after, chat.MaxPage)
		if err != nil || len(rows) == 0 {
			return err
		}
		for i := range rows {
			if err := r.copyTo(ctx, to, &rows[i], copies); err != nil {
				return err
			}
			after = rows[i].Arrival
		}
	}
}

// sayIn says one line in another room, unless it is there or was erased.
func (r *room) sayIn(ctx context.Context, to *room, row *storage.Row, copies map[ordering.EntryID]*storage.Row) error {
	e, _, err := r.n.store.Entry(ctx, r.id, row.ID)
	if err != nil {
		return err
	}
	key, own := r.n.keyOf(row.ClientKey)
	p, _ := r.keys.ring.read(e) // nil if it was erased
	if !own || p == nil || row.Line.Empty() && (p.Text != "" || p.File != nil) {
		return nil
	}
	var about *storage.Row
	if p.ReplyTo != nil {
		about, p.ReplyTo = copies[*p.ReplyTo], nil
	}
	if about != nil {
		p.ReplyTo = &about.ID
	} else if !e.Kind.Said() {
		return nil
	}
	if e.Kind == ordering.LineDeleted { // a release holds in one room
		if p.Releases, err = r.n.releases(ctx, to, about, key, ordering.MaxReleases); err != nil {
			return err
		}
	}
	s := to.person(key, e.Kind, row.ClientID, *p)
	s.WallMS = e.WallMS
	return to.outbox.sayAndWait(ctx, s)
}

// copyTo brings one line to another room, and notes it in copies. What is hidden here is hidden there.
func (r *room) copyTo(ctx context.Context, to *room, row *storage.Row, copies map[ordering.EntryID]*storage.Row) error {
	failed := r.sayIn(ctx, to, row, copies)
	if !row.Kind.Said() && failed == nil {
		return nil
	}
	said, found, err := r.n.store.Client(ctx, to.id, row.ClientKey, row.ClientID)
	if !found {
		return cmp.Or(failed, err)
	}
	copies[row.ID] = &said
	if row.Dismissed && row.Kind.Said() {
		return r.n.Hide(ctx, to.id.String(), []string{said.ID.String()})
	}
	return nil
}

// handSettings gives another room those settings of r that were not chosen there.
func (r *room) handSettings(ctx context.Context, to *room) error {
	old, s := r.view.Load().room.Settings, to.view.Load().room.Settings
	s.Notify, s.HideRead = cmp.Or(s.Notify, old.Notify), s.HideRead || old.HideRead
	s.KeepDays, s.FetchBelow = cmp.Or(s.KeepDays, old.KeepDays), cmp.Or(s.FetchBelow, old.FetchBelow)
	return r.n.SetRoomSettings(ctx, to.id.String(), s)
}

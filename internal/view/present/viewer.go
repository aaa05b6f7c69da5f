package present

import (
	"context"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/memo"
	"tertulia/internal/async/turns"
)

// Load reads everything from the node and delivers a snapshot, on the caller's goroutine. [Session.Start] and
// [Session.Run] begin with it. A caller that needs only one snapshot calls Load instead of them.
func (s *Session) Load(ctx context.Context) { s.report(ctx, s.refresh(ctx, chat.Changes{All: true})) }

// Start runs a viewer as a task of q, so that the viewer has no goroutine while it waits. The caller must wake the task
// once to begin, and again whenever the node has reported a change. The caller must stop the task once ctx is done.
func (s *Session) Start(ctx context.Context, q *turns.Queue) *turns.Task {
	changes := s.node.Changes(ctx)
	var (
		started bool
		timer   *time.Timer // wakes the task when the next notification is due
	)
	s.task = q.NewTask(func() {
		if !started {
			started = true
			s.Load(ctx)
		}
		select {
		case c := <-changes:
			s.report(ctx, s.refreshShared(ctx, c))
		default:
		}
		for range len(s.requests) {
			s.report(ctx, s.serve(ctx, *<-s.requests))
		}
		if timer != nil {
			timer.Stop()
			s.sendNotifications(ctx)
		}
		timer = nil
		if next := s.nextNotification(); !next.IsZero() {
			timer = time.AfterFunc(next.Sub(s.Now()), s.task.Wake)
		}
	})
	return s.task
}

// refreshShared is like [Session.refresh], but copies the result from another viewer if it can; see [step].
func (s *Session) refreshShared(ctx context.Context, c chat.Changes) (err error) {
	from, changed := c.Rooms[s.feed.room]
	limitedChange := changed && !c.All && !ChangesAny(from)
	if s.shared == nil || !limitedChange || !s.mayShareStep() {
		return s.refresh(ctx, c)
	}
	var (
		was    = s.latest.Load()
		loaded bool // this session was the first, and has loaded the change itself
		posts  []func()
	)
	next := memo.Get(s.shared, stepKeyOf(c, was, &s.feed), func() *step {
		// The other sessions wait for this function. Posting can block on a slow page, so it is put off.
		post := s.Post
		s.Post = func(f func()) { posts = append(posts, f) }
		loaded, err = true, s.refresh(ctx, c)
		s.Post = post
		if !s.mayShareStep() {
			return nil
		}
		return newStep(ctx, was, s.latest.Load(), from, &s.feed, s.view, s.read.reported)
	})
	switch {
	case loaded:
		for _, f := range posts {
			s.Post(f)
		}
		return err
	case next == nil || next.concerns(identity{s.person, s.view.Username}):
		return s.refresh(ctx, c)
	}
	return s.takeStep(ctx, next, c)
}

// mayShareStep reports whether the session is in the state that a [step] begins and ends in. The session must have shared
// rows and no changes left to load, and its reader must be watching the end of the room with nothing unread.
func (s *Session) mayShareStep() bool {
	snap := s.latest.Load()
	if snap == nil || !snap.Shared {
		return false
	}
	showsEnd := !snap.Skipped && !snap.Newer && len(snap.Rows) > 0
	if !showsEnd || len(snap.Cards.Docked) > maxSharedDocked {
		return false
	}
	room := snap.OpenedRoomRef()
	if room.Unread != 0 || room.Mentioned {
		return false
	}
	upToDate := !s.due.All && !s.due.Node && s.due.Rooms == nil
	return s.Seen() && s.follows() && upToDate
}

// takeStep has the same effect as [Session.refresh] for the change c, but copies the new state from next.
func (s *Session) takeStep(ctx context.Context, next *step, c chat.Changes) error {
	room, name := s.feed.room, s.view.Username
	if next.read.beyond(s.read.reported) {
		if s.node.MarkRead(ctx, room, next.read.position) != nil {
			return s.refresh(ctx, c)
		}
		s.read.reported, s.read.upTo = next.read, max(s.read.upTo, next.read.arrival)
	}
	s.view = next.view
	s.view.Username = name
	s.cards.Changed(c)
	if next.reloaded {
		s.viewReloads++
	}
	if c.Rooms[room] != "" {
		s.roomChanges++
	}
	if n := s.notifier.rooms[room]; n != nil { // the reader has seen the new messages, so they need no notification
		n.arrival = max(n.arrival, next.read.arrival)
	}
	snap := *s.latest.Load()
	next.copyTo(&s.feed, &snap)
	snap.View = s.visibleView()
	snap.Looks = s.viewReloads
	snap.RoomChanges = s.roomChanges
	s.deliver(&snap)
	return nil
}

package terminal

import (
	"context"
	"errors"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/client"
)

const maxReaders = 10_000 // entries of attachment.readers

// attachment is the room in which a session listens, and what it remembers of others.
type attachment struct {
	room      chat.Room
	successor *chat.Room                // has taken its place, and is not entered yet
	leave     func()                    // stops listening
	came      uint64                    // counts messages
	attached  bool                      // the node answers
	caughtUp  bool                      // everything from before is printed
	cursors   map[string]*client.Cursor // by room id
	readers   map[readerKey]uint64      // the index up to which each person has read, as far as it was printed
}

type readerKey struct{ roomID, person string }

// enter leaves the present room and listens in another.
func (s *session) enter(room chat.Room) { s.enterFrom(room, s.cfg.Replay, s.cfg.From) }

// enterFrom is enter. With replay, the final messages from an index on come first.
func (s *session) enterFrom(room chat.Room, replay bool, from uint64) {
	if s.leave != nil {
		if room.ID == s.room.ID {
			return
		}
		s.leave()
	}
	s.room, s.attached, s.caughtUp, s.awaited = room, false, false, ""
	s.stall, s.successor = stall{checking: s.checking}, nil
	if s.pane != nil {
		s.pane.clear()
		s.stuck.newest, s.stuck.told = nil, ""
		s.pane.room, s.readTo = room.ID, 0
		s.pane.screen.prompt = prompt(room)
	}
	cursor := s.cursors[room.ID]
	if cursor == nil {
		cursor = new(client.Cursor)
		if len(s.cursors) < maxRemembered {
			s.cursors[room.ID] = cursor
		}
	}
	ctx, cancel := context.WithCancel(s.ctx)
	if room.Waiting.Reason == chat.WaitConsent {
		s.spawn(func() { s.awaitSuccessor(ctx, room) })
	}
	left := make(chan struct{})
	s.leave = func() {
		cancel()
		<-left
	}
	s.spawn(func() {
		defer close(left)
		s.listen(ctx, room, client.Attach{Room: room.ID, Replay: replay, From: from, Readers: s.cfg.JSON, Resume: cursor})
	})
}

// returnToUnfinal enters a room in which an own message is not final, unless there is
// one in the present room.
func (s *session) returnToUnfinal() {
	open := s.own.inOrder()
	if !slices.ContainsFunc(open, func(l *ownLine) bool { return l.room.ID == s.room.ID }) {
		s.enter(open[0].room)
	}
}

// listen keeps a stream of the room open until ctx ends.
func (s *session) listen(ctx context.Context, room chat.Room, a client.Attach) {
	everAttached := false
	for pause := minPause; ; pause = min(2*pause, maxPause) {
		attached, err := s.listenOnce(ctx, room, a, !everAttached)
		if attached {
			everAttached, pause = true, minPause
		}
		lost := func() { s.detached(err) }
		switch {
		case errors.Is(err, client.ErrOver), !everAttached && !chat.Temporary(err):
			lost = func() { s.fatal = err } // trying again will not help
		case !chat.Temporary(err):
			s.node.Move() // another node may have the room
		}
		if !s.post(ctx, lost) {
			return
		}
		wait(ctx, pause)
	}
}

// listenOnce opens a stream and posts its events until it breaks. With join, the person
// first joins the room.
func (s *session) listenOnce(ctx context.Context, room chat.Room, a client.Attach, join bool) (attached bool, err error) {
	if join {
		// With a full disk nobody can join, but everybody can read.
		if err := s.node.JoinUser(ctx, room.ID, s.cfg.Username); err != nil && chat.CodeOf(err) != chat.CodeDisk {
			return false, err
		}
	}
	stream, err := s.node.Attach(ctx, a)
	if err != nil {
		return false, err
	}
	defer stream.Close()
	index := a.Resume.Index()
	if !s.post(ctx, func() { s.nowAttached(stream.Attached, index) }) {
		return true, ctx.Err()
	}
	if s.pane != nil && !s.cfg.Replay {
		recent, err := s.readRecent(ctx, room)
		if err != nil || !s.post(ctx, func() { s.showRecent(recent) }) {
			return true, err
		}
	}
	for stream.Next() {
		if !s.post(ctx, s.event(ctx, stream)) {
			return true, ctx.Err()
		}
	}
	return true, stream.Err()
}

// event returns the function with which run handles the stream's newest event.
func (s *session) event(ctx context.Context, stream *client.Stream) func() {
	switch {
	case stream.CaughtUp:
		return s.nowCaughtUp
	case stream.Reader != nil:
		r := *stream.Reader
		return func() { s.readerCame(r) }
	}
	m, known, tentative := stream.Message, stream.Known, stream.Tentative()
	var about *chat.Message
	if m.ReplyTo != "" && !known && s.pane == nil && !s.cfg.JSON && !s.cfg.Quiet {
		if info, err := s.node.Info(ctx, m.RoomID, m.ReplyTo); err == nil {
			about = &info.Message
		}
	}
	return func() { s.messageCame(m, about, known, tentative) }
}

func (s *session) nowAttached(a client.Attached, index uint64) {
	s.attached = true
	if s.pane != nil && s.pane.welcomed {
		s.print.status("connected again")
		return
	}
	if !s.cfg.Quiet {
		s.print.attached(a, index)
	}
	if s.pane != nil {
		s.pane.welcomed = true
		s.warn()
	}
}

func (s *session) detached(why error) {
	if s.attached {
		reason, _ := Words(why)
		s.print.detached(reason)
	}
	s.attached = false
}

func (s *session) nowCaughtUp() {
	s.caughtUp = true
	s.scheduleNews()
}

// messageCame takes a message from the stream. If known, it came as tentative before and
// is final now. tentative is how many messages are not final. about is for Printer.live.
func (s *session) messageCame(m chat.Message, about *chat.Message, known bool, tentative int) {
	s.came++
	switch {
	case s.pane != nil:
		if !s.caughtUp && !s.cfg.Replay {
			break // showRecent had it
		}
		s.pane.update(m, known)
		if s.caughtUp && !known && s.room.Settings.Notify != chat.NotifyNone && s.pane.toMe(m) {
			s.print.write("\a")
		}
	case s.cfg.Quiet:
	case s.cfg.JSON:
		s.print.Message(m)
	case !known && !silent(&m): // people read a message once; programs want to know that it is final
		s.print.live(m, about)
	}
	if !s.caughtUp {
		s.waitFrom = time.Now()
	}
	if s.own.came(m) {
		s.cameBack(m.ClientID)
	}
	s.noteProgress(tentative, m.State == chat.Final)
}

// readerCame prints how far a person has read. The node repeats that after each
// reconnection, so only higher indexes are printed.
func (s *session) readerCame(r chat.Reader) {
	key := readerKey{s.room.ID, r.ID}
	if before := s.readers[key]; r.UpTo > before && (before > 0 || len(s.readers) < maxReaders) {
		s.readers[key] = r.UpTo
		s.print.read(s.room, r)
	}
}

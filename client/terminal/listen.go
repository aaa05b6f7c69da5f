package terminal

import (
	"context"
	"errors"

	"tertulia/chat"
	"tertulia/client"
	"tertulia/internal/async/backoff"
	"tertulia/internal/remote/sendretry"
)

const maxReaders = 10_000 // size limit of listener.readers

// listener follows one room at a time, and prints what happens there.
type listener struct {
	*loop
	node       *client.Client
	print      *Printer
	cfg        Config
	console    *console      // nil unless the session is interactive
	stall      *stallMonitor // set only for non-interactive text output to a terminal
	onMessage  func(chat.Message)
	onCaughtUp func()

	room      chat.Room
	successor *chat.Room                // room that has replaced room, until it is entered
	leave     func()                    // stops listening
	fatal     error                     // error that ends the session
	attached  bool                      // the stream is connected
	caughtUp  bool                      // the backlog has been printed
	cursors   map[string]*client.Cursor // by room id
	readers   map[readerKey]chat.Reader // what was printed as read by each person
}

type readerKey struct{ roomID, person string }

// enter leaves the present room and listens in another. With replay, the final messages from an index on
// come first.
func (l *listener) enter(room chat.Room, replay bool, from uint64) {
	if l.leave != nil {
		l.leave()
	}
	l.room = room
	l.successor = nil
	l.attached = false
	l.caughtUp = false
	if l.stall != nil {
		l.stall.enter(room.ID)
	}
	if l.console != nil {
		l.console.enter(room)
	}
	cursor := l.cursors[room.ID]
	if cursor == nil {
		cursor = new(client.Cursor)
		if len(l.cursors) < maxRemembered {
			l.cursors[room.ID] = cursor
		}
	}
	ctx, cancel := context.WithCancel(l.ctx)
	if room.Waiting.Reason == chat.WaitConsent {
		l.spawn(func() { l.awaitSuccessor(ctx, room) })
	} else if room.Kind == chat.Group && room.Successor == "" {
		l.spawn(func() { l.awaitFollowing(ctx, room) })
	}
	left := make(chan struct{})
	l.leave = func() {
		cancel()
		<-left
	}
	l.spawn(func() {
		defer close(left)
		l.listen(ctx, room, client.Attach{
			Room:    room.ID,
			Replay:  replay,
			From:    from,
			Readers: l.cfg.JSON,
			Resume:  cursor,
		})
	})
}

// listen keeps a stream of the room open until ctx ends.
func (l *listener) listen(ctx context.Context, room chat.Room, a client.Attach) {
	everAttached := false
	for pause := minPause; ; pause = backoff.Double(pause, maxPause) {
		attached, err := l.listenOnce(ctx, room, a, !everAttached)
		if attached {
			everAttached, pause = true, minPause
		}
		lost := func() { l.detached(err) }
		switch {
		case errors.Is(err, client.ErrOver), !everAttached && !chat.Temporary(err):
			lost = func() { l.fatal = err } // trying again will not help
		case !chat.Temporary(err):
			l.node.Move() // fail over; another node may have the room
		}
		if !l.post(ctx, lost) {
			return
		}
		sendretry.Wait(ctx, pause)
	}
}

// listenOnce opens a stream and posts its events until it breaks. With join, the person
// first joins the room.
func (l *listener) listenOnce(
	ctx context.Context,
	room chat.Room,
	a client.Attach,
	join bool,
) (attached bool, err error) {
	if join {
		// A full disk prevents joining but not reading, so ignore that error.
		if err := l.node.JoinUser(ctx, room.ID, l.cfg.Username); err != nil && chat.CodeOf(err) != chat.CodeDisk {
			return false, err
		}
	}
	stream, err := l.node.Attach(ctx, a)
	if err != nil {
		return false, err
	}
	defer stream.Close()
	index := a.Resume.Index()
	var warnings []string
	if !l.cfg.Quiet && !l.cfg.JSON {
		warnings = lostComputerWarnings(ctx, l.node, room.ID)
	}
	if !l.post(ctx, func() { l.nowAttached(stream.Attached, index, warnings) }) {
		return true, ctx.Err()
	}
	if l.console != nil && !l.cfg.Replay {
		recent, err := l.console.readRecent(ctx, room)
		if err != nil || !l.post(ctx, func() { l.console.showRecent(recent) }) {
			return true, err
		}
	}
	for stream.Next() {
		if !l.post(ctx, l.event(ctx, stream)) {
			return true, ctx.Err()
		}
	}
	return true, stream.Err()
}

// event returns a function that handles the stream's current event on the run goroutine.
func (l *listener) event(ctx context.Context, stream *client.Stream) func() {
	switch {
	case stream.CaughtUp:
		return l.nowCaughtUp
	case stream.Reader != nil:
		r := *stream.Reader
		return func() { l.handleReader(r) }
	}
	m := stream.Message
	known := stream.Known
	tentative := stream.Tentative()
	var about *chat.Message
	refersToMessage := m.ReplyTo != "" && m.Kind != chat.KindMove
	printsPlainText := l.console == nil && !l.cfg.JSON && !l.cfg.Quiet
	if refersToMessage && !known && printsPlainText {
		if info, err := l.node.Info(ctx, m.RoomID, m.ReplyTo); err == nil {
			about = &info.Message
		}
	}
	return func() { l.handleMessage(m, about, known, tentative) }
}

func (l *listener) nowAttached(a client.Attached, index uint64, warnings []string) {
	l.attached = true
	if l.console != nil && l.console.pane.welcomed {
		l.print.status("reconnected")
		return
	}
	if !l.cfg.Quiet {
		l.print.attached(a, index)
	}
	for _, w := range warnings {
		l.print.status(w)
	}
	if l.console != nil {
		l.console.pane.welcomed = true
		l.console.warn()
	}
}

func (l *listener) detached(why error) {
	if l.attached {
		reason, _ := Words(why)
		l.print.detached(reason)
	}
	l.attached = false
}

func (l *listener) nowCaughtUp() {
	l.caughtUp = true
	l.onCaughtUp()
	if l.console != nil {
		l.console.shown = true
		l.console.scheduleNews()
	}
}

// handleMessage handles a message from the stream. known means that m is final and was delivered as tentative
// before. tentative is the number of messages not yet final. about is the message that m replies to or
// changes, or nil.
func (l *listener) handleMessage(m chat.Message, about *chat.Message, known bool, tentative int) {
	switch {
	case l.console != nil:
		if !l.caughtUp && !l.cfg.Replay {
			break // showRecent displays the backlog
		}
		known = known || l.console.isBacklog(&m)
		l.console.pane.update(m, known)
		justArrived := l.caughtUp && !known
		if justArrived && l.room.Settings.Notify != chat.NotifyNone && l.console.pane.toMe(m) {
			l.print.write("\a")
		}
	case l.cfg.Quiet:
	case l.cfg.JSON:
		l.print.Message(m)
	case !known && !silent(&m): // unlike JSON, text output shows each message only once
		l.print.live(m, about)
	}
	l.onMessage(m)
	if l.stall != nil {
		l.stall.noteProgress(tentative, m.State == chat.Final)
	}
}

// handleReader prints how far a person has read. The node repeats that after each
// reconnection, so only progress is printed.
func (l *listener) handleReader(r chat.Reader) {
	key := readerKey{l.room.ID, r.ID}
	printed, known := l.readers[key]
	if printed.Merge(&r) && (known || len(l.readers) < maxReaders) {
		l.readers[key] = printed
		l.print.read(l.room, r)
	}
}

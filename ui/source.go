package ui

import (
	"context"
	"sync/atomic"
	"time"

	"fyne.io/fyne/v2"

	"tertulia/chat"
)

// Source is a node, with what the window keeps of its conversations.
type Source struct {
	Node      Node
	State     State
	KeepState func(State)

	// Hold is set for a node elsewhere, which need not answer at once. It keeps messages on
	// this computer until they are final, also over a restart.
	Hold func(...chat.Draft) error
	// Close is called once another source has taken the place of this one.
	Close func()
}

// connection is the window's session with a source.
type connection struct {
	*loop
	source Source
	kept   atomic.Pointer[State] // the last that source was given to keep

	nearbyEvery time.Duration
}

// connect opens a session between a source and the widgets.
func (w *Window) connect(s Source) {
	post, every := fyne.Do, nearbyEvery
	if w.loop != nil {
		post, every = w.loop.post, w.loop.nearbyEvery
	}
	l := &connection{loop: newLoop(s.Node, s.Hold, appLang(), post), source: s, nearbyEvery: every}
	l.setAlert(w.settings.Alert.level())
	if notify := w.config.Notify; notify != nil {
		l.notify = func(n notification) { notify(Notification(n)) }
	}
	// The views are made anew from time to time, so each call looks for the one there is.
	l.unsent = func(d chat.Draft, err error) { w.unsent(d, err) }
	l.found = func(q chat.SearchQuery, hits []chat.Message, err error) { w.found(q, hits, err) }
	l.failed = func(err error) { w.notice.fail(err) }
	l.seenNetwork = func(g *glance, err error) { w.seen(g, err) }
	l.show = func(s *state) {
		if l == w.loop {
			w.show(s)
		}
	}
	w.loop, w.shown = l, state{link: link{elsewhere: s.Hold != nil}}
	portraits.open(l.caller, s.Node.Portrait, w.win.Canvas())
	w.memory = recall(&s.State)
	l.openFirst(s.State.Room, w.places[s.State.Room])
	l.kept.Store(&s.State)
}

// use shows the conversations of another source from now on.
func (w *Window) use(s Source) {
	w.closeShared()
	w.closeNetwork()
	if w.nearby != nil {
		w.nearby()
		w.nearby = nil
	}
	w.keep()
	was := w.loop
	w.connect(s)
	if w.elsewhere() {
		w.loop.inherit(was.waiting())
	}
	w.build()
	w.next <- w.loop
	was.end()
}

// Run brings the window up to date until ctx ends, then waits for calls of the
// node under way and returns nil. A message that the node does not take any
// more is kept as a draft.
func (w *Window) Run(ctx context.Context) error {
	for l := w.loop; l != nil; {
		unsent := l.run(ctx)
		if len(unsent) > 0 && l.source.Hold == nil && l.source.KeepState != nil {
			l.source.KeepState(withUnsent(l.kept.Load(), unsent))
		}
		select {
		case next := <-w.next:
			if l.source.Close != nil {
				l.source.Close()
			}
			l = next
		default:
			l = nil
		}
	}
	return nil
}

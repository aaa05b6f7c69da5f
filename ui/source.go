package ui

import (
	"context"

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

// connect makes the loop between a source and the widgets.
func (w *Window) connect(s Source) {
	l := newLoop(s)
	if w.loop != nil {
		l.post, l.nearbyEvery = w.loop.post, w.loop.nearbyEvery
	}
	l.alert.Store(&w.settings.Alert)
	l.attention.notify = w.config.Notify
	l.unsent, l.found, l.seenNetwork = w.unsent, w.found, w.seen
	l.failed = func(err error) { w.notice.fail(err) }
	l.show = func(s *state) {
		if l == w.loop {
			w.show(s)
		}
	}
	w.loop, w.shown = l, state{link: l.link}
	portraits.open(l, w.win.Canvas())
	w.restore(s.State)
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
		w.loop.inherit(was.outbox.unsent())
	}
	w.listed, w.hits = "", nil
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

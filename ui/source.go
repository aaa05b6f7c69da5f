package ui

import (
	"context"
	"strings"
	"sync/atomic"
	"time"

	"tertulia/chat"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/files"
	"tertulia/ui/internal/invites"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/pictures"
)

// Node is the interface that the window requires of a local or remote node.
type Node interface{ chat.Interactive }

// Source is a node together with the window state saved for it.
type Source struct {
	Node      Node
	State     State
	KeepState func(State)

	// Hold is set only for a remote node, which may be slow to answer. It stores messages locally, across
	// restarts, until they are final.
	Hold func(...chat.Draft) error
	// Close is called after the window has switched to another source.
	Close func()
}

// connection is the window's session with a source.
type connection struct {
	*present.Session
	source Source
	saved  atomic.Pointer[State] // the state last passed to source.KeepState

	files     *files.Queue
	workspace workspaceSync

	received *present.Snapshot   // the session's last snapshot, or nil
	chosen   *choice             // nil once the chosen room is loaded
	standIns map[string]*standIn // by the ID under which they are shown
	left     []string            // the rooms that the user has left in this window

	nearbyEvery time.Duration
}

// connect opens a session between a source and the widgets.
func (w *Window) connect(s Source) {
	post, every := kit.Post, invites.NearbyEvery
	if w.session != nil {
		post, every = w.session.Post, w.session.nearbyEvery
	}
	l := &connection{Session: present.Open(s.Node, s.Hold, kit.Lang(), post), source: s, nearbyEvery: every}
	l.standIns = make(map[string]*standIn)
	l.files = w.newFileQueue(l)
	l.SetAlert(w.settings.Alert.level())
	if notify := w.config.Notify; notify != nil {
		l.OnNotify = func(n present.Notification) { notify(Notification(n)) }
	}
	// The views can be rebuilt, so these callbacks look them up through w on every call.
	l.OnRefused = func(d chat.Draft, err error) {
		if d.Kind == chat.KindMove {
			w.room.Cards.Refused(err)
			return
		}
		w.room.Editor.RestoreUnsent(d, err)
	}
	l.OnFailure = func(err error) { w.notice.Fail(err) }
	l.OnNetwork = func(g *present.NetworkStatus, err error) { w.pages.showNetworkStatus(g, err) }
	l.OnSnapshot = func(s *present.Snapshot) {
		if l == w.session {
			w.receive(s)
		}
	}
	w.session, w.shown = l, present.Snapshot{Link: present.Link{Elsewhere: s.Hold != nil}}
	pictures.Portraits.Open(l.Calls, s.Node.Portrait, w.win.Canvas())
	w.viewState = restoreViewState(&s.State)
	l.OpenFirst(s.State.Room, w.viewState.places[s.State.Room])
	for id, r := range s.State.Rooms {
		l.RestoreUnseenMentions(id, strings.Fields(r.Mentions))
		l.RestoreSeenMentions(id, strings.Fields(r.SeenMentions))
	}
	l.saved.Store(&s.State)
}

func (w *Window) newFileQueue(l *connection) *files.Queue {
	return &files.Queue{
		Calls:     l.Calls,
		Node:      l.orderedNode(),
		Later:     l.later,
		OnChange:  l.SetPlaceholders,
		OnPause:   func(b *files.Batch) { w.uploads.Paused(b, w.listedRoom(b.Draft.Room).Name) },
		OnCaption: func(room, text string) { w.room.Editor.AddToDraft(room, text) },
		OnText: func(d chat.Draft) {
			if !l.Send(d) {
				l.OnRefused(d, present.Busy())
			}
		},
	}
}

// use switches the window to another source.
func (w *Window) use(s Source) {
	w.pages.closeShared()
	w.pages.closeNetwork()
	if w.stopNearby != nil {
		w.stopNearby()
		w.stopNearby = nil
	}
	w.saveState()
	was := w.session
	was.files.ReleaseTexts()
	w.connect(s)
	if w.isRemote() {
		w.session.Inherit(was.Waiting())
	}
	w.build()
	w.next <- w.session
	was.End()
}

// Run keeps the window up to date until ctx ends, then waits for pending node calls and returns nil. Messages
// that the node no longer accepts are saved as drafts.
func (w *Window) Run(ctx context.Context) error {
	defer w.posters.RemoveAll()
	for l := w.session; l != nil; {
		unsent := l.Run(ctx)
		if len(unsent) > 0 && l.source.Hold == nil && l.source.KeepState != nil {
			l.source.KeepState(withUnsent(l.saved.Load(), unsent))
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

// later runs do on the toolkit's goroutine after wait.
func (c *connection) later(wait time.Duration, do func()) {
	time.AfterFunc(wait, func() { c.Post(do) })
}

package web

import (
	"cmp"
	"context"
	"crypto/rand"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/internal/view/present"
	"tertulia/internal/web/reader"
	"tertulia/internal/web/view"
)

// pageMessages is how many messages a page loads at a time.
const pageMessages = 40

// minCrowd is the number of phones that this node must serve in a room before it sends heartbeats less often.
const minCrowd = 1000

// pageSession is the server side of one admitted page. It passes each call to the part that serves it.
//
// One goroutine handles the page's calls. Its [present.Session] sends the view updates; a guest's session has a goroutine
// only while it works. A slow page blocks only its own calls and its own session, which then loads all missed changes at once.
type pageSession struct {
	*pageUser
	node    Node
	reader  present.Node // the node as this person sees it
	session *present.Session
	posting sync.Mutex // lets the session's callbacks run one at a time

	display   *display
	drafts    *draftSender
	lookups   *lookups
	transfers *transfers
	push      *pushCalls
	owner     *ownerCalls
	menus     *ownerMenus
}

// newPageSession assembles the session of an admitted page. The caller must call serve.
func (s *server) newPageSession(u *pageUser, e *enter) *pageSession {
	u.ctx, u.end = context.WithCancelCause(u.Ended)
	if u.Guest != nil {
		u.ctx = chat.WithGuest(u.ctx, u.Guest)
	}
	v := &pageSession{pageUser: u, node: s.node}
	screen := &view.Screen{Lang: u.lang, Mine: u.Mine, Local: u.Local, Guest: u.Person.ID, Now: u.now}
	var own *reader.Own
	if u.Mine {
		own = reader.NewOwn(s.node, u.zone)
		v.reader = own
		v.session = present.Open(own, nil, u.lang, v.post)
		markSeen(u.ctx, s.node, e)
	} else {
		phone := s.roomCaches.NewPhone(u.ctx, u.RoomID, u.Person, u.zone, reader.ParseMark(e.Read))
		if e.Watching {
			phone.ReadGap(u.ctx, u.now())
		}
		v.reader = phone
		own = phone.Own
		e.Room = u.RoomID
		v.session = present.OpenViewer(phone, u.Person.ID, phone.Shared(), u.lang, v.post)
		screen.Shared = phone.Shared()
		markSeen(u.ctx, phone, e)
	}
	stale, backup := &staleWatch{}, &backupOffer{}
	v.display = &display{
		pageUser: u,
		node:     s.node,
		screen:   screen,
		marks:    own,
		stale:    stale,
		crowd:    cmp.Or(s.minCrowd, minCrowd),
	}
	v.display.shown.Store(&present.Snapshot{})
	v.configureSession(e)
	v.drafts = &draftSender{pageUser: u, node: s.node, session: v.session}
	v.lookups = &lookups{
		pageUser:  u,
		reader:    v.reader,
		cards:     own,
		screen:    screen,
		stale:     stale,
		caches:    &s.roomCaches,
		copyClock: s.copyClock,
	}
	v.transfers = &transfers{
		pageUser: u,
		node:     s.node,
		cards:    own,
		pictures: s.pictures,
		drafts:   v.drafts,
		backup:   backup,
	}
	v.push = &pushCalls{pageUser: u, node: s.node, pusher: s.pusher, session: v.session, loopback: s.isLocal(u.conn)}
	v.owner = &ownerCalls{pageUser: u, node: s.node, session: v.session}
	v.menus = &ownerMenus{pageUser: u, node: s.node, session: v.session, stale: stale, backup: backup}
	return v
}

// markSeen advances the read mark to the last message that the page has displayed, possibly without a connection.
// If n lacks that message, the mark stays where it is.
func markSeen(ctx context.Context, n present.Node, e *enter) {
	if e.Seen == "" {
		return
	}
	if position := reader.DisplayedUpTo(ctx, n, e.Room, e.Seen); position != "" {
		_ = n.MarkRead(ctx, e.Room, position) // at worst, the messages stay unread
	}
}

// serve serves the page and returns the error that ended the session. While it runs, v is stored in sessions under the
// ticket that authorizes its transfers. h lists the features that the page supports.
func (v *pageSession) serve(sessions *sync.Map, h *hello) error {
	defer v.end(nil)
	ticket := rand.Text()
	sessions.Store(ticket, v)
	defer sessions.Delete(ticket)
	in := entered{
		Name:    v.Person.Name,
		Ticket:  ticket,
		MaxFile: v.uploadLimit(),
		MaxText: chat.MaxTextBytes,
		Menu:    v.menus.accountMenu(),
		Notice:  v.expiryNotice(),
	}
	if !v.Mine {
		in.Removals, in.NextRemoval = v.node.Removals(v.ctx, v.RoomID)
	}
	v.send(frame{Entered: &in, Now: time.Now().UnixMilli()})
	v.display.adaptsBeats = h.SlowBeats
	if h.FastBeats { // the heartbeats of older pages are too infrequent to detect absence
		v.conn.WatchSilence(v.Presence.SetAway)
	}
	if phone, isGuest := v.reader.(*reader.Phone); isGuest {
		defer phone.Start(v.ctx, v.session)()
	} else {
		var group sync.WaitGroup
		defer group.Wait()
		group.Go(func() { v.session.Run(v.ctx) })
	}
	v.end(v.serveCalls())
	return context.Cause(v.ctx)
}

func (v *pageSession) configureSession(e *enter) {
	s := v.session
	s.Now = v.now
	s.OnSnapshot = v.display.draw
	// Failures need no handling: the session logs them and retries on the next change.
	s.OnFailure = func(error) {}
	s.OnNotify = func(n present.Notification) {
		s.Post(func() { v.send(frame{Notify: &notification{Room: n.Room, Title: n.Title, Text: n.Text}}) })
	}
	s.OnRefused = func(d chat.Draft, err error) {
		f := frame{Refused: v.explain(err)}
		if d.Kind == chat.KindMove {
			f.Missed = &missed{Room: d.Room, Card: d.ReplyTo}
		}
		v.send(f)
	}
	s.SetPageSize(pageMessages)
	s.SetSeen(e.Watching)
	s.Resume(e.Room, e.At)
}

func (v *pageSession) post(f func()) {
	v.posting.Lock()
	defer v.posting.Unlock()
	if v.ctx.Err() == nil {
		f()
	}
}

package web

import (
	"context"
	"crypto/rand"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/internal/view/present"
	"tertulia/internal/web/reader"
	"tertulia/internal/web/view"
)

// Limits of a page's session.
const (
	pageMessages = 40 // messages loaded per request
	maxPosts     = 8  // session callbacks queued for the page
)

// awayAfter is the silence after which a person is shown as away. A page sends a frame at least every 5 s. Its
// channel stays open for longer, so that a pause in the Wi-Fi does not abort its transfers.
const awayAfter = 8 * time.Second

// pageSession is the server side of one admitted page. It passes each call to the part that serves it.
//
// It uses four goroutines: one runs the [present.Session], one handles calls, one watches for silence, and one sends view
// updates. A slow page blocks only the last, and newer snapshots replace the pending one.
type pageSession struct {
	*pageUser
	node    Node
	reader  present.Node // the node as this person sees it
	session *present.Session
	posts   chan func() // callbacks for the goroutine that sends view updates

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
	v := &pageSession{pageUser: u, node: s.node, posts: make(chan func(), maxPosts)}
	var own *reader.Own
	if u.Mine {
		own = reader.NewOwn(s.node, u.zone)
		v.reader = own
	} else {
		phone := s.roomCaches.NewPhone(u.ctx, u.RoomID, u.Person, u.zone, reader.ParseMark(e.Read))
		v.reader, own, e.Room = phone, phone.Own, u.RoomID
	}
	screen := &view.Screen{Lang: u.lang, Mine: u.Mine, Guest: u.Person.ID, Now: u.now}
	stale, backup := &staleWatch{}, &backupOffer{}
	v.display = &display{pageUser: u, node: s.node, screen: screen, marks: own, stale: stale}
	v.display.shown.Store(&present.Snapshot{})
	v.openSession(e)
	v.drafts = &draftSender{pageUser: u, node: s.node, session: v.session}
	v.lookups = &lookups{pageUser: u, reader: v.reader, cards: own, screen: screen, stale: stale, caches: &s.roomCaches}
	v.transfers = &transfers{pageUser: u, node: s.node, cards: own, pictures: s.pictures, drafts: v.drafts, backup: backup}
	v.push = &pushCalls{pageUser: u, node: s.node, pusher: s.pusher, session: v.session, loopback: s.isLocal(u.conn)}
	v.owner = &ownerCalls{pageUser: u, node: s.node, session: v.session}
	v.menus = &ownerMenus{pageUser: u, node: s.node, session: v.session, stale: stale, backup: backup}
	return v
}

// serve serves the page and returns the error that ended the session. Meanwhile, sessions lists v under the ticket
// that authorizes its transfers. fastBeats is false for older pages, whose heartbeats are too infrequent to detect absence.
func (v *pageSession) serve(sessions *sync.Map, fastBeats bool) error {
	defer v.end(nil)
	ticket := rand.Text()
	sessions.Store(ticket, v)
	defer sessions.Delete(ticket)
	in := entered{Name: v.Person.Name, Ticket: ticket, MaxFile: v.uploadLimit(), MaxText: chat.MaxTextBytes, Menu: v.menus.accountMenu(), Notice: v.expiryNotice()}
	v.send(frame{Entered: &in, Now: time.Now().UnixMilli()})
	var group sync.WaitGroup
	defer group.Wait()
	group.Go(func() { v.session.Run(v.ctx) })
	group.Go(func() { v.end(v.serveCalls()) })
	if fastBeats {
		group.Go(func() { v.conn.WatchSilence(v.ctx, awayAfter, v.Presence.SetAway) })
	}
	for {
		select {
		case f := <-v.posts:
			f()
		case <-v.ctx.Done():
			return context.Cause(v.ctx)
		}
	}
}

func (v *pageSession) openSession(e *enter) {
	s := present.Open(v.reader, nil, v.lang, v.post)
	// Failures need no handling: the session logs them and retries on the next change.
	s.Now, s.OnSnapshot, s.OnFailure = v.now, v.display.draw, func(error) {}
	s.OnNotify = func(n present.Notification) {
		select {
		case v.posts <- func() { v.send(frame{Notify: &notification{Room: n.Room, Title: n.Title, Text: n.Text}}) }:
		default:
		}
	}
	s.OnRefused = func(d chat.Draft, err error) {
		f := frame{Refused: v.explain(err)}
		if d.Kind == chat.KindMove {
			f.Missed = &missed{Room: d.Room, Card: d.ReplyTo}
		}
		v.send(f)
	}
	s.SetPageSize(pageMessages)
	s.SetSeen(false)
	s.Resume(e.Room, e.At)
	v.session = s
}

func (v *pageSession) post(f func()) {
	select {
	case v.posts <- f:
	case <-v.ctx.Done():
	}
}

package web

import (
	"context"
	"crypto/rand"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/internal/web/reader"
	"tertulia/internal/web/sealed"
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

// pageSession is the server side of one admitted page. It uses four goroutines: one runs the [present.Session], one
// handles calls, one watches for silence, and one sends view updates. A slow page blocks only the last, and
// newer snapshots replace the pending one.
type pageSession struct {
	*server
	chat.Visit
	ctx     context.Context // carries the caller's identity; cancelled by end
	end     context.CancelCauseFunc
	conn    *sealed.Conn
	quota   *quota
	zone    *time.Location
	screen  *view.Screen
	reader  present.Node
	marks   *reader.Own
	session *present.Session
	posts   chan func()
	shown   atomic.Pointer[present.Snapshot]

	chairing atomic.Bool // notify the page once when the open room's cards may have changed
	watching atomic.Bool // notify the page once when its member list or live dialog may be stale
	backup   atomic.Pointer[offeredBackup]

	read   string // last read mark sent to the page
	looks  int    // Snapshot.Looks when others was last refreshed
	others []chat.PageServer
}

func (s *server) newPageSession(c *sealed.Conn, in chat.Visit, may *quota, lang locale.Language, zone *time.Location) *pageSession {
	v := &pageSession{server: s, Visit: in, conn: c, quota: may, zone: zone, posts: make(chan func(), maxPosts)}
	v.ctx, v.end = context.WithCancelCause(in.Ended)
	if in.Guest != nil {
		v.ctx = chat.WithGuest(v.ctx, in.Guest)
	}
	v.screen = &view.Screen{Lang: lang, Mine: in.Mine, Guest: in.Person.ID, Now: func() time.Time { return time.Now().In(zone) }}
	v.shown.Store(&present.Snapshot{})
	return v
}

// serve serves the page and returns the error that ended the session. fastBeats is false for older pages,
// whose heartbeats are too infrequent to detect absence.
func (v *pageSession) serve(e *enter, fastBeats bool) error {
	defer v.end(nil)
	v.openSession(e)
	ticket := rand.Text()
	v.sessions.Store(ticket, v)
	defer v.sessions.Delete(ticket)
	in := entered{Name: v.Person.Name, Ticket: ticket, MaxFile: v.uploadLimit(), MaxText: chat.MaxTextBytes, Menu: v.accountMenu(), Notice: v.expiryNotice()}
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

// expiryWarning is how long before the end of its code a phone user is warned.
const expiryWarning = 48 * time.Hour

// expiryNotice warns a phone user whose code ends soon, and otherwise returns "".
func (v *pageSession) expiryNotice() string {
	if v.Mine || v.Expires.IsZero() || time.Until(v.Expires) > expiryWarning {
		return ""
	}
	lang := v.screen.Lang
	return lang.Tr(phrase.PageCodeEnds, locale.Args{"When": lang.Time(v.Expires.In(v.zone), v.screen.Now()), "Name": markup.VisibleLine(v.Host)})
}

func (v *pageSession) openSession(e *enter) {
	if v.Mine {
		v.marks = reader.NewOwn(v.node, v.zone)
		v.reader = v.marks
	} else {
		phone := v.roomCaches.NewPhone(v.ctx, v.RoomID, v.Person, v.zone, reader.ParseMark(e.Read))
		v.reader, v.marks, e.Room = phone, phone.Own, v.RoomID
	}
	s := present.Open(v.reader, nil, v.screen.Lang, v.post)
	// Failures need no handling: the session logs them and retries on the next change.
	s.Now, s.OnSnapshot, s.OnFailure = v.screen.Now, v.draw, func(error) {}
	s.OnNotify = func(n present.Notification) {
		select {
		case v.posts <- func() { v.send(frame{Notify: &notification{Room: n.Room, Title: n.Title, Text: n.Text}}) }:
		default:
		}
	}
	s.OnRefused = func(d chat.Draft, err error) {
		f := frame{Refused: v.explain(v.screen.Lang, err)}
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

func (v *pageSession) send(f frame) {
	if err := v.conn.Send(f); err != nil {
		v.end(err)
	}
}

// draw sends the page the differences between s and the previous snapshot.
func (v *pageSession) draw(s *present.Snapshot) {
	old := v.shown.Swap(s)
	moved := v.chairing.Load() && (old.RoomChanges != s.RoomChanges || old.Room != s.Room)
	if moved || v.watching.Load() && (old.Looks != s.Looks || v.Mine && listsDiffer(old.View.Rooms, s.View.Rooms)) {
		v.chairing.Store(false)
		v.watching.Store(false)
		v.send(frame{Stale: true})
	}
	u := v.screen.Update(s)
	mark, read := v.marks.Mark()
	// A mark beyond the last message belongs to the next snapshot.
	ahead := mark.Room == s.Room && !s.Newer && len(s.Messages) > 0 && mark.Position > s.Messages[len(s.Messages)-1].Position
	if read != v.read && mark.Position != "" && !ahead {
		if u == nil {
			u = &view.Update{}
		}
		u.Read, v.read = read, read
	}
	if u != nil {
		v.send(frame{View: u})
	}
	if !v.Mine && s.Looks != v.looks {
		v.sendFailoverServers()
		v.looks = s.Looks
	}
}

// sendFailoverServers sends the page the list of servers that it can fail over to, initially and whenever the list
// changes.
func (v *pageSession) sendFailoverServers() {
	servers := v.node.PageServers(v.ctx, v.RoomID)
	if v.looks > 0 && slices.Equal(servers, v.others) {
		return
	}
	v.others = servers
	var list others
	for _, s := range servers {
		list.Servers = append(list.Servers, otherServer{Origin: s.Origin, Key: s.Key, Host: markup.VisibleLine(s.Host), Mailbox: s.Mailbox})
	}
	v.send(frame{Others: &list})
}

package web

import (
	"cmp"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"tertulia/chat"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/internal/web/reader"
	"tertulia/internal/web/sealed"
	"tertulia/internal/web/view"
)

// display keeps a page up to date with the snapshots of its session. Only the session's callbacks may call
// its methods.
type display struct {
	*pageUser
	node   Node
	screen *view.Screen
	marks  *reader.Own
	stale  *staleWatch
	shown  atomic.Pointer[present.Snapshot] // the newest snapshot that was drawn; any goroutine may read it

	read   int // count of the last read mark sent to the page
	looks  int // Snapshot.Looks when others was last refreshed
	others []chat.PageServer

	offline     []chat.PageServer // as last sent with others
	mailboxAway bool              // as last sent with others
	removals    []string          // as last sent with others

	adaptsBeats bool          // the page supports a change of the heartbeat interval
	crowd       int           // see [minCrowd]
	heartbeat   time.Duration // the heartbeat interval last sent to the page, or 0
}

// staleWatch records that a page shows a list or a dialog that is not part of the snapshots. The page is told once
// when that content may be out of date, and then requests it again.
type staleWatch struct {
	cards atomic.Bool // the content depends on the cards of the open room
	lists atomic.Bool // the content depends on the members or the rooms
}

// fire reports whether the step from old to s affects the watched content. If so, it ends the watch.
func (w *staleWatch) fire(old, s *present.Snapshot, owner bool) bool {
	cardsChanged := w.cards.Load() && (old.RoomChanges != s.RoomChanges || old.Room != s.Room)
	listsChanged := false
	if w.lists.Load() {
		listsChanged = old.Looks != s.Looks || owner && listsDiffer(old.View.Rooms, s.View.Rooms)
	}
	if cardsChanged || listsChanged {
		w.cards.Store(false)
		w.lists.Store(false)
	}
	return cardsChanged || listsChanged
}

// listsDiffer reports whether the rooms have changed in a way that a live dialog shows.
func listsDiffer(before, now []chat.Room) bool {
	was := make(map[string]*chat.Room, len(before))
	for i := range before {
		was[before[i].ID] = &before[i]
	}
	for i := range now {
		a, b := was[now[i].ID], &now[i]
		if a == nil {
			continue // a new room has no dialog yet
		}
		sameJoining := slices.Equal(a.Rules, b.Rules) &&
			slices.Equal(a.Newcomers, b.Newcomers) &&
			slices.Equal(a.Refused, b.Refused)
		if !sameJoining || a.Admin != b.Admin {
			return true
		}
		if !slices.Equal(a.Mailboxes, b.Mailboxes) || !slices.Equal(a.Settlers, b.Settlers) {
			return true
		}
	}
	return false
}

// draw sends the page the differences between s and the previous snapshot.
func (d *display) draw(s *present.Snapshot) {
	if d.stale.fire(d.shown.Swap(s), s, d.Mine) {
		d.send(frame{Stale: true})
	}
	u := d.screen.Update(s)
	mark, read := d.marks.Mark()
	// The session may already have marked a message that s does not contain. That mark is sent with the next snapshot.
	showsNewest := !s.Newer && len(s.Messages) > 0
	ahead := mark.Room == s.Room && showsNewest && mark.Position > s.Messages[len(s.Messages)-1].Position
	if read != d.read && mark.Position != "" && !ahead {
		if u == nil {
			u = &view.Update{}
		}
		u.Read = mark.Text(read)
		d.read = read
	}
	if u != nil {
		d.sendUpdate(u)
	}
	if !d.Mine && s.Looks != d.looks {
		d.sendFailoverServers(s.OpenedRoomRef().Mailboxes)
		d.adaptHeartbeat(s)
		d.looks = s.Looks
	}
}

// maxSlowdown is the longest heartbeat interval, as a multiple of [sealed.Heartbeat].
const maxSlowdown = 9

// adaptHeartbeat lengthens the heartbeat interval when the node serves many phones, because each heartbeat and its answer
// cost the node and the Wi-Fi about as much as a message. A page that can fail over to another server keeps the normal
// interval, so that it notices a failure quickly.
//
// A page answers every third heartbeat at the normal interval, and every heartbeat at a longer one. The interval therefore
// starts at three times the normal one and grows with the number of phones, which keeps the rate of answers about constant.
func (d *display) adaptHeartbeat(s *present.Snapshot) {
	interval := sealed.Heartbeat
	if phones := s.OpenedRoomRef().PhonesHere; d.adaptsBeats && len(d.others) == 0 && phones >= d.crowd {
		interval *= time.Duration(min(3*phones/d.crowd, maxSlowdown))
	}
	if interval != cmp.Or(d.heartbeat, sealed.Heartbeat) {
		d.heartbeat = interval
		d.send(frame{BeatMS: interval.Milliseconds()})
		d.conn.SetHeartbeat(interval)
	}
}

// buffers holds the buffers in which updates are encoded.
var buffers = sync.Pool{New: func() any { return new([]byte) }}

// sendUpdate sends u as the View field of a frame, and ends the session if that fails.
func (d *display) sendUpdate(u *view.Update) {
	b := buffers.Get().(*[]byte)
	defer buffers.Put(b)
	*b = append(u.AppendJSON(append((*b)[:0], `{"view":`...)), '}')
	if err := d.conn.SendJSON(*b); err != nil {
		d.end(err)
	}
}

// sendFailoverServers sends the page the list of servers that it can fail over to, initially and whenever the list,
// the state of the mailboxes or the known removals change.
func (d *display) sendFailoverServers(mailboxes []chat.Mailbox) {
	servers, offline := d.node.PageServers(d.ctx, d.RoomID), d.node.OfflinePageServers(d.ctx, d.RoomID)
	isOnline := func(m chat.Mailbox) bool { return m.Online }
	mailboxAway := len(mailboxes) > 0 && !slices.ContainsFunc(mailboxes, isOnline)
	sameServers := slices.Equal(servers, d.others) && slices.Equal(offline, d.offline)
	removals, _ := d.node.Removals(d.ctx, d.RoomID)
	if d.looks > 0 && sameServers && mailboxAway == d.mailboxAway && slices.Equal(removals, d.removals) {
		return
	}
	d.others, d.offline = servers, offline
	d.mailboxAway = mailboxAway
	d.removals = removals
	list := others{MailboxAway: mailboxAway, Removals: removals}
	for i, s := range slices.Concat(servers, offline) {
		list.Servers = append(list.Servers, otherServer{
			Origin:  s.Origin,
			Key:     s.Key,
			Host:    markup.VisibleLine(s.Host),
			Mailbox: s.Mailbox,
			Offline: i >= len(servers),
		})
	}
	d.send(frame{Others: &list})
}

package present

import (
	"context"
	"log/slog"
	"slices"
	"sync/atomic"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/roster"
	"tertulia/internal/view/rowview"
)

const (
	notifyInterval   = 4 * time.Second // minimum interval between notifications for one room
	notifyPageSize   = 30              // number of recent messages checked when a room changes
	maxNewsTextBytes = 200             // maximum length of a notification's text
)

// notifier holds the state for notifying the user of new messages in rooms that they are not watching. Each
// room gets at most one notification per [notifyInterval], covering all messages of that interval.
type notifier struct {
	rooms map[string]*notifyState // by room id
	votes atomic.Bool             // a new vote counts as a mention
}

// NotifyOfVotes makes the session notify the user of a new vote as it does of a mention.
func (s *Session) NotifyOfVotes() { s.notifier.votes.Store(true) }

// notifyState is the state of one room's notifications.
type notifyState struct {
	last    string // ID of the newest message at the last check
	unread  int
	arrival uint64 // highest arrival number checked so far
	synced  bool   // the history was fully fetched at the last check
	count   int    // messages pending for the next notification
	newest  *chat.Message
	shown   bool            // a notification was sent and not yet withdrawn
	waiting []chat.Newcomer // the newcomers that were waiting at the last check
	claims  []chat.Claim    // the claims already reported
	next    time.Time       // the earliest time for the next notification
}

// changed reports whether the room may have new messages since the previous call.
func (n *notifyState) changed(r *chat.Room) bool {
	last := ""
	if r.Last != nil {
		last = r.Last.ID
	}
	was := *n
	n.last, n.unread = last, r.Unread
	return last != was.last || r.Unread > was.unread || !was.synced
}

// collect scans a room's newest messages, and adds the new ones that satisfy worth to the pending notification.
// If quiet is set, it only marks the messages as checked.
func (n *notifyState) collect(messages []chat.Message, quiet bool, worth func(*chat.Message) bool) {
	known := n.arrival
	for i := range messages {
		m := &messages[i]
		n.arrival = max(n.arrival, m.Arrival)
		if quiet || m.Arrival <= known {
			continue
		}
		if isNotifiable(m) && worth(m) {
			n.count++
			n.newest = m
		}
	}
}

// isNotifiable reports whether m is a chat message by another person who is not blocked, and has not been deleted or
// erased. m may be nil.
func isNotifiable(m *chat.Message) bool {
	if m == nil {
		return false
	}
	isGone := m.Deleted() || m.Forgotten()
	return m.Kind.Said() && !rowview.Own(m) && !m.Blocked && !isGone
}

// due returns the room's pending notification if it may be sent now, and clears it.
func (n *notifyState) due(lang locale.Language, r *chat.Room, now time.Time) (Notification, bool) {
	if n.count == 0 || now.Before(n.next) {
		return Notification{}, false
	}
	note := NotificationOf(lang, r, n.newest, n.count)
	n.count, n.newest = 0, nil
	n.shown = true
	n.next = now.Add(notifyInterval)
	return note, true
}

// NotificationOf returns the notification for count new messages in a room, the last of which is newest.
func NotificationOf(lang locale.Language, r *chat.Room, newest *chat.Message, count int) Notification {
	note := Notification{
		Room:  r.ID,
		Title: markup.VisibleLine(r.Name),
		Text:  notificationText(lang, newest),
		Open:  lang.Tr(phrase.Open),
	}
	if count > 1 {
		note.Title += " (" + lang.NewMessages(count) + ")"
	}
	return note
}

// joinRequest returns a notification for a new join request or claim. Each request is reported at most once.
func (n *notifyState) joinRequest(lang locale.Language, r *chat.Room, quiet bool) (note Notification, ok bool) {
	withText := func(text string) Notification {
		return Notification{Room: r.ID, Title: markup.VisibleLine(r.Name), Text: text, Open: lang.Tr(phrase.Open)}
	}
	for i := range r.Newcomers {
		if who := &r.Newcomers[i]; !slices.Contains(n.waiting, *who) && !quiet {
			note, ok = withText(roomtext.NewcomerText(lang, who)), true
		}
	}
	for i := range r.Claims {
		if c := &r.Claims[i]; !slices.Contains(n.claims, *c) && !quiet {
			note, ok = withText(roster.ClaimText(lang, c)), true
		}
	}
	n.waiting, n.claims = r.Newcomers, r.Claims
	n.shown = n.shown || ok
	return note, ok
}

// forget drops the pending messages, and reports whether a notification must be withdrawn.
func (n *notifyState) forget() bool {
	was := n.shown
	n.count, n.newest = 0, nil
	n.shown = false
	return was
}

// notificationText returns the notification text for m.
func notificationText(lang locale.Language, m *chat.Message) string {
	text := rowview.PlainLine(lang, markup.Fold(markup.Visible(cardview.TextOf(m, lang)), 2*maxNewsTextBytes))
	if m.Unreadable {
		text = lang.Tr(phrase.Unreadable)
	}
	if short := markup.Cut(text, maxNewsTextBytes); short != text {
		text = short + "…"
	}
	return markup.VisibleLine(m.Author()) + ": " + text
}

// sendNotifications looks for new messages, and sends the notifications that are due.
func (s *Session) sendNotifications(ctx context.Context) {
	if s.OnNotify == nil {
		return
	}
	now, first := s.Now(), len(s.notifier.rooms) == 0
	for i := range s.view.Rooms {
		r := &s.view.Rooms[i]
		n, known := s.notifier.rooms[r.ID]
		if !known {
			n = &notifyState{}
			s.notifier.rooms[r.ID] = n
		}
		if SilentRequest(*r) {
			continue
		}
		synced := r.State == chat.Joined && r.Progress.Want == 0
		if n.changed(r) {
			s.checkNewMessages(ctx, r, n, !known || !synced || !n.synced)
		}
		quiet := s.watched(r.ID) || alertOf(r.Settings.Notify, s.Alert()) == chat.NotifyNone
		unseenAtStart := first && !s.Seen() && r.Unread > 0
		if unseenAtStart && isNotifiable(r.Last) && alertOf(r.Settings.Notify, s.Alert()) == chat.NotifyAll {
			n.count, n.newest = r.Unread, r.Last // started in the tray, where unread counts are not visible
		}
		if note, ok := n.newDirect(s.language(), r, quiet || first); ok {
			s.OnNotify(note)
		}
		n.synced = synced
		if note, ok := n.joinRequest(s.language(), r, quiet); ok {
			s.OnNotify(note)
		}
		hasRequests := len(r.Newcomers) > 0 || len(r.Claims) > 0 || r.Waiting.Reason == chat.WaitRequest
		needsAttention := r.Unread != 0 || hasRequests
		if !needsAttention || s.watched(r.ID) {
			if n.forget() {
				s.OnNotify(Notification{Room: r.ID})
			}
			continue
		}
		if note, ok := n.due(s.language(), r, now); ok {
			s.OnNotify(note)
		}
	}
	for id := range s.notifier.rooms {
		if !roomtext.HasRoom(s.view.Rooms, id) {
			delete(s.notifier.rooms, id)
		}
	}
}

// checkNewMessages loads a room's newest messages and updates its pending notification. If quiet is set, the messages
// are only marked as checked.
func (s *Session) checkNewMessages(ctx context.Context, r *chat.Room, n *notifyState, quiet bool) {
	newest := s.feed.Messages // reused if the feed holds the end of this room
	if r.ID != s.feed.room || s.feed.Newer {
		page, err := s.node.Page(ctx, chat.PageQuery{Room: r.ID, Limit: notifyPageSize})
		if err != nil {
			if ctx.Err() == nil {
				slog.Warn("new messages not read", "room", r.ID, "err", err)
			}
			return
		}
		newest = page.Messages
	}
	isNew := func(m chat.Message) bool { return m.Arrival > n.arrival }
	if !quiet && r.FirstUnread != "" && !slices.ContainsFunc(newest, isNew) {
		// Older messages from a computer that was away may be ordered before all of the newest ones.
		page, _ := s.node.Page(ctx, chat.PageQuery{Room: r.ID, Around: r.FirstUnread, Limit: notifyPageSize})
		newest = page.Messages // empty after an error
	}
	alert := alertOf(r.Settings.Notify, s.Alert())
	people := func(yield func(string) bool) {
		// On error, a mention of someone whose name starts with the user's name counts as a mention of the
		// user.
		members, _ := s.node.Members(ctx, r.ID)
		rowview.NameBook{}.With(members).All(yield)
	}
	worth := func(m *chat.Message) bool {
		vote := m.Card.IsVote() && s.notifier.votes.Load()
		if alert == chat.NotifyAll || r.Kind == chat.Direct || vote {
			return true
		}
		return markup.Mentioned(m.Text, s.view.Username, people) || answersMine(ctx, s.node, r.ID, m)
	}
	muted := quiet || alert == chat.NotifyNone || roomtext.DirectClosed(r)
	n.collect(newest, muted || s.watched(r.ID), worth)
}

// answersMine reports whether m is a reply to one of the user's messages.
func answersMine(ctx context.Context, node Node, room string, m *chat.Message) bool {
	if m.ReplyTo == "" {
		return false
	}
	page, err := node.Page(ctx, chat.PageQuery{Room: room, Around: m.ReplyTo, Limit: 1})
	return err == nil && len(page.Messages) == 1 && page.Messages[0].Mine
}

// watched reports whether the person is looking at the room.
func (s *Session) watched(room string) bool { return room == s.feed.room && s.seen.Load() }

// nextNotification returns the time of the next pending notification, or the zero time.
func (s *Session) nextNotification() time.Time {
	var next time.Time
	for _, n := range s.notifier.rooms {
		if n.count > 0 && (next.IsZero() || n.next.Before(next)) {
			next = n.next
		}
	}
	return next
}

// Notification announces new messages in a room that the user is not watching. It replaces the room's
// previous notification.
type Notification struct {
	Room  string // room id
	Title string
	Text  string // "" withdraws the room's notification
	Open  string // label of the action that opens the room
}

// alertOf returns the stricter of the room's notification level and the reader's global level.
func alertOf(room, reader chat.Notify) chat.Notify {
	if room == chat.NotifyNone || room == chat.NotifyMentions && reader != chat.NotifyNone {
		return room
	}
	return reader
}

// newDirect returns a notification for a newly arrived direct conversation that has a pending request or unread
// messages.
func (n *notifyState) newDirect(lang locale.Language, r *chat.Room, quiet bool) (note Notification, ok bool) {
	note = Notification{Room: r.ID, Title: markup.VisibleLine(r.Name), Open: lang.Tr(phrase.Open)}
	isNewDirect := r.Kind == chat.Direct && r.State == chat.Joined && !n.synced
	switch {
	case quiet || !isNewDirect:
		return note, false
	case r.Waiting.Reason == chat.WaitRequest:
		note.Text = lang.Tr(phrase.Request)
	case r.Unread > 0 && r.Last != nil:
		note.Text = notificationText(lang, r.Last)
	default:
		return note, false
	}
	n.shown = true
	return note, true
}

package web

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/rowview"
)

// This file finds the new messages, and decides who is notified of each.

// maxNewsAge is the age from which a message counts as history that the node is catching up on. It is generous, because
// the author's clock dates a message.
const maxNewsAge = time.Hour

// feedKey identifies a room as either its phone users or the owner see it. The views differ: phone users are not
// affected by the owner's blocks and settings.
type feedKey struct {
	room  string
	owner bool
}

// pushFeed records how far a room has been read for notifications.
type pushFeed struct {
	arrival   uint64 // of the last message that was read
	live      bool   // the room's history has been skipped, so later messages are new
	announced bool   // a message has been queued for notification
	newcomers []chat.Newcomer
}

// readNews queues notifications for the new messages in the rooms that c names. It also starts and stops feeds, so that
// exactly the rooms with subscribers have one.
func (p *pusher) readNews(ctx context.Context, c chat.Changes) {
	p.followMembers()
	audiences := p.audiences(ctx)
	p.shareSubscriptions(ctx)
	for room, a := range audiences {
		if room == "" {
			continue // the owner's audience is handled below
		}
		key := feedKey{room: room}
		if _, changed := c.Rooms[room]; changed || c.All || p.feeds[key] == nil {
			guest := &chat.Guest{Grant: chat.Grant{Kind: chat.GrantPhone, Room: room}}
			p.readRoom(chat.WithGuest(ctx, guest), key, a)
		}
	}
	owner := audiences[""]
	if owner != nil {
		rooms := slices.Collect(maps.Keys(c.Rooms))
		if c.All || !p.followsOwner {
			all, err := p.node.Rooms(ctx)
			p.warn(ctx, "rooms not read for notifications", err)
			for i := range all {
				rooms = append(rooms, all[i].ID)
			}
		}
		for _, room := range rooms {
			p.readRoom(ctx, feedKey{room: room, owner: true}, owner)
		}
	}
	p.followsOwner = owner != nil
	maps.DeleteFunc(p.feeds, func(key feedKey, _ *pushFeed) bool {
		if key.owner {
			return owner == nil
		}
		return audiences[key.room] == nil
	})
}

// readRoom reads a room's messages since the last call, once for the whole audience.
func (p *pusher) readRoom(ctx context.Context, key feedKey, a *audience) {
	r, err := p.node.Room(ctx, key.room)
	if chat.CodeOf(err) == chat.CodeNotFound {
		delete(p.feeds, key)
		return
	} else if err != nil {
		p.warn(ctx, "room not read for notifications", err)
		return
	}
	f := p.feeds[key]
	if f == nil {
		// The first messages of a direct conversation arrive together with the conversation, and are not history.
		f = &pushFeed{live: key.owner && p.followsOwner && r.Kind == chat.Direct, newcomers: r.Newcomers}
		p.feeds[key] = f
	}
	if r.State != chat.Joined {
		return
	}
	if !f.live && r.Last != nil {
		f.arrival = max(f.arrival, r.Last.Arrival) // skips most of the history; the loop below skips the rest
	}
	news := roomNews{pusher: p, audience: a, room: &r, owner: key.owner}
	news.names = sync.OnceValue(func() rowview.NameBook {
		members, _ := p.node.Members(ctx, r.ID) // on error, a longer name that contains the person's counts as a mention
		return rowview.NameBook{}.With(members)
	})
	// A request for a direct conversation notifies once. Its later messages are silent until the owner accepts it.
	request := r.Waiting.Reason == chat.WaitRequest && !f.announced
	muted := false
	if key.owner {
		muted = r.Settings.Notify == chat.NotifyNone || roomtext.DirectClosed(&r) && !request
	}
	for more := true; more; {
		messages, err := p.node.Since(ctx, r.ID, f.arrival, chat.MaxPage)
		if err != nil {
			p.warn(ctx, "messages not read for notifications", err)
			return
		}
		for i := range messages {
			m := &messages[i]
			f.arrival = m.Arrival
			isSentElsewhere := !key.owner && p.isCatchingUp(r.ID, m)
			mayNotify := f.live && !muted && !isSentElsewhere
			if mayNotify && isNews(m, key.owner) {
				news.addMessage(ctx, m)
				f.announced = true
			}
		}
		more = len(messages) == chat.MaxPage
	}
	for _, who := range r.Newcomers {
		if key.owner && !muted && !slices.Contains(f.newcomers, who) {
			news.addNewcomer(who)
		}
	}
	f.live, f.newcomers = true, r.Newcomers
}

// isNews reports whether m can be worth a notification.
func isNews(m *chat.Message, forOwner bool) bool {
	if !m.Kind.Said() || m.Blocked || m.Deleted() || m.Forgotten() {
		return false
	}
	if forOwner && rowview.Own(m) {
		return false
	}
	return time.Since(m.Time) < maxNewsAge
}

// roomNews distributes what is new in one room among an audience.
type roomNews struct {
	*pusher
	*audience
	room  *chat.Room
	owner bool
	names func() rowview.NameBook
}

// addMessage queues a notification of m for each subscriber who wants one.
func (n *roomNews) addMessage(ctx context.Context, m *chat.Message) {
	concerns, now := n.concerns(ctx, m), time.Now()
	room, message := n.room, *m // a copy, so that the queue does not keep a whole page of messages
	text := func(lang locale.Language, count int) present.Notification {
		return present.NotificationOf(lang, room, &message, count)
	}
	for _, s := range n.audience.subscriptions {
		if !n.owner && m.SenderID == n.users[s.Person].ID {
			continue
		}
		important := m.Card.IsVote() || room.Kind == chat.Direct || concerns(s.Person)
		mentionsOnly := n.owner && room.Settings.Notify == chat.NotifyMentions
		wantsAll := s.All && !mentionsOnly
		if important || wantsAll {
			s.add(pushTopic{room.ID, important}, text, now)
		}
	}
}

// concerns returns a function that reports whether m mentions or answers a subscriber.
func (n *roomNews) concerns(ctx context.Context, m *chat.Message) func(person string) bool {
	var answered chat.Message
	if m.ReplyTo != "" {
		query := chat.PageQuery{Room: n.room.ID, Around: m.ReplyTo, Limit: 1}
		if page, _ := n.node.Page(ctx, query); len(page.Messages) > 0 {
			answered = page.Messages[0]
		}
	}
	names := func(yield func(string) bool) { n.names().All(yield) }
	if n.owner {
		concerned := answered.Mine || markup.Mentioned(m.Text, n.ownName(ctx), names)
		return func(string) bool { return concerned }
	}
	return func(person string) bool {
		user := n.users[person] // after a merge, the person that remains
		return n.users[answered.SenderID].ID == user.ID || markup.Mentioned(m.Text, user.Name, names)
	}
}

// ownName returns the name of the node's user.
func (n *roomNews) ownName(ctx context.Context) string {
	s := n.audience.subscriptions[0]
	d, _ := n.node.Door(ctx, s.Secret, s.Local) // if the code has just ended, nobody is notified anyway
	return d.Name
}

// addNewcomer queues a notification of a request to join.
func (n *roomNews) addNewcomer(who chat.Newcomer) {
	room := n.room
	for _, s := range n.audience.subscriptions {
		s.add(pushTopic{room.ID, true}, func(lang locale.Language, _ int) present.Notification {
			return present.Notification{
				Room:  room.ID,
				Title: markup.VisibleLine(room.Name),
				Text:  roomtext.NewcomerText(lang, &who),
			}
		}, time.Now())
	}
}

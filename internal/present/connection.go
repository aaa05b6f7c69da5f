package present

import (
	"context"
	"slices"
	"time"

	"tertulia/chat"
)

// Link says how the window is connected with a node elsewhere. The zero link is that to the
// node in this program.
type Link struct {
	Elsewhere bool
	Lost      chat.Code // why no node answers, "" while one does
	Before    string    // the node that was used before this one, "" = none
	Since     time.Time // when it was left
	Differs   string    // id of a room that has another order at this node, "" = none is known
}

// noteLost notes why there is no connection to a node, nil if there is one, and lets the
// window say so. It reports whether there is none.
func (l *Session) noteLost(why error) bool {
	if code := chat.CodeOf(why); code != l.link.Lost {
		l.link.Lost = code
		if why != nil {
			l.forgetPresence()
		}
		s := Snapshot{}
		if was := l.latest.Load(); was != nil {
			s = *was
		}
		s.Link, s.View = l.link, l.view
		l.deliver(&s)
	}
	return why != nil
}

// forgetPresence is for a node that does not answer: nobody knows who is online now.
func (l *Session) forgetPresence() {
	l.view.Rooms = slices.Clone(l.view.Rooms) // the widgets have the others
	for i := range l.view.Rooms {
		l.view.Rooms[i].Online, l.view.Rooms[i].Typing = 0, nil
	}
}

// arrive is for another node than that which had the view was. What was read there has been
// read here, too.
func (l *Session) arrive(ctx context.Context, was *chat.View) error {
	l.link.Before, l.link.Since = was.NodeID, l.Now()
	clear(l.attention.rooms)
	for i := range was.Rooms {
		position, err := l.readUpTo(ctx, &was.Rooms[i])
		if err == nil && position != "" {
			err = l.node.MarkRead(ctx, was.Rooms[i].ID, position)
		}
		if chat.Temporary(err) {
			return err
		}
	}
	return l.look(ctx)
}

// differ reports whether a message that is final in both lists has another order before it.
func differ(a, b []chat.Message) bool {
	hashes := make(map[uint64]string)
	for i := range a {
		if a[i].State == chat.Final {
			hashes[a[i].Index] = a[i].Hash
		}
	}
	return slices.ContainsFunc(b, func(m chat.Message) bool {
		hash, both := hashes[m.Index]
		return both && m.State == chat.Final && m.Hash != hash
	})
}

// readUpTo returns the position of the last message that the person has read in a room, ""
// if there is none.
func (l *Session) readUpTo(ctx context.Context, r *chat.Room) (string, error) {
	if r.Last == nil {
		return "", nil
	}
	if r.Unread == 0 {
		return r.Last.Position, nil
	}
	first, err := l.node.Page(ctx, chat.PageQuery{Room: r.ID, Around: r.FirstUnread, Limit: 1})
	if err != nil || len(first.Messages) == 0 {
		return "", err
	}
	before, err := l.node.Page(ctx, chat.PageQuery{Room: r.ID, Before: first.Messages[0].Position, Limit: 1})
	if err != nil || len(before.Messages) == 0 {
		return "", err
	}
	return before.Messages[0].Position, nil
}

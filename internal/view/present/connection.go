package present

import (
	"context"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/locale/zone"
	"tertulia/internal/text/markup"
)

// Link says how a session is connected with a node elsewhere. The zero link is that to the
// node in this program.
type Link struct {
	Elsewhere bool
	Lost      chat.Code // why no node answers, "" while one does
	Before    string    // the node that was used before this one, "" = none
	Since     time.Time // when it was left
	Differs   string    // id of a room that has another order at this node, "" = none is known
}

// noteLost notes why there is no connection to a node, nil if there is one, and lets the
// reader know. It reports whether there is none.
func (s *Session) noteLost(why error) bool {
	if code := chat.CodeOf(why); code != s.link.Lost {
		s.link.Lost = code
		if why != nil {
			s.forgetPresence()
		}
		snap := Snapshot{}
		if was := s.latest.Load(); was != nil {
			snap = *was
		}
		s.looks++ // open sheets then read from the node again, and notice the change
		snap.Link, snap.View, snap.Looks = s.link, s.view, s.looks
		s.deliver(&snap)
	}
	return why != nil
}

// forgetPresence is for a node that does not answer: nobody knows who is online now.
func (s *Session) forgetPresence() {
	s.view.Rooms = slices.Clone(s.view.Rooms) // the reader has the others
	for i := range s.view.Rooms {
		s.view.Rooms[i].Online, s.view.Rooms[i].Typing = 0, nil
	}
}

// arrive is called when another node has taken over. was is the last view of the previous node. Its read
// positions are copied to the new node.
func (s *Session) arrive(ctx context.Context, was *chat.View) error {
	s.link.Before, s.link.Since = was.NodeID, s.Now()
	clear(s.attention.rooms)
	for i := range was.Rooms {
		position, err := readUpTo(ctx, s.node, &was.Rooms[i])
		if err == nil && position != "" {
			err = s.node.MarkRead(ctx, was.Rooms[i].ID, position)
		}
		if chat.Temporary(err) {
			return err
		}
	}
	return s.look(ctx)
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
func readUpTo(ctx context.Context, node Node, r *chat.Room) (string, error) {
	if r.Last == nil {
		return "", nil
	}
	if r.Unread == 0 {
		return r.Last.Position, nil
	}
	first, err := node.Page(ctx, chat.PageQuery{Room: r.ID, Around: r.FirstUnread, Limit: 1})
	if err != nil || len(first.Messages) == 0 {
		return "", err
	}
	before, err := node.Page(ctx, chat.PageQuery{Room: r.ID, Before: first.Messages[0].Position, Limit: 1})
	if err != nil || len(before.Messages) == 0 {
		return "", err
	}
	return before.Messages[0].Position, nil
}

// ConnectionText says which node elsewhere is used and what is the matter with the
// connection, and its tone; "" when there is nothing to say.
func ConnectionText(lang locale.Language, v *chat.View, l *Link) (string, Tone) {
	node := locale.Args{"Node": markup.VisibleLine(v.NodeID), "Before": markup.VisibleLine(l.Before), "Time": locale.Clock(zone.Local(l.Since))}
	switch {
	case l.Lost == chat.CodeForbidden:
		return lang.Tr(phrase.NodeOver, node), ToneError
	case l.Lost != "":
		return lang.Tr(phrase.NodeSilent, node), ToneWaiting
	}
	trouble, tone := troubleText(lang, v)
	switch {
	case !l.Elsewhere:
		return trouble, tone
	case l.Before != "":
		return strings.TrimSpace(lang.Tr(phrase.NodeNext, node) + " " + trouble), tone
	}
	return strings.TrimSpace(lang.Tr(phrase.NodeUsed, node) + " " + trouble), tone
}

// troubleText says what is the matter with a node that answers.
func troubleText(lang locale.Language, v *chat.View) (string, Tone) {
	switch cause := CauseText(lang, v.Warnings, ""); {
	case v.NodeID == "":
		return lang.Tr(phrase.Connecting), ToneWaiting
	case !v.Healthy:
		return lang.Tr(phrase.DiskTrouble), ToneError
	case cause != "":
		return cause, ToneWaiting
	case nobodyOnline(v.Rooms):
		return lang.Tr(phrase.Nobody), ToneWaiting
	}
	return "", ToneGood
}

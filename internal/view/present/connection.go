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
	"tertulia/internal/view/roomtext"
)

// warningsMayDiffer reports whether a change to a room may have changed the warnings about inviters, mailboxes or
// outdated voters. The node signals only the room change, so the caller must then reload the whole [chat.View], which
// holds the warnings.
func warningsMayDiffer(was, now *chat.Room) bool {
	if was.Waiting.SeeksInviter() != now.Waiting.SeeksInviter() || was.Waiting.Restored != now.Waiting.Restored {
		return true
	}
	if !slices.Equal(was.Mailboxes, now.Mailboxes) || !slices.Equal(was.Settlers, now.Settlers) {
		return true
	}
	settled := slices.ContainsFunc(now.Mailboxes, func(b chat.Mailbox) bool { return b.Online && b.Votes })
	if len(now.Settlers) == 0 || settled {
		return false
	}
	return was.Online != now.Online || was.HasTentative() != now.HasTentative()
}

// Link describes a session's connection to a remote node. The zero value means that the node runs in this
// process.
type Link struct {
	Elsewhere bool
	Lost      chat.Code // why no node is reachable; "" while connected
	Before    string    // node used before the last failover, or ""
	Since     time.Time // time of that failover
	Differs   string    // id of a room whose order differs between the two nodes, or ""
}

// noteLost records the connection error, which is nil while connected, and sends the reader a snapshot if the
// state changed. It reports whether the connection is lost.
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
		s.viewReloads++ // makes open dialogs query the node again and notice the change
		snap.Link = s.link
		snap.View = s.view
		snap.Looks = s.viewReloads
		s.deliver(&snap)
	}
	return why != nil
}

// forgetPresence clears the online counts and typing indicators, which are unknown while the node is
// unreachable.
func (s *Session) forgetPresence() {
	s.view.Rooms = slices.Clone(s.view.Rooms) // earlier snapshots share the old slice
	for i := range s.view.Rooms {
		s.view.Rooms[i].Online, s.view.Rooms[i].Typing = 0, nil
	}
}

// handleFailover handles a failover to another node. It copies the read positions from was, the previous node's last
// view, to the new node.
func (s *Session) handleFailover(ctx context.Context, was *chat.View) error {
	s.link.Before, s.link.Since = was.NodeID, s.Now()
	clear(s.notifier.rooms)
	for i := range was.Rooms {
		position, err := readUpTo(ctx, s.node, &was.Rooms[i])
		if err == nil && position != "" {
			err = s.node.MarkRead(ctx, was.Rooms[i].ID, position)
		}
		if chat.Temporary(err) {
			return err
		}
	}
	return s.reloadView(ctx)
}

// ordersDiffer reports whether a and b have different order hashes at an index that is final in both.
func ordersDiffer(a, b []chat.Message) bool {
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

// ConnectionText returns the status line that names the remote node in use and any connection problem, and
// its tone. The text is "" if there is nothing to report.
func ConnectionText(lang locale.Language, v *chat.View, l *Link) (string, roomtext.Tone) {
	node := locale.Args{
		"Node":   markup.VisibleLine(v.NodeID),
		"Before": markup.VisibleLine(l.Before),
		"Time":   locale.Clock(zone.Local(l.Since)),
	}
	switch {
	case l.Lost == chat.CodeForbidden:
		return lang.Tr(phrase.NodeOver, node), roomtext.ToneError
	case l.Lost != "":
		return lang.Tr(phrase.NodeSilent, node), roomtext.ToneWaiting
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

// troubleText describes a problem of a reachable node, or returns "".
func troubleText(lang locale.Language, v *chat.View) (string, roomtext.Tone) {
	switch cause := roomtext.CauseOf(v.Warnings, ""); {
	case v.NodeID == "":
		return lang.Tr(phrase.Connecting), roomtext.ToneWaiting
	case !v.Healthy:
		return lang.Tr(phrase.DiskTrouble), roomtext.ToneError
	case cause.Barrier != "" && cause.RoomID != "":
		return roomtext.WhoIsOutOfReach(lang, cause) + " " + lang.Tr(phrase.ApartMayBeOff), roomtext.ToneWaiting
	case cause.Barrier != "": // the banner and the network page have room for the details
		return roomtext.WhoIsOutOfReach(lang, cause), roomtext.ToneWaiting
	case cause.Kind != "":
		return roomtext.CauseText(lang, v.Warnings, ""), roomtext.ToneWaiting
	}
	return "", roomtext.ToneGood
}

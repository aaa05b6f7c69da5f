package web

import (
	"cmp"
	"time"

	"tertulia/chat"
	"tertulia/chat/emoji/catalog"
	"tertulia/internal/clientid"
	"tertulia/internal/view/present"
	"tertulia/internal/view/rowview"
	"tertulia/internal/web/reader"
	"tertulia/internal/web/view"
)

// Maximum numbers of items in calls and their responses.
const (
	maxHits     = 50
	maxMembers  = 200
	maxMentions = 8
	maxEmoji    = 64
	maxKeys     = 200 // visible messages that a page may report
)

// serveCalls handles the page's calls one at a time until the channel fails or the session ends.
func (v *pageSession) serveCalls() error {
	for {
		var c call
		if err := v.conn.Receive(v.ctx, maxCallBytes, &c); err != nil {
			return err
		}
		cost := 1
		switch c.Call {
		case "search", "members", "names", "voters", "copy":
			cost = costlyCall
		}
		if err := v.quota.calls.WaitN(v.ctx, cost); err != nil {
			return err
		}
		if c.Call == "act" && v.Mine {
			v.menus.startAction(&c)
			continue
		}
		if c.Call == "preview" && v.Mine {
			v.menus.startPreview(&c)
			continue
		}
		a := answer{ID: c.ID}
		if err := v.serveCall(&c, &a); err != nil {
			a = answer{ID: c.ID, Error: v.explain(err)}
		}
		if c.ID > 0 && v.ctx.Err() == nil {
			v.send(frame{Answer: &a})
		}
	}
}

// serveCall handles the calls that are available to every page. The node itself restricts a phone guest to
// its room.
func (v *pageSession) serveCall(c *call, a *answer) error {
	shown := v.display.shown.Load()
	switch c.Call {
	case "send":
		if err := v.spend(c.Draft.size()); err != nil {
			return err
		}
		return v.drafts.sendDraft(&c.Draft, "")
	case "confirm":
		return v.confirmClaim(c.Text, c.Key)
	case "push":
		return v.push.servePush(&c.Push, a)
	case "typing":
		_ = v.node.Typing(v.ctx, c.Room) // a missing indicator needs no explanation
	case "look":
		v.updateViewport(shown, c)
	case "read":
		return v.confirmRead(reader.ParseMark(c.Text))
	case "older":
		v.session.LoadOlder()
	case "newer":
		v.session.LoadNewer()
	case "newest":
		v.session.GoToNewest()
	case "unread":
		v.session.GoToUnread()
	case "go":
		return v.goTo(c.Room, c.Key)
	case "whole":
		a.Row = v.display.screen.Whole(shown, c.Key)
	case "copy":
		return v.lookups.sendCopy(shown, c)
	case "search":
		return v.lookups.search(shown, c, a)
	case "members":
		return v.lookups.members(shown, c, a)
	case "names":
		return v.lookups.names(c, a)
	case "voters":
		return v.lookups.voters(c, a)
	case "mention":
		a.Words = view.Mentions(shown, c.Text, maxMentions)
	case "emoji":
		found := catalog.Find(c.Text)
		for _, e := range found[:min(len(found), maxEmoji)] {
			a.Words = append(a.Words, e.Text)
		}
	default:
		return v.owner.serveOwn(c, a)
	}
	return nil
}

// confirmRead records that the page has displayed the messages up to mark.
func (v *pageSession) confirmRead(mark reader.Mark) error {
	phone, isGuest := v.reader.(*reader.Phone)
	if !isGuest {
		return v.display.marks.Confirm(v.ctx, mark)
	}
	if err := v.node.MarkRead(v.ctx, mark.Room, cmp.Or(mark.UpTo, mark.Position)); err != nil {
		return err
	}
	phone.ShareMark(mark)
	if mark.Beyond == "" {
		return nil
	}
	return v.node.MarkSetRead(v.ctx, mark.Room, mark.Beyond)
}

// draftSender passes a page's messages to the node.
type draftSender struct {
	*pageUser
	node    Node
	session *present.Session
}

// sendDraft sends a draft to the node. file is the result of AddFile, or "".
func (s *draftSender) sendDraft(d *draft, file string) error {
	if err := s.checkHas(d.Room, d.After); err != nil {
		return missingTargetError{err}
	}
	if d.Own != "" && s.checkHas(d.Room, d.ReplyTo) != nil {
		d.ReplyTo = cmp.Or(s.node.PhoneMessage(s.ctx, d.Room, clientid.PagePrefix+d.Own), d.ReplyTo)
	}
	kind := chat.Kind(d.Kind)
	if d.Card != nil {
		d.Card.Language = string(s.lang)
	}
	if p := d.Preview; p != nil && rowview.LinkToPreview(d.Text, p.URL) == "" { // the text changed just before it was sent
		d.Preview = nil
	}
	_, err := s.node.Send(s.ctx, chat.Draft{
		Room:        d.Room,
		Kind:        kind,
		Text:        d.Text,
		ReplyTo:     d.ReplyTo,
		File:        file,
		Album:       d.Album,
		Card:        d.Card,
		Move:        d.Move,
		LinkPreview: d.Preview,
		ClientID:    clientid.PagePrefix + d.ClientID,
		Written:     time.UnixMilli(d.Written),
	})
	switch {
	case chat.CodeOf(err) == chat.CodeNotFound && s.checkHas(d.Room, d.ReplyTo) != nil:
		return missingTargetError{err}
	case err != nil:
	case kind == chat.KindMove:
		s.session.NoteMove()
	case d.Queued: // its author had not seen the messages that arrived meanwhile
	case !kind.Changes():
		s.session.NoteAnswer()
	}
	return err
}

// missingTargetError is the refusal of a draft that refers to a message which the node does not have.
type missingTargetError struct{ error }

func (e missingTargetError) Unwrap() error { return e.error }

// checkHas returns an error if id is not empty, and the node lacks the message with that ID.
func (s *draftSender) checkHas(room, id string) error {
	if id == "" {
		return nil
	}
	_, err := s.node.Page(s.ctx, chat.PageQuery{Room: room, Around: id, Limit: 1})
	if chat.CodeOf(err) != chat.CodeNotFound {
		return nil
	}
	return err
}

// updateViewport records which messages the page displays. It ignores the scroll state if the session has requested a
// jump since.
func (v *pageSession) updateViewport(shown *present.Snapshot, c *call) {
	if c.Room == shown.Room && c.Jump == shown.Jumps && !v.session.HasJumped(shown) {
		followed := ""
		if c.Following && !shown.Newer {
			followed = c.Room
		}
		wasFollowed := v.session.Follow(followed) // first, or the session would take everything up to the end as read
		v.session.SetInView(c.Room, view.InView(shown, c.Keys[:min(len(c.Keys), maxKeys)]))
		if wasFollowed != followed {
			v.session.LookAgain()
		}
	}
	v.session.SetSeen(c.Seen && c.Room == shown.Room)
}

func (v *pageSession) goTo(room, message string) error {
	r, err := v.node.Room(v.ctx, room)
	switch {
	case err != nil:
		return err
	case message == "":
		v.session.OpenRoom(r.ID, present.Place{})
		return nil
	}
	if _, err = v.reader.Page(v.ctx, chat.PageQuery{Room: r.ID, Around: message, Limit: 1}); err == nil {
		v.session.GoToMessage(r.ID, message)
	}
	return err
}

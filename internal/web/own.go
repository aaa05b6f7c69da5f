package web

import (
	"cmp"
	"context"
	"errors"
	"io"
	"time"

	"rsc.io/qr"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/action"
	"tertulia/internal/view/present"
	"tertulia/internal/view/roomtext"
	"tertulia/node/invite"
)

// ownerNode is what the owner's page needs of a node.
type ownerNode interface {
	chat.Node
	chat.Phones
	chat.LastingPhones
	chat.Mailboxes
	chat.Internet

	Backup(ctx context.Context, w io.Writer) error
}

// ownerCalls serves the calls with which the node's owner manages rooms, invitations and members.
type ownerCalls struct {
	*pageUser
	node    ownerNode
	session *present.Session
}

// serveOwn handles the calls that only the node's owner may make.
func (o *ownerCalls) serveOwn(c *call, a *answer) (err error) {
	unknown := &refusal{Code: chat.CodeForbidden, Text: o.lang.Tr(phrase.WebUnknown)}
	if !o.Mine {
		return unknown
	}
	var opened chat.Room
	switch c.Call {
	case "create":
		opened, err = o.node.CreateRoom(o.ctx, c.Text, chat.Lamport)
	case "join":
		opened, err = o.node.JoinRoom(o.ctx, c.Text)
	case "invite":
		err = o.invite(c, a)
	case "phones":
		err = o.openPhones(c, a)
	case "stop":
		return o.stopPhones(c.Room)
	case "leave":
		return o.leave(c.Room)
	case "admit":
		return o.admit(c)
	case "internet":
		return o.node.SetInternet(o.ctx, c.Yes)
	case "remove":
		return o.node.RemoveMember(o.ctx, c.Room, c.Key)
	default:
		return unknown
	}
	a.Room, a.QR = opened.ID, qrRows(a.Text)
	if a.Room != "" {
		o.session.OpenRoom(a.Room, present.Place{})
	}
	return err
}

// invite answers with a link to a room, and says from where it works, what it allows and when it expires.
func (o *ownerCalls) invite(c *call, a *answer) error {
	room, err := o.node.Room(o.ctx, c.Room)
	if err != nil {
		return err
	}
	a.Text, err = o.inviteLink(room.ID, c.Key)
	if err != nil {
		return err
	}
	reach := action.Set{Node: o.node, Lang: o.lang}.ReachOf(o.ctx, a.Text)
	a.Reach, a.AskInternet = reach.Text, reach.Ask
	link, err := invite.Parse(a.Text, time.Time{})
	a.Key, a.About = a.Text, roomtext.InviteAccess(o.lang, &room)+" "+o.lang.Expiry(link.Expires.In(o.zone), o.now())
	return err
}

// inviteLink returns a link to a room. If the page already shows a link, it returns the same invite with the current
// addresses, and never makes a new one.
func (o *ownerCalls) inviteLink(room, shown string) (string, error) {
	if shown == "" {
		return o.node.Invite(o.ctx, chat.InviteOptions{Room: room})
	}
	old, err := invite.Parse(shown, time.Time{})
	if err != nil {
		return "", err
	}
	invites, err := o.node.Invites(o.ctx, room)
	for _, i := range invites {
		if link, err := invite.Parse(i.Link, time.Time{}); err == nil && link.Secret == old.Secret {
			return i.Link, nil
		}
	}
	return "", cmp.Or(err, o.codeEnded())
}

// phoneAddress opens a room to phones and returns the address. If id is set, it only looks up that address,
// so a revoked code is not reopened.
func (o *ownerCalls) phoneAddress(room, id string) (chat.PhoneAddress, error) {
	if id == "" {
		return o.node.OpenPhones(o.ctx, chat.PhoneOptions{Room: room})
	}
	addresses, err := o.node.PhoneAddresses(o.ctx)
	for _, address := range addresses {
		if address.ID == id && address.RoomID == room {
			return address, nil
		}
	}
	return chat.PhoneAddress{}, cmp.Or(err, o.codeEnded())
}

func (o *ownerCalls) openPhones(c *call, a *answer) error {
	lang := o.lang
	room, err := o.node.Room(o.ctx, c.Room)
	if err != nil {
		return err
	}
	if c.Yes {
		if _, err := o.node.KeepPhones(o.ctx, room.ID); err != nil {
			return err
		}
	}
	address, err := o.phoneAddress(room.ID, c.Key)
	if err != nil {
		return err
	}
	if address.Full {
		return &refusal{Code: chat.CodeExpired, Text: lang.Tr(phrase.PhonesFull)}
	}
	a.Key, a.Text = address.ID, roomtext.PhoneURL(&address)
	if a.Text == "" {
		a.About = lang.Tr(phrase.NoNetwork) // not an error, because the page needs the key to ask again
		return nil
	}
	a.About = roomtext.PhoneAccess(lang, &room, &address)
	if len(address.People) > 0 {
		a.About += " " + lang.Tr(phrase.WebCodeCame, locale.Args{"Count": lang.Number(uint64(len(address.People)))})
	}
	a.About += " " + roomtext.PhoneExpiry(lang, &address, o.now())
	a.Expires = !address.Expires.IsZero()
	switch {
	case address.Anywhere == "":
		a.Words = []string{lang.Tr(phrase.PhonesFromHome)}
	case a.Text != address.Anywhere:
		a.Words = []string{lang.Tr(phrase.AnywhereLocal)}
	case address.AnywhereDown:
		a.Words = []string{lang.Tr(phrase.AnywhereDown)}
	}
	if roomtext.SuggestsSharing(&room, &address) {
		a.Sharing = lang.Tr(phrase.SharedPhonesSuggest)
	}
	return nil
}

// stopPhones revokes all addresses through which phones can join a room.
func (o *ownerCalls) stopPhones(room string) error {
	addresses, err := o.node.PhoneAddresses(o.ctx)
	for _, address := range addresses {
		if !address.Mine && !address.Projector && address.RoomID == room {
			err = errors.Join(err, o.node.RevokePhones(o.ctx, address.ID))
		}
	}
	return err
}

func (o *ownerCalls) leave(room string) error {
	return o.leaveBy(room, func(ctx context.Context) error { return o.node.LeaveRoom(ctx, room) })
}

// leaveBy hides a room while call leaves it, and returns the result of call.
func (o *ownerCalls) leaveBy(room string, call func(context.Context) error) error {
	left := make(chan error, 1)
	o.session.Leave(room, call, func(err error) { left <- err })
	select {
	case err := <-left:
		return err
	case <-o.ctx.Done():
		return nil
	}
}

func (o *ownerCalls) admit(c *call) error {
	switch {
	case c.Key == "" && c.Yes:
		return o.node.AnswerRequest(o.ctx, c.Room, true)
	case c.Key == "":
		return o.leaveBy(c.Room, func(ctx context.Context) error { return o.node.AnswerRequest(ctx, c.Room, false) })
	case c.Yes:
		return o.node.AcceptNewcomer(o.ctx, c.Room, c.Key)
	}
	return o.node.RefuseNewcomer(o.ctx, c.Room, c.Key)
}

// qrRows encodes text as a QR code, one string of '0' and '1' per row. It returns nil if text is empty or
// too long.
func qrRows(text string) (lines []string) {
	code, err := qr.Encode(text, qr.L)
	if err != nil || text == "" {
		return nil
	}
	for y := range code.Size {
		line := make([]byte, code.Size)
		for x := range line {
			line[x] = '0'
			if code.Black(x, y) {
				line[x] = '1'
			}
		}
		lines = append(lines, string(line))
	}
	return lines
}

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
	"tertulia/internal/view/present"
	"tertulia/node/invite"
)

// ownerNode is what the owner's page needs of a node.
type ownerNode interface {
	chat.Node
	chat.Phones
	chat.LastingPhones
	chat.Mailboxes

	Backup(ctx context.Context, w io.Writer) error
}

// serveOwn handles the calls that only the node's owner may make.
func (v *pageSession) serveOwn(c *call, a *answer) (err error) {
	unknown := &refusal{Code: chat.CodeForbidden, Text: v.screen.Lang.Tr(phrase.WebUnknown)}
	if !v.Mine {
		return unknown
	}
	var opened chat.Room
	switch c.Call {
	case "create":
		opened, err = v.node.CreateRoom(v.ctx, c.Text, chat.Lamport)
	case "join":
		opened, err = v.node.JoinRoom(v.ctx, c.Text)
	case "invite":
		err = v.invite(c, a)
	case "phones":
		err = v.openPhones(c, a)
	case "stop":
		return v.stopPhones(c.Room)
	case "leave":
		return v.leave(c.Room)
	case "admit":
		return v.admit(c)
	case "remove":
		return v.node.RemoveMember(v.ctx, c.Room, c.Key)
	default:
		return unknown
	}
	if a.Room, a.QR = opened.ID, qrRows(a.Text); a.Room != "" {
		v.session.OpenRoom(a.Room, present.Place{})
	}
	return err
}

// invite answers with a link to a room, and says what the link allows and when it expires.
func (v *pageSession) invite(c *call, a *answer) error {
	room, err := v.node.Room(v.ctx, c.Room)
	if err != nil {
		return err
	}
	if a.Text, err = v.inviteLink(room.ID, c.Key); err != nil {
		return err
	}
	link, err := invite.Parse(a.Text, time.Time{})
	a.Key, a.About = a.Text, present.InviteAccess(v.screen.Lang, &room)+" "+v.screen.Lang.Expiry(link.Expires.In(v.zone), v.screen.Now())
	return err
}

// inviteLink returns a link to a room. If the page already shows a link, it returns the same invite with the current
// addresses, and never makes a new one.
func (v *pageSession) inviteLink(room, shown string) (string, error) {
	if shown == "" {
		return v.node.Invite(v.ctx, chat.InviteOptions{Room: room})
	}
	old, err := invite.Parse(shown, time.Time{})
	if err != nil {
		return "", err
	}
	invites, err := v.node.Invites(v.ctx, room)
	for _, i := range invites {
		if link, err := invite.Parse(i.Link, time.Time{}); err == nil && link.Secret == old.Secret {
			return i.Link, nil
		}
	}
	return "", cmp.Or(err, v.codeEnded())
}

// phoneAddress opens a room to phones and returns the address. If id is set, it only looks up that address,
// so a revoked code is not reopened.
func (v *pageSession) phoneAddress(room, id string) (chat.PhoneAddress, error) {
	if id == "" {
		return v.node.OpenPhones(v.ctx, chat.PhoneOptions{Room: room})
	}
	addresses, err := v.node.PhoneAddresses(v.ctx)
	for _, address := range addresses {
		if address.ID == id && address.RoomID == room {
			return address, nil
		}
	}
	return chat.PhoneAddress{}, cmp.Or(err, v.codeEnded())
}

func (v *pageSession) codeEnded() error {
	return &refusal{Code: chat.CodeExpired, Text: v.screen.Lang.Tr(phrase.PhonesEnded)}
}

func (v *pageSession) openPhones(c *call, a *answer) error {
	lang := v.screen.Lang
	room, err := v.node.Room(v.ctx, c.Room)
	if err != nil {
		return err
	}
	if c.Yes {
		if _, err := v.node.KeepPhones(v.ctx, room.ID); err != nil {
			return err
		}
	}
	address, err := v.phoneAddress(room.ID, c.Key)
	if err != nil {
		return err
	}
	if address.Full {
		return &refusal{Code: chat.CodeExpired, Text: lang.Tr(phrase.PhonesFull)}
	}
	if a.Key, a.Text = address.ID, cmp.Or(address.Anywhere, address.URL); a.Text == "" {
		a.About = lang.Tr(phrase.NoNetwork) // not an error, because the page needs the key to ask again
		return nil
	}
	a.About = present.PhoneAccess(lang, &room, &address)
	if len(address.People) > 0 {
		a.About += " " + lang.Tr(phrase.WebCodeCame, locale.Args{"Count": lang.Number(uint64(len(address.People)))})
	}
	a.About += " " + present.PhoneExpiry(lang, &address, v.screen.Now())
	if a.Expires = !address.Expires.IsZero(); address.Anywhere == "" {
		a.Words = []string{lang.Tr(phrase.PhonesFromHome)}
	}
	return nil
}

// stopPhones revokes all addresses through which phones can join a room.
func (v *pageSession) stopPhones(room string) error {
	addresses, err := v.node.PhoneAddresses(v.ctx)
	for _, address := range addresses {
		if !address.Mine && !address.Projector && address.RoomID == room {
			err = errors.Join(err, v.node.RevokePhones(v.ctx, address.ID))
		}
	}
	return err
}

func (v *pageSession) leave(room string) error {
	left := make(chan error, 1)
	v.session.Leave(room, func(err error) { left <- err })
	select {
	case err := <-left:
		return err
	case <-v.ctx.Done():
		return nil
	}
}

func (v *pageSession) admit(c *call) error {
	switch {
	case c.Key == "":
		return v.node.AnswerRequest(v.ctx, c.Room, c.Yes)
	case c.Yes:
		return v.node.AcceptNewcomer(v.ctx, c.Room, c.Key)
	}
	return v.node.RefuseNewcomer(v.ctx, c.Room, c.Key)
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
			if line[x] = '0'; code.Black(x, y) {
				line[x] = '1'
			}
		}
		lines = append(lines, string(line))
	}
	return lines
}

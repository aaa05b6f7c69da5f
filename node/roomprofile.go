package node

import (
	"bytes"
	"context"
	"encoding/base64"
	"strings"
	"unicode/utf8"

	"github.com/google/uuid"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/node/internal/host"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

var _ chat.RoomProfiles = (*Node)(nil)

// SetRoomDescription implements chat.RoomProfiles.
func (n *Node) SetRoomDescription(ctx context.Context, room, text string) error {
	text = strings.TrimSpace(text)
	if !utf8.ValidString(text) || utf8.RuneCountInString(text) > chat.MaxDescriptionRunes {
		return chat.Errorf(chat.CodeInvalid, "A description must be UTF-8 text of at most %d characters.",
			chat.MaxDescriptionRunes)
	}
	return n.setRoomProfile(ctx, room, chat.RoomDescription, text, func(p *roomview.Profile) bool {
		return p.Description == text
	})
}

// SetRoomPicture implements chat.RoomProfiles.
func (n *Node) SetRoomPicture(ctx context.Context, room string, jpeg []byte) error {
	jpeg, err := cleanPortrait(jpeg)
	if err != nil {
		return err
	}
	encoded := base64.StdEncoding.EncodeToString(jpeg)
	return n.setRoomProfile(ctx, room, chat.RoomPicture, encoded, func(p *roomview.Profile) bool {
		return bytes.Equal(p.Picture, jpeg)
	})
}

// setRoomProfile writes the line that sets a field of a room's profile, unless unchanged reports that the profile has that value.
func (n *Node) setRoomProfile(
	ctx context.Context,
	ref, field, text string,
	unchanged func(*roomview.Profile) bool,
) error {
	if !host.IsOwner(ctx) {
		return host.ErrPhone
	}
	r, err := n.rooms.FindOpen(ctx, ref)
	if err != nil {
		return err
	}
	v := r.View()
	err = v.RequireAdmin("change its picture or description")
	if err != nil || unchanged(&v.Profile) && !n.mayLackOwnChanges(r) {
		return err
	}
	name, err := n.people.Person(ctx, "")
	if err != nil {
		return err
	}
	key, err := n.people.ClientKey(ctx, name)
	if err != nil {
		return err
	}
	id := clientid.RoomProfile.ID(field + "/" + uuid.NewString()[:18])
	entry := r.StampedEntry(key, ordering.LinePortrait, id, ordering.Payload{Name: name, Text: text})
	return r.WriteAndWait(ctx, entry)
}

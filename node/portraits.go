package node

import (
	"bytes"
	"context"

	"tertulia/chat"
	"tertulia/chat/picture"
	"tertulia/node/internal/people"
)

// SetPortrait sets a local user's profile picture, or removes it if jpeg is empty. Use picture.Portrait to
// prepare the image.
func (n *Node) SetPortrait(ctx context.Context, username string, jpeg []byte) error {
	jpeg, err := cleanPortrait(jpeg)
	if err != nil {
		return err
	}
	name, err := n.people.Person(ctx, username)
	if err != nil {
		return err
	}
	key, err := n.people.ClientKey(ctx, name)
	if err != nil {
		return err
	}
	p, err := n.host.Store.Portrait(ctx, people.PersonKey(key))
	if err != nil || bytes.Equal(p.Picture, jpeg) {
		return err
	}
	p.Picture, p.Version = jpeg, max(n.host.Now().UnixMilli(), p.Version+1) // the clock of another device may be ahead
	if err := n.host.Store.KeepPortrait(ctx, p); err != nil {
		return err
	}
	n.host.Notify(chat.Changes{Node: true})
	for _, r := range n.rooms.All() {
		if r.Running() {
			if err := r.AnnouncePortraits(ctx); err != nil {
				return err
			}
		}
	}
	return nil
}

// cleanPortrait returns a profile picture without metadata.
func cleanPortrait(jpeg []byte) ([]byte, error) {
	if len(jpeg) == 0 {
		return nil, nil
	}
	if picture.IsPortrait(jpeg) {
		if clean, err := picture.Portrait(bytes.NewReader(jpeg)); err == nil {
			return clean, nil
		}
	}
	return nil, chat.Errorf(chat.CodeInvalid,
		"A profile picture must be a square JPEG of at most %d pixels per side and %d bytes.",
		chat.MaxPortraitSide, chat.MaxPortraitBytes).
		WithHint("To convert a picture automatically: tertulia picture set FILE")
}

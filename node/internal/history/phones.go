package history

import (
	"context"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/people"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// isMine reports whether a person is one of the caller's. The people of this node are not those of a phone.
func (h *History) isMine(ctx context.Context, person ordering.PersonKey) bool {
	if g := host.PhoneOf(ctx); g != nil {
		return g.Key != nil && people.PersonKey(g.Key) == person
	}
	_, mine := h.people.KeyOf(person)
	return mine
}

// forPhones makes a room what phones see: without what is the host's own, and with the host among the others.
func forPhones(v *roomview.View, c *chat.Room) {
	c.Admin, c.LoneAdmin, c.Newcomers, c.Refused, c.Settings = false, false, nil, nil, chat.RoomSettings{}
	c.Readers, c.Typing = v.PhoneReaders, v.PhoneTyping
}

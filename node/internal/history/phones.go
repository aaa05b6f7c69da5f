package history

import (
	"context"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/people"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// isMine reports whether person is the caller. For a phone, only its own key matches. For other callers, any
// user of this node matches.
func (h *History) isMine(ctx context.Context, person ordering.PersonKey) bool {
	if g := host.PhoneOf(ctx); g != nil {
		return g.Key != nil && people.PersonKey(g.Key) == person
	}
	_, mine := h.people.KeyOf(person)
	return mine
}

// forPhones adapts a room for phone users. It omits the host's private state, such as unread counts, and
// lists the host among the other people.
func (h *History) forPhones(
	ctx context.Context,
	r *replica.Room,
	v *roomview.View,
	c chat.Room,
) (_ chat.Room, err error) {
	c.Admin, c.LoneAdmin, c.OnlyCopy, c.KeptHere = false, false, false, false
	c.Newcomers, c.Refused = nil, nil
	c.Settings = chat.RoomSettings{}
	c.VisibleHere = false
	c.Readers, c.Typing = v.PhoneReaders, v.PhoneTyping
	c.ReadElsewhere = chat.Reader{}
	c.Total, err = h.host.Store.Total(ctx, r.ID)
	if err == nil {
		c.Last, err = h.lastOf(ctx, r)
	}
	if err == nil {
		err = h.addEarlier(ctx, r, &c, false)
	}
	return c, err
}

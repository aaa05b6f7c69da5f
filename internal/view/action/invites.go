package action

import (
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/roomtext"
)

// invites opens the [Set.InviteList] of r.
func (s Set) invites(r *chat.Room) Action {
	if !roomtext.MayInvite(r) {
		return Action{}
	}
	room := r.ID
	return Action{
		ID:    "invites",
		Label: s.Lang.Tr(phrase.Invites),
		Icon:  IconLink,
		Load: func(ctx context.Context) (*Dialog, error) {
			all, err := s.Node.Invites(ctx, room)
			return s.InviteList(room, all), err
		},
	}
}

// InviteList lists the given invites of a room, newest first. An item has the ID of its invite. If the reader can revoke the
// invite, the item has a dialog that does so.
func (s Set) InviteList(room string, all []chat.Invite) *Dialog {
	d := &Dialog{Title: s.Lang.Tr(phrase.Invites), Live: true}
	if len(all) == 0 {
		d.Text = s.Lang.Tr(phrase.InvitesNone)
	}
	for _, i := range slices.Backward(all) {
		a := Action{
			ID:    i.ID,
			Label: markup.VisibleLine(i.By),
			Below: roomtext.InviteLimits(s.Lang, &i, s.Now()),
			Icon:  IconLink,
		}
		if i.Revocable {
			revoke := func(ctx context.Context) error { return s.Node.RevokeInvite(ctx, room, i.ID) }
			a.Dialog = s.confirm(s.Lang.Tr(phrase.InviteLink), s.Lang.Tr(phrase.InviteRevokeSure), phrase.Revoke, revoke)
		}
		d.Items = append(d.Items, a)
	}
	return d
}

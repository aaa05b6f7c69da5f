package action

import (
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/roomtext"
)

// invites lists the valid invites of r, newest first. The dialog of an invite revokes it.
func (s Set) invites(r *chat.Room) Action {
	if !roomtext.MayInvite(r) {
		return Action{}
	}
	room, title := r.ID, s.Lang.Tr(phrase.Invites)
	return Action{
		ID:    "invites",
		Label: title,
		Icon:  IconLink,
		Load: func(ctx context.Context) (*Dialog, error) {
			all, err := s.Node.Invites(ctx, room)
			d := &Dialog{Title: title, Live: true}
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
					a.Dialog = s.confirm(s.Lang.Tr(phrase.InviteLink), s.Lang.Tr(phrase.InviteRevokeSure), phrase.Revoke,
						func(ctx context.Context) error { return s.Node.RevokeInvite(ctx, room, i.ID) })
				}
				d.Items = append(d.Items, a)
			}
			return d, err
		},
	}
}

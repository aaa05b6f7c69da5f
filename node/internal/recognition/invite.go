package recognition

import (
	"context"
	"slices"

	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// ServeInvite answers a call by which the holder of a link looks for members. The reply is empty unless the peer has an invite
// to one of this node's groups.
func (rc Recognizer) ServeInvite(ctx context.Context, peer ordering.DeviceKey, req wire.MailRequest) wire.MailReply {
	groups := slices.DeleteFunc(slices.Clone(rc.Rooms.All()), func(r *replica.Room) bool {
		v := r.View()
		return !v.Inside() || v.Private() || v.Keeps(peer)
	})
	for _, r := range groups[max(len(groups)-maxGroups, 0):] { // the newest
		if proof := r.AnswerInviteCall(ctx, peer, req.Data); proof != nil {
			return wire.MailReply{Data: proof}
		}
	}
	return wire.MailReply{}
}

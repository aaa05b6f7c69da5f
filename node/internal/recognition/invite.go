package recognition

import (
	"context"

	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// ServeInvite answers a call by which the holder of a link looks for members. The reply is empty unless the peer has an invite
// to one of this node's groups.
func (rc Recognizer) ServeInvite(ctx context.Context, peer ordering.DeviceKey, req wire.MailRequest) wire.MailReply {
	for _, r := range rc.candidates(peer) {
		if r.View().Private() {
			continue
		}
		if proof := r.AnswerInviteCall(ctx, peer, req.Data); proof != nil {
			return wire.MailReply{Data: proof}
		}
	}
	return wire.MailReply{}
}

package node

import (
	"context"
	"crypto/ed25519"
	"errors"

	"tertulia/chat"
	"tertulia/node/internal/following"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/replica"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// AdmitJoin handles a join request from d, which is the newcomer itself or a member or mailbox that forwards
// the request. The request must be signed with the invite's key, and the signature covers the newcomer and
// the device that it first asked.
func (n handler) AdmitJoin(ctx context.Context, d ordering.DeviceKey, req wire.JoinRequest) wire.JoinReply {
	r := n.rooms.Room(req.Room)
	name, err := naming.Clean("The node id", req.Name)
	if r != nil && r.View().Merged() && n.people.Linked.Has(d) {
		return wire.JoinReply{Refused: wire.RefusedMerged}
	}
	if r == nil || !n.answersJoins(ctx, r, req.Origin.Device) {
		return wire.JoinReply{Refused: wire.RefusedNotMember}
	}
	if !req.Declined && !r.View().Private() && n.rooms.IsUnlinkedFromMember(r.View(), req.Origin.Device) {
		return wire.JoinReply{Refused: wire.RefusedUnlinked}
	}
	if refusal := n.refusalAfterContinuing(r, req); refusal != "" {
		return wire.JoinReply{Refused: refusal}
	}
	if v := r.View(); v.RefusesToAdmit(req.Origin.Device) || v.HasLeftBehind(req.Origin.Device) {
		return wire.JoinReply{Refused: wire.RefusedNotMember}
	}
	if req.Declined {
		if r.View().IsAdmin(d) {
			n.desk.Decline(ctx, req)
			if err := r.RecordRefusal(ctx, req.Origin.Device, d); err != nil {
				r.Log.Warn("could not record the refusal of a newcomer", "err", err)
			}
		}
		return wire.JoinReply{Refused: wire.RefusedDeclined}
	}
	if req.Look && !r.View().Member[req.Origin.Device] {
		if req.Withdrawn && d == req.Origin.Device {
			if err := errors.Join(r.RecordWithdrawal(ctx, req), n.desk.Withdraw(ctx, req)); err != nil {
				return wire.JoinReply{Refused: wire.RefusedNotMember} // the newcomer tries again
			}
		}
		return wire.JoinReply{Refused: wire.RefusedDeclined}
	}
	asked := n.host.Device
	passedOn := d != req.Origin.Device
	if passedOn {
		asked = d
	}
	passedOnByStranger := passedOn && !r.View().Keeps(d)
	if err != nil || passedOnByStranger {
		return wire.JoinReply{Refused: wire.RefusedUnknownInvite}
	}
	if !ed25519.Verify(req.Invite[:], replica.JoinProof(req, asked), req.Proof[:]) {
		return wire.JoinReply{Refused: wire.RefusedUnknownInvite}
	}
	shown := req.Invite // may be a nearby offer, which is replaced below
	if !passedOn {
		req, err = n.redeemOffer(ctx, r, req)
		if err != nil {
			return wire.JoinReply{Refused: wire.RefusedNotMember}
		}
	}
	joiner := replica.JoinerOf(req, name, asked)
	joiner.Offer = shown
	reply := r.AskToAdmit(ctx, joiner)
	switch {
	// The forwarding member answers the newcomer itself once it has the Admit entry.
	case passedOn && reply.Refused == "":
		return wire.JoinReply{Refused: wire.RefusedNeedsCreator}
	case reply.Refused == "":
		n.offers.Spend(shown)
	case n.host.Mailbox && !passedOn:
		return n.desk.Keep(ctx, r, req, reply)
	case reply.Refused == wire.RefusedNeedsCreator && !passedOn:
		if reply.Kept { // the newcomer may be admitted while it is off, and the members then need its addresses
			n.PeerAddrs(d)
		}
		if refused := r.ForwardJoin(ctx, req); refused != wire.RefusedNeedsCreator {
			return wire.JoinReply{Refused: refused}
		}
		reply.Admins, reply.Away = r.View().Approvers()
	}
	return reply
}

// refusalAfterContinuing returns why a request to join a continued room or a successor is refused, or "". The invites of a continued
// room have ended, and the link of a successor does not work for a member who has been removed.
func (n handler) refusalAfterContinuing(r *replica.Room, req wire.JoinRequest) string {
	v, d := r.View(), req.Origin.Device
	if v.IsContinued() && !v.Member[d] && !n.people.Linked.Has(d) && !req.Look && !req.Declined {
		return wire.RefusedRevoked
	}
	old := n.rooms.Predecessor(r.ID)
	if old == nil || req.Invite != (invite.Link{Secret: successorSecret(old.ID, r.ID)}).PublicKey() {
		return ""
	}
	if _, isRemoved := v.RemovedAtMS[d]; isRemoved || v.Member[d] && v.RefusesToAdmit(d) {
		return wire.RefusedRemoved
	}
	if !v.Member[d] && !v.Former(d) && v.NeedsAdminToAdmit() { // a linked device, for which the link is all that its owner has
		return wire.RefusedRevoked
	}
	return ""
}

// answersJoins reports whether this node has joined r, as a member or as a mailbox. If a finder has removed this node, it still
// welcomes a device d that is a member already, because d may need the room in order to follow to its successor.
func (n handler) answersJoins(ctx context.Context, r *replica.Room, d ordering.DeviceKey) bool {
	v := r.View()
	if v.Meta.State != string(chat.Joined) {
		return false
	}
	if !v.Member[d] && n.devices.Removed() { // the unlinking has yet to reach this room
		return false
	}
	return v.Self || n.host.Mailbox || v.Member[d] && following.IsCutOff(ctx, n.rooms, r, n.host.Device)
}

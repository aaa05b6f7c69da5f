package weeks

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"tertulia/chat"
)

// This file has the actions of rooms whose newcomers need an administrator's approval. Stories with such a
// room have no phone users in it and no linked devices, which would need approval too.

// requestInviteLife is shorter than most pauses, so that most approvals come after the invite has expired.
const requestInviteLife = time.Hour

// joinRequest is a device's use of an invite that awaits approval.
type joinRequest struct {
	host      *device
	isRevoked bool // a removal has revoked the invite
}

// names reports whether the request's invite has the address of a device.
func (r *joinRequest) names(d *device) bool { return r != nil && d == r.host }

// hasLostInviter reports whether a device was approved, and the member that had invited it has left.
func (r *room) hasLostInviter(d *device) bool {
	request := r.requests[d]
	return request != nil && r.members[d.person] && !r.members[request.host.person]
}

// requireApproval gives a new room the rule that newcomers need approval.
func (w *world) requireApproval(s step) bool {
	in := w.adminIn(s)
	if in == nil || in.model.needsApproval || len(in.members) > 1 {
		return false
	}
	w.must(in.device.node.SetRule(w.ctx, in.ID, chat.RuleAsk, true))
	in.model.needsApproval = true
	return true
}

// request invites somebody to a room with that rule, and waits until the newcomer is told to wait for approval.
func (w *world) request(s step) bool {
	host, guest := w.screenOf(s, s.args[0]), w.running(s.args[1])
	if !host.isMember() || !host.device.reaches(guest) || !host.model.needsApproval {
		return false
	}
	r := host.model
	if _, wasMember := r.members[guest.person]; wasMember || guest.screens[r] != nil {
		return false
	}
	link, err := host.device.node.Invite(w.ctx, chat.InviteOptions{Room: r.id, Expires: requestInviteLife})
	w.must(err)
	_, err = guest.node.JoinRoom(w.ctx, link)
	w.must(err)
	request := &joinRequest{host: host.device}
	r.requests[guest] = request
	w.await("a newcomer is told to wait for approval", func() error {
		if in := guest.screens[r]; in == nil || in.Waiting.Reason != chat.WaitApproval {
			return fmt.Errorf("%s does not wait in %s", guest.name, r.name)
		}
		return nil
	})
	r.addDeed(host.device, "the request of "+guest.name, func(s *screen) error {
		_, isAnswered := r.members[guest.person]
		isOpen := !isAnswered && !request.isRevoked && !r.everDeparted(host.device.person)
		if s.Admin && isOpen && !s.showsRequestOf(guest) {
			return errors.New("the administrator is not asked")
		}
		return nil
	})
	return true
}

func (s *screen) showsRequestOf(d *device) bool {
	return slices.ContainsFunc(s.Newcomers, func(n chat.Newcomer) bool { return n.PeerID == d.peerID })
}

// approve lets in all newcomers that an administrator sees.
func (w *world) approve(s step) bool {
	in := w.adminIn(s)
	if in == nil {
		return false
	}
	r := in.model
	guests := filter(w.devices, func(d *device) bool {
		_, wasMember := r.members[d.person]
		return !wasMember && in.showsRequestOf(d)
	})
	for _, guest := range guests {
		r.members[guest.person] = true
		r.recordNewcomer(guest, in.device)
		w.must(in.device.node.AcceptNewcomer(w.ctx, r.id, guest.peerID))
		r.recordMembership("approving "+guest.name, in.device, guest.person, []*device{guest})
	}
	return len(guests) > 0
}

package replica

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"slices"
	"time"

	"tertulia/election"
	"tertulia/node/internal/naming"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/p2p/wire"
)

// This file admits newcomers. A newcomer with an invite asks a member, which writes an Admit entry. If only
// administrators may admit, the member records the request, and forwards it to the connected administrators. The
// newcomer retries until the entry exists.

const forwardJoinTimeout = 5 * time.Second // timeout for a request forwarded to administrators

// JoinProof returns the bytes that a newcomer signs with the invite's key. asked is the member that receives
// the request.
func JoinProof(req wire.JoinRequest, asked ordering.DeviceKey) []byte {
	e := ordering.Encoder{B: []byte("tertulia join v1\x00")}
	e.Raw(req.Room[:])
	e.Raw(asked[:])
	e.Origin(req.Origin)
	e.U64(uint64(req.TimeMS))
	e.Str(req.Name)
	return e.B
}

// ForwardJoin forwards a join request to the connected administrators and returns the reason why the newcomer is
// not admitted yet.
func (r *Room) ForwardJoin(ctx context.Context, req wire.JoinRequest) (refused string) {
	reply, err := r.requests.sendToAdmins(ctx, req)
	switch {
	case err != nil:
		r.Log.Debug("no administrator knows of the newcomer", "err", err)
		return wire.RefusedNeedsCreator
	// The administrator may not have received the invite yet.
	case reply.Refused == wire.RefusedNotMember || reply.Refused == wire.RefusedUnknownInvite:
		return wire.RefusedNeedsCreator
	}
	return reply.Refused
}

// sendToAdmins sends req to the connected administrators, and also to the connected mailboxes if req reports a
// refusal.
func (q *requests) sendToAdmins(ctx context.Context, req wire.JoinRequest) (wire.JoinReply, error) {
	v := q.View()
	admins := slices.DeleteFunc(slices.Clone(v.Connected), func(d ordering.DeviceKey) bool {
		return !v.IsAdmin(d) && (!req.Declined || !v.IsMailbox(d))
	})
	var rtt time.Duration
	for _, d := range admins {
		rtt = max(rtt, q.Host.Net.TimeoutRTT(d))
	}
	ctx, cancel := context.WithTimeout(ctx, forwardJoinTimeout+election.ReplyLag(rtt))
	defer cancel()
	reply, _, err := q.Host.Net.Join(ctx, nil, admins, func(ordering.DeviceKey) wire.JoinRequest { return req })
	return reply, err
}

// Joiner is a device that asks to be admitted.
type Joiner struct {
	Device ordering.DeviceKey
	Invite ordering.InviteKey
	Offer  ordering.InviteKey // the key that the device holds; it differs from Invite if a nearby offer was redeemed
	Asked  ordering.DeviceKey // the member or mailbox to which the device has sent the request
	Node   string             // the device's node id
	person string             // name of the device's user, or ""
	waits  bool               // see wire.JoinRequest.Waits

	withdraws bool          // see wire.JoinRequest.Withdrawn
	ended     ordering.Hash // see wire.JoinRequest.Ended
	isCopy    bool          // see wire.JoinRequest.Copy

	// The signed parts of the request, which let any member verify it.
	instance   ordering.Instance
	signedName string
	signedMS   int64
	proof      [ed25519.SignatureSize]byte
}

// JoinerOf returns the Joiner for a join request that was first sent to asked. node is the requester's node id, which
// the caller has validated.
func JoinerOf(req wire.JoinRequest, node string, asked ordering.DeviceKey) Joiner {
	return Joiner{
		Device:     req.Origin.Device,
		Invite:     req.Invite,
		Offer:      req.Invite,
		Asked:      asked,
		Node:       node,
		person:     naming.Shown(req.Person, ""),
		waits:      req.Waits,
		withdraws:  req.Withdrawn,
		ended:      req.Ended,
		isCopy:     req.Copy,
		instance:   req.Origin.Instance,
		signedName: req.Name,
		signedMS:   req.TimeMS,
		proof:      req.Proof,
	}
}

// GraceOf returns how long a request outlives its invite, given its flag wire.JoinRequest.Waits. A newcomer that runs an
// earlier version stops asking when the invite expires, so admitting it later would add a member that never arrives.
func GraceOf(waits bool) time.Duration {
	if waits {
		return RequestGrace
	}
	return 0
}

func (c Joiner) name() string { return cmp.Or(c.person, c.Node) }

// AskToAdmit tries to admit a newcomer. If that fails, the reply has the reason.
func (r *Room) AskToAdmit(ctx context.Context, c Joiner) wire.JoinReply {
	answer := make(chan wire.JoinReply, 1)
	if err := r.calls.post(ctx, func() { r.admit(c, answer) }); err == nil {
		if reply, err := await(ctx, r.calls, answer); err == nil {
			return reply
		}
	}
	return wire.JoinReply{Refused: wire.RefusedNotMember}
}

// admit decides on a join request and sends the reply to answer. It writes an Admit entry if the invite is
// valid, the device is not yet a member, and the room needs no administrator's approval.
func (r *Room) admit(c Joiner, answer chan<- wire.JoinReply) {
	r.views.withdrawals.note(c)
	g := r.core.Graph()
	grantsToJoiner := func(grant KeyGrant) bool { return slices.Contains(grant.To, c.Device) }
	isMember := isAdmitted(g, c.Device)
	switch {
	case r.broken:
		answer <- wire.JoinReply{Refused: wire.RefusedNotMember}
	case isMember && r.Host.Mailbox && !slices.ContainsFunc(r.keys.Grants, grantsToJoiner):
		// This mailbox has no key grant for the device yet (M2).
		answer <- wire.JoinReply{Refused: wire.RefusedNeedsCreator}
	case isMember && c.ended == g.NewestAdmission(c.Device).Hash:
		r.admitAgain(c, answer)
	case isMember:
		answer <- r.welcome()
	case r.Directs.Expects(r, c.Device) && g.CheckInvite(c.Invite, r.self.Device, c.Device, 0) == dag.UnknownInvite:
		r.outbox.Enqueue(PlainEntry(ordering.KindInvite, ordering.Invite{Key: c.Invite, Uses: 1}.Encode(), nil))
		r.writeAdmit(c, answer)
	default:
		r.admitByInvite(c, answer)
	}
}

// admitByInvite is the part of admit for a device that needs an invite (docs/protocol/members.md#requests).
func (r *Room) admitByInvite(c Joiner, answer chan<- wire.JoinReply) {
	g, now := r.core.Graph(), r.Host.Now()
	recorded := r.requests.find(c)
	if recorded != nil {
		c.Invite = recorded.Invite // the nearby offer that led to this invite may have ended
	}
	problemAt := func(t time.Time) dag.InviteProblem {
		return g.CheckInvite(c.Invite, r.self.Device, c.Device, t.UnixMilli())
	}
	problem := problemAt(now.Add(-GraceOf(c.waits)))
	isLate := problemAt(now) == dag.Expired
	cameInTime := recorded.isOpen() || c.Asked != r.self.Device // a device forwards only requests that came in time

	// Only the word of another device shows that a late request came in time. That suffices if the other device could
	// have admitted the newcomer itself.
	isTrusted := recorded != nil && !r.requests.needsAdmin(recorded)
	_, isRemoved := g.Removal(c.Device)
	isMadeHere := func(i dag.Invite) bool { return i.Key == c.Invite && i.By == r.self.Device }
	// The Admit of a copy also lets in the original, which may be stolen.
	isDoubtfulReturn := isRemoved && (c.isCopy || !slices.ContainsFunc(g.Invites(), isMadeHere))
	isDoubtfullyLate := isLate && !isTrusted
	needsApproval := g.HasRule(ordering.Ask) || isDoubtfullyLate || isDoubtfulReturn
	_, adminsAreAway := r.View().Approvers()
	switch {
	case recorded != nil && recorded.isRefused():
		if recorded.refusedBy == r.self.Device {
			r.requests.sendRefusal(c) // another administrator may have come online since
		}
		answer <- wire.JoinReply{Refused: wire.RefusedDeclined}
	case problem != "" && problem != dag.NeedsCreator:
		answer <- wire.JoinReply{Refused: string(problem)}
	case g.PredatesLapse(c.Invite):
		answer <- wire.JoinReply{Refused: wire.RefusedRevoked}
	case isLate && !cameInTime:
		answer <- wire.JoinReply{Refused: wire.RefusedExpired}
	case r.Host.Mailbox: // a mailbox cannot write entries (M1)
		answer <- wire.JoinReply{Refused: wire.RefusedNeedsCreator}
	case needsApproval, problem == dag.NeedsCreator && adminsAreAway:
		r.requests.record(c, recorded, isLate, answer)
	case problem == dag.NeedsCreator:
		answer <- wire.JoinReply{Refused: wire.RefusedNeedsCreator}
	default:
		r.writeAdmit(c, answer)
	}
}

// writeAdmit writes the Admit entry and sends the reply once the entry is durable.
func (r *Room) writeAdmit(c Joiner, answer chan<- wire.JoinReply) {
	r.reportName(c)
	a := ordering.Admit{Device: c.Device, Invite: c.Invite, Name: c.Node}
	r.outbox.Enqueue(PlainEntry(ordering.KindAdmit, a.Encode(), func(_ ordering.Ref, _ bool, err error) {
		if err != nil {
			answer <- wire.JoinReply{Refused: wire.RefusedNotMember}
			return
		}
		if len(r.core.Graph().Mailboxes()) > 0 {
			r.keys.RekeyAt = r.Host.Now() // grant keys now, as this node may soon go offline (M2)
		}
		r.views.publish() // publish first, or the newcomer's next request is refused
		answer <- r.welcome()
	}))
}

// welcome returns the reply for an admitted member: the room's genesis, current heads and keys.
func (r *Room) welcome() wire.JoinReply {
	genesis, ok := r.genesis()
	if !ok {
		return wire.JoinReply{Refused: wire.RefusedNotMember}
	}
	return wire.JoinReply{Heads: r.core.Graph().Have().Clone(), Genesis: genesis, Keys: r.keys.Newest()}
}

package replica

import (
	"cmp"
	"context"
	"slices"
	"time"

	"tertulia/node/internal/naming"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/p2p/wire"
)

// How newcomers come in. One that has an invite asks a member, which writes an Admit entry. Where
// only administrators may do that, the member passes the question on to those that it is connected
// with. The newcomer asks again until the entry is there.

const passOnWait = 5 * time.Second // for the administrators to answer

// JoinProof is what the holder of an invite signs. asked is the member that the newcomer talks to.
func JoinProof(req wire.JoinRequest, asked ordering.DeviceKey) []byte {
	e := ordering.Encoder{B: []byte("tertulia join v1\x00")}
	e.Raw(req.Room[:])
	e.Raw(asked[:])
	e.Origin(req.Origin)
	e.U64(uint64(req.TimeMS))
	e.Str(req.Name)
	return e.B
}

// PassOn tells the connected administrators of a newcomer, and returns why it does not come in yet.
func (r *Room) PassOn(ctx context.Context, req wire.JoinRequest) (refused string) {
	reply, err := r.tellAdmins(ctx, req)
	switch {
	case err != nil:
		r.Log.Debug("no administrator knows of the newcomer", "err", err)
		return wire.RefusedNeedsCreator
	case reply.Refused == wire.RefusedNotMember || reply.Refused == wire.RefusedUnknownInvite: // it may not have heard of the invite yet
		return wire.RefusedNeedsCreator
	}
	return reply.Refused
}

// tellAdmins hands a request to the connected administrators, and a refusal to the mailboxes too.
func (r *shared) tellAdmins(ctx context.Context, req wire.JoinRequest) (wire.JoinReply, error) {
	v := r.View()
	admins := slices.DeleteFunc(slices.Clone(v.Connected), func(d ordering.DeviceKey) bool { return !v.IsAdmin(d) && (!req.Declined || !v.IsMailbox(d)) })
	ctx, cancel := context.WithTimeout(ctx, passOnWait)
	defer cancel()
	reply, _, err := r.Host.Net.Join(ctx, nil, admins, func(ordering.DeviceKey) wire.JoinRequest { return req })
	return reply, err
}

// Joiner is a device that asks to be admitted.
type Joiner struct {
	Device ordering.DeviceKey
	Invite ordering.InviteKey
	Node   string // its node id
	person string // the name of its person, "" if it has none
}

// JoinerOf returns the device that asks in a request; node is its node id, checked.
func JoinerOf(req wire.JoinRequest, node string) Joiner {
	return Joiner{Device: req.Origin.Device, Invite: req.Invite, Node: node, person: naming.Shown(req.Person, "")}
}

func (c Joiner) name() string { return cmp.Or(c.person, c.Node) }

// AskToAdmit admits a newcomer, or returns why not.
func (r *Room) AskToAdmit(ctx context.Context, c Joiner) wire.JoinReply {
	answer := make(chan wire.JoinReply, 1)
	if err := r.post(ctx, func() { r.admit(c, answer) }); err == nil {
		if reply, err := await(ctx, r.shared, answer); err == nil {
			return reply
		}
	}
	return wire.JoinReply{Refused: wire.RefusedNotMember}
}

// admit writes the Admit entry, unless the device is a member already or people decide about it.
func (r *Room) admit(c Joiner, answer chan<- wire.JoinReply) {
	g, now := r.core.Graph(), time.Now()
	problem := g.CheckInvite(c.Invite, r.self.Device, c.Device, now.UnixMilli())
	switch {
	case r.broken:
		answer <- wire.JoinReply{Refused: wire.RefusedNotMember}
	case g.IsMember(c.Device) && r.Host.Mailbox && !slices.ContainsFunc(r.keys.Grants, func(x KeyGrant) bool { return slices.Contains(x.To, c.Device) }):
		answer <- wire.JoinReply{Refused: wire.RefusedNeedsCreator} // its keys are not here yet (M2)
	case g.IsMember(c.Device):
		answer <- r.welcome()
	case problem == dag.UnknownInvite && r.Directs.Expects(r, c.Device):
		r.outbox.Say(Act(ordering.KindInvite, ordering.Invite{Key: c.Invite, Uses: 1}.Encode(), nil))
		r.letIn(c, answer)
	case problem != "":
		answer <- wire.JoinReply{Refused: string(problem)}
	case r.Host.Mailbox: // M1
		answer <- wire.JoinReply{Refused: wire.RefusedNeedsCreator}
	case g.HasRule(ordering.Ask):
		answer <- wire.JoinReply{Refused: r.requests.Note(c, now)}
	default:
		r.letIn(c, answer)
	}
}

// letIn writes the Admit entry, and answers when it is durable.
func (r *Room) letIn(c Joiner, answer chan<- wire.JoinReply) {
	r.reportName(c)
	a := ordering.Admit{Device: c.Device, Invite: c.Invite, Name: c.Node}
	r.outbox.Say(Act(ordering.KindAdmit, a.Encode(), func(_ ordering.Ref, _ bool, err error) {
		if err != nil {
			answer <- wire.JoinReply{Refused: wire.RefusedNotMember}
			return
		}
		if len(r.core.Graph().Mailboxes()) > 0 {
			r.keys.RekeyAt = time.Now() // this member may be gone in a moment (M2)
		}
		r.views.show() // or what it asks for at once would be refused
		answer <- r.welcome()
	}))
}

// welcome tells a new member where the room begins, how far it goes, and its keys.
func (r *Room) welcome() wire.JoinReply {
	genesis, ok := r.genesis()
	if !ok {
		return wire.JoinReply{Refused: wire.RefusedNotMember}
	}
	return wire.JoinReply{Heads: r.core.Graph().Have().Clone(), Genesis: genesis, Keys: r.keys.Newest()}
}

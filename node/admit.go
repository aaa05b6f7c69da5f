package node

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/p2p/wire"
)

// How newcomers come in. One that has an invite asks a member, which writes an Admit entry. Where
// only administrators may do that, the member passes the question on to those that it is connected
// with. The newcomer asks again until the entry is there.

const passOnWait = 5 * time.Second // for the administrators to answer

// AdmitJoin answers a device that asks to become a member. The invite's key must have signed who
// asks, and which member. That member may pass the question on.
func (n handler) AdmitJoin(ctx context.Context, d ordering.DeviceKey, req wire.JoinRequest) wire.JoinReply {
	r := n.room(req.Room)
	name, err := cleanName("The node id", req.Name)
	if r == nil || r.view.Load().meta.State != string(chat.Joined) || !r.view.Load().self {
		return wire.JoinReply{Refused: wire.RefusedNotMember}
	}
	if req.Declined {
		if err == nil && r.view.Load().isAdmin(d) {
			r.hearRefusal(ctx, joinerOf(req, name), d)
		}
		return wire.JoinReply{Refused: wire.RefusedDeclined}
	}
	if req.Look && !r.view.Load().member[req.Origin.Device] {
		return wire.JoinReply{Refused: wire.RefusedDeclined}
	}
	asked, passedOn := n.id.origin.Device, d != req.Origin.Device
	if passedOn {
		asked = d
	}
	if err != nil || passedOn && !r.view.Load().member[d] || !ed25519.Verify(req.Invite[:], joinProof(req, asked), req.Proof[:]) {
		return wire.JoinReply{Refused: wire.RefusedUnknownInvite}
	}
	shown := req.Invite // which may be an offer of this node
	if !passedOn {
		if req, err = n.honour(ctx, r, req); err != nil {
			return wire.JoinReply{Refused: wire.RefusedNotMember}
		}
	}
	reply := r.askToAdmit(ctx, joinerOf(req, name))
	switch {
	case passedOn && reply.Refused == "": // the Admit is on its way to the member that was asked
		return wire.JoinReply{Refused: wire.RefusedNeedsCreator}
	case reply.Refused == "":
		n.offers.spend(shown)
	case reply.Refused == wire.RefusedNeedsCreator && !passedOn:
		if reply.Refused = n.passOn(ctx, r, req); reply.Refused == wire.RefusedNeedsCreator {
			reply.Admins, reply.Away = r.view.Load().doorkeepers()
		}
	}
	return reply
}

// doorkeepers names the administrators to a newcomer, and says whether none is online.
func (v *roomView) doorkeepers() (names []string, away bool) {
	for _, name := range v.admins() {
		if len(name) <= wire.MaxTitle && len(names) < wire.MaxAdmins {
			names = append(names, name)
		}
	}
	return names, len(names) > 0 && !v.isAdmin(v.origin.Device) && !slices.ContainsFunc(v.connected, v.isAdmin)
}

// joinProof is what the holder of an invite signs. asked is the member that the newcomer talks to.
func joinProof(req wire.JoinRequest, asked ordering.DeviceKey) []byte {
	e := ordering.Encoder{B: []byte("tertulia join v1\x00")}
	e.Raw(req.Room[:])
	e.Raw(asked[:])
	e.Origin(req.Origin)
	e.U64(uint64(req.TimeMS))
	e.Str(req.Name)
	return e.B
}

// passOn tells the connected administrators of a newcomer, and returns why it does not come in yet.
func (n *Node) passOn(ctx context.Context, r *room, req wire.JoinRequest) (refused string) {
	reply, err := r.tellAdmins(ctx, req)
	switch {
	case err != nil:
		r.log.Debug("no administrator knows of the newcomer", "err", err)
		return wire.RefusedNeedsCreator
	case reply.Refused == wire.RefusedNotMember || reply.Refused == wire.RefusedUnknownInvite: // it may not have heard of the invite yet
		return wire.RefusedNeedsCreator
	}
	return reply.Refused
}

// tellAdmins hands a request to the connected administrators.
func (r *shared) tellAdmins(ctx context.Context, req wire.JoinRequest) (wire.JoinReply, error) {
	v := r.view.Load()
	admins := slices.DeleteFunc(slices.Clone(v.connected), func(d ordering.DeviceKey) bool { return !v.isAdmin(d) })
	ctx, cancel := context.WithTimeout(ctx, passOnWait)
	defer cancel()
	reply, _, err := r.n.net.Join(ctx, nil, admins, func(ordering.DeviceKey) wire.JoinRequest { return req })
	return reply, err
}

// joiner is a device that asks to be admitted.
type joiner struct {
	device ordering.DeviceKey
	invite ordering.InviteKey
	node   string // its node id
	person string // the name of its person, "" if it has none
}

func joinerOf(req wire.JoinRequest, node string) joiner {
	return joiner{device: req.Origin.Device, invite: req.Invite, node: node, person: shownName(req.Person, "")}
}

func (c joiner) name() string { return cmp.Or(c.person, c.node) }

// askToAdmit admits a newcomer, or returns why not.
func (r *room) askToAdmit(ctx context.Context, c joiner) wire.JoinReply {
	answer := make(chan wire.JoinReply, 1)
	if err := r.post(ctx, func() { r.admit(c, answer) }); err == nil {
		if reply, err := await(ctx, r.shared, answer); err == nil {
			return reply
		}
	}
	return wire.JoinReply{Refused: wire.RefusedNotMember}
}

// admit writes the Admit entry, unless the device is a member already or people decide about it.
func (r *room) admit(c joiner, answer chan<- wire.JoinReply) {
	g, now := r.core.Graph(), time.Now()
	problem := g.CheckInvite(c.invite, r.self.Device, c.device, now.UnixMilli())
	switch {
	case r.broken:
		answer <- wire.JoinReply{Refused: wire.RefusedNotMember}
	case g.IsMember(c.device):
		answer <- r.welcome()
	case problem == dag.UnknownInvite && r.n.directs.expects(r, c.device):
		r.outbox.say(act(ordering.KindInvite, ordering.Invite{Key: c.invite, Uses: 1}.Encode(), nil))
		r.letIn(c, answer)
	case problem != "":
		answer <- wire.JoinReply{Refused: string(problem)}
	case g.HasRule(ordering.Ask):
		answer <- wire.JoinReply{Refused: r.requests.note(c, now)}
	default:
		r.letIn(c, answer)
	}
}

// letIn writes the Admit entry, and answers when it is durable.
func (r *room) letIn(c joiner, answer chan<- wire.JoinReply) {
	a := ordering.Admit{Device: c.device, Invite: c.invite, Name: c.node}
	r.outbox.say(act(ordering.KindAdmit, a.Encode(), func(_ ordering.Ref, _ bool, err error) {
		if err != nil {
			answer <- wire.JoinReply{Refused: wire.RefusedNotMember}
			return
		}
		r.views.show() // or what it asks for at once would be refused
		answer <- r.welcome()
	}))
}

// welcome tells a new member where the room begins, how far it goes, and its keys.
func (r *room) welcome() wire.JoinReply {
	genesis, ok := r.genesis()
	if !ok {
		return wire.JoinReply{Refused: wire.RefusedNotMember}
	}
	return wire.JoinReply{Heads: r.core.Graph().Have().Clone(), Genesis: genesis, Keys: r.keys.newest()}
}

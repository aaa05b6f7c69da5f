package node

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/p2p"
	"tertulia/p2p/wire"
)

// Limits of newcomers that wait for people here to decide.
const (
	maxRequests  = 64             // of a room
	requestLasts = 24 * time.Hour // after the newcomer has asked last, or was refused
)

// requests has the newcomers that wait for people here to decide, in a room with the rule Ask. They
// are in memory only: a newcomer asks again every few seconds.
type requests struct {
	*shared
	list map[ordering.DeviceKey]request
}

type request struct {
	joiner                       // as it asked last
	since   time.Time            // it began to ask
	asked   time.Time            // it asked last, or was refused
	refused []ordering.InviteKey // by which it does not come in
	by      ordering.DeviceKey   // the administrator that refused it last
}

// isRefused reports whether the newcomer was refused. By another invite it may ask again.
func (x *request) isRefused() bool { return slices.Contains(x.refused, x.invite) }

// note takes a newcomer that asks, and returns why it does not come in yet.
func (q *requests) note(c joiner, now time.Time) (refused string) {
	q.tidy(now)
	x, known := q.list[c.device]
	named := x.person == "" && c.person != ""
	c.person = cmp.Or(c.person, x.person)
	switch {
	case slices.Contains(x.refused, c.invite):
		if x.by == q.self.Device {
			q.tellRefusal(c) // another administrator may have started since
		}
		return wire.RefusedDeclined
	case !known && len(q.list) >= maxRequests:
		return wire.RefusedNeedsCreator // there is a place when others were answered
	case !known || x.isRefused():
		x.since = now
		q.tell(c)
	case named: // until now, people have read only what the computer is called
		q.tell(c)
	}
	x.joiner, x.asked = c, now
	q.list[c.device] = x
	return wire.RefusedNeedsCreator
}

// tell tells people here of a newcomer.
func (q *requests) tell(c joiner) {
	q.n.emit(chat.Event{Type: chat.EventNewcomer, Room: q.meta.Name, RoomID: q.id.String(), NodeID: c.node, Title: c.name(), RemovedBy: q.removerOf(q.view.Load(), c.device)})
}

// refuse notes that an administrator does not let a newcomer in by its invite.
func (q *requests) refuse(c joiner, by ordering.DeviceKey, now time.Time) {
	x, known := q.list[c.device]
	switch {
	case !known && len(q.list) >= maxRequests:
		return
	case !known:
		x.joiner, x.since = c, now
	}
	if !slices.Contains(x.refused, c.invite) {
		x.refused = append(slices.Clone(x.refused), c.invite)
	}
	x.asked, x.by = now, by
	q.list[c.device] = x
}

// refusedBy returns the invites by which somebody was refused. Whoever gets a new one can ask again.
func (q *requests) refusedBy() (keys []ordering.InviteKey) {
	for _, x := range q.list {
		keys = append(keys, x.refused...)
	}
	return keys
}

// tellRefusal tells the other administrators that this one has refused a newcomer, so that nobody
// lets it in unknowingly.
func (q *requests) tellRefusal(c joiner) {
	req := wire.JoinRequest{Room: q.id, Invite: c.invite, Origin: ordering.Origin{Device: c.device}, Name: c.node, Person: c.person, Declined: true}
	q.n.goFor(func(ctx context.Context) {
		if _, err := q.tellAdmins(ctx, req); err != nil {
			q.log.Debug("no administrator knows of the refusal", "err", err)
		}
	})
}

// hearRefusal takes it from another administrator that it has refused a newcomer.
func (r *room) hearRefusal(ctx context.Context, c joiner, by ordering.DeviceKey) {
	_ = r.post(ctx, func() {
		r.requests.refuse(c, by, time.Now())
		r.views.show()
	})
}

// tidy drops newcomers that do not ask any more, those whose invite has ended, and those that
// another administrator let in.
func (q *requests) tidy(now time.Time) {
	g := q.core.Graph()
	maps.DeleteFunc(q.list, func(d ordering.DeviceKey, x request) bool {
		return now.Sub(x.asked) > requestLasts || g.IsMember(d) || !g.HasRule(ordering.Ask) || g.CheckInvite(x.invite, q.self.Device, d, 0) != ""
	})
}

// show fills in the newcomers that people are asked about, and those that were refused, the first
// ones first.
func (q *requests) show(v *roomView) {
	if len(q.list) == 0 {
		return
	}
	q.tidy(time.Now())
	list := slices.SortedFunc(maps.Values(q.list), func(a, b request) int {
		return cmp.Or(a.since.Compare(b.since), strings.Compare(string(a.device[:]), string(b.device[:])))
	})
	by := make(map[ordering.InviteKey]ordering.DeviceKey)
	for _, i := range q.core.Graph().Invites() {
		by[i.Key] = i.By
	}
	for _, x := range list {
		c := chat.Newcomer{
			Name: x.name(), NodeID: x.node, PeerID: p2p.PeerIDOf(x.device), InvitedBy: v.titles[by[x.invite]],
			Namesake: q.n.namesake(x.name()), RemovedBy: q.removerOf(v, x.device),
		}
		if x.isRefused() {
			c.RefusedBy = v.titleOf(x.by)
			v.room.Refused = append(v.room.Refused, c)
		} else {
			v.room.Newcomers = append(v.room.Newcomers, c)
		}
	}
}

// removerOf names the administrator that removed a device, "" if it was not removed.
func (q *requests) removerOf(v *roomView, d ordering.DeviceKey) string {
	if at, removed := q.core.Graph().Removal(d); removed {
		return v.titleOf(at.Origin.Device)
	}
	return ""
}

// AcceptNewcomer lets a newcomer in that has asked, also one that was refused before. Only an
// administrator can.
func (n *Node) AcceptNewcomer(ctx context.Context, ref, who string) error {
	r, x, err := n.requestOf(ctx, ref, who)
	if err != nil {
		return err
	}
	answer := make(chan wire.JoinReply, 1)
	if err := r.post(ctx, func() { r.letIn(x.joiner, answer) }); err != nil {
		return err
	}
	reply, err := await(ctx, r.shared, answer)
	if err == nil && reply.Refused != "" {
		return chat.Errorf(chat.CodeForbidden, "%s could not be let in.", x.name()).WithHint("Make a new invite: tertulia invite")
	}
	return err
}

// RefuseNewcomer tells a newcomer that it does not come in. Only an administrator can.
func (n *Node) RefuseNewcomer(ctx context.Context, ref, who string) error {
	r, x, err := n.requestOf(ctx, ref, who)
	if err != nil {
		return err
	}
	return r.post(ctx, func() {
		r.requests.refuse(x.joiner, r.self.Device, time.Now())
		r.requests.tellRefusal(x.joiner)
		r.views.show()
	})
}

// requestOf returns the one newcomer that has a name, a node id or a peer id.
func (n *Node) requestOf(ctx context.Context, ref, who string) (r *room, x request, err error) {
	r, err = n.findOpen(ctx, ref)
	if err != nil {
		return r, x, err
	}
	v := r.view.Load()
	if err := n.administrator(v, "let newcomers in"); err != nil {
		return r, x, err
	}
	found, err := ask(ctx, r.shared, func() (found []request) {
		r.requests.tidy(time.Now())
		for d, x := range r.requests.list {
			if p2p.PeerIDOf(d) == who || x.name() == who || x.node == who {
				found = append(found, x)
			}
		}
		return found
	})
	switch {
	case err != nil:
		return r, x, err
	case len(found) == 0:
		return r, x, chat.Errorf(chat.CodeNotFound, "Nobody called %q asks to join %s.", who, v.meta.Name).WithHint("`tertulia members requests` lists who does.")
	case len(found) > 1:
		return r, x, chat.Errorf(chat.CodeAmbiguous, "%d newcomers are called %q.", len(found), who).WithHint("Name one by its peer id: `tertulia members requests --json`.")
	}
	return r, found[0], nil
}

package replica

import (
	"cmp"
	"context"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/people"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/p2p"
	"tertulia/p2p/wire"
)

// Limits on join requests that await approval.
const (
	MaxRequests = 64             // per room
	RequestTTL  = 24 * time.Hour // lifetime after the last request or refusal
)

// requests holds the join requests that await approval in a room with the rule Ask. They are not persisted,
// because a newcomer retries every few seconds.
type requests struct {
	ID     ordering.RoomID
	Host   *host.Host
	People *people.People
	Log    *slog.Logger
	state  *shared
	View   func() *roomview.View

	List map[ordering.DeviceKey]request
}

type request struct {
	Joiner                       // from the latest request
	since   time.Time            // time of the first request
	asked   time.Time            // time of the latest request or refusal
	refused []ordering.InviteKey // invites with which the newcomer was refused
	by      ordering.DeviceKey   // administrator who last refused the newcomer
}

// isRefused reports whether the newcomer was refused with its current invite. It may ask again with another
// invite.
func (x *request) isRefused() bool { return slices.Contains(x.refused, x.Invite) }

// Note records a join request and returns the reason why the newcomer is not admitted yet.
func (q *requests) Note(c Joiner, now time.Time) (refused string) {
	q.prune(now)
	x, known := q.List[c.Device]
	named := x.person == "" && c.person != ""
	c.person = cmp.Or(c.person, x.person)
	switch {
	case slices.Contains(x.refused, c.Invite):
		if x.by == q.state.self.Device {
			q.sendRefusal(c) // another administrator may have come online since
		}
		return wire.RefusedDeclined
	case !known && len(q.List) >= MaxRequests:
		return wire.RefusedNeedsCreator // the list is full until other requests are answered
	case !known || x.isRefused():
		x.since = now
		q.emitRequest(c)
	case named: // the earlier event had only the computer's name
		q.emitRequest(c)
	}
	x.Joiner, x.asked = c, now
	q.List[c.Device] = x
	return wire.RefusedNeedsCreator
}

// emitRequest emits an event about the join request for local users.
func (q *requests) emitRequest(c Joiner) {
	q.Host.Emit(chat.Event{
		Type:      chat.EventNewcomer,
		Room:      q.state.meta.Name,
		RoomID:    q.ID.String(),
		NodeID:    c.Node,
		Title:     c.name(),
		RemovedBy: q.removerOf(q.View(), c.Device),
	})
}

// refuse records that the administrator by has refused c with c's current invite.
func (q *requests) refuse(c Joiner, by ordering.DeviceKey, now time.Time) {
	x, known := q.List[c.Device]
	switch {
	case !known && len(q.List) >= MaxRequests:
		return
	case !known:
		x.Joiner, x.since = c, now
	}
	if !slices.Contains(x.refused, c.Invite) {
		x.refused = append(slices.Clone(x.refused), c.Invite)
	}
	x.asked, x.by = now, by
	q.List[c.Device] = x
}

// refusedBy returns the invites used by refused newcomers. A newcomer can ask again with a new invite.
func (q *requests) refusedBy() (keys []ordering.InviteKey) {
	for _, x := range q.List {
		keys = append(keys, x.refused...)
	}
	return keys
}

// sendRefusal notifies the other administrators that this device refused c, so that none admits c unaware of
// the refusal.
func (q *requests) sendRefusal(c Joiner) {
	req := wire.JoinRequest{
		Room:     q.ID,
		Invite:   c.Invite,
		Origin:   ordering.Origin{Device: c.Device},
		Name:     c.Node,
		Person:   c.person,
		Declined: true,
	}
	q.Host.Go(func(ctx context.Context) {
		if _, err := q.sendToAdmins(ctx, req); err != nil {
			q.Log.Debug("no administrator knows of the refusal", "err", err)
		}
	})
}

// RecordRefusal records that another administrator has refused a newcomer.
func (r *Room) RecordRefusal(ctx context.Context, c Joiner, by ordering.DeviceKey) {
	_ = r.calls.post(ctx, func() {
		r.requests.refuse(c, by, r.Host.Now())
		r.views.publish()
	})
}

// prune drops requests that have expired, whose invite is no longer valid, or whose device is now a member.
func (q *requests) prune(now time.Time) {
	g := q.state.core.Graph()
	maps.DeleteFunc(q.List, func(d ordering.DeviceKey, x request) bool {
		expired := now.Sub(x.asked) > RequestTTL
		if expired || g.IsMember(d) || !g.HasRule(ordering.Ask) {
			return true
		}
		problem := g.CheckInvite(x.Invite, q.state.self.Device, d, 0)
		return problem != ""
	})
}

// show adds the pending and the refused newcomers to v, oldest first.
func (q *requests) show(v *roomview.View) {
	if len(q.List) == 0 {
		return
	}
	q.prune(q.Host.Now())
	list := slices.SortedFunc(maps.Values(q.List), func(a, b request) int {
		return cmp.Or(a.since.Compare(b.since), strings.Compare(string(a.Device[:]), string(b.Device[:])))
	})
	by := make(map[ordering.InviteKey]ordering.DeviceKey)
	for _, i := range q.state.core.Graph().Invites() {
		by[i.Key] = i.By
	}
	for _, x := range list {
		c := chat.Newcomer{
			Name:      x.name(),
			NodeID:    x.Node,
			PeerID:    p2p.PeerIDOf(x.Device),
			InvitedBy: v.Titles[by[x.Invite]],
			Namesake:  q.People.Namesake(x.name()),
			RemovedBy: q.removerOf(v, x.Device),
		}
		if x.isRefused() {
			c.RefusedBy = v.TitleOf(x.by)
			v.Room.Refused = append(v.Room.Refused, c)
		} else {
			v.Room.Newcomers = append(v.Room.Newcomers, c)
		}
	}
}

// removerOf names the administrator that removed a device, "" if it was not removed.
func (q *requests) removerOf(v *roomview.View, d ordering.DeviceKey) string {
	if at, removed := q.state.core.Graph().Removal(d); removed {
		return v.TitleOf(at.Origin.Device)
	}
	return ""
}

// Accept approves the join request of who: a name, node id or peer id.
func (r *Room) Accept(ctx context.Context, who string) error {
	x, err := r.requestOf(ctx, who)
	if err != nil {
		return err
	}
	answer := make(chan wire.JoinReply, 1)
	if err := r.calls.post(ctx, func() { r.writeAdmit(x.Joiner, answer) }); err != nil {
		return err
	}
	reply, err := await(ctx, r.calls, answer)
	if err == nil && reply.Refused != "" {
		return chat.Errorf(chat.CodeForbidden, "%s could not be let in.", x.name()).
			WithHint(
				"Send that person a new invite, so that they can ask to join again. Create it with: tertulia invite")
	}
	return err
}

// Refuse declines the join request of who: a name, node id or peer id.
func (r *Room) Refuse(ctx context.Context, who string) error {
	x, err := r.requestOf(ctx, who)
	if err != nil {
		return err
	}
	return r.calls.post(ctx, func() {
		r.requests.refuse(x.Joiner, r.self.Device, r.Host.Now())
		r.requests.sendRefusal(x.Joiner)
		r.views.publish()
	})
}

// requestOf returns the request whose name, node id or peer id is who. It fails unless exactly one matches.
func (r *Room) requestOf(ctx context.Context, who string) (x request, err error) {
	v := r.View()
	if err := v.RequireAdmin("let newcomers in"); err != nil {
		return x, err
	}
	found, err := ask(ctx, r.calls, func() (found []request) {
		r.requests.prune(r.Host.Now())
		for d, x := range r.requests.List {
			if p2p.PeerIDOf(d) == who || x.name() == who || x.Node == who {
				found = append(found, x)
			}
		}
		return found
	})
	switch {
	case err != nil:
		return x, err
	case len(found) == 0:
		return x, chat.Errorf(chat.CodeNotFound, "Nobody called %q is asking to join %s.", who, v.Meta.Name).
			WithHint("`tertulia members requests` lists the pending requests.")
	case len(found) > 1:
		return x, chat.Errorf(chat.CodeAmbiguous, "%d newcomers are called %q.", len(found), who).
			WithHint("Specify the newcomer by peer id; see `tertulia members requests --json`.")
	}
	return found[0], nil
}

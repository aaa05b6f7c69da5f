package replica

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/base64"
	"log/slog"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/node/internal/host"
	"tertulia/node/internal/people"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/p2p"
	"tertulia/p2p/wire"
)

// Limits on join requests that await approval.
const (
	MaxRequests = 64 // open requests per room
	maxRevision = 8  // changes that a newcomer can make to its request, each of which costs a line
	// RefusalListed is how long administrators see a refused newcomer, and can still accept it.
	RefusalListed = 24 * time.Hour
)

// requests records the join requests that await approval, shows them to an administrator, and records the answers.
type requests struct {
	ID       ordering.RoomID
	Host     *host.Host
	People   *people.People
	Siblings siblings
	Log      *slog.Logger
	state    *shared
	View     func() *roomview.View
	book     *requestBook
	outbox   *outbox

	announced map[ordering.DeviceKey]string // the name in the last event about each newcomer that is still waiting
}

func (q *requests) current() []*request { return q.book.current(q.state.core.Graph(), q.Host.Now()) }

// find returns the recorded request of c, or nil.
func (q *requests) find(c Joiner) *request {
	for _, x := range q.current() {
		if x.Device == c.Device && (x.Invite == c.Invite || x.Offer == c.Invite) {
			return x
		}
	}
	return nil
}

// isAdmissible reports whether an administrator could accept x: its invite is neither revoked nor used up.
func (q *requests) isAdmissible(x *request) bool {
	g := q.state.core.Graph()
	if x.checkedAt != g.MembersVersion() {
		x.problem = g.CheckInvite(x.Invite, q.state.self.Device, x.Device, 0)
		x.checkedAt = g.MembersVersion()
	}
	return x.problem == "" || x.problem == dag.NeedsCreator
}

// needsAdmin reports whether only an administrator may admit the newcomer of x. Otherwise the next member that the
// newcomer meets admits it, even after the invite has expired.
func (q *requests) needsAdmin(x *request) bool {
	g := q.state.core.Graph()
	_, isRemoved := g.Removal(x.Device)
	return x.late || isRemoved || g.HasRule(ordering.Ask) || g.HasRule(ordering.Class)
}

// countOpen returns the number of requests that await an answer.
func (q *requests) countOpen() (count int) {
	for _, x := range q.current() {
		if x.isOpen() && q.isAdmissible(x) {
			count++
		}
	}
	return count
}

// record writes the request of c, unless old, which may be nil, already has the same content. It sends the reply to
// answer once the request is durable. late says that the invite has expired.
func (q *requests) record(c Joiner, old *request, late bool, answer chan<- wire.JoinReply) {
	reply := func(kept bool) { answer <- wire.JoinReply{Refused: wire.RefusedNeedsCreator, Kept: kept} }
	x := request{Joiner: c, departure: endedBy(q.state.core.Graph(), c), late: late}
	if old != nil {
		isRenamed := c.person != "" && c.person != old.person
		waitsLonger := c.waits && !old.waits // a member that runs an earlier version forwards a request without the flag
		isChanged := old.withdrawn || isRenamed || waitsLonger
		isForwarded := c.Asked != q.state.self.Device // a forwarded request may be older than the recorded one
		if !isForwarded {
			old.askedMS = c.signedMS
		}
		if isForwarded && old.withdrawn || old.revision >= maxRevision || !isChanged {
			reply(!old.withdrawn)
			return
		}
		x = *old
		x.person = cmp.Or(c.person, old.person)
		x.waits = old.waits || c.waits
		x.withdrawn = false
		x.revision++
	}
	if !old.isOpen() && q.countOpen() >= MaxRequests {
		reply(false) // the newcomer asks again, and gets a place once other requests are answered
		return
	}
	q.write(&x, func(err error) { reply(err == nil) })
}

// write queues the line for x, and calls done with the result of the commit.
func (q *requests) write(x *request, done func(error)) {
	var fields ordering.Encoder
	x.encode(&fields)
	p := ordering.Payload{Name: q.Host.NodeID, Text: base64.StdEncoding.EncodeToString(fields.B)}
	line := q.outbox.StampedEntry(q.Host.Key, ordering.LinePortrait, clientid.JoinRequest.ID(rand.Text()), p)
	line.Reply = func(_ ordering.Ref, _ bool, err error) { done(err) }
	q.outbox.Enqueue(line)
}

// endOpen applies change to every open request of the device d, and waits until the results are durable and shown. A
// device has several requests if it has tried several invites. change returns false to leave a request open.
func (r *Room) endOpen(ctx context.Context, d ordering.DeviceKey, change func(*request) bool) error {
	results, err := ask(ctx, r.calls, func() (results []chan error) {
		for _, x := range r.requests.current() {
			ended := *x
			if x.Device == d && x.isOpen() && change(&ended) {
				result := make(chan error, 1)
				results = append(results, result)
				r.requests.write(&ended, func(err error) { result <- err })
			}
		}
		return results
	})
	for _, result := range results {
		failed, stopped := await(ctx, r.calls, result)
		err = cmp.Or(err, stopped, failed)
	}
	r.awaitView(ctx)
	return err
}

// RecordWithdrawal records that the newcomer that sent req no longer wants to join.
func (r *Room) RecordWithdrawal(ctx context.Context, req wire.JoinRequest) error {
	return r.endOpen(ctx, req.Origin.Device, func(x *request) bool {
		x.withdrawn = true
		x.revision++
		return !IsOvertaken(req.TimeMS, max(x.signedMS, x.askedMS))
	})
}

// RecordRefusal records that the administrator by has refused the newcomer d. It does nothing unless this device is
// an administrator too, because the refusal of an ordinary member has no effect.
func (r *Room) RecordRefusal(ctx context.Context, d, by ordering.DeviceKey) error {
	if !r.View().IsAdmin(r.Host.Device) {
		return nil
	}
	return r.endOpen(ctx, d, func(x *request) bool {
		x.refusedBy = by
		return true
	})
}

// refusedBy returns the invites used by refused newcomers. A newcomer can ask again with a new invite.
func (q *requests) refusedBy() (keys []ordering.InviteKey) {
	for _, x := range q.current() {
		if x.isRefused() {
			keys = append(keys, x.Invite)
		}
	}
	return keys
}

// sendRefusal notifies the devices that cannot read the line of a refusal: mailboxes, and administrators that run an
// earlier version.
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

// listed returns the requests that an administrator can accept, one for each device, oldest first. An open request
// takes precedence over a refused one.
func (q *requests) listed() (list []*request) {
	for _, x := range q.current() {
		isRecentlyRefused := x.isRefused() && q.Host.Since(x.written) < RefusalListed
		if !x.isOpen() && !isRecentlyRefused || !q.needsAdmin(x) || !q.isAdmissible(x) {
			continue
		}
		at := slices.IndexFunc(list, func(other *request) bool { return other.Device == x.Device })
		switch {
		case at < 0:
			list = append(list, x)
		case x.isOpen() || !list[at].isOpen():
			list[at] = x
		}
	}
	return list
}

// show adds the devices that have asked to join, or were refused too late, to v.
// For an administrator, it also adds the pending and the refused newcomers, and emits an event for each new request.
func (q *requests) show(v *roomview.View) {
	v.Unwanted = q.book.refusedTooLate(q.state.core.Graph(), q.Host.Now())
	for _, x := range q.current() {
		if !x.withdrawn {
			v.Requesters = append(v.Requesters, x.Device)
		}
	}
	announced := q.announced
	q.announced = nil
	if len(v.Requesters) == 0 || !v.Room.Admin {
		return
	}
	q.announced = make(map[ordering.DeviceKey]string)
	by := make(map[ordering.InviteKey]ordering.DeviceKey)
	for _, i := range q.state.core.Graph().Invites() {
		by[i.Key] = i.By
	}
	for _, x := range q.listed() {
		c := chat.Newcomer{
			Name:      x.name(),
			NodeID:    x.Node,
			PeerID:    p2p.PeerIDOf(x.Device),
			InvitedBy: v.Titles[v.FirstOf(by[x.Invite])],
			Namesake:  q.namesakeOf(v, x),
			RemovedBy: q.Siblings.RemoverOf(v, x.Device),
		}
		if x.isRefused() {
			c.RefusedBy = v.TitleOf(x.refusedBy)
			v.Room.Refused = append(v.Room.Refused, c)
			continue
		}
		v.Room.Newcomers = append(v.Room.Newcomers, c)
		q.announced[x.Device] = c.Name
		if announced[x.Device] != c.Name {
			q.emitRequest(c)
		}
	}
}

// namesakeOf returns the warning about a newcomer's name. A device that has this name in any room belongs to the same
// person as there, and a linked device belongs to the user.
func (q *requests) namesakeOf(v *roomview.View, x *request) chat.Namesake {
	if q.People.Linked.Has(x.Device) {
		return ""
	}
	if owner, known := v.OwnerOf(x.Device); known && owner.Name == x.name() {
		return q.People.WarningOf(q.state.ctx, owner)
	}
	if owner, known := q.Siblings.OwnerOf(x.Device, x.name()); known {
		return q.People.WarningOf(q.state.ctx, owner)
	}
	return q.People.Namesake(x.name())
}

// emitRequest emits an event about a join request for local users.
func (q *requests) emitRequest(c chat.Newcomer) {
	q.Host.Emit(chat.Event{
		Type:      chat.EventNewcomer,
		Room:      q.state.meta.Name,
		RoomID:    q.ID.String(),
		NodeID:    c.NodeID,
		Title:     c.Name,
		RemovedBy: c.RemovedBy,
	})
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
				"Send that person a new invite, so that they can ask to join again. Create it with: tertulia invite ROOM")
	}
	return err
}

// Refuse declines the join request of who: a name, node id or peer id.
func (r *Room) Refuse(ctx context.Context, who string) error {
	x, err := r.requestOf(ctx, who)
	if err != nil {
		return err
	}
	if err := r.RecordRefusal(ctx, x.Device, r.Host.Device); err != nil {
		return err
	}
	r.requests.sendRefusal(x.Joiner)
	return nil
}

// requestOf returns the request whose name, node id or peer id is who. It fails unless exactly one matches.
func (r *Room) requestOf(ctx context.Context, who string) (x request, err error) {
	v := r.View()
	if err := v.RequireAdmin("let newcomers in"); err != nil {
		return x, err
	}
	found, err := ask(ctx, r.calls, func() (found []request) {
		for _, x := range r.requests.listed() {
			if p2p.PeerIDOf(x.Device) == who || x.name() == who || x.Node == who {
				found = append(found, *x)
			}
		}
		return found
	})
	switch {
	case err != nil:
		return x, err
	case len(found) == 0:
		return x, chat.Errorf(chat.CodeNotFound, "Nobody called %q is asking to join %s.", who, v.Meta.Name).
			WithHint("`tertulia members requests ROOM` lists the pending requests.")
	case len(found) > 1:
		return x, chat.Errorf(chat.CodeAmbiguous, "%d newcomers are called %q.", len(found), who).
			WithHint("Specify the newcomer by peer id; see `tertulia members requests ROOM --json`.")
	}
	return found[0], nil
}

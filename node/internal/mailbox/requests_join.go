package mailbox

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	core "tertulia/ordering/room"
	"tertulia/p2p"
	"tertulia/p2p/wire"
	"tertulia/storage"
)

// forwardDelay delays forwarding a join request, so that the newcomer can reach a member directly first.
// Otherwise two members could both admit it.
const forwardDelay = 2 * time.Second

// newcomer is a stored join request. It is kept until the device is admitted or withdraws, the invite is revoked or
// used up, or the request lapses.
type newcomer struct {
	Request  wire.JoinRequest
	Came     time.Time
	Former   bool // the device had been a member before
	Declined bool // an administrator refused the request
}

func keyOf(req wire.JoinRequest) string {
	return host.SettingRequest + req.Room.String() + "/" + p2p.PeerIDOf(req.Origin.Device)
}

// newcomers loads the stored join requests under a key prefix, such as a room ID.
func newcomers(ctx context.Context, s *storage.Store, prefix string) (map[string]newcomer, error) {
	stored, err := s.Settings(ctx, host.SettingRequest+prefix)
	all := make(map[string]newcomer, len(stored))
	for key, b := range stored {
		var c newcomer
		if json.Unmarshal(b, &c) == nil {
			all[key] = c
		}
	}
	return all, err
}

// put stores a setting as JSON.
func put(ctx context.Context, s *storage.Store, key string, value any) error {
	b, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return s.Put(ctx, key, b)
}

// Keep handles a verified join request that the mailbox's replica refused with reply, and returns the reply
// to send instead. If the request only needs a member to admit it, Keep stores it for forwarding.
func (k *RequestQueue) Keep(
	ctx context.Context,
	r *replica.Room,
	req wire.JoinRequest,
	reply wire.JoinReply,
) wire.JoinReply {
	kept := wire.JoinReply{Refused: wire.RefusedNotMember, Kept: true}
	elsewhere := wire.JoinReply{Refused: wire.RefusedNotMember, Away: true} // makes the newcomer keep retrying
	switch v := r.View(); {
	case reply.Refused == wire.RefusedUnknownInvite || !v.IsMailbox(k.host.Device): // the inviter may have newer entries
		return elsewhere
	case reply.Refused == wire.RefusedExpired:
		return k.answerLate(ctx, r, req, reply)
	case reply.Refused != wire.RefusedNeedsCreator:
		return reply
	case v.Member[req.Origin.Device]: // already admitted, but still waiting for the room keys
		return kept
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	defer k.Wake()
	all, err := newcomers(ctx, k.host.Store, "")
	old, known := all[keyOf(req)]
	sameInvite := known && old.Request.Invite == req.Invite
	total := len(all)
	maps.DeleteFunc(all, func(_ string, c newcomer) bool { return c.Request.Room != r.ID })
	isFull := len(all) >= replica.MaxRequests || total >= storage.MaxSettings
	switch {
	case err != nil, !known && isFull:
		return elsewhere
	case sameInvite && old.Declined:
		return wire.JoinReply{Refused: wire.RefusedDeclined}
	case sameInvite && old.Request.Person == req.Person:
		return kept
	}
	pending := newcomer{Request: req, Came: k.host.Now(), Former: r.View().Former(req.Origin.Device)}
	if err := put(ctx, k.host.Store, keyOf(req), pending); err != nil {
		r.Log.Warn("could not keep a newcomer's request", "err", err)
		return elsewhere
	}
	k.host.Notify(chat.Changes{})
	return kept
}

// answerLate returns the reply to a request whose invite has expired. That is the refusal expired, unless the same
// request was stored in time.
func (k *RequestQueue) answerLate(
	ctx context.Context,
	r *replica.Room,
	req wire.JoinRequest,
	expired wire.JoinReply,
) wire.JoinReply {
	all, _ := newcomers(ctx, k.host.Store, req.Room.String()) // after an error, the newcomer asks again
	c, stored := all[keyOf(req)]
	if !stored || c.Request.Invite != req.Invite {
		return expired
	}
	if c.Declined {
		return wire.JoinReply{Refused: wire.RefusedDeclined}
	}
	if open, _, _ := c.checkPending(ctx, r, nil); !open {
		return expired
	}
	return wire.JoinReply{Refused: wire.RefusedNotMember, Kept: true}
}

// Withdraw deletes the stored request of a newcomer that no longer wants to join. A refusal is kept.
func (k *RequestQueue) Withdraw(ctx context.Context, req wire.JoinRequest) error {
	k.mu.Lock()
	defer k.mu.Unlock()
	all, err := newcomers(ctx, k.host.Store, req.Room.String())
	c, stored := all[keyOf(req)]
	if !stored || c.Declined || replica.IsOvertaken(req.TimeMS, c.Request.TimeMS) {
		return err
	}
	defer k.Wake()
	return k.host.Store.Put(ctx, keyOf(req), nil)
}

// Decline marks a stored join request as refused by an administrator.
func (k *RequestQueue) Decline(ctx context.Context, req wire.JoinRequest) {
	k.mu.Lock()
	defer k.mu.Unlock()
	all, err := newcomers(ctx, k.host.Store, req.Room.String())
	if c, waits := all[keyOf(req)]; waits && c.Request.Invite == req.Invite && !c.Declined {
		c.Declined = true
		err = put(ctx, k.host.Store, keyOf(req), c)
		k.Wake()
	}
	if err != nil {
		k.host.Log.Warn("could not keep the refusal of a newcomer", "err", err)
	}
}

// Count fills in the number of pending join requests of each room.
func (k *RequestQueue) Count(ctx context.Context, rooms []chat.KeptRoom) error {
	all, err := newcomers(ctx, k.host.Store, "")
	for _, c := range all {
		r := k.rooms.Room(c.Request.Room)
		if r == nil || c.Declined {
			continue
		}
		i := slices.IndexFunc(rooms, func(x chat.KeptRoom) bool { return x.ID == r.View().Room.ID })
		if open, _, _ := c.checkPending(ctx, r, nil); open && i >= 0 { // open is false if the room has stopped
			rooms[i].Requests++
		}
	}
	return err
}

// checkPending reports whether a request is still pending, and picks its recipients from among: one member that may
// admit the newcomer, or all administrators if the request needs their approval.
func (c newcomer) checkPending(
	ctx context.Context,
	r *replica.Room,
	among []ordering.DeviceKey,
) (open bool, to []ordering.DeviceKey, err error) {
	d := c.Request.Origin.Device
	now := r.Host.Now()
	if v := r.View(); v.Member[d] || v.Former(d) && !c.Former {
		return false, nil, nil
	}
	type verdict struct {
		open bool
		to   []ordering.DeviceKey
	}
	found, err := replica.Inspect(ctx, r, func(room *core.Core) (x verdict) {
		g := room.Graph()
		problemAt := func(by ordering.DeviceKey, t time.Time) dag.InviteProblem {
			return g.CheckInvite(c.Request.Invite, by, d, t.UnixMilli())
		}
		graceAgo := now.Add(-replica.GraceOf(c.Request.Waits))
		problem := problemAt(r.Host.Device, graceAgo)
		isLate := problemAt(r.Host.Device, now) == dag.Expired
		hasAdmin := len(r.View().Admins()) > 0
		x.open = (problem == "" || problem == dag.NeedsCreator) && (!isLate || hasAdmin)
		needsApproval := isLate || g.HasRule(ordering.Ask)
		for _, m := range among {
			isRecipient := needsApproval && g.IsAdmin(m) || !needsApproval && len(x.to) == 0 && g.IsMember(m)
			if isRecipient && problemAt(m, graceAgo) == "" {
				x.to = append(x.to, m)
			}
		}
		return x
	})
	return found.open, found.to, err
}

// planNewcomers schedules forwarding of join requests to connected members, and deletes requests that are no
// longer pending.
func (k *RequestQueue) planNewcomers(ctx context.Context, due deliveries) error {
	k.mu.Lock()
	defer k.mu.Unlock()
	all, errs := newcomers(ctx, k.host.Store, "")
	for key, c := range all {
		r := k.rooms.Room(c.Request.Room)
		if r == nil {
			continue // the request is deleted with its room
		}
		peers := k.host.Connections.Sharing(r.ID)
		open, to, err := c.checkPending(ctx, r, slices.SortedFunc(maps.Keys(peers), ordering.DeviceKey.Compare))
		if err == nil && !open {
			err = k.host.Store.Put(ctx, key, nil)
		}
		errs = errors.Join(errs, err)
		if !open || c.Declined {
			continue
		}
		for _, d := range to {
			planned := delivery{
				room:     r.ID,
				to:       d,
				session:  peers[d].Session,
				newcomer: c.Request.Origin.Device,
				invite:   c.Request.Invite,
				person:   c.Request.Person,
			}
			due[planned] = func(ctx context.Context) bool { return k.forward(ctx, c, d) }
		}
	}
	return errs
}

// forward forwards a join request to a member and reports whether the member handled it.
func (k *RequestQueue) forward(ctx context.Context, c newcomer, to ordering.DeviceKey) bool {
	select {
	case <-ctx.Done():
		return false
	case <-time.After(min(k.host.Until(c.Came.Add(forwardDelay)), forwardDelay)):
	}
	reply, _, err := k.host.Net.Join(ctx, nil, []ordering.DeviceKey{to}, func(ordering.DeviceKey) wire.JoinRequest {
		return c.Request
	})
	if err != nil {
		return false
	}
	r := k.rooms.Room(c.Request.Room)
	if reply.Refused == wire.RefusedDeclined && r != nil && r.View().IsAdmin(to) {
		k.Decline(ctx, c.Request)
	}
	// This reply means that the member admitted the newcomer or is asking its user.
	return reply.Refused == wire.RefusedNeedsCreator
}

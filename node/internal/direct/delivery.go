package direct

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/backoff"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/host"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/p2p/wire"
	"tertulia/storage"
)

// To request a direct conversation, this node sends the room's genesis entry to the other person's devices.
// They ask to join and are admitted because they belong to that person, so there is no invite secret that
// could be passed on. A mailbox may deliver the genesis entry on this node's behalf, to devices that were
// admitted in advance.

// Limits of requests for direct conversations.
const (
	maxUnanswered       = 32 // incoming requests that the user has not accepted yet
	MaxUnansweredDevice = 2  // unanswered requests from a single device
	maxDirectsDevice    = 16 // conversations started by one device, including those since left
	spareRooms          = 32 // part of registry.MaxRooms that requests may not use
	refusalLasts        = 7 * host.Day

	minRetryDelay = time.Second     // initial retry delay for a request; doubles on each retry
	maxRetryDelay = 5 * time.Minute // how long a request can wait after its recipient has unblocked the sender
)

// delivery identifies a conversation request being sent over one connection to a device.
type delivery struct {
	room    *replica.Room
	device  ordering.DeviceKey
	session uint64
	delay   time.Duration // before the first attempt
	// shared is the number of rooms that the device shares with this one. A change restarts the backoff, because the device
	// takes a request only from somebody whom it knows.
	shared int
}

// Wake signals Run to check the rooms again.
func (ds *Conversations) Wake() {
	ds.OnWake()
	ds.wakeup.Wake()
}

// Run delivers requests and merges rooms until ctx ends.
func (ds *Conversations) Run(ctx context.Context) error {
	if _, err := ds.deletedGroups(ctx); err != nil && ctx.Err() == nil {
		ds.host.Log.Warn("could not forget the members of deleted groups", "err", err)
	}
	underWay := make(map[delivery]func())
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-ds.wakeup:
		}
		var due []delivery
		for _, r := range ds.rooms.All() {
			if v := r.View(); v.Pair.Agreed && v.Inside() && !v.Authors.IsOwnDevice(v.Origin.Device, v.Pair.Own) {
				// The request counts as accepted: a linked device accepted it, or the other person has been
				// verified.
				r.AnnounceSelfSoon()
			}
			if err := ds.Merge(ctx, r); err != nil && ctx.Err() == nil {
				r.Log.Warn("could not merge two conversations of the same people", "err", err)
			}
			for d := range ds.Addressees(r) {
				if p, ok := ds.host.Connections.Where(func(p host.Peer) bool { return p.Rooms != nil })[d]; ok {
					due = append(due, delivery{room: r, device: d, session: p.Session, shared: len(p.Rooms)})
				}
			}
			due = append(due, ds.reoffers(r)...)
		}
		for e, end := range underWay {
			if !slices.Contains(due, e) {
				end()
				delete(underWay, e)
			}
		}
		for _, e := range due {
			if underWay[e] == nil {
				wanted, end := context.WithCancel(ctx)
				underWay[e] = end
				ds.host.Go(func(context.Context) { ds.deliver(wanted, e) })
			}
		}
	}
}

// Addressees returns the devices to which the request for conversation r must be sent.
func (ds *Conversations) Addressees(r *replica.Room) map[ordering.DeviceKey]string {
	v := r.View()
	if v.Room.Waiting.Reason != chat.WaitConsent || ds.Between(v.Pair.Own, v.Pair.Other) != r {
		return nil
	}
	return ds.rooms.LastDevicesOf(v.Pair.Other)
}

// NeedsGroup reports whether a request that is not known to have arrived can reach its recipient only through a group that was left.
func (ds *Conversations) NeedsGroup(group *roomview.View) bool {
	if group.Private() || group.Removed { // nobody takes a request from a removed member
		return false
	}
	return slices.ContainsFunc(ds.rooms.All(), func(r *replica.Room) bool {
		v := r.View()
		isPending := v.Inside() && v.Room.Waiting.Reason == chat.WaitConsent && !ds.delivered(v)
		return isPending && group.Authors.Joined(v.Pair.Other) && len(ds.rooms.DevicesOf(v.Pair.Other)) == 0
	})
}

// deliver sends a request, retrying with backoff until the device takes it or ctx is done.
func (ds *Conversations) deliver(ctx context.Context, e delivery) {
	r := e.room
	for pause := e.delay; ; pause = max(minRetryDelay, backoff.Double(pause, maxRetryDelay)) {
		select {
		case <-ctx.Done():
			return
		case <-time.After(pause):
		}
		taken, err := ds.offer(ctx, r, e.device)
		if taken || r.View().Over() {
			return
		}
		r.Log.Debug("a request was not taken", "peer", ds.rooms.NameOf(e.device), "err", err)
	}
}

// offer shows a device the genesis entry of r, and reports whether the device has taken the conversation.
func (ds *Conversations) offer(ctx context.Context, r *replica.Room, to ordering.DeviceKey) (bool, error) {
	genesis, err := r.GenesisRun(ctx)
	if err != nil || len(genesis.Entries) == 0 {
		return false, err
	}
	v := r.View()
	req := wire.DirectRequest{Genesis: genesis, Established: ds.delivered(v), Accepted: v.Authors.Joined(v.Pair.Other)}
	if req.Acceptance, err = ds.acceptanceIn(ctx, r); err != nil {
		return false, err
	}
	reply, err := ds.host.Net.Direct(ctx, to, req)
	if err == nil && reply.Left {
		return false, r.NoteSaidLeft(ctx, to)
	}
	return reply.Taken, err
}

// Serve handles an incoming request for a direct conversation. A refusal of a new request gives no reason.
func (ds *Conversations) Serve(ctx context.Context, d ordering.DeviceKey, req wire.DirectRequest) wire.DirectReply {
	verified, err := ordering.VerifyRun(req.Genesis)
	if err != nil {
		return wire.DirectReply{}
	}
	run := verified.Run()
	first := run.First()
	g, err := ordering.DecodeGenesis(first.Body)
	if err != nil || len(run.Entries) != 1 {
		return wire.DirectReply{}
	}
	startsHistory := first.Seq == 1 && first.TS == 1 && len(first.Deps) == 0
	if first.Kind != ordering.KindGenesis || !startsHistory {
		return wire.DirectReply{}
	}
	left := ds.reportsLeft(ctx, d, g.Pair, entrytext.RoomOf(first))
	return wire.DirectReply{Taken: ds.consider(ctx, d, run, g, req), Left: left}
}

// reportsLeft reports whether to tell d that the local person has left the room of a pair. Only a device of the other person is
// told, unless that person is blocked.
func (ds *Conversations) reportsLeft(ctx context.Context, d ordering.DeviceKey, pair ordering.Pair, room ordering.RoomID) bool {
	other := pair.From
	if _, began := ds.people.KeyOf(pair.From); began {
		other = pair.To
	}
	if ds.rooms.LastDevicesOf(other)[d] == "" || ds.people.Linked.Has(d) || ds.people.Blocks.Has(other) {
		return false
	}
	leftOnAnyDevice := ds.people.Linked.HasLeft(room)
	r := ds.rooms.Room(room)
	if r == nil {
		return leftOnAnyDevice || ds.host.HasDeleted(ctx, room)
	}
	v := r.View()
	hasDeparted := leftOnAnyDevice || v.Former(ds.host.Device) // a room can also be dropped before it was joined
	return v.IsLeft() && !v.Merged() && hasDeparted
}

// consider handles the verified genesis of a direct conversation that d has shown, and reports whether this device has
// taken the room.
func (ds *Conversations) consider(
	ctx context.Context,
	d ordering.DeviceKey,
	run ordering.Run,
	g ordering.Genesis,
	req wire.DirectRequest,
) bool {
	first := run.First()
	homes := ds.rooms.LastDevicesOf(g.Pair.From)
	self, maker := ds.host.Device, first.Origin.Device
	l := invite.Link{Room: entrytext.RoomOf(first), Name: g.Name, Peers: []invite.Peer{{Device: d}}}
	rand.Read(l.Secret[:])
	viaMailbox := ds.UsesMailbox(d)
	if viaMailbox { // the mailbox acts on behalf of the room's creator, or of the device that backs the request
		if _, own := ds.people.KeyOf(g.Pair.From); own && ds.people.Linked.Has(maker) {
			return ds.takeOwn(ctx, run, g, l)
		}
		current := ds.Between(g.Pair.To, g.Pair.From)
		replaced := current != nil && current.ID != l.Room && ds.delivered(current.View())
		if replaced || ds.people.Linked.LeftElsewhere(l.Room) {
			return false // the mailbox may still offer an abandoned room
		}
		d = maker
		if replica.ProvesJoining(req.Backing, l.Room, g.Pair.From) {
			d = req.Backing.Origin().Device
		}
	}
	// The creating device may have been removed since.
	wasHome := slices.ContainsFunc(ds.rooms.All(), func(r *replica.Room) bool {
		return r.View().Authors.IsOwnDevice(maker, g.Pair.From)
	})
	isByOwnDevice := maker == self || ds.people.Linked.Has(maker) || wasHome
	hasRoom := ds.rooms.Room(l.Room) != nil // this device may have the room without having met its creator
	isKnown := isByOwnDevice || hasRoom
	if _, own := ds.people.KeyOf(g.Pair.From); own && isKnown {
		return ds.takeBack(ctx, d, run, g, l)
	}
	if homes[d] == "" && replica.ProvesJoining(req.Acceptance, l.Room, g.Pair.To) {
		homes[d] = ds.rooms.NameOnDevice(d, g.Pair.From)
	}
	fromRequester := homes[d] != "" && wasHome
	forThisDevice := homes[self] == "" && ds.rooms.LastDevicesOf(g.Pair.To)[self] != ""
	isAuthentic := fromRequester && forThisDevice || ds.sharedDeletedGroup(ctx, g.Pair, d, maker)
	if !isAuthentic || ds.people.Blocks.Has(g.Pair.From) {
		return false
	}
	if !viaMailbox && !req.Established && ds.offerInstead(ctx, d, g.Pair, l.Room) {
		return false
	}
	l.Name = cmp.Or(homes[d], naming.Shown(g.NodeName, "?"))
	return ds.take(ctx, run, g, l, req, viaMailbox)
}

// takeOwn starts joining a room that a linked device created, unless the person has left or deleted the room.
func (ds *Conversations) takeOwn(ctx context.Context, genesis ordering.Run, g ordering.Genesis, l invite.Link) bool {
	ds.rooms.Entering.Lock()
	defer ds.rooms.Entering.Unlock()
	if r := ds.rooms.Room(l.Room); r != nil {
		return ds.takeAgain(ctx, r, l)
	}
	return !ds.host.HasDeleted(ctx, l.Room) && !ds.people.Linked.LeftElsewhere(l.Room) && ds.join(ctx, genesis, g, l)
}

// take starts joining the room of a verified request. It returns false if the request is refused or exceeds a
// limit. An established room wins over a crossing request, and an accepted one over the refusal of an earlier request. A request
// that waits at a mailbox wins over one that has not reached a mailbox, because its sender may stay away for long.
func (ds *Conversations) take(
	ctx context.Context,
	genesis ordering.Run,
	g ordering.Genesis,
	l invite.Link,
	req wire.DirectRequest,
	viaMailbox bool,
) bool {
	ds.rooms.Entering.Lock()
	defer ds.rooms.Entering.Unlock()
	own := ds.Between(g.Pair.To, g.Pair.From)
	crossed := own != nil && own.View().Room.Waiting.Reason == chat.WaitConsent // each person sent the other a request
	isAhead := req.Established || crossed && viaMailbox && len(own.View().Mailboxes) == 0
	if crossed && !isAhead && bytes.Compare(own.ID[:], l.Room[:]) < 0 { // the room with the lower ID wins
		return false
	}
	// A device takes a request that a linked device has refused, because it may have to write a Leave entry.
	isWanted := crossed || req.Accepted || ds.people.Linked.HasLeft(l.Room)
	if !isWanted && ds.refuses(ctx, g.Pair.From) {
		return false
	}
	if r := ds.rooms.Room(l.Room); r != nil {
		v := r.View()
		leftBeforeAdmission := v.Meta.State == roomview.StateLeft && !v.Former(ds.host.Device)
		if v.Room.State == chat.Failed || (crossed && leftBeforeAdmission) {
			return r.JoinWith(ctx, l) == nil
		}
		return v.Meta.State != roomview.StateLeft && ds.takeAgain(ctx, r, l)
	}
	if ds.host.HasDeleted(ctx, l.Room) {
		return false
	}
	if !ds.withinLimits(genesis.Origin().Device, ds.Trusts(g.Pair.To, g.Pair.From)) {
		ds.host.Count(ordering.TooMany)
		return false
	}
	return ds.join(ctx, genesis, g, l)
}

// join creates a local replica from a genesis entry. The replica then requests admission. The caller must
// hold ds.rooms.Entering.
func (ds *Conversations) join(ctx context.Context, genesis ordering.Run, g ordering.Genesis, l invite.Link) bool {
	meta := replica.Unjoined(l, g.Mode)
	w := &storage.Write{
		Room:    l.Room,
		Meta:    &meta,
		Entries: []storage.Entry{{Entry: genesis.First(), Run: 1, Sig: genesis.Sig}},
	}
	if ds.people.Linked.HasLeft(l.Room) {
		replica.LeaveOnArrival(w)
	}
	_, err := ds.node.Open(ctx, w)
	return err == nil
}

// withinLimits reports whether the limits allow another request from device d.
func (ds *Conversations) withinLimits(d ordering.DeviceKey, trusted bool) bool {
	var begun, unanswered, ofDevice int
	for _, r := range ds.rooms.All() {
		v := r.View()
		if !v.Private() || v.Pair.Began {
			continue
		}
		hasDevice := v.Member[d] || v.Former(d)
		if hasDevice {
			begun++
		}
		if v.Pair.Agreed || v.IsLeft() {
			continue
		}
		unanswered++
		if hasDevice {
			ofDevice++
		}
	}
	if len(ds.rooms.All()) >= registry.MaxRooms-spareRooms || begun >= maxDirectsDevice {
		return false
	}
	fewUnanswered := unanswered < maxUnanswered && ofDevice < MaxUnansweredDevice
	return trusted || fewUnanswered
}

// Expects reports whether d may join r without an invite, because it belongs to the other person. The recipient of a
// request admits nobody before accepting it.
func (ds *Conversations) Expects(r *replica.Room, d ordering.DeviceKey) bool {
	v := r.View()
	takesPart := v.Pair.Kind == chat.Direct && (v.Pair.Began || v.Authors.Joined(v.Pair.Own))
	hasRefusedInVain := v.HasLeft(d) && !v.Authors.IsOwnDevice(d, v.Pair.Other) && v.Authors.Joined(v.Pair.Other)
	isGone := v.Former(d) && !hasRefusedInVain
	if !takesPart || v.Pair.Blocked || isGone {
		return false
	}
	// Two people can have two accepted rooms, which began on devices that did not know of each other's.
	isAccepted := v.Authors.Joined(v.Pair.Own) && v.Authors.Joined(v.Pair.Other)
	isOpen := v.Inside() && !v.Leaving && !v.Over()
	isInUse := isAccepted && isOpen || ds.Between(v.Pair.Own, v.Pair.Other) == r
	return isInUse && ds.rooms.LastDevicesOf(v.Pair.Other)[d] != ""
}

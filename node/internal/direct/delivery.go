package direct

import (
	"bytes"
	"context"
	"crypto/rand"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/host"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/p2p/wire"
	"tertulia/storage"
)

// How a direct conversation reaches the other person. This node shows its genesis to that person's devices.
// They ask to join, and are admitted because they are that person's: there is no secret that could be passed on.
// A mailbox may show the genesis in this node's place, to devices that were admitted in advance.

// Limits of requests for direct conversations.
const (
	maxUnanswered       = 32 // requests that wait for a yes here
	MaxUnansweredDevice = 2  // of these, from one device
	maxDirectsDevice    = 16 // conversations that one device has begun with this one, those that were left included
	spareRooms          = 32 // of maxRooms, which no request takes
	refusalLasts        = 7 * host.Day

	deliverAgain   = time.Second // after a connected device did not take a request; doubles
	deliverSlowest = time.Hour
)

// delivery is a request on its way to one session of a device.
type delivery struct {
	room    *replica.Room
	device  ordering.DeviceKey
	session uint64
}

// Wake has run look at the rooms again.
func (ds *Conversations) Wake() {
	ds.OnWake()
	select {
	case ds.news <- struct{}{}:
	default:
	}
}

// Run delivers requests and merges rooms until ctx ends.
func (ds *Conversations) Run(ctx context.Context) error {
	underWay := make(map[delivery]func())
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-ds.news:
		}
		var due []delivery
		for _, r := range ds.rooms.All() {
			if v := r.View(); v.Pair.Agreed && v.Inside() && !v.Authors.AtHome(v.Origin.Device, v.Pair.Own) {
				r.PresentSelfSoon() // another device has said yes, or the other person is verified by now
			}
			if err := ds.Merge(ctx, r); err != nil && ctx.Err() == nil {
				r.Log.Warn("could not merge two conversations of the same people", "err", err)
			}
			for d := range ds.Addressees(r) {
				if p, ok := ds.host.Connections.Where(func(p host.Peer) bool { return p.Rooms != nil })[d]; ok {
					due = append(due, delivery{r, d, p.Session})
				}
			}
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

// Addressees returns the devices that are to get a room as a request.
func (ds *Conversations) Addressees(r *replica.Room) map[ordering.DeviceKey]string {
	v := r.View()
	if v.Room.Waiting.Reason != chat.WaitConsent || ds.Between(v.Pair.Own, v.Pair.Other) != r {
		return nil
	}
	return ds.rooms.HomesOf(v.Pair.Other)
}

// deliver asks until the device takes the request, or ctx ends.
func (ds *Conversations) deliver(ctx context.Context, e delivery) {
	r := e.room
	genesis, err := r.Founding(ctx)
	if err != nil || len(genesis.Entries) == 0 {
		return
	}
	for pause := deliverAgain; ; pause = min(2*pause, deliverSlowest) {
		reply, err := ds.host.Net.Direct(ctx, e.device, wire.DirectRequest{Genesis: genesis})
		if reply.Taken {
			return
		}
		r.Log.Debug("a request was not taken", "peer", ds.rooms.NameOf(e.device), "err", err)
		select {
		case <-ctx.Done():
			return
		case <-time.After(pause):
		}
	}
}

// Serve takes a request for a direct conversation, or does not say why not.
func (ds *Conversations) Serve(ctx context.Context, d ordering.DeviceKey, req wire.DirectRequest) wire.DirectReply {
	verified, err := ordering.VerifyRun(req.Genesis)
	if err != nil {
		return wire.DirectReply{}
	}
	run := verified.Run()
	first := run.First()
	g, err := ordering.DecodeGenesis(first.Body)
	if err != nil || len(run.Entries) != 1 || first.Kind != ordering.KindGenesis || first.Seq != 1 || first.TS != 1 || len(first.Deps) > 0 {
		return wire.DirectReply{}
	}
	homes := ds.rooms.HomesOf(g.Pair.From)
	self, maker := ds.host.Device, first.Origin.Device
	l := invite.Link{Room: entrytext.RoomOf(first), Name: g.Name, Peers: []invite.Peer{{Device: d}}}
	rand.Read(l.Secret[:])
	if ds.UsesMailbox(d) { // it stands for the device that made the room
		if _, own := ds.people.KeyOf(g.Pair.From); own && ds.people.Linked.Has(maker) {
			return wire.DirectReply{Taken: ds.takeOwn(ctx, run, g, l)}
		}
		if r := ds.Between(g.Pair.To, g.Pair.From); r != nil && r.ID != l.Room && ds.delivered(r.View()) || ds.people.Linked.LeftElsewhere(l.Room) {
			return wire.DirectReply{} // the mailbox may not have heard yet that the room was given up
		}
		d = maker
	}
	wasHome := func(r *replica.Room) bool { return r.View().Authors.AtHome(maker, g.Pair.From) } // it may have been removed since
	if homes[d] == "" || !slices.ContainsFunc(ds.rooms.All(), wasHome) || homes[self] != "" || ds.rooms.HomesOf(g.Pair.To)[self] == "" || ds.people.Blocks.Has(g.Pair.From) {
		return wire.DirectReply{}
	}
	l.Name = homes[d]
	return wire.DirectReply{Taken: ds.take(ctx, run, g, l)}
}

// takeOwn begins to join a room that a linked device has made, unless the person has left it.
func (ds *Conversations) takeOwn(ctx context.Context, genesis ordering.Run, g ordering.Genesis, l invite.Link) bool {
	ds.rooms.Entering.Lock()
	defer ds.rooms.Entering.Unlock()
	if ds.rooms.Room(l.Room) != nil {
		return true
	}
	return !ds.host.HasDeleted(ctx, l.Room) && !ds.people.Linked.LeftElsewhere(l.Room) && ds.join(ctx, genesis, g, l)
}

// take begins to join the room of a genuine request, unless it is not wanted.
func (ds *Conversations) take(ctx context.Context, genesis ordering.Run, g ordering.Genesis, l invite.Link) bool {
	ds.rooms.Entering.Lock()
	defer ds.rooms.Entering.Unlock()
	own := ds.Between(g.Pair.To, g.Pair.From)
	crossed := own != nil && own.View().Room.Waiting.Reason == chat.WaitConsent // both have asked
	if crossed && bytes.Compare(own.ID[:], l.Room[:]) < 0 || !crossed && ds.refuses(ctx, g.Pair.From) {
		return false
	}
	if r := ds.rooms.Room(l.Room); r != nil {
		v := r.View()
		if v.Room.State == chat.Failed || crossed && v.Meta.State == roomview.StateLeft && !v.Former(ds.host.Device) {
			return r.AskBy(ctx, l) == nil
		}
		return v.Meta.State != roomview.StateLeft
	}
	if ds.host.HasDeleted(ctx, l.Room) {
		return false
	}
	if !ds.hasPlace(genesis.Origin().Device, ds.Trusts(g.Pair.To, g.Pair.From)) {
		ds.host.Count(ordering.TooMany)
		return false
	}
	return ds.join(ctx, genesis, g, l)
}

// join makes the room of a genesis, which then asks to be admitted. The caller holds the registry's Entering.
func (ds *Conversations) join(ctx context.Context, genesis ordering.Run, g ordering.Genesis, l invite.Link) bool {
	meta := replica.Unjoined(l, g.Mode)
	_, err := ds.node.Open(ctx, &storage.Write{Room: l.Room, Meta: &meta, Entries: []storage.Entry{{Entry: genesis.First(), Run: 1, Sig: genesis.Sig}}})
	return err == nil
}

// hasPlace reports whether one more request of a device is within the limits.
func (ds *Conversations) hasPlace(d ordering.DeviceKey, trusted bool) bool {
	var begun, unanswered, ofDevice int
	for _, r := range ds.rooms.All() {
		v := r.View()
		if !v.Private() || v.Pair.Began {
			continue
		}
		its := v.Member[d] || v.Former(d)
		if its {
			begun++
		}
		if v.Pair.Agreed || v.Meta.State == roomview.StateLeft {
			continue
		}
		if unanswered++; its {
			ofDevice++
		}
	}
	return len(ds.rooms.All()) < registry.MaxRooms-spareRooms && begun < maxDirectsDevice && (trusted || unanswered < maxUnanswered && ofDevice < MaxUnansweredDevice)
}

// Expects reports whether a device may join a room without an invite: it is one of the person who was asked.
func (ds *Conversations) Expects(r *replica.Room, d ordering.DeviceKey) bool {
	v := r.View()
	return v.Pair.Kind == chat.Direct && v.Pair.Began && !v.Pair.Blocked && !v.Former(d) &&
		ds.Between(v.Pair.Own, v.Pair.Other) == r && ds.rooms.HomesOf(v.Pair.Other)[d] != ""
}

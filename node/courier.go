package node

import (
	"bytes"
	"context"
	"crypto/rand"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/p2p/wire"
	"tertulia/storage"
)

// How a direct conversation reaches the other person. This node shows its genesis to that person's devices.
// They ask to join, and are admitted because they are that person's: there is no secret that could be passed on.

// Limits of requests for direct conversations.
const (
	maxUnanswered       = 32 // requests that wait for a yes here
	maxUnansweredDevice = 2  // of these, from one device
	maxDirectsDevice    = 16 // conversations that one device has begun with this one, those that were left included
	spareRooms          = 32 // of maxRooms, which no request takes
	refusalLasts        = 7 * day

	deliverAgain   = time.Second // after a connected device did not take a request; doubles
	deliverSlowest = time.Hour
)

// errand is a request on its way to one session of a device.
type errand struct {
	room    *room
	device  ordering.DeviceKey
	session uint64
}

// wake has run look at the rooms again.
func (ds *directs) wake() {
	select {
	case ds.news <- struct{}{}:
	default:
	}
}

// run delivers requests and merges rooms until ctx ends.
func (ds *directs) run(ctx context.Context) error {
	underWay := make(map[errand]func())
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-ds.news:
		}
		var due []errand
		for _, r := range ds.n.all() {
			if v := r.view.Load(); v.pair.agreed && v.inside() && !v.authors.atHome(v.origin.Device, v.pair.own) {
				r.hint(r.outbox.presentSelf) // another device has said yes, or the other person is verified by now
			}
			if err := ds.merge(ctx, r); err != nil && ctx.Err() == nil {
				r.log.Warn("could not merge two conversations of the same people", "err", err)
			}
			for d := range ds.addressees(r) {
				if p, ok := ds.n.where(func(p peer) bool { return p.rooms != nil })[d]; ok {
					due = append(due, errand{r, d, p.session})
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
				ds.n.goFor(func(context.Context) { e.deliver(wanted) })
			}
		}
	}
}

// addressees returns the devices that are to get a room as a request.
func (ds *directs) addressees(r *room) map[ordering.DeviceKey]string {
	v := r.view.Load()
	if v.room.Waiting.Reason != chat.WaitConsent || ds.between(v.pair.own, v.pair.other) != r {
		return nil
	}
	return ds.n.homesOf(v.pair.other)
}

// deliver asks until the device takes the request, or ctx ends.
func (e errand) deliver(ctx context.Context) {
	r := e.room
	genesis, err := ask(ctx, r.shared, func() ordering.Run {
		run, _ := r.genesis()
		return run
	})
	if err != nil || len(genesis.Entries) == 0 {
		return
	}
	for pause := deliverAgain; ; pause = min(2*pause, deliverSlowest) {
		reply, err := r.n.net.Direct(ctx, e.device, wire.DirectRequest{Genesis: genesis})
		if reply.Taken {
			return
		}
		r.log.Debug("a request was not taken", "peer", r.n.nameOf(e.device), "err", err)
		select {
		case <-ctx.Done():
			return
		case <-time.After(pause):
		}
	}
}

// ServeDirect takes a request for a direct conversation, or does not say why not.
func (n handler) ServeDirect(ctx context.Context, d ordering.DeviceKey, req wire.DirectRequest) wire.DirectReply {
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
	homes := n.homesOf(g.Pair.From)
	self, maker := n.id.origin.Device, first.Origin.Device
	wasHome := func(r *room) bool { return r.view.Load().authors.atHome(maker, g.Pair.From) } // it may have been removed since
	if homes[d] == "" || !slices.ContainsFunc(n.all(), wasHome) || homes[self] != "" || n.homesOf(g.Pair.To)[self] == "" || n.blocks.has(g.Pair.From) {
		return wire.DirectReply{}
	}
	l := invite.Link{Room: roomOf(first), Name: homes[d], Peers: []invite.Peer{{Device: d}}}
	rand.Read(l.Secret[:])
	return wire.DirectReply{Taken: n.directs.take(ctx, run, g, l)}
}

// take begins to join the room of a genuine request, unless it is not wanted.
func (ds *directs) take(ctx context.Context, genesis ordering.Run, g ordering.Genesis, l invite.Link) bool {
	n := ds.n
	n.entering.Lock()
	defer n.entering.Unlock()
	own := ds.between(g.Pair.To, g.Pair.From)
	crossed := own != nil && own.view.Load().room.Waiting.Reason == chat.WaitConsent // both have asked
	if crossed && bytes.Compare(own.id[:], l.Room[:]) < 0 || !crossed && ds.refuses(ctx, g.Pair.From) {
		return false
	}
	if r := n.room(l.Room); r != nil {
		v := r.view.Load()
		if v.room.State == chat.Failed || crossed && v.meta.State == stateLeft && !v.former(n.id.origin.Device) {
			return r.do(ctx, func() error { return r.joining.askBy(l) }) == nil
		}
		return v.meta.State != stateLeft
	}
	if n.hasDeleted(ctx, l.Room) {
		return false
	}
	if !ds.hasPlace(genesis.Origin().Device, ds.trusts(g.Pair.To, g.Pair.From)) {
		n.count(ordering.TooMany)
		return false
	}
	meta := unjoined(l, g.Mode)
	_, err := n.open(ctx, &storage.Write{Room: l.Room, Meta: &meta, Entries: []storage.Entry{{Entry: genesis.First(), Run: 1, Sig: genesis.Sig}}})
	return err == nil
}

// hasPlace reports whether one more request of a device is within the limits.
func (ds *directs) hasPlace(d ordering.DeviceKey, trusted bool) bool {
	var begun, unanswered, ofDevice int
	for _, r := range ds.n.all() {
		v := r.view.Load()
		if !v.private() || v.pair.began {
			continue
		}
		its := v.member[d] || v.former(d)
		if its {
			begun++
		}
		if v.pair.agreed || v.meta.State == stateLeft {
			continue
		}
		if unanswered++; its {
			ofDevice++
		}
	}
	return len(ds.n.all()) < maxRooms-spareRooms && begun < maxDirectsDevice && (trusted || unanswered < maxUnanswered && ofDevice < maxUnansweredDevice)
}

// expects reports whether a device may join a room without an invite: it is one of the person who was asked.
func (ds *directs) expects(r *room, d ordering.DeviceKey) bool {
	v := r.view.Load()
	return v.pair.kind == chat.Direct && v.pair.began && !v.pair.blocked && !v.former(d) &&
		ds.between(v.pair.own, v.pair.other) == r && ds.n.homesOf(v.pair.other)[d] != ""
}

// tellPair tells of what has become of a private room since the view old.
func (vs *views) tellPair(old, v *roomView, members bool) {
	now := v.room.Waiting.Reason
	if !v.private() || old == nil || !members && old.room.Waiting.Reason == now {
		return
	}
	vs.n.directs.wake()
	if now == chat.WaitRequest && old.room.Waiting.Reason != now {
		vs.n.emit(chat.Event{Type: chat.EventRequest, Room: v.room.Name, RoomID: v.room.ID, Title: v.room.Name, PersonID: v.room.With.ID})
	}
}

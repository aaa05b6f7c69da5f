package node

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	core "tertulia/ordering/room"
	"tertulia/storage"
)

// A data directory that is older than what members remember of it, a restored
// backup, goes on as a new instance (docs/protocol.md#set-back). Its chains may
// have been continued by what was lost, so that whatever it wrote since may be a
// fork: the room whose members say so begins anew from what they hold, and what only
// this copy has is said again under the new instance, with the stamps of those who
// said it. Until that is done the old copy is kept aside (storage.SetAside).

// Waits of saying again what was set aside.
const (
	salvageAgain   = 5 * time.Second // after it failed, or not all of it is final yet; doubling
	salvageSlowest = 10 * time.Minute
)

// origin is who writes here: this device, under the instance of its directory.
func (n *Node) origin() ordering.Origin {
	return ordering.Origin{Device: n.id.origin.Device, Instance: *n.instance.Load()}
}

// originIn is who writes in a room.
func (n *Node) originIn(ctx context.Context, id ordering.RoomID) (ordering.Origin, error) {
	o := n.origin()
	kept, err := n.store.Get(ctx, settingKept+id.String())
	if len(kept) == ordering.InstanceSize {
		copy(o.Instance[:], kept)
	}
	return o, err
}

// goOnAnew is called when members remember more of this replica than its disk
// holds: the room begins anew, and so does the instance of every other. On the disk
// this is one commit.
func (r *room) goOnAnew() {
	if s := r.meta.State; s != string(chat.Joined) && s != string(chat.Joining) {
		return // nothing is said in it any more
	}
	r.n.renewing.Lock()
	defer r.n.renewing.Unlock()
	instance := *r.n.instance.Load()
	put := make(map[string][]byte)
	drawn := r.self.Instance == instance || r.n.hasDeleted(r.ctx, r.id) // the directory's instance has had a chain here
	if drawn {
		rand.Read(instance[:])
		put[settingInstance] = instance[:]
		r.n.keepAlone(put)
	}
	put[settingKept+r.id.String()] = nil
	m := r.meta
	m.State, m.Reason, m.Via, m.Target, m.Invite = string(chat.Joining), string(chat.WaitRestored), ordering.DeviceKey{}, nil, r.wayBack()
	var entries []storage.Entry
	if run, ok := r.genesis(); ok {
		entries = []storage.Entry{{Entry: run.First(), Run: 1, Sig: run.Sig}}
	}
	err := r.n.store.SetAside(context.WithoutCancel(r.ctx), &storage.Write{Room: r.id, Meta: &m, Entries: entries, Put: put})
	if err != nil {
		r.breakDown(err)
		return
	}
	r.log.Warn("this data directory is older than what members remember of it; it goes on as a new instance",
		"was", r.self.Tag(), "is", ordering.Origin{Device: r.self.Device, Instance: instance}.Tag())
	r.meta, r.joining.stallAt, r.keys.rekeyAt, r.lines.changedFrom = m, time.Time{}, time.Time{}, chat.BeforeAll
	r.separation.forget()
	if drawn {
		r.n.instance.Store(&instance)
		r.n.renewOthers(r)
	}
	if err := r.load(r.ctx); err != nil {
		r.breakDown(err)
		return
	}
	r.sharing.reconcile()
	r.views.show()
	r.n.membersChanged()
	r.n.goFor(r.joining.askToJoin)
	r.tellState()
}

// leaveOriginal has a copied directory go on as a new instance before it says anything:
// the original may have written more, and two writers never share a chain.
func (n *Node) leaveOriginal(ctx context.Context) error {
	instance := &n.id.origin.Instance
	rand.Read(instance[:])
	put := map[string][]byte{settingInstance: instance[:], settingMachine: []byte(machineID())}
	for _, r := range n.all() {
		put[settingKept+r.id.String()] = nil
	}
	n.keepAlone(put)
	for _, r := range n.all() {
		if put[settingKept+r.id.String()] != nil {
			put[settingCopied+r.id.String()] = fmt.Append(nil, r.core.Order().Term)
		}
	}
	if err := n.store.Commit(ctx, &storage.Write{Put: put}); err != nil {
		return err
	}
	n.instance.Store(instance)
	for _, r := range n.all() {
		if err := r.load(ctx); err != nil {
			return err
		}
		r.views.show()
	}
	return nil
}

// keepAlone puts the instance of each room in which this replica is the only
// voter: nobody else could ever seat another, so such a room goes on as it is until
// somebody remembers more of it.
func (n *Node) keepAlone(put map[string][]byte) {
	for _, r := range n.all() {
		v := r.view.Load()
		if len(v.order.Voters) == 1 && v.order.Voters[0] == v.origin && len(v.order.Outgoing) == 0 {
			put[settingKept+r.id.String()] = v.origin.Instance[:]
		}
	}
}

// awaitMember has a room that a copy has kept under the old instance wait for a member, over any number of
// starts. Its first election ends the wait for good, since that changes the term.
func (r *room) awaitMember() {
	term, err := r.n.store.Get(r.ctx, settingCopied+r.id.String())
	if err != nil && r.ctx.Err() == nil {
		r.breakDown(err)
	} else if string(term) == fmt.Sprint(r.core.Order().Term) {
		r.core.AwaitMember()
	}
}

// renewOthers has all rooms but one go on under the directory's instance.
func (n *Node) renewOthers(but *room) {
	for _, r := range n.all() {
		if r != but {
			n.goFor(func(ctx context.Context) { r.post(ctx, r.renew) }) //nolint:errcheck // stopping
		}
	}
}

// renew goes on under the instance that is the room's now.
func (r *room) renew() {
	self, err := r.n.originIn(r.ctx, r.id)
	if r.broken || err == nil && self == r.self {
		return // mending reads it anyway
	}
	if err == nil {
		r.outbox.answer(errRenewed) // of what the old core had taken
		err = r.load(r.ctx)
	}
	if err != nil {
		r.breakDown(err)
		return
	}
	r.sharing.reconcile()
}

var errRenewed = errors.New("node: the room goes on under another instance")

// genesis returns the run with which the room begins, if it is here.
func (r *shared) genesis() (run ordering.Run, ok bool) {
	for run, err := range r.n.store.Runs(r.ctx, r.id, []ordering.Want{{Origin: r.core.Graph().Creator()}}, 1) {
		return run, err == nil && len(run.Entries) == 1 && run.First().Kind == ordering.KindGenesis
	}
	return run, false
}

// wayBack is a link by which this device, a member already, asks the members to be
// shown the room: its secret opens nothing.
func (r *room) wayBack() string {
	l := invite.Link{Room: r.id, Name: r.meta.Name}
	rand.Read(l.Secret[:])
	ask := r.core.Connected()
	for _, m := range r.core.Graph().Members() {
		ask = append(ask, m.Device)
	}
	for _, d := range ask {
		known := d == r.self.Device || slices.ContainsFunc(l.Peers, func(p invite.Peer) bool { return p.Device == d })
		if addrs := worthTelling(r.n.net.AddrsOf(d)); !known && len(addrs) > 0 && len(l.Peers) < invite.MaxPeers {
			l.Peers = append(l.Peers, invite.Peer{Device: d, Addrs: addrs})
		}
	}
	if old, _ := invite.Parse(r.meta.Invite, time.Time{}); len(l.Peers) == 0 {
		l.Peers = old.Peers
	}
	return l.String()
}

// leftovers are what only an older copy of the directory has.
type leftovers struct {
	*shared
	keys      *keys
	wishes    *wishes
	outbox    *outbox
	transfers *transfers
	busy      bool // they are being said again
}

// salvage begins to say again what was set aside, once the room is joined.
func (l *leftovers) salvage() {
	if l.busy || l.meta.State != string(chat.Joined) {
		return
	}
	l.busy = true
	l.n.goFor(func(ctx context.Context) {
		for pause := salvageAgain; ; pause = min(2*pause, salvageSlowest) {
			done, err := l.sayAll(ctx)
			if done || ctx.Err() != nil {
				break
			}
			if err != nil {
				l.log.Warn("could not say again all that was set aside", "err", err)
			}
			select {
			case <-time.After(pause):
			case <-ctx.Done():
			}
		}
		l.post(ctx, func() { l.busy = false }) //nolint:errcheck // stopping
	})
}

// sayAll says again what was set aside, and drops it once the own words in it are
// final: until then another branch may still win over that by which the room has
// them. Own words carry their old stamps, and others' runs are themselves, so what
// the room has already is no news to it, however often this is done.
func (l *leftovers) sayAll(ctx context.Context) (done bool, err error) {
	asides, err := l.n.store.Asides(ctx, l.id)
	if err != nil {
		return false, err
	}
	done = true
	for _, a := range asides {
		wants := make([]ordering.Want, len(a.Origins))
		for i, o := range a.Origins {
			wants[i].Origin = o
		}
		final := true
		for run, err := range l.n.store.Runs(ctx, a.ID, wants, 0) {
			if err != nil {
				return false, err
			}
			if run.Origin().Device == l.n.id.origin.Device {
				said, err := l.sayAgain(ctx, run)
				if err != nil {
					return false, err
				}
				final = final && said == 0
			} else if err := l.offer(ctx, run); err != nil {
				return false, err
			}
		}
		if !final {
			done = false
			continue
		}
		if err := l.n.store.Drop(ctx, a.ID); err != nil {
			return false, err
		}
		l.log.Info("what only the old copy of this room had was said again")
	}
	return done, nil
}

// sayAgain says what people said in an own run and is not final, and renews those
// own acts that others wait for. It returns how many that were, once they are
// durable.
func (l *leftovers) sayAgain(ctx context.Context, run ordering.Run) (int, error) {
	var says []*saying
	answers := make(chan error, len(run.Entries))
	for _, e := range run.Entries {
		s := &saying{Draft: core.Draft{Kind: e.Kind, Client: e.Client, WallMS: e.WallMS}, reply: func(_ ordering.Ref, _ bool, err error) { answers <- err }}
		if e.Client != nil {
			row, found, err := l.n.store.Client(ctx, l.id, e.Client.Key, e.Client.ID)
			if err != nil {
				return 0, err
			}
			if found && row.Final.Index > 0 {
				continue
			}
		}
		switch {
		case !e.Kind.Encrypted():
			s.Body = e.Body
		case e.Client == nil:
			continue
		default:
			var err error
			if s.plain, err = l.keys.ring.open(e); err != nil {
				l.log.Warn("cannot say again what cannot be opened", "entry", e.ID().String(), "err", err)
				continue
			}
		}
		says = append(says, s)
	}
	said, err := ask(ctx, l.shared, func() int {
		says = slices.DeleteFunc(says, func(s *saying) bool { return s.Client == nil && !l.owes(s) })
		l.outbox.say(says...)
		if len(says) == 1 && says[0].Kind == ordering.KindRemove {
			if m, err := ordering.DecodeRemove(says[0].Body); err == nil {
				l.outbox.tellRemoval(m.Device)
			}
		}
		return len(says)
	})
	if err != nil {
		return 0, err
	}
	waits := 0
	for range said {
		failed, err := await(ctx, l.shared, answers)
		switch err = cmp.Or(err, failed); {
		case err == nil:
			waits++
		case chat.CodeOf(err) != chat.CodeConflict: // else another text took the id meanwhile
			return 0, err
		}
	}
	return waits, nil
}

// owes reports whether an own act without a stamp is unknown to the room.
func (l *leftovers) owes(s *saying) bool {
	g := l.core.Graph()
	switch s.Kind {
	case ordering.KindInvite:
		i, err := ordering.DecodeInvite(s.Body)
		return err == nil && g.CheckInvite(i.Key, l.self.Device, ordering.DeviceKey{}, 0) == dag.UnknownInvite
	case ordering.KindRevoke:
		v, err := ordering.DecodeRevoke(s.Body)
		problem := g.CheckInvite(v.Key, l.self.Device, ordering.DeviceKey{}, 0)
		return err == nil && problem != dag.Revoked && problem != dag.UnknownInvite
	case ordering.KindRemove:
		v, err := ordering.DecodeRemove(s.Body)
		return err == nil && g.IsMember(v.Device)
	case ordering.LineSwitch:
		v, err := ordering.DecodeSwitch(s.Body)
		return err == nil && !l.wishes.hasOrder(v.Mode)
	case ordering.LineTitle:
		v, err := ordering.DecodeTitle(s.Body)
		return err == nil && !l.wishes.asksName(roomName(v.Name, l.id))
	case ordering.KindGenesis, ordering.KindAdmit, ordering.KindKey, ordering.KindLeave, ordering.KindNull:
	}
	return false
}

// offer takes a run of somebody else's that the members did not have, unless it
// stands on what nobody has any more; it returns when that is durable.
func (l *leftovers) offer(ctx context.Context, run ordering.Run) error {
	v, err := l.transfers.verify(run)
	if err != nil {
		l.refused(err)
		return nil
	}
	answer := make(chan error, 1)
	err = l.post(ctx, func() {
		switch {
		case l.broken:
			answer <- l.n.diskError()
		case l.core.Graph().Holds(run.Last().ID()) || !founded(l.core.Graph(), run):
			answer <- nil
		default:
			l.refused(l.core.Receive(time.Now(), l.self.Device, v))
			l.outbox.waits = append(l.outbox.waits, func(err error) { answer <- err })
		}
	})
	if err != nil {
		return err
	}
	failed, err := await(ctx, l.shared, answer)
	return cmp.Or(err, failed)
}

// founded reports whether a graph holds all that a run stands on.
func founded(g *dag.Graph, run ordering.Run) bool {
	if first := run.First(); first.Seq > 1 && !g.Holds(ordering.EntryID{Origin: first.Origin, Seq: first.Seq - 1}) {
		return false
	}
	for _, e := range run.Entries {
		for _, d := range e.Deps {
			if h, ok := g.HashOf(d.EntryID); !ok || h != d.Hash {
				return false
			}
		}
	}
	return true
}

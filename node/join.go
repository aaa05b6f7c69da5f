package node

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"tertulia/chat"
	"tertulia/node/invite"
	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/p2p"
	"tertulia/p2p/wire"
	"tertulia/storage"
)

// Waits of joining and seeking.
const (
	joinTimeout = 15 * time.Second // one round over an invite's addresses
	joinAgain   = 500 * time.Millisecond
	joinUnknown = 2 * time.Minute  // for an invite to reach the members that do not know it
	joinSlowest = 15 * time.Second // between rounds, after doubling
	joinWaiting = 4 * time.Second  // between rounds, while an administrator is asked; nobody is served much more often
	seekOften   = 30 * time.Second // while a room has nobody reachable
	seekRarely  = 5 * time.Minute
	offerAgain  = 30 * time.Minute // between two times that the rendezvous is told of a room whose members are reached
	seekTimeout = 20 * time.Second
	joinStall   = 30 * time.Second // without progress, after which joining looks for another way
	joinLeft    = 3 * time.Second  // likewise, where nothing but the admission is missing
)

// CreateRoom makes a room with this device as its only member.
func (n *Node) CreateRoom(ctx context.Context, name string, order chat.Order) (chat.Room, error) {
	n.entering.Lock()
	defer n.entering.Unlock()
	if n.cfg.Relay {
		return chat.Room{}, errRelay
	}
	name, err := cleanName("The room's name", name)
	if err != nil {
		return chat.Room{}, err
	}
	mode, err := modeOf(order)
	if err != nil {
		return chat.Room{}, err
	}
	return n.foundRoom(ctx, ordering.Genesis{Name: name, Mode: mode}) // without an invite: that would have no end
}

// foundRoom makes the room that begins with g. The caller holds entering.
func (n *Node) foundRoom(ctx context.Context, g ordering.Genesis) (chat.Room, error) {
	g.NodeName = n.id.nodeID
	rand.Read(g.Salt[:])
	n.renewing.Lock()
	defer n.renewing.Unlock()
	run := core.Found(n.origin(), n.id.key, g, time.Now())
	id := ordering.RoomID(run.Run().First().Hash())
	key := newRoomKey()
	meta := storage.Room{ID: id, Name: g.Name, State: string(chat.Joined), Mode: g.Mode}
	return n.open(ctx, &storage.Write{
		Room: id, Meta: &meta,
		Entries: []storage.Entry{{Entry: run.Run().First(), Run: 1, Sig: run.Run().Sig}},
		Keys:    []ordering.RoomKey{key},
	})
}

// open makes a new room durable, and adds it to those that run.
func (n *Node) open(ctx context.Context, w *storage.Write) (chat.Room, error) {
	if len(n.all()) >= maxRooms {
		return chat.Room{}, chat.Errorf(chat.CodeBusy, "This node keeps %d rooms already.", maxRooms).WithHint("Leave one and delete it first.")
	}
	if err := n.afterDeletion(ctx, w); err != nil {
		return chat.Room{}, err
	}
	if err := n.store.Commit(ctx, w); err != nil {
		return chat.Room{}, err
	}
	r := newRoom(n, *w.Meta)
	if err := r.load(ctx); err != nil {
		return chat.Room{}, err
	}
	r.views.show()
	n.register(r)
	n.startRoom(r)
	n.membersChanged()
	m := r.view.Load().meta
	n.emit(chat.Event{Type: chat.EventRoom, Room: m.Name, RoomID: r.id.String(), State: m.State, Waiting: r.view.Load().room.Waiting})
	n.notify(chat.Changes{Rooms: map[string]string{r.id.String(): chat.BeforeAll}})
	return n.roomOf(context.Background(), r)
}

// JoinRoom takes an invite. The room is listed at once as Joining, and goes on
// asking until a member admits this device or the invite is refused. Of a room
// that this device is in, it returns the room.
func (n *Node) JoinRoom(ctx context.Context, link string) (chat.Room, error) {
	n.entering.Lock()
	defer n.entering.Unlock()
	if n.cfg.Relay {
		return chat.Room{}, errRelay
	}
	l, err := readInvite(link)
	if r := n.room(l.Room); r != nil && l.Name != "" {
		v := r.view.Load()
		if m := v.meta; m.State == string(chat.Joined) && !v.removed || m.State == string(chat.Joining) && (err != nil || m.Invite == l.String()) {
			if err == nil {
				r.hint(func() { r.joining.spare = l })
			}
			n.net.Meet(addrsOf(link)) // members may listen elsewhere now
			return n.roomOf(ctx, r)
		}
	}
	if err != nil {
		return chat.Room{}, err
	}
	if r := n.room(l.Room); r != nil { // left, removed or failed before, or asking with another invite
		if err := r.do(ctx, func() error { return r.joining.askBy(l) }); err != nil {
			return chat.Room{}, err
		}
		return n.roomOf(ctx, r)
	}
	meta := unjoined(l, ordering.Lamport)
	return n.open(ctx, &storage.Write{Room: l.Room, Meta: &meta})
}

// unjoined is a room that this device asks to be admitted to by an invite.
func unjoined(l invite.Link, mode ordering.Mode) storage.Room {
	return storage.Room{ID: l.Room, Name: roomName(l.Name, l.Room), State: string(chat.Joining), Invite: l.String(), Mode: mode}
}

// joining brings the history of a room here, once a member admits this device.
type joining struct {
	*shared
	lines     *lines
	wishes    *wishes
	outbox    *outbox
	transfers *transfers
	leftovers *leftovers
	sharing   *sharing
	views     *views
	stallAt   time.Time               // when joining is taken to be stuck
	spare     invite.Link             // handed in last while this device took itself for a member
	looks     looks                   // after a refusal (refused.go)
	asker     atomic.Pointer[profile] // who asks to be let in, if they said so; the room's goroutine sets it
}

// noteAsker notes which person waits for this device to be let in. It reports whether it waits.
func (j *joining) noteAsker(name string, key ed25519.PrivateKey) bool {
	if j.meta.State != string(chat.Joining) {
		return false
	}
	j.asker.Store(&profile{name, key, personKey(key)})
	return true
}

// askerName returns the name of the person who asks, "" if this node cannot know it.
func (j *joining) askerName() string {
	if who := j.asker.Load(); who != nil {
		return who.name
	}
	return cmp.Or(j.n.chosen(), j.n.only())
}

// present writes that this node's person, and the one who asked, have joined.
func (j *joining) present() {
	j.outbox.presentSelf()
	own, _ := j.n.profile()
	if who := j.asker.Swap(nil); who != nil && who.person != own.person && !j.knows(who.key) {
		j.outbox.say(j.person(who.key, ordering.LineJoined, clientJoined, ordering.Payload{Name: who.name}))
	}
}

// askBy has a room that is here ask by an invite, unless a member admitted this device
// meanwhile.
func (j *joining) askBy(l invite.Link) error {
	asking := j.asking()
	if !asking && j.meta.State == string(chat.Joining) {
		return nil
	}
	j.meta = unjoined(l, j.meta.Mode)
	j.core.Health(time.Now(), j.n.diskOK(), j.n.draining.Load()) // after leaving it was about to go
	err := j.saveMeta()
	j.views.show()
	if err == nil && !asking {
		j.n.goFor(j.askToJoin)
	}
	return err
}

// asking reports whether this device still waits to be admitted. The room's
// goroutine alone calls it.
func (r *shared) asking() bool {
	return r.meta.State == string(chat.Joining) && r.meta.Via == (ordering.DeviceKey{})
}

// askToJoin asks the members that the invite names until one admits this device
// or refuses, or the room is left.
func (j *joining) askToJoin(ctx context.Context) {
	pause, unknown := joinAgain, time.Time{}
	for {
		m := j.view.Load().meta
		if m.State != string(chat.Joining) || m.Via != (ordering.DeviceKey{}) {
			return
		}
		l, expired := invite.Parse(m.Invite, time.Now()) // it is used once more: this device may be admitted already
		news := j.n.net.News()
		reply, via, err := j.askOnce(ctx, l, false)
		if err == nil || errors.Is(err, p2p.ErrNewer) || errors.Is(err, p2p.ErrOlder) {
			news = nil // members that answer are asked at their pace
		}
		switch {
		case ctx.Err() != nil:
			return
		case expired != nil && (err != nil || reply.Refused != ""):
			j.giveUp(ctx, chat.WaitExpired, expired)
			return
		case errors.Is(err, p2p.ErrNewer):
			j.wait(ctx, chat.WaitNewer)
		case errors.Is(err, p2p.ErrOlder):
			j.wait(ctx, chat.WaitOlder)
		case err != nil:
			j.log.Debug("nobody to ask", "err", err)
			if j.view.Load().removed {
				j.wait(ctx, chat.WaitCreator)
			} else {
				j.wait(ctx, chat.WaitInviters)
			}
		case reply.Refused == wire.RefusedNeedsCreator && j.view.Load().removed:
			j.wait(ctx, chat.WaitCreator)
		case reply.Refused == wire.RefusedNeedsCreator:
			j.waitForYes(ctx, reply)
			pause = min(pause, joinWaiting)
		case reply.Refused == wire.RefusedNotMember:
			j.noMember(ctx)
		case reply.Refused == wire.RefusedUnknownInvite: // it may not have reached them yet
			if unknown.IsZero() {
				unknown = time.Now().Add(joinUnknown)
			} else if time.Now().After(unknown) {
				j.giveUp(ctx, chat.WaitUnknown, nil)
				return
			}
			j.wait(ctx, chat.WaitInvite)
		case reply.Refused != "":
			j.giveUp(ctx, chat.WaitReason(reply.Refused), nil) // the two have the same words
			return
		default:
			if why, err := j.admitted(ctx, reply, via); why != "" && ctx.Err() == nil {
				j.giveUp(ctx, why, err)
			}
			return
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(pause):
		case <-news:
		}
		pause = min(2*pause, joinSlowest)
	}
}

// askOnce goes once over the addresses of an invite, and of those who share the
// room with this device already. With look it only asks whether it is a member by now.
func (j *joining) askOnce(ctx context.Context, l invite.Link, look bool) (wire.JoinReply, ordering.DeviceKey, error) {
	ctx, cancel := context.WithTimeout(ctx, joinTimeout)
	defer cancel()
	var addrs []string
	var known []ordering.DeviceKey // from other rooms
	v := j.view.Load()
	for _, p := range l.Peers {
		if len(p.Addrs) == 0 {
			known = append(known, p.Device)
		}
		for _, a := range p.Addrs {
			if !v.removed || v.isAdmin(p.Device) {
				addrs = append(addrs, a+"/p2p/"+p2p.PeerIDOf(p.Device))
			}
		}
	}
	if v.removed { // nobody else can let it in
		for _, m := range v.members {
			if m.Admin > 0 {
				addrs = append(addrs, j.n.net.AddrsOf(m.Device)...)
			}
		}
	} else {
		for d := range j.n.sharing(j.id) { // for them this device is a member
			addrs = append(addrs, j.n.net.AddrsOf(d)...)
		}
	}
	return j.n.net.Join(ctx, addrs, known, func(admitter ordering.DeviceKey) wire.JoinRequest {
		req := wire.JoinRequest{Room: l.Room, Invite: l.PublicKey(), Origin: j.n.origin(), Name: j.n.id.nodeID, TimeMS: time.Now().UnixMilli(), Person: j.askerName(), Look: look}
		copy(req.Proof[:], ed25519.Sign(l.Key(), joinProof(req, admitter)))
		return req
	})
}

// wait notes what joining waits for.
func (j *joining) wait(ctx context.Context, why chat.WaitReason) {
	j.post(ctx, func() { //nolint:errcheck // stopping
		if !j.asking() {
			return
		}
		news := why == chat.WaitApproval && j.meta.Reason != string(why)
		if j.meta.Reason = string(why); news { // people can hurry an administrator
			j.tellState()
		}
	})
}

// noMember is for an answer of devices that are no members. If the two people of a request have another
// room, this one was merged into that.
func (j *joining) noMember(ctx context.Context) {
	v := j.view.Load()
	replaces := func(r *room) bool {
		o := r.view.Load()
		return o.pair.own == v.pair.own && o.pair.other == v.pair.other && o.room.State == chat.Joined && !o.over()
	}
	if !v.private() || !slices.ContainsFunc(j.n.all(), replaces) {
		j.wait(ctx, chat.WaitMember)
	} else if err := j.n.LeaveRoom(ctx, j.id.String()); err != nil {
		j.log.Warn("could not drop a request that was withdrawn", "err", err)
	}
}

// waitForYes notes that an administrator is asked, and who they are.
func (j *joining) waitForYes(ctx context.Context, reply wire.JoinReply) {
	w := chat.Waiting{Reason: chat.WaitApproval, Away: reply.Away}
	for _, name := range reply.Admins {
		if name = shownName(name, ""); name != "" {
			w.Members = append(w.Members, name)
		}
	}
	j.post(ctx, func() { j.approval = w }) //nolint:errcheck // stopping
	j.wait(ctx, chat.WaitApproval)
}

// giveUp ends joining with a reason; err is its cause, for the log, or nil.
func (j *joining) giveUp(ctx context.Context, why chat.WaitReason, err error) {
	j.log.Info("could not join", "reason", string(why), "err", err)
	j.post(ctx, func() { //nolint:errcheck // stopping
		if !j.asking() {
			return
		}
		j.meta.State, j.meta.Reason = string(chat.Failed), string(why)
		save := j.saveMeta
		if j.declined() {
			save = func() error { return j.saveRefusal(time.Now()) }
		}
		if err := save(); err != nil {
			j.log.Warn("could not store that joining failed", "err", err)
		}
		j.tellState()
	})
}

// tellState tells how far this node is with the room.
func (r *shared) tellState() {
	m := &r.meta
	r.n.emit(chat.Event{Type: chat.EventRoom, Room: m.Name, RoomID: r.id.String(), State: m.State, Waiting: chat.Waiting{Reason: chat.WaitReason(m.Reason)}})
}

// admitted begins to fetch the room: its genesis, its keys, then from the newest
// page for the eye to everything. It returns why that cannot be, "" if it can.
func (j *joining) admitted(ctx context.Context, reply wire.JoinReply, via ordering.DeviceKey) (chat.WaitReason, error) {
	genesis, err := ordering.VerifyRun(reply.Genesis)
	if err != nil || ordering.RoomID(genesis.Run().First().Hash()) != j.id {
		return chat.WaitWrong, err
	}
	g, err := ordering.DecodeGenesis(genesis.Run().First().Body)
	if err != nil {
		return chat.WaitNewer, err
	}
	if g.Pair != (ordering.Pair{}) && !j.mayBePrivate() {
		return chat.WaitWrong, errors.New("node: the invite is to a room that poses as a private one")
	}
	err = j.do(ctx, func() error {
		if !j.asking() && !j.declined() {
			return nil
		}
		m := j.meta
		m.State = string(chat.Joining)
		m.Name, m.Mode, m.Via, m.Target, m.Reason = cmp.Or(j.wishes.name(j.core.Graph()), roomName(g.Name, j.id)), g.Mode, via, reply.Heads, ""
		if err := j.n.store.Commit(ctx, &storage.Write{Room: j.id, Meta: &m, Keys: reply.Keys}); err != nil {
			return err
		}
		j.meta, j.pair = m, g.Pair
		for _, k := range reply.Keys {
			j.lines.addKey(k)
		}
		if !j.core.Graph().Holds(genesis.Run().First().ID()) {
			j.refused(j.core.Receive(time.Now(), via, genesis))
		}
		j.views.show()
		j.n.membersChanged()
		j.sharing.reconcile()
		return nil
	})
	if err != nil {
		return chat.WaitDisk, err
	}
	j.preview(ctx, via)
	return "", nil
}

// pursue ends joining when everything up to the heads shown at admission
// is here, and looks for another way when nothing comes any more: heads can be
// invented, and who admitted can be gone.
func (j *joining) pursue(now time.Time) {
	if j.meta.State != string(chat.Joining) || j.asking() {
		j.stallAt = time.Time{}
		return
	}
	g := j.core.Graph()
	member := j.isMember()
	if member && g.Have().Covers(j.meta.Target) {
		j.arrive()
		return
	}
	stall := joinStall
	if g.Have().Covers(j.meta.Target) { // whoever was asked did not know yet that this device had left
		stall = joinLeft
	}
	if until := now.Add(stall); j.stallAt.IsZero() || until.Before(j.stallAt) {
		j.stallAt = until
		return
	}
	if now.Before(j.stallAt) {
		return
	}
	j.stallAt = time.Time{}
	if member && len(j.peers) > 0 {
		j.log.Warn("joined without some entries that the admitting member named: nobody has them", "via", j.n.nameOf(j.meta.Via))
		j.arrive()
		return
	}
	j.meta.Via = ordering.DeviceKey{}
	j.views.show() // askToJoin reads it
	j.n.membersChanged()
	j.n.goFor(j.askToJoin)
}

// arrive ends joining: everything up to the heads shown at admission is here.
func (j *joining) arrive() {
	j.meta.State, j.meta.Target, j.meta.Reason = string(chat.Joined), nil, ""
	if err := j.saveMeta(); err != nil {
		j.log.Warn("could not store that the room is joined", "err", err)
	}
	if err := j.n.store.ClearPreview(j.ctx, j.id); err != nil {
		j.log.Warn("could not clear the preview", "err", err)
	}
	j.lines.changedFrom = chat.BeforeAll
	j.tellState()
	j.leftovers.salvage()
	j.outbox.presentAgain()
	j.n.goFor(func(ctx context.Context) { j.post(ctx, j.present) }) //nolint:errcheck // stopping
}

// preview fetches the newest page, to be read while the rest comes. The graph parks its runs until
// their past is here, so they need not come twice.
func (j *joining) preview(ctx context.Context, via ordering.DeviceKey) {
	var runs []ordering.Verified
	entries := 0
	_, err := j.n.net.Fetch(ctx, via, wire.FetchRequest{Room: j.id, Newest: previewSize}, func(run ordering.Run) error {
		v, err := j.transfers.verify(run)
		if err != nil || entries > previewSize+ordering.MaxRunEntries {
			return fmt.Errorf("node: preview: %w", err)
		}
		runs, entries = append(runs, v), entries+len(run.Entries)
		return nil
	})
	if err != nil {
		j.log.Debug("no preview", "err", err)
		return
	}
	j.post(ctx, func() { //nolint:errcheck // stopping
		if j.broken {
			return
		}
		j.showEarly(runs...)
		for _, v := range runs {
			j.refused(j.core.Pulled(time.Now(), via, v))
		}
	})
}

// showEarly shows the lines of runs whose past is not here yet, while this device joins.
func (j *joining) showEarly(runs ...ordering.Verified) {
	if j.meta.State != string(chat.Joining) {
		return
	}
	var entries []storage.Entry
	for _, v := range runs {
		for i, e := range v.Run().Entries {
			if e.Kind.IsLine() && !e.Erased && e.Room == j.id {
				entries = append(entries, storage.Entry{Entry: e, Line: lineOf(e, v.Plain[i])})
			}
		}
	}
	if len(entries) == 0 {
		return
	}
	if err := j.n.store.Preview(j.ctx, j.id, entries); err != nil {
		j.log.Warn("could not keep the preview", "err", err)
	}
	j.lines.changedFrom = chat.BeforeAll
}

// LeaveRoom writes that this device leaves. The room is no longer listed; what
// was said stays on this disk until DeleteRoom, and the members are told as long as one is
// reachable. An archive is deleted.
func (n *Node) LeaveRoom(ctx context.Context, ref string) error {
	r, err := n.find(ctx, ref)
	if err != nil {
		return err
	}
	if r.isArchive() {
		return n.dropArchive(ctx, r)
	}
	inside := r.view.Load().inside()
	reason := ""
	if inside {
		if v := r.view.Load(); len(v.connected) == 0 && len(v.member) > 1 {
			reason = reasonUntold
		}
		if err := r.handOver(ctx, func() bool { return r.core.MayLeave() }); err != nil {
			return err
		}
		if err := r.outbox.sayAndWait(ctx, append(r.outbox.farewells(), act(ordering.KindLeave, nil, nil))...); err != nil {
			return err
		}
		if err := r.handOver(ctx, func() bool { return !r.core.HasSeat(n.id.origin.Device) }); err != nil {
			return err
		}
	}
	err = r.do(ctx, func() error {
		r.meta.State, r.meta.Invite, r.meta.Reason = stateLeft, "", reason
		err := r.saveMeta()
		r.views.show()
		return err
	})
	n.membersChanged()
	if err == nil && inside {
		err = n.devices.left(ctx, r.id)
	}
	return err
}

// handOver lets others take over what this device does for the order of the room,
// until done says so or handoverWait is over: then they must go on without it.
func (r *room) handOver(ctx context.Context, done func() bool) error {
	ticker := time.NewTicker(handoverLook)
	defer ticker.Stop()
	until := time.Now().Add(handoverWait)
	for {
		ok, err := ask(ctx, r.shared, func() bool {
			r.core.Health(time.Now(), r.n.diskOK(), true)
			return done()
		})
		if err != nil || ok || time.Now().After(until) {
			return err
		}
		select {
		case <-ticker.C:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// seek looks for the members of each room through the rendezvous, often while
// nobody is reachable.
func (n *Node) seek(ctx context.Context) error {
	if n.cfg.NoDHT {
		return nil
	}
	wait, offered := seekOften, map[ordering.RoomID]time.Time{}
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(wait):
		}
		wait = seekRarely
		for _, r := range n.all() {
			v := r.view.Load()
			if v.meta.State != string(chat.Joined) || v.private() || len(v.members) < 2 && len(n.net.Peers()) == 0 {
				continue
			}
			if len(v.connected) > 0 && time.Since(offered[r.id]) < offerAgain {
				continue
			}
			lookup, cancel := context.WithTimeout(ctx, seekTimeout)
			if len(v.connected) == 0 {
				wait = seekOften
				if _, err := n.net.FindPeers(lookup, r.id); err != nil {
					r.log.Debug("rendezvous finds nobody", "err", err)
				}
			}
			if err := n.net.Provide(lookup, r.id); err != nil {
				r.log.Debug("rendezvous not offered", "err", err)
			} else {
				offered[r.id] = time.Now()
			}
			cancel()
		}
	}
}

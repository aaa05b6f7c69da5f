package replica

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/p2p/wire"
)

// sharing keeps the core's peers in sync with the node's connections.
type sharing struct {
	ID         ordering.RoomID
	Host       *host.Host
	state      *shared
	peers      peerSessions
	View       func() *roomview.View
	strangers  *strangers
	presence   *presence
	separation *separation

	saidGone   peerSessions // the session in which each peer has reported that it is a former member
	reconciled uint64       // the version of the connections at the last reconcile
}

// reconcileFor calls reconcile, if needed, before a message from d is handled. It is cheap when nothing has
// changed.
func (sh *sharing) reconcileFor(d ordering.DeviceKey) {
	if _, shares := sh.peers[d]; !shares || !sh.mayShare(d) || sh.reconciled != sh.Host.Connections.Version.Load() {
		sh.reconcile()
	}
}

// reconcile connects the core to the eligible peers that currently share the room, and disconnects it from
// all others.
func (sh *sharing) reconcile() {
	sh.reconciled = sh.Host.Connections.Version.Load()
	sharing := sh.Host.Connections.Sharing(sh.ID)
	now := sh.Host.Now()
	left := false
	for d := range sh.peers {
		if p, ok := sharing[d]; !ok || p.Session != sh.peers[d] || !sh.mayShare(d) {
			sh.state.core.Disconnect(now, d)
			delete(sh.peers, d)
			sh.presence.disconnected(d)
			sh.separation.Disconnected(now, d)
			left = true
		}
	}
	for d, p := range sharing {
		if _, ok := sh.peers[d]; !ok && sh.mayShare(d) {
			sh.state.core.Connect(now, d)
			sh.state.core.Observe(now, d, p.Vital)
			sh.peers[d] = p.Session
			delete(sh.strangers.introduced, d) // the peer may fetch an old Leave entry, and drop this device again
			sh.separation.Connected(now, d)
			sh.separation.saveLater(now)
			sh.presence.Schedule(now)
			if !sh.state.isMember() { // the peer stops sharing the room as soon as it has the Leave
				sh.presence.Due = now
			}
		}
	}
	if left {
		sh.separation.saveSoon(now)
	}
	sh.strangers.introduce()
	sh.strangers.pushRemovals()
	sh.strangers.pushReadmissions(sh.View())
}

// reconnect is like reconcile, and makes the core start afresh with d. A former member that d has served nothing for a while
// would otherwise wait minutes before its next fetch.
func (sh *sharing) reconnect(d ordering.DeviceKey) {
	hasGone := sh.state.isRemoved() || sh.state.core.Graph().EverWent(sh.Host.Device)
	if _, isConnected := sh.peers[d]; isConnected && hasGone {
		sh.peers[d] = 0 // no session has this number
	}
	sh.reconcile()
}

func (sh *sharing) mayShare(d ordering.DeviceKey) bool {
	if sh.View().Bars(d) || sh.isIsolated() {
		return false
	}
	if sh.state.core.Graph().Keeps(d) || sh.state.core.HasSeat(d) || sh.strangers.HasVoucher(d) {
		return true
	}
	// During a join, the graph may not list the admitting member yet.
	return sh.state.meta.State == string(chat.Joining) && sh.state.meta.Via == d
}

// RemovalGrace is how long a removed device shares the room on a new connection, if the removal is not in its graph. A
// member that still needs its vote shows it the removal in that time.
const RemovalGrace = 30 * time.Second

// isIsolated reports whether this device is a former member that must stop exchanging the room's messages. Two former
// members would otherwise hold elections among outdated voters, and retry refused fetches, without end.
//
// A former member keeps taking part while a member shares the room with it, and one of these holds:
//   - Its graph has its Leave entry or its removal, which the member may still need to fetch.
//   - The member has pushed the removal on this connection, and may need this device's vote (B13).
//   - The connection is new. The member may have an entry that overrules the removal.
func (sh *sharing) isIsolated() bool {
	state := sh.state
	if sh.Host.Mailbox || state.keepsRoom() || state.meta.State == string(chat.Joining) {
		return false
	}
	g := state.core.Graph()
	graphHasDeparture := !g.Keeps(state.device)
	sh.noteGonePeers()
	for d, p := range sh.Host.Connections.Sharing(sh.ID) {
		isMember := (g.Keeps(d) || sh.strangers.HasVoucher(d)) && sh.saidGone[d] != p.Session
		hasPushedRemoval := sh.strangers.shownRemoval[d] == p.Session
		isNewConnection := time.Since(p.Since) < RemovalGrace
		hasReasonToTalk := graphHasDeparture || hasPushedRemoval || isNewConnection
		if isMember && hasReasonToTalk {
			return false
		}
	}
	return true
}

// noteGonePeers records the peers that report being former members. Each of two removed devices may know only of its own removal.
func (sh *sharing) noteGonePeers() {
	sharing := sh.Host.Connections.Sharing(sh.ID)
	for _, r := range sh.state.core.Order().Replicas {
		p, isSharing := sharing[r.Origin.Device]
		mayBeOutdated := time.Since(p.Since) < RemovalGrace // the status may be from an earlier connection
		if isSharing && r.Former && !mayBeOutdated {
			sh.saidGone[r.Origin.Device] = p.Session
		}
	}
}

// transfers performs the core's sends, its fetches from peers and its reads from the local disk.
type transfers struct {
	ID       ordering.RoomID
	Host     *host.Host
	Siblings siblings
	Log      *slog.Logger
	View     func() *roomview.View
	state    *shared
	calls    *callQueue
	keys     *keys

	pulled time.Time // when a fetch last delivered a run
	full   bool      // this node is a mailbox with no space left for the room
}

// verify verifies a received run and decrypts the entries whose keys are available. It runs outside the
// room's goroutine.
func (t *transfers) verify(run ordering.Run) (ordering.Verified, error) {
	v, err := t.Host.Signatures.VerifyRun(run)
	if ref, ok := errors.AsType[*ordering.Refusal](err); ok {
		t.Host.Count(ref.Reason) // the graph counts only its own rejections
	}
	if err == nil {
		t.read(v)
	}
	return v, err
}

func (t *transfers) read(v ordering.Verified) {
	for i, e := range v.Run().Entries {
		if e.Kind.Encrypted() {
			v.Plain[i], _ = t.keys.Ring.Read(e) // stays nil if decryption is not possible yet
		}
	}
}

// received queues a verified run that a peer pushed. The run is dropped if the inbox is full.
func (r *Room) received(from ordering.DeviceKey, v ordering.Verified) {
	r.calls.tryPost(func() {
		if r.broken {
			return
		}
		r.Log.Debug("received", "entry", loggedID(v.Run().Last().ID()))
		if r.learnDeparture(from, v.Run().First()) {
			return
		}
		r.strangers.noteAppointment(v)
		r.strangers.rejectReturn(from, v)
		r.noteConfirmation(from, v)
		if r.strangers.noteRejection(from, v) {
			r.views.publish()
			return
		}
		if r.strangers.removes(from, v) && !r.mayAccept(v.Run()) {
			r.strangers.shownRemoval[from] = r.Host.Connections.SessionOf(from)
			if r.meta.State == string(chat.Joining) {
				r.joining.replayRemoval = func() { r.received(from, v) }
			}
			if r.strangers.learnRemoval(v) {
				r.sharing.reconcile()
				r.views.publish()
			}
			return
		}
		if r.transfers.full || r.isUnawareOfRemoval(from) {
			return
		}
		err := r.core.Receive(r.Host.Now(), from, v)
		r.transfers.refused(err)
		if err == nil && !r.core.Graph().HoldsRef(v.Run().Last().Ref()) {
			r.joining.showEarly(v)
		}
		o := &r.View().Order
		isFollower := o.Mode == ordering.Leader && o.Leader != r.self
		r.awaitsRecord = err == nil && isFollower && slices.Contains(o.Voters, r.self)
	})
}

// mayAccept reports whether the graph could take a run now.
func (r *Room) mayAccept(run ordering.Run) bool {
	g := r.core.Graph()
	_, isByRemoved := g.Removal(run.Origin().Device)
	return !r.transfers.full && holdsDeps(g, run) && !isByRemoved
}

// refused logs why a run was rejected, unless it was a duplicate.
func (t *transfers) refused(err error) {
	if ref, ok := errors.AsType[*ordering.Refusal](err); ok && ref.Reason != ordering.Duplicate {
		t.Log.Debug("refused", "entry", ref.ID.String(), "reason", string(ref.Reason))
	}
}

// maxChecks limits the runs of one fetch that are being verified or await delivery, to 16 MiB at most.
const maxChecks = 64

// runVerifier verifies runs in parallel, because a long history has many signatures.
type runVerifier struct {
	verify func(ordering.Run) (ordering.Verified, error)
	queue  chan chan checkedRun // in the order of the runs
	ended  chan error
}

type checkedRun struct {
	ordering.Verified
	err error
}

// CheckRuns returns a parallel verifier that passes runs to take sequentially, in the order they were added.
// On the first error from verification or take, it calls cancel and discards the remaining runs.
func (t *transfers) CheckRuns(cancel func(), take func(ordering.Verified) error) *runVerifier {
	c := &runVerifier{verify: t.verify, queue: make(chan chan checkedRun, maxChecks), ended: make(chan error, 1)}
	go func() {
		var failed error
		for next := range c.queue {
			run := <-next
			if failed != nil {
				continue
			}
			failed = run.err
			if failed == nil {
				failed = take(run.Verified)
			}
			if failed != nil {
				t.refused(failed)
				cancel()
			}
		}
		c.ended <- failed
	}()
	return c
}

// Add starts verifying run. It blocks while maxChecks runs are outstanding.
func (c *runVerifier) Add(run ordering.Run) error {
	result := make(chan checkedRun, 1)
	c.queue <- result
	go func() {
		v, err := c.verify(run)
		result <- checkedRun{v, err}
	}()
	return nil
}

// End waits until all added runs are processed and returns the first error.
func (c *runVerifier) End() error {
	close(c.queue)
	return <-c.ended
}

// fetchFinals downloads part of the final list from a peer in the background.
func (t *transfers) fetchFinals(f core.FetchFinals) {
	t.Host.Go(func(whole context.Context) {
		ctx, cancel := context.WithTimeout(whole, fetchTimeout)
		req := wire.FinalsRequest{Room: t.ID, After: f.After}
		err := t.Host.Net.Finals(ctx, f.From, req, func(first uint64, part []ordering.Listed) error {
			return t.calls.post(ctx, func() {
				if !t.state.broken {
					t.state.core.FinalsPulled(t.Host.Now(), f.From, first, part)
				}
			})
		})
		cancel()
		t.calls.post(whole, func() { t.state.core.FinalsEnded(t.Host.Now(), f.From, err) }) //nolint:errcheck // stopping
	})
}

// readBack reads runs from the local disk in the background and passes them to the core.
func (t *transfers) readBack(wants []ordering.Want) {
	asked := t.state.core
	t.Host.Go(func(ctx context.Context) {
		var runs []ordering.Run
		for run, err := range t.Host.Store.Runs(ctx, t.ID, wants, core.LoadBytes) {
			if err != nil {
				t.Log.Warn("could not read back what waits for its place", "err", err)
				break
			}
			runs = append(runs, run)
		}
		t.calls.post(ctx, func() { //nolint:errcheck // stopping
			if t.state.core == asked {
				t.state.core.Loaded(t.Host.Now(), runs)
			}
		})
	})
}

// send transmits the messages in ready and starts the fetches and disk reads that it requests.
func (t *transfers) send(ready core.Ready) {
	t.sendByPeer(ready.Send)
	for _, run := range ready.Publish {
		t.Host.Net.Publish(t.ID, run)
	}
	if ready.Fetch != nil {
		t.fetch(*ready.Fetch)
	}
	if ready.FetchFinals != nil {
		t.fetchFinals(*ready.FetchFinals)
	}
	if ready.Load != nil {
		t.readBack(ready.Load)
	}
}

// sendByPeer hands the network all messages for one peer at once. The peers keep the order of their first messages.
func (t *transfers) sendByPeer(envelopes []core.Envelope) {
	var recipients []ordering.DeviceKey
	messages := make(map[ordering.DeviceKey][]ordering.Message)
	for _, e := range envelopes {
		if isRelayOfLeftBehind(t.View(), e.Msg) {
			continue
		}
		if messages[e.To] == nil {
			recipients = append(recipients, e.To)
		}
		messages[e.To] = append(messages[e.To], e.Msg)
	}
	for _, d := range recipients {
		t.Host.Net.SendAll(d, t.ID, messages[d]...)
	}
}

// isRelayOfLeftBehind reports whether m is relayed from or to a device that the user has left behind. Such a path would keep
// the room busy, because a leader does not rest while it hears a voter only through others.
func isRelayOfLeftBehind(v *roomview.View, m ordering.Message) bool {
	relay, isRelay := m.(*ordering.Relay)
	return isRelay && (v.HasLeftBehind(relay.From) || v.HasLeftBehind(relay.To))
}

// HandleMessage handles a protocol message from the peer d. It is called on that peer's goroutine.
func (r *Room) HandleMessage(d ordering.DeviceKey, m ordering.Message) {
	if m, ok := m.(*ordering.Ephemeral); ok {
		r.presence.HandleEphemeral(d, m)
		return
	}
	if !r.View().Eligible(d) {
		if push, ok := m.(*ordering.Push); !ok || !r.handleIntroduction(d, push.Run) {
			r.Host.Count(ordering.NotMember)
		}
		return
	}
	if isRelayOfLeftBehind(r.View(), m) {
		return
	}
	switch m := m.(type) {
	case *ordering.Push:
		v, err := r.transfers.verify(m.Run)
		if err != nil {
			r.transfers.refused(err)
			return
		}
		r.received(d, v)
	case *ordering.Digest, *ordering.Have, *ordering.Relay, ordering.Signal:
		r.calls.tryPost(func() {
			if r.broken {
				return
			}
			_, isRaft := m.(*ordering.Raft)
			mayOfferSeat := isRaft && !r.core.HasSeat(r.Host.Device)
			if mayOfferSeat && (r.transfers.full || r.avoidsSeatFrom(d)) {
				return
			}
			r.sharing.reconcileFor(d)
			r.transfers.refused(r.core.Hear(r.Host.Now(), d, m))
		})
	}
}

// Gossip handles a run received by gossip. Delivery is best effort; anti-entropy fetches any run that is
// missed.
func (r *Room) Gossip(from ordering.DeviceKey, v ordering.Verified) {
	if r.View().Member[v.Run().Origin().Device] {
		r.transfers.read(v)
		r.received(from, v)
	}
}

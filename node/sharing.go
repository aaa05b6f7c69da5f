package node

import (
	"cmp"
	"context"
	"errors"
	"time"

	"tertulia/chat"
	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/p2p/wire"
)

// sharing knows with whom the room is shared now.
type sharing struct {
	*shared
	strangers  *strangers
	presence   *presence
	separation *separation
	reconciled uint64 // the version of the connections at the last reconcile
}

// reconcileFor is reconcile before a message of a peer. It costs little if nothing has changed.
func (sh *sharing) reconcileFor(d ordering.DeviceKey) {
	if _, shares := sh.peers[d]; !shares || !sh.mayShare(d) || sh.reconciled != sh.n.connections.version.Load() {
		sh.reconcile()
	}
}

// reconcile connects the core with the members that share the room now.
func (sh *sharing) reconcile() {
	sh.reconciled = sh.n.connections.version.Load()
	sharing := sh.n.sharing(sh.id)
	now := time.Now()
	left := false
	for d := range sh.peers {
		if p, ok := sharing[d]; !ok || p.session != sh.peers[d] || !sh.mayShare(d) {
			sh.core.Disconnect(now, d)
			delete(sh.peers, d)
			delete(sh.presence.told, d)
			delete(sh.presence.typing, d)
			sh.separation.gone(now, d)
			left = true
		}
	}
	for d, p := range sharing {
		if _, ok := sh.peers[d]; !ok && sh.mayShare(d) {
			sh.core.Connect(now, d)
			sh.core.Observe(now, d, p.vital)
			sh.peers[d] = p.session
			sh.separation.came(now, d)
			sh.presence.plan(now)
		}
	}
	if left {
		sh.separation.save()
	}
	sh.strangers.introduce()
	sh.strangers.showRemovals()
}

func (sh *sharing) mayShare(d ordering.DeviceKey) bool {
	if sh.view.Load().bars(d) {
		return false
	}
	return sh.core.Graph().IsMember(d) || sh.core.HasSeat(d) || sh.strangers.hasVoucher(d) || sh.meta.State == string(chat.Joining) && sh.meta.Via == d
}

// transfers bring entries from peers, and from the own disk.
type transfers struct {
	*shared
	keys   *keys
	pulled time.Time // when a fetch brought something last
}

// verify checks a run from outside and reads what can be read. It is called off the
// room's goroutine.
func (t *transfers) verify(run ordering.Run) (ordering.Verified, error) {
	v, err := ordering.VerifyRunBy(t.n.signatures.Verify, run)
	if ref, ok := errors.AsType[*ordering.Refusal](err); ok {
		t.n.count(ref.Reason) // the graph counts what it refuses itself
	}
	if err == nil {
		t.read(v)
	}
	return v, err
}

func (t *transfers) read(v ordering.Verified) {
	for i, e := range v.Run().Entries {
		if e.Kind.Encrypted() {
			v.Plain[i], _ = t.keys.ring.read(e) // nil: not readable yet
		}
	}
}

// received takes a pushed run, verified, from a peer.
func (r *room) received(from ordering.DeviceKey, v ordering.Verified) {
	r.hint(func() {
		if r.broken {
			return
		}
		r.log.Debug("received", "entry", v.Run().Last().ID().String())
		if r.strangers.removes(v) && !founded(r.core.Graph(), v.Run()) {
			if r.strangers.learnRemoval(v) {
				r.views.show()
			}
			return
		}
		err := r.core.Receive(time.Now(), from, v)
		if r.refused(err); err == nil && !r.core.Graph().HoldsRef(v.Run().Last().Ref()) {
			r.joining.showEarly(v)
		}
	})
}

// refused logs why a run was not taken. A duplicate is no news.
func (r *shared) refused(err error) {
	if ref, ok := errors.AsType[*ordering.Refusal](err); ok && ref.Reason != ordering.Duplicate {
		r.log.Debug("refused", "entry", ref.ID.String(), "reason", string(ref.Reason))
	}
}

// maxUseless is how many runs in a row a peer may send that bring nothing new. Then another one is asked.
const maxUseless = 64

// fetch brings entries from a peer's disk.
func (t *transfers) fetch(f core.Fetch) {
	t.n.goFor(func(whole context.Context) {
		ctx, cancel := context.WithTimeout(whole, fetchTimeout)
		useless := 0 // belongs to the room's goroutine
		checks := t.checkRuns(cancel, func(v ordering.Verified) error {
			return t.post(ctx, func() {
				if !t.broken {
					t.pulled = time.Now()
					err := t.core.Pulled(t.pulled, f.From, v)
					t.refused(err)
					if useless++; err == nil {
						useless = 0
					}
					if useless >= maxUseless || !t.core.FetchesFrom(f.From) {
						cancel()
					}
				}
			})
		})
		_, err := t.n.net.Fetch(ctx, f.From, wire.FetchRequest{Room: t.id, Wants: f.Wants}, checks.add)
		err = cmp.Or(checks.end(), err)
		cancel()
		if err != nil {
			t.log.Debug("fetch ended early", "peer", t.n.nameOf(f.From), "err", err)
		}
		t.post(whole, func() { t.core.Fetched(time.Now(), f.From, err) }) //nolint:errcheck // stopping
	})
}

// maxChecks is how many runs of a fetch are being verified, or wait for their turn: 16 MiB at most.
const maxChecks = 64

// checks verifies several runs at once: a long history has many signatures.
type checks struct {
	verify func(ordering.Run) (ordering.Verified, error)
	queue  chan chan checkedRun // in the order of the runs
	ended  chan error
}

type checkedRun struct {
	ordering.Verified
	err error
}

// checkRuns returns checks that hand the runs to take, one after the other in their order. After an
// error of a run or of take they call cancel, and take gets no more.
func (t *transfers) checkRuns(cancel func(), take func(ordering.Verified) error) *checks {
	c := &checks{verify: t.verify, queue: make(chan chan checkedRun, maxChecks), ended: make(chan error, 1)}
	go func() {
		var failed error
		for next := range c.queue {
			run := <-next
			if failed != nil {
				continue
			}
			if failed = run.err; failed == nil {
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

// add waits while too many runs are being verified.
func (c *checks) add(run ordering.Run) error {
	result := make(chan checkedRun, 1)
	c.queue <- result
	go func() {
		v, err := c.verify(run)
		result <- checkedRun{v, err}
	}()
	return nil
}

// end waits until all runs are handed on, and returns the first error.
func (c *checks) end() error {
	close(c.queue)
	return <-c.ended
}

// fetchFinals brings a part of the final list from a peer.
func (t *transfers) fetchFinals(f core.FetchFinals) {
	t.n.goFor(func(whole context.Context) {
		ctx, cancel := context.WithTimeout(whole, fetchTimeout)
		err := t.n.net.Finals(ctx, f.From, wire.FinalsRequest{Room: t.id, After: f.After}, func(first uint64, part []ordering.Listed) error {
			return t.post(ctx, func() {
				if !t.broken {
					t.core.FinalsPulled(time.Now(), f.From, first, part)
				}
			})
		})
		cancel()
		t.post(whole, func() { t.core.FinalsEnded(time.Now(), f.From, err) }) //nolint:errcheck // stopping
	})
}

// readBack hands the core runs from the own disk.
func (t *transfers) readBack(wants []ordering.Want) {
	asked := t.core
	t.n.goFor(func(ctx context.Context) {
		var runs []ordering.Run
		for run, err := range t.n.store.Runs(ctx, t.id, wants, core.LoadBytes) {
			if err != nil {
				t.log.Warn("could not read back what waits for its place", "err", err)
				break
			}
			runs = append(runs, run)
		}
		t.post(ctx, func() { //nolint:errcheck // stopping
			if t.core == asked {
				t.core.Loaded(time.Now(), runs)
			}
		})
	})
}

// send says what the core wants said.
func (t *transfers) send(ready core.Ready) {
	for _, m := range ready.Send {
		t.n.net.Send(m.To, t.id, m.Msg)
	}
	for _, run := range ready.Publish {
		t.n.net.Publish(t.id, run)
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

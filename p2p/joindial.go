package p2p

import (
	"context"
	"fmt"
	"sync"
	"time"

	"tertulia/ordering"
)

// joinSearchLasts is how long the search for an inviter is kept after the last attempt to join.
const joinSearchLasts = 2 * time.Minute

// joinSearches holds the searches for inviters that did not answer. A guest may repeat Join for days, so these dials
// count against the budget for absent peers. The zero value is ready to use.
type joinSearches struct {
	mu sync.Mutex
	of map[ordering.DeviceKey]*joinSearch
}

type joinSearch struct {
	turn   chan struct{} // semaphore that guards search and addrs
	search *search       // nil unless the last attempt failed
	addrs  int           // number of the inviter's addresses at the last attempt

	users  int // guarded by joinSearches.mu, like expiry
	expiry *time.Timer
}

// use returns the entry for an inviter. The caller must call release.
func (js *joinSearches) use(d ordering.DeviceKey) (_ *joinSearch, release func()) {
	js.mu.Lock()
	defer js.mu.Unlock()
	if js.of == nil {
		js.of = map[ordering.DeviceKey]*joinSearch{}
	}
	j := js.of[d]
	if j == nil {
		j = &joinSearch{turn: make(chan struct{}, 1), expiry: time.AfterFunc(joinSearchLasts, func() { js.expire(d) })}
		js.of[d] = j
	}
	j.users++
	return j, func() {
		js.mu.Lock()
		defer js.mu.Unlock()
		j.users--
		j.expiry.Reset(joinSearchLasts)
	}
}

func (js *joinSearches) expire(d ordering.DeviceKey) {
	js.mu.Lock()
	defer js.mu.Unlock()
	if j := js.of[d]; j != nil && j.users == 0 {
		j.end()
		delete(js.of, d)
	}
}

func (j *joinSearch) end() {
	if j.search != nil {
		j.search.End()
		j.search = nil
	}
}

// connectToInviter connects to a member for Join. The first attempt is always a full dial, and so is the first with
// new addresses. Later attempts may only knock.
func (c *client) connectToInviter(ctx context.Context, d ordering.DeviceKey) error {
	j, release := c.inviters.use(d)
	defer release()
	select {
	case j.turn <- struct{}{}:
		defer func() { <-j.turn }()
	case <-ctx.Done():
		return ctx.Err()
	}
	id := idOf(d)
	addrs := len(c.host.Peerstore().Addrs(id))
	if addrs > j.addrs {
		j.end()
	}
	j.addrs = addrs
	switch s := j.search; {
	case s == nil:
		j.search = &search{Search: c.peers.redials.Begin(time.Now())}
	case c.peers.seemsPresent(id) || s.mayDial(c.routesTo(id), joinDialWait):
	case c.knock(ctx, id, 0, s):
		j.end() // if the knock left too little time for the dial, the next attempt dials at once
	default:
		s.fails++
		return fmt.Errorf("p2p: connect to %s: it is still absent", id)
	}
	err := c.connect(ctx, d, protocolJoin)
	if err == nil {
		j.end()
	}
	return err
}

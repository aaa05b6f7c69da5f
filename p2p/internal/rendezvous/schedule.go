package rendezvous

import (
	"context"
	"math/rand/v2"
	"slices"
	"time"
)

const (
	// favourites is how many active channels, from the top of the list, are served before all others. The budget
	// covers these at all times; the others take turns with what is left.
	favourites = 32

	maxBusy = 6 // channels that are served concurrently

	// awaitedFor is how long a person is assumed to wait for the channel of an invite, from its start or restart.
	awaitedFor = time.Hour

	// memberGrace is how long a member must be missing before the DHT is used. A redial is often faster.
	memberGrace = time.Second
	// groupGrace lets the channels of known members go first, which often makes the room's channel unnecessary.
	groupGrace = 5 * time.Second
	// reviewInterval bounds the time until a change of Network.Wants or of the budget is noticed.
	reviewInterval = 30 * time.Second
)

// serveChannels starts the work that is due in the channels, until ctx is done.
func (f *Finder) serveChannels(ctx context.Context) {
	for ctx.Err() == nil {
		active := f.activeChannels()
		sleep(ctx, f.startDue(ctx, active), f.schedule)
	}
}

// activeChannels returns the channels through which somebody is awaited, the most important first.
func (f *Finder) activeChannels() (active []*channel) {
	f.mu.Lock()
	channels := f.channels
	f.mu.Unlock()
	for _, c := range channels {
		isActive := f.isActive(c)
		if isActive {
			active = append(active, c)
		}
		f.mu.Lock()
		c.active = isActive
		c.outdated = c.outdated || !isActive
		f.mu.Unlock()
	}
	return active
}

func (f *Finder) isActive(c *channel) bool {
	f.mu.Lock()
	paused := c.paused
	f.mu.Unlock()
	if paused {
		return false
	}
	if c.Role != Member && c.Role != Guest {
		return c.ExpiresMS == 0 || f.now().UnixMilli() < c.ExpiresMS
	}
	wanted := c.Role == Guest || c.Newcomer || f.cfg.Network.Wants(c.Device)
	return wanted && !f.cfg.Network.Connected(c.Device)
}

// startDue serves the active channels that are due, as far as the budget allows. It returns the time until it must be
// called again.
func (f *Finder) startDue(ctx context.Context, active []*channel) time.Duration {
	f.mu.Lock()
	defer f.mu.Unlock()
	if !f.searching && len(active) > 0 {
		f.poll.Wake()
	}
	f.searching = len(active) > 0
	wait := reviewInterval
	if f.state == Starting || f.state == Blocked {
		return wait
	}
	busy := 0
	for _, c := range active {
		if c.busy {
			busy++
		} else if c.outdated {
			c.restart()
		}
	}
	others := active[min(len(active), favourites):]
	slices.SortStableFunc(others, func(a, b *channel) int { return a.served.Compare(b.served) })
	for rank, c := range active {
		reserve := reserveForFavourites
		if rank >= favourites {
			reserve = reserveForOthers
		}
		switch remaining := time.Until(c.due); {
		case c.busy:
		case remaining > 0:
			wait = min(wait, remaining)
		case busy < maxBusy && (rank < favourites && c.isAwaited() || f.budget.hasLeft(reserve)):
			busy++
			c.busy = true
			c.favourite = rank < favourites
			f.tasks.Go(func() { f.serve(ctx, c) })
		}
	}
	return wait
}

// isAwaited reports whether a person is probably waiting for the channel, so that the budget must not hold it back. The caller must
// hold Finder.mu, and the channel must not be busy.
func (c *channel) isAwaited() bool {
	return (c.Role == Host || c.isGuest()) && time.Since(c.started) < awaitedFor
}

// restart schedules a channel as if it were new. The caller must hold Finder.mu, and the channel must not be busy.
func (c *channel) restart() {
	c.outdated = false
	c.progress = progress{started: time.Now()}
	c.lastWrite = lastWrite{}
	c.due = time.Now()
	switch c.Role {
	case Member:
		c.due = c.due.Add(jitter(memberGrace))
	case Group, Seeker, Writer, Addressee:
		c.due = c.due.Add(jitter(groupGrace))
	case Host, Guest, Reader:
	}
}

// serve does the next step of a channel, and schedules the one after it.
func (f *Finder) serve(ctx context.Context, c *channel) {
	delay, err := f.step(ctx, c)
	if err != nil {
		f.cfg.Log.Debug("a rendezvous channel is not available", "role", c.Role, "err", err)
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	c.busy = false
	c.lastWrite = c.written
	c.due = time.Now().Add(delay)
	c.served = time.Now()
	f.schedule.Wake()
}

// jitter lengthens a delay by up to a quarter, so that two nodes do not act in lockstep.
func jitter(d time.Duration) time.Duration { return d + rand.N(d/4) }

package rendezvous

import (
	"context"
	"net/netip"
	"slices"
	"time"

	"tertulia/p2p/internal/mainline"
)

const (
	pollInterval    = 6 * time.Second  // also keeps the router's mapping of the socket alive
	hurriedInterval = time.Second      // while a call or an answer is likely
	rereadInterval  = 10 * time.Minute // between lookups of the inbox, whose holders come and go

	// While no node answers, the delay between attempts is a quarter of the outage so far, within these bounds.
	minOutageDelay = 2 * time.Second
	maxOutageDelay = 2 * time.Minute

	callLifetime = 20 * time.Second // how long a writer keeps the calls of others in an inbox
	maxHandled   = 64               // records that are remembered, to handle each only once
)

// inboxReader is the state of watchInbox.
type inboxReader struct {
	key          inboxKey
	slot         *mainline.Slot
	readAt       time.Time      // of the last full read; zero if one is due
	failingSince time.Time      // zero while nodes answer
	public       netip.AddrPort // this node's address after the last read
	handled      []string       // newest last

	// paused is set after a gap in polling. The records found next may be old, so they are dropped; a device that is
	// still there repeats its call.
	paused bool
}

// watchInbox polls the inbox until ctx is done. The replies also reveal the public address, and whether UDP works.
func (f *Finder) watchInbox(ctx context.Context) {
	var r inboxReader
	for ctx.Err() == nil {
		if !f.preparePoll(&r) {
			r.paused = true
			sleep(ctx, keyLifetime, f.poll)
			continue
		}
		item, err := r.fetch(ctx)
		if ctx.Err() != nil {
			return
		}
		if err != nil {
			sleep(ctx, f.recordOutage(&r), f.poll)
			continue
		}
		f.recordHolders(&r)
		f.recordMapping(&r)
		for _, sealed := range slices.Backward(unpack(item.Value)) {
			f.handleSealed(ctx, &r, sealed)
		}
		r.paused = false
		sleep(ctx, f.pollDelay(), f.poll)
	}
}

// preparePoll points the reader at the current inbox, and reports whether there is a reason to poll.
func (f *Finder) preparePoll(r *inboxReader) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	if time.Since(f.inboxSince) > keyLifetime {
		f.replaceInbox()
	}
	if r.key != f.inbox {
		r.key = f.inbox
		r.slot = f.cfg.DHT.Slot(r.key.slot())
	}
	if f.moved || f.rereadDue {
		r.readAt = time.Time{}
	}
	r.paused = r.paused || f.moved
	f.moved = false
	f.rereadDue = false
	return f.searching || len(f.punches) > 0 || r.readAt.IsZero()
}

func (r *inboxReader) fetch(ctx context.Context) (mainline.Item, error) {
	if !r.paused && time.Since(r.readAt) < rereadInterval {
		return r.slot.Poll(ctx)
	}
	r.readAt = time.Now()
	return r.slot.Read(ctx)
}

// recordOutage handles a failed poll, and returns the delay before the next one. The first failure may be a lost
// packet, so only the second one changes the state.
func (f *Finder) recordOutage(r *inboxReader) time.Duration {
	r.readAt = time.Time{}
	if r.failingSince.IsZero() {
		r.failingSince = time.Now()
	} else {
		r.paused = true
		f.setState(Blocked)
	}
	return min(max(time.Since(r.failingSince)/4, minOutageDelay), maxOutageDelay)
}

// recordHolders notes where the inbox is polled, for this node's next records.
func (f *Finder) recordHolders(r *inboxReader) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if r.key == f.inbox {
		f.holders = r.slot.Polled()
	}
}

// recordMapping handles a successful poll. If the public address has changed, devices that were out of reach are
// called again.
func (f *Finder) recordMapping(r *inboxReader) {
	r.failingSince = time.Time{}
	mapping := f.cfg.DHT.Mapping()
	if mapping.RandomPorts {
		f.setState(RandomPorts)
		return
	}
	f.setState(Ready)
	if mapping.Public == r.public {
		return
	}
	r.public = mapping.Public
	f.cfg.Log.Debug("the DHT reports a public address", "addr", r.public)
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, p := range f.punches {
		p.callNow.Wake()
	}
}

// handleSealed passes a new call or answer to the punch for its author.
func (f *Finder) handleSealed(ctx context.Context, r *inboxReader, sealed []byte) {
	if slices.Contains(r.handled, string(sealed)) {
		return
	}
	r.handled = append(r.handled, string(sealed))
	r.handled = r.handled[max(0, len(r.handled)-maxHandled):]
	received, ok := openFromInbox(sealed, f.cfg.Key, r.key)
	if !ok || r.paused {
		return
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	if r.key == f.inbox { // otherwise the author may have lost the right to an answer during the poll
		f.deliver(ctx, received)
	}
}

func (f *Finder) pollDelay() time.Duration {
	f.mu.Lock()
	defer f.mu.Unlock()
	if time.Now().Before(f.hurryUntil) {
		return hurriedInterval
	}
	return pollInterval
}

// rereadInbox makes the next poll a full lookup, in case a writer has found other holders than this node.
func (f *Finder) rereadInbox() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.rereadDue = true
}

// hurry makes the inbox be polled often for the given time.
func (f *Finder) hurry(d time.Duration) {
	f.mu.Lock()
	defer f.mu.Unlock()
	now := time.Now()
	if now.After(f.hurryUntil) {
		f.poll.Wake()
	}
	if until := now.Add(d); until.After(f.hurryUntil) {
		f.hurryUntil = until
	}
}

// recentCalls returns the records of an inbox that its owner may not have read yet. If the clocks of two writers
// differ, a call may be dropped early; its author then repeats it.
func recentCalls(item mainline.Item) [][]byte {
	if time.Since(time.UnixMicro(item.Seq)) > callLifetime {
		return nil
	}
	return unpack(item.Value)
}

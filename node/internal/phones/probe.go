package phones

import (
	"context"
	"sync"
	"time"

	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// An idle connection to a mailbox notices only after most of a minute that the internet is gone. A node therefore asks the
// mailbox before it shows a code with the mailbox's address.

// freshSilence is the longest silence after which a mailbox needs no probe.
const freshSilence = 2 * time.Second

// probeMailboxes asks those mailboxes of a room that have been silent for an answer, and waits briefly for it.
func (k *tunnelKeeper) probeMailboxes(ctx context.Context, room ordering.RoomID) {
	var probes sync.WaitGroup
	k.mu.Lock()
	for to, t := range k.tunnels {
		silence, _ := k.host.Net.Silence(to.peer)
		if to.room == room && t.open && silence > freshSilence {
			probes.Go(func() { k.probe(ctx, to, t) })
		}
	}
	k.mu.Unlock()
	probes.Wait()
}

func (k *tunnelKeeper) probe(ctx context.Context, to route, t *tunnel) {
	brief, cancel := context.WithTimeout(ctx, tunnelWait)
	defer cancel()
	conn, _, err := k.host.Net.Tunnel(brief, to.peer, wire.MailRequest{Call: tunnelCall, Room: to.room})
	if conn != nil { // no mailbox accepts a tunnel without a proof
		conn.Close()
	}
	if err != nil && ctx.Err() == nil {
		k.mu.Lock()
		defer k.mu.Unlock()
		t.unansweredAt = time.Now()
	}
}

// isUsable reports whether a tunnel is open, and its mailbox has given a sign of life since it last failed to answer. The
// caller must hold k.mu.
func (k *tunnelKeeper) isUsable(t *tunnel, mailbox ordering.DeviceKey) bool {
	if t == nil || !t.open || k.host.Connections.Silent(mailbox) {
		return false
	}
	silence, _ := k.host.Net.Silence(mailbox)
	return t.unansweredAt.IsZero() || silence < time.Since(t.unansweredAt)
}

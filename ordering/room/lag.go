package room

import (
	"slices"
	"time"

	"tertulia/election"
	"tertulia/ordering"
)

// This file lengthens a room's timeouts on slow links (B14). On a local network, every lag is zero.

// stepDownTicks is the number of ticks after which the control log gives up on a quorum (B11) or a transfer (B9).
const stepDownTicks = 10

// replyLagOf returns the time to add to the timeout for a reply from d. If d is not connected, its reply may be
// relayed by any peer.
func (ps *peers) replyLagOf(d ordering.DeviceKey) time.Duration {
	if p := ps.connected[d]; p != nil {
		return p.replyLag()
	}
	return ps.longestReplyLag()
}

func (p *peer) replyLag() time.Duration { return election.ReplyLag(p.health.RTT) }

func (ps *peers) longestReplyLag() (lag time.Duration) {
	for _, p := range ps.all() {
		lag = max(lag, p.replyLag())
	}
	return lag
}

// updateReplyLag recomputes the longest reply lag of the seat holders and view members, and passes it to the queues.
func (l *ledger) updateReplyLag() {
	l.replyLag = 0
	conf := &l.status.Conf
	for _, v := range slices.Concat(conf.Voters, conf.Outgoing, conf.Learners, l.list.Epoch().View) {
		if v.Device != l.cfg.Self.Device {
			l.replyLag = max(l.replyLag, l.peers.replyLagOf(v.Device))
		}
	}
	l.queue.SetReplyLag(l.replyLag)
	if !l.cfg.mutantEvictsDistant() {
		l.holdback.SetReplyLag(l.replyLag)
	}
}

// tickInterval returns the time between two ticks. Raft's timeouts are fixed numbers of ticks, so longer ticks
// lengthen them all, and also send fewer heartbeats over the slow link.
func (l *ledger) tickInterval() time.Duration {
	if l.cfg.mutantFixedTicks() {
		return tick
	}
	return tick + l.replyLag/stepDownTicks
}

// ReplyLag returns how much longer than on a local network a reply from a connected member may take.
func (c *Core) ReplyLag() time.Duration { return c.peers.longestReplyLag() }

// differsOnlyInLag reports whether v and w are the same report, but for links of different lag.
func (v PeerHealth) differsOnlyInLag(w PeerHealth) bool {
	sameState := v.Suspected == w.Suspected && v.DiskOK == w.DiskOK && v.Draining == w.Draining
	return sameState && slices.Equal(v.Hears, w.Hears) && election.Lag(v.RTT) != election.Lag(w.RTT)
}

package sim

import (
	"bytes"
	"crypto/ed25519"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"tertulia/internal/lab/timeline"
	"tertulia/ordering"
)

// This file holds the commands that the lab's page writes into scenes.

const (
	progressWait = 20 * time.Second       // for a connected majority to finalize its entries
	faultWait    = 3 * time.Second        // for the nodes to react to a fault that lasts
	maxSlow      = 400 * time.Millisecond // a leader steps down if its majority does not answer within a second (B11)
)

var errNoPacket = errors.New("no such packet is in flight")

// nodes implements "nodes 3", with the options of the room command. It creates a room that is easy to follow:
// the order is Lamport's, ties go to the lower number, links take 10 ms, and disks take no time.
func (s *script) nodes(args []string) error {
	count, err := oneNumber(args[:min(1, len(args))])
	if err != nil || count < timeline.MinNodes || count > timeline.MaxNodes {
		return fmt.Errorf("want a number of nodes from %d to %d", timeline.MinNodes, timeline.MaxNodes)
	}
	s.lab = NewLab()
	slices.SortFunc(s.lab.devices, func(a, b ed25519.PrivateKey) int {
		return bytes.Compare(a[ed25519.SeedSize:], b[ed25519.SeedSize:])
	})
	words := []string{"ordering=lamport", "delay=10ms"}
	for i := range count {
		words = append(words, "n"+strconv.Itoa(i+1))
	}
	if err := s.room(append(words, args[1:]...)); err != nil {
		return err
	}
	s.w.plan.teaching = true
	s.advance(faultWait-s.w.now%time.Second, nil) // let the packets of the setup arrive
	s.began = s.w.now
	return nil
}

// runTo implements "at 35ms", which advances to that time since the start, unless it has already passed.
func (s *script) runTo(args []string) error {
	t, err := durationUpTo(strings.Join(args, " "), s.maxWait())
	if err != nil || t < s.lastAt {
		return usage(err, "a time that is not before the previous one, "+s.lastAt.String())
	}
	s.lastAt = t
	s.advance(s.began+t-s.w.now, nil)
	s.w.finishInstant()
	return nil
}

// slow implements "slow n1>n3 40ms", which adds a delay to links until the heal command.
func (s *script) slow(args []string) error {
	if len(args) < 2 {
		return errors.New("want a link and a duration, as in: slow n1>n3 40ms")
	}
	d, err := durationUpTo(args[len(args)-1], maxSlow)
	if err != nil {
		return err
	}
	return linkwise(func(w *World, i, j int) {
		w.links[i][j].slow = d
		w.nodes[i].scheduleHeartbeat() // heartbeats carry the new round-trip time
		w.nodes[j].scheduleHeartbeat()
	})(s, args[:len(args)-1])
}

// packetwise returns a command such as "drop n1>n3 ACK 2", which acts on the second oldest ACK in flight on
// that link. The number defaults to 1.
func packetwise(do func(*packet)) command {
	return func(s *script, args []string) error {
		if len(args) == 2 {
			args = append(args, "1")
		}
		nth, err := oneNumber(args[min(2, len(args)):])
		if err != nil {
			return errors.New("want a link and a type of packet, such as n1>n3 ACK")
		}
		p := s.findPacket(args[0], args[1], nth)
		if p == nil {
			return fmt.Errorf("%w: %.20s %.20s", errNoPacket, args[0], args[1])
		}
		if p.state == arrived {
			return fmt.Errorf("the packet has already reached %s, which has not read it yet", p.To)
		}
		for _, q := range append([]*packet{p}, p.repeats...) {
			if q.state == flying || q.state == withheld {
				do(q)
			}
		}
		return nil
	}
}

// findPacket returns the nth oldest packet of the named type that a script can control on a link such as "n1>n3".
// It returns nil if there is none.
func (s *script) findPacket(link, name string, nth int) *packet {
	if s.rec == nil {
		return nil
	}
	for _, p := range s.rec.inFlight {
		controllable := !p.finished() && !p.Fixed
		matches := p.From+">"+p.To == link && strings.EqualFold(p.Type, name)
		if controllable && matches {
			nth--
			if nth == 0 {
				return p
			}
		}
	}
	return nil
}

// isSent implements "sent n1>n2 OK": such a packet is in flight.
func (s *script) isSent(args []string) (predicate, error) {
	if len(args) != 2 {
		return nil, errors.New("want a link and a type of packet, such as n1>n3 ACK")
	}
	return func() string {
		if s.findPacket(args[0], args[1], 1) == nil {
			return errNoPacket.Error()
		}
		return ""
	}, nil
}

// finish runs until nothing more of interest happens. If a majority is connected and no packet is held, that
// majority must elect a leader and finalize its entries (U8).
func (s *script) finish([]string) error {
	group := s.connectedMajority()
	includesAll := len(group) == len(s.runningMembers())
	if !includesAll || group == nil {
		s.advance(faultWait, nil)
	}
	if group == nil {
		return nil
	}
	progressed := false
	s.advance(progressWait, func() bool {
		if s.w.stalled(group) != "" {
			return false
		}
		progressed = true
		if s.anyPacket((*packet).inForeground) || slices.ContainsFunc(group, (*node).trustsSilentPeer) {
			return false
		}
		return !includesAll || s.unsettled() == ""
	})
	if progressed || s.anyPacket((*packet).isHeld) {
		return nil
	}
	if slices.Equal(group, s.connectedMajority()) {
		s.w.failf(-1, "U8", "%s after %s, although a majority is connected", s.w.stalled(group), progressWait)
	}
	return nil
}

// anyPacket reports whether a recorded packet in flight satisfies match.
func (s *script) anyPacket(match func(*packet) bool) bool {
	return s.rec != nil && slices.ContainsFunc(s.rec.inFlight, match)
}

// inForeground reports whether p is moving along its link and is not background traffic.
func (p *packet) inForeground() bool { return p.state == flying && p.Layer != timeline.Background }

// isHeld reports whether the script holds p back.
func (p *packet) isHeld() bool { return p.state == withheld }

// connectedMajority returns running nodes that include most voters and have open links among them, or nil.
func (s *script) connectedMajority() []*node {
	w := s.w
	for _, first := range s.runningMembers() {
		group := slices.DeleteFunc(s.runningMembers(), func(n *node) bool { return !w.links[first.i][n.i].open() })
		inGroup := func(o ordering.Origin) bool { return slices.Contains(group, w.nodeByOrigin(o)) }
		if w.allLinksOpen(group) && w.canon.newestConfs(1)[0].majority(inGroup) {
			return group
		}
	}
	return nil
}

// allLinksOpen reports whether all links among the nodes in group are open.
func (w *World) allLinksOpen(group []*node) bool {
	for _, a := range group {
		for _, b := range group {
			if !w.links[a.i][b.i].open() {
				return false
			}
		}
	}
	return true
}

// stalled returns "" if the nodes follow one of their own and have empty queues, or else what is missing.
func (w *World) stalled(group []*node) string {
	for _, n := range group {
		if n.core == nil {
			continue
		}
		o := n.core.Order()
		switch {
		case !slices.Contains(group, w.nodeByOrigin(o.Leader)):
			return fmt.Sprintf("n%d has no leader", n.i)
		case o.Tentative > 0:
			return fmt.Sprintf("n%d still has messages that are not final", n.i)
		}
	}
	return ""
}

// trustsSilentPeer reports whether n has yet to notice that it no longer hears a peer.
func (n *node) trustsSilentPeer() bool {
	return slices.ContainsFunc(n.w.nodes, func(peer *node) bool {
		return n.peerStates[peer.i].trusted() && !n.w.links[peer.i][n.i].heartbeatsPass
	})
}

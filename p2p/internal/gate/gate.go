// Package gate bounds the streams that other nodes open. It is told whether a device is known, and knows no protocol.
package gate

import (
	"sync"
	"time"

	"tertulia/ordering"
)

// Limits of the streams that other nodes open.
const (
	perPeerStreams     = 8  // of one protocol, served at a time
	totalStreams       = 64 // the same for all peers together
	perStrangerStreams = 2  // the same for a stranger, which is a peer that is not known
	strangerStreams    = 32 // the same for all strangers
	joinWindow         = 10 * time.Second
	memberJoins        = 64   // in joinWindow, of a member, which may pass on what newcomers ask
	maxTurnTakers      = 2048 // devices in joinWindow, beyond which no new stranger gets a turn
)

// JoinsInWindow is how often a stranger passes a Seldom gate in ten seconds.
const JoinsInWindow = 5

// Gate bounds how many streams of a protocol are served at a time. Strangers get only a
// part of the places. The first stream of a known peer is always served: there are only as
// many of them as there are members.
type Gate struct {
	Seldom bool // each stranger may come JoinsInWindow times in joinWindow, each member memberJoins times

	mu        sync.Mutex
	in        map[ordering.DeviceKey]int
	total     int
	strangers int // of total
	since     time.Time
	came      map[ordering.DeviceKey]int // how often, since then
}

// New returns a gate through which nobody has come.
func New() *Gate { return &Gate{in: map[ordering.DeviceKey]int{}} }

// Enter reports whether a stream of a peer may be served. Then release is to be called.
func (g *Gate) Enter(d ordering.DeviceKey, known bool) (release func(), ok bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if !g.hasPlace(d, known) || g.Seldom && !g.hasTurn(d, known, time.Now()) {
		return nil, false
	}
	stranger := 0
	if !known {
		stranger = 1
	}
	g.in[d]++
	g.total++
	g.strangers += stranger
	return func() {
		g.mu.Lock()
		defer g.mu.Unlock()
		g.total--
		g.strangers -= stranger
		if g.in[d]--; g.in[d] == 0 {
			delete(g.in, d)
		}
	}, true
}

// Serving returns how many streams are being served.
func (g *Gate) Serving() int {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.total
}

// hasPlace is called with mu held.
func (g *Gate) hasPlace(d ordering.DeviceKey, known bool) bool {
	if !known {
		return g.in[d] < perStrangerStreams && g.strangers < strangerStreams && g.total < totalStreams
	}
	return g.in[d] == 0 || g.in[d] < perPeerStreams && g.total < totalStreams
}

// hasTurn takes one of a peer's turns. The number of strangers that have some is bounded
// too. mu is held.
func (g *Gate) hasTurn(d ordering.DeviceKey, known bool, now time.Time) bool {
	if now.Sub(g.since) > joinWindow {
		g.since, g.came = now, map[ordering.DeviceKey]int{}
	}
	turns := JoinsInWindow
	if known {
		turns = memberJoins
	}
	if g.came[d] >= turns || !known && g.came[d] == 0 && len(g.came) >= maxTurnTakers {
		return false
	}
	g.came[d]++
	return true
}

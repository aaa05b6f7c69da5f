// Package gate limits the number and rate of incoming streams. Unknown peers ("strangers") get lower limits;
// the caller decides who is known. It is independent of any protocol.
package gate

import (
	"sync"
	"time"

	"tertulia/ordering"
)

// Limits of the streams that other nodes open.
const (
	perPeerStreams     = 8  // concurrent streams per known peer and protocol
	totalStreams       = 64 // concurrent streams per protocol
	perStrangerStreams = 2  // concurrent streams per unknown peer and protocol
	strangerStreams    = 32 // concurrent streams of all unknown peers per protocol
	joinWindow         = 10 * time.Second
	memberJoins        = 64   // per member and joinWindow; members forward join requests
	maxTurnTakers      = 2048 // devices per joinWindow, above which new strangers are refused
)

// JoinsInWindow is how many streams an unknown peer may open in ten seconds if Gate.Seldom is set.
const JoinsInWindow = 5

// Gate limits the concurrent streams of one protocol. Unknown peers may use only part of the capacity. A
// known peer's first stream is always served, since the number of known peers is bounded.
type Gate struct {
	// Seldom enables rate limiting: JoinsInWindow streams per joinWindow for each unknown peer, and
	// memberJoins for each member.
	Seldom bool

	mu        sync.Mutex
	in        map[ordering.DeviceKey]int
	total     int
	strangers int // the part of total used by unknown peers
	since     time.Time
	came      map[ordering.DeviceKey]int // streams per peer in the current rate window
}

// New returns an empty Gate.
func New() *Gate { return &Gate{in: map[ordering.DeviceKey]int{}} }

// Enter reports whether a peer's stream may be served. If so, the caller must call release when done.
func (g *Gate) Enter(d ordering.DeviceKey, known bool) (release func(), ok bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if !g.hasCapacity(d, known) || g.Seldom && !g.allowRate(d, known, time.Now()) {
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
		g.in[d]--
		if g.in[d] == 0 {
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

// hasCapacity checks the concurrency limits. The caller must hold g.mu.
func (g *Gate) hasCapacity(d ordering.DeviceKey, known bool) bool {
	if !known {
		return g.in[d] < perStrangerStreams && g.strangers < strangerStreams && g.total < totalStreams
	}
	return g.in[d] == 0 || g.in[d] < perPeerStreams && g.total < totalStreams
}

// allowRate counts a stream against a peer's rate limit and reports whether it is allowed. The number of
// unknown peers per window is limited too. The caller must hold g.mu.
func (g *Gate) allowRate(d ordering.DeviceKey, known bool, now time.Time) bool {
	if now.Sub(g.since) > joinWindow {
		g.since = now
		g.came = map[ordering.DeviceKey]int{}
	}
	turns := JoinsInWindow
	if known {
		turns = memberJoins
	}
	if g.came[d] >= turns {
		return false
	}
	isNewStranger := !known && g.came[d] == 0
	if isNewStranger && len(g.came) >= maxTurnTakers {
		return false
	}
	g.came[d]++
	return true
}

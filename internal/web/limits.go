package web

import (
	"net"
	"net/http"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"tertulia/internal/web/gateway"
)

// Limits across all pages of a node. A page uses one channel, plus one per file transfer. The per-host limits
// must allow for a whole class behind one router.
const (
	maxChannels        = 5000
	maxHostChannels    = 1024
	maxTunnelChannels  = 2 * gateway.MaxRoomChannels // through one tunnel, including door channels
	maxConnections     = 10_000
	maxHostConnections = 2 * maxHostChannels
)

// Per-person limits.
const (
	maxPages          = 8 // open pages
	maxTransfers      = 8 // concurrent file transfers
	messagesPerSecond = 3 // messages per second, including reactions and edits
	messagesBurst     = 30
	callsPerSecond    = 20 // calls per second; excess calls are delayed
	callsBurst        = 60
	costlyCall        = 10          // an expensive call, such as a search, counts as this many
	bytesAnHour       = 256_000_000 // bytes of text and files sent per hour
	maxUpload         = 64_000_000  // bytes
	maxWritten        = 32_000_000  // bytes of exported minutes, which the node buffers in memory
	maxDownload       = 256_000_000 // bytes; the page holds the whole file in memory
)

// connections counts open TCP connections, and closes new ones that exceed the limits.
type connections struct {
	maxHost int
	open    *sync.WaitGroup

	mu     sync.Mutex
	all    int
	byHost map[string]int
}

// count is the [http.Server.ConnState] hook.
func (cs *connections) count(c net.Conn, state http.ConnState) {
	// A hijacked connection belongs to another node, and counts against the limits of package p2p instead.
	ended := state == http.StateClosed || state == http.StateHijacked
	if state != http.StateNew && !ended {
		return
	}
	host, _, _ := net.SplitHostPort(c.RemoteAddr().String())
	change := 1
	if ended {
		change = -1
	}
	cs.open.Add(change)
	cs.mu.Lock()
	if cs.byHost == nil {
		cs.byHost = make(map[string]int)
	}
	cs.all += change
	cs.byHost[host] += change
	if cs.byHost[host] == 0 {
		delete(cs.byHost, host)
	}
	full := cs.all > maxConnections || cs.byHost[host] > cs.maxHost
	cs.mu.Unlock()
	if full && state == http.StateNew {
		c.Close()
	}
}

// quota holds one person's rate limits and quotas, shared by all their pages.
type quota struct {
	messages, calls, bytes *rate.Limiter
	pages, transfers       semaphore
}

// semaphore is a non-blocking counting semaphore.
type semaphore chan struct{}

func (p semaphore) tryAcquire() bool {
	select {
	case p <- struct{}{}:
		return true
	default:
		return false
	}
}

func (p semaphore) release() { <-p }

// quotaTable stores each person's limits under the hash of their key, so that reloading the page does not reset
// them.
type quotaTable struct {
	mu    sync.Mutex
	known map[[32]byte]*quota
	kept  int // size of known after the last sweep of idle entries
}

func (ps *quotaTable) of(seed [32]byte) *quota {
	ps.mu.Lock()
	defer ps.mu.Unlock()
	if a := ps.known[seed]; a != nil {
		return a
	}
	if len(ps.known) >= 2*ps.kept {
		used := make(map[[32]byte]*quota)
		for key, a := range ps.known {
			if len(a.pages) > 0 || a.bytes.Tokens() < bytesAnHour || a.messages.Tokens() < messagesBurst {
				used[key] = a
			}
		}
		ps.known, ps.kept = used, len(used)
	}
	a := &quota{
		messages:  rate.NewLimiter(messagesPerSecond, messagesBurst),
		calls:     rate.NewLimiter(callsPerSecond, callsBurst),
		bytes:     rate.NewLimiter(rate.Limit(bytesAnHour/time.Hour.Seconds()), bytesAnHour),
		pages:     make(semaphore, maxPages),
		transfers: make(semaphore, maxTransfers),
	}
	ps.known[seed] = a
	return a
}

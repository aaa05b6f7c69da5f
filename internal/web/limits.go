package web

import (
	"net"
	"net/http"
	"sync"
	"time"

	"golang.org/x/time/rate"
)

// Limits for all pages of a node. A page has one channel, and one more for each file on its way. A class behind
// one router is one host.
const (
	maxChannels        = 5000
	maxHostChannels    = 1024
	maxConnections     = 10_000
	maxHostConnections = 2 * maxHostChannels
)

// Limits for one person.
const (
	maxPages      = 8 // that are open
	maxTransfers  = 8 // files on their way
	messagesEach  = 3 // a second, reactions and corrections included
	messagesBurst = 30
	callsEach     = 20 // a second; more must wait
	callsBurst    = 60
	costlyCall    = 10          // calls that a search counts as
	bytesAnHour   = 256_000_000 // of texts and files
	maxUpload     = 64_000_000  // bytes
	maxWritten    = 32_000_000  // bytes of minutes, which the node holds in memory
	maxDownload   = 256_000_000 // bytes: a page holds a file in memory
)

// connections closes those that are too many.
type connections struct {
	maxHost int
	open    *sync.WaitGroup

	mu     sync.Mutex
	all    int
	byHost map[string]int
}

// count is the ConnState of a server.
func (cs *connections) count(c net.Conn, state http.ConnState) {
	if state != http.StateNew && state != http.StateClosed {
		return
	}
	host, _, _ := net.SplitHostPort(c.RemoteAddr().String())
	change := 1
	if state == http.StateClosed {
		change = -1
	}
	cs.open.Add(change)
	cs.mu.Lock()
	if cs.byHost == nil {
		cs.byHost = make(map[string]int)
	}
	cs.all += change
	if cs.byHost[host] += change; cs.byHost[host] == 0 {
		delete(cs.byHost, host)
	}
	full := cs.all > maxConnections || cs.byHost[host] > cs.maxHost
	cs.mu.Unlock()
	if full && state == http.StateNew {
		c.Close()
	}
}

// allowance is what one person may still do, on all their pages.
type allowance struct {
	messages, calls, bytes *rate.Limiter
	pages, transfers       places
}

// places counts what is open.
type places chan struct{}

func (p places) take() bool {
	select {
	case p <- struct{}{}:
		return true
	default:
		return false
	}
}

func (p places) give() { <-p }

// people has the allowances by a person's key. A reload does not renew one.
type people struct {
	mu    sync.Mutex
	known map[[32]byte]*allowance
	kept  int // by the last sweep
}

func (ps *people) of(seed [32]byte) *allowance {
	ps.mu.Lock()
	defer ps.mu.Unlock()
	if a := ps.known[seed]; a != nil {
		return a
	}
	if len(ps.known) >= 2*ps.kept {
		used := make(map[[32]byte]*allowance)
		for key, a := range ps.known {
			if len(a.pages) > 0 || a.bytes.Tokens() < bytesAnHour || a.messages.Tokens() < messagesBurst {
				used[key] = a
			}
		}
		ps.known, ps.kept = used, len(used)
	}
	a := &allowance{
		messages: rate.NewLimiter(messagesEach, messagesBurst), calls: rate.NewLimiter(callsEach, callsBurst),
		bytes: rate.NewLimiter(rate.Limit(bytesAnHour/time.Hour.Seconds()), bytesAnHour),
		pages: make(places, maxPages), transfers: make(places, maxTransfers),
	}
	ps.known[seed] = a
	return a
}

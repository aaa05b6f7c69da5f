package netaddr

import (
	"context"
	"errors"
	"fmt"
	"net"
	"sync"
	"time"
)

// Limits of name resolution.
const (
	lookupTimeout = 15 * time.Second
	firstWait     = 2 * time.Second        // how long a dial waits if no answer is cached
	renewalWait   = 200 * time.Millisecond // how long a dial waits before using the cached answer
	maxLookups    = 256                    // names whose last answer is kept
)

// LookupFunc returns the IP addresses of a DNS name.
type LookupFunc func(ctx context.Context, name string) ([]net.IPAddr, error)

// Resolver looks a name up again for each dial, but bounds the time that the dial waits. libp2p resolves all names
// of a peer before it dials any address, so a name server that does not answer would otherwise also block the
// peer's IP addresses. A late answer serves the next dial.
type Resolver struct {
	lookup LookupFunc
	spawn  func(func(context.Context))

	mu    sync.Mutex
	names map[string]*lookup // the newest for each name
}

// lookup is one query. Resolver.mu guards ips.
type lookup struct {
	ips     []net.IPAddr    // the last successful answer, which may be from an earlier query
	done    chan struct{}   // closed when the query has ended
	waiting context.Context // ends when dials no longer wait for the query
}

// NewResolver returns a resolver that runs its queries with spawn. A nil lookup means the system's resolver.
func NewResolver(f LookupFunc, spawn func(func(context.Context))) *Resolver {
	if f == nil {
		f = net.DefaultResolver.LookupIPAddr
	}
	return &Resolver{lookup: f, spawn: spawn, names: map[string]*lookup{}}
}

// LookupIPAddr implements madns.BasicResolver.
func (r *Resolver) LookupIPAddr(ctx context.Context, name string) ([]net.IPAddr, error) {
	l := r.start(name)
	select {
	case <-l.waiting.Done():
	case <-ctx.Done():
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if len(l.ips) == 0 {
		return nil, fmt.Errorf("netaddr: no address for %s", name)
	}
	return l.ips, nil
}

// LookupTXT implements madns.BasicResolver. Nodes announce no /dnsaddr addresses, which alone need such records.
func (*Resolver) LookupTXT(context.Context, string) ([]string, error) {
	return nil, errors.ErrUnsupported
}

// start returns the running query for a name, and starts one if there is none.
func (r *Resolver) start(name string) *lookup {
	r.mu.Lock()
	defer r.mu.Unlock()
	l, wait := &lookup{done: make(chan struct{})}, firstWait
	if last := r.names[name]; last != nil {
		select {
		case <-last.done:
		default:
			return last
		}
		l.ips = last.ips
		if len(l.ips) > 0 {
			wait = renewalWait
		}
	} else if len(r.names) >= maxLookups {
		clear(r.names)
	}
	waiting, answered := context.WithTimeout(context.Background(), wait)
	l.waiting, r.names[name] = waiting, l
	r.spawn(func(ctx context.Context) {
		defer answered()
		defer close(l.done)
		ctx, cancel := context.WithTimeout(ctx, lookupTimeout)
		defer cancel()
		if ips, err := r.lookup(ctx, name); err == nil {
			r.mu.Lock()
			l.ips = ips
			r.mu.Unlock()
		}
	})
	return l
}

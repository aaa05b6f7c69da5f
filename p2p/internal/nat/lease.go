package nat

import (
	"context"
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"time"
)

const (
	leaseSeconds   = 120                    // lifetime of a mapping, after which the port of a crashed node closes
	renewTimeout   = 10 * time.Second       // for all requests of one renewal
	releaseTimeout = 500 * time.Millisecond // short, because shutdown waits for it
)

// lease is the node's set of mappings at one router. A nil lease has none.
type lease struct {
	router  router
	ports   []port
	ip      netip.Addr      // the router's external address; not IPv4 while the router is offline
	granted map[port]uint16 // external port numbers
}

func newLease(r router, ports []port) *lease {
	return &lease{router: r, ports: ports, granted: map[port]uint16{}}
}

// renew creates or extends the mappings, and reads the external IP address. It fails unless some port is mapped.
func (l *lease) renew(ctx context.Context) (err error) {
	requests, cancel := context.WithTimeout(ctx, renewTimeout)
	defer cancel()
	var refusals error
	for _, p := range l.ports {
		external, err := l.request(requests, p)
		if err == nil {
			l.granted[p] = external
			continue
		}
		refusals = errors.Join(refusals, fmt.Errorf("nat: map %s port %d: %w", p.protocol, p.number, err))
		if ctx.Err() == nil { // at shutdown, release still has to remove the mapping
			delete(l.granted, p)
		}
	}
	if len(l.granted) == 0 {
		return refusals
	}
	l.ip, err = l.router.externalIP(requests)
	if err != nil {
		return fmt.Errorf("nat: read the external address: %w", err)
	}
	return nil
}

// request maps one port, and returns the external number. It prefers the number that is mapped already.
func (l *lease) request(ctx context.Context, p port) (external uint16, err error) {
	wanted := p.candidates()
	if current, found := l.granted[p]; found {
		wanted = slices.Insert(wanted, 0, current)
	}
	for i, number := range wanted {
		external, err = l.router.add(ctx, p, number)
		if err != nil {
			continue
		}
		if slices.Contains(wanted, external) || i == len(wanted)-1 {
			return external, nil
		}
		// The router substituted a port of its own choice, which may differ after a restart.
		l.router.remove(ctx, p, external)
	}
	return 0, err
}

// addrs returns the external address of each mapped port.
func (l *lease) addrs() map[port]netip.AddrPort {
	if l == nil || !l.ip.Is4() {
		return nil
	}
	addrs := map[port]netip.AddrPort{}
	for p, external := range l.granted {
		addrs[p] = netip.AddrPortFrom(l.ip, external)
	}
	return addrs
}

// release removes the mappings, even if ctx is done.
func (l *lease) release(ctx context.Context) {
	if l == nil {
		return
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), releaseTimeout)
	defer cancel()
	for p, external := range l.granted {
		l.router.remove(ctx, p, external)
	}
}

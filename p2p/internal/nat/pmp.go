package nat

import (
	"context"
	"net/netip"
	"time"

	natpmp "github.com/jackpal/go-nat-pmp"
)

const pmpTimeout = 1500 * time.Millisecond // of one request, which is sent three times meanwhile

// pmpRouter speaks NAT-PMP (RFC 6886).
type pmpRouter struct{ client *natpmp.Client }

// findPMP returns the gateway as a router if it answers NAT-PMP, or else nil.
func findPMP(ctx context.Context, gateway netip.Addr) router {
	r := pmpRouter{natpmp.NewClientWithTimeout(gateway.AsSlice(), pmpTimeout)}
	if _, err := r.externalIP(ctx); err != nil {
		return nil
	}
	return r
}

func (r pmpRouter) externalIP(ctx context.Context) (netip.Addr, error) {
	reply, err := withContext(ctx, r.client.GetExternalAddress)
	if err != nil {
		return netip.Addr{}, err
	}
	return netip.AddrFrom4(reply.ExternalIPAddress), nil
}

func (r pmpRouter) add(ctx context.Context, p port, wanted uint16) (uint16, error) {
	return r.request(ctx, p, wanted, leaseSeconds)
}

func (r pmpRouter) remove(ctx context.Context, p port, _ uint16) {
	_, _ = r.request(ctx, p, 0, 0)
}

func (r pmpRouter) request(ctx context.Context, p port, wanted uint16, seconds int) (uint16, error) {
	reply, err := withContext(ctx, func() (*natpmp.AddPortMappingResult, error) {
		return r.client.AddPortMapping(p.protocol, int(p.number), int(wanted), seconds)
	})
	if err != nil {
		return 0, err
	}
	return reply.MappedExternalPort, nil
}

// withContext makes a request, but stops waiting when ctx is done. The library cannot cancel a request, so an
// abandoned one runs for up to pmpTimeout.
func withContext[Reply any](ctx context.Context, request func() (*Reply, error)) (*Reply, error) {
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	var reply *Reply
	done := make(chan error, 1)
	go func() {
		var err error
		reply, err = request()
		done <- err
	}()
	select {
	case err := <-done:
		return reply, err
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

package nat

import (
	"context"
	"iter"
	"net/netip"
	"slices"
	"sync"
	"time"

	"tertulia/p2p/internal/netaddr"
	"tertulia/p2p/internal/netwatch"
)

const searchTimeout = 4 * time.Second

// router is a client of one port mapping protocol at one router.
type router interface {
	// externalIP returns the address of the mappings. With PCP, it is known only after add.
	externalIP(ctx context.Context) (netip.Addr, error)
	// add creates or extends a mapping. It returns the external port, which may differ from the wanted one.
	add(ctx context.Context, p port, wanted uint16) (uint16, error)
	// remove deletes a mapping. It ignores errors, because mappings expire.
	remove(ctx context.Context, p port, external uint16)
}

// findRouters searches the network of the IPv4 default route with all protocols at once, and yields each router as
// soon as it can be used. It calls answered at the first sign of a UPnP router, which takes several requests to open.
// A computer with a public address needs no search.
func findRouters(ctx context.Context, state netwatch.State, answered func()) iter.Seq[router] {
	return func(yield func(router) bool) {
		route := slices.IndexFunc(state, func(a netwatch.Addr) bool {
			return a.Gateway.Is4() && !a.Gateway.IsUnspecified()
		})
		if route < 0 || netaddr.IsPublicIP(state[route].Addr()) {
			return
		}
		var searches sync.WaitGroup
		defer searches.Wait()
		search, cancel := context.WithTimeout(ctx, searchTimeout)
		defer cancel()
		results := make(chan router, 3) // one for each protocol; nil if no router answered
		searches.Go(func() { results <- findPMP(search, state[route].Gateway) })
		searches.Go(func() { results <- findPCP(search, netip.AddrPortFrom(state[route].Gateway, pcpPort)) })
		searches.Go(func() { results <- findUPnP(search, state[route], answered) })
		for range cap(results) {
			if r := <-results; r != nil && !yield(r) {
				return
			}
		}
	}
}

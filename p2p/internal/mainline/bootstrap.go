package mainline

import (
	"context"
	"crypto/rand"
	"net"
	"net/netip"
	"slices"
	"sync"
	"time"

	"tertulia/internal/bencode"
)

const (
	maxHints     = 24 // addresses kept from AddNodes
	maxSeedAddrs = 4  // addresses used for one seed's name
)

// AddNodes adds nodes through which the DHT can be entered without a seed, such as a result of Nodes from an earlier
// run or another computer. It ignores all but public IPv4 addresses.
func (c *Client) AddNodes(nodes []netip.AddrPort) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, node := range slices.Backward(nodes) {
		if isPublicNode(node) && !slices.Contains(c.hints, node) {
			c.hints = slices.Insert(c.hints, 0, node)
		}
	}
	c.hints = c.hints[:min(len(c.hints), maxHints)]
}

// Nodes returns up to limit nodes that have answered, followed by those from AddNodes. The choice rarely changes, and
// does not favour the nodes that hold this client's items.
func (c *Client) Nodes(limit int) []netip.AddrPort {
	nodes := c.known.Keys()
	slices.SortFunc(nodes, netip.AddrPort.Compare)
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, hint := range c.hints {
		if !slices.Contains(nodes, hint) {
			nodes = append(nodes, hint)
		}
	}
	return nodes[:min(len(nodes), limit)]
}

// bootstrap asks the seeds and the nodes from AddNodes for contacts. It returns soon after the first useful reply.
func (c *Client) bootstrap(ctx context.Context) (contacts []contact) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var found sync.Mutex // guards contacts
	var tasks sync.WaitGroup
	ask := func(addr netip.AddrPort) {
		more := c.findNodes(ctx, addr)
		found.Lock()
		defer found.Unlock()
		contacts = append(contacts, more...)
		if len(more) > 1 {
			time.AfterFunc(c.patience(), cancel)
		}
	}
	c.mu.Lock()
	for _, hint := range c.hints {
		tasks.Go(func() { ask(hint) })
	}
	c.mu.Unlock()
	for _, seed := range c.cfg.Seeds {
		tasks.Go(func() {
			for _, addr := range c.resolve(ctx, seed) {
				tasks.Go(func() { ask(addr) })
			}
		})
	}
	tasks.Wait()
	return contacts
}

// findNodes returns the node at addr and some of its contacts, or nil if the node does not answer. The target of the
// query is random, so that the seeds do not learn which items their users share.
func (c *Client) findNodes(ctx context.Context, addr netip.AddrPort) []contact {
	node := contact{addr: addr}
	rand.Read(node.id[:])
	r, err := c.query(ctx, node, "find_node", bencode.Dict{"target": string(node.id[:])})
	if err != nil {
		return nil
	}
	node.id = r.id
	return append(r.usableContacts(addr), node)
}

// resolve returns the IPv4 addresses of a seed, or nil if its name cannot be resolved.
func (c *Client) resolve(ctx context.Context, seed string) (addrs []netip.AddrPort) {
	host, port, err := net.SplitHostPort(seed)
	if err != nil {
		return nil
	}
	ips := []net.IPAddr{{IP: net.ParseIP(host)}}
	if ips[0].IP == nil {
		lookup, cancel := context.WithTimeout(ctx, queryTimeout)
		defer cancel()
		ips, _ = c.cfg.LookupIP(lookup, host) // a failure counts as a seed that does not answer
	}
	for _, ip := range ips {
		addr, err := netip.ParseAddrPort(net.JoinHostPort(ip.String(), port))
		if err == nil && addr.Addr().Is4() && len(addrs) < maxSeedAddrs {
			addrs = append(addrs, addr)
		}
	}
	return addrs
}

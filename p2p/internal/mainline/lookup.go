package mainline

import (
	"context"
	"net/netip"
	"slices"
	"sync"
	"time"

	"tertulia/internal/bencode"
)

const (
	replicas      = 4  // nodes that store an item
	startContacts = 16 // known nodes from which a lookup starts
	maxQueries    = 64 // queries of one lookup
)

// progress is the state of a lookup's query to one node.
type progress int

const (
	unasked progress = iota
	asked
	overdue // the lookup goes on without the node, but still accepts its reply
	answered
	failed // the node did not answer, or does not store items
)

// candidate is a node that a lookup has learned of.
type candidate struct {
	contact
	progress progress
	reply    reply // set once progress is answered
}

// lookup is an iterative Kademlia search for the nodes that should store an item.
type lookup struct {
	client     *Client
	target     nodeID
	candidates []*candidate // in the order of target.compare
	queries    int
	updates    chan candidate // has room for two updates from each query
	tasks      sync.WaitGroup
}

// findHolders returns the replies of the nodes that should store the item with the ID target. It returns nil if no
// node answers. previous has the nodes of an earlier result, which shorten the search.
func (c *Client) findHolders(ctx context.Context, target nodeID, previous []contact) []candidate {
	known := c.known.Values()
	slices.SortFunc(known, target.compare)
	start := slices.Concat(previous, known[:min(len(known), startContacts)])
	if holders := c.search(ctx, target, start); len(holders) > 0 {
		return holders
	}
	return c.search(ctx, target, c.bootstrap(ctx))
}

// search runs one lookup from the given contacts.
func (c *Client) search(ctx context.Context, target nodeID, start []contact) []candidate {
	l := &lookup{client: c, target: target, updates: make(chan candidate, 2*maxQueries)}
	ctx, cancel := context.WithCancel(ctx)
	defer l.tasks.Wait()
	defer cancel()
	l.add(start)
	for l.advance(ctx) {
		select {
		case <-ctx.Done():
			return nil
		case update := <-l.updates:
			l.apply(update)
		}
	}
	return l.finish()
}

// find returns the candidate with an address, or nil.
func (l *lookup) find(addr netip.AddrPort) *candidate {
	for _, c := range l.candidates {
		if c.addr == addr {
			return c
		}
	}
	return nil
}

func (l *lookup) add(contacts []contact) {
	for _, c := range contacts {
		if l.find(c.addr) == nil {
			l.candidates = append(l.candidates, &candidate{contact: c})
		}
	}
	slices.SortFunc(l.candidates, func(a, b *candidate) int { return l.target.compare(a.contact, b.contact) })
}

// advance sends the next queries, and reports whether a reply is worth waiting for. It also asks the closest nodes
// that lack a derived ID, because they may be the only ones that know the right holders.
func (l *lookup) advance(ctx context.Context) bool {
	closest := slices.Clone(l.candidates)
	slices.SortFunc(closest, func(a, b *candidate) int { return l.target.compareDistance(a.contact, b.contact) })
	awaitsBest := l.askFirst(ctx, l.candidates)
	awaitsClosest := l.askFirst(ctx, closest)
	return awaitsBest || awaitsClosest
}

// askFirst makes sure that the first live candidates of a list are asked, and reports whether a reply is pending.
func (l *lookup) askFirst(ctx context.Context, candidates []*candidate) bool {
	count := map[progress]int{}
	for _, c := range candidates {
		if c.progress == unasked && l.queries < maxQueries {
			l.queries++
			c.progress = asked
			node := c.contact
			l.tasks.Go(func() { l.ask(ctx, node) })
		}
		count[c.progress]++
		if count[asked]+count[answered] == replicas {
			return count[asked] > 0
		}
	}
	return count[asked]+count[overdue] > 0
}

// ask queries one node, and reports the progress through l.updates.
func (l *lookup) ask(ctx context.Context, node contact) {
	if err := l.client.awaitTurn(ctx, node.addr); err != nil {
		l.updates <- candidate{contact: node, progress: failed}
		return
	}
	late := time.AfterFunc(l.client.patience(), func() { l.updates <- candidate{contact: node, progress: overdue} })
	defer late.Stop()
	r, err := l.client.exchange(ctx, node, "get", bencode.Dict{"target": string(l.target[:])})
	if err != nil || r.token == "" {
		l.updates <- candidate{contact: node, progress: failed, reply: r}
		return
	}
	node.id = r.id
	l.updates <- candidate{contact: node, progress: answered, reply: r}
}

func (l *lookup) apply(update candidate) {
	c := l.find(update.addr)
	if update.progress > c.progress {
		*c = update
		l.add(update.reply.usableContacts(update.addr))
	}
}

// finish returns the best nodes that answered, and makes the client forget the nodes that did not. If no node
// answered, this computer is probably offline, so the client keeps them all.
func (l *lookup) finish() (holders []candidate) {
	for _, c := range l.candidates {
		if c.progress == answered && len(holders) < replicas {
			holders = append(holders, *c)
		}
	}
	if len(holders) == 0 {
		return nil
	}
	for _, c := range l.candidates {
		if c.progress == overdue || c.progress == failed {
			l.client.known.Remove(c.addr)
		}
	}
	return holders
}

// usableContacts returns the contacts that may be queried, given the address from which the reply came.
func (r reply) usableContacts(from netip.AddrPort) (contacts []contact) {
	for _, c := range r.contacts {
		isClient := c.id == r.id.opposite() // see Client.exchange
		if !isClient && mayRefer(from, c.addr) {
			contacts = append(contacts, c)
		}
	}
	return contacts
}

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
	startContacts = 16  // known nodes from which a lookup starts
	maxQueries    = 256 // queries of one lookup
	lookupWidth   = 8   // how many of the closest candidates are asked at once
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
	listings int   // how many replies have listed this address
	queries  int
}

// lookup is an iterative Kademlia search for the nodes that should store an item. Most listed nodes may be silent, so the
// closest nodes that have answered can be far from the target. A lookup therefore goes on until it has found enough nodes in the
// target's neighbourhood (neighbourhood.go).
type lookup struct {
	client     *Client
	target     nodeID
	candidates []*candidate   // the closest first
	listings   map[nodeID]int // how many replies have listed each ID
	queries    int
	updates    chan candidate // has room for two updates from each query
	tasks      sync.WaitGroup
}

// findHolders returns the nodes that should store the item with the ID target, the best first, and the replies of all nodes that
// have answered. Both are nil if no node answers. previous lists nodes that are expected among the result, which shortens the search.
func (c *Client) findHolders(ctx context.Context, target nodeID, previous []contact) ([]holder, []reply) {
	l := &lookup{client: c, target: target, listings: map[nodeID]int{}, updates: make(chan candidate, 2*maxQueries)}
	ctx, cancel := context.WithCancel(ctx)
	defer l.tasks.Wait()
	defer cancel()
	known := c.known.Values()
	slices.SortFunc(known, target.compareDistance)
	l.search(ctx, slices.Concat(previous, known[:min(len(known), startContacts)]))
	if !l.hasArrived() && l.queries < maxQueries && ctx.Err() == nil {
		l.search(ctx, c.bootstrap(ctx))
	}
	if ctx.Err() != nil {
		return nil, nil
	}
	return l.finish(), l.replies()
}

func (l *lookup) replies() (replies []reply) {
	for _, c := range l.candidates {
		if c.progress == answered {
			replies = append(replies, c.reply)
		}
	}
	return replies
}

// search adds contacts to the candidates, and asks until no reply is worth waiting for. Once enough of the neighbourhood has
// answered, the other nodes there get only a short time.
func (l *lookup) search(ctx context.Context, contacts []contact) {
	l.add(contacts)
	var end <-chan time.Time
	for {
		area := l.neighbourhood()
		if !area.hasEnough() {
			end = nil
		} else if end == nil {
			end = time.After(l.client.patience())
		}
		if !l.advance(ctx, &area) {
			return
		}
		select {
		case <-ctx.Done():
			return
		case <-end:
			return
		case update := <-l.updates:
			l.apply(update)
		}
	}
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
		if known := l.find(c.addr); known != nil {
			known.listings++
		} else {
			l.candidates = append(l.candidates, &candidate{contact: c, listings: 1})
		}
	}
	slices.SortFunc(l.candidates, func(a, b *candidate) int { return l.target.compareDistance(a.contact, b.contact) })
}

// advance sends the next queries, and reports whether a reply is worth waiting for.
func (l *lookup) advance(ctx context.Context, area *neighbourhood) bool {
	hasAnswered := map[nodeID]bool{} // other addresses of these nodes are outdated
	for _, c := range l.candidates {
		if c.progress == answered {
			hasAnswered[c.id] = true
		}
	}
	count := map[progress]int{}
	for _, c := range l.candidates {
		if hasAnswered[c.id] {
			continue
		}
		isNeeded := count[asked] < lookupWidth && !area.hasEnough()
		if !isNeeded && !area.contains(c.contact) {
			break
		}
		// A packet may have been lost. An address that several nodes list is less likely to be outdated.
		isWorthRepeating := c.progress == overdue && c.queries == 1 && c.listings > 1 && area.contains(c.contact)
		if (c.progress == unasked || isWorthRepeating) && l.queries < maxQueries {
			l.queries++
			c.queries++
			c.progress = asked
			node := c.contact
			l.tasks.Go(func() { l.ask(ctx, node) })
		}
		count[c.progress]++
	}
	return count[asked] > 0 || count[overdue] > 0 && len(hasAnswered) == 0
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
	actual := contact{id: r.id, addr: node.addr}
	if err != nil || r.token == "" || l.target.isCrowdedBy(actual) {
		l.updates <- candidate{contact: node, progress: failed, reply: r}
		return
	}
	l.updates <- candidate{contact: actual, progress: answered, reply: r}
}

func (l *lookup) apply(update candidate) {
	c := l.find(update.addr)
	if c.progress == answered || update.progress <= c.progress {
		return
	}
	c.contact, c.progress, c.reply = update.contact, update.progress, update.reply
	contacts := update.reply.usableContacts(update.addr)
	if slices.ContainsFunc(contacts, l.target.isCrowdedBy) {
		contacts = slices.DeleteFunc(contacts, func(listed contact) bool { return !listed.hasDerivedID() })
	}
	for _, listed := range contacts {
		l.listings[listed.id]++
	}
	l.add(contacts)
}

// finish returns the holders, and makes the client forget the nodes that did not answer. If no node answered, this computer
// is probably offline, so the client keeps them all.
func (l *lookup) finish() []holder {
	holders := l.holders()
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

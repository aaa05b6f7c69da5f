package mainline

import (
	"encoding/binary"
	"math"
	"slices"
)

// The neighbourhood of a target is the few dozen nodes that are closest to it. Two clients can only expect to find the same nodes
// there, because their lookups take different ways.

const (
	minHolders    = 4 // an item is stored at so many nodes, even if they are outside the neighbourhood
	wantedHolders = 4 // trusted nodes in the neighbourhood that a lookup tries to find
	maxHolders    = 8

	// agreeingReplies is how many replies must list one of the closest IDs. Distant nodes each know another sample of the
	// target's region, so their replies agree only near the target.
	agreeingReplies = 3
	// The radius of the neighbourhood is radiusFactor times the distance of the closest closestIDs IDs that were listed.
	closestIDs   = 6
	radiusFactor = 4

	// crowdingBits is a common prefix with the target that a node with a random ID rarely has, even among 16 million.
	crowdingBits = 26
)

// distance returns the first 64 bits of the distance between two IDs.
func (id nodeID) distance(other nodeID) uint64 {
	return binary.BigEndian.Uint64(id[:]) ^ binary.BigEndian.Uint64(other[:])
}

// isCrowdedBy reports whether a node has probably chosen its ID in order to be next to the target id.
func (id nodeID) isCrowdedBy(c contact) bool {
	return id.distance(c.id)>>(64-crowdingBits) == 0 && !c.hasDerivedID()
}

// neighbourhood is what a lookup knows of the region around its target.
type neighbourhood struct {
	target    nodeID
	isReached bool // if not, the neighbourhood contains no node
	radius    uint64
	trustsAll bool // too few nodes have a derived ID, as in a private DHT
	answered  int  // trusted nodes within the radius that have answered
}

func (n *neighbourhood) contains(c contact) bool {
	return n.isReached && n.target.distance(c.id) <= n.radius
}

func (n *neighbourhood) hasEnough() bool { return n.answered >= wantedHolders }

// trusts reports whether a node cannot have chosen its position.
func (n *neighbourhood) trusts(c contact) bool { return n.trustsAll || c.hasDerivedID() }

// hasArrived reports whether the lookup has reached the neighbourhood of its target.
func (l *lookup) hasArrived() bool { return l.neighbourhood().isReached }

func (l *lookup) neighbourhood() neighbourhood {
	area := neighbourhood{target: l.target}
	closest := l.closestIDs(contact.hasDerivedID)
	if len(closest) < closestIDs {
		area.trustsAll = true
		closest = l.closestIDs(func(contact) bool { return true })
	}
	area.isReached = slices.ContainsFunc(closest, func(id nodeID) bool { return l.listings[id] >= agreeingReplies })
	if !area.isReached {
		return area
	}
	area.radius = min(l.target.distance(closest[len(closest)-1]), math.MaxUint64/radiusFactor) * radiusFactor
	for _, c := range l.candidates {
		if c.progress == answered && area.contains(c.contact) && area.trusts(c.contact) {
			area.answered++
		}
	}
	return area
}

// closestIDs returns the closest IDs that replies have listed for accepted candidates, whether these have answered or not.
func (l *lookup) closestIDs(accepts func(contact) bool) (ids []nodeID) {
	for _, c := range l.candidates {
		if len(ids) == closestIDs {
			break
		}
		if l.listings[c.id] > 0 && !slices.Contains(ids, c.id) && accepts(c.contact) {
			ids = append(ids, c.id)
		}
	}
	return ids
}

// holder is a node that should store an item.
type holder struct {
	contact
	reply reply // to the lookup's query
	// isClosest is set for a trusted node in the item's neighbourhood.
	isClosest bool
}

// holders returns the best nodes that have answered: the trusted ones of the neighbourhood, then its other nodes, and then
// as many more as minHolders needs.
func (l *lookup) holders() []holder {
	area := l.neighbourhood()
	isSmallDHT := len(l.listings) < closestIDs // its nodes may be too few to agree
	var trusted, others, distant []holder
	for _, c := range l.candidates {
		h := holder{contact: c.contact, reply: c.reply}
		switch {
		case c.progress != answered:
		case isSmallDHT || area.contains(h.contact) && area.trusts(h.contact):
			h.isClosest = true
			trusted = append(trusted, h)
		case area.contains(h.contact):
			others = append(others, h)
		default:
			distant = append(distant, h)
		}
	}
	count := min(max(len(trusted)+len(others), minHolders), maxHolders)
	all := slices.Concat(trusted, others, distant)
	return all[:min(count, len(all))]
}

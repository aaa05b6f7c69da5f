// Package dhttest simulates a Mainline DHT in memory. Like the public one, it needs several hops for a lookup, lists many
// nodes that do not answer, and drops items after two hours. Its addresses are from 240.0.0.0/4, which the internet does not route.
package dhttest

import (
	"crypto/sha1"
	"encoding/binary"
	"math"
	"math/rand/v2"
	"net/netip"
	"sync"
	"time"

	"tertulia/internal/bencode"
)

const (
	// Seed is the address of a node that always answers, and lists only nodes that answer.
	Seed = "240.0.0.0:6881"
	// Addresses is the range that contains all nodes.
	Addresses = "240.0.0.0/4"
	// Port is the UDP port of every node.
	Port = 6881

	itemLifetime      = 2 * time.Hour
	forgottenLifetime = time.Minute // of an item at a forgetful node
)

// Conditions describes a DHT. All numbers but Nodes and Session are shares between 0 and 1.
type Conditions struct {
	Nodes  int
	Silent float64 // nodes that answer no get, because they are behind a router or do not store items
	Stale  float64 // entries of each routing table that have an outdated address
	Loss   float64 // queries that get no reply from a node that otherwise answers
	// Session is how long a node stays as it is. It then loses its items, and may become silent or start to answer. 0 means for ever.
	Session   time.Duration
	Forgetful float64 // nodes that drop an item after a minute
	// Crowding nodes refer to made-up nodes next to any target. Those do the same, and discard the items that they accept.
	Crowding  float64
	FreeIDs   float64 // nodes whose ID is not derived from their address (BEP 42)
	Talkative float64 // nodes that answer every get with a list of nodes, and without the sender's address
}

// Public returns the conditions of the public DHT if the given percentage of its listed contacts is silent. Measurements by
// others range from 50 to 80. The other shares are guesses.
func Public(silentPercent int) Conditions {
	answering := math.Sqrt(1 - float64(silentPercent)/100) // divided evenly between Silent and Stale
	return Conditions{
		Nodes:     8_000_000,
		Silent:    1 - answering,
		Stale:     1 - answering,
		Loss:      0.1,
		Session:   6 * time.Hour,
		Forgetful: 0.05,
		Crowding:  0.01,
		FreeIDs:   0.3,
		Talkative: 0.4,
	}
}

// DHT is a set of nodes. It is safe for concurrent use.
type DHT struct {
	population

	mu    sync.Mutex
	items map[place]item
}

type place struct {
	node   node
	target string
}

type item struct {
	put     bencode.Dict
	stored  time.Time
	session uint64
}

// New returns a DHT with the given number of nodes, of which a third never answers.
func New(size int) *DHT { return NewUnder(Conditions{Nodes: size, Silent: 1.0 / 3}) }

// NewUnder returns a DHT with the given conditions.
func NewUnder(c Conditions) *DHT {
	return &DHT{population: newPopulation(c), items: map[place]item{}}
}

// RoundTrip returns the typical delay of a reply from an address in the public DHT. The median is 150 ms.
func RoundTrip(to netip.AddrPort) time.Duration {
	normal := math.Sqrt2 * math.Erfinv(2*chance(traitDelay, uint64(ipOf(to)))-1)
	return time.Duration(float64(150*time.Millisecond) * math.Exp(0.7*normal))
}

// Answer returns the reply to a query, or nil if there is none.
func (d *DHT) Answer(packet []byte, from, to netip.AddrPort) bencode.Dict {
	query, err := bencode.Decode(packet)
	if err != nil || !to.Addr().Is4() || to.String() != Seed && rand.Float64() < d.Loss {
		return nil
	}
	args, _ := query["a"].(bencode.Dict)
	target := []byte(args.Text("target"))
	isPut := query.Text("q") == "put"
	if isPut {
		sum := sha1.Sum([]byte(args.Text("k")))
		target = sum[:]
	}
	n, isReal := d.at(ipOf(to))
	observed := binary.BigEndian.AppendUint16(from.Addr().AsSlice(), from.Port())
	reply := bencode.Dict{"t": query["t"], "y": "r", "ip": string(observed)}
	switch {
	case len(target) != sha1.Size:
		return nil
	case isMadeUp(ipOf(to)):
		reply["r"] = crowd(madeUpID(ipOf(to), target), target)
	case !isReal || d.isSilent(n):
		return nil
	case d.has(n, traitCrowding, d.Crowding):
		reply["r"] = crowd(d.idOf(n), target)
	case isPut:
		d.put(place{n, string(target)}, args)
		reply["r"] = bencode.Dict{"id": string(d.idOf(n))}
	default:
		isTalkative := d.has(n, traitTalkative, d.Talkative)
		body := d.get(place{n, string(target)}, args)
		if args["want"] == nil || isTalkative {
			body["nodes"] = d.contacts(n, binary.BigEndian.Uint64(target))
		}
		if isTalkative {
			delete(reply, "ip")
		}
		reply["r"] = body
	}
	return reply
}

func (d *DHT) put(at place, args bencode.Dict) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if seq(args) > seq(d.held(at)) {
		d.items[at] = item{put: args, stored: time.Now(), session: d.sessionOf(at.node)}
	}
}

func (d *DHT) get(at place, args bencode.Dict) bencode.Dict {
	d.mu.Lock()
	defer d.mu.Unlock()
	body := bencode.Dict{"id": string(d.idOf(at.node)), "token": "abcd"}
	if held := d.held(at); seq(held) > seq(args) {
		for _, field := range []string{"k", "seq", "sig", "v"} {
			body[field] = held[field]
		}
	}
	return body
}

// held returns the arguments of the put that a node still stores, or nil. The caller must hold d.mu.
func (d *DHT) held(at place) bencode.Dict {
	lifetime := itemLifetime
	if d.has(at.node, traitForgetful, d.Forgetful) {
		lifetime = forgottenLifetime
	}
	held := d.items[at]
	if time.Since(held.stored) >= lifetime || held.session != d.sessionOf(at.node) {
		return nil
	}
	return held.put
}

func seq(args bencode.Dict) int64 {
	n, _ := args["seq"].(int64)
	return n
}

// crowd returns the reply of a crowding or made-up node.
func crowd(id, target []byte) bencode.Dict {
	var contacts []byte
	for range bucketSize {
		ip := madeUpRange | rand.Uint32()>>8
		contacts = appendContact(contacts, madeUpID(ip, target), ip)
	}
	return bencode.Dict{"id": string(id), "token": "abcd", "nodes": string(contacts)}
}

func isMadeUp(ip uint32) bool { return ip>>24 == madeUpRange>>24 }

// madeUpID returns an ID that shares at least 22 bits with target, and usually many more.
func madeUpID(ip uint32, target []byte) []byte {
	random := mix(traitID, uint64(ip))
	distance := random >> (22 + random%40)
	id := binary.BigEndian.AppendUint64(nil, binary.BigEndian.Uint64(target)^distance)
	return append(id, target[len(id):]...)
}

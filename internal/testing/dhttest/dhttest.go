// Package dhttest simulates a Mainline DHT in memory, for tests in virtual time. Like the public one, it needs several
// hops for a lookup, lists many nodes that have left, and drops items after two hours.
package dhttest

import (
	"cmp"
	"crypto/sha1"
	"encoding/binary"
	"math/bits"
	"math/rand/v2"
	"net/netip"
	"slices"
	"sync"
	"time"

	"tertulia/internal/bencode"
)

// Seed is the address of a node that always answers.
const Seed = "198.18.0.0:6881"

const (
	bucketSize   = 8
	itemLifetime = 2 * time.Hour
	firstIP      = 198<<24 | 18<<16
)

// DHT is a set of nodes, of which a third never answers.
type DHT struct {
	ids []uint64 // the first bytes of each node's ID, sorted; the index determines the address

	mu    sync.Mutex
	items map[place]item
}

type place struct {
	node   int
	target string
}

type item struct {
	put    bencode.Dict
	stored time.Time
}

// New returns a DHT with the given number of nodes.
func New(size int) *DHT {
	d := &DHT{items: map[place]item{}}
	random := rand.New(rand.NewPCG(1, 2))
	for range size {
		d.ids = append(d.ids, random.Uint64())
	}
	slices.Sort(d.ids)
	return d
}

// Answer returns the reply to a query, or nil if there is no live node at the address to.
func (d *DHT) Answer(packet []byte, from, to netip.AddrPort) bencode.Dict {
	node := int(binary.BigEndian.Uint32(to.Addr().AsSlice()) - firstIP)
	query, err := bencode.Decode(packet)
	if err != nil || uint(node) >= uint(len(d.ids)) || d.hasLeft(node) {
		return nil
	}
	args := query["a"].(bencode.Dict)
	body := bencode.Dict{"id": string(d.id(node))}
	if query.Text("q") == "put" {
		d.put(node, args)
	} else {
		d.get(node, args, body)
	}
	observed := binary.BigEndian.AppendUint16(from.Addr().AsSlice(), from.Port())
	return bencode.Dict{"t": query["t"], "y": "r", "r": body, "ip": string(observed)}
}

// hasLeft reports whether a node never answers. The choice must not follow the index: contacts samples a bucket at
// regular steps, so whole buckets would be silent, and lookups would end far from their target.
func (d *DHT) hasLeft(node int) bool {
	isSeed := node == 0
	return !isSeed && d.ids[node]%3 == 0
}

func (d *DHT) put(node int, args bencode.Dict) {
	d.mu.Lock()
	defer d.mu.Unlock()
	target := sha1.Sum([]byte(args.Text("k")))
	at := place{node: node, target: string(target[:])}
	if seq(args) > seq(d.items[at].put) {
		d.items[at] = item{put: args, stored: time.Now()}
	}
}

func (d *DHT) get(node int, args, body bencode.Dict) {
	d.mu.Lock()
	defer d.mu.Unlock()
	body["token"] = "abcd"
	if args["want"] == nil {
		body["nodes"] = d.contacts(node, binary.BigEndian.Uint64([]byte(args.Text("target"))))
	}
	held := d.items[place{node: node, target: args.Text("target")}]
	if time.Since(held.stored) < itemLifetime && seq(held.put) > seq(args) {
		for _, field := range []string{"k", "seq", "sig", "v"} {
			body[field] = held.put[field]
		}
	}
}

func seq(args bencode.Dict) int64 {
	n, _ := args["seq"].(int64)
	return n
}

func (d *DHT) id(node int) []byte {
	id := make([]byte, sha1.Size)
	binary.BigEndian.PutUint64(id, d.ids[node])
	return id
}

// contacts returns the nodes closest to target in a node's routing table, which has a sample of each bucket.
func (d *DHT) contacts(node int, target uint64) string {
	var table []int
	for depth := range 2 * bits.Len(uint(len(d.ids))) {
		width := uint64(1) << (63 - depth)
		low := (d.ids[node] ^ width) &^ (width - 1)
		first, _ := slices.BinarySearch(d.ids, low)
		end, _ := slices.BinarySearch(d.ids, low+width-1)
		size := end - first
		taken := min(size, bucketSize)
		for i := range taken {
			table = append(table, first+(node+i*size/taken)%size)
		}
	}
	slices.SortFunc(table, func(a, b int) int { return cmp.Compare(d.ids[a]^target, d.ids[b]^target) })
	var packed []byte
	for _, other := range table[:min(len(table), bucketSize)] {
		packed = append(packed, d.id(other)...)
		packed = binary.BigEndian.AppendUint32(packed, firstIP+uint32(other))
		packed = binary.BigEndian.AppendUint16(packed, 6881)
	}
	return string(packed)
}

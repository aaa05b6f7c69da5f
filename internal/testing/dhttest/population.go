package dhttest

import (
	"cmp"
	"crypto/sha1"
	"encoding/binary"
	"hash/crc32"
	"math/bits"
	"net/netip"
	"slices"
	"sync"
	"time"
)

const (
	bucketSize = 8

	nodeRange   uint32 = 240 << 24 // 2^26 addresses
	staleRange  uint32 = 244 << 24 // the same number
	madeUpRange uint32 = 248 << 24
	rangeMask   uint32 = 1<<26 - 1

	// A node's number is multiplied by scatter to give its address. gather is the inverse modulo 2^32.
	scatter uint32 = 0x9e3779b1
	gather  uint32 = 0x0e8b2f51

	// derivationMask selects the bits of an address from which BEP 42 derives the first 21 bits of an ID.
	derivationMask uint32 = 0x030f3fff
)

// numberBits is the size of a node's number.
const numberBits = 24

// node has the first 40 bits of a node's ID, followed by its number. The seed has the number 0.
type node uint64

func (n node) number() uint64 { return uint64(n) & (1<<numberBits - 1) }
func (n node) ip() uint32     { return nodeRange | uint32(n.number())*scatter&rangeMask }

// The properties of nodes and table entries are not stored. Each is a hash of one of these traits and the node's number.
const (
	traitID = iota
	traitFreeID
	traitSilent
	traitSession
	traitStale
	traitBucket
	traitForgetful
	traitCrowding
	traitTalkative
	traitDelay
)

// mix returns a hash of its arguments.
func mix(values ...uint64) (hash uint64) {
	for _, v := range values {
		high, low := bits.Mul64(hash^v^0x243f6a8885a308d3, 0x9e3779b97f4a7c15)
		high, low = bits.Mul64(high^low, 0xd1342543de82ef95)
		hash = high ^ low
	}
	return hash
}

// chance returns a hash of its arguments that is evenly distributed between 0 and 1.
func chance(values ...uint64) float64 { return (float64(mix(values...)>>12) + 0.5) / (1 << 52) }

// population is the nodes of a DHT with their routing tables.
type population struct {
	Conditions
	sorted []node
}

// sortedNodes caches population.sorted by Nodes and FreeIDs, because sorting millions of nodes takes a second.
var sortedNodes sync.Map

func newPopulation(c Conditions) population {
	p := population{Conditions: c}
	sorted, _ := sortedNodes.LoadOrStore(Conditions{Nodes: c.Nodes, FreeIDs: c.FreeIDs}, sync.OnceValue(func() []node {
		nodes := make([]node, c.Nodes)
		for i := range nodes {
			nodes[i] = p.numbered(uint64(i))
		}
		slices.Sort(nodes)
		return nodes
	}))
	p.sorted = sorted.(func() []node)()
	return p
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

func (p *population) numbered(number uint64) node {
	id := mix(traitID, number)
	if chance(traitFreeID, number) >= p.FreeIDs {
		var input [4]byte
		binary.BigEndian.PutUint32(input[:], node(number).ip()&derivationMask|uint32(lastIDByte(number))<<29)
		id = uint64(crc32.Checksum(input[:], castagnoli)>>11)<<43 | id>>21
	}
	return node(id>>numberBits<<numberBits | number)
}

func lastIDByte(number uint64) byte { return byte(mix(traitID, number, 1)) }

func (*population) idOf(n node) []byte {
	id := make([]byte, sha1.Size)
	binary.BigEndian.PutUint64(id, uint64(n))
	id[len(id)-1] = lastIDByte(n.number())
	return id
}

// at returns the node at an address.
func (p *population) at(ip uint32) (_ node, exists bool) {
	number := ip * gather & rangeMask
	return p.numbered(uint64(number)), ip&^rangeMask == nodeRange && int(number) < p.Nodes
}

// has reports whether a node has a trait that the given share of the nodes has. The seed has none.
func (*population) has(n node, trait uint64, share float64) bool {
	return n.number() != 0 && chance(trait, n.number()) < share
}

// sessionOf returns the number of a node's current session.
func (p *population) sessionOf(n node) uint64 {
	if p.Session == 0 {
		return 0
	}
	return uint64(float64(time.Now().UnixNano())/float64(p.Session) + chance(traitSession, n.number()))
}

func (p *population) isSilent(n node) bool {
	return n.number() != 0 && chance(traitSilent, n.number(), p.sessionOf(n)) < p.Silent
}

// contacts returns the nodes closest to target in the routing table of n, in the compact format.
func (p *population) contacts(n node, target uint64) string {
	isSeed := n.number() == 0
	table := p.table(n)
	if isSeed {
		table = slices.DeleteFunc(table, p.isSilent)
	}
	slices.SortFunc(table, func(a, b node) int { return cmp.Compare(uint64(a)^target, uint64(b)^target) })
	var packed []byte
	for _, other := range table[:min(len(table), bucketSize)] {
		ip := other.ip()
		if !isSeed && chance(traitStale, n.number(), other.number()) < p.Stale {
			// The outdated address differs only in bits that BEP 42 ignores, so the entry still looks valid.
			ip = staleRange | ip&derivationMask | uint32(mix(traitStale, n.number()))&rangeMask&^derivationMask
		}
		packed = appendContact(packed, p.idOf(other), ip)
	}
	return string(packed)
}

// table returns a sample of each bucket of n. As in libtorrent, the first buckets are larger.
func (p *population) table(n node) (table []node) {
	for depth := range min(64-numberBits, 2*bits.Len(uint(p.Nodes))) {
		width := node(1) << (63 - depth)
		low := (n ^ width) &^ (width - 1)
		first, _ := slices.BinarySearch(p.sorted, low)
		end, _ := slices.BinarySearch(p.sorted, low+width-1)
		taken := min(end-first, max(bucketSize, 64>>depth))
		for i := range taken {
			from, to := first+i*(end-first)/taken, first+(i+1)*(end-first)/taken
			table = append(table, p.sorted[from+int(mix(traitBucket, n.number(), uint64(from))%uint64(to-from))])
		}
	}
	return table
}

func appendContact(packed, id []byte, ip uint32) []byte {
	packed = append(packed, id...)
	packed = binary.BigEndian.AppendUint32(packed, ip)
	return binary.BigEndian.AppendUint16(packed, Port)
}

func ipOf(addr netip.AddrPort) uint32 { return binary.BigEndian.Uint32(addr.Addr().AsSlice()) }

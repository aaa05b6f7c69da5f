package mainline

import (
	"cmp"
	"encoding/binary"
	"hash/crc32"
	"net/netip"
)

const idSize = 20

// nodeID identifies a node or an item. The distance between two IDs is their XOR.
type nodeID [idSize]byte

// opposite returns the ID that is farthest from id.
func (id nodeID) opposite() nodeID {
	for i := range id {
		id[i] = ^id[i]
	}
	return id
}

// contact is a node of the DHT.
type contact struct {
	id   nodeID
	addr netip.AddrPort // always IPv4
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// hasDerivedID reports whether the node's ID is derived from its IP address, as BEP 42 requires. Such a node cannot
// have chosen its position in order to watch or suppress an item.
func (c contact) hasDerivedID() bool {
	const (
		addressMask = 0x030f3fff
		freeBits    = 11 // of the ID's first 32 bits
	)
	input := binary.BigEndian.Uint32(c.addr.Addr().AsSlice()) & addressMask
	input |= uint32(c.id[idSize-1]) << 29
	sum := crc32.Checksum(binary.BigEndian.AppendUint32(nil, input), castagnoli)
	return sum>>freeBits == binary.BigEndian.Uint32(c.id[:])>>freeBits
}

// compareDistance orders nodes by their distance from id.
func (id nodeID) compareDistance(a, b contact) int {
	for i := range id {
		if a.id[i] != b.id[i] {
			return cmp.Compare(a.id[i]^id[i], b.id[i]^id[i])
		}
	}
	return a.addr.Compare(b.addr)
}

// carrierNAT is the address range that providers and VPNs use behind their own NAT (RFC 6598).
var carrierNAT = netip.MustParsePrefix("100.64.0.0/10")

// IsPublic reports whether ip is a unicast address outside the private, loopback and link-local ranges.
func IsPublic(ip netip.Addr) bool {
	return ip.IsGlobalUnicast() && !ip.IsPrivate() && !carrierNAT.Contains(ip)
}

// isPublicNode reports whether addr can be the address of a node in the public DHT.
func isPublicNode(addr netip.AddrPort) bool {
	return addr.Addr().Is4() && IsPublic(addr.Addr()) && addr.Port() != 0
}

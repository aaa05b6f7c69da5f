package nat

import (
	"context"
	"crypto/rand"
	"encoding/binary"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"os"
	"time"
)

// The Go libraries for PCP are unmaintained, or are a part of a whole VPN, so this file implements the two requests that are needed.

const (
	pcpPort     = 5351
	pcpVersion  = 2
	pcpAnnounce = 0    // the opcode that only asks whether there is a server
	pcpMap      = 1    // the opcode that creates, extends or deletes a mapping
	pcpReplyBit = 0x80 // is set in the opcode of a reply

	pcpMaxPacket = 1100 // bytes
	pcpAttempts  = 3
	pcpRetry     = 500 * time.Millisecond
)

// pcpProtocols has the IANA number of each value of port.protocol.
var pcpProtocols = map[string]uint8{"tcp": 6, "udp": 17}

// pcpHeader begins a request and a reply (RFC 6887, section 7).
type pcpHeader struct {
	Version, Opcode uint8
	_               uint8
	Result          uint8 // 0 in a request, and after a success
	Seconds         uint32
	Client          [16]byte // in a request, the sender's address
}

// pcpMapping follows the header if the opcode is pcpMap (section 11.1).
type pcpMapping struct {
	Nonce              [12]byte
	Protocol           uint8
	_                  [3]byte
	Internal, External uint16
	ExternalIP         [16]byte
}

// pcpRouter speaks the Port Control Protocol.
type pcpRouter struct {
	server netip.AddrPort
	nonce  [12]byte   // proves to the router that a mapping is this client's
	ip     netip.Addr // the external address of the latest mapping
}

// findPCP returns the server as a router if it answers PCP, or else nil.
func findPCP(ctx context.Context, server netip.AddrPort) router {
	r := &pcpRouter{server: server}
	rand.Read(r.nonce[:])
	if err := r.exchange(ctx, pcpHeader{Opcode: pcpAnnounce}, nil); err != nil {
		return nil
	}
	return r
}

func (r *pcpRouter) externalIP(context.Context) (netip.Addr, error) { return r.ip, nil }

func (r *pcpRouter) add(ctx context.Context, p port, wanted uint16) (uint16, error) {
	m := r.mappingOf(p)
	m.External = wanted
	m.ExternalIP = netip.IPv4Unspecified().As16()
	if err := r.exchange(ctx, pcpHeader{Opcode: pcpMap, Seconds: leaseSeconds}, &m); err != nil {
		return 0, err
	}
	r.ip = netip.AddrFrom16(m.ExternalIP).Unmap()
	return m.External, nil
}

func (r *pcpRouter) remove(ctx context.Context, p port, _ uint16) {
	m := r.mappingOf(p)
	_ = r.exchange(ctx, pcpHeader{Opcode: pcpMap}, &m)
}

func (r *pcpRouter) mappingOf(p port) pcpMapping {
	return pcpMapping{Nonce: r.nonce, Protocol: pcpProtocols[p.protocol], Internal: p.number}
}

// exchange sends a request until it is answered. It replaces m, which is nil for pcpAnnounce, by the mapping in the reply.
func (r *pcpRouter) exchange(ctx context.Context, header pcpHeader, m *pcpMapping) error {
	conn, err := net.DialUDP("udp4", nil, net.UDPAddrFromAddrPort(r.server))
	if err != nil {
		return err
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { conn.Close() })()
	header.Version = pcpVersion
	header.Client = conn.LocalAddr().(*net.UDPAddr).AddrPort().Addr().As16()
	request, _ := binary.Append(nil, binary.BigEndian, header) // fails only for a type without a fixed size
	if m != nil {
		request, _ = binary.Append(request, binary.BigEndian, m)
	}
	reply := make([]byte, pcpMaxPacket)
	for attempt := 1; ; attempt++ {
		if _, err := conn.Write(request); err != nil {
			return err
		}
		_ = conn.SetReadDeadline(time.Now().Add(pcpRetry)) // fails only if conn is closed, and Read then fails too
		n, err := conn.Read(reply)
		if err == nil {
			return parsePCPReply(reply[:n], header.Opcode, m)
		}
		if !errors.Is(err, os.ErrDeadlineExceeded) || attempt == pcpAttempts {
			return err
		}
	}
}

var errPCPReply = errors.New("nat: the reply does not match the PCP request")

// parsePCPReply checks a reply against its request, and replaces m by the reply's mapping.
func parsePCPReply(reply []byte, opcode uint8, m *pcpMapping) error {
	var header pcpHeader
	size, err := binary.Decode(reply, binary.BigEndian, &header)
	switch {
	case err != nil, header.Version != pcpVersion, header.Opcode != opcode|pcpReplyBit:
		return errPCPReply
	case header.Result != 0:
		return fmt.Errorf("nat: the router refuses with the PCP result %d", header.Result)
	case m == nil:
		return nil
	}
	var granted pcpMapping
	_, err = binary.Decode(reply[size:], binary.BigEndian, &granted)
	if err != nil || granted.Nonce != m.Nonce || granted.Protocol != m.Protocol || granted.Internal != m.Internal {
		return errPCPReply
	}
	*m = granted
	return nil
}

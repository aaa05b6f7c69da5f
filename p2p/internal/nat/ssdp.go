package nat

import (
	"bufio"
	"bytes"
	"context"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"net/url"

	"tertulia/p2p/internal/netwatch"
)

const (
	maxSearchReply = 2048 // bytes
	maxDevices     = 8    // device descriptions that one search reads
)

var ssdpGroup = netip.MustParseAddrPort("239.255.255.250:1900")

// searchTargets are the SSDP queries. Some routers answer only the general one.
var searchTargets = []string{
	"urn:schemas-upnp-org:device:InternetGatewayDevice:1",
	"urn:schemas-upnp-org:device:InternetGatewayDevice:2",
	"ssdp:all",
}

const searchFormat = "M-SEARCH * HTTP/1.1\r\nHOST: %s\r\nST: %s\r\nMAN: \"ssdp:discover\"\r\nMX: 1\r\n\r\n"

// findUPnP returns the first UPnP router that answers on a route's network, or nil when ctx is done. goupnp's own
// search is not used, because it always takes two seconds, for which the first invite would have to wait.
func findUPnP(ctx context.Context, route netwatch.Addr, answered func()) router {
	conn, err := net.ListenUDP("udp4", &net.UDPAddr{IP: route.Addr().AsSlice()})
	if err != nil {
		return nil
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { conn.Close() })()
	// A router may delay its answer to a multicast query, but not to a unicast one. The unicast query also lets the
	// answer through this computer's firewall.
	for _, to := range []netip.AddrPort{netip.AddrPortFrom(route.Gateway, ssdpGroup.Port()), ssdpGroup} {
		for _, target := range searchTargets {
			query := fmt.Appendf(nil, searchFormat, ssdpGroup, target)
			_, _ = conn.WriteToUDPAddrPort(query, to) // another query may get through
		}
	}
	reply := make([]byte, maxSearchReply)
	for tried := map[string]bool{}; len(tried) < maxDevices; {
		n, from, err := conn.ReadFromUDPAddrPort(reply)
		if err != nil {
			return nil
		}
		location := locationIn(reply[:n], from.Addr(), route)
		if location == nil || tried[location.String()] {
			continue
		}
		answered()
		tried[location.String()] = true
		if r := openUPnP(ctx, location, route.Addr()); r != nil {
			return r
		}
	}
	return nil
}

// locationIn returns the URL of the device description in a router's SSDP reply, or nil. The URL must lead to the
// sender, so that a reply cannot make this node send requests to other hosts.
func locationIn(reply []byte, from netip.Addr, route netwatch.Addr) *url.URL {
	isLocal := from == route.Gateway || route.Contains(from)
	isRouter := bytes.Contains(reply, []byte(":InternetGatewayDevice:")) || bytes.Contains(reply, []byte(":WAN"))
	if !isLocal || !isRouter {
		return nil
	}
	response, err := http.ReadResponse(bufio.NewReader(bytes.NewReader(reply)), nil)
	if err != nil {
		return nil
	}
	defer response.Body.Close()
	location, err := response.Location()
	if err != nil || location.Hostname() != from.String() {
		return nil
	}
	return location
}

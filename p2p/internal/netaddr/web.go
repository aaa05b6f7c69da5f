package netaddr

import (
	"cmp"
	"fmt"
	"net/netip"
	"net/url"
	"slices"

	ma "github.com/multiformats/go-multiaddr"
)

// IsWeb reports whether a uses WebSocket, either directly or to reach a relay.
func IsWeb(a ma.Multiaddr) bool {
	return slices.ContainsFunc(a, func(c ma.Component) bool { return c.Code() == ma.P_WS || c.Code() == ma.P_WSS })
}

// FromWebURL returns the WebSocket multiaddr of a web server, given as an http or https URL without a path.
func FromWebURL(text string) (ma.Multiaddr, error) {
	u, err := url.Parse(text)
	isWeb := err == nil && (u.Scheme == "http" || u.Scheme == "https")
	if !isWeb || u.Path != "" {
		return nil, fmt.Errorf("netaddr: %q is not an http or https URL without a path", text)
	}
	kind := "dns"
	if ip, _ := netip.ParseAddr(u.Hostname()); ip.Is4() {
		kind = "ip4"
	} else if ip.Is6() {
		kind = "ip6"
	}
	port, protocols := "80", "ws"
	if u.Scheme == "https" {
		port, protocols = "443", "tls/ws"
	}
	return ma.NewMultiaddr(fmt.Sprintf("/%s/%s/tcp/%s/%s", kind, u.Hostname(), cmp.Or(u.Port(), port), protocols))
}

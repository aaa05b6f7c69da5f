package p2p

import (
	"fmt"
	"net/http"

	"tertulia/p2p/internal/netaddr"
	"tertulia/p2p/internal/transports"
)

// ListenWeb makes this node reachable through a web server, for peers whose network lets only web traffic out. url is
// the server's public address, such as https://example.org. The server must pass the WebSocket requests for its root
// path to the returned handler. Call ListenWeb at most once.
func (n *Network) ListenWeb(url string) (http.Handler, error) {
	public, err := netaddr.FromWebURL(url)
	if err != nil {
		return nil, fmt.Errorf("p2p: accept peers at a web address: %w", err)
	}
	return transports.ListenWeb(n.host.Network(), public)
}

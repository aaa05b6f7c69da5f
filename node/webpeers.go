package node

import "net/http"

// listenWeb lets members reach a mailbox at the address of its web page, if it has one.
func (n *Node) listenWeb() {
	if !n.phones.Forwards() {
		return
	}
	var err error
	n.webPeers, err = n.host.Net.ListenWeb(n.phones.GatewayURL())
	if err != nil {
		n.host.Log.Warn("members cannot reach the mailbox at its web address", "err", err)
	}
}

// WebPeers returns the handler for the WebSocket requests by which other nodes connect to the port of the web page. It
// returns nil unless the node is a mailbox with a web address.
func (n *Node) WebPeers() http.Handler { return n.webPeers }

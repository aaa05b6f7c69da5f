package node

import "tertulia/chat"

// PageTunnels delivers each new tunnel between a member and a mailbox to the web server.
func (n *Node) PageTunnels() <-chan chat.PageTunnel { return n.phones.Tunnels }

// ForwardsPages reports whether the node is a mailbox with a web address, which forwards pages to members.
func (n *Node) ForwardsPages() bool { return n.phones.Forwards() }

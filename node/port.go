package node

import (
	"cmp"
	"context"
	"errors"
	"math/rand/v2"
	"strconv"
	"syscall"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/p2p"
)

// A node picks its port at random from this range. It is below the ephemeral ports, so that no outgoing
// connection takes the port while the node is down.
const (
	lowestPort  = 10_000
	highestPort = 32_767
	portTries   = 100
)

// choosePort sets cfg.Port to the configured port, or else to the port of the first start. Members and
// invites rely on that port, so it is persisted before the network starts. If another program is using it,
// the node takes a temporary port, which members learn like any other address change.
func (n *Node) choosePort(ctx context.Context, cfg *p2p.Config) error {
	kept, err := n.host.Store.Get(ctx, host.SettingPort)
	if err != nil {
		return err
	}
	own, _ := strconv.Atoi(string(kept)) // 0 if no port is saved yet
	cfg.Port = cmp.Or(n.cfg.Port, own, drawPort())
	for try := 1; ; try++ {
		refused, is := errors.AsType[*p2p.ListenError](p2p.CheckListen(*cfg))
		if !is {
			break
		}
		if n.cfg.Port != 0 || !refused.Own || try == portTries {
			return cannotListen(refused, cfg)
		}
		cfg.Port = drawPort()
	}
	switch {
	case own == 0:
		return n.host.Store.Put(ctx, host.SettingPort, []byte(strconv.Itoa(cfg.Port)))
	case n.cfg.Port == 0 && cfg.Port != own:
		n.host.Log.Warn("another program has this node's port; it listens on another until it stops", "port", own, "instead", cfg.Port)
	}
	return nil
}

// checkDNSName returns an error unless name is empty, or a name that the node can announce.
func checkDNSName(name string) error {
	if name == "" || p2p.CheckDNSName(name) == nil {
		return nil
	}
	return chat.Errorf(chat.CodeInvalid, "%q is not a DNS name of at most %d characters.", name, p2p.MaxDNSName).
		WithHint(
			"Use this format: --dns-name box.example.org, or box.example.org:4001 if a router forwards a " +
				"different port.")
}

func drawPort() int { return lowestPort + rand.IntN(highestPort-lowestPort+1) }

func cannotListen(refused *p2p.ListenError, cfg *p2p.Config) error {
	port := strconv.Itoa(cfg.Port)
	switch {
	case refused.Own && errors.Is(refused, syscall.EADDRINUSE):
		return chat.Errorf(chat.CodeUnreachable, "Port %s is in use by another program.", port).WithCause(refused).
			WithHint(
				"Choose another port with --port or in the settings, or set no port so that the node picks a free one.")
	case len(cfg.Listen) == 0:
		return chat.Errorf(chat.CodeUnreachable, "The node cannot listen on port %s.", port).WithCause(refused).
			WithHint(
				"Another program may be using the port. Choose another with --port, or set no port so that the node " +
					"picks a free one.")
	case p2p.CheckAddr(refused.Addr) != nil:
		quoted := strconv.Quote(refused.Addr)
		return chat.Errorf(chat.CodeInvalid, "The node cannot listen on %s, because the address is invalid.", quoted).
			WithCause(refused).
			WithHint("Use an address such as /ip4/0.0.0.0/tcp/4001 or /ip4/0.0.0.0/udp/4001/quic-v1.")
	}
	return chat.Errorf(chat.CodeUnreachable, "The node cannot listen on %s.", refused.Addr).WithCause(refused).
		WithHint("Another program may be using the port, or the address does not belong to this computer.")
}

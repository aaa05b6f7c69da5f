package node

import (
	"cmp"
	"context"
	"errors"
	"math/rand/v2"
	"strconv"
	"syscall"

	"tertulia/chat"
	"tertulia/p2p"
)

// A node draws its port from these. They lie below those that systems give to
// connections, so that no connection takes it while the node is down.
const (
	lowestPort  = 10_000
	highestPort = 32_767
	portTries   = 100
)

// choosePort sets the port of cfg: the one that the user wants, else the node's own.
// That is the one of its first start, by which members and invites find it, so it is on
// disk before the network begins. While another program has it, the node takes another
// until it stops; members learn of that as of every address.
func (n *Node) choosePort(ctx context.Context, cfg *p2p.Config) error {
	kept, err := n.store.Get(ctx, settingPort)
	if err != nil {
		return err
	}
	own, _ := strconv.Atoi(string(kept)) // 0: it has none yet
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
		return n.store.Put(ctx, settingPort, []byte(strconv.Itoa(cfg.Port)))
	case n.cfg.Port == 0 && cfg.Port != own:
		n.log.Warn("another program has this node's port; it listens on another until it stops", "port", own, "instead", cfg.Port)
	}
	return nil
}

func drawPort() int { return lowestPort + rand.IntN(highestPort-lowestPort+1) }

func cannotListen(refused *p2p.ListenError, cfg *p2p.Config) error {
	e := &chat.Error{
		Code: chat.CodeUnreachable, Err: refused,
		Message: "The node cannot listen on " + refused.Addr + ".",
		Hint:    "Another program may have the port, or the address is not this machine's.",
	}
	switch {
	case refused.Own && errors.Is(refused, syscall.EADDRINUSE):
		e.Message = "Port " + strconv.Itoa(cfg.Port) + " is taken by another program."
		e.Hint = "Name another with --port or in the settings, or none: the node finds a free one."
	case len(cfg.Listen) == 0:
		e.Message = "The node cannot listen on port " + strconv.Itoa(cfg.Port) + "."
		e.Hint = "Another program may have it. Name another with --port, or none: the node finds a free one."
	case p2p.CheckAddr(refused.Addr) != nil:
		e.Code, e.Message = chat.CodeInvalid, "The node cannot listen on "+strconv.Quote(refused.Addr)+": that is no address."
		e.Hint = "An address is written as /ip4/0.0.0.0/tcp/4001 or /ip4/0.0.0.0/udp/4001/quic-v1."
	}
	return e
}

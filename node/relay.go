package node

import (
	"context"
	"errors"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
)

const relayWait = 3 * time.Second // how long startup waits for a relay

var errRelay = chat.Errorf(chat.CodeForbidden, "This node is a relay, so it is not a member of any room.").
	WithHint("Start a separate node with a different --data directory and without --relay.")

// chooseRelays returns and persists the configured relays, or returns the saved ones if none is configured.
// Configuring an empty string clears the saved list.
func (n *Node) chooseRelays(ctx context.Context) ([]string, error) {
	if len(n.cfg.UseRelay) == 0 {
		kept, err := n.host.Store.Get(ctx, host.SettingRelays)
		return strings.Fields(string(kept)), err
	}
	relays, err := readRelays(n.cfg.UseRelay)
	if err != nil {
		return nil, err
	}
	return relays, n.host.Store.Put(ctx, host.SettingRelays, []byte(strings.Join(relays, " ")))
}

// awaitRelay waits up to relayWait for a relay, so that the first invite works through it at once.
func (n *Node) awaitRelay(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, relayWait)
	defer cancel()
	if !n.host.Net.AwaitRelay(ctx) && !errors.Is(ctx.Err(), context.Canceled) {
		n.host.Log.Warn("no relay answers yet", "relays", n.host.Relays)
	}
}

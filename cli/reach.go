package cli

import (
	"context"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/client"
	"tertulia/client/terminal"
	"tertulia/p2p"
)

// checkRelay returns an error unless the flags of relays go together.
func checkRelay(f nodeFlags) error {
	switch {
	case f.relay && !f.headless:
		return chat.Errorf(chat.CodeInvalid, "--relay needs --headless.").WithHint("A relay has no conversations to show.")
	case f.relay && (f.bootstrap || len(f.join) > 0):
		return chat.Errorf(chat.CodeInvalid, "A relay is in no room.").WithHint("Leave out --relay, or else --bootstrap and --join.")
	}
	return nil
}

// relayWords tells the person that started a relay how others use it.
func relayWords(addrs []string) []string {
	best := slices.MinFunc(addrs, func(a, b string) int { return int(p2p.ReachOf(a)) - int(p2p.ReachOf(b)) })
	words := []string{"It relays for everybody that knows its address. Members use it with: --use-relay " + best}
	if p2p.ReachOf(best) != p2p.ReachWorld {
		words = append(words, "That is an address of the local network. For members elsewhere, put this computer's public one in its place.")
	}
	return words
}

type statusRelay struct {
	Places      int    `json:"places"`
	Connections int    `json:"connections"`
	Bytes       uint64 `json:"bytes"`
}

// reachWords says how each peer is reached. If one is not, it says why and what to do.
func reachWords(say func(format string, args ...any), s chat.Status) {
	say("peers: %d", len(s.Peers))
	alone, apart := len(s.Peers) > 0, false
	for _, p := range s.Peers {
		name := p.Title
		if p.Title != p.Name {
			name += " (" + p.Name + ")"
		}
		if p.State == chat.PeerConnected {
			say("  %-32s %-7s %8s  %s  %s", name, terminal.StateWords(p.State), p.RTT.Round(time.Microsecond), wayWords(p), p.Addr)
		} else if len(p.HeardBy) > 0 {
			say("  %-32s %-7s           connected with %s, but not with this computer", name, terminal.StateWords(p.State), strings.Join(p.HeardBy, ", "))
		} else {
			say("  %-32s %s", name, terminal.StateWords(p.State))
		}
		alone = alone && p.State != chat.PeerConnected
		apart = apart || len(p.HeardBy) > 0
	}
	if alone && !namesCause(s.Warnings) {
		say("  Nobody answers. Either the others are off, or this computer has no connection to the network.")
	}
	if apart {
		say("  Routers keep this computer from some members. Open its port in your router, or use a relay (--use-relay).")
	}
	if r := s.Relay; r.Connections > 0 || r.Bytes > 0 {
		say("relays for others: %d connections now, %.1f MB since the start", r.Connections, float64(r.Bytes)/1e6)
	}
}

// namesCause reports whether a warning says why members are not reached.
func namesCause(warnings []chat.Warning) bool {
	return slices.ContainsFunc(warnings, func(w chat.Warning) bool {
		return slices.Contains([]chat.WarningKind{chat.WarnNoNetwork, chat.WarnFirewall, chat.WarnTooOld, chat.WarnTooNew}, w.Kind)
	})
}

// tellCauses says why messages do not arrive in a room, as far as that is known. It says nothing if the node does not answer.
func (p program) tellCauses(ctx context.Context, c *client.Client, room string) {
	view, _ := c.View(ctx)
	for _, w := range view.Warnings {
		if w.RoomID == "" || w.RoomID == room {
			p.tell(terminal.WarningWords(w))
		}
	}
}

// wayWords says how a connected peer is reached.
func wayWords(p chat.Peer) string {
	switch {
	case p.Via != "":
		return "through " + p.Via
	case p.Relayed:
		return "through a relay"
	case p.Near:
		return "directly, on the local network"
	}
	return "directly, over the internet"
}

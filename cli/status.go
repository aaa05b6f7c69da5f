package cli

import (
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/client"
	"tertulia/client/terminal"
)

// How often `status --watch` prints.
const (
	watchPause = 500 * time.Millisecond // at least, between two prints
	watchIdle  = 5 * time.Second        // at most, when nothing changes
)

func (p program) statusCommand() *cobra.Command {
	var flags clientFlags
	var watch bool
	cmd := &cobra.Command{Use: "status", Short: "Show peers, rooms, order and what is waited for"}
	flags.add(cmd)
	cmd.Flags().BoolVar(&watch, "watch", false, "print again after every change")
	cmd.RunE = p.asking(&flags, func(ctx context.Context, c *client.Client, _ []string) error {
		var changes <-chan chat.Changes
		clear := ""
		if watch {
			changes = c.Changes(ctx)
			if terminalWidth(p.out) > 0 {
				clear = "\x1b[H\x1b[2J"
			}
		}
		for {
			if err := p.printStatus(ctx, c, flags.json, clear); err != nil && ctx.Err() == nil {
				return err
			}
			if !watch || !waitFor(ctx, nil, watchPause) || !waitFor(ctx, changes, watchIdle) {
				return nil
			}
		}
	})
	return cmd
}

// printStatus prints the status once, as text after the text before.
func (p program) printStatus(ctx context.Context, c *client.Client, json bool, before string) error {
	status, err := c.Status(ctx)
	if err != nil {
		return err
	}
	if json {
		return jsonline.Write(p.out, newStatusLine(status))
	}
	rooms, err := c.Rooms(ctx)
	if err != nil {
		return err
	}
	_, err = io.WriteString(p.out, before+p.named(statusWords(status, rooms)))
	return err
}

// waitFor waits for a tick, at most for d. It returns false when ctx has ended.
func waitFor(ctx context.Context, tick <-chan chat.Changes, d time.Duration) bool {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-tick:
	case <-timer.C:
	case <-ctx.Done():
	}
	return ctx.Err() == nil
}

type statusLine struct {
	NodeID   string            `json:"node_id"`
	PeerID   string            `json:"peer_id"`
	Version  string            `json:"version"`
	Uptime   float64           `json:"uptime_s"`
	Addrs    []string          `json:"addrs"`
	Disk     string            `json:"disk"`
	Used     uint64            `json:"disk_used_bytes"`
	Free     uint64            `json:"disk_free_bytes"`
	Outside  string            `json:"reachable_from_outside"` // yes, no, or "": not known
	Warnings []statusWarning   `json:"warnings"`
	Refused  map[string]uint64 `json:"refused"`
	Peers    []statusPeer      `json:"peers"`
	Rooms    []statusRoom      `json:"rooms"`
	Relay    statusRelay       `json:"relay"`
}

type statusWarning struct {
	Kind    string   `json:"kind"`
	Room    string   `json:"room,omitempty"`
	RoomID  string   `json:"room_id,omitempty"`
	Members []string `json:"members,omitempty"`
	Message string   `json:"message"`
	Hint    string   `json:"hint"`
}

type statusPeer struct {
	NodeID  string  `json:"node_id"`
	Name    string  `json:"name"` // what people call it
	PeerID  string  `json:"peer_id"`
	State   string  `json:"state"`
	RTT     float64 `json:"rtt_ms"`
	Addr    string  `json:"addr"`
	Relayed bool    `json:"relayed"`

	Near    bool     `json:"near"`     // on the local network
	Via     string   `json:"via"`      // the member that relays
	HeardBy []string `json:"heard_by"` // not connected: members that are connected with it
}

type statusRoom struct {
	Name       string            `json:"name"`
	ID         string            `json:"id"`
	Ordering   string            `json:"ordering"`
	State      string            `json:"state"`
	Epoch      uint64            `json:"epoch"`
	View       []string          `json:"view"`
	Leader     string            `json:"leader"`
	Term       uint64            `json:"term"`
	Voters     []string          `json:"voters"`
	FinalIndex uint64            `json:"final_index"`
	OrderHash  string            `json:"order_hash"`
	Tentative  uint64            `json:"tentative"`
	TailHash   string            `json:"tail_hash"`
	Parked     int               `json:"parked"`
	Diverged   uint64            `json:"diverged"`
	Forked     []string          `json:"forked"`
	WaitingFor []string          `json:"waiting_for"`
	Clocks     map[string]uint64 `json:"clocks"`
	Replicas   []statusReplica   `json:"replicas"`
	Links      []statusLink      `json:"links"`
}

type statusReplica struct {
	NodeID     string `json:"node_id"`
	FinalIndex uint64 `json:"final_index"`
	OrderHash  string `json:"order_hash"`
	Diverged   bool   `json:"diverged"`
}

// statusLink is a connection between two members.
type statusLink struct {
	A       string  `json:"a"`
	B       string  `json:"b"`
	RTT     float64 `json:"rtt_ms"` // 0: not measured here
	Relayed bool    `json:"relayed"`
}

// newStatusLine writes empty lists as [] and {}, never as null.
func newStatusLine(s chat.Status) statusLine {
	line := statusLine{
		NodeID:   s.NodeID,
		PeerID:   s.PeerID,
		Version:  s.Version,
		Uptime:   s.Uptime.Seconds(),
		Addrs:    list(s.Addrs),
		Disk:     s.Disk,
		Used:     s.Used,
		Free:     s.Free,
		Outside:  string(s.Outside),
		Warnings: []statusWarning{},
		Refused:  dict(s.Refused),
		Peers:    []statusPeer{},
		Rooms:    []statusRoom{},
		Relay:    statusRelay(s.Relay),
	}
	for _, w := range s.Warnings {
		message, hint := terminal.WarningWords(w)
		line.Warnings = append(line.Warnings, statusWarning{string(w.Kind), w.Room, w.RoomID, w.Members, message, hint})
	}
	for _, p := range s.Peers {
		line.Peers = append(line.Peers, statusPeer{p.Name, p.Title, p.PeerID, string(p.State), float64(p.RTT) / float64(time.Millisecond), p.Addr, p.Relayed, p.Near, p.Via, list(p.HeardBy)})
	}
	for _, r := range s.Rooms {
		replicas := []statusReplica{}
		for _, o := range r.Replicas {
			replicas = append(replicas, statusReplica{o.NodeID, o.FinalIndex, o.OrderHash, o.Diverged})
		}
		links := []statusLink{}
		for _, l := range r.Links {
			links = append(links, statusLink{l.A, l.B, float64(l.RTT) / float64(time.Millisecond), l.Relayed})
		}
		line.Rooms = append(line.Rooms, statusRoom{
			Name:       r.Name,
			ID:         r.ID,
			Ordering:   string(r.Order),
			State:      string(r.State),
			Epoch:      r.Epoch,
			View:       list(r.View),
			Leader:     r.Leader,
			Term:       r.Term,
			Voters:     list(r.Voters),
			FinalIndex: r.FinalIndex,
			OrderHash:  r.OrderHash,
			Tentative:  r.Tentative,
			TailHash:   r.TailHash,
			Parked:     r.Parked,
			Diverged:   r.Diverged,
			Forked:     list(r.Forked),
			WaitingFor: list(r.WaitingFor),
			Clocks:     dict(r.Clocks),
			Replicas:   replicas,
			Links:      links,
		})
	}
	return line
}

func list(names []string) []string {
	if names == nil {
		return []string{}
	}
	return names
}

func dict(counts map[string]uint64) map[string]uint64 {
	if counts == nil {
		return map[string]uint64{}
	}
	return counts
}

// roomWords says how a room stands, several lines long. It names nodes by their ids, since
// several people may use one. Of a room that removed this device it says only that.
func roomWords(say func(format string, args ...any), r chat.RoomStatus, waiting chat.Waiting) {
	if waiting.Reason == chat.WaitRemoved {
		say("  %s (%.12s), %s, removed: %d final, %d not yet", r.Name, r.ID, r.Order, r.FinalIndex, r.Tentative)
		say("    %s", terminal.WaitingWords(r.ID, waiting))
		return
	}
	say("  %s (%.12s), %s, %s: %d final, %d not yet", r.Name, r.ID, r.Order, r.State, r.FinalIndex, r.Tentative)
	if r.State == chat.Joining && waiting.Reason != "" {
		say("    %s", terminal.WaitingWords(r.ID, waiting))
	}
	if r.Parked > 0 {
		say("    %d held back until what they answer is here", r.Parked)
	}
	if len(r.WaitingFor) > 0 {
		say("    waits for %s", strings.Join(r.WaitingFor, ", "))
	}
	switch {
	case r.Leader != "" && r.Order == chat.Lamport:
		say("    nobody orders; %s moves it from epoch to epoch, term %d", r.Leader, r.Term)
	case r.Leader != "":
		say("    led by %s, term %d", r.Leader, r.Term)
	case r.Order == chat.Leader:
		say("    no leader, term %d", r.Term)
	}
	if len(r.Voters) > 0 {
		say("    voters: %s", strings.Join(r.Voters, ", "))
	}
	if len(r.View) > 0 {
		say("    epoch %d, view: %s", r.Epoch, strings.Join(r.View, ", "))
	}
	if r.FinalIndex > 0 && len(r.Replicas) == 0 { // else it is in the list of replicas
		say("    order %.12s", r.OrderHash)
	}
	for _, o := range r.Replicas {
		differs := ""
		if o.Diverged {
			differs = ", ALARM: another order than here"
		}
		say("    %s: %d final, order %.12s%s", o.NodeID, o.FinalIndex, o.OrderHash, differs)
	}
	for _, name := range slices.Sorted(maps.Keys(r.Clocks)) {
		if name != "" { // a node that is joining has no name in the room yet
			say("    clock of %s: %d", name, r.Clocks[name])
		}
	}
}

// sayWarnings says those that are about a room, or about none.
func sayWarnings(say func(format string, args ...any), indent string, warnings []chat.Warning, room string) {
	for _, w := range warnings {
		if w.RoomID == room {
			message, hint := terminal.WarningWords(w)
			say("%swarning: %s", indent, message)
			say("%shint: %s", indent, hint)
		}
	}
}

// statusWords returns the status as text for people. It needs rooms to know which of
// them removed this device.
func statusWords(s chat.Status, rooms []chat.Room) string {
	waiting := make(map[string]chat.Waiting)
	for _, r := range rooms {
		waiting[r.ID] = r.Waiting
	}
	var b strings.Builder
	say := func(format string, args ...any) {
		b.WriteString(terminal.Escape(fmt.Sprintf(format, args...)))
		b.WriteByte('\n')
	}
	say("%s (%s), version %s, up %s", s.NodeID, s.PeerID, s.Version, s.Uptime.Round(time.Second))
	for _, addr := range s.Addrs {
		say("  listens on %s", addr)
	}
	sayWarnings(say, "  ", s.Warnings, "")
	reachWords(say, s)
	say("rooms: %d", len(s.Rooms))
	for _, r := range s.Rooms {
		roomWords(say, r, waiting[r.ID])
		sayWarnings(say, "    ", s.Warnings, r.ID)
	}
	for _, reason := range slices.Sorted(maps.Keys(s.Refused)) {
		say("refused, %s: %d", reason, s.Refused[reason])
	}
	return b.String()
}

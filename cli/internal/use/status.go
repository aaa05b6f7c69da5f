package use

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
	"tertulia/cli/internal/command"
	"tertulia/cli/internal/reach"
	"tertulia/client"
	"tertulia/client/terminal"
	"tertulia/internal/locale/words"
)

// How often `status --watch` prints.
const (
	watchPause = 500 * time.Millisecond // minimum interval
	watchIdle  = 5 * time.Second        // interval when nothing changes
)

func statusCommand(env command.Env) *cobra.Command {
	var watch bool
	cmd := &cobra.Command{Use: "status", Short: "Show the peers, the rooms, and whom each room is waiting for"}
	flags := addClientFlags(cmd)
	cmd.Flags().BoolVar(&watch, "watch", false, "print again after every change")
	cmd.RunE = withClient(env, flags, func(ctx context.Context, c *client.Client, _ []string) error {
		var changes <-chan chat.Changes
		clear := ""
		if watch {
			changes = c.Changes(ctx)
			if terminalWidth(env.Out) > 0 {
				clear = "\x1b[H\x1b[2J"
			}
		}
		for {
			if err := printStatus(ctx, env, c, flags.json, clear); err != nil && ctx.Err() == nil {
				return err
			}
			if !watch || !command.WaitFor(ctx, nil, watchPause) || !command.WaitFor(ctx, changes, watchIdle) {
				return nil
			}
		}
	})
	return cmd
}

// printStatus prints the status once. In text mode, it writes the prefix before first.
func printStatus(ctx context.Context, env command.Env, c *client.Client, json bool, before string) error {
	status, err := c.Status(ctx)
	if err != nil {
		return err
	}
	if json {
		return jsonline.Write(env.Out, newStatusLine(status))
	}
	rooms, err := c.Rooms(ctx)
	if err != nil {
		return err
	}
	_, err = io.WriteString(env.Out, before+env.Adapt(statusWords(status, rooms)))
	return err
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
	Mailbox  *statusMailbox    `json:"mailbox,omitempty"`

	Internet      chat.InternetState `json:"internet,omitempty"`
	Announcements chat.Announcements `json:"announcements,omitzero"`
	Unconverted   int                `json:"unconverted_percent,omitempty"`
}

type statusWarning struct {
	Kind    string   `json:"kind"`
	Room    string   `json:"room,omitempty"`
	RoomID  string   `json:"room_id,omitempty"`
	Members []string `json:"members,omitempty"`
	Message string   `json:"message"`
	Hint    string   `json:"hint"`
	Barrier string   `json:"barrier,omitempty"`
	Count   int      `json:"count,omitempty"`
}

type statusPeer struct {
	NodeID  string  `json:"node_id"`
	Name    string  `json:"name"` // display name
	PeerID  string  `json:"peer_id"`
	State   string  `json:"state"`
	RTT     float64 `json:"rtt_ms"`
	Addr    string  `json:"addr"`
	Relayed bool    `json:"relayed"`

	Near    bool     `json:"near"`     // on the local network
	Via     string   `json:"via"`      // the member that relays
	HeardBy []string `json:"heard_by"` // for a disconnected peer, the members that are connected to it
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

// newStatusLine converts s for JSON output, with empty collections as [] and {} instead of null.
func newStatusLine(s chat.Status) statusLine {
	line := statusLine{
		NodeID:   s.NodeID,
		PeerID:   s.PeerID,
		Version:  s.Version,
		Uptime:   s.Uptime.Seconds(),
		Addrs:    command.OrEmpty(s.Addrs),
		Disk:     s.Disk,
		Used:     s.Used,
		Free:     s.Free,
		Outside:  string(s.Outside),
		Warnings: []statusWarning{},
		Refused:  dict(s.Refused),
		Peers:    []statusPeer{},
		Rooms:    []statusRoom{},
		Relay:    statusRelay(s.Relay),
		Mailbox:  newStatusMailbox(s.Mailbox),

		Internet:      s.Internet,
		Announcements: s.Announcements,
		Unconverted:   s.Unconverted,
	}
	for _, w := range s.Warnings {
		message, hint := terminal.WarningWords(w)
		line.Warnings = append(line.Warnings, statusWarning{
			Kind:    string(w.Kind),
			Room:    w.Room,
			RoomID:  w.RoomID,
			Members: w.Members,
			Message: words.ForPrograms(message),
			Hint:    hint,
			Barrier: string(w.Barrier),
			Count:   w.Count,
		})
	}
	for _, p := range s.Peers {
		line.Peers = append(line.Peers, statusPeer{
			NodeID:  p.Name,
			Name:    p.Title,
			PeerID:  p.PeerID,
			State:   string(p.State),
			RTT:     float64(p.RTT) / float64(time.Millisecond),
			Addr:    p.Addr,
			Relayed: p.Relayed,
			Near:    p.Near,
			Via:     p.Via,
			HeardBy: command.OrEmpty(p.HeardBy),
		})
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
			View:       command.OrEmpty(r.View),
			Leader:     r.Leader,
			Term:       r.Term,
			Voters:     command.OrEmpty(r.Voters),
			FinalIndex: r.FinalIndex,
			OrderHash:  r.OrderHash,
			Tentative:  r.Tentative,
			TailHash:   r.TailHash,
			Parked:     r.Parked,
			Diverged:   r.Diverged,
			Forked:     command.OrEmpty(r.Forked),
			WaitingFor: command.OrEmpty(r.WaitingFor),
			Clocks:     dict(r.Clocks),
			Replicas:   replicas,
			Links:      links,
		})
	}
	return line
}

func dict(counts map[string]uint64) map[string]uint64 {
	if counts == nil {
		return map[string]uint64{}
	}
	return counts
}

// roomWords prints a room's status on several lines. It identifies nodes by id, because several people may
// share a node. A room that removed this device gets only a short notice.
func roomWords(say func(format string, args ...any), r chat.RoomStatus, waiting chat.Waiting) {
	if waiting.Reason == chat.WaitRemoved {
		say("  %s (%.12s), %s, removed: %d final, %d not yet", r.Name, r.ID, r.Order, r.FinalIndex, r.Tentative)
		say("    %s", terminal.WaitingWords(r.ID, waiting))
		return
	}
	about := string(r.State)
	if r.State != chat.Joining && r.Order != "" { // otherwise the ordering mode is not known yet
		about = string(r.Order) + ", " + about
	}
	say("  %s (%.12s), %s: %d final, %d not yet", r.Name, r.ID, about, r.FinalIndex, r.Tentative)
	if r.State == chat.Joining && waiting.Reason != "" || waiting.Reason == chat.WaitUnaccepted {
		say("    %s", terminal.WaitingWords(r.ID, waiting))
	}
	if r.Parked > 0 {
		say("    %d held back until the earlier entries that they depend on arrive", r.Parked)
	}
	if len(r.WaitingFor) > 0 {
		say("    waiting for %s", strings.Join(r.WaitingFor, ", "))
	}
	switch {
	case r.Leader != "" && r.Order == chat.Lamport:
		say("    no leader orders the messages; %s advances the epochs, term %d", r.Leader, r.Term)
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
	if r.FinalIndex > 0 && len(r.Replicas) == 0 { // otherwise the replica list shows the hash
		say("    order %.12s", r.OrderHash)
	}
	for _, o := range r.Replicas {
		differs := ""
		if o.Diverged {
			differs = ", ALARM: order differs from this node's"
		}
		say("    %s: %d final, order %.12s%s", o.NodeID, o.FinalIndex, o.OrderHash, differs)
	}
	for _, name := range slices.Sorted(maps.Keys(r.Clocks)) {
		if name != "" { // a node that is joining has no name in the room yet
			say("    clock of %s: %d", name, r.Clocks[name])
		}
	}
}

// sayWarnings prints the warnings for a room id, or the node-wide warnings if room is "".
func sayWarnings(say func(format string, args ...any), indent string, warnings []chat.Warning, room string) {
	for _, w := range warnings {
		if w.RoomID == room {
			message, hint := terminal.WarningWords(w)
			label := "warning"
			if reach.IsAbsence(w) {
				label = "note"
			}
			say("%s%s: %s", indent, label, message)
			say("%shint: %s", indent, hint)
		}
	}
}

// isListedAsAway reports whether the list of peers shows a peer as away. The list does so at once, whereas rooms
// count a silent peer as online for a grace period.
func isListedAsAway(peers []chat.Peer, peerID string) bool {
	for _, p := range peers {
		if p.PeerID == peerID {
			return p.State != chat.PeerConnected && len(p.HeardBy) == 0
		}
	}
	return false
}

// statusWords returns the status as text for people. It needs rooms to know which of
// them removed this device.
func statusWords(s chat.Status, rooms []chat.Room) string {
	waiting, mailboxes := make(map[string]chat.Waiting), make(map[string][]mailboxLine)
	offers := make(map[string]string)
	for _, r := range rooms {
		waiting[r.ID] = r.Waiting
		offers[r.ID] = terminal.OfferWords(&r)
		if r.Waiting.Reason != chat.WaitRemoved {
			mailboxes[r.ID] = markDropped(mailboxLines(&r, r.Mailboxes...), s.Warnings, nil)
		}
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
	if message, hint := words.InternetState(s.Internet); message != "" && !s.Internet.IsOff() {
		say("  %s", strings.TrimSpace(message+" "+hint))
	}
	if message, hint := words.Announcements(s.Announcements); message != "" {
		say("  %s", strings.TrimSpace(message+" "+hint))
	}
	if s.Unconverted > 0 {
		say("  %s", conversionWords(s.Unconverted))
	}
	sayWarnings(say, "  ", s.Warnings, "")
	reachWords(say, s, rooms)
	if s.Mailbox != nil {
		sayMailbox(say, s.Mailbox, s.Warnings)
	}
	if s.Mailbox == nil || len(s.Rooms) > 0 {
		say("rooms: %d", len(s.Rooms))
	}
	for _, r := range s.Rooms {
		roomWords(say, r, waiting[r.ID])
		if offers[r.ID] != "" {
			say("    %s", offers[r.ID])
		}
		for _, b := range mailboxes[r.ID] {
			if isListedAsAway(s.Peers, b.PeerID) {
				b.Online = false
			}
			say("    mailbox %s, %s%s", b.Name, b.state(), b.remarks())
		}
		sayWarnings(say, "    ", s.Warnings, r.ID)
	}
	for _, reason := range slices.Sorted(maps.Keys(s.Refused)) {
		say("refused, %s: %d", reason, s.Refused[reason])
	}
	return b.String()
}

type statusRelay struct {
	Places      int    `json:"places"`
	Connections int    `json:"connections"`
	Bytes       uint64 `json:"bytes"`
}

// reachWords prints how each peer is connected, with causes and hints for unreachable peers.
func reachWords(say func(format string, args ...any), s chat.Status, rooms []chat.Room) {
	say("peers: %d", len(s.Peers))
	alone, apart := len(s.Peers) > 0, false
	for _, p := range s.Peers {
		name := p.Title
		if id := " (" + p.Name + ")"; p.Title != p.Name && !strings.HasSuffix(p.Title, id) {
			name += id
		}
		if p.State == chat.PeerConnected {
			say("  %-32s %-7s %8s  %s  %s", name, terminal.StateWords(p.State), p.RTT.Round(time.Microsecond),
				reach.Route(p), p.Addr)
		} else if len(p.HeardBy) > 0 {
			say("  %-32s %-7s           connected with %s, but not with this computer", name,
				terminal.StateWords(p.State), strings.Join(p.HeardBy, ", "))
		} else {
			say("  %-32s %s", name, terminal.StateWords(p.State))
		}
		alone = alone && p.State != chat.PeerConnected
		apart = apart || len(p.HeardBy) > 0
	}
	if alone && s.Mailbox == nil && !reach.NamesCause(s.Warnings) {
		say("  %s", aloneWords(rooms, s.Internet))
	}
	if apart {
		say(
			"  Some members can only be reached through other members. " +
				"If this continues, a router is blocking direct connections.")
		say("  Messages still arrive. " +
			"To connect directly, open this node's port in your router, or use a relay (--use-relay).")
	}
	if r := s.Relay; r.Connections > 0 || r.Bytes > 0 {
		say("relaying for others: %d connections now, %.1f MB since the start", r.Connections, float64(r.Bytes)/1e6)
	}
}

// aloneWords explains why no peer is connected. A mailbox is meant to be always on, so its absence is named first.
func aloneWords(rooms []chat.Room, search chat.InternetState) string {
	for _, r := range rooms {
		hasOwnMailbox := len(r.Mailboxes) > 0 && r.Mailboxes[0].Keeper == "" // nobody has a link of a keeper's mailbox
		if hasOwnMailbox && r.State == chat.Joined && r.Waiting.Reason != chat.WaitRemoved {
			return fmt.Sprintf(
				"The mailbox %s may be offline, or may have a new address. "+
					"No member is responding either, so also check this computer's connection. "+
					"To add the mailbox's new link: tertulia mailbox add LINK --room %.12s", r.Mailboxes[0].Name, r.ID)
		}
	}
	return "The other members are offline, or out of reach. " + words.Elsewhere(search)
}

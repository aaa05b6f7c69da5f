package serve

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"os"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/cli/internal/command"
	"tertulia/cli/internal/reach"
	"tertulia/cli/systemd"
	"tertulia/client"
	"tertulia/client/terminal"
	"tertulia/internal/gctarget"
	"tertulia/internal/locale/words"
	"tertulia/p2p"
)

// announce writes to stdout that the node is ready, and then every event.
func (s *server) announce(ctx context.Context, address string, events <-chan chat.Event) error {
	ready := readyLine{
		Event:  "ready",
		NodeID: s.node.NodeID(),
		PeerID: s.node.PeerID(),
		API:    address,
	}
	_, noMailbox := s.node.MailboxLinks(ctx)
	s.mailbox = noMailbox == nil // a mailbox stays one even when restarted without --mailbox
	if !s.mailbox {
		gctarget.Enable()
	} else if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(mailboxGCPercent)
	}
	if view, err := s.node.Overview(ctx); err == nil && len(s.flags.join) == 0 && !s.mailbox {
		ready.NoRoom = !slices.ContainsFunc(view.Rooms, func(r chat.Room) bool { return r.State != chat.Archived })
	}
	out, ok := s.env.Out.(*os.File)
	logged := ok && systemd.IsJournal(out) // keep secret links out of the system log
	var inviteReach chat.LinkReach
	if lobby := s.node.Lobby(); lobby != "" && !logged {
		invite, err := s.node.Invite(ctx, chat.InviteOptions{Room: lobby})
		if err != nil {
			s.log.Warn("no invite to the lobby", "err", err)
		}
		ready.Invite = invite
		inviteReach, _ = s.node.LinkReach(ctx, invite) // fails only if there is no invite
		ready.Reach = inviteReach.Scope
	}
	if s.mailbox && !logged {
		link, err := s.node.MailboxLink(ctx)
		if err != nil {
			s.log.Warn("no link to the mailbox", "err", err)
		}
		ready.Mailbox = link
	}
	ready.Addrs = command.OrEmpty(s.node.Addrs()) // after the links, which wait for the router's forwarded port
	if s.flags.json {
		if err := jsonline.Write(s.env.Out, ready); err != nil {
			return err
		}
	} else {
		s.say("Node " + ready.NodeID + " is up.")
		if ready.Invite != "" {
			s.say("Invite others: " + ready.Invite)
			message, hint := words.LinkReach(inviteReach)
			s.say(strings.TrimSpace(message + " " + hint))
		}
		switch data := " --data " + client.ShellWord(s.dir); {
		case s.mailbox:
			s.say(mailboxWords(ready, data)...)
		case s.flags.relay:
			s.say(relayWords(ready.Addrs)...)
		case ready.NoRoom:
			s.say("This node is not in any room yet.", "Join a room: tertulia rooms join"+data+" INVITE",
				"Or create a room: tertulia rooms create"+data+" NAME")
		default:
			s.say("Start chatting: " + s.env.Name + " chat" + data)
		}
	}
	ctx, cancel := context.WithCancel(ctx)
	causes := make(chan string)
	var wg sync.WaitGroup
	defer wg.Wait()
	defer cancel()
	wg.Go(func() { watchCauses(ctx, s.node.Changes(ctx), s.node.Overview, causes) })
	if s.flags.json {
		return s.writeEvents(events, causes)
	}
	s.printEvents(events, causes)
	return nil
}

// forDisplay adapts an event for printing. A mailbox omits the wait reason, whose text is addressed to members.
func (s *server) forDisplay(e chat.Event) chat.Event {
	if s.mailbox {
		e.Waiting = chat.Waiting{}
	}
	return e
}

// say prints lines to stdout in the log's format.
func (s *server) say(lines ...string) {
	log := slog.New(newLines(s.env.Out))
	for _, line := range lines {
		log.Info(terminal.Escape(s.env.Adapt(line)))
	}
}

// writeEvents writes events as JSON until events is closed. Causes go to the log, because programs parse stdout.
func (s *server) writeEvents(events <-chan chat.Event, causes <-chan string) error {
	for {
		select {
		case event, open := <-events:
			if !open {
				return nil
			}
			if err := jsonline.Write(s.env.Out, eventLine(s.forDisplay(event))); err != nil {
				return err
			}
		case cause := <-causes:
			s.log.Info("connection is hindered", "cause", terminal.Escape(s.env.Adapt(cause)))
		}
	}
}

// printEvents prints events, and the causes of stalled joins, as text until events is closed.
func (s *server) printEvents(events <-chan chat.Event, causes <-chan string) {
	var held delayedEvents
	for {
		select {
		case e, open := <-events:
			if !open {
				return
			}
			if words := eventWords(s.forDisplay(e)); words != "" && !held.holdBack(e) {
				s.say(words)
			}
		case <-held.due():
			s.say(eventWords(held.pop()))
		case words := <-causes:
			s.say(words)
		}
	}
}

type readyLine struct {
	Event  string   `json:"event"`
	NodeID string   `json:"node_id"`
	PeerID string   `json:"peer_id"`
	Addrs  []string `json:"addrs"`
	Invite string   `json:"invite,omitempty"`
	API    string   `json:"api"`
	NoRoom bool     `json:"no_room,omitempty"`

	Mailbox string         `json:"mailbox,omitempty"` // the mailbox link
	Reach   chat.LinkScope `json:"reach,omitempty"`   // from where Invite works
}

// eventLine returns the value that is written for e as JSON. Each type of event has its
// own fields.
func eventLine(e chat.Event) any {
	switch e.Type {
	case chat.EventPeer:
		return struct {
			Event  string `json:"event"`
			NodeID string `json:"node_id"`
			State  string `json:"state"`
		}{"peer", e.NodeID, e.State}
	case chat.EventRoom:
		return struct {
			Event  string `json:"event"`
			Room   string `json:"room"`
			RoomID string `json:"room_id"`
			State  string `json:"state"`
			Reason string `json:"reason"`
		}{"room", e.Room, e.RoomID, e.State, words.ForPrograms(words.Waiting(e.RoomID, e.Waiting))}
	case chat.EventLeader:
		return struct {
			Event  string `json:"event"`
			Room   string `json:"room"`
			RoomID string `json:"room_id"`
			Term   uint64 `json:"term"`
			Leader string `json:"leader"`
		}{"leader", e.Room, e.RoomID, e.Term, e.Leader}
	case chat.EventEpoch:
		return struct {
			Event    string   `json:"event"`
			Room     string   `json:"room"`
			RoomID   string   `json:"room_id"`
			Epoch    uint64   `json:"epoch"`
			Ordering string   `json:"ordering"`
			View     []string `json:"view"`
		}{"epoch", e.Room, e.RoomID, e.Epoch, string(e.Order), command.OrEmpty(e.View)}
	case chat.EventNewcomer:
		return struct {
			Event  string `json:"event"`
			Room   string `json:"room"`
			RoomID string `json:"room_id"`
			NodeID string `json:"node_id"`
			Name   string `json:"name"`
			By     string `json:"removed_by,omitempty"`
		}{"newcomer", e.Room, e.RoomID, e.NodeID, e.Title, e.RemovedBy}
	case chat.EventClaim:
		return struct {
			Event    string `json:"event"`
			Room     string `json:"room"`
			RoomID   string `json:"room_id"`
			Name     string `json:"name"`
			PersonID string `json:"sender_id"`
		}{"claim", e.Room, e.RoomID, e.Title, e.PersonID}
	case chat.EventRequest:
		return struct {
			Event    string `json:"event"`
			Room     string `json:"room"`
			RoomID   string `json:"room_id"`
			Sender   string `json:"sender"`
			SenderID string `json:"sender_id"`
		}{"request", e.Room, e.RoomID, e.Title, e.PersonID}
	case chat.EventTwin:
	}
	return struct {
		Event string `json:"event"`
	}{string(e.Type)}
}

// peerWords describes a peer's new state. The wording reflects that a node that stopped, crashed or lost its
// network is still a member.
func peerWords(s chat.PeerState) string {
	switch s {
	case chat.PeerJoined:
		return "has joined"
	case chat.PeerConnected:
		return "is connected"
	case chat.PeerSuspected:
		return "is not responding"
	case chat.PeerLeft:
		return "is no longer connected"
	case chat.PeerForked:
	}
	return "is " + string(s)
}

// eventWords formats an event as text, or returns "" if it is not worth showing.
func eventWords(e chat.Event) string {
	switch e.Type {
	case chat.EventPeer:
		if e.Title == "" { // the peer shares no room with this node
			return ""
		}
		return e.Title + " " + peerWords(chat.PeerState(e.State)) + "."
	case chat.EventRoom:
		words := terminal.WaitingWords(e.RoomID, e.Waiting)
		if e.State == chat.StateRemoved {
			explanation := cmp.Or(words,
				"this mailbox was removed. It will delete its copy of the room once the members have taken over.")
			return fmt.Sprintf("Room %s: %s", e.Room, explanation)
		}
		if words != "" {
			return fmt.Sprintf("Room %s: %s. %s", e.Room, e.State, words)
		}
		return fmt.Sprintf("Room %s: %s.", e.Room, e.State)
	case chat.EventLeader:
		if e.Order != chat.Leader { // in Lamport mode, the leader only advances epochs
			return ""
		}
		if e.Leader == "" {
			return fmt.Sprintf("Room %s: no leader, term %d.", e.Room, e.Term)
		}
		return fmt.Sprintf("Room %s: %s is the leader, term %d.", e.Room, e.Leader, e.Term)
	case chat.EventEpoch:
		members := command.Count(len(e.View), "member")
		return fmt.Sprintf("Room %s: epoch %d begins, with %s taking part in the order (%s).",
			e.Room, e.Epoch, members, e.Order)
	case chat.EventNewcomer:
		message, hint := terminal.NewcomerWarning(e)
		return message + " " + hint
	case chat.EventClaim:
		return terminal.ClaimWords(e)
	case chat.EventRequest:
		return terminal.RequestWords(e.RoomID, e.Title)
	case chat.EventTwin:
		message, hint := terminal.WarningWords(chat.Warning{Kind: chat.WarnTwin})
		return message + " " + hint
	}
	return string(e.Type)
}

// relayWords returns the startup lines that explain how others can use this relay.
func relayWords(addrs []string) []string {
	best := slices.MinFunc(addrs, func(a, b string) int { return int(p2p.ReachOf(a)) - int(p2p.ReachOf(b)) })
	words := []string{"This node is a relay for anybody who knows its address. " +
		"Members use it with: --use-relay " + best}
	if p2p.ReachOf(best) != p2p.ReachWorld {
		words = append(words,
			"This address only works on the local network. "+
				"For members elsewhere, use this computer's public IP address instead.")
	}
	return words
}

// mailboxGCPercent is a mailbox's default GOGC. It is low because small servers are shorter of memory than of
// CPU.
const mailboxGCPercent = 40

// mailboxWords returns the startup lines that explain how others can use this mailbox. data is the --data
// flag that selects the node.
func mailboxWords(ready readyLine, data string) []string {
	words := []string{"This node is a mailbox. Its link: " + ready.Mailbox}
	if ready.Mailbox == "" {
		words[0] = "This node is a mailbox. Show its links: tertulia mailbox links" + data
	}
	words = append(words,
		"To use the mailbox, paste the link under Conversation info, or run on the other computer: "+
			"tertulia mailbox add LINK --room ROOM")
	if !slices.ContainsFunc(ready.Addrs, func(a string) bool { return p2p.ReachOf(a) == p2p.ReachWorld }) {
		words = append(words, "The mailbox has no public address yet, so members in other networks cannot reach it.")
	}
	return words
}

const causePause = time.Second // minimum time between checks in watchCauses

// watchCauses sends each newly appearing line of reach.Causes to lines, until ctx ends.
func watchCauses(
	ctx context.Context,
	changes <-chan chat.Changes,
	view func(context.Context) (chat.View, error),
	lines chan<- string,
) {
	var told []string
	for {
		if v, err := view(ctx); err == nil { // on error, the next change retries
			now := reach.Causes(&v)
			for _, line := range now {
				if slices.Contains(told, line) {
					continue
				}
				select {
				case lines <- line:
				case <-ctx.Done():
				}
			}
			told = now
		}
		if !command.WaitFor(ctx, nil, causePause) || !nodeChanges(changes) {
			return
		}
	}
}

// nodeChanges waits for a change of the node itself. It returns false when changes is closed.
func nodeChanges(changes <-chan chat.Changes) bool {
	for c := range changes {
		if c.Node || c.All {
			return true
		}
	}
	return false
}

// delayedEvents delays each "is not responding" event by chat.BriefSilence, so that short outages are not printed.
type delayedEvents []delayedEvent // the oldest first

type delayedEvent struct {
	event chat.Event
	until time.Time
}

// holdBack must be called for every event. It reports whether the event is delayed or suppressed.
func (s *delayedEvents) holdBack(e chat.Event) bool {
	if e.Type != chat.EventPeer {
		return false
	}
	before := len(*s)
	switch state := chat.PeerState(e.State); state {
	case chat.PeerSuspected:
		*s = append(*s, delayedEvent{e, time.Now().Add(chat.BriefSilence)})
		return true
	case chat.PeerConnected, chat.PeerLeft:
		*s = slices.DeleteFunc(*s, func(x delayedEvent) bool { return x.event.NodeID == e.NodeID })
		return state == chat.PeerConnected && len(*s) < before
	case chat.PeerJoined, chat.PeerForked:
	}
	return false
}

// due returns a channel that fires when the oldest delayed event should be printed, or nil if there is none.
func (s *delayedEvents) due() <-chan time.Time {
	if len(*s) == 0 {
		return nil
	}
	return time.After(time.Until((*s)[0].until))
}

// pop removes the oldest silence, and returns its event.
func (s *delayedEvents) pop() chat.Event {
	e := (*s)[0].event
	*s = (*s)[1:]
	return e
}

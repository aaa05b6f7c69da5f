package terminal

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"tertulia/chat"
	"tertulia/client"
	"tertulia/client/terminal/cards"
	"tertulia/internal/earlier"
	"tertulia/internal/remote/sendretry"
)

const (
	maxQueue   = 1000                  // queued lines at which reading In pauses
	maxUnfinal = 100_000               // with UntilFinal, non-final messages at which reading In pauses
	minPause   = 50 * time.Millisecond // initial retry backoff; doubles
	maxPause   = 2 * time.Second       // maximum retry backoff
)

// sendQueue has the lines that are not sent yet.
type sendQueue struct {
	queue        []input
	sending      []input // in flight: one command, or a batch of messages
	awaited      string  // client id of the last message sent, until the stream echoes it
	switchFailed bool    // the last room switch failed in a non-interactive session

	wroteIn []string // ids of the rooms to which a message or a file was sent

	refused  []string // descriptions of the first rejected lines, for the exit error
	refusals int
}

func (s *session) full() bool {
	pending := len(s.queue) + len(s.sending) + len(s.background)
	return pending >= maxQueue || s.cfg.UntilFinal && len(s.own.lines) >= maxUnfinal
}

// enqueue validates an input line and queues it.
func (s *session) enqueue(in input) {
	if in.problem == nil {
		in.problem = in.resolve(s.print.pane)
	}
	if in.problem != nil {
		s.refuse(in, in.problem)
		return
	}
	if in.command == "" && in.clientID == "" {
		in.clientID = uuid.NewString()
	}
	in.written = time.Now()
	switch in.command {
	case "/get", "/file", "/original", "/voice":
		in.transfer = new(transfer)
	}
	if !s.switchPending() && s.refuseAfterFailedSwitch(in) {
		return
	}
	if in.command == "/get" && !s.switchPending() {
		s.get(in)
		return
	}
	d := s.draft(in, s.listener.room)
	// After a pending /room, the target room is unknown, so the message is journalled only when it is sent.
	if in.command == "" && !s.switchPending() {
		if err := s.node.Hold(d); err != nil {
			s.refuse(in, err)
			return
		}
	}
	isMessage := in.command == "" && (in.kind == "" || in.kind.Said())
	if isMessage && in.card == nil && s.console != nil {
		m := sendretry.Tentative(d)
		m.Sender, m.SenderID = s.own.name, s.own.personID
		s.print.pane.add(m)
	}
	s.queue = append(s.queue, in)
}

// switchPending reports whether a room switch is queued or in flight.
func (s *session) switchPending() bool {
	return slices.ContainsFunc(s.queue, input.switchesRoom) || slices.ContainsFunc(s.sending, input.switchesRoom)
}

func (s *session) draft(in input, room chat.Room) chat.Draft {
	return chat.Draft{
		Room:     room.ID,
		Username: s.cfg.Username,
		Kind:     in.kind,
		Text:     in.text,
		ReplyTo:  in.replyTo,
		Card:     in.card,
		Move:     in.move,
		ClientID: in.clientID,
		Bot:      s.cfg.Bot,
		Written:  in.written,
	}
}

// refuse prints why a line was rejected, and records it for the exit error.
func (s *session) refuse(in input, why error) {
	s.print.problem(why, in.clientID)
	s.refusals++
	if len(s.refused) < maxNamed {
		s.refused = append(s.refused, s.named(in))
	}
}

// refuseAfterFailedSwitch rejects a message or file that follows a failed room switch, and reports whether it did.
func (s *session) refuseAfterFailedSwitch(in input) bool {
	astray := s.switchFailed && (in.command == "" || in.transfer != nil)
	if astray {
		s.refuse(in, chat.Errorf(chat.CodeInvalid,
			"Not sent, because the preceding room switch failed: %s", s.named(in)))
	}
	return astray
}

// sendNext sends the next command or batch of messages, unless one is in flight. A room switch waits until
// the stream has echoed the last message sent.
func (s *session) sendNext() {
	for len(s.sending) == 0 && len(s.queue) > 0 && s.refuseAfterFailedSwitch(s.queue[0]) {
		s.queue = s.queue[1:]
	}
	for len(s.sending) == 0 && len(s.queue) > 0 && s.queue[0].command == "/get" { // it was queued behind a room switch
		s.get(s.queue[0])
		s.queue = s.queue[1:]
	}
	if !s.listener.attached || len(s.sending) > 0 || len(s.queue) == 0 {
		return
	}
	if s.queue[0].switchesRoom() && s.awaited != "" {
		return
	}
	first, room := s.queue[0], s.listener.room
	if first.command != "" {
		s.sending, s.queue = s.queue[:1], s.queue[1:]
		s.spawn(func() {
			show, err := s.command(first, room)
			s.post(s.ctx, func() {
				s.sending = nil
				if first.switchesRoom() {
					s.switchFailed = err != nil && s.console == nil
				}
				s.done(first, show, err)
			})
		})
		return
	}
	var drafts []chat.Draft
	for i := 0; i < len(s.queue) && s.queue[i].command == ""; i++ {
		drafts = append(drafts, s.draft(s.queue[i], room))
	}
	drafts = sendretry.Batch(drafts)
	s.sending, s.queue = s.queue[:len(drafts)], s.queue[len(drafts):]
	for _, in := range s.sending {
		s.awaited = in.clientID
		s.own.add(in, room)
	}
	s.spawn(func() {
		sendretry.Retry(s.ctx, minPause, maxPause, func() bool {
			drafts = drafts[s.send(drafts, room):]
			return len(drafts) > 0
		})
	})
}

// command runs a slash command, and may be called on any goroutine. The returned function prints the result
// and must be called on the run goroutine.
func (s *session) command(in input, room chat.Room) (show func(), err error) {
	switch in.command {
	case "/forward":
		return s.forward(in, room)
	case "/file", "/original", "/voice":
		return s.transfers.send(in, s.draft(in, room), s.commandSent)
	case "/cancel":
		return s.transfers.cancelFile(strings.TrimSpace(in.argument), room)
	}
	if c := cards.Find(in.command); c != nil {
		return s.cardCommand(c, in, room)
	}
	return s.commands.do(in, room)
}

// send submits drafts and returns how many were sent or permanently rejected. The rest can be retried.
func (s *session) send(drafts []chat.Draft, room chat.Room) int {
	for i, o := range s.node.SendAll(s.ctx, drafts) {
		finalID := ""
		if o.Err == nil && o.Duplicate && s.cfg.UntilFinal {
			finalID, o.Err = s.finalID(drafts[i], o.ID)
		}
		if chat.Temporary(o.Err) || errors.Is(o.Err, client.ErrOver) {
			return i
		}
		if !s.post(s.ctx, func() { s.sent(room, o, finalID) }) {
			return i
		}
	}
	return len(drafts)
}

// sendUntilAnswered sends drafts, which must have client ids, and returns their outcomes. It retries after a temporary
// error, because the node may have stored a draft although its answer was lost.
func sendUntilAnswered(ctx context.Context, node *client.Client, drafts ...chat.Draft) []chat.Outcome {
	outcomes, answered := make([]chat.Outcome, len(drafts)), 0
	sendretry.Retry(ctx, minPause, maxPause, func() bool {
		copy(outcomes[answered:], node.SendAll(ctx, drafts[answered:]))
		for answered < len(drafts) && !chat.Temporary(outcomes[answered].Err) {
			answered++
		}
		return answered < len(drafts) && !errors.Is(outcomes[answered].Err, client.ErrOver)
	})
	return outcomes
}

// finalID returns the id under which d is already final, or "". The stream may never report that, because d
// may have become final before this session.
func (s *session) finalID(d chat.Draft, id string) (string, error) {
	near, err := sendretry.Around(s.ctx, s.node, d, id, 3)
	if chat.Temporary(err) {
		return "", err
	}
	for _, m := range near { // empty after an error; then rely on the stream
		repeat := m.ClientID == d.ClientID && m.Text == d.Text && m.Mine
		if m.State == chat.Final && (m.ID == id || repeat) {
			return m.ID, nil
		}
	}
	return "", nil
}

// sent handles the outcome of the oldest message in flight.
func (s *session) sent(room chat.Room, o chat.Outcome, finalID string) {
	in := s.sending[0]
	s.sending = s.sending[1:]
	isInEarlierRoom := earlier.Is(in.replyTo) && in.kind == chat.KindDeleted
	if o.Err != nil || isInEarlierRoom {
		s.own.forget(in, room)
	}
	if o.Err != nil {
		s.refuse(in, o.Err)
	} else {
		s.noteWritten(room.ID)
		s.print.sent(o.Sent)
		s.own.sent(in, room, o.ID, finalID)
		s.cards.sent(in, o.ID)
	}
	if s.console != nil {
		s.console.sent(in.clientID, o)
	}
	if (o.Err != nil || o.Duplicate || isInEarlierRoom) && s.awaited == in.clientID { // the stream will not echo this message
		s.awaited = ""
	}
}

func (s *session) noteWritten(room string) {
	if !slices.Contains(s.wroteIn, room) {
		s.wroteIn = append(s.wroteIn, room)
	}
}

// handleMessage updates the session's state after a message from the stream was printed.
func (s *session) handleMessage(m chat.Message) {
	s.received++
	s.cards.Came(&m)
	if !s.listener.caughtUp {
		s.waitFrom = time.Now()
	}
	if s.own.observe(m) && s.awaited == m.ClientID {
		s.awaited = ""
	}
}

package terminal

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"tertulia/chat"
	"tertulia/client"
)

const (
	maxQueue      = 1000                  // lines that wait for the node; then In is not read further
	maxUnfinal    = 100_000               // with UntilFinal, own messages that are not final; then In is not read further
	maxBatch      = 500                   // messages in one call
	maxBatchBytes = 256 << 10             // of text in one call
	minPause      = 50 * time.Millisecond // before trying again; doubles
	maxPause      = 2 * time.Second       // longest such pause
)

// sendQueue has the lines that are not sent yet.
type sendQueue struct {
	queue   []input
	sending []input // the node has these now: one command, or some messages
	awaited string  // client id of the newest message that was sent, until the room's stream brings it

	refused  []string // the first lines that were refused, as an error names them
	refusals int
}

func (s *session) full() bool {
	return len(s.queue)+len(s.sending)+len(s.beside) >= maxQueue || s.cfg.UntilFinal && len(s.own.lines) >= maxUnfinal
}

// take puts a line into the queue.
func (s *session) take(in input) {
	if in.problem == nil {
		in.problem = s.resolve(&in)
	}
	if in.problem != nil {
		s.refuse(in, in.problem)
		return
	}
	if in.command == "" && in.clientID == "" {
		in.clientID = uuid.NewString()
	}
	in.written = time.Now()
	if in.command == "/get" || in.command == "/file" || in.command == "/original" {
		in.transfer = new(transfer)
	}
	if in.command == "/get" && !s.moving() {
		s.get(in, s.room)
		return
	}
	if err := s.hold(in); err != nil {
		s.refuse(in, err)
		return
	}
	if in.command == "" && in.kind == "" && s.pane != nil {
		s.pane.add(chat.Message{Kind: chat.KindText, Sender: s.own.name, SenderID: s.own.personID, Text: in.text, ReplyTo: in.replyTo, ClientID: in.clientID, Bot: s.cfg.Bot, Time: in.written, Mine: true})
	}
	s.queue = append(s.queue, in)
}

// hold keeps a message on the disk, if the client does that. Behind a /room it is not known
// yet for which room the message is; then it is kept when it is sent.
func (s *session) hold(in input) error {
	if in.command != "" || s.moving() {
		return nil
	}
	return s.node.Hold(s.draft(in, s.room))
}

// moving reports whether a line that is not done yet leads to another room.
func (s *session) moving() bool {
	return slices.ContainsFunc(s.queue, input.moves) || slices.ContainsFunc(s.sending, input.moves)
}

func (s *session) draft(in input, room chat.Room) chat.Draft {
	return chat.Draft{Room: room.ID, Username: s.cfg.Username, Kind: in.kind, Text: in.text, ReplyTo: in.replyTo, ClientID: in.clientID, Bot: s.cfg.Bot, Written: in.written}
}

// resolve finds the message that a command names: a person names it by its number on
// the screen, a program by its id. It turns /reply into a message.
func (s *session) resolve(in *input) (problem *chat.Error) {
	switch in.command {
	case "/read", "/confirmations":
		if s.pane != nil && (in.argument != "" || in.command == "/read") {
			in.argument, problem = s.pane.idOf(in.argument)
		}
	case "/reply":
		name, text, _ := strings.Cut(in.argument, " ")
		if text = strings.TrimSpace(text); text == "" {
			return chat.Errorf(chat.CodeInvalid, "/reply needs a message and your answer to it.").WithHint("As in: /reply 12 I agree.")
		}
		*in = input{text: text, replyTo: name}
	case "/get", "/cancel":
		if s.pane != nil {
			name, path, _ := strings.Cut(in.argument, " ")
			in.number = name
			name, problem = s.pane.idOf(name)
			in.argument = name + " " + path
		}
		return problem
	case "/hide", "/forward":
		if s.pane != nil {
			in.argument, problem = s.pane.withIDs(in.argument)
		}
	case "/edit", "/delete", "/react", "/pin", "/unpin":
		if problem = in.change(); problem != nil {
			return problem
		}
	default:
		return problem
	}
	if s.pane == nil || in.command != "" {
		return problem
	}
	if in.replyTo, problem = s.pane.idOf(in.replyTo); problem == nil && in.kind == chat.KindReacted && s.pane.reacted(in.replyTo, in.text) {
		in.kind = chat.KindUnreacted
	}
	return problem
}

// wordless has the commands that change a message and take no text.
var wordless = map[string]chat.Kind{"/delete": chat.KindDeleted, "/pin": chat.KindPinned, "/unpin": chat.KindUnpinned}

// change turns a command that changes a message into a line that does so.
func (in *input) change() *chat.Error {
	name, text, _ := strings.Cut(in.argument, " ")
	text = strings.TrimSpace(text)
	changed := input{replyTo: name, text: text}
	switch {
	case in.command == "/edit" && text != "":
		changed.kind = chat.KindEdited
	case wordless[in.command] != "" && name != "" && text == "":
		changed.kind = wordless[in.command]
	case in.command == "/react" && name != "":
		changed.kind, changed.text = chat.KindReacted, cmp.Or(text, "👍")
	case in.command == "/edit":
		return chat.Errorf(chat.CodeInvalid, "/edit needs a message and what it says from now on.").WithHint("As in: /edit 12 See you at eight.")
	case wordless[in.command] != "":
		return chat.Errorf(chat.CodeInvalid, "%s needs one message.", in.command).WithHint("As in: %s 12", in.command)
	default:
		return chat.Errorf(chat.CodeInvalid, "/react needs a message.").WithHint("As in: /react 12 👍")
	}
	*in = changed
	return nil
}

// refuse tells why a line was not taken.
func (s *session) refuse(in input, why error) {
	s.print.problem(why, in.clientID)
	if s.refusals++; len(s.refused) < maxNamed {
		s.refused = append(s.refused, s.named(in))
	}
}

// sendNext gives the next lines to the node once it is done with the ones before. It
// leaves a room only when the last message that was sent there has come back.
func (s *session) sendNext() {
	for len(s.sending) == 0 && len(s.queue) > 0 && s.queue[0].command == "/get" { // it has waited for its room
		s.get(s.queue[0], s.room)
		s.queue = s.queue[1:]
	}
	if !s.attached || len(s.sending) > 0 || len(s.queue) == 0 || s.queue[0].moves() && s.awaited != "" {
		return
	}
	lines, room := batch(s.queue), s.room
	s.sending, s.queue = lines, s.queue[len(lines):]
	if lines[0].command != "" {
		s.spawn(func() {
			show, err := s.command(lines[0], room)
			s.post(s.ctx, func() {
				s.sending = nil
				s.done(lines[0], show, err)
			})
		})
		return
	}
	for _, in := range lines {
		s.awaited = in.clientID
		s.own.add(in, room)
	}
	s.spawn(func() {
		for pause := minPause; s.ctx.Err() == nil; pause = min(2*pause, maxPause) {
			if lines = lines[s.send(lines, room):]; len(lines) == 0 {
				return
			}
			wait(s.ctx, pause)
		}
	})
}

// batch returns the first lines of a queue that go to the node together: one command,
// or some messages.
func batch(queue []input) []input {
	if queue[0].command != "" {
		return queue[:1]
	}
	size := 0
	for i, in := range queue {
		if size += len(in.text); in.command != "" || i == maxBatch || i > 0 && size > maxBatchBytes {
			return queue[:i]
		}
	}
	return queue
}

// send gives messages to the node. It returns how many were sent or refused; the others
// may be sent later.
func (s *session) send(lines []input, room chat.Room) int {
	drafts := make([]chat.Draft, len(lines))
	for i, in := range lines {
		drafts[i] = s.draft(in, room)
	}
	for i, o := range s.node.SendAll(s.ctx, drafts) {
		finalID := ""
		if o.Err == nil && o.Duplicate && s.cfg.UntilFinal {
			finalID, o.Err = s.finalID(drafts[i], o.ID)
		}
		if chat.Temporary(o.Err) || errors.Is(o.Err, client.ErrOver) || !s.post(s.ctx, func() { s.sent(lines[i], room, o, finalID) }) {
			return i
		}
	}
	return len(lines)
}

// finalID returns the id under which d is final already, or "". Its final line may have
// been printed long before this conversation.
func (s *session) finalID(d chat.Draft, id string) (string, error) {
	page, err := s.node.Page(s.ctx, chat.PageQuery{Room: d.Room, Around: id, Limit: 3})
	if d.Kind.Changes() || chat.CodeOf(err) == chat.CodeNotFound { // pages have no changes, and nothing hidden
		var info chat.Info
		info, err = s.node.Info(s.ctx, d.Room, id)
		page.Messages = []chat.Message{info.Message}
	}
	if chat.Temporary(err) {
		return "", err
	}
	for _, m := range page.Messages { // after an error there are none, and the stream tells when d is final
		repeat := m.ClientID == d.ClientID && m.Text == d.Text && m.Mine
		if m.State == chat.Final && (m.ID == id || repeat) {
			return m.ID, nil
		}
	}
	return "", nil
}

// sent handles the node's answer for one message.
func (s *session) sent(in input, room chat.Room, o chat.Outcome, finalID string) {
	s.sending = s.sending[1:]
	if o.Err != nil {
		s.refuse(in, o.Err)
		s.own.refused(in, room)
	} else {
		s.print.sent(o.Sent)
		s.own.sent(in, room, o.ID, finalID)
	}
	if s.pane != nil {
		s.pane.sent(in.clientID, o)
		s.refreshTicks()
		s.stuck.newest = s.pane.typed(in.clientID)
		s.explainLater()
	}
	if o.Err != nil || o.Duplicate { // it does not come back
		s.cameBack(in.clientID)
	}
}

// cameBack notes that the stream brought a message, or will not.
func (s *session) cameBack(clientID string) {
	if s.awaited == clientID {
		s.awaited = ""
	}
}

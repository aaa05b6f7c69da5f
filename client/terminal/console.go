package terminal

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/chat/emoji/catalog"
	"tertulia/internal/words"
)

const (
	recentLines = 20                     // messages shown at the start
	tickLines   = 100                    // newest messages whose ticks are kept up to date
	tickPause   = 200 * time.Millisecond // between two looks at them
	newsPause   = 5 * time.Second        // between two looks at what is new in other rooms
	slowWait    = 500 * time.Millisecond // at the end, before a person is told why it takes longer
)

// Console is a terminal at which a person sits.
type Console struct {
	// Raw makes the terminal send every key at once. restore undoes that.
	Raw func() (restore func(), err error)
	// Size returns the present size.
	Size func() (columns, rows int)
	// Resized has a signal after each change of the size.
	Resized <-chan os.Signal
}

// interactive is what a session has only for a person at a terminal; else pane is nil.
type interactive struct {
	pane     *pane
	keyboard keyboard
	stuck    stuck
	readTo   uint64   // index up to which the others know that the person has read
	people   []string // names of people and rooms, for Tab
	rooms    []string

	refreshing bool // the node is being asked how far messages have come
	stale      bool // something has changed since it was asked

	newsDue bool           // the node will be asked for the other rooms
	newsAt  time.Time      // when it was asked last
	unread  map[string]int // by room id, as the person was told
}

// openConsole takes the terminal for the person, until s.restore is called.
func (s *session) openConsole(c *Console) error {
	restore, err := c.Raw()
	if err != nil {
		return &chat.Error{Code: chat.CodeInternal, Message: "The terminal does not send single keys.", Hint: "Try: TERM=dumb tertulia chat", Err: err}
	}
	screen := &screen{out: &s.print}
	screen.columns, screen.rows = c.Size()
	screen.editor.complete = s.complete
	s.pane = &pane{screen: screen, print: &s.print, name: s.own.name}
	s.unread = make(map[string]int)
	s.print.pane = s.pane
	s.print.write("\x1b[?2004h") // mark what is pasted
	s.restore = func() {
		s.print.write(upwards(screen.above) + "\r\x1b[J\x1b[?2004l")
		restore()
	}
	each(s, c.Resized, func(os.Signal) { screen.resize(c.Size()) })
	each(s, s.node.Changes(s.ctx), func(c chat.Changes) {
		if _, here := c.Rooms[s.room.ID]; here || c.All {
			s.refreshTicks()
		}
		s.explainLater()
		if len(c.Rooms) > 0 || c.All {
			s.scheduleNews()
		}
	})
	each(s, s.node.Events(s.ctx), s.eventCame)
	go s.restoring(s.readKeys) // nothing can interrupt its read, so nobody waits for it
	return nil
}

// readKeys posts what the terminal sends until its end.
func (s *session) readKeys() {
	for {
		b := make([]byte, 4096)
		n, err := s.cfg.In.Read(b)
		if n > 0 && !s.post(s.ctx, func() { s.press(b[:n]) }) {
			return
		}
		if err != nil {
			s.post(s.ctx, func() { s.end(true) })
			return
		}
	}
}

// press handles the bytes that some keys have sent.
func (s *session) press(typed []byte) {
	screen := s.pane.screen
	for _, k := range s.keyboard.keys(typed) {
		empty := len(screen.editor.text) == 0
		switch {
		case k.press == pressInterrupt && (empty || s.ended):
			s.over = true
			return
		case s.ended:
		case k.press == pressClose && empty:
			s.end(true)
		case k.press == pressRedraw:
			screen.redraw()
		default:
			if line, entered := screen.editor.press(k); entered {
				s.enterLine(line)
			}
		}
	}
	screen.draw(len(screen.blocks))
	s.confirmRead()
}

// enterLine takes a line that the person entered.
func (s *session) enterLine(line string) {
	in, ok := parse(strings.Trim(line, "\n"), false)
	switch {
	case !ok:
	case s.full():
		s.print.problem(chat.Errorf(chat.CodeBusy, "%d messages wait for the node already; this one was not taken.", maxQueue).
			WithHint("The arrow up brings it back."), "")
	case in.quits():
		s.end(true)
	case in.command == "/help": // also while the node does not answer
		s.print.replyHelp()
	default:
		s.take(in)
	}
}

// confirmRead tells the room that the person has read what is on the screen: somebody
// who types looks at it.
func (s *session) confirmRead() {
	read := s.pane.last(func(i *item) bool { return i.State == chat.Final && i.progress == notOwn })
	if read == nil || read.Index <= s.readTo || s.room.Settings.HideRead {
		return
	}
	s.readTo = read.Index
	room, id := s.room.ID, read.ID
	s.spawn(func() {
		s.node.ConfirmRead(s.ctx, room, s.cfg.Username, id) //nolint:errcheck // the next message that is read says it again
	})
}

// recent is what a person sees first of a room.
type recent struct {
	messages []chat.Message
	unread   int // in the whole room
	readers  []chat.Reader
	people   []string
	rooms    []string
}

// readRecent asks the node for the newest messages and for the names that Tab completes.
func (s *session) readRecent(ctx context.Context, room chat.Room) (r recent, err error) {
	page, err := s.node.Page(ctx, chat.PageQuery{Room: room.ID, Limit: recentLines})
	if err != nil {
		return r, err
	}
	r.messages = page.Messages
	if r.readers, err = s.node.Readers(ctx, room.ID); err != nil {
		return r, err
	}
	members, err := s.node.Members(ctx, room.ID)
	if err != nil {
		return r, err
	}
	for _, m := range members {
		for _, p := range m.People {
			r.people = append(r.people, p.Name)
		}
	}
	rooms, err := s.node.Rooms(ctx)
	for _, other := range rooms {
		r.rooms = append(r.rooms, other.Name)
		if other.ID == room.ID {
			r.unread = other.Unread
		}
	}
	return r, err
}

func (s *session) showRecent(r recent) {
	s.people, s.rooms = r.people, r.rooms
	if s.caughtUp {
		return // connected again: the stream brings what is new
	}
	if more := r.unread - len(r.messages); more > 0 {
		s.print.status(fmt.Sprintf("%d more unread messages: /history %d", more, min(r.unread, chat.MaxPage)))
	}
	early := slices.Clone(s.pane.items) // typed before the messages of the room were here
	for _, m := range r.messages {
		s.pane.update(m, false)
	}
	for _, i := range early {
		s.pane.lower(i)
	}
	s.pane.refresh(r.messages, r.readers)
}

// warn says why messages reach nobody, or never become final. It does not mention
// members that are away.
func (s *session) warn() {
	grave := []chat.WaitReason{chat.WaitAlone, chat.WaitNobody, chat.WaitDiffers, chat.WaitRemoved, chat.WaitRequest, chat.WaitConsent, chat.WaitOver, chat.WaitBlocked}
	if slices.Contains(grave, s.room.Waiting.Reason) {
		s.print.status(WaitingWords(s.room.ID, s.room.Waiting))
	}
	if len(s.room.Outsiders) > 0 {
		s.print.status(outsiderWords(s.room.Outsiders))
	}
	for _, n := range s.room.Newcomers {
		s.tellNewcomer(s.room.Name, s.room.ID, n.Name, n.RemovedBy)
	}
}

// tellNewcomer tells the person of somebody who asks to join a room, and who removed them before.
func (s *session) tellNewcomer(room, id, name, remover string) {
	message := quoted(name) + " would like to join " + room + "." + removedBefore(remover) + " "
	if id != s.room.ID {
		message += "/room " + room + ", then "
	}
	s.print.status(message + "/accept NAME or /refuse NAME")
}

// eventCame tells the person that this device was removed from the room, or runs twice, and that
// somebody wants to join.
func (s *session) eventCame(e chat.Event) {
	if e.Type == chat.EventNewcomer {
		s.tellNewcomer(e.Room, e.RoomID, e.Title, e.RemovedBy)
	}
	if e.Type == chat.EventRequest {
		s.print.status(fmt.Sprintf("%s would like to write with you. /accept %.12s or /refuse %.12[2]s", quoted(e.Title), e.RoomID))
	}
	if e.Type == chat.EventTwin {
		message, hint := WarningWords(chat.Warning{Kind: chat.WarnTwin})
		s.print.status(message + " " + hint)
	}
	if e.Type == chat.EventRoom && e.RoomID == s.room.ID && e.State == chat.StateRemoved {
		s.print.status(e.Room + ": " + WaitingWords(e.RoomID, e.Waiting))
	}
}

// refreshTicks asks the node how far the person's messages have come, and draws the
// ticks. It makes one request at a time.
func (s *session) refreshTicks() {
	s.stale = true
	if s.refreshing || !s.pane.unsettled() {
		return
	}
	s.refreshing, s.stale = true, false
	room := s.room.ID
	s.spawn(func() {
		wait(s.ctx, tickPause)                                                      // one request for all changes of this time
		page, _ := s.node.Page(s.ctx, chat.PageQuery{Room: room, Limit: tickLines}) // after an error the next change asks again
		readers, _ := s.node.Readers(s.ctx, room)
		s.post(s.ctx, func() {
			s.refreshing = false
			s.pane.refresh(page.Messages, readers)
			s.explainLater()
			if s.stale {
				s.refreshTicks()
			}
		})
	})
}

// scheduleNews looks at the other rooms soon, once the present one is shown.
func (s *session) scheduleNews() {
	if s.pane == nil || !s.caughtUp || s.newsDue {
		return
	}
	s.newsDue = true
	s.after(time.Until(s.newsAt.Add(newsPause)), func() {
		s.newsDue, s.newsAt = false, time.Now()
		s.spawn(func() {
			if rooms, err := s.node.Rooms(s.ctx); err == nil {
				s.post(s.ctx, func() { s.showNews(rooms) })
			}
		})
	})
}

// showNews says how many messages other rooms have that the person was not told of.
func (s *session) showNews(rooms []chat.Room) {
	var news []string
	for _, r := range rooms {
		if more := r.Unread - s.unread[r.ID]; more > 0 && r.ID != s.room.ID && r.Settings.Notify == chat.NotifyAll {
			news = append(news, fmt.Sprintf("%d new in %s", more, r.Name))
		}
		s.unread[r.ID] = r.Unread
	}
	if len(news) > 0 {
		s.print.status(words.List(news))
	}
}

// complete returns what a word may become: a command, a room, or somebody's name.
func (s *session) complete(before, word string) []string {
	var all []string
	switch {
	case before == "" && strings.HasPrefix(word, "/"):
		for _, c := range commandHelp {
			name, _, _ := strings.Cut(c.usage, " ")
			all = append(all, name)
		}
	case before == "/room ", strings.HasPrefix(before, "/forward ") && len(strings.Fields(before)) == 2:
		all = s.rooms
	case strings.HasPrefix(word, ":"):
		for _, e := range catalog.Complete(word) {
			all = append(all, e.Text+" ")
		}
		return all
	case strings.HasPrefix(word, "@"):
		for _, name := range s.complete("@", word[1:]) {
			all = append(all, "@"+name)
		}
		return all
	default:
		all = slices.Clone(s.people)
		for _, i := range slices.Backward(s.pane.items) {
			all = append(all, i.Sender)
		}
	}
	var found []string
	for _, name := range all {
		fits := len(name) >= len(word) && strings.EqualFold(name[:len(word)], word)
		if name += " "; fits && (word != "" || before != "") && !slices.Contains(found, name) {
			found = append(found, name)
		}
	}
	return found
}

// prompt says in which room the person writes.
func prompt(room chat.Room) string {
	const longest = 20 // characters of a name
	name := characters(room.Name)
	if len(name) > longest {
		name = append(name[:longest], "…")
	}
	return escapeName(strings.Join(name, "")) + "> "
}

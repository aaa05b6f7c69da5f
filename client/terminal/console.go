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
	"tertulia/client"
	"tertulia/client/terminal/internal/lineedit"
	"tertulia/internal/locale/words"
	"tertulia/internal/remote/sendretry"
	"tertulia/internal/text/fold"
)

const (
	recentLines = 20                     // messages shown at the start
	tickLines   = 100                    // newest messages whose delivery ticks are kept up to date
	tickPause   = 200 * time.Millisecond // minimum time between tick refreshes
	newsPause   = 5 * time.Second        // minimum time between checks for unread messages in other rooms
	slowWait    = 500 * time.Millisecond // on exit, the delay before explaining the wait
)

// Console controls an interactive terminal.
type Console struct {
	// Raw puts the terminal into raw mode. restore undoes that.
	Raw func() (restore func(), err error)
	// Size returns the present size.
	Size func() (columns, rows int)
	// Resized receives a signal whenever the terminal is resized.
	Resized <-chan os.Signal
}

// console keeps an interactive session up to date: delivery ticks, read receipts, and unread counts of other
// rooms.
type console struct {
	*loop
	node     *client.Client
	print    *Printer
	pane     *pane
	username string

	room  chat.Room
	shown bool // the room's recent messages are on the screen
	// recentUpTo is the highest Arrival among the messages shown on entering the room. It is 0 after a reconnect,
	// because another node may number them differently.
	recentUpTo uint64
	delivery   deliveryMonitor
	read       chat.Reader // what the read receipts sent so far cover
	rooms      []string    // room names, for tab completion

	refreshing bool // a tick refresh is in progress
	stale      bool // something changed after that refresh began

	newsDue bool           // a check of the other rooms is scheduled
	newsAt  time.Time      // time of the last such check
	unread  map[string]int // unread counts at the last check, by room id
}

// enter resets the console for another room.
func (c *console) enter(room chat.Room) {
	c.pane.clear()
	c.room = room
	c.shown = false
	c.read = chat.Reader{}
	c.delivery.room = room.ID
	c.delivery.newest = nil
	c.delivery.lastCause = ""
	c.pane.room, c.pane.screen.prompt = room.ID, prompt(room)
}

// changed refreshes the parts of the screen that the changes may affect.
func (c *console) changed(changes chat.Changes) {
	if _, here := changes.Rooms[c.room.ID]; here || changes.All {
		c.refreshTicks()
	}
	c.delivery.explainLater()
	if len(changes.Rooms) > 0 || changes.All {
		c.scheduleNews()
	}
}

// sent shows the node's answer for a message that was typed.
func (c *console) sent(clientID string, o chat.Outcome) {
	c.pane.sent(clientID, o)
	c.refreshTicks()
	c.delivery.newest = c.pane.typed(clientID)
	c.delivery.explainLater()
}

// confirmRead sends a read receipt for the messages on the screen, on the assumption that a user who is
// typing has seen them.
func (c *console) confirmRead() {
	if c.room.Settings.HideRead {
		return
	}
	// The last final message is confirmed separately, because older nodes refuse a tentative one.
	var ids []string
	final := c.pane.last(func(i *item) bool { return i.State == chat.Final && i.progress == notOwn })
	if final != nil && final.Index > c.read.UpTo {
		c.read.UpTo = final.Index
		ids = append(ids, final.ID)
	}
	var tentative *item // the last in the room's order, which differs from the order on the screen
	for _, i := range c.pane.items {
		if i.State != chat.Tentative || i.progress != notOwn || c.read.Beyond.Has(i.ID) {
			continue
		}
		c.read.Beyond = c.read.Beyond.Union(chat.MessageSetOf(i.ID))
		if tentative == nil || i.Position > tentative.Position {
			tentative = i
		}
	}
	if tentative != nil {
		ids = append(ids, tentative.ID)
	}
	room := c.room.ID
	for _, id := range ids {
		c.spawn(func() {
			c.node.ConfirmRead(c.ctx, room, c.username, id) //nolint:errcheck // the next message that is read says it again
		})
	}
}

// recent holds the data shown on entering a room.
type recent struct {
	messages []chat.Message
	unread   int // in the whole room
	readers  []chat.Reader
	people   []string
	rooms    []string
}

// readRecent asks the node for the newest messages and for the names that Tab completes.
func (c *console) readRecent(ctx context.Context, room chat.Room) (r recent, err error) {
	page, err := c.node.Page(ctx, chat.PageQuery{Room: room.ID, Limit: recentLines})
	if err != nil {
		return r, err
	}
	r.messages = page.Messages
	r.readers, err = c.node.Readers(ctx, room.ID)
	if err != nil {
		return r, err
	}
	members, err := c.node.Members(ctx, room.ID)
	if err != nil {
		return r, err
	}
	for _, m := range members {
		for _, p := range m.People {
			r.people = append(r.people, p.Name)
		}
	}
	rooms, err := c.node.Rooms(ctx)
	for _, other := range rooms {
		r.rooms = append(r.rooms, other.Name)
		if other.ID == room.ID {
			r.unread = other.Unread
		}
	}
	return r, err
}

func (c *console) showRecent(r recent) {
	c.pane.people, c.rooms = r.people, r.rooms
	c.recentUpTo = 0
	if c.shown {
		return // after a reconnect, the stream delivers what is new
	}
	if more := r.unread - len(r.messages); more > 0 {
		c.print.status(fmt.Sprintf("%d more unread messages: /history %d", more, min(r.unread, chat.MaxPage)))
	}
	early := slices.Clone(c.pane.items) // typed before the recent messages were loaded
	for _, m := range r.messages {
		c.pane.update(m, false)
		c.recentUpTo = max(c.recentUpTo, m.Arrival)
	}
	for _, i := range early {
		c.pane.lower(i)
	}
	c.pane.refresh(r.messages, r.readers)
}

// isBacklog reports whether the final message m was in the room on entering. The stream does not know such a message if it
// became final while the stream was catching up.
func (c *console) isBacklog(m *chat.Message) bool {
	return m.State == chat.Final && m.Arrival > 0 && m.Arrival <= c.recentUpTo
}

// warn prints, on entering a room, why messages cannot be delivered or become final, and who is asking to
// join. It does not mention members that are merely away.
func (c *console) warn() {
	grave := []chat.WaitReason{
		chat.WaitAlone, chat.WaitDiffers, chat.WaitRemoved, chat.WaitUnaccepted, chat.WaitSplit, chat.WaitSuperseded,
		chat.WaitRequest, chat.WaitConsent, chat.WaitOver, chat.WaitBlocked,
	}
	if slices.Contains(grave, c.room.Waiting.Reason) && !hasPhones(&c.room) {
		c.print.status(WaitingWords(c.room.ID, c.room.Waiting))
	}
	if len(c.room.Outsiders) > 0 {
		c.print.status(outsiderWords(c.room.Outsiders))
	}
	for _, n := range c.room.Newcomers {
		c.tellNewcomer(c.room.Name, c.room.ID, n.Name, n.RemovedBy)
	}
}

// tellNewcomer prints a request to join a room. remover names whoever removed the requester earlier, if
// anyone did.
func (c *console) tellNewcomer(room, id, name, remover string) {
	message := quoted(name) + " would like to join " + room + "." + removedBefore(remover) + " "
	if id != c.room.ID {
		message += "/room " + room + ", then "
	}
	c.print.status(message + "/accept NAME or /refuse NAME")
}

// handleEvent prints the node events that need attention: join requests, direct conversation requests, a second
// running copy of this device, and removal from the room.
func (c *console) handleEvent(e chat.Event) {
	if e.Type == chat.EventNewcomer {
		c.tellNewcomer(e.Room, e.RoomID, e.Title, e.RemovedBy)
	}
	if e.Type == chat.EventClaim {
		c.print.status(ClaimWords(e))
	}
	if e.Type == chat.EventRequest {
		c.print.status(fmt.Sprintf(
			"%s wants to start a direct conversation with you. "+
				"/accept %.12s or /refuse %.12[2]s", quoted(e.Title), e.RoomID))
	}
	if e.Type == chat.EventTwin {
		message, hint := WarningWords(chat.Warning{Kind: chat.WarnTwin})
		c.print.status(message + " " + hint)
	}
	if e.Type == chat.EventRoom && e.RoomID == c.room.ID && e.State == chat.StateRemoved {
		c.print.status(e.Room + ": " + WaitingWords(e.RoomID, e.Waiting))
	}
}

// refreshTicks fetches the delivery status of the user's messages and redraws their ticks. It makes one
// request at a time.
func (c *console) refreshTicks() {
	c.stale = true
	if c.refreshing || !c.pane.unsettled() {
		return
	}
	c.refreshing, c.stale = true, false
	room := c.room.ID
	c.spawn(func() {
		sendretry.Wait(c.ctx, tickPause)                                            // coalesce changes into one request
		page, _ := c.node.Page(c.ctx, chat.PageQuery{Room: room, Limit: tickLines}) // on error, the next change retries
		readers, _ := c.node.Readers(c.ctx, room)
		c.post(c.ctx, func() {
			c.refreshing = false
			c.pane.refresh(page.Messages, readers)
			c.delivery.explainLater()
			if c.stale {
				c.refreshTicks()
			}
		})
	})
}

// scheduleNews schedules a check for unread messages in other rooms. It does nothing until the current room
// is shown.
func (c *console) scheduleNews() {
	if !c.shown || c.newsDue {
		return
	}
	c.newsDue = true
	c.after(time.Until(c.newsAt.Add(newsPause)), func() {
		c.newsDue, c.newsAt = false, time.Now()
		c.spawn(func() {
			if rooms, err := c.node.Rooms(c.ctx); err == nil {
				c.post(c.ctx, func() { c.showNews(rooms) })
			}
		})
	})
}

// showNews prints how many unread messages each other room has gained since the last check.
func (c *console) showNews(rooms []chat.Room) {
	var news []string
	for _, r := range rooms {
		if more := r.Unread - c.unread[r.ID]; more > 0 && r.ID != c.room.ID && r.Settings.Notify == chat.NotifyAll {
			news = append(news, fmt.Sprintf("%d new in %s", more, r.Name))
		}
		c.unread[r.ID] = r.Unread
	}
	if len(news) > 0 {
		c.print.status(words.List(news))
	}
}

// complete returns the tab completions of word: commands, rooms, emoji or people's names.
func (c *console) complete(before, word string) []string {
	var all []string
	switch {
	case before == "" && strings.HasPrefix(word, "/"):
		for _, command := range commandHelp {
			name, _, _ := strings.Cut(command.usage, " ")
			all = append(all, name)
		}
	case before == "/room ", strings.HasPrefix(before, "/forward ") && len(strings.Fields(before)) == 2:
		all = c.rooms
	case strings.HasPrefix(word, ":"):
		for _, e := range catalog.Complete(word) {
			all = append(all, e.Text+" ")
		}
		return all
	case strings.HasPrefix(word, "@"):
		for _, name := range c.complete("@", word[1:]) {
			all = append(all, "@"+name)
		}
		return all
	default:
		all = slices.Collect(c.pane.names)
	}
	var found []string
	for _, name := range all {
		fits := strings.HasPrefix(fold.String(name), fold.String(word))
		name += " "
		hasTyped := word != "" || before != ""
		if fits && hasTyped && !slices.Contains(found, name) {
			found = append(found, name)
		}
	}
	return found
}

// prompt returns the input prompt, which shows the room's name.
func prompt(room chat.Room) string {
	const longest = 20 // characters of a name
	name := lineedit.Characters(room.Name)
	if len(name) > longest {
		name = append(name[:longest], "…")
	}
	return escapeName(strings.Join(name, "")) + "> "
}

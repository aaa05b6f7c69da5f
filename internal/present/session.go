// Package present makes what one reader sees of a node: pages of messages, rows, the unread line, ticks,
// notifications, the messages that wait to be sent, and the sentences about a room. It knows no toolkit,
// and has no global state: each Session has its own language.
//
// The goroutine of Session.Run waits for changes, reads from the node, and hands an immutable Snapshot
// to the reader's goroutine. A front end draws snapshots, and calls the methods of the session.
package present

import (
	"context"
	"crypto/rand"
	"errors"
	"iter"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

// Limits of the window's queues.
const (
	maxWants   = 64 // what the widgets asked of the loop
	MaxDrafts  = 64 // messages on their way to the node, or to the disk until a node elsewhere answers
	maxActions = 16 // calls to the node under way
)

// lastWait is how long messages may take to the node when the window is closed.
const lastWait = 2 * time.Second

// OpenedRoom is the open room as the view has it.
func (s *Snapshot) OpenedRoom() (chat.Room, bool) { return FindRoom(s.View.Rooms, s.Room) }

// want is something the widgets ask of the loop.
type want struct {
	kind wantKind
	room string // wantRoom, wantMessage
	id   string // wantMessage
	at   Place  // wantRoom: where the room was left
	page chat.PageQuery
}

type wantKind int

const (
	wantRoom wantKind = iota
	wantOlder
	wantNewer
	wantNewest
	wantLook    // the person looks at the room again
	wantRead    // other messages are in view
	wantMessage // go to a message
	wantAnswer  // the person said something: what is above has been read
	wantPage    // go to the first message of a page
	wantUnread  // go to the first unread message
)

// Session carries snapshots from the node to the widgets and calls the other way.
// run's goroutine owns everything above wants.
type Session struct {
	*Calls

	node  Node
	hold  func(...chat.Draft) error // nil for a node in this program
	link  Link                      // to it
	feed  Feed
	view  chat.View
	due   chat.Changes // to be read yet
	looks int          // how often the whole view was read
	read  reading

	jumps     int
	aim       Aim
	newest    int // of the feed, when it was last looked at
	attention attention
	begin     want // what to open first; the zero value is any room at its end

	wants     chan want
	drafts    chan chat.Draft
	outbox    outbox
	inherited []chat.Draft                // from the source before, whose nodes did not take them
	lang      atomic.Value                // a locale.Language
	followed  atomic.Pointer[string]      // the room whose end the list shows and follows, "" = none
	seen      atomic.Bool                 // the window has the focus, and the room is in it
	alert     atomic.Pointer[chat.Notify] // of which messages to tell
	inView    atomic.Pointer[inView]
	moved     atomic.Bool           // a wantRead waits
	queries   chan chat.SearchQuery // the one to be answered next
	watch     *watch
	typing    chan string // room in which the person writes
	leaving   sync.Map    // ids of the rooms being left: they are shown no more

	over context.Context // ends when the window shows another source
	End  context.CancelFunc

	latest  atomic.Pointer[Snapshot]
	pending atomic.Bool // a post is under way

	// The callbacks are set before Run. All but OnNotify are called through Post.
	OnSnapshot func(*Snapshot)                               // gets the newest snapshot
	OnFailure  func(error)                                   // the snapshot could not be brought up to date
	OnRefused  func(chat.Draft, error)                       // gives back a message that the node refused
	OnFound    func(chat.SearchQuery, []chat.Message, error) // answers Search
	OnNetwork  func(*NetworkStatus, error)                   // answers WatchNetwork
	OnNotify   func(Notification)                            // may be nil; it must not block
}

// Open returns a session of one reader with a node. post runs a function on the reader's goroutine.
// hold is nil for a node in this program. For a node elsewhere, it keeps messages until they are final.
func Open(node Node, hold func(...chat.Draft) error, lang locale.Language, post func(func())) *Session {
	l := &Session{
		Calls:     &Calls{actions: make(chan func(context.Context), maxActions), Post: post, Now: time.Now},
		node:      node,
		hold:      hold,
		link:      Link{Elsewhere: hold != nil},
		feed:      Feed{Node: node},
		wants:     make(chan want, maxWants),
		drafts:    make(chan chat.Draft, MaxDrafts),
		queries:   make(chan chat.SearchQuery, 1),
		watch:     newWatch(),
		typing:    make(chan string, 1),
		attention: attention{rooms: map[string]*news{}},
	}
	l.over, l.End = context.WithCancel(context.Background())
	l.Follow("")
	l.seen.Store(true)
	l.inView.Store(&inView{})
	l.SetAlert(chat.NotifyAll)
	l.SetLanguage(lang)
	return l
}

// Run serves until ctx ends or the loop is over, then waits for the calls under way.
// It returns the messages that the node did not take any more.
func (l *Session) Run(ctx context.Context) []chat.Draft {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(l.over, cancel)()
	var (
		group  sync.WaitGroup
		unsent []chat.Draft
	)
	drafts := l.drafts
	if l.link.Elsewhere {
		drafts = make(chan chat.Draft, maxOutbox)
		group.Go(func() { l.keepDrafts(ctx, drafts) })
	}
	group.Go(func() { unsent = l.sendDrafts(ctx, drafts) })
	l.serveWants(ctx, &group)
	group.Wait()
	return unsent
}

// serveWants serves until ctx ends; calls of the node run in group.
func (l *Session) serveWants(ctx context.Context, group *sync.WaitGroup) {
	group.Go(func() { l.answerQueries(ctx) })
	group.Go(func() { l.readNetwork(ctx) })
	group.Go(func() { l.tellTyping(ctx) })
	slots := make(chan struct{}, maxActions)
	changes := l.node.Changes(ctx)
	if !l.link.Elsewhere { // a node elsewhere says when it can be read
		l.report(ctx, l.refresh(ctx, chat.Changes{All: true}))
	}
	for {
		var (
			err  error
			news <-chan time.Time
		)
		if next := l.nextNews(); !next.IsZero() {
			news = time.After(next.Sub(l.Now()))
		}
		select {
		case <-ctx.Done():
			return
		case <-news:
			l.attend(ctx)
		case c, ok := <-changes:
			if !ok {
				<-ctx.Done()
				return
			}
			err = l.refresh(ctx, c)
			if l.link.Elsewhere && chat.CodeOf(err) == chat.CodeUnreachable {
				err = nil // the next change tells of that
			}
		case w := <-l.wants:
			err = l.serve(ctx, w)
		case act := <-l.actions:
			select {
			case slots <- struct{}{}:
				group.Go(func() {
					act(ctx)
					<-slots
				})
			default:
				err = Busy()
			}
		}
		l.report(ctx, err)
	}
}

// sendDrafts hands messages to the node one after the other, in the order they
// were written, those that wait when ctx ends included. It returns what the
// node did not take then.
func (l *Session) sendDrafts(ctx context.Context, drafts <-chan chat.Draft) []chat.Draft {
	last, cancel := context.WithCancel(context.WithoutCancel(ctx))
	defer cancel()
	defer context.AfterFunc(ctx, func() { time.AfterFunc(lastWait, cancel) })()
	var unsent []chat.Draft
	send := func(d chat.Draft) {
		_, err := l.node.Send(last, d)
		for err != nil && l.sendsAgain(ctx, err) {
			_, err = l.node.Send(last, d)
		}
		switch {
		case err == nil:
			l.outbox.note(d.ClientID)
		case ctx.Err() != nil:
			unsent = append(unsent, d)
		default:
			l.refuse(d, err)
		}
	}
	for {
		select {
		case d := <-drafts:
			send(d)
		case <-ctx.Done():
			for len(drafts) > 0 {
				send(<-drafts)
			}
			return unsent
		}
	}
}

// answerQueries searches, one query after the other.
func (l *Session) answerQueries(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case q := <-l.queries:
			hits, err := l.node.Search(ctx, q)
			if ctx.Err() == nil {
				l.Post(func() { l.OnFound(q, hits, err) })
			}
		}
	}
}

// tellTyping tells the node that the person writes.
func (l *Session) tellTyping(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case room := <-l.typing:
			if err := l.node.Typing(ctx, room); err != nil && ctx.Err() == nil {
				slog.Debug("typing not told", "room", room, "err", err)
			}
		}
	}
}

// look reads the view, without the rooms being left.
func (l *Session) look(ctx context.Context) error {
	v, err := l.node.View(ctx)
	if err != nil {
		return err
	}
	l.setRooms(slices.Clone(v.Rooms))
	v.Rooms = l.view.Rooms
	l.view = v
	l.looks++
	l.feed.members = nil
	return nil
}

func (l *Session) setRooms(rooms []chat.Room) {
	for i := range rooms {
		if rooms[i].Kind == chat.Notes {
			rooms[i].Name = l.language().Tr(phrase.Notes)
		}
	}
	if next := SuccessorOf(l.feed.room, l.view.Rooms, rooms); next != "" {
		l.begin = want{room: next}
	}
	l.view.Rooms = slices.DeleteFunc(rooms, func(r chat.Room) bool {
		_, leaving := l.leaving.Load(r.ID)
		return leaving
	})
}

// lookAt reads some rooms of the view, by ID; all of it when one of them is gone.
func (l *Session) lookAt(ctx context.Context, changed iter.Seq[string]) error {
	rooms := slices.Clone(l.view.Rooms)
	for id := range changed {
		r, err := l.node.Room(ctx, id)
		if chat.CodeOf(err) == chat.CodeNotFound {
			return l.look(ctx)
		}
		if err != nil {
			return err
		}
		i := slices.IndexFunc(rooms, func(o chat.Room) bool { return o.ID == id })
		if i >= 0 && chat.ByNewest(rooms[i], r) == 0 {
			rooms[i] = r
			continue
		}
		if i >= 0 {
			rooms = slices.Delete(rooms, i, i+1)
		}
		at := slices.IndexFunc(rooms, func(o chat.Room) bool { return chat.ByNewest(r, o) <= 0 })
		if at < 0 {
			at = len(rooms)
		}
		rooms = slices.Insert(rooms, at, r)
	}
	l.setRooms(rooms)
	return nil
}

// refresh reads what changed, and what could not be read when it was told before.
func (l *Session) refresh(ctx context.Context, c chat.Changes) error {
	l.watch.poke()
	l.due = l.due.And(c)
	if l.noteLost(l.due.Lost) {
		return nil
	}
	was, open, held, sent := l.view, l.feed.room, l.feed.Messages, l.outbox.sent()
	from := l.due.Rooms[open]
	var err error
	if l.due.All || l.due.Node {
		err = l.look(ctx)
	} else {
		err = l.lookAt(ctx, maps.Keys(l.due.Rooms))
	}
	moved := l.view.PeerID != was.PeerID && was.PeerID != ""
	if moved && err == nil {
		err = l.arrive(ctx, &was)
	}
	if err != nil {
		return err
	}
	if !l.due.All && !l.due.Node && from == "" && slices.EqualFunc(was.Rooms, l.view.Rooms, SameRoom) {
		l.due = chat.Changes{}
		return nil // it was read already
	}
	err = l.choose(ctx)
	if l.due.All {
		from = chat.BeforeAll
	}
	if err == nil && from != "" && l.feed.room == open {
		err = l.feed.Reload(ctx, from, l.follows(), l.viewed())
		l.goToEnd()
	}
	if err == nil {
		l.due = chat.Changes{}
		l.outbox.remove(sent...)
	}
	if moved && l.feed.room == open && differ(held, l.feed.Messages) {
		l.link.Differs = open
	}
	if moved { // each node counts what arrives there
		l.read.open(l.feed.Messages, l.room(l.feed.room).FirstUnread)
	}
	l.hand(ctx)
	l.attend(ctx)
	return err
}

// choose opens a room when none is open, or the open one is gone: the one that
// is to be opened first, or the first of all.
func (l *Session) choose(ctx context.Context) error {
	if HasRoom(l.view.Rooms, l.feed.room) {
		return nil
	}
	if begin := l.begin; HasRoom(l.view.Rooms, begin.room) {
		l.begin = want{}
		return l.enter(ctx, begin.room, begin.at)
	}
	next := ""
	if len(l.view.Rooms) > 0 {
		next = l.view.Rooms[0].ID
	}
	if next == l.feed.room {
		return nil
	}
	return l.enter(ctx, next, Place{})
}

// room is the room id as the last view has it.
func (l *Session) room(id string) chat.Room {
	r, _ := FindRoom(l.view.Rooms, id)
	return r
}

// enter opens a room at its first unread message, else where it was left.
func (l *Session) enter(ctx context.Context, room string, left Place) error {
	unread := l.room(room).FirstUnread
	to := Aim{Kind: AimPlace, Key: left.ID, Bottom: left.Bottom}
	if unread != "" {
		to = Aim{Kind: AimUnread, Key: unread}
	}
	id, err := l.feed.Open(ctx, room, to.Key)
	l.read.open(l.feed.Messages, unread)
	l.Follow("")
	if id == "" {
		l.Follow(room)
	}
	l.goToEnd()
	if id != "" {
		to.Key = id
		l.goTo(to)
	}
	return err
}

func (l *Session) goTo(to Aim) {
	l.Follow("")
	l.jumps++
	l.aim = to
}

// goToEnd goes to the end when the newest page was loaded.
func (l *Session) goToEnd() {
	if l.newest != l.feed.newest {
		l.newest = l.feed.newest
		l.jumps++
		l.aim = Aim{Kind: AimEnd}
	}
}

// Follow notes whose end the list follows, and returns whose it did before. Both
// goroutines do: what the widgets say of one room must not be taken for another.
func (l *Session) Follow(room string) (before string) {
	if was := l.followed.Swap(&room); was != nil {
		before = *was
	}
	return before
}

func (l *Session) follows() bool { return *l.followed.Load() == l.feed.room }

// inView is what a person sees of a room. Rooms have messages of equal IDs.
type inView struct {
	room string
	ids  []string // of messages, topmost first
}

// viewed lists the messages of the open room that are in view, topmost first.
func (l *Session) viewed() []string {
	if v := l.inView.Load(); v.room == l.feed.room {
		return v.ids
	}
	return nil
}

// top is the message at the top of the view, "" when none is in it.
func (l *Session) top() string {
	if ids := l.viewed(); len(ids) > 0 {
		return ids[0]
	}
	return ""
}

// lowest is the index of the message at the bottom of the view, -1 when none of those
// held is in it.
func (l *Session) lowest() int {
	for _, id := range slices.Backward(l.viewed()) {
		if i := IndexOf(l.feed.Messages, id); i >= 0 {
			return i
		}
	}
	return -1
}

func (l *Session) serve(ctx context.Context, w want) error {
	var err error
	switch w.kind {
	case wantRoom:
		err = l.serveRoom(ctx, w.room, w.at)
	case wantOlder:
		err = l.feed.LoadOlder(ctx, l.top())
	case wantNewer:
		err = l.feed.LoadNewer(ctx, l.top())
	case wantNewest:
		err = l.feed.LoadNewest(ctx)
		l.goToEnd()
	case wantMessage:
		err = l.serveMessage(ctx, w.room, w.id)
	case wantUnread:
		err = l.enter(ctx, l.feed.room, Place{})
	case wantAnswer:
		l.read.answer(l.feed.Messages)
	case wantPage:
		var id string
		id, err = l.feed.loadPage(ctx, w.page)
		l.goToEnd()
		if id != "" {
			l.goTo(Aim{Kind: AimTop, Key: id})
		}
	case wantLook:
		l.attend(ctx)
	case wantRead:
		l.moved.Store(false)
		l.markRead(ctx)
		return nil // the node says when that changes something
	}
	l.hand(ctx)
	return err
}

// serveRoom opens a room, which may be younger than the last view; "" is any.
func (l *Session) serveRoom(ctx context.Context, room string, left Place) error {
	if err := l.look(ctx); err != nil {
		return err
	}
	if room == "" || room == l.feed.room {
		return l.choose(ctx)
	}
	return l.enter(ctx, room, left)
}

// serveMessage goes to a message, in another room where it must.
func (l *Session) serveMessage(ctx context.Context, room, id string) error {
	if room != l.feed.room {
		if err := l.serveRoom(ctx, room, Place{}); err != nil {
			return err
		}
	}
	target, err := l.feed.loadAround(ctx, id)
	if err != nil {
		return err
	}
	l.goTo(Aim{Kind: AimMessage, Key: target})
	return nil
}

// hand gives the widgets a snapshot.
func (l *Session) hand(ctx context.Context) {
	f := &l.feed
	if l.markRead(ctx) {
		l.report(ctx, l.lookAt(ctx, slices.Values([]string{f.room})))
	}
	room := l.room(f.room)
	book := l.nameBook(ctx)
	messages, quotes := book.Of(f.Messages), f.quotes(ctx)
	for id, m := range quotes {
		if m != nil {
			quotes[id] = &book.Of([]chat.Message{*m})[0]
		}
	}
	seen := Stretch{
		lang:     l.language(),
		Messages: slices.Concat(messages, l.onTheWay()), quotes: quotes, Unread: l.read.firstUnread(f.Messages), Room: room, Now: l.Now(),
		admins: adminsOf(&room, l.feed.members), names: book, me: l.view.Username,
	}
	l.deliver(&Snapshot{
		Pins: f.pinned(ctx), Revisions: f.revisions,
		View: l.view, Looks: l.looks, Room: f.room, Rows: seen.Rows(), Messages: messages, Link: l.link,
		Older: f.Older, Newer: f.Newer, Jumps: l.jumps, Aim: l.aim, Before: f.before(&room), Names: book,
	})
}

// deliver gives the widgets the snapshot s. Snapshots that come faster than the window
// draws replace one another: at most one post is under way.
func (l *Session) deliver(s *Snapshot) {
	l.latest.Store(s)
	if l.pending.Swap(true) {
		return
	}
	l.Post(func() {
		l.pending.Store(false)
		l.OnSnapshot(l.latest.Load())
	})
}

// nameBook has the names that people in the open room have now: members as the room
// knows them, others as in their newest message here.
func (l *Session) nameBook(ctx context.Context) NameBook {
	now := NameBook{}
	for i := range l.feed.Messages {
		m := &l.feed.Messages[i]
		now[m.SenderID] = chat.Person{Name: m.Sender, Tag: m.Tag}
	}
	if l.feed.members == nil {
		l.feed.members, _ = l.node.Members(ctx, l.feed.room) // without an answer they are asked for again
	}
	for i := range l.feed.members {
		for _, p := range l.feed.members[i].People {
			now[p.ID] = p
		}
	}
	return now
}

// markRead tells the node what the person has before the eyes. It is told again
// whenever a line came or moved: the node alone knows which of them it counts. It
// reports whether the node was told.
func (l *Session) markRead(ctx context.Context) bool {
	f := &l.feed
	read, looks, atEnd := f.Messages, l.Seen(), !f.Newer && l.follows()
	if !looks || !atEnd {
		l.read.miss(f.Messages)
	}
	if !atEnd {
		read = read[:l.lowest()+1]
	}
	if !looks || len(read) == 0 || !atEnd && l.room(f.room).Unread == 0 {
		return false
	}
	now := mark{position: read[len(read)-1].Position, arrival: newestArrival(read), final: finals(read)}
	if !now.beyond(l.read.told) {
		return false
	}
	if err := l.node.MarkRead(ctx, f.room, now.position); err != nil {
		slog.Warn("room not marked as read", "room", f.room, "err", err)
		return false
	}
	l.read.told = now
	if atEnd {
		l.read.upTo = max(l.read.upTo, now.arrival)
	}
	return true
}

func (l *Session) report(ctx context.Context, err error) {
	if err == nil || ctx.Err() != nil {
		return
	}
	slog.Warn("window could not be brought up to date", "err", err)
	l.Post(func() { l.OnFailure(err) })
}

// ask is for the widgets; it never blocks. A want that finds the queue full is
// dropped: the list asks again when it next moves.
func (l *Session) ask(w want) {
	select {
	case l.wants <- w:
	default:
	}
}

// Do calls the node off the widgets' goroutine. done, where it is not nil,
// runs on theirs.
func (c *Calls) Do(call func(context.Context) error, done func(error)) {
	a := func(ctx context.Context) {
		err := call(ctx)
		if errors.Is(err, context.Canceled) && ctx.Err() != nil {
			return
		}
		c.Post(func() { done(err) })
	}
	select {
	case c.actions <- a:
	default:
		done(Busy())
	}
}

// Try is act for a call that the widgets can stop. done is not called after that.
func (c *Calls) Try(call func(context.Context) error, done func(error)) (stop func()) {
	wanted, stop := context.WithCancel(context.Background())
	c.Do(func(ctx context.Context) error {
		defer context.AfterFunc(ctx, stop)()
		return call(wanted)
	}, func(err error) {
		if wanted.Err() == nil {
			done(err)
		}
	})
	return stop
}

// Leave leaves a room. It is gone from the window at once, and back when that fails.
func (l *Session) Leave(room string, done func(error)) {
	l.leaving.Store(room, true)
	l.ask(want{kind: wantRoom})
	l.Do(func(ctx context.Context) error { return l.node.LeaveRoom(ctx, room) }, func(err error) {
		l.leaving.Delete(room)
		l.ask(want{kind: wantRoom})
		done(err)
	})
}

// Typing lets the node know that the person writes in a room; while it is
// being told, it is not told again.
func (l *Session) Typing(room string) {
	select {
	case l.typing <- room:
	default:
	}
}

// Search asks for matches; a query that still waits is forgotten. It is for the
// widgets' goroutine.
func (l *Session) Search(q chat.SearchQuery) {
	select {
	case <-l.queries:
	default:
	}
	l.queries <- q
}

// Send queues a message; false when the queue is full.
func (l *Session) Send(d chat.Draft) bool {
	if l.hold != nil {
		d.ClientID, d.Written = rand.Text(), l.Now()
	}
	select {
	case l.drafts <- d:
		return true
	default:
		return false
	}
}

// Node is what a session needs of a node.
type Node interface {
	View(ctx context.Context) (chat.View, error)
	Room(ctx context.Context, id string) (chat.Room, error)
	Changes(ctx context.Context) <-chan chat.Changes
	Page(ctx context.Context, q chat.PageQuery) (chat.Page, error)
	Pins(ctx context.Context, room string) ([]chat.Message, error)
	Members(ctx context.Context, room string) ([]chat.Member, error)
	Search(ctx context.Context, q chat.SearchQuery) ([]chat.Message, error)
	Status(ctx context.Context) (chat.Status, error)
	Send(ctx context.Context, d chat.Draft) (chat.Sent, error)
	Typing(ctx context.Context, room string) error
	MarkRead(ctx context.Context, room, position string) error
	LeaveRoom(ctx context.Context, room string) error
}

// Message returns a message of the open room, or nil if it is not held.
func (s *Snapshot) Message(id string) *chat.Message {
	if i := IndexOf(s.Messages, id); i >= 0 {
		return &s.Messages[i]
	}
	return nil
}

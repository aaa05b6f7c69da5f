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
	"tertulia/internal/view/cardview"
)

// Limits of a session's queues.
const (
	maxWants   = 64 // requests of the reader
	MaxDrafts  = 64 // messages on their way to the node, or to the disk until a node elsewhere answers
	maxActions = 16 // calls to the node under way
)

// lastWait is how long messages may take to the node when the session ends.
const lastWait = 2 * time.Second

// want is something the reader asks of the session.
type want struct {
	kind wantKind
	room string // wantRoom, wantMessage, wantAllRead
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
	wantAllRead // all of a room counts as read
	wantCards   // a vote may have to be marked as waiting
)

// Session carries snapshots from the node to one reader, and calls the other way.
// Run's goroutine owns everything above wants.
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
	owed  owed
	cards cardview.Shelf

	aim       Aim
	newest    int // of the feed, when it was last looked at
	attention attention
	begin     want // what to open first; the zero value is any room at its end

	wants     chan want
	drafts    chan chat.Draft
	outbox    outbox
	votes     votes
	inherited []chat.Draft                // from the source before, whose nodes did not take them
	lang      atomic.Value                // a locale.Language
	followed  atomic.Pointer[string]      // the room whose end the list shows and follows, "" = none
	seen      atomic.Bool                 // the reader looks at the open room
	alert     atomic.Pointer[chat.Notify] // which messages cause a notification
	inView    atomic.Pointer[inView]
	jumps     atomic.Int64 // as in Snapshot
	moved     atomic.Bool  // a wantRead waits
	watch     *watch
	typing    chan string // room in which the person writes
	leaving   sync.Map    // ids of the rooms being left: they are shown no more

	over context.Context // ends when End is called
	End  context.CancelFunc

	latest  atomic.Pointer[Snapshot]
	pending atomic.Bool // a post is under way

	// The callbacks are set before Run. All but OnNotify are called through Post.
	OnSnapshot func(*Snapshot)             // gets the newest snapshot
	OnFailure  func(error)                 // the snapshot could not be brought up to date
	OnRefused  func(chat.Draft, error)     // gives back a message that the node refused
	OnNetwork  func(*NetworkStatus, error) // answers WatchNetwork
	OnNotify   func(Notification)          // may be nil; it must not block
}

// Open returns a session of one reader with a node. post runs a function on the reader's goroutine.
// hold is nil for a node in this program. For a node elsewhere, it keeps messages until they are final.
func Open(node Node, hold func(...chat.Draft) error, lang locale.Language, post func(func())) *Session {
	s := &Session{
		Calls:     &Calls{actions: make(chan func(context.Context), maxActions), Post: post, Now: time.Now},
		node:      node,
		hold:      hold,
		link:      Link{Elsewhere: hold != nil},
		feed:      Feed{Node: node},
		wants:     make(chan want, maxWants),
		drafts:    make(chan chat.Draft, MaxDrafts),
		watch:     newWatch(),
		typing:    make(chan string, 1),
		attention: attention{rooms: map[string]*news{}},
		owed:      owed{},
	}
	s.over, s.End = context.WithCancel(context.Background())
	s.Follow("")
	s.seen.Store(true)
	s.inView.Store(&inView{})
	s.SetAlert(chat.NotifyAll)
	s.SetLanguage(lang)
	return s
}

// Run serves until ctx ends or End is called, then waits for the calls under way.
// It returns the messages that the node did not take any more.
func (s *Session) Run(ctx context.Context) []chat.Draft {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(s.over, cancel)()
	var (
		group  sync.WaitGroup
		unsent []chat.Draft
	)
	drafts := s.drafts
	if s.link.Elsewhere {
		drafts = make(chan chat.Draft, maxOutbox)
		group.Go(func() { s.keepDrafts(ctx, drafts) })
	}
	group.Go(func() { unsent = s.sendDrafts(ctx, drafts) })
	s.serveWants(ctx, &group)
	group.Wait()
	return unsent
}

// serveWants serves until ctx ends; calls of the node run in group.
func (s *Session) serveWants(ctx context.Context, group *sync.WaitGroup) {
	group.Go(func() { s.readNetwork(ctx) })
	group.Go(func() { s.tellTyping(ctx) })
	group.Go(func() { s.Calls.run(ctx, group) })
	changes := s.node.Changes(ctx)
	if !s.link.Elsewhere { // a node elsewhere says when it can be read
		s.report(ctx, s.refresh(ctx, chat.Changes{All: true}))
	}
	for {
		var (
			err  error
			news <-chan time.Time
		)
		if next := s.nextNews(); !next.IsZero() {
			news = time.After(next.Sub(s.Now()))
		}
		select {
		case <-ctx.Done():
			return
		case <-news:
			s.attend(ctx)
		case c, ok := <-changes:
			if !ok {
				<-ctx.Done()
				return
			}
			err = s.refresh(ctx, c)
			if s.link.Elsewhere && chat.CodeOf(err) == chat.CodeUnreachable {
				err = nil // the next change tells of that
			}
		case w := <-s.wants:
			err = s.serve(ctx, w)
		}
		s.report(ctx, err)
	}
}

// sendDrafts hands messages to the node one after the other, in the order they
// were written, those that wait when ctx ends included. It returns what the
// node did not take then.
func (s *Session) sendDrafts(ctx context.Context, drafts <-chan chat.Draft) []chat.Draft {
	last, cancel := context.WithCancel(context.WithoutCancel(ctx))
	defer cancel()
	defer context.AfterFunc(ctx, func() { time.AfterFunc(lastWait, cancel) })()
	var unsent []chat.Draft
	send := func(d chat.Draft) {
		switch err := s.handIn(ctx, last, d); {
		case err == nil:
			s.outbox.note(d.ClientID)
		case ctx.Err() != nil:
			unsent = append(unsent, d)
		default:
			s.refuse(d, err)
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

// tellTyping tells the node that the person writes.
func (s *Session) tellTyping(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case room := <-s.typing:
			if err := s.node.Typing(ctx, room); err != nil && ctx.Err() == nil {
				slog.Debug("typing not told", "room", room, "err", err)
			}
		}
	}
}

// look reads the view, without the rooms being left.
func (s *Session) look(ctx context.Context) error {
	v, err := s.node.View(ctx)
	if err != nil {
		return err
	}
	s.setRooms(slices.Clone(v.Rooms))
	v.Rooms = s.view.Rooms
	s.view = v
	s.looks++
	s.feed.members = nil
	return nil
}

func (s *Session) setRooms(rooms []chat.Room) {
	for i := range rooms {
		if rooms[i].Kind == chat.Notes {
			rooms[i].Name = s.language().Tr(phrase.Notes)
		}
	}
	if next := SuccessorOf(s.feed.room, s.view.Rooms, rooms); next != "" {
		s.begin = want{room: next}
	}
	s.view.Rooms = slices.DeleteFunc(rooms, func(r chat.Room) bool {
		_, leaving := s.leaving.Load(r.ID)
		return leaving
	})
}

// lookAt reads some rooms of the view, by ID; all of it when one of them is gone, or its warnings may differ.
func (s *Session) lookAt(ctx context.Context, changed iter.Seq[string]) error {
	rooms := slices.Clone(s.view.Rooms)
	for id := range changed {
		r, err := s.node.Room(ctx, id)
		if chat.CodeOf(err) == chat.CodeNotFound {
			return s.look(ctx)
		}
		if err != nil {
			return err
		}
		i := slices.IndexFunc(rooms, func(o chat.Room) bool { return o.ID == id })
		if i >= 0 && (warnsOtherwise(&rooms[i], &r) || CauseOf(s.view.Warnings, id).Kind == chat.WarnMailboxAway && !r.HasTentative() && rooms[i].HasTentative()) {
			return s.look(ctx)
		}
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
	s.setRooms(rooms)
	return nil
}

// refresh reads the new changes, and retries the earlier ones that could not be read.
func (s *Session) refresh(ctx context.Context, c chat.Changes) error {
	s.watch.poke()
	s.cards.Changed(c)
	s.due = s.due.And(c)
	if s.noteLost(s.due.Lost) {
		return nil
	}
	was, open, held, sent := s.view, s.feed.room, s.feed.Messages, s.outbox.sent()
	from := s.due.Rooms[open]
	var err error
	if s.due.All || s.due.Node {
		err = s.look(ctx)
	} else {
		err = s.lookAt(ctx, maps.Keys(s.due.Rooms))
	}
	moved := s.view.PeerID != was.PeerID && was.PeerID != ""
	if moved && err == nil {
		err = s.arrive(ctx, &was)
	}
	if err != nil {
		return err
	}
	if !s.due.All && !s.due.Node && from == "" && slices.EqualFunc(was.Rooms, s.view.Rooms, SameRoom) {
		s.due = chat.Changes{}
		return nil // it was read already
	}
	err = s.choose(ctx)
	if s.due.All {
		from = chat.BeforeAll
	}
	if err == nil && from != "" && s.feed.room == open {
		err = s.feed.Reload(ctx, from, s.follows(), s.viewed())
		s.goToEnd()
	}
	if err == nil {
		s.due = chat.Changes{}
		s.outbox.remove(sent...)
	}
	if moved && s.feed.room == open && differ(held, s.feed.Messages) {
		s.link.Differs = open
	}
	if moved { // each node counts what arrives there
		s.read.open(s.feed.Messages, s.room(s.feed.room).FirstUnread)
	}
	s.hand(ctx)
	s.attend(ctx)
	return err
}

// choose opens a room when none is open, or the open one is gone: the one that
// is to be opened first, or the first of all.
func (s *Session) choose(ctx context.Context) error {
	if HasRoom(s.view.Rooms, s.feed.room) {
		return nil
	}
	if begin := s.begin; HasRoom(s.view.Rooms, begin.room) {
		s.begin = want{}
		return s.enter(ctx, begin.room, begin.at)
	}
	next := ""
	if rooms := slices.Concat(Arrange(s.view.Rooms)); len(rooms) > 0 {
		next = rooms[0].ID
	}
	if next == s.feed.room {
		return nil
	}
	return s.enter(ctx, next, Place{})
}

// room is the room id as the last view has it.
func (s *Session) room(id string) chat.Room {
	r, _ := FindRoom(s.view.Rooms, id)
	return r
}

// enter opens a room where it was left. A room that was left at its end, or whose place is gone, opens at its first
// unread message.
func (s *Session) enter(ctx context.Context, room string, left Place) error {
	unread := s.room(room).FirstUnread
	to := Aim{Kind: AimPlace, Key: left.ID, Bottom: left.Bottom}
	if unread != "" && left.ID == "" {
		to = Aim{Kind: AimUnread, Key: unread}
	}
	id, err := s.feed.Open(ctx, room, to.Key)
	if err == nil && id == "" && left.ID != "" && unread != "" {
		return s.enter(ctx, room, Place{})
	}
	s.read.open(s.feed.Messages, unread)
	if id != "" && unread != "" && to.Kind == AimPlace {
		if first, err := s.feed.find(ctx, unread); err == nil { // it may be far from the held messages
			s.read.open([]chat.Message{first}, first.ID)
		}
		s.read.skipped = !left.stay && s.feed.isBehind(ctx, id, unread)
	}
	s.Follow("")
	if id == "" {
		s.Follow(room)
	}
	s.goToEnd()
	if id != "" {
		to.Key = id
		s.goTo(to)
	}
	return err
}

func (s *Session) goTo(to Aim) {
	s.jumps.Add(1)
	s.Follow("")
	s.inView.Store(&inView{}) // until the reader has gone there
	s.aim = to
}

// goToEnd goes to the end when the newest page was loaded.
func (s *Session) goToEnd() {
	if s.newest != s.feed.newest {
		s.newest = s.feed.newest
		s.jumps.Add(1)
		s.aim = Aim{Kind: AimEnd}
	}
}

// Follow sets the room whose end the list follows, and returns the previous one. Both goroutines call it. It
// stores a room and not a flag, so that a report about one room never applies to another.
func (s *Session) Follow(room string) (before string) {
	if was := s.followed.Swap(&room); was != nil {
		before = *was
	}
	return before
}

func (s *Session) follows() bool { return *s.followed.Load() == s.feed.room }

// inView lists the visible messages of a room. It names the room, because IDs repeat across rooms.
type inView struct {
	room string
	ids  []string // of messages, topmost first
}

// viewed lists the messages of the open room that are in view, topmost first.
func (s *Session) viewed() []string {
	if v := s.inView.Load(); v.room == s.feed.room {
		return v.ids
	}
	return nil
}

// top is the message at the top of the view, "" when none is in it.
func (s *Session) top() string {
	if ids := s.viewed(); len(ids) > 0 {
		return ids[0]
	}
	return ""
}

// lowest is the index of the message at the bottom of the view, -1 when none of those
// held is in it.
func (s *Session) lowest() int {
	for _, id := range slices.Backward(s.viewed()) {
		if i := IndexOf(s.feed.Messages, id); i >= 0 {
			return i
		}
	}
	return -1
}

func (s *Session) serve(ctx context.Context, w want) error {
	var err error
	switch w.kind {
	case wantRoom:
		err = s.serveRoom(ctx, w.room, w.at)
	case wantOlder:
		err = s.feed.LoadOlder(ctx, s.top())
	case wantNewer:
		err = s.feed.LoadNewer(ctx, s.top())
	case wantAllRead:
		delete(s.owed, w.room)
		err = errors.Join(readAll(ctx, s.node, w.room), s.lookAt(ctx, slices.Values([]string{w.room})))
	case wantNewest:
		s.read.skipped = false
		err = s.feed.LoadNewest(ctx)
		s.goToEnd()
	case wantMessage:
		err = s.serveMessage(ctx, w.room, w.id)
	case wantUnread:
		err = s.enter(ctx, s.feed.room, Place{})
	case wantAnswer:
		s.read.answer(s.feed.Messages)
	case wantPage:
		var id string
		id, err = s.feed.loadPage(ctx, w.page)
		s.goToEnd()
		if id != "" {
			s.goTo(Aim{Kind: AimTop, Key: id})
			s.read.skipped = !w.page.At.IsZero() && s.feed.isBehind(ctx, id, s.room(s.feed.room).FirstUnread)
		}
	case wantCards: // the snapshot reads them
	case wantLook:
		s.attend(ctx)
	case wantRead:
		s.moved.Store(false)
		if noticed := s.Seen() && s.owed.see(s.room(s.feed.room), s.viewed()); !s.markRead(ctx) && !noticed {
			return nil
		}
		err = s.lookAt(ctx, slices.Values([]string{s.feed.room}))
	}
	s.hand(ctx)
	return err
}

// serveRoom opens a room, which may be younger than the last view; "" is any.
func (s *Session) serveRoom(ctx context.Context, room string, left Place) error {
	if err := s.look(ctx); err != nil {
		return err
	}
	if room == "" || room == s.feed.room {
		return s.choose(ctx)
	}
	return errors.Join(unmark(ctx, s.node, s.room(room)), s.enter(ctx, room, left))
}

// serveMessage goes to a message, in another room where it must.
func (s *Session) serveMessage(ctx context.Context, room, id string) error {
	if room != s.feed.room {
		if err := s.serveRoom(ctx, room, Place{}); err != nil {
			return err
		}
	}
	target, err := s.feed.loadAround(ctx, id)
	if err == nil || chat.CodeOf(err) == chat.CodeNotFound {
		s.owed.see(s.room(room), []string{id})
	}
	if err != nil {
		return err
	}
	s.goTo(Aim{Kind: AimMessage, Key: target})
	s.read.skipped = s.feed.isBehind(ctx, target, s.room(room).FirstUnread)
	return nil
}

// hand gives the reader a snapshot.
func (s *Session) hand(ctx context.Context) {
	f := &s.feed
	if s.Seen() {
		s.owed.see(s.room(f.room), s.viewed())
	}
	if s.markRead(ctx) {
		s.report(ctx, s.lookAt(ctx, slices.Values([]string{f.room})))
	}
	room := s.room(f.room)
	book := s.nameBook(ctx)
	messages, quotes := book.Of(f.Messages), f.quotes(ctx)
	for id, m := range quotes {
		if m != nil {
			quotes[id] = &book.Of([]chat.Message{*m})[0]
		}
	}
	cards := s.readCards(ctx, &room)
	seen := Stretch{
		lang:     s.language(),
		Messages: append(slices.Clip(messages), s.onTheWay()...), quotes: quotes, Unread: s.read.firstUnread(f.Messages), Room: room, Now: s.Now(),
		admins: adminsOf(&room, s.feed.members), names: book, me: s.view.Username, cards: cards.ByID,
	}
	s.deliver(&Snapshot{
		Pins: f.pinned(ctx), Revisions: f.revisions, Cards: cards,
		View: s.owed.addTo(s.view), Skipped: s.read.skipped, Passed: s.owed.passed(), Looks: s.looks, Room: f.room, Rows: seen.Rows(), Messages: messages, Link: s.link,
		Older: f.Older, Newer: f.Newer, Jumps: int(s.jumps.Load()), Aim: s.aim, Before: f.before(&room), Names: book, Members: f.members,
	})
}

// deliver gives the reader a snapshot. Snapshots that come faster than the reader
// draws replace one another: at most one post is under way.
func (s *Session) deliver(snap *Snapshot) {
	s.latest.Store(snap)
	if s.pending.Swap(true) {
		return
	}
	s.Post(func() {
		s.pending.Store(false)
		s.OnSnapshot(s.latest.Load())
	})
}

// nameBook has the names that people in the open room have now: members as the room
// knows them, others as in their newest message here.
func (s *Session) nameBook(ctx context.Context) NameBook {
	if s.feed.members == nil {
		s.feed.members, _ = s.node.Members(ctx, s.feed.room) // without an answer they are asked for again
	}
	if shared, ok := s.node.(Namer); ok {
		return shared.Names(ctx)
	}
	now := NameBook{}
	for i := range s.feed.Messages {
		m := &s.feed.Messages[i]
		now[m.SenderID] = chat.Person{Name: m.Sender, Tag: m.Tag}
	}
	return now.With(s.feed.members)
}

func (s *Session) report(ctx context.Context, err error) {
	if err == nil || ctx.Err() != nil {
		return
	}
	slog.Warn("window could not be brought up to date", "err", err)
	s.Post(func() { s.OnFailure(err) })
}

// ask queues a request of the reader, and never blocks. If the queue is full, the request is dropped: the list
// asks again when it next moves.
func (s *Session) ask(w want) {
	select {
	case s.wants <- w:
	default:
	}
}

// Leave leaves a room. It is gone from the snapshots at once, and back when that fails.
func (s *Session) Leave(room string, done func(error)) {
	s.leaving.Store(room, true)
	s.ask(want{kind: wantRoom})
	s.Do(func(ctx context.Context) error { return s.node.LeaveRoom(ctx, room) }, func(err error) {
		s.leaving.Delete(room)
		s.ask(want{kind: wantRoom})
		done(err)
	})
}

// Typing lets the node know that the person writes in a room; while it is
// being told, it is not told again.
func (s *Session) Typing(room string) {
	select {
	case s.typing <- room:
	default:
	}
}

// Send queues a message; false when the queue is full.
func (s *Session) Send(d chat.Draft) bool {
	if s.hold != nil {
		d.ClientID, d.Written = rand.Text(), s.Now()
	}
	select {
	case s.drafts <- d:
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
	SetRoomSettings(ctx context.Context, room string, s chat.RoomSettings) error
	LeaveRoom(ctx context.Context, room string) error
}

// Package present is the view model shared by the desktop window and the web page for phones. It follows a node
// for one user, called the reader, and keeps that user's state: the loaded messages, the unread divider, notifications
// and unsent messages. Packages rowview, roomtext and roster put the data into words. The package depends on no UI
// toolkit and has no global state; each [Session] has its own language.
//
// A Session keeps a [Feed], a sliding window over the open room's messages, and converts the messages to
// [rowview.Row] values. The goroutine of [Session.Run] waits for changes and requests, reads from the node, and posts
// an immutable [Snapshot] to the front end's UI goroutine, called the reader's goroutine. Snapshots that
// arrive faster than they are drawn are coalesced.
//
// A viewer is a session that only shows a room, as a guest's phone does. It runs with [Session.Start] instead of Run.
// The viewers of a room share their rows, so that a message is laid out once for thousands of phones.
//
// A front end draws snapshots and calls the session's methods, which do not block. It makes other node calls
// in the background through [Calls].
package present

import (
	"cmp"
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
	"tertulia/internal/async/memo"
	"tertulia/internal/async/turns"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/roomtext"
)

// Limits of a session's queues.
const (
	maxRequests = 64 // queued requests from the reader
	MaxDrafts   = 64 // drafts waiting to be sent or, for a remote node, persisted
	maxActions  = 16 // concurrent calls to the node
)

// flushTimeout is the grace period for sending queued drafts when the session ends.
const flushTimeout = 2 * time.Second

// request is a request from the reader to the session's goroutine.
type request struct {
	kind requestKind
	room string // for reqRoom, reqMessage and reqAllRead
	id   string // message ID, for reqMessage
	at   Place  // saved scroll position, for reqRoom
	page chat.PageQuery
	nth  uint64 // for reqSeek

	choice int // for reqChoice; see Session.Choose
}

type requestKind int

const (
	reqRoom requestKind = iota
	reqOlder
	reqNewer
	reqNewest
	reqRefresh // update notifications and send a new snapshot
	reqRead    // the set of visible messages changed
	reqMessage // go to a message
	reqAnswer  // the user sent a message, so earlier ones count as read
	reqSeek    // go to a place on the scroll bar
	reqPage    // go to the first message of a page
	reqUnread  // go to the first unread message
	reqAllRead // mark a whole room as read
	reqCards   // read the cards again, to show the reader's move or to flag an undelivered vote
	reqChoice  // open a room, perhaps at a message
)

// Session connects one reader to a node. It delivers snapshots to the reader and forwards the reader's
// requests. The fields above [Session.requests] are owned by the goroutine of Run, or by the task of Start.
type Session struct {
	*Calls

	node        Node
	person      string                    // the reader's id, or "" if it has to be looked up by name
	shared      *memo.Cache               // see OpenViewer; may be nil
	persist     func(...chat.Draft) error // persists drafts; nil for an in-process node
	link        Link                      // state of the connection to the node
	feed        Feed
	view        chat.View
	due         chat.Changes // changes that have not been loaded yet
	roomChanges int          // see Snapshot.RoomChanges
	viewReloads int          // number of full reloads of view
	read        readState
	catchUp     catchUp
	mentions    mentionTracker
	cards       cardview.Cache

	beforeRefetch refetchPlace

	scrollTarget ScrollTarget
	newest       int // last observed value of feed.newest
	notifier     notifier
	servedChoice int     // see Snapshot.Choice
	begin        request // initial room and position; zero lets the session choose

	requests  chan *request
	task      *turns.Task // set by Start
	drafts    chan chat.Draft
	backlog   backlog
	outbox    outbox
	votes     votes
	inherited []chat.Draft                // unsent drafts of the previous session
	lang      atomic.Value                // a locale.Language
	followed  atomic.Pointer[string]      // room in which the list auto-scrolls, or ""
	seen      atomic.Bool                 // the reader is watching the open room
	alert     atomic.Pointer[chat.Notify] // which messages cause a notification
	inView    atomic.Pointer[inView]
	jumps     atomic.Int64 // see Snapshot.Jumps
	moved     atomic.Bool  // a [reqRead] is already queued
	watch     *watch
	typing    chan string // id of the room in which the user is typing
	leaving   sync.Map    // ids of the rooms being left, which snapshots omit

	placeholders atomic.Pointer[[]chat.Message]
	choices      atomic.Int64 // counts the calls of Choose
	lastChoice   atomic.Pointer[request]

	over context.Context // cancelled by End
	End  context.CancelFunc

	latest  atomic.Pointer[Snapshot]
	pending atomic.Bool // a call of OnSnapshot is already posted

	// The callbacks are set before Run. All but OnNotify are called through Post.
	OnSnapshot func(*Snapshot)             // gets the newest snapshot
	OnFailure  func(error)                 // the snapshot could not be brought up to date
	OnRefused  func(chat.Draft, error)     // returns a draft that the node rejected
	OnNetwork  func(*NetworkStatus, error) // receives the results of WatchNetwork
	OnNotify   func(Notification)          // may be nil; it must not block
}

// Open returns a new session for one reader. post must run a function on the reader's goroutine. hold is nil
// for an in-process node. For a remote node, hold must persist drafts until they are final.
func Open(node Node, hold func(...chat.Draft) error, lang locale.Language, post func(func())) *Session {
	s := OpenViewer(node, "", nil, lang, post)
	s.persist = hold
	s.link = Link{Elsewhere: hold != nil}
	s.actions = make(chan func(context.Context), maxActions)
	s.drafts = make(chan chat.Draft, MaxDrafts)
	s.typing = make(chan string, 1)
	return s
}

// OpenViewer returns a session that only shows a room. It accepts no drafts, calls, typing notifications or network
// polls, and runs with [Session.Start] or [Session.Load]. person is the id of the reader, or "" if it is unknown.
//
// Viewers that are given the same cache, shared, reuse each other's rows. They recognize equal inputs by address, so
// their nodes must return the same slice for equal queries, report a change with the same Rooms map, and modify
// neither. shared may be nil.
func OpenViewer(node Node, person string, shared *memo.Cache, lang locale.Language, post func(func())) *Session {
	s := &Session{
		Calls:    &Calls{Post: post, Now: time.Now},
		node:     node,
		person:   person,
		shared:   shared,
		feed:     Feed{Node: node, shared: shared != nil},
		cards:    cardview.Cache{Shared: shared},
		requests: make(chan *request, maxRequests),
		watch:    newWatch(),
		notifier: notifier{rooms: map[string]*notifyState{}},
		mentions: mentionTracker{},
	}
	s.over, s.End = context.WithCancel(context.Background())
	s.Follow("")
	s.seen.Store(true)
	s.inView.Store(&inView{})
	s.SetAlert(chat.NotifyAll)
	s.SetLanguage(lang)
	return s
}

// Run runs a session from [Open] until ctx is done or End is called, and then waits for running calls. It returns the
// drafts that could not be sent before shutdown.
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
		group.Go(func() { s.persistDrafts(ctx, drafts) })
	}
	group.Go(func() { unsent = s.sendDrafts(ctx, drafts) })
	group.Go(func() { s.readNetwork(ctx) })
	group.Go(func() { s.forwardTyping(ctx) })
	group.Go(func() { s.Calls.run(ctx, &group) })
	s.serveRequests(ctx)
	group.Wait()
	return unsent
}

// serveRequests is the session's event loop. It runs until ctx is done.
func (s *Session) serveRequests(ctx context.Context) {
	changes := s.node.Changes(ctx)
	if !s.link.Elsewhere { // a remote node signals a change once it is connected
		s.Load(ctx)
	}
	for {
		var (
			err  error
			news <-chan time.Time
		)
		if next := s.nextNotification(); !next.IsZero() {
			news = time.After(next.Sub(s.Now()))
		}
		select {
		case <-ctx.Done():
			return
		case <-news:
			s.sendNotifications(ctx)
		case c, ok := <-changes:
			if !ok {
				<-ctx.Done()
				return
			}
			err = s.refresh(ctx, c)
			if s.link.Elsewhere && chat.CodeOf(err) == chat.CodeUnreachable {
				err = nil // the next change reports the lost connection
			}
		case w := <-s.requests:
			err = s.serve(ctx, *w)
		}
		if err == nil {
			err = s.catchUpWithChoice(ctx)
		}
		s.report(ctx, err)
	}
}

// sendDrafts sends drafts to the node one at a time, in order. When ctx is done, it flushes the queue for up
// to [flushTimeout] and returns the drafts that could not be sent.
func (s *Session) sendDrafts(ctx context.Context, drafts <-chan chat.Draft) []chat.Draft {
	last, cancel := context.WithCancel(context.WithoutCancel(ctx))
	defer cancel()
	defer context.AfterFunc(ctx, func() { time.AfterFunc(flushTimeout, cancel) })()
	var unsent []chat.Draft
	send := func(d chat.Draft) {
		defer s.backlog.done(d.Room)
		switch err := s.sendWithRetry(ctx, last, d); {
		case err == nil:
			s.outbox.markSent(d.ClientID)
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

// forwardTyping forwards typing notifications to the node until ctx is done.
func (s *Session) forwardTyping(ctx context.Context) {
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

// reloadView reloads s.view from the node, omitting the rooms being left.
func (s *Session) reloadView(ctx context.Context) error {
	v, err := s.node.View(ctx)
	if err != nil {
		return err
	}
	s.setRooms(slices.Clone(v.Rooms))
	v.Rooms = s.view.Rooms
	s.view = v
	s.viewReloads++
	s.feed.members = nil
	return nil
}

func (s *Session) setRooms(rooms []chat.Room) {
	for i := range rooms {
		if rooms[i].Kind == chat.Notes {
			rooms[i].Name = s.language().Tr(phrase.Notes)
		}
	}
	if next := roomtext.SuccessorOf(s.feed.room, s.view.Rooms, rooms); next != "" {
		s.begin = request{room: next}
	}
	s.view.Rooms = slices.DeleteFunc(rooms, func(r chat.Room) bool {
		_, leaving := s.leaving.Load(r.ID)
		return leaving || r.Successor != ""
	})
}

// reloadRooms reloads the rooms with the given ids. It reloads the whole view if one of them no longer exists or
// its warnings may have changed.
func (s *Session) reloadRooms(ctx context.Context, changed iter.Seq[string]) error {
	rooms := slices.Clone(s.view.Rooms)
	for id := range changed {
		r, err := s.node.Room(ctx, id)
		if chat.CodeOf(err) == chat.CodeNotFound {
			return s.reloadView(ctx)
		}
		if err != nil {
			return err
		}
		i := slices.IndexFunc(rooms, func(o chat.Room) bool { return o.ID == id })
		if i >= 0 && s.warningsAreStale(&rooms[i], &r) {
			return s.reloadView(ctx)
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

// warningsAreStale reports whether the view's warnings must be reloaded after a room changed from was to now.
func (s *Session) warningsAreStale(was, now *chat.Room) bool {
	if warningsMayDiffer(was, now) {
		return true
	}
	mailboxWasAway := roomtext.CauseOf(s.view.Warnings, was.ID).Kind == chat.WarnMailboxAway
	return mailboxWasAway && !now.HasTentative() && was.HasTentative()
}

// refresh loads the changes in c, and retries earlier changes that failed to load.
func (s *Session) refresh(ctx context.Context, c chat.Changes) error {
	s.watch.poke()
	s.cards.Changed(c)
	s.due = s.due.And(c)
	if s.noteLost(s.due.Lost) {
		return nil
	}
	was := s.view
	open := s.feed.room
	held := s.feed.Messages
	sent := s.outbox.sent()
	from := s.due.Rooms[open]
	var err error
	if s.due.All || s.due.Node {
		err = s.reloadView(ctx)
	} else {
		err = s.reloadRooms(ctx, maps.Keys(s.due.Rooms))
	}
	moved := s.view.PeerID != was.PeerID && was.PeerID != ""
	if moved && err == nil {
		err = s.handleFailover(ctx, &was)
	}
	if err != nil {
		return err
	}
	onlyRoomList := !s.due.All && !s.due.Node && from == ""
	if onlyRoomList && slices.EqualFunc(was.Rooms, s.view.Rooms, roomtext.SameRoom) {
		s.due = chat.Changes{}
		return nil // these changes were already loaded
	}
	err = s.choose(ctx)
	if s.due.All {
		from = chat.BeforeAll
	}
	if from != "" {
		s.roomChanges++
	}
	s.rememberPlace()
	if err == nil && from != "" && s.feed.room == open {
		err = s.reloadFeed(ctx, from, moved)
	}
	if err == nil {
		err = s.returnToPlace(ctx)
	}
	if err == nil {
		s.due = chat.Changes{}
		s.outbox.remove(sent...)
	}
	if moved && s.feed.room == open && ordersDiffer(held, s.feed.Messages) {
		s.link.Differs = open
	}
	if moved { // arrival numbers differ between nodes
		s.read.open(s.feed.Messages, s.room(s.feed.room).FirstUnread)
	}
	s.publish(ctx)
	s.sendNotifications(ctx)
	return err
}

// reloadFeed loads the changes of the open room from the given position on. moved is set after a failover.
func (s *Session) reloadFeed(ctx context.Context, from string, moved bool) error {
	held := s.feed.Messages
	err := s.feed.Reload(ctx, from, s.follows(), s.viewed())
	if err == nil && s.follows() && s.hasLoadedOldMessages(held) { // they may have arrived after the room was loaded
		err = s.reloadRooms(ctx, slices.Values([]string{s.feed.room}))
	}
	if first := s.trackBacklog(ctx, held); first != "" && !moved {
		return s.enterWithUnread(ctx, s.feed.room, Place{}, first)
	}
	s.goToEnd()
	return err
}

// choose opens a room if none is open or the open one no longer exists. It prefers s.begin, and then the
// first room of the list.
func (s *Session) choose(ctx context.Context) error {
	if roomtext.HasRoom(s.view.Rooms, s.feed.room) {
		return nil
	}
	if begin := s.begin; roomtext.HasRoom(s.view.Rooms, begin.room) {
		s.begin = request{}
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

// room returns the room with the given id from the cached view.
func (s *Session) room(id string) chat.Room {
	r, _ := roomtext.FindRoom(s.view.Rooms, id)
	return r
}

// enter opens a room at its saved scroll position. If left is zero or its message no longer exists, the room
// opens at its first unread message.
func (s *Session) enter(ctx context.Context, room string, left Place) error {
	return s.enterWithUnread(ctx, room, left, s.room(room).FirstUnread)
}

// enterWithUnread is like enter, and puts the unread divider above the message unread, unless that is "".
func (s *Session) enterWithUnread(ctx context.Context, room string, left Place, unread string) error {
	to := ScrollTarget{Kind: ScrollToPlace, Key: left.ID, Bottom: left.Bottom}
	if unread != "" && left.ID == "" {
		to = ScrollTarget{Kind: ScrollToUnread, Key: unread}
	}
	id, err := s.feed.Open(ctx, room, to.Key)
	placeIsGone := id == "" && left.ID != ""
	if err == nil && placeIsGone && unread != "" {
		return s.enter(ctx, room, Place{})
	}
	s.read.open(s.feed.Messages, unread)
	if id != "" && unread != "" && to.Kind == ScrollToPlace {
		if first, err := s.feed.find(ctx, unread); err == nil { // may be outside the loaded range
			s.read.open([]chat.Message{first}, first.ID)
		}
		s.read.skipped = !left.stay && s.feed.isAfter(ctx, id, unread)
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

func (s *Session) goTo(to ScrollTarget) {
	s.jumps.Add(1)
	s.Follow("")
	s.inView.Store(&inView{}) // unknown until the front end has scrolled
	s.scrollTarget = to
}

// goToEnd requests a jump to the end if the feed has loaded the newest page since the last call.
func (s *Session) goToEnd() {
	if s.newest != s.feed.newest {
		s.newest = s.feed.newest
		s.jumps.Add(1)
		s.scrollTarget = ScrollTarget{Kind: ScrollToEnd}
	}
}

// Follow sets the room in which the list auto-scrolls to new messages, and returns the previous value. It is
// safe for concurrent use. Storing a room id instead of a flag keeps a late call from affecting another room.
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
	ids  []string // message IDs, topmost first
}

// viewed returns the IDs of the open room's visible messages, topmost first.
func (s *Session) viewed() []string {
	if v := s.inView.Load(); v.room == s.feed.room {
		return v.ids
	}
	return nil
}

// top returns the ID of the topmost visible message, or "".
func (s *Session) top() string {
	if ids := s.viewed(); len(ids) > 0 {
		return ids[0]
	}
	return ""
}

// lowest returns the feed index of the bottommost visible message, or -1 if no loaded message is visible. The order may
// have changed since the front end reported what is visible, so the result may be less than the index of top.
func (s *Session) lowest() int {
	for _, id := range slices.Backward(s.viewed()) {
		if i := IndexOf(s.feed.Messages, id); i >= 0 {
			return i
		}
	}
	return -1
}

func (s *Session) serve(ctx context.Context, w request) error {
	var err error
	switch w.kind {
	case reqRoom:
		err = s.serveRoom(ctx, w.room, w.at)
	case reqChoice:
		err = s.serveChoice(ctx, w)
	case reqOlder:
		if s.follows() && !s.feed.Newer && s.feed.leadingJoins() > 0 {
			err = s.feed.fillScreen(ctx)
		} else {
			err = s.feed.LoadOlder(ctx, s.top())
		}
	case reqNewer:
		err = s.feed.LoadNewer(ctx, s.top())
	case reqAllRead:
		delete(s.mentions, w.room)
		err = errors.Join(readAll(ctx, s.node, w.room), s.reloadRooms(ctx, slices.Values([]string{w.room})))
	case reqNewest:
		s.read.skipped = false
		err = s.feed.LoadNewest(ctx)
		s.goToEnd()
	case reqMessage:
		err = s.serveMessage(ctx, w.room, w.id)
	case reqUnread:
		err = s.enter(ctx, s.feed.room, Place{})
	case reqAnswer:
		s.read.answer(s.feed.Messages)
		s.catchUp = catchUp{}
	case reqPage, reqSeek:
		var id string
		if w.kind == reqSeek {
			id, err = s.feed.seek(ctx, roomtext.RoomIn(s.view.Rooms, s.feed.room), w.nth)
		} else {
			id, err = s.feed.loadPage(ctx, w.page)
		}
		s.goToEnd()
		if id != "" {
			s.goTo(ScrollTarget{Kind: ScrollToTop, Key: id})
			s.read.skipped = !w.page.At.IsZero() && s.feed.isAfter(ctx, id, s.room(s.feed.room).FirstUnread)
		}
	case reqCards: // building the snapshot below refreshes the cards
		s.cards.Changed(chat.Changes{All: true})
	case reqRefresh:
		s.setRooms(slices.Clone(s.view.Rooms)) // the language may have changed
		s.sendNotifications(ctx)
	case reqRead:
		s.moved.Store(false)
		sawMention := s.Seen() && s.mentions.see(s.room(s.feed.room), s.viewed())
		wasSkipped := s.read.skipped
		marked := s.markRead(ctx)
		readingChanged := marked || sawMention || s.read.skipped != wasSkipped
		if !readingChanged && !s.feed.crowded {
			return nil
		}
		err = s.reloadRooms(ctx, slices.Values([]string{s.feed.room}))
	}
	s.publish(ctx)
	return err
}

// serveRoom opens a room, or any room if room is "". It reloads the view first, because the room may be new.
func (s *Session) serveRoom(ctx context.Context, room string, left Place) error {
	if err := s.reloadView(ctx); err != nil {
		return err
	}
	if room == "" || room == s.feed.room {
		return s.choose(ctx)
	}
	return errors.Join(unmark(ctx, s.node, s.room(room)), s.enter(ctx, room, left))
}

// serveMessage jumps to a message, switching rooms if necessary.
func (s *Session) serveMessage(ctx context.Context, room, id string) error {
	if room != s.feed.room {
		if err := s.serveRoom(ctx, room, Place{}); err != nil {
			return err
		}
	}
	target, err := s.feed.loadAround(ctx, id)
	if err == nil || chat.CodeOf(err) == chat.CodeNotFound {
		s.mentions.see(s.room(room), []string{id})
	}
	if err != nil {
		return err
	}
	s.goTo(ScrollTarget{Kind: ScrollToMessage, Key: target})
	s.read.skipped = s.feed.isAfter(ctx, target, s.room(room).FirstUnread)
	return nil
}

// publish updates the read position, builds a snapshot and delivers it.
func (s *Session) publish(ctx context.Context) {
	f := &s.feed
	if s.Seen() {
		s.mentions.see(s.room(f.room), s.viewed())
	}
	if s.markRead(ctx) {
		s.report(ctx, s.reloadRooms(ctx, slices.Values([]string{f.room})))
	}
	f.crowded = f.crowded && s.follows() && f.leadingJoins() > 0
	room := roomtext.RoomIn(s.view.Rooms, f.room)
	book := f.nameBook(ctx, s.shared)
	cards := s.readCards(ctx, room)
	b := layoutBuilder{
		feed:   f,
		room:   room,
		names:  book,
		cards:  cards.ByID,
		unread: s.read.firstUnread(f.Messages),
		reader: identity{s.readerID(), s.view.Username},
		lang:   s.language(),
		now:    s.Now(),
	}
	l, ok := b.shared(ctx, s.shared)
	if !ok {
		l = b.personal(ctx, s.pendingMessages())
	}
	s.deliver(&Snapshot{
		Pins:        pinsFor(s.language(), f.pinned(ctx), b.reader.id),
		Revisions:   f.revisions,
		RoomChanges: s.roomChanges,
		Cards:       cards,
		View:        s.visibleView(),
		Skipped:     s.read.skipped && room.State != chat.Joining,
		Passed:      s.mentions.passed(),
		Visited:     s.mentions.visited(s.view.Rooms),
		Looks:       s.viewReloads,
		Room:        f.room,
		Rows:        l.rows,
		Messages:    l.messages,
		Shared:      l.shared,
		Link:        s.link,
		Older:       f.Older && !f.crowded,
		Newer:       f.Newer,
		Jumps:       int(s.jumps.Load()),
		Aim:         s.scrollTarget,
		Before:      f.before(room),
		Names:       book,
		Members:     f.members,
		Phones:      remotePhonesOf(f.members, s.latest.Load(), s.shared),
		Choice:      s.servedChoice,
	})
}

// visibleView returns the view for a snapshot. It lists the mentions that the reader has not seen, and omits the
// reader's own typing indicator.
func (s *Session) visibleView() chat.View {
	v := s.mentions.addTo(s.view)
	v.Rooms = identity{id: s.person}.withoutOwnTyping(v.Rooms, s.feed.room)
	return v
}

// deliver posts a snapshot to the reader. At most one post is pending, so a newer snapshot replaces one that
// the reader has not received yet.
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

func (s *Session) report(ctx context.Context, err error) {
	if err == nil || ctx.Err() != nil || s.isAboutGoneRoom(ctx, err) {
		return
	}
	slog.Warn("window could not be brought up to date", "err", err)
	s.Post(func() { s.OnFailure(err) })
}

// isAboutGoneRoom reports whether err is explained by the open room having just been left. The node reports that as a change.
func (s *Session) isAboutGoneRoom(ctx context.Context, err error) bool {
	if chat.CodeOf(err) != chat.CodeNotFound || s.feed.room == "" {
		return false
	}
	_, err = s.node.Room(ctx, s.feed.room)
	return chat.CodeOf(err) == chat.CodeNotFound
}

// ask queues a request without blocking. If the queue is full, the request is dropped; the message list asks
// again when it next scrolls.
func (s *Session) ask(w request) {
	select {
	case s.requests <- &w:
		if s.task != nil {
			s.task.Wake()
		}
	default:
		if w.kind == reqRead {
			s.moved.Store(false)
		}
	}
}

// Leave makes a call that leaves a room, such as the refusal of a request. The room disappears from snapshots
// immediately, and reappears if the call fails.
func (s *Session) Leave(room string, call func(context.Context) error, done func(error)) {
	s.leaving.Store(room, true)
	s.ask(request{kind: reqRoom})
	s.Do(call, func(err error) {
		s.leaving.Delete(room)
		s.ask(request{kind: reqRoom})
		done(err)
	})
}

// Typing notifies the node that the user is typing in a room. It does nothing if a notification is already
// queued.
func (s *Session) Typing(room string) {
	select {
	case s.typing <- room:
	default:
	}
}

// Send queues a draft. It returns false if the queue is full.
func (s *Session) Send(d chat.Draft) bool {
	if s.persist != nil {
		d.ClientID, d.Written = cmp.Or(d.ClientID, rand.Text()), s.Now()
	}
	s.backlog.add(d.Room)
	select {
	case s.drafts <- d:
		return true
	default:
		s.backlog.done(d.Room)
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

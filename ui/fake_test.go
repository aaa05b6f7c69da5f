package ui

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"reflect"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/chat/search"
)

// fakeNode keeps rooms in memory and writes down what it was asked.
type fakeNode struct {
	mu       sync.Mutex
	view     chat.View
	messages map[string][]chat.Message // by room id, in order
	calls    []string
	edits    []chat.Draft // what was sent to change messages
	reads    []string     // which rooms and pages it was asked for, and the view
	changed  chan chat.Changes
	told     toldState
	status   chat.Status
	info     chat.Info
	nearby   []chat.Nearby
	members  []chat.Member // of every room; three where there are none
	link     string        // answers Invite, unless it is ""
	invites  []chat.Invite // of every room
	fail     error         // answers every call that does something
	hold     chan struct{} // unless nil, SetUsername, JoinRoom and LeaveRoom answer when it is closed
}

func newFakeNode() *fakeNode {
	return &fakeNode{
		view:     chat.View{NodeID: "n1", Online: 2, Healthy: true},
		messages: map[string][]chat.Message{},
		members:  threeMembers(),
		changed:  make(chan chat.Changes, 1),
	}
}

func (n *fakeNode) do(call string, change func()) error {
	n.mu.Lock()
	n.calls = append(n.calls, call)
	err := n.fail
	if err == nil {
		change()
	}
	n.mu.Unlock()
	if err == nil {
		n.signal()
	}
	return err
}

// toldState is a node as it was when changes were told last.
type toldState struct {
	view     chat.View
	members  []chat.Member
	messages map[string][]chat.Message
}

// signal tells of just what changed since it was called last.
func (n *fakeNode) signal() {
	n.mu.Lock()
	defer n.mu.Unlock()
	was := n.told
	n.told = toldState{view: n.view, members: slices.Clone(n.members), messages: map[string][]chat.Message{}}
	n.told.view.Rooms = slices.Clone(n.view.Rooms)
	c := chat.Changes{Rooms: map[string]string{}}
	for _, r := range slices.Concat(was.view.Rooms, n.view.Rooms) {
		i, j := indexOfRoom(was.view.Rooms, r.ID), indexOfRoom(n.view.Rooms, r.ID)
		now := slices.Clone(n.messages[r.ID])
		n.told.messages[r.ID] = now
		from := changedFrom(was.messages[r.ID], now)
		if from != "" || i < 0 || j < 0 || !was.view.Rooms[i].Equal(&n.view.Rooms[j]) {
			c.Rooms[r.ID] = from
		}
	}
	turned := !slices.EqualFunc(was.view.Rooms, n.view.Rooms, func(a, b chat.Room) bool { return a.ID == b.ID })
	was.view.Rooms, was.messages = nil, nil
	now := toldState{view: n.view, members: n.members}
	now.view.Rooms = nil
	c.Node = turned || !reflect.DeepEqual(was, now)
	c.Tell(n.changed)
}

func indexOfRoom(rooms []chat.Room, id string) int {
	return slices.IndexFunc(rooms, func(r chat.Room) bool { return r.ID == id })
}

// changedFrom is the position from which on two lists of messages differ, "" when they
// are equal.
func changedFrom(a, b []chat.Message) string {
	i := 0
	for i < len(a) && i < len(b) && reflect.DeepEqual(a[i], b[i]) {
		i++
	}
	from := ""
	if i < len(a) {
		from = a[i].Position
	}
	if i < len(b) {
		from = chat.FirstOf(from, b[i].Position)
	}
	return from
}

func (n *fakeNode) View(context.Context) (chat.View, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.reads = append(n.reads, "view")
	v := n.view
	v.Rooms = slices.Clone(v.Rooms)
	for i := range v.Rooms {
		v.Rooms[i] = n.withLast(v.Rooms[i])
	}
	return v, nil
}

func (n *fakeNode) withLast(r chat.Room) chat.Room {
	if ms := n.messages[r.ID]; len(ms) > 0 {
		last := ms[len(ms)-1]
		r.Last = &last
	}
	return r
}

func (n *fakeNode) Room(_ context.Context, id string) (chat.Room, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.reads = append(n.reads, "room "+id)
	i := indexOfRoom(n.view.Rooms, id)
	if i < 0 {
		return chat.Room{}, chat.Errorf(chat.CodeNotFound, "There is no room %s.", id)
	}
	return n.withLast(n.view.Rooms[i]), nil
}

func (n *fakeNode) Info(_ context.Context, room, id string) (chat.Info, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.calls = append(n.calls, "info "+id)
	i := indexOfMessage(n.messages[room], id)
	if i < 0 {
		return chat.Info{}, chat.Errorf(chat.CodeNotFound, "There is no message %s.", id)
	}
	info := n.info
	info.Message = n.messages[room][i]
	return info, nil
}

func (n *fakeNode) Status(context.Context) (chat.Status, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.calls = append(n.calls, "status")
	s := n.status
	s.Rooms = slices.Clone(s.Rooms)
	return s, nil
}

func (n *fakeNode) SwitchOrder(_ context.Context, room string, order chat.Order) error {
	return n.do("switch "+room+" "+string(order), func() { n.changeRoom(room, func(r *chat.Room) { r.Order = order }) })
}

func (n *fakeNode) RecoverRoom(_ context.Context, room string) error {
	return n.do("recover "+room, func() { n.changeRoom(room, func(r *chat.Room) { r.Waiting = chat.Waiting{} }) })
}

func (n *fakeNode) RenameRoom(_ context.Context, room, name string) error {
	return n.do("rename "+room+" "+name, func() { n.changeRoom(room, func(r *chat.Room) { r.Name = name }) })
}

func (n *fakeNode) SetRoomSettings(_ context.Context, room string, s chat.RoomSettings) error {
	return n.do(fmt.Sprintf("settings %s %+v", room, s), func() { n.changeRoom(room, func(r *chat.Room) { r.Settings = s }) })
}

func (n *fakeNode) Export(_ context.Context, room string, tentative bool, each func([]byte) error) error {
	err := errors.Join(n.do("export "+room, func() {}), each([]byte(`{"index":1}`)))
	if tentative {
		err = errors.Join(err, each([]byte(`{"tentative":true}`)))
	}
	return err
}

func (n *fakeNode) Import(_ context.Context, name string, file io.Reader) (chat.Room, uint64, error) {
	text, err := io.ReadAll(file)
	if err != nil || !strings.HasPrefix(string(text), "{") {
		return chat.Room{}, 0, chat.Errorf(chat.CodeInvalid, "Line 1 is no message.")
	}
	r := chat.Room{ID: "archive", Name: name, State: chat.Archived, Total: 2}
	return r, 2, n.do("import "+string(text), func() { n.view.Rooms = append(n.view.Rooms, r) })
}

func (n *fakeNode) Typing(_ context.Context, room string) error {
	return n.do("typing "+room, func() {})
}

func (n *fakeNode) Nearby(context.Context) ([]chat.Nearby, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	return slices.Clone(n.nearby), nil
}

func (n *fakeNode) changeRoom(room string, change func(*chat.Room)) {
	for i := range n.view.Rooms {
		if n.view.Rooms[i].ID == room {
			change(&n.view.Rooms[i])
		}
	}
}

func (n *fakeNode) Changes(context.Context) <-chan chat.Changes { return n.changed }

func (n *fakeNode) Page(_ context.Context, q chat.PageQuery) (chat.Page, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.reads = append(n.reads, "page "+q.Room)
	if q.Around != "" && indexOfMessage(n.messages[q.Room], q.Around) < 0 {
		return chat.Page{}, chat.Errorf(chat.CodeNotFound, "There is no message %s.", q.Around)
	}
	return pageOf(n.messages[q.Room], q), nil
}

// pageOf answers q from all messages of a room, which are in order.
func pageOf(all []chat.Message, q chat.PageQuery) chat.Page {
	at := func(position string) (int, bool) {
		return slices.BinarySearchFunc(all, position, func(m chat.Message, p string) int { return cmp.Compare(m.Position, p) })
	}
	low, high := max(len(all)-q.Limit, 0), len(all)
	switch {
	case q.Around != "":
		i := indexOfMessage(all, q.Around)
		high = min(i+q.Limit-q.Limit/2, len(all))
		low = max(high-q.Limit, 0)
		high = min(low+q.Limit, len(all))
	case !q.At.IsZero():
		low = slices.IndexFunc(all, func(m chat.Message) bool { return !m.Time.Before(q.At) })
		if low < 0 {
			low = len(all)
		}
		high = min(low+q.Limit, len(all))
	case q.Before != "":
		high, _ = at(q.Before)
		low = max(high-q.Limit, 0)
	case q.After != "":
		i, found := at(q.After)
		if low = i; found {
			low++
		}
		high = min(low+q.Limit, len(all))
	}
	return chat.Page{
		Messages: slices.Clone(all[low:high]), Older: low > 0, Newer: high < len(all), Total: uint64(len(all)),
	}
}

func (n *fakeNode) Send(_ context.Context, d chat.Draft) (chat.Sent, error) {
	err := n.do("send "+d.Text, func() {
		all := n.messages[d.Room]
		if d.Kind.Changes() {
			n.edits = append(n.edits, d)
			all = slices.Clone(all)
			i := indexOfMessage(all, d.ReplyTo)
			all[i].Take(&chat.Message{Kind: d.Kind, Text: d.Text, Sender: d.Username, SenderID: all[i].SenderID, Mine: true})
			n.messages[d.Room] = all
			chat.Changes{Rooms: map[string]string{d.Room: chat.BeforeAll}}.Tell(n.changed)
			return
		}
		m := message(len(all), d.Username)
		if name, data, is := strings.Cut(d.File, ":"); is {
			m.File = &chat.File{Name: name, Size: int64(len(data)), State: chat.FileHere}
		}
		if from := n.messages[d.Forward.Room]; d.Forward.ID != "" {
			first := from[indexOfMessage(from, d.Forward.ID)]
			d.Text, m.Forwarded = first.Text, first.Sender
		}
		m.ID, m.ClientID, m.Text, m.Mine, m.ReplyTo = fmt.Sprintf("sent/%d", len(all)), d.ClientID, d.Text, true, d.ReplyTo
		n.messages[d.Room] = append(all, m)
	})
	return chat.Sent{}, err
}

func (n *fakeNode) Pins(_ context.Context, room string) ([]chat.Message, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(n.messages[room]), func(m chat.Message) bool { return !m.Pinned }), nil
}

func (n *fakeNode) Hide(_ context.Context, room string, ids []string) error {
	return n.do("hide "+strings.Join(ids, " "), func() {
		n.messages[room] = slices.DeleteFunc(slices.Clone(n.messages[room]), func(m chat.Message) bool { return slices.Contains(ids, m.ID) })
	})
}

// changes returns what was sent to change messages.
func (n *fakeNode) changes() []chat.Draft {
	n.mu.Lock()
	defer n.mu.Unlock()
	return slices.Clone(n.edits)
}

func (n *fakeNode) AddFile(_ context.Context, name string, file io.Reader, _ chat.FileOptions) (string, error) {
	data, err := io.ReadAll(file)
	return name + ":" + string(data), errors.Join(err, n.do("add file "+name, func() {}))
}

func (n *fakeNode) FetchFile(_ context.Context, _, id string) error {
	return n.do("fetch file "+id, func() {})
}

func (n *fakeNode) CancelFile(_ context.Context, _, id string) error {
	return n.do("cancel file "+id, func() {})
}

func (n *fakeNode) ReadFile(_ context.Context, _, id string, w io.Writer) error {
	_, err := io.WriteString(w, "file of "+id)
	return err
}

func (n *fakeNode) SetUsername(_ context.Context, name string) error {
	err := n.do("name "+name, func() { n.view.Username = name })
	if n.hold != nil {
		<-n.hold
	}
	return err
}

func (n *fakeNode) CreateRoom(_ context.Context, name string, order chat.Order) (chat.Room, error) {
	r := chat.Room{ID: "id-" + name, Name: name, Order: order, State: chat.Joined, Members: 1, Online: 1}
	return r, n.do("create "+name+" "+string(order), func() { n.view.Rooms = append(n.view.Rooms, r) })
}

func (n *fakeNode) JoinRoom(_ context.Context, invite string) (chat.Room, error) {
	r := chat.Room{
		ID: "id-" + invite, Name: invite, Order: chat.Lamport, State: chat.Joining,
		Progress: chat.Progress{Have: 1200, Want: 10000},
	}
	err := n.do("join "+invite, func() { n.view.Rooms = append(n.view.Rooms, r) })
	if n.hold != nil {
		<-n.hold
	}
	return r, err
}

func (n *fakeNode) Invite(_ context.Context, o chat.InviteOptions) (string, error) {
	return cmp.Or(n.link, "tertulia:"+strings.Repeat("abcdefgh", 24)), n.do(fmt.Sprintf("invite %s %v %d", o.Room, o.Expires, o.Uses), func() {})
}

func (n *fakeNode) Invites(context.Context, string) ([]chat.Invite, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	return slices.Clone(n.invites), nil
}

func (n *fakeNode) RevokeInvite(_ context.Context, room, id string) error {
	return n.do("revoke "+room+" "+id, func() {
		n.invites = slices.DeleteFunc(n.invites, func(i chat.Invite) bool { return i.ID == id })
	})
}

func (n *fakeNode) Members(context.Context, string) ([]chat.Member, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.members != nil {
		return slices.Clone(n.members), nil
	}
	return threeMembers(), nil
}

// threeMembers has this computer as the one that started the room.
func threeMembers() []chat.Member {
	return []chat.Member{
		{Name: "n1", Title: "n1", PeerID: "peer-n1", Fingerprint: "ABCD EFGH IJKL MNOP QRST UVWX YZ23 4567", Self: true, Creator: true, Admin: 1},
		{Name: "n2", Title: "n2", PeerID: "peer-n2", Fingerprint: "BBCD EFGH IJKL MNOP QRST UVWX YZ23 4567", State: chat.PeerConnected},
		{Name: "n3", Title: "n3", PeerID: "peer-n3", Fingerprint: "CBCD EFGH IJKL MNOP QRST UVWX YZ23 4567", State: chat.PeerSuspected},
	}
}

// Compare has the same code for everybody.
func (n *fakeNode) Compare(_ context.Context, _, _, person string) (chat.Comparison, error) {
	return chat.Comparison{Person: chat.Person{ID: person}, Code: "18460 89308 67520 45925 58446 77006"}, nil
}

func (n *fakeNode) SetVerified(_ context.Context, room, person string, verified bool) error {
	return n.do(fmt.Sprintf("verify %s %s %t", room, person, verified), func() {
		for i := range n.members {
			n.members[i].People = slices.Clone(n.members[i].People)
			for j := range n.members[i].People {
				if p := &n.members[i].People[j]; p.ID == person {
					p.Verified = verified
				}
			}
		}
		for _, all := range n.messages {
			for i := range all {
				if all[i].SenderID == person {
					all[i].Verified = verified
				}
			}
		}
	})
}

func (n *fakeNode) RemoveMember(_ context.Context, room, member string) error {
	return n.do("remove "+room+" "+member, func() {
		n.members = slices.DeleteFunc(n.members, func(m chat.Member) bool { return m.PeerID == member })
	})
}

func (n *fakeNode) PromoteMember(_ context.Context, room, member string) error {
	return n.do("promote "+room+" "+member, func() { n.member(member).Admin = 2 })
}

func (n *fakeNode) DemoteMember(_ context.Context, room, member string) error {
	return n.do("demote "+room+" "+member, func() { n.member(member).Admin = 0 })
}

func (n *fakeNode) AcceptNewcomer(_ context.Context, room, newcomer string) error {
	return n.do("accept "+room+" "+newcomer, func() { n.answered(room, newcomer) })
}

func (n *fakeNode) RefuseNewcomer(_ context.Context, room, newcomer string) error {
	return n.do("refuse "+room+" "+newcomer, func() { n.answered(room, newcomer) })
}

func (n *fakeNode) answered(room, newcomer string) {
	n.changeRoom(room, func(r *chat.Room) {
		r.Newcomers = slices.DeleteFunc(slices.Clone(r.Newcomers), func(x chat.Newcomer) bool { return x.PeerID == newcomer })
	})
}

func (n *fakeNode) SetRule(_ context.Context, room string, rule chat.Rule, on bool) error {
	return n.do(fmt.Sprintf("rule %s %s %t", room, rule, on), func() {
		n.changeRoom(room, func(r *chat.Room) {
			r.Rules = nil
			if on {
				r.Rules = []chat.Rule{rule}
			}
		})
	})
}

func (n *fakeNode) member(peer string) *chat.Member {
	return &n.members[slices.IndexFunc(n.members, func(m chat.Member) bool { return m.PeerID == peer })]
}

func (n *fakeNode) LeaveRoom(_ context.Context, room string) error {
	if n.hold != nil { // the device is no member any more, and the room is still there
		_ = n.do("leaving", func() { n.changeRoom(room, func(r *chat.Room) { r.Waiting.Reason = chat.WaitRemoved }) })
		<-n.hold
	}
	return n.do("leave "+room, func() {
		n.view.Rooms = slices.DeleteFunc(n.view.Rooms, func(r chat.Room) bool { return r.ID == room })
	})
}

func (n *fakeNode) MarkRead(_ context.Context, room, position string) error {
	return n.do("read "+room+" "+position, func() {})
}

func (n *fakeNode) Search(_ context.Context, q chat.SearchQuery) ([]chat.Message, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	var hits []chat.Message
	for room, all := range n.messages {
		for _, m := range slices.Backward(all) {
			if (q.Room == "" || q.Room == room) && (q.From == "" || q.From == m.SenderID) && (q.Before == 0 || m.Arrival < q.Before) && search.Matches(&q, &m) {
				m.RoomID = room
				hits = append(hits, m)
			}
		}
	}
	return hits[:min(len(hits), q.Limit)], nil
}

var start = time.Date(2026, 11, 20, 9, 0, 0, 0, time.Local)

// message is the i-th of a room; texts differ in length.
func message(i int, sender string) chat.Message {
	return chat.Message{
		ID: fmt.Sprintf("m/%d", i), Position: fmt.Sprintf("01%012d", i*10), Arrival: uint64(i) + 1, Kind: chat.KindText, State: chat.Tentative,
		Sender: sender, SenderID: "id-" + sender, Text: strings.Repeat("some words ", 1+i*7%23), Time: start.Add(time.Duration(i) * 3 * time.Minute),
	}
}

func messages(n int) []chat.Message {
	out := make([]chat.Message, n)
	for i := range out {
		out[i] = message(i, []string{"Alice", "Bob", "Carol"}[i/2%3])
		out[i].Mine = i/2%3 == 0
	}
	return out
}

// stage is a window whose posts run on the test's goroutine.
type stage struct {
	t     *testing.T
	win   *Window
	posts chan func()
}

func newStage(t *testing.T, n Node) *stage {
	t.Helper()
	s := newStageWith(t, n, Config{Settings: stageSettings()})
	s.win.win.Resize(fyne.NewSize(1100, 760))
	return s
}

// stageLanguage is the language of windows in tests; inPortuguese changes it.
var stageLanguage = LanguageEnglish

func stageSettings() Settings {
	s := DefaultSettings()
	s.Language = stageLanguage
	return s
}

func newStageWith(t *testing.T, n Node, config Config) *stage {
	t.Helper()
	app := test.NewTempApp(t)
	if n != nil {
		config.Node = n
	}
	w, err := New(app, config)
	if err != nil {
		t.Fatal(err)
	}
	s := &stage{t: t, win: w, posts: make(chan func(), 1024)}
	w.loop.post = func(f func()) { s.posts <- f }
	w.loop.nearbyEvery = 50 * time.Millisecond
	w.Show()
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan error, 1)
	go func() { done <- w.Run(ctx) }()
	t.Cleanup(func() {
		cancel()
		if err := <-done; err != nil {
			t.Errorf("Run = %v, want nil", err)
		}
	})
	return s
}

// until runs what the loop posts until ok.
func (s *stage) until(what string, ok func() bool) {
	s.t.Helper()
	deadline := time.After(20 * time.Second)
	for !ok() {
		select {
		case f := <-s.posts:
			f()
		case <-time.After(10 * time.Millisecond): // what is asked of the node may show nothing
		case <-deadline:
			s.t.Fatalf("never came: %s", what)
		}
	}
}

func indexOfMessage(messages []chat.Message, id string) int {
	return slices.IndexFunc(messages, func(m chat.Message) bool { return m.ID == id })
}

// stateNow returns what the window would keep now.
func (s *stage) stateNow() State {
	w := s.win
	w.places[w.shown.room] = w.list.position()
	return w.stateNow(&w.shown, w.win.Canvas().Size(), w.draft())
}

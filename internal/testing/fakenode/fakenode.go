// Package fakenode provides the in-memory node for tests, and sample rooms, members and messages to fill it
// with. It has no network, storage or ordering protocol.
//
// Tests of sessions and windows use it directly. Tests of the API and its clients use it through the released
// package [tertulia/api/apitest], which exposes the wording of the recorded calls, so keep that wording stable.
package fakenode

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"image"
	"image/jpeg"
	"io"
	"reflect"
	"slices"
	"strings"
	"sync"

	"tertulia/chat"
	"tertulia/chat/search"
)

// Node is a fake node that keeps its rooms in memory and records the calls it receives.
type Node struct {
	Mu        sync.Mutex                // guards the other fields
	State     chat.View                 // returned by View
	Messages  map[string][]chat.Message // by room id, in order
	Unlinked  bool                      // the person has removed this device
	Calls     []string                  // log of the mutating calls, and of Info and Status
	edits     []chat.Draft              // the edits, deletions and reactions that were sent
	Reads     []string                  // log of the calls to View, Room and Page
	Changed   chan chat.Changes         // returned by Changes
	signaled  signaledState
	Health    chat.Status   // returned by Status
	Details   chat.Info     // returned by Info, together with the requested message
	Offered   []chat.Nearby // returned by Nearby
	People    []chat.Member // members of every room; nil means ThreeMembers
	Link      string        // returned by Invite, if not empty
	Issued    []chat.Invite // returned by Invites for every room
	Addresses []chat.PhoneAddress
	Boxes     []chat.Mailbox // the user's own mailboxes
	// Outdated names a member that runs an old version. If it is set, letting a mailbox settle the order
	// requires Force.
	Outdated string
	Fail     error // if set, every mutating call returns this error
	// If Hold is not nil, SetUsername, JoinRoom and LeaveRoom block until it is closed.
	Hold chan struct{}
	// If RecordOnly is set, mutating calls are recorded but have no effect.
	RecordOnly bool
}

// New returns a node with no username and no rooms.
func New() *Node {
	return &Node{
		State:    chat.View{NodeID: "n1", Online: 2, Healthy: true},
		Messages: map[string][]chat.Message{},
		People:   ThreeMembers(),
		Changed:  make(chan chat.Changes, 1),
	}
}

// Do records a call, runs change with Mu held and notifies the Changed channel. If Fail or RecordOnly is set,
// Do only records the call and returns Fail.
func (n *Node) Do(call string, change func()) error {
	n.Mu.Lock()
	n.Calls = append(n.Calls, call)
	err := n.Fail
	apply := err == nil && !n.RecordOnly
	if apply {
		change()
	}
	n.Mu.Unlock()
	if apply {
		n.Signal()
	}
	return err
}

// signaledState is a snapshot of the node at the last call of Signal.
type signaledState struct {
	view     chat.View
	members  []chat.Member
	phones   []chat.PhoneAddress
	messages map[string][]chat.Message
}

// Signal reports on the Changed channel what has changed since the previous call.
func (n *Node) Signal() {
	n.Mu.Lock()
	defer n.Mu.Unlock()
	before := n.signaled
	n.signaled = signaledState{
		view:     n.State,
		members:  slices.Clone(n.People),
		phones:   slices.Clone(n.Addresses),
		messages: map[string][]chat.Message{},
	}
	n.signaled.view.Rooms = slices.Clone(n.State.Rooms)
	c := chat.Changes{Rooms: map[string]string{}}
	for _, r := range slices.Concat(before.view.Rooms, n.State.Rooms) {
		messages := slices.Clone(n.Messages[r.ID])
		n.signaled.messages[r.ID] = messages
		from := changedFrom(before.messages[r.ID], messages)
		if from != "" || roomDiffers(before.view.Rooms, n.State.Rooms, r.ID) {
			c.Rooms[r.ID] = from
		}
	}
	c.Node = n.nodeChangedSince(before)
	c.Tell(n.Changed)
}

// Report sends changes on the Changed channel. The caller must not hold Mu, which keeps two senders from blocking each other.
func (n *Node) Report(changes chat.Changes) {
	n.Mu.Lock()
	defer n.Mu.Unlock()
	changes.Tell(n.Changed)
}

// roomDiffers reports whether the room with the given id was added, removed or changed between two lists.
func roomDiffers(before, after []chat.Room, id string) bool {
	i := indexOfRoom(before, id)
	j := indexOfRoom(after, id)
	if i < 0 || j < 0 {
		return true
	}
	return !before[i].Equal(&after[j])
}

// nodeChangedSince reports whether the list of rooms, or anything outside the rooms, differs from the snapshot. The
// caller must hold n.Mu.
func (n *Node) nodeChangedSince(before signaledState) bool {
	sameID := func(a, b chat.Room) bool { return a.ID == b.ID }
	if !slices.EqualFunc(before.view.Rooms, n.State.Rooms, sameID) {
		return true
	}
	// Compare the rest without the rooms and their messages.
	before.view.Rooms = nil
	before.messages = nil
	now := signaledState{view: n.State, members: n.People, phones: n.Addresses}
	now.view.Rooms = nil
	return !reflect.DeepEqual(before, now)
}

func indexOfRoom(rooms []chat.Room, id string) int {
	return slices.IndexFunc(rooms, func(r chat.Room) bool { return r.ID == id })
}

// changedFrom returns the first position at which two lists of messages differ, or "" if they are equal.
func changedFrom(a, b []chat.Message) string {
	i := 0
	for i < min(len(a), len(b)) && reflect.DeepEqual(a[i], b[i]) {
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

// View implements chat.Interactive.
func (n *Node) View(context.Context) (chat.View, error) {
	n.Mu.Lock()
	defer n.Mu.Unlock()
	n.Reads = append(n.Reads, "view")
	v := n.State
	v.Rooms = slices.Clone(v.Rooms)
	for i := range v.Rooms {
		v.Rooms[i] = n.withLast(v.Rooms[i])
	}
	return v, nil
}

// withLast returns r with Last set to its newest message, if it has any. The caller must hold n.Mu.
func (n *Node) withLast(r chat.Room) chat.Room {
	if ms := n.Messages[r.ID]; len(ms) > 0 {
		last := ms[len(ms)-1]
		r.Last = &last
	}
	return r
}

// Room implements chat.Interactive.
func (n *Node) Room(_ context.Context, id string) (chat.Room, error) {
	n.Mu.Lock()
	defer n.Mu.Unlock()
	n.Reads = append(n.Reads, "room "+id)
	i := indexOfRoom(n.State.Rooms, id)
	if i < 0 {
		return chat.Room{}, chat.Errorf(chat.CodeNotFound, "There is no room %s.", id)
	}
	return n.withLast(n.State.Rooms[i]), nil
}

// Info implements chat.Interactive.
func (n *Node) Info(_ context.Context, room, id string) (chat.Info, error) {
	n.Mu.Lock()
	defer n.Mu.Unlock()
	n.Calls = append(n.Calls, "info "+id)
	i := IndexOf(n.Messages[room], id)
	if i < 0 {
		return chat.Info{}, chat.Errorf(chat.CodeNotFound, "There is no message %s.", id)
	}
	info := n.Details
	info.Message = n.Messages[room][i]
	return info, nil
}

// Status implements chat.Interactive.
func (n *Node) Status(context.Context) (chat.Status, error) {
	n.Mu.Lock()
	defer n.Mu.Unlock()
	n.Calls = append(n.Calls, "status")
	s := n.Health
	s.Rooms = slices.Clone(s.Rooms)
	return s, nil
}

// Devices implements chat.Interactive.
func (n *Node) Devices(context.Context) ([]chat.Device, error) {
	n.Mu.Lock()
	defer n.Mu.Unlock()
	if n.Unlinked {
		return nil, chat.Errorf(chat.CodeForbidden, "This device has been removed from your linked devices.")
	}
	return []chat.Device{{Name: "desk", Self: true}, {Name: "laptop", PeerID: "p2"}}, nil
}

// LinkCode implements chat.Interactive.
func (n *Node) LinkCode(context.Context, string) (string, error) { return DeviceCode, nil }

// LinkDevice implements chat.Interactive.
func (n *Node) LinkDevice(_ context.Context, code string) error {
	return n.Do("link by "+code, func() { n.State.Username = "Ana" })
}

// RemoveDevice implements chat.Interactive.
func (n *Node) RemoveDevice(_ context.Context, device string) error {
	return n.Do("remove device "+device, func() {})
}

// OpenDirect implements chat.Interactive.
func (n *Node) OpenDirect(_ context.Context, _, _, person string) (chat.Room, error) {
	r := chat.Room{
		ID:    "with-" + person,
		Name:  person,
		Kind:  chat.Direct,
		State: chat.Joined,
		With:  chat.Person{ID: person},
	}
	return r, n.Do("direct "+person, func() {
		n.State.Rooms = slices.Concat([]chat.Room{r}, n.State.Rooms) // the newest room comes first
	})
}

// AnswerRequest implements chat.Interactive.
func (n *Node) AnswerRequest(_ context.Context, room string, accept bool) error {
	return n.Do(fmt.Sprintf("%s is accepted: %t", room, accept), func() {
		n.ChangeRoom(room, func(r *chat.Room) { r.Waiting = chat.Waiting{} })
	})
}

// SetBlocked implements chat.Interactive.
func (n *Node) SetBlocked(_ context.Context, room, person string, blocked bool) error {
	return n.Do(fmt.Sprintf("%s of %s is blocked: %t", person, room, blocked), func() {})
}

// SwitchOrder implements chat.Interactive.
func (n *Node) SwitchOrder(_ context.Context, room string, order chat.Order) error {
	return n.Do("switch "+room+" to "+string(order), func() {
		n.ChangeRoom(room, func(r *chat.Room) { r.Order = order })
	})
}

// RecoverRoom implements chat.Interactive.
func (n *Node) RecoverRoom(_ context.Context, room string) error {
	return n.Do("recover "+room, func() { n.ChangeRoom(room, func(r *chat.Room) { r.Waiting = chat.Waiting{} }) })
}

// RenameRoom implements chat.Interactive.
func (n *Node) RenameRoom(_ context.Context, room, name string) error {
	return n.Do("rename "+room+" to "+name, func() { n.ChangeRoom(room, func(r *chat.Room) { r.Name = name }) })
}

// SetRoomSettings implements chat.Interactive.
func (n *Node) SetRoomSettings(_ context.Context, room string, s chat.RoomSettings) error {
	return n.Do(fmt.Sprintf("settings %s %+v", room, s), func() {
		n.ChangeRoom(room, func(r *chat.Room) { r.Settings, r.VisibleHere = s, s.Nearby })
	})
}

// Export implements chat.Interactive.
func (n *Node) Export(_ context.Context, room string, tentative bool, each func([]byte) error) error {
	err := n.Do("export "+room, func() {})
	err = errors.Join(err, each([]byte(`{"index":1}`)))
	if tentative {
		err = errors.Join(err, each([]byte(`{"tentative":true}`)))
	}
	return err
}

// Import implements chat.Interactive.
func (n *Node) Import(_ context.Context, name string, file io.Reader) (chat.Room, uint64, error) {
	text, err := io.ReadAll(file)
	if err != nil || !strings.HasPrefix(string(text), "{") {
		return chat.Room{}, 0, chat.Errorf(chat.CodeInvalid, "Line 1 is no message.")
	}
	r := chat.Room{ID: "archive", Name: name, State: chat.Archived, Total: 2}
	return r, 2, n.Do("import "+string(text), func() { n.State.Rooms = append(n.State.Rooms, r) })
}

// Typing implements chat.Interactive.
func (n *Node) Typing(_ context.Context, room string) error {
	return n.Do("typing "+room, func() {})
}

// Nearby implements chat.Interactive.
func (n *Node) Nearby(context.Context) ([]chat.Nearby, error) {
	n.Mu.Lock()
	defer n.Mu.Unlock()
	return slices.Clone(n.Offered), nil
}

// ChangeRoom applies change to the room in n.State with the given id.
func (n *Node) ChangeRoom(room string, change func(*chat.Room)) {
	for i := range n.State.Rooms {
		if n.State.Rooms[i].ID == room {
			change(&n.State.Rooms[i])
		}
	}
}

// Changes implements chat.Interactive.
func (n *Node) Changes(context.Context) <-chan chat.Changes { return n.Changed }

// Page implements chat.Interactive.
func (n *Node) Page(_ context.Context, q chat.PageQuery) (chat.Page, error) {
	n.Mu.Lock()
	defer n.Mu.Unlock()
	n.Reads = append(n.Reads, "page "+q.Room)
	if q.Around != "" && IndexOf(n.Messages[q.Room], q.Around) < 0 {
		return chat.Page{}, chat.Errorf(chat.CodeNotFound, "There is no message %s.", q.Around)
	}
	return pageOf(n.Messages[q.Room], q), nil
}

// pageOf returns the page that q selects from a room's sorted messages.
func pageOf(all []chat.Message, q chat.PageQuery) chat.Page {
	find := func(position string) (int, bool) {
		return slices.BinarySearchFunc(all, position, func(m chat.Message, p string) int {
			return cmp.Compare(m.Position, p)
		})
	}
	// The page is all[low:high]. By default it holds the newest messages.
	high := len(all)
	low := max(high-q.Limit, 0)
	switch {
	case q.Around != "":
		// Centre the page on the message, and shift it if it would extend beyond either end.
		i := IndexOf(all, q.Around)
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
		high, _ = find(q.Before)
		low = max(high-q.Limit, 0)
	case q.After != "":
		i, found := find(q.After)
		low = i
		if found {
			low++
		}
		high = min(low+q.Limit, len(all))
	}
	return chat.Page{
		Messages: slices.Clone(all[low:high]),
		Older:    low > 0,
		Newer:    high < len(all),
		Total:    uint64(len(all)),
	}
}

// Send implements chat.Interactive.
func (n *Node) Send(_ context.Context, d chat.Draft) (chat.Sent, error) {
	err := n.Do("send "+d.Text, func() {
		if d.Kind.Changes() {
			n.changeMessage(d)
		} else {
			n.appendMessage(d)
		}
	})
	return chat.Sent{}, err
}

// changeMessage applies a draft such as an edit or a reaction to the message d.ReplyTo. The caller must hold n.Mu.
func (n *Node) changeMessage(d chat.Draft) {
	n.edits = append(n.edits, d)
	all := slices.Clone(n.Messages[d.Room])
	target := &all[IndexOf(all, d.ReplyTo)]
	target.Take(&chat.Message{
		Kind:     d.Kind,
		Text:     d.Text,
		Sender:   d.Username,
		SenderID: target.SenderID,
		Mine:     true,
	})
	n.Messages[d.Room] = all
	changes := chat.Changes{Rooms: map[string]string{d.Room: chat.BeforeAll}}
	changes.Tell(n.Changed)
}

// appendMessage adds the message for a draft to the end of its room. The caller must hold n.Mu.
func (n *Node) appendMessage(d chat.Draft) {
	all := n.Messages[d.Room]
	m := Message(len(all), d.Username)
	m.ID = fmt.Sprintf("sent/%d", len(all))
	m.ClientID = d.ClientID
	m.Text = d.Text
	m.Mine = true
	m.ReplyTo = d.ReplyTo
	m.Album = d.Album
	m.LinkPreview = d.LinkPreview
	m.Timer = n.timerOf(d.Room)
	if name, data, hasFile := strings.Cut(d.File, ":"); hasFile { // the form that AddFile returns
		m.File = &chat.File{Name: name, Size: int64(len(data)), State: chat.FileHere}
	}
	if d.Forward.ID != "" {
		source := n.Messages[d.Forward.Room]
		original := source[IndexOf(source, d.Forward.ID)]
		m.Text = original.Text
		m.Forwarded = original.Sender
	}
	n.Messages[d.Room] = append(all, m)
}

// Pins implements chat.Interactive.
func (n *Node) Pins(_ context.Context, room string) ([]chat.Message, error) {
	n.Mu.Lock()
	defer n.Mu.Unlock()
	return slices.DeleteFunc(slices.Clone(n.Messages[room]), func(m chat.Message) bool { return !m.Pinned }), nil
}

// Hide implements chat.Interactive.
func (n *Node) Hide(_ context.Context, room string, ids []string) error {
	return n.Do(fmt.Sprintf("hide %s %s", room, ids), func() {
		n.Messages[room] = slices.DeleteFunc(slices.Clone(n.Messages[room]), func(m chat.Message) bool {
			return slices.Contains(ids, m.ID)
		})
	})
}

// SentChanges returns the drafts that were sent to change messages.
func (n *Node) SentChanges() []chat.Draft {
	n.Mu.Lock()
	defer n.Mu.Unlock()
	return slices.Clone(n.edits)
}

// AddFile implements chat.Interactive. It stores nothing: the returned reference has the form NAME:CONTENT.
func (n *Node) AddFile(_ context.Context, name string, file io.Reader, _ chat.FileOptions) (string, error) {
	data, readErr := io.ReadAll(file)
	callErr := n.Do("add file "+name, func() {})
	return name + ":" + string(data), errors.Join(readErr, callErr)
}

// FetchFile implements chat.Interactive.
func (n *Node) FetchFile(_ context.Context, room, id string) error {
	return n.Do("fetch file "+room+" "+id, func() {})
}

// CancelFile implements chat.Interactive.
func (n *Node) CancelFile(_ context.Context, room, id string) error {
	return n.Do("cancel file "+room+" "+id, func() {})
}

// ReadFile implements chat.Interactive.
func (n *Node) ReadFile(_ context.Context, _, id string, w io.Writer) error {
	_, err := io.WriteString(w, "file of "+id)
	return err
}

// SetUsername implements chat.Interactive.
func (n *Node) SetUsername(_ context.Context, name string) error {
	err := n.Do("username "+name, func() { n.State.Username = name })
	if n.Hold != nil {
		<-n.Hold
	}
	return err
}

// CreateRoom implements chat.Interactive.
func (n *Node) CreateRoom(_ context.Context, name string, order chat.Order) (chat.Room, error) {
	r := chat.Room{ID: "id-" + name, Name: name, Order: order, State: chat.Joined, Members: 1, Online: 1}
	return r, n.Do("create "+name+" "+string(order), func() { n.State.Rooms = append(n.State.Rooms, r) })
}

// JoinRoom implements chat.Interactive.
func (n *Node) JoinRoom(_ context.Context, invite string) (chat.Room, error) {
	r := chat.Room{
		ID:       "id-" + invite,
		Name:     invite,
		Order:    chat.Lamport,
		State:    chat.Joining,
		Progress: chat.Progress{Have: 1200, Want: 10000},
	}
	err := n.Do("join "+invite, func() { n.State.Rooms = append(n.State.Rooms, r) })
	if n.Hold != nil {
		<-n.Hold
	}
	return r, err
}

// Invite implements chat.Interactive.
func (n *Node) Invite(_ context.Context, o chat.InviteOptions) (string, error) {
	link := cmp.Or(n.Link, "tertulia:"+strings.Repeat("abcdefgh", 24))
	call := fmt.Sprintf("invite %s %v %d", o.Room, o.Expires, o.Uses)
	return link, n.Do(call, func() {})
}

// Invites implements chat.Interactive.
func (n *Node) Invites(context.Context, string) ([]chat.Invite, error) {
	n.Mu.Lock()
	defer n.Mu.Unlock()
	return slices.Clone(n.Issued), nil
}

// RevokeInvite implements chat.Interactive.
func (n *Node) RevokeInvite(_ context.Context, room, id string) error {
	return n.Do("revoke "+id+" of "+room, func() {
		n.Issued = slices.DeleteFunc(n.Issued, func(i chat.Invite) bool { return i.ID == id })
	})
}

// Members implements chat.Interactive.
func (n *Node) Members(context.Context, string) ([]chat.Member, error) {
	n.Mu.Lock()
	defer n.Mu.Unlock()
	if n.People != nil {
		return slices.Clone(n.People), nil
	}
	return ThreeMembers(), nil
}

// Compare implements chat.Interactive. It returns the same verification code for every person.
func (n *Node) Compare(_ context.Context, _, _, person string) (chat.Comparison, error) {
	return chat.Comparison{Person: chat.Person{ID: person}, Code: "18460 89308 67520 45925 58446 77006"}, nil
}

// SetVerified implements chat.Interactive.
func (n *Node) SetVerified(_ context.Context, room, person string, verified bool) error {
	return n.Do(fmt.Sprintf("%s of %s is verified: %t", person, room, verified), func() {
		for i := range n.People {
			member := &n.People[i]
			member.People = slices.Clone(member.People)
			for j := range member.People {
				if member.People[j].ID == person {
					member.People[j].Verified = verified
				}
			}
		}
		for _, all := range n.Messages {
			for i := range all {
				if all[i].SenderID == person {
					all[i].Verified = verified
				}
			}
		}
	})
}

// RemoveMember implements chat.Interactive.
func (n *Node) RemoveMember(_ context.Context, room, member string) error {
	return n.Do("remove "+member+" from "+room, func() {
		n.People = slices.DeleteFunc(n.People, func(m chat.Member) bool { return m.PeerID == member })
	})
}

// PromoteMember implements chat.Interactive.
func (n *Node) PromoteMember(_ context.Context, room, member string) error {
	return n.Do("promote "+member+" in "+room, func() { n.member(member).Admin = 2 })
}

// DemoteMember implements chat.Interactive.
func (n *Node) DemoteMember(_ context.Context, room, member string) error {
	return n.Do("demote "+member+" in "+room, func() { n.member(member).Admin = 0 })
}

// AcceptNewcomer implements chat.Interactive.
func (n *Node) AcceptNewcomer(_ context.Context, room, newcomer string) error {
	return n.Do("accept "+newcomer+" in "+room, func() { n.removeNewcomer(room, newcomer) })
}

// RefuseNewcomer implements chat.Interactive.
func (n *Node) RefuseNewcomer(_ context.Context, room, newcomer string) error {
	return n.Do("refuse "+newcomer+" in "+room, func() { n.removeNewcomer(room, newcomer) })
}

// removeNewcomer takes a peer off the room's list of newcomers who wait for approval. The caller must hold n.Mu.
func (n *Node) removeNewcomer(room, newcomer string) {
	n.ChangeRoom(room, func(r *chat.Room) {
		r.Newcomers = slices.DeleteFunc(slices.Clone(r.Newcomers), func(x chat.Newcomer) bool {
			return x.PeerID == newcomer
		})
	})
}

// SetRule implements chat.Interactive.
func (n *Node) SetRule(_ context.Context, room string, rule chat.Rule, on bool) error {
	return n.Do(fmt.Sprintf("rule %s of %s: %t", rule, room, on), func() {
		n.ChangeRoom(room, func(r *chat.Room) {
			r.Rules = nil
			if on {
				r.Rules = []chat.Rule{rule}
			}
		})
	})
}

// member returns the element of n.People with the given peer id, and panics if there is none.
func (n *Node) member(peer string) *chat.Member {
	i := slices.IndexFunc(n.People, func(m chat.Member) bool { return m.PeerID == peer })
	return &n.People[i]
}

// LeaveRoom implements chat.Interactive.
func (n *Node) LeaveRoom(_ context.Context, room string) error {
	// Simulate the moment when the device has lost its membership but the room is still listed.
	if n.Hold != nil {
		_ = n.Do("leaving", func() { n.ChangeRoom(room, func(r *chat.Room) { r.Waiting.Reason = chat.WaitRemoved }) })
		<-n.Hold
	}
	return n.Do("leave room "+room, func() {
		n.State.Rooms = slices.DeleteFunc(n.State.Rooms, func(r chat.Room) bool { return r.ID == room })
	})
}

// MarkRead implements chat.Interactive.
func (n *Node) MarkRead(_ context.Context, room, position string) error {
	return n.Do("read "+room+" "+position, func() {})
}

// Search implements chat.Interactive.
func (n *Node) Search(_ context.Context, q chat.SearchQuery) ([]chat.Message, error) {
	n.Mu.Lock()
	defer n.Mu.Unlock()
	var hits []chat.Message
	for room, all := range n.Messages {
		for _, m := range slices.Backward(all) {
			if passesFilters(&q, room, &m) && search.Matches(&q, &m) {
				m.RoomID = room
				hits = append(hits, m)
			}
		}
	}
	return hits[:min(len(hits), q.Limit)], nil
}

// passesFilters reports whether m, a message in room, meets the conditions of q that search.Matches leaves to the node.
func passesFilters(q *chat.SearchQuery, room string, m *chat.Message) bool {
	switch {
	case q.Room != "" && q.Room != room:
		return false
	case q.From != "" && q.From != m.SenderID:
		return false
	case q.Before != 0 && m.Arrival >= q.Before:
		return false
	case q.ReplyTo != "" && q.ReplyTo != m.ReplyTo:
		return false
	}
	return true
}

// IndexOf returns the index of the message with the given id, or -1.
func IndexOf(messages []chat.Message, id string) int {
	return slices.IndexFunc(messages, func(m chat.Message) bool { return m.ID == id })
}

// Arrive adds a message to a room.
func (n *Node) Arrive(room, sender, text, replyTo string) {
	i := len(n.Messages[room])
	m := Message(i, sender)
	m.Text = text
	m.ReplyTo = replyTo
	m.Mine = sender == "Ana"
	n.Messages[room] = append(n.Messages[room], m)
	n.ChangeRoom(room, func(r *chat.Room) {
		if !m.Mine {
			r.Unread++
		}
	})
}

// SetFile replaces the attachment of message i in the first room.
func (n *Node) SetFile(i int, f *chat.File) {
	_ = n.Do("file", func() {
		room := n.State.Rooms[0].ID
		n.Messages[room] = slices.Clone(n.Messages[room])
		n.Messages[room][i].File = f
	})
}

// SetPortrait implements chat.Interactive.
func (n *Node) SetPortrait(_ context.Context, username string, jpeg []byte) error {
	return n.Do(fmt.Sprintf("portrait of %s: %s", username, jpeg), func() {
		n.State.Portraits = nil
		if jpeg != nil {
			n.State.Portraits = []chat.Portrait{{Person: "id-" + username, Version: 1}}
		}
	})
}

// Portrait implements chat.Interactive.
func (n *Node) Portrait(context.Context, string) ([]byte, error) {
	var file bytes.Buffer
	err := jpeg.Encode(&file, image.NewGray(image.Rect(0, 0, 9, 9)), nil)
	return file.Bytes(), err
}

// Space implements chat.Interactive.
func (n *Node) Space(_ context.Context) (chat.Space, error) {
	rooms := []chat.RoomSpace{
		{ID: "a", Name: "Book circle", Files: 5 << 20},
		{ID: "z", Name: "Choir", Left: true},
	}
	return chat.Space{Rooms: rooms}, nil
}

// ClearFiles implements chat.Interactive.
func (n *Node) ClearFiles(_ context.Context, what chat.Clearing) (chat.Cleared, error) {
	var c chat.Cleared
	if !what.Force {
		c.Files = 1
		c.Kept = 2
	}
	return c, n.Do(fmt.Sprint("clear ", what), func() {})
}

// SetFileLimits implements chat.Interactive.
func (n *Node) SetFileLimits(_ context.Context, l chat.FileLimits) (chat.Cleared, error) {
	return chat.Cleared{}, n.Do(fmt.Sprint("limits ", l), func() {})
}

// DeleteRoom implements chat.Interactive.
func (n *Node) DeleteRoom(_ context.Context, room string, force bool) error {
	if !force {
		return chat.Errorf(chat.CodeConflict, "Nobody was online.")
	}
	return n.Do("delete room "+room, func() {})
}

// CallsWithPrefix returns the recorded calls that begin with prefix.
func (n *Node) CallsWithPrefix(prefix string) []string {
	n.Mu.Lock()
	defer n.Mu.Unlock()
	var out []string
	for _, c := range n.Calls {
		if strings.HasPrefix(c, prefix) {
			out = append(out, c)
		}
	}
	return out
}

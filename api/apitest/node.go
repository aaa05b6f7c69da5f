// Package apitest provides a fake in-memory node for testing the API service and its clients. The test
// controls when messages become final.
//
// The node is a layer over the module's internal fake node, which stores the messages, pages and
// searches them, and records calls. This package adds message ordering, canned [Answers], and the methods of
// [chat.Node] that only the API uses.
package apitest

import (
	"fmt"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/internal/testing/fakenode"
)

// Start is the time of the first message; each later one is a second later.
var Start = time.Date(2026, 1, 2, 3, 4, 5, 678e6, time.UTC)

// Node is an api.Node. Set its exported fields before it is served.
type Node struct {
	Name    string // defaults to "n1"
	Peer    string
	Answers Answers
	// OnPage and OnFinals are called before each Page and Finals, so that a test
	// can change the room in the middle of a stream.
	OnPage, OnFinals func()
	// OnSend, if set, can reject a draft by returning an error.
	OnSend func(chat.Draft) error

	once sync.Once
	base *fakenode.Node

	mu      sync.Mutex // guards the fields below, and base.Messages
	rooms   []*room
	read    int
	readers []chat.Reader
	waiters map[chan chat.Changes]bool
}

// Answers holds canned results for the Node methods of the same names.
type Answers struct {
	View          chat.View
	Status        chat.Status
	Members       []chat.Member
	Comparison    chat.Comparison
	Info          chat.Info
	Nearby        []chat.Nearby
	Space         chat.Space
	Cleared       chat.Cleared
	Invites       []chat.Invite
	Grants        []chat.Grant
	Confirmations []chat.Confirmation
	Events        []chat.Event
	Uncleaned     chat.Uncleaned // reported by AddFile
}

// New returns a node with the room `lobby`.
func New() *Node {
	n := &Node{Name: "n1", Peer: "12D3KooWtest", waiters: make(map[chan chat.Changes]bool)}
	n.AddRoom(chat.DefaultRoom, chat.Joined)
	return n
}

// change runs f on the named room and notifies the subscribers of Changes.
func (n *Node) change(name string, f func(*room)) {
	n.mu.Lock()
	defer n.mu.Unlock()
	r, err := n.find(name)
	if err != nil {
		panic(err)
	}
	f(r)
	n.tick()
}

func (n *Node) tick() {
	for w := range n.waiters {
		chat.Changes{All: true}.Tell(w)
	}
}

// AddRoom adds a room, or sets the state of the one with that name.
func (n *Node) AddRoom(name string, state chat.RoomState) {
	n.mu.Lock()
	defer n.mu.Unlock()
	defer n.tick()
	for _, r := range n.rooms {
		if r.Name == name {
			r.State = state
			return
		}
	}
	// The id begins with the room's number, so that prefixes differ.
	id := fmt.Sprintf("%06x%058x", 0xabc000+len(n.rooms), 0)
	n.rooms = append(n.rooms, &room{
		Room: chat.Room{ID: id, Name: name, Order: chat.Lamport, State: state},
		fake: n.fake(),
		sent: make(map[string]chat.Message),
	})
}

// SetWaiting sets the reason why a room is waiting.
func (n *Node) SetWaiting(name string, reason chat.WaitReason) {
	n.change(name, func(r *room) { r.Waiting = chat.Waiting{Reason: reason} })
}

// SetOffers sets the offers to continue a room.
func (n *Node) SetOffers(name string, offers ...chat.Offer) {
	n.change(name, func(r *room) { r.Offers = offers })
}

// SetUnread sets a room's unread count.
func (n *Node) SetUnread(name string, messages int) {
	n.change(name, func(r *room) { r.Unread = messages })
}

// SetReaders sets the read positions reported for every room.
func (n *Node) SetReaders(rs ...chat.Reader) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.readers = rs
	n.tick()
}

// Put stores m in a room, filling in missing fields. m.Position is used only as a sort key among tentative
// messages. A final m gets the next index.
func (n *Node) Put(name string, m chat.Message) (stored chat.Message) {
	n.change(name, func(r *room) { stored = r.put(n.Name, m) })
	return stored
}

// Finalise makes the messages final, in the given order. A duplicate of a final message gets no index.
func (n *Node) Finalise(name string, ids ...string) {
	n.change(name, func(r *room) {
		for _, id := range ids {
			r.finalise(id)
		}
	})
}

// SetMailed marks a message as stored by a mailbox.
func (n *Node) SetMailed(name, id string) {
	n.change(name, func(r *room) { r.message(id).Mailed = true })
}

// SetReceived sets how many members have received a message.
func (n *Node) SetReceived(name, id string, members int) {
	n.change(name, func(r *room) { r.message(id).Received = members })
}

// Skip drops an index from the final list, to simulate a faulty node.
func (n *Node) Skip(name string, index uint64) {
	n.change(name, func(r *room) { r.skipped = append(r.skipped, index) })
}

// Read returns how many messages Page, Since and Finals have returned.
func (n *Node) Read() int {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.read
}

// Calls returns the calls that changed something, oldest first.
func (n *Node) Calls() []string { return n.fake().CallsWithPrefix("") }

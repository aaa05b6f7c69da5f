package reader

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/view/present"
)

// roomNode has one room, whose messages the test inserts and makes final.
type roomNode struct {
	Node
	messages []chat.Message // the final ones first
	finals   int
	seq      map[string]int // last number in each chain
	caches   *RoomCaches
	readers  []chat.Reader
	onPage   func() // runs once, after the next page has been read
}

func newRoomNode() *roomNode {
	n := &roomNode{seq: map[string]int{}}
	n.caches = &RoomCaches{Node: n}
	n.write("ana", 0)
	n.finalize(0)
	return n
}

// write adds a tentative message of a chain with the given Lamport timestamp, and returns its ID.
func (n *roomNode) write(chain string, ts int) string {
	n.seq[chain]++
	m := chat.Message{
		ID:       fmt.Sprint(chain, "/", n.seq[chain]),
		Kind:     chat.KindText,
		SenderID: chain,
		State:    chat.Tentative,
		Position: fmt.Sprintf("%s%016x%s", chat.BeforeTentative, ts, chain),
		Arrival:  uint64(len(n.messages) + 1),
	}
	n.messages = slices.Insert(n.messages, n.search(m.Position), m)
	return m.ID
}

// finalize moves the message at index i to the end of the final list.
func (n *roomNode) finalize(i int) {
	m := n.messages[i]
	n.finals++
	m.State, m.Index, m.Position = chat.Final, uint64(n.finals), present.FinalPosition(uint64(n.finals))
	n.messages = slices.Insert(slices.Delete(n.messages, i, i+1), n.finals-1, m)
}

// search returns the number of messages before a position.
func (n *roomNode) search(position string) int {
	i := slices.IndexFunc(n.messages, func(m chat.Message) bool { return m.Position >= position })
	if i < 0 {
		return len(n.messages)
	}
	return i
}

func (n *roomNode) Changes(context.Context) <-chan chat.Changes { return nil }

func (n *roomNode) Members(context.Context, string) ([]chat.Member, error) { return nil, nil }

func (n *roomNode) Room(_ context.Context, id string) (chat.Room, error) {
	return chat.Room{ID: id, FinalIndex: uint64(n.finals), Readers: n.readers}, nil
}

func (n *roomNode) Page(_ context.Context, q chat.PageQuery) (chat.Page, error) {
	from := len(n.messages) - q.Limit
	switch {
	case q.Around != "":
		from = present.IndexOf(n.messages, q.Around)
	case q.After != "":
		from = n.search(q.After + "\x00")
	case q.Before != "":
		from = n.search(q.Before) - q.Limit
	}
	to := min(from+q.Limit, len(n.messages))
	from = max(from, 0)
	if change := n.onPage; change != nil {
		n.onPage = nil
		defer change()
	}
	return chat.Page{Messages: slices.Clone(n.messages[from:to]), Older: from > 0, Newer: to < len(n.messages)}, nil
}

// phone opens a page that has stored the given mark.
func (n *roomNode) phone(t *testing.T, mark string) *Phone {
	return n.caches.NewPhone(t.Context(), "room", chat.Person{ID: "kim", Name: "Kim"}, time.UTC, ParseMark(mark))
}

// room returns the room as p shows it now.
func (n *roomNode) room(t *testing.T, p *Phone) chat.Room {
	p.cache.broadcast(chat.Changes{}, false)
	r, err := p.Room(t.Context(), "room")
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func markText(p *Phone) string {
	mark, count := p.Mark()
	return mark.Text(count)
}

// Three computers write apart, their messages become final in any order, and the page reads and reloads now and then.
func TestGuestHasReadExactlyTheMessagesThatWereDisplayed(t *testing.T) {
	for seed := range uint64(8) {
		dice, n := rand.New(rand.NewPCG(seed, 0)), newRoomNode()
		p := n.phone(t, "")
		read, clocks := map[string]bool{"ana/1": true}, map[string]int{}
		for step := range 60 {
			chain := []string{"ana", "ben", "cai"}[dice.IntN(3)]
			switch dice.IntN(5) {
			case 0, 1:
				for range []int{1, 2, 3, 70}[dice.IntN(4)] {
					clocks[chain]++
					n.write(chain, clocks[chain])
				}
			case 2:
				for i, most := n.finals, dice.IntN(60); i < len(n.messages) && most > 0; i++ {
					if n.messages[i].SenderID == chain {
						n.finalize(i)
						most--
					}
				}
			case 3:
				last := max(0, len(n.messages)-1-[]int{0, 0, 2, 120}[dice.IntN(4)])
				if err := p.MarkRead(t.Context(), "room", n.messages[last].Position); err != nil {
					t.Fatal(err)
				}
				for _, m := range n.messages[:last+1] {
					read[m.ID] = true
				}
			case 4:
				p = n.phone(t, markText(p))
			}
			unread := slices.DeleteFunc(slices.Clone(n.messages), func(m chat.Message) bool { return read[m.ID] })
			if r := n.room(t, p); r.Unread != len(unread) || r.Unread > 0 && r.FirstUnread != unread[0].ID {
				t.Fatalf("seed %d, step %d: %d are unread from %q, want %d", seed, step, r.Unread, r.FirstUnread, len(unread))
			}
			mark := ParseMark(markText(p))
			for _, m := range n.messages {
				if mark.covers(m.ID, m.Position) != read[m.ID] {
					t.Fatalf("seed %d, step %d: the mark %+v is wrong about %s", seed, step, mark, m.ID)
				}
			}
		}
	}
}

func TestMarkOfAnOlderVersionKeepsItsTentativeMessagesRead(t *testing.T) {
	n := newRoomNode()
	n.write("ben", 1)
	id := n.write("cai", 2)
	n.write("ben", 3)
	p := n.phone(t, Mark{Room: "room", Position: n.messages[2].Position, ID: id}.Text(1))
	if r := n.room(t, p); r.Unread != 1 {
		t.Errorf("%d messages are unread, want 1", r.Unread)
	}
	if r := n.room(t, n.phone(t, ShortMark(markText(p)))); r.Unread != 1 {
		t.Errorf("with the short mark, %d messages are unread, want 1", r.Unread)
	}
}

func TestPageOpensWhileItsLastReadMessageBecomesFinal(t *testing.T) {
	for _, isNewGuest := range []bool{true, false} {
		n := newRoomNode()
		other := n.phone(t, "")
		id := n.write("ben", 1)
		mark, want := "", 0
		if !isNewGuest {
			mark, want = Mark{Room: "room", Position: n.messages[1].Position, ID: id}.Text(1), 1
			n.write("ben", 2)
		}
		other.cache.broadcast(chat.Changes{}, false)
		n.onPage = func() {
			n.finalize(1)
			other.cache.broadcast(chat.Changes{}, false)
		}
		if r := n.room(t, n.phone(t, mark)); r.Unread != want {
			t.Errorf("with the mark %q, %d messages are unread, want %d", mark, r.Unread, want)
		}
	}
}

func TestReadMessagesStayReadBeyondTheLimitOfTentativeOnes(t *testing.T) {
	n := newRoomNode()
	n.write("ben", 1)
	p := n.phone(t, "")
	for ts := range maxTentative + 5 {
		n.write("cai", ts+2)
	}
	n.room(t, p)
	if err := p.MarkRead(t.Context(), "room", n.messages[len(n.messages)-1].Position); err != nil {
		t.Fatal(err)
	}
	for n.finals < len(n.messages) {
		n.finalize(n.finals)
	}
	if r := n.room(t, p); r.Unread != 0 {
		t.Errorf("%d messages are unread", r.Unread)
	}
}

func TestOfflineReadingDoesNotCoverAMessageInsertedAfterwards(t *testing.T) {
	n := newRoomNode()
	p := n.phone(t, "")
	before, seen := n.write("ben", 1), n.write("ben", 3)
	positionOf := func(id string) string { return n.messages[present.IndexOf(n.messages, id)].Position }
	n.room(t, p)
	if got := DisplayedUpTo(t.Context(), p, "room", seen); got != positionOf(seen) {
		t.Errorf("the position is %q, want that of the message that was seen", got)
	}
	n.write("cai", 2)
	n.room(t, p)
	if got := DisplayedUpTo(t.Context(), p, "room", seen); got != positionOf(before) {
		t.Errorf("the position is %q, want the one before the inserted message", got)
	}
}

func TestGuestReadsVisibleMessagesBelowAnUnreadOlderOne(t *testing.T) {
	n := newRoomNode()
	n.write("bob", 9)
	p := n.phone(t, "")
	older := n.write("cid", 5)
	visible := []string{n.write("bob", 10), n.write("cid", 11)}
	n.room(t, p)
	if err := p.MarkSeen(t.Context(), "room", visible); err != nil {
		t.Fatal(err)
	}
	// The mark cannot name the second message of cid without the first.
	for _, page := range []*Phone{p, n.phone(t, markText(p))} {
		if r := n.room(t, page); r.Unread != 2 || r.FirstUnread != older {
			t.Errorf("%d messages from %q are unread, want 2 from %q", r.Unread, r.FirstUnread, older)
		}
	}
}

// ownerNode is a roomNode with a read position.
type ownerNode struct {
	*roomNode
	firstUnread string
}

func (n *ownerNode) Room(_ context.Context, id string) (chat.Room, error) {
	return chat.Room{ID: id, Last: &n.messages[len(n.messages)-1], FirstUnread: n.firstUnread}, nil
}

func (n *ownerNode) MarkRead(context.Context, string, string) error {
	n.firstUnread = ""
	return nil
}

func TestOwnersMarkLeavesAnOlderMessageUnreadThatArrivesLater(t *testing.T) {
	n := &ownerNode{roomNode: newRoomNode()}
	n.write("bob", 9)
	own := NewOwn(n, time.UTC)
	readAll := func() {
		page, _ := own.Page(t.Context(), chat.PageQuery{Room: "room", Limit: 10})
		own.MarkRead(t.Context(), "room", page.Messages[len(page.Messages)-1].Position)
	}
	wantUnread := func(id string) {
		t.Helper()
		shown, _ := own.Room(t.Context(), "room")
		mark, _ := own.Mark()
		if err := own.Confirm(t.Context(), mark); err != nil || shown.FirstUnread != id || n.firstUnread != id {
			t.Errorf("the page has %q unread, the node %q, want %q; error %v", shown.FirstUnread, n.firstUnread, id, err)
		}
	}
	readAll()
	n.firstUnread = n.write("cid", 5)
	wantUnread("cid/1")
	readAll()
	wantUnread("")
}

func TestMessageThatWasReadAtAnotherNodeStaysRead(t *testing.T) {
	old := Mark{UpTo: present.FinalPosition(1), Beyond: chat.MessageSetOf("elsewhere/3")}
	here := []chat.Message{{ID: "here/1", Position: present.FinalPosition(2)}}
	if next := old.after(&chat.Page{Messages: here}, 0); !next.Beyond.Has("elsewhere/3") {
		t.Errorf("the mark is %+v", next)
	}
}

func TestFinalMessagesStayReadAtANodeWhereTheyAreTentative(t *testing.T) {
	ahead, behind := newRoomNode(), newRoomNode()
	unseen := behind.write("cid", 1)
	for i, chain := range []string{"ana", "bob", "ana"} {
		ahead.write(chain, i+2)
		ahead.finalize(i + 1)
		behind.write(chain, i+2)
	}
	p := behind.phone(t, markText(ahead.phone(t, "")))
	if r := behind.room(t, p); r.Unread != 1 || r.FirstUnread != unseen {
		t.Errorf("%d messages are unread from %s on, want only %s", r.Unread, r.FirstUnread, unseen)
	}
}

func TestFailoverMarksOnlyTheMessagesOfItsGapAsRead(t *testing.T) {
	for age, wantUnread := range map[time.Duration]int{time.Second: 0, time.Hour: 1} {
		n, now := newRoomNode(), time.Now()
		first := n.messages[0]
		old := Mark{Room: "room", Position: "ff", ID: "elsewhere/3", UpTo: first.Position, Beyond: chat.MessageSetOf("elsewhere/3")}
		n.write("bea", 1)
		n.messages[1].Time = now.Add(-age)
		p := n.phone(t, old.Text(1))
		p.ReadGap(t.Context(), now)
		if got := n.room(t, p).Unread; got != wantUnread {
			t.Errorf("after a message of the age %v, %d are unread", age, got)
		}
		if mark, _ := p.Mark(); !mark.Beyond.Has("elsewhere/3") {
			t.Errorf("the mark %+v has lost a message that only the previous node has", mark)
		}
	}
}

func TestMarkFromAnotherAddressGainsWhatTheReceiptsCover(t *testing.T) {
	n := newRoomNode()
	first := n.write("ben", 1)
	n.write("ben", 2)
	tentative := n.write("cai", 3)
	n.write("ben", 4)
	n.finalize(1)
	n.finalize(2)
	n.readers = []chat.Reader{{Person: chat.Person{ID: "kim"}, UpTo: uint64(n.finals), Beyond: chat.MessageSetOf(tentative)}}
	stale := Mark{Room: "room", Position: n.messages[1].Position, ID: first}
	if r := n.room(t, n.phone(t, stale.Text(1))); r.Unread != 1 {
		t.Errorf("%d messages are unread, want 1", r.Unread)
	}
}

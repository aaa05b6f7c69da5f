package client_test

import (
	"context"
	"errors"
	"net"
	"strings"
	"testing"
	"time"

	"tertulia/api/apitest"
	"tertulia/chat"
	"tertulia/client"
	"tertulia/client/journal"
)

// twoNodes serves two nodes, and returns a client that may use both.
func twoNodes(t *testing.T) (one, two *apitest.Node, first *apitest.Server, c *client.Client) {
	t.Helper()
	one, two = apitest.New(), apitest.New()
	two.Name, two.Peer = "n2", "12D3KooWn2"
	first = apitest.Serve(t, one)
	c = client.NewRemote([]client.Remote{first.Dial, apitest.Serve(t, two).Dial}, func() {})
	t.Cleanup(c.Close)
	return one, two, first, c
}

func texts(t *testing.T, n *apitest.Node) string {
	t.Helper()
	messages, err := n.Since(t.Context(), chat.DefaultRoom, 0, chat.MaxPage)
	if err != nil {
		t.Fatal(err)
	}
	var said []string
	for _, m := range messages {
		said = append(said, m.Text)
	}
	return strings.Join(said, " ")
}

func TestFailoverResendsUnfinalizedMessagesBeforeNewOnes(t *testing.T) {
	one, two, first, c := twoNodes(t)
	j, err := journal.Open(t.TempDir(), "ana")
	if err != nil {
		t.Fatal(err)
	}
	defer j.Close()
	c.Keep(j, "ana")
	room, err := c.Room(t.Context(), chat.DefaultRoom)
	if err != nil {
		t.Fatal(err)
	}
	written := time.UnixMilli(1_000).UTC()
	two.OnSend = func(d chat.Draft) error {
		if !d.Written.Equal(written) {
			t.Errorf("the second node hears that %q was written at %v", d.Text, d.Written)
		}
		return nil
	}
	say := func(text string) error {
		_, err := c.Send(t.Context(), chat.Draft{Room: room.ID, Username: "Ana", Text: text, ClientID: text, Written: written})
		return err
	}
	if err := errors.Join(say("a"), say("b")); err != nil {
		t.Fatal(err)
	}
	first.Stop()
	for err = say("c"); chat.Temporary(err); err = say("c") {
		time.Sleep(time.Millisecond)
	}
	if before, after := texts(t, one), texts(t, two); err != nil || before != "a b" || after != "a b c" {
		t.Errorf("the first node has %q, the second %q: %v", before, after, err)
	}
}

// Both kept messages are final, a page apart. The foreign message is on the page of the first.
func TestAnotherSendersClientIDDoesNotKeepAFinalMessageInTheJournal(t *testing.T) {
	node := apitest.New()
	foreign := node.Put(chat.DefaultRoom, chat.Message{SenderID: "bot", ClientID: "2", State: chat.Final})
	j, err := journal.Open(t.TempDir(), "ana")
	if err != nil {
		t.Fatal(err)
	}
	defer j.Close()
	for _, id := range []string{"1", "2"} {
		draft := chat.Draft{Room: foreign.RoomID, Username: "Ana", ClientID: id, Text: id}
		sent, err := node.Send(t.Context(), draft)
		if err := errors.Join(err, j.Add(draft)); err != nil {
			t.Fatal(err)
		}
		node.Finalise(chat.DefaultRoom, sent.ID)
		for range 200 {
			node.Put(chat.DefaultRoom, chat.Message{SenderID: "bot", State: chat.Final})
		}
	}
	c := client.NewRemote([]client.Remote{apitest.Serve(t, node).Dial}, func() {})
	defer c.Close()
	c.Keep(j, "") // the fake node gives its user no id
	poll, timeout := time.Tick(10*time.Millisecond), time.After(20*time.Second)
	for len(j.Drafts()) > 0 {
		select {
		case <-poll:
		case <-timeout:
			t.Fatalf("the journal still has %d messages", len(j.Drafts()))
		}
	}
}

func TestFailoverEndsStreamWhenOrderHashDiffers(t *testing.T) {
	one, two, first, c := twoNodes(t)
	for _, n := range []*apitest.Node{one, two} {
		n.Put(chat.DefaultRoom, chat.Message{ID: "x", State: chat.Final, Hash: n.Name})
		n.Put(chat.DefaultRoom, chat.Message{ID: "y", State: chat.Final})
	}
	cursor := new(client.Cursor)
	attach := func() *client.Stream {
		s, err := c.Attach(t.Context(), client.Attach{Room: chat.DefaultRoom, Replay: true, Resume: cursor})
		for chat.Temporary(err) {
			s, err = c.Attach(t.Context(), client.Attach{Room: chat.DefaultRoom, Resume: cursor})
		}
		if err != nil {
			t.Fatal(err)
		}
		return s
	}
	s := attach()
	if !s.Next() || s.Message.ID != "x" {
		t.Fatalf("got %+v, %v", s.Message, s.Err())
	}
	s.Next() // x counts as read
	s.Close()
	cursor = s.Cursor
	first.Stop()
	s = attach()
	defer s.Close()
	if s.Next() || !errors.Is(s.Err(), client.ErrOver) || !strings.Contains(s.Err().Error(), "message 1") {
		t.Errorf("the stream went on with %+v, %v", s.Message, s.Err())
	}
}

func TestRemoteClientConnectsIfAnyNodeAcceptsIt(t *testing.T) {
	revoked := func(context.Context) (net.Conn, error) { return nil, chat.Errorf(chat.CodeForbidden, "revoked") }
	silent := func(ctx context.Context) (net.Conn, error) {
		<-ctx.Done()
		return nil, ctx.Err()
	}
	open := apitest.Serve(t, apitest.New())
	for _, nodes := range [][]client.Remote{{revoked, open.Dial}, {silent, open.Dial}, {silent, revoked, open.Dial}} {
		c := client.NewRemote(nodes, func() {})
		if _, err := c.Rooms(t.Context()); err != nil {
			t.Errorf("of %d nodes: %v", len(nodes), err)
		}
		c.Close()
	}
	c := client.NewRemote([]client.Remote{revoked, revoked}, func() {})
	if _, err := c.Rooms(t.Context()); !errors.Is(err, client.ErrOver) || chat.CodeOf(err) != chat.CodeForbidden {
		t.Errorf("where no node lets it in: %v", err)
	}
}

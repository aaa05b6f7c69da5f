package api_test

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"

	"tertulia/api/apitest"
	"tertulia/chat"
)

// followingNode is a node whose user follows the lobby to a successor when a test says so.
type followingNode struct {
	*apitest.Node
	hasFollowed atomic.Bool
	changes     chan chat.Changes
}

func (n *followingNode) Changes(context.Context) <-chan chat.Changes { return n.changes }

func (n *followingNode) Room(ctx context.Context, ref string) (chat.Room, error) {
	room, err := n.Node.Room(ctx, ref)
	if n.hasFollowed.Load() {
		room.Successor = "cd"
	}
	return room, err
}

func TestPlainStreamEndsWhenItsRoomIsContinued(t *testing.T) {
	n := &followingNode{Node: apitest.New(), changes: make(chan chat.Changes, 1)}
	s := apitest.Serve(t, n)
	next := plain(t, s, "", "Accept", "*/*")
	next()
	n.hasFollowed.Store(true)
	n.changes <- chat.Changes{All: true}
	if got := next(); !strings.Contains(got, `"code":"conflict"`) || !strings.Contains(got, "room cd with from=1") {
		t.Errorf("got %s", got)
	}
}

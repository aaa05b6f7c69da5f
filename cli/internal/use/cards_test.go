package use

import (
	"context"
	"io"
	"slices"
	"strings"
	"testing"

	"tertulia/api/apitest"
	"tertulia/chat"
)

const earlierRoom = "0123456789abcdef"

// continuedNode has a poll in the room that its rooms continue.
type continuedNode struct{ *apitest.Node }

func (n continuedNode) Room(ctx context.Context, ref string) (chat.Room, error) {
	room, err := n.Node.Room(ctx, ref)
	room.Continues = []string{earlierRoom}
	return room, err
}

func (continuedNode) Cards(_ context.Context, q chat.CardQuery) ([]chat.Card, error) {
	poll := chat.Card{ID: "a/1"}
	poll.Type = chat.CardPoll
	poll.Title = "Seeds?"
	if q.Room == earlierRoom || slices.Contains(q.IDs, "a/1@0123456789ab") {
		return []chat.Card{poll}, nil
	}
	return nil, nil
}

func (continuedNode) Minutes(context.Context, string, string, chat.MinutesForm, io.Writer) error {
	return nil
}

func TestCardsListsThePollsOfEarlierRooms(t *testing.T) {
	n := continuedNode{apitest.New()}
	n.AddRoom("garden", chat.Joined)
	if _, out, errOut := commands.Ask(t, n, "cards", "garden"); !strings.Contains(out, "Seeds?") {
		t.Errorf("cards prints %q and %q", out, errOut)
	}
}

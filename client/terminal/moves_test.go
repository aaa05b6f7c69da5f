package terminal_test

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"

	"tertulia/api/apitest"
	"tertulia/chat"
	"tertulia/client/terminal"
)

func TestSameMessageIDInAnotherRoomGetsNewDisplayNumber(t *testing.T) {
	n := apitest.New()
	n.AddRoom("two", chat.Joined)
	n.Put("lobby", bob("n2/1", "here"))
	n.Put("two", bob("n2/1", "there"))
	p := sit(t, apitest.Serve(t, n), 60, 30)
	p.until("  1 Bob: here")
	p.press("/room two" + enter)
	p.until("  2 Bob: there")
}

// halting is a node whose file stops halfway, until it is whole.
type halting struct {
	*apitest.Node
	whole atomic.Bool
}

func (n *halting) ReadFile(ctx context.Context, _, _ string, w io.Writer) error {
	io.WriteString(w, "a")
	if !n.whole.Load() {
		<-ctx.Done()
		return ctx.Err()
	}
	_, err := io.WriteString(w, "b")
	return err
}

func TestGetReportsMissingSourceAndSurvivesNodeRestart(t *testing.T) {
	t.Parallel()
	n := &halting{Node: apitest.New()}
	n.Answers.Info.Message.File = &chat.File{Name: "f", Size: 2, State: chat.FileComing}
	s, path := apitest.Serve(t, n), filepath.Join(t.TempDir(), "f")
	v := talk(t, s, terminal.Config{JSON: true})
	v.say(event{"get": "n2/1", "to": path}.String())
	for e := v.next(); e["reason"] != "no-source"; {
		e = v.next()
	}
	s.Stop()
	n.whole.Store(true)
	s.Start()
	v.stdin.Close()
	err := <-v.done
	if got, _ := os.ReadFile(path); err != nil || string(got) != "ab" {
		t.Errorf("saved %q, %v", got, err)
	}
}

// merging is a node whose lobby is a request, and is given up for the next room.
type merging struct{ *apitest.Node }

func (n merging) Rooms(ctx context.Context) ([]chat.Room, error) {
	rooms, err := n.Node.Rooms(ctx)
	for i := range rooms {
		rooms[i].Kind = chat.Direct
	}
	return slices.DeleteFunc(rooms, func(r chat.Room) bool { return r.Name == "lobby" && len(rooms) > 1 }), err
}

func TestChatSwitchesToRoomThatReplacesItsMergedRoom(t *testing.T) {
	n := apitest.New()
	n.SetWaiting("lobby", chat.WaitConsent)
	p := sit(t, apitest.Serve(t, merging{n}), 60, 30)
	p.until("has not accepted")
	n.AddRoom("Bob", chat.Joined)
	n.Put("Bob", bob("n2/1", "crossed"))
	p.until("Bob: crossed")
}

// following is a node whose user has followed the lobby to the next room.
type following struct{ *apitest.Node }

func (n following) Room(ctx context.Context, ref string) (chat.Room, error) {
	room, err := n.Node.Room(ctx, ref)
	if next, missing := n.Node.Room(ctx, "successor"); missing == nil && room.Name == "lobby" {
		room.Successor = next.ID
	}
	return room, err
}

func TestChatSwitchesToTheSuccessorOnceTheUserHasFollowed(t *testing.T) {
	n := apitest.New()
	p := sit(t, apitest.Serve(t, following{n}), 60, 30)
	n.Put("lobby", bob("n2/1", "before"))
	p.until("Bob: before")
	n.AddRoom("successor", chat.Joined)
	n.Put("successor", bob("n2/2", "after"))
	p.until("Bob: after")
}

// mergingPolls is a merging node that has polls only in the successor.
type mergingPolls struct{ polling }

func (n mergingPolls) Rooms(ctx context.Context) ([]chat.Room, error) {
	return merging(n.polling).Rooms(ctx)
}

func (n mergingPolls) Cards(ctx context.Context, q chat.CardQuery) ([]chat.Card, error) {
	if r, err := n.Room(ctx, q.Room); err != nil || r.Name == "lobby" {
		return nil, err
	}
	return n.polling.Cards(ctx, q)
}

func TestChatShowsPollsOfRoomThatReplacesItsMergedRoom(t *testing.T) {
	n := apitest.New()
	n.SetWaiting("lobby", chat.WaitConsent)
	p := sit(t, apitest.Serve(t, mergingPolls{polling{n}}), 60, 30)
	p.until("has not accepted")
	n.AddRoom("Bob", chat.Joined)
	p.until("Dinner?")
}

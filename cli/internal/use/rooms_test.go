package use

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"tertulia/api/apitest"
	"tertulia/chat"
	"tertulia/cli/internal/command"
	"tertulia/client"
)

// twins is a node with two rooms of one name.
type twins struct {
	*apitest.Node
	second chat.RoomState
}

func (n twins) Rooms(ctx context.Context) ([]chat.Room, error) {
	rooms, err := n.Node.Rooms(ctx)
	return append(rooms, chat.Room{ID: strings.Repeat("f", 64), Name: chat.DefaultRoom, State: n.second}), err
}

func TestCreatingRoomWithDuplicateNamePrintsItsID(t *testing.T) {
	code, out, told := commands.Ask(t, twins{apitest.New(), chat.Joined}, "rooms", "create", "lobby")
	if code != command.ExitDone || out == "" || !strings.Contains(told, "2 rooms called lobby") || !strings.Contains(told, "--room abc000000000\n") {
		t.Errorf("exits %d, tells %q", code, told)
	}
	if _, _, told := commands.Ask(t, twins{apitest.New(), chat.Joined}, "rooms", "create", "other"); told != "" {
		t.Errorf("tells %q of another name", told)
	}
}

func TestRoomsLeaveRejectsNameSharedByRoomAndArchive(t *testing.T) {
	n := apitest.New()
	code, _, told := commands.Ask(t, twins{n, chat.Archived}, "rooms", "leave", "lobby")
	if code != command.ExitFailed || !strings.Contains(told, `"lobby" matches 2 rooms`) || len(n.Calls()) > 0 {
		t.Errorf("exits %d, tells %q, calls %q", code, told, n.Calls())
	}
}

func TestInviteHintInRoomListIncludesRoomFlag(t *testing.T) {
	n := apitest.New()
	n.AddRoom("club", chat.Joined)
	n.SetWaiting("club", chat.WaitAlone)
	club, err := n.Room(t.Context(), "club")
	if err != nil {
		t.Fatal(err)
	}
	if _, out, _ := commands.Ask(t, n, "rooms"); !strings.Contains(out, fmt.Sprintf(" --room %.12s\n", club.ID)) {
		t.Errorf("the rooms are listed as %q", out)
	}
}

func TestRoomsJoinAcceptsUsernameFlag(t *testing.T) {
	n := apitest.New()
	n.AddRoom("club", chat.Joined)
	if code, _, told := commands.Ask(t, n, "rooms", "join", "club", "--username", "Clara", "--wait", "0"); code != command.ExitDone || !slices.Contains(n.Calls(), "join user Clara") {
		t.Errorf("exits %d, tells %q, calls %q", code, told, n.Calls())
	}
}

func TestRoomsJoinReportsSuccessFailureOrTimeout(t *testing.T) {
	for _, c := range []struct {
		becomes chat.RoomState
		wait    string
		code    int
		told    string
	}{
		{chat.Joined, "1m", command.ExitDone, ""},
		{chat.Failed, "1m", command.ExitFailed, "could not be joined"},
		{chat.Joining, "10ms", command.ExitDone, "still joining"},
	} {
		n := apitest.New()
		asked := n.Changes(t.Context())
		go func() {
			<-asked
			n.AddRoom("club", c.becomes)
		}()
		code, _, told := commands.Ask(t, n, "rooms", "join", "club", "--wait", c.wait)
		if code != c.code || !strings.Contains(told, c.told) || c.told == "" && told != "" {
			t.Errorf("%s: exits %d, tells %q", c.becomes, code, told)
		}
	}
}

func TestChatUsernameDefaultsToOnlyHumanExceptForBots(t *testing.T) {
	n := apitest.New()
	n.Answers.Members = []chat.Member{{Self: true, People: []chat.Person{{Name: "cron", Bot: true}, {Name: "Bob"}}}}
	c := client.New(apitest.Serve(t, n).Dial)
	defer c.Close()
	for bot, want := range map[bool]string{false: "Bob", true: command.SystemUsername()} {
		if got, err := chatUsername(t.Context(), c, "lobby", "", bot); got != want {
			t.Errorf("bot: %t: writes as %q, %v", bot, got, err)
		}
	}
}

func TestRoomsListShowsCauseOfStalledJoin(t *testing.T) {
	n := apitest.New()
	n.AddRoom("choir", chat.Joining)
	room, _ := n.Room(t.Context(), "choir")
	n.Answers.View.Warnings = []chat.Warning{{Kind: chat.WarnFirewall, RoomID: room.ID, Port: 14001, OwnPort: 14002}}
	if _, out, errs := commands.Ask(t, n, "rooms"); strings.Count(out, " online") != 1 || !strings.Contains(errs, "14002 here, or port 14001 there") {
		t.Errorf("%s%s", out, errs)
	}
}

func TestRoomsAndStatusOmitOrderingModeWhileJoining(t *testing.T) {
	n, _ := changedLobby(t, func(r *chat.Room) { r.State, r.Order = chat.Joining, chat.Lamport })
	n.Answers.Status.Rooms = []chat.RoomStatus{{Name: "lobby", State: chat.Joining, Order: chat.Lamport}}
	n.says(t, "rooms", "joining", "lamport")
	n.says(t, "status", "joining", "lamport")
}

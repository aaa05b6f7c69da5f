package use

import (
	"context"
	"strings"
	"testing"

	"tertulia/api/apitest"
	"tertulia/chat"
	"tertulia/cli/internal/command"
	"tertulia/internal/capability"
)

// administered is a node that administers its lobby, as does its linked laptop.
type administered struct {
	*apitest.Node
	rules    []chat.Rule
	bobAdmin int
}

func (n administered) Room(ctx context.Context, ref string) (chat.Room, error) {
	room, err := n.Node.Room(ctx, ref)
	room.Admin, room.Rules = true, n.rules
	return room, err
}

func (n administered) Members(context.Context, string) ([]chat.Member, error) {
	return []chat.Member{{PeerID: "desk", Self: true, Admin: 1}, {PeerID: "laptop", LinkedTo: "desk", Admin: 2}, {PeerID: "bob", Admin: n.bobAdmin}}, nil
}

func TestTheOnlyAdministratorIsWarnedBeforeLeaving(t *testing.T) {
	ask := []chat.Rule{chat.RuleAsk}
	for _, c := range []struct {
		rules    []chat.Rule
		bobAdmin int
		flags    []string
		told     string
	}{
		{nil, 0, nil, "only administrator"},
		{ask, 0, nil, "Newcomers will no longer need approval"},
		{ask, 0, []string{"--yes"}, "Newcomers will no longer need approval"},
		{ask, 3, nil, ""},
	} {
		n := administered{apitest.New(), c.rules, c.bobAdmin}
		code, _, told := commands.Ask(t, n, append([]string{"rooms", "leave", "lobby"}, c.flags...)...)
		left := strings.Contains(strings.Join(n.Calls(), "\n"), "leave room")
		if !left || code != command.ExitDone || !strings.Contains(told, c.told) || c.told == "" && told != "" {
			t.Errorf("%+v: left %t, exits %d, tells %q", c, left, code, told)
		}
	}
}

func TestExactCaseMatchChoosesBetweenArchiveAndRoomOfSameName(t *testing.T) {
	n := apitest.New()
	n.AddRoom("Lobby", chat.Archived)
	rooms, _ := n.Rooms(t.Context())
	for _, r := range rooms {
		if meant := roomsCalled(rooms, r.Name); len(meant) != 1 || meant[0].ID != r.ID {
			t.Errorf("%s stands for %s", r.Name, idsOf(meant))
		}
	}
	commands.Ask(t, n, "rooms", "leave", "Lobby", "--delete")
	if got := strings.Join(n.Calls(), "|"); got != "leave room "+rooms[1].ID {
		t.Errorf("calls %q", got)
	}
}

func TestRoomsLeaveRejectsAmbiguousName(t *testing.T) {
	for _, line := range []string{"rooms leave LOBBY --delete", "rooms leave lobby"} {
		n := apitest.New()
		code, _, told := commands.Ask(t, twins{n, chat.Archived}, strings.Fields(line)...)
		if code != command.ExitFailed || !strings.Contains(told, "(ffffffffffff, an archive)") || len(n.Calls()) > 0 {
			t.Errorf("%s exits %d, tells %q, calls %q", line, code, told, n.Calls())
		}
	}
}

func TestLeavingWarnsOfAnUndeliveredMessage(t *testing.T) {
	for received, warns := range map[int]bool{1: true, 2: false} {
		n := apitest.New()
		room, _ := n.Room(t.Context(), "lobby")
		room.Members, room.Last = 2, &chat.Message{Kind: chat.KindText, Mine: true, Received: received}
		n.Answers.View.Rooms = []chat.Room{room}
		if code, _, told := commands.Ask(t, n, "rooms", "leave", "lobby"); code != command.ExitDone || strings.Contains(told, "Nobody has received") != warns {
			t.Errorf("with %d receivers it exits %d, tells %q", received, code, told)
		}
	}
}

// isolated is a node that cannot tell any member that it has left.
type isolated struct{ *apitest.Node }

func (isolated) DeleteRoom(context.Context, string, bool) error {
	return chat.Errorf(chat.CodeConflict, "The room will be deleted later.")
}

func TestRoomsLeaveSucceedsAndSaysSoIfTheDeletionIsPostponed(t *testing.T) {
	code, _, told := commands.Ask(t, isolated{apitest.New()}, "rooms", "leave", "lobby", "--delete")
	if code != command.ExitDone || !strings.Contains(told, "will be deleted later") {
		t.Errorf("exits %d, tells %q", code, told)
	}
}

// promotedAlone is a node whose last change, a promotion, has reached nobody.
type promotedAlone struct{ *apitest.Node }

func (n promotedAlone) View(ctx context.Context) (chat.View, error) {
	room, err := n.Node.Room(ctx, "lobby")
	room.Members = 2
	room.UndeliveredChange = true
	return chat.View{Rooms: []chat.Room{room}}, err
}

func TestLeavingDoesNotCallAnUndeliveredPromotionAMessage(t *testing.T) {
	_, _, told := commands.Ask(t, promotedAlone{apitest.New()}, "rooms", "leave", "lobby")
	if !strings.Contains(told, "your last change") {
		t.Errorf("the command tells %q", told)
	}
}

// directKeeper is a node that keeps its groups going, and holds their direct messages.
type directKeeper struct {
	*apitest.Node
	capability.Extended
}

func (n directKeeper) Room(ctx context.Context, ref string) (chat.Room, error) {
	room, err := n.Node.Room(ctx, ref)
	room.KeptHere = true
	return room, err
}

func (directKeeper) Keeping(context.Context, string) (chat.Keeping, error) {
	return chat.Keeping{On: true, HoldsDirect: true}, nil
}

func TestLeavingWarnsAKeeperThatHoldsDirectMessages(t *testing.T) {
	code, _, told := commands.Ask(t, directKeeper{Node: apitest.New()}, "rooms", "leave", "lobby")
	if code != command.ExitDone || !strings.Contains(told, "holds the direct messages") {
		t.Errorf("the command exits with %d, and tells %q", code, told)
	}
}

// ofThree is a node in a room of three members, of which the given number is online.
type ofThree struct {
	*apitest.Node
	online int
}

func (n ofThree) Room(ctx context.Context, name string) (chat.Room, error) {
	room, err := n.Node.Room(ctx, name)
	room.Members, room.Online = 3, n.online
	return room, err
}

func TestLeavingAloneSaysWhenTheMembersLearnOfIt(t *testing.T) {
	for online, says := range map[int]bool{1: true, 2: false} {
		code, _, told := commands.Ask(t, ofThree{apitest.New(), online}, "rooms", "leave", "lobby")
		if code != command.ExitDone || strings.Contains(told, "No other member is online") != says {
			t.Errorf("with %d online it exits %d, tells %q", online, code, told)
		}
	}
}

// unlinking is a node that removes any linked device.
type unlinking struct{ *apitest.Node }

func (unlinking) RemoveDevice(context.Context, string) error { return nil }

func TestRemovingADeviceSaysToStayOnline(t *testing.T) {
	_, _, told := commands.Ask(t, unlinking{apitest.New()}, "devices", "remove", "laptop")
	if !strings.Contains(told, "Keep this node running") {
		t.Errorf("the command tells %q", told)
	}
}

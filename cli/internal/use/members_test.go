package use

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"

	"tertulia/api/apitest"
	"tertulia/chat"
	"tertulia/cli/internal/command"
	"tertulia/client/terminal"
)

func TestMembersRemovePrintsTheRemovedMember(t *testing.T) {
	n := apitest.New()
	n.Answers.Members = []chat.Member{
		{Name: "n2", Title: "carla, Carla M", PeerID: "P2", People: []chat.Person{{Name: "carla", Owner: true}, {Name: "Carla M", Owner: true}, {Name: "Cron", Bot: true}}},
		{Name: "n3", Title: "Carla M", PeerID: "P3", People: []chat.Person{{Name: "Carla M", ID: "4b4161c900000000", Owner: true}}},
	}
	room, err := n.Room(t.Context(), chat.DefaultRoom)
	if err != nil {
		t.Fatal(err)
	}
	revoked := "All open invites were revoked; to create a new invite: tertulia invite --data "
	for _, c := range []struct{ who, told, asked string }{
		{"carla", "Removed carla, Carla M (node id n2). " + revoked, "P2"},
		{"n3", "Removed Carla M (node id n3). " + revoked, "P3"},
		{"Carla M (4b41 61c9)", "Removed Carla M (node id n3). ", "P3"},
		{"4b4161c9", "Removed Carla M (node id n3). ", "P3"},
		{"Carla M", "", "Carla M"}, // the node refuses what stands for several
		{"Cron", "", "Cron"},       // and a program that only posts there
	} {
		code, out, errs := commands.Ask(t, n, "members", "remove", "lobby", c.who)
		if code != command.ExitDone || !strings.HasPrefix(out, c.told) || c.told == "" && out != "" {
			t.Errorf("%s: status %d, told %q %q, want %q", c.who, code, out, errs, c.told)
		}
		if strings.Contains(out, revoked) && !strings.HasSuffix(out, " --room "+room.ID[:12]+"\n") {
			t.Errorf("%s: the suggested command lacks the room: %q", c.who, out)
		}
		calls := n.Calls()
		if want := "remove " + c.asked + " from " + room.ID; len(calls) == 0 || calls[len(calls)-1] != want {
			t.Errorf("%s: the node was asked %q, want %q", c.who, calls, want)
		}
	}
}

func TestMembersVerifyShowsCodeAndSetsOrClearsVerifiedMark(t *testing.T) {
	n := apitest.New()
	n.Answers.View.Username = "Bob"
	n.Answers.Comparison = chat.Comparison{Person: chat.Person{Name: "Ana", ID: "00ff"}, Code: "12345 67890"}
	room, err := n.Room(t.Context(), chat.DefaultRoom)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		flags       []string
		told, asked string
	}{
		{nil, "12345 67890\nCompare this code with Ana in a phone call or in person. Do not use the chat, where an impostor could answer.\nThey can see the code by clicking your name.\n" +
			"If the codes match, repeat the command with --match.\n", "compare Bob with Ana in " + room.ID},
		{[]string{"--json", "--username", "Eva"}, `{"name":"Ana","sender_id":"00ff","code":"12345 67890","verified":false}` + "\n", "compare Eva with Ana in " + room.ID},
		{[]string{"--match"}, "Ana is verified.\n", "Ana of " + room.ID + " is verified: true"},
		{[]string{"--undo"}, "Ana is no longer marked as verified.\n", "Ana of " + room.ID + " is verified: false"},
	} {
		code, out, errs := commands.Ask(t, n, append([]string{"members", "verify", "lobby", "Ana"}, c.flags...)...)
		if code != command.ExitDone || out != c.told {
			t.Errorf("%v: status %d, told %q %q, want %q", c.flags, code, out, errs, c.told)
		}
		if calls := n.Calls(); len(calls) == 0 || calls[len(calls)-1] != c.asked {
			t.Errorf("%v: the node was asked %q, want %q", c.flags, calls, c.asked)
		}
	}
	if code, _, _ := commands.Ask(t, n, "members", "verify", "lobby", "Ana", "--match", "--undo"); code != command.ExitUsage {
		t.Errorf("both at once: status %d", code)
	}
}

func TestMembersVerifyDefaultsToTheLocalAuthorsUsername(t *testing.T) {
	n := apitest.New()
	n.Answers.Comparison = chat.Comparison{Person: chat.Person{Name: "Bob", ID: "00ff"}, Code: "12345 67890"}
	room, err := n.Room(t.Context(), chat.DefaultRoom)
	if err != nil {
		t.Fatal(err)
	}
	here := func(names ...string) []chat.Person {
		people := []chat.Person{{Name: "Cron", Bot: true}}
		for _, name := range names {
			people = append(people, chat.Person{Name: name})
		}
		return people
	}
	for _, c := range []struct {
		people []chat.Person
		want   string
	}{
		{here("Ana"), "Ana"}, // as by: chat --username Ana
		{here("Ana", command.SystemUsername()), command.SystemUsername()},
	} {
		n.Answers.Members = []chat.Member{{Name: "n2", People: []chat.Person{{Name: "Bob"}}}, {Name: "n1", Self: true, People: c.people}}
		commands.Ask(t, n, "members", "verify", "lobby", "Bob")
		calls := n.Calls()
		if want := "compare " + c.want + " with Bob in " + room.ID; calls[len(calls)-1] != want {
			t.Errorf("%+v: the node was asked %q, want %q", c.people, calls, want)
		}
	}
	n.Answers.Members[1].People = here("Ana", "Eva")
	if code, _, told := commands.Ask(t, n, "members", "verify", "lobby", "Bob"); code != command.ExitFailed || !strings.HasPrefix(told, "Several people use this node: Ana, Eva.\n") {
		t.Errorf("exits %d, tells %s", code, told)
	}
}

// ruled is a node whose rooms have a newcomer if admin is set.
type ruled struct {
	*apitest.Node
	admin bool
}

func (n ruled) Room(ctx context.Context, ref string) (chat.Room, error) {
	r, err := n.Node.Room(ctx, ref)
	if r.Admin = n.admin; r.Admin {
		r.Newcomers = []chat.Newcomer{{Name: "Clara", NodeID: "n3"}}
	}
	return r, err
}

func TestMembersRequestsFailsForNonAdministrators(t *testing.T) {
	if code, out, told := commands.Ask(t, ruled{apitest.New(), true}, "members", "requests", "lobby"); code != command.ExitDone || !strings.Contains(out, "Clara") {
		t.Errorf("an administrator reads %q and %q, status %d", out, told, code)
	}
	if code, out, told := commands.Ask(t, ruled{apitest.New(), false}, "members", "requests", "lobby"); code != command.ExitFailed || out != "" || !strings.Contains(told, "Only administrators of lobby can see") {
		t.Errorf("another member reads %q and %q, status %d", out, told, code)
	}
}

func TestApprovalWaitTextNamesAdministratorsAndWhetherTheyAreAway(t *testing.T) {
	for want, w := range map[string]chat.Waiting{
		"must let you in. Joining":               {},
		"in: Maria. Joining":                     {Members: []string{"Maria"}},
		"in: Maria, who is away now.":            {Members: []string{"Maria"}, Away: true},
		"none can be reached now: Maria and Ben": {Members: []string{"Maria", "Ben"}, Away: true},
	} {
		w.Reason = chat.WaitApproval
		if got := terminal.WaitingWords("ab", w); !strings.Contains(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestMembersExplainsEmptyListForJoiningOrFailedRoom(t *testing.T) {
	for state, want := range map[chat.RoomState]string{chat.Joining: "still joining", chat.Failed: "could not be joined"} {
		n := apitest.New()
		n.AddRoom("club", state)
		if code, out, told := commands.Ask(t, n, "members", "club", "--json"); code != command.ExitDone || out != "" || !strings.Contains(told, want) {
			t.Errorf("%s: status %d, %q, %q", state, code, out, told)
		}
	}
}

func TestAPhoneUserIsListedOnceAlthoughSeveralMembersHaveServedThem(t *testing.T) {
	before, now := chat.Person{ID: "b", Phone: true}, chat.Person{ID: "b", Phone: true, Here: true}
	owner := chat.Person{ID: "a", Owner: true}
	got := withPhoneUsersOnce([]chat.Member{{People: []chat.Person{owner, before}}, {Self: true, People: []chat.Person{owner, now}}})
	if len(got[0].People) != 1 || len(got[1].People) != 2 || got[1].People[1] != now {
		t.Errorf("the members are %+v", got)
	}
}

// approving is a node whose room waits for approval until it has been looked at once.
type approving struct {
	*apitest.Node
	looks atomic.Int32
}

func (n *approving) JoinRoom(ctx context.Context, _ string) (chat.Room, error) {
	return n.Node.Room(ctx, chat.DefaultRoom)
}

func (n *approving) Room(ctx context.Context, ref string) (chat.Room, error) {
	r, err := n.Node.Room(ctx, ref)
	if n.looks.Add(1) == 1 {
		r.State, r.Waiting = chat.Joining, chat.Waiting{Reason: chat.WaitApproval}
	}
	return r, err
}

func TestRoomsJoinSaysWhenTheWaitForApprovalIsOver(t *testing.T) {
	code, _, told := commands.Ask(t, &approving{Node: apitest.New()}, "rooms", "join", "tertulia:invite")
	if code != command.ExitDone || !strings.Contains(told, "must let you in") || !strings.HasSuffix(told, "You have been let in.\n") {
		t.Errorf("status %d, told %q", code, told)
	}
}

func TestRoleCommandsSayIfNothingWasChanged(t *testing.T) {
	for verb, want := range map[string]string{
		"promote": "Ana (node id n1) is now an administrator.\n",
		"demote":  "Ana (node id n1) is not an administrator, as far as this computer knows. Nothing was changed.\n",
	} {
		if _, out, told := commands.Ask(t, serving(), "members", verb, "lobby", "P1"); out != want {
			t.Errorf("%s prints %q and %q, want %q", verb, out, told, want)
		}
	}
}

func TestRecoveryHintSelectsThisNodeOnlyForTheCreator(t *testing.T) {
	for creator, want := range map[string]string{
		"n1":   "this node can go on without it: tertulia rooms recover --data ",
		"n3":   "the room's creator can go on without it: tertulia rooms recover ",
		"gone": "any member can go on in a new room: tertulia rooms continue --data ",
	} {
		n := apitest.New()
		room, err := n.Room(t.Context(), chat.DefaultRoom)
		if err != nil {
			t.Fatal(err)
		}
		n.Answers.Members = []chat.Member{
			{Name: "n1", PeerID: "P1", Self: true, Creator: creator == "n1"},
			{Name: "n2", Title: "Bob", PeerID: "P2"},
			{Name: "n3", PeerID: "P3", Creator: creator == "n3"},
		}
		n.Answers.Status = chat.Status{Rooms: []chat.RoomStatus{{ID: room.ID, Voters: []string{"n2"}}}}
		_, _, errs := commands.Ask(t, n, "members", "remove", "lobby", "n2")
		if !strings.Contains(errs, want) || strings.Contains(errs, "--data") != (creator != "n3") {
			t.Errorf("the hint is %q, want %q", errs, want)
		}
	}
}

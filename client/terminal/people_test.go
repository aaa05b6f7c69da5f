package terminal_test

import (
	"context"
	"strings"
	"testing"

	"tertulia/api/apitest"
	"tertulia/chat"
)

func TestDirectAcceptRefuseAndBlockCommands(t *testing.T) {
	n := apitest.New()
	for _, name := range []string{"Bob", "Eva", "Notes", "Two", "TWO"} {
		n.AddRoom(name, chat.Joined)
	}
	n.SetWaiting("Bob", chat.WaitRequest)
	n.SetWaiting("Eva", chat.WaitRequest)
	p := sit(t, apitest.Serve(t, n), 160, 40)
	for _, step := range [][2]string{
		{"/msg Bob psst", "/direct NAME"},
		{"/room two", `matches 2 rooms. Your messages still go to "lobby".`},
		{"/direct", "/direct needs the name of a person."},
		{"/blo" + tab + "Zed", "Zed is blocked"},
		{"/unblock Zed", "Zed is unblocked"},
		{"/accept bob", "Bob is accepted"},
		{"/direct Bob" + enter + "psst", "\nBob> ▮"},
		{"/notes", "\nNotes> ▮"},
		{"/room eva", "\nEva> ▮"},
		{"/refuse", "\nNotes> ▮"},
	} {
		p.press(step[0] + enter)
		p.until(step[1])
	}
	calls := strings.Join(n.Calls(), ", ")
	for _, want := range []string{"blocked: true", "blocked: false", "accepted: true", "accepted: false", "Ana writes to Bob of " + lobbyID} {
		if !strings.Contains(calls, want) {
			t.Errorf("no %q among the calls: %s", want, calls)
		}
	}
	if got := said(t, n); strings.Contains(got, "psst") {
		t.Errorf("the lobby has %q", got)
	}
}

// withPartner is a node whose user has a direct conversation with somebody called Bob.
type withPartner struct{ *apitest.Node }

func (n withPartner) Rooms(ctx context.Context) ([]chat.Room, error) {
	rooms, err := n.Node.Rooms(ctx)
	return append(rooms, chat.Room{ID: "d", Name: "Bob", Kind: chat.Direct, With: chat.Person{Name: "Bob", ID: "known"}}), err
}

func TestCommandsRefuseANameThatMeansSomebodyElseInThisRoom(t *testing.T) {
	n := apitest.New()
	n.Answers.Members = []chat.Member{{People: []chat.Person{{Name: "Bob", ID: "other"}}}}
	p := sit(t, apitest.Serve(t, withPartner{n}), 200, 40)
	for _, command := range []string{"/direct", "/block", "/unblock"} {
		p.press(command + " Bob" + enter)
		p.until("For your conversation: " + command + " known. For the person in this room: " + command + " other")
	}
	if calls := strings.Join(n.Calls(), ", "); strings.Contains(calls, "Bob") {
		t.Errorf("the node was asked: %s", calls)
	}
}

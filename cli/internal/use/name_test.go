package use

import (
	"slices"
	"strings"
	"testing"

	"tertulia/api/apitest"
	"tertulia/chat"
	"tertulia/cli/internal/command"
)

func TestNameCommandReplacesTheInitialUsername(t *testing.T) {
	root, ana := chat.Person{Name: "root", Owner: true}, chat.Person{Name: "Ana", Owner: true}
	for _, c := range []struct {
		people []chat.Person
		want   []string
	}{
		{nil, []string{"username Ana"}},
		{[]chat.Person{root}, []string{"username root", "username Ana"}},
		{[]chat.Person{root, ana}, []string{"username Ana", "leave user root"}},
	} {
		n := apitest.New()
		n.Answers.Members = []chat.Member{{Self: true, People: c.people}}
		if code, _, told := commands.Ask(t, n, "name", "Ana"); code != command.ExitDone || !slices.Equal(n.Calls(), c.want) {
			t.Errorf("with %v: status %d, %s, calls %q", c.people, code, told, n.Calls())
		}
	}
}

func TestChatWithDefaultUsernameHintsAtNameCommand(t *testing.T) {
	if _, _, told := commands.Ask(t, apitest.New(), "chat"); !strings.Contains(told, "To change the name: tertulia name") {
		t.Errorf("without a name: %s", told)
	}
	if _, _, told := commands.Ask(t, apitest.New(), "chat", "--username", "Ana Lima"); told != "" {
		t.Errorf("with a name: %s", told)
	}
}

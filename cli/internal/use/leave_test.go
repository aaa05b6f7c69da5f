package use

import (
	"context"
	"strings"
	"testing"

	"tertulia/api/apitest"
	"tertulia/chat"
	"tertulia/cli/internal/command"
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
		{ask, 0, nil, "approval of newcomers ends"},
		{ask, 0, []string{"--yes"}, "approval of newcomers ends"},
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

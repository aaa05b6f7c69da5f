package use

import (
	"context"
	"strings"
	"testing"

	"tertulia/api/apitest"
	"tertulia/chat"
)

// homeNode is a node behind a router, with the search off.
type homeNode struct{ *apitest.Node }

func (homeNode) SetInternet(context.Context, bool) error { return nil }

func (homeNode) LinkReach(context.Context, string) (chat.LinkReach, error) {
	return chat.LinkReach{Scope: chat.ScopeNetwork, Internet: chat.InternetUnasked}, nil
}

func TestInviteAndDeviceLinksWarnWhenLimitedToLocalNetwork(t *testing.T) {
	for _, args := range []string{"invite lobby", "devices link"} {
		_, out, told := commands.Ask(t, homeNode{apitest.New()}, strings.Fields(args)...)
		warns := strings.Contains(told, "only on this network") && strings.Contains(told, "--internet")
		if !warns || len(strings.Fields(out)) != 1 {
			t.Errorf("%s prints %q, and tells %q", args, out, told)
		}
		_, out, _ = commands.Ask(t, homeNode{apitest.New()}, strings.Fields(args+" --json")...)
		if !strings.Contains(out, `"reach":"network"`) {
			t.Errorf("%s --json prints %s", args, out)
		}
		status, _, told := commands.Ask(t, apitest.New(), strings.Fields(args)...)
		if status != 0 || strings.Contains(told, "It works") {
			t.Errorf("%s at an older node exits with %d, and tells %q", args, status, told)
		}
	}
}

func TestStatusExplainsNetworkObstacleInsteadOfSuggestingRecovery(t *testing.T) {
	n := apitest.New()
	n.Answers.Status = chat.Status{Internet: chat.InternetReady, Warnings: []chat.Warning{
		{Kind: chat.WarnOutOfReach, Members: []string{"Ben"}, Barrier: chat.BarrierRandomThere},
		{Kind: chat.WarnMajority, Members: []string{"Ben"}, Barrier: chat.BarrierRandomThere, Creator: true},
		{Kind: chat.WarnMajority, Members: []string{"Eva"}, Barrier: chat.BarrierSearchOff, Creator: true},
	}}
	_, out, _ := commands.Ask(t, n, "status")
	for _, want := range []string{
		"networks is on", "unreachable: Ben", "randomises ports", "home Wi-Fi", "mailbox", "--internet",
		"permanently lost, see: tertulia rooms",
	} {
		if !strings.Contains(out, want) {
			t.Errorf("no %q in\n%s", want, out)
		}
	}
	if strings.Contains(out, "recover") {
		t.Errorf("recovery is advised:\n%s", out)
	}
}

func TestStatusSaysHowManyDHTNodesStoreTheAnnouncements(t *testing.T) {
	n := apitest.New()
	n.Answers.Status = chat.Status{Internet: chat.InternetReady, Announcements: chat.Announcements{Needed: 3, Stored: 2, Fewest: 4}}
	_, out, _ := commands.Ask(t, n, "status")
	if !strings.Contains(out, "2 of 3 stored, each at 4 or more") || !strings.Contains(out, "keeps trying") {
		t.Errorf("status prints\n%s", out)
	}
	_, out, _ = commands.Ask(t, n, "status", "--json")
	if !strings.Contains(out, `"announcements":{"needed":3,"stored":2,"fewest_nodes":4}`) {
		t.Errorf("status --json prints %s", out)
	}
}

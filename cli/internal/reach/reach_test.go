package reach

import (
	"strings"
	"testing"

	"tertulia/chat"
)

func TestARouteNamesTheMemberThatRelays(t *testing.T) {
	for want, p := range map[string]chat.Peer{
		"through Ana":                    {Relayed: true, Via: "Ana"},
		"through a relay":                {Relayed: true, Near: true},
		"directly, on the local network": {Near: true},
		"directly, over the internet":    {},
	} {
		if got := Route(p); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestOnlyConnectivityWarningsExplainAStalledJoin(t *testing.T) {
	rooms := []chat.Room{{ID: "a", Name: "lobby", State: chat.Joined}, {ID: "b", Name: "choir", State: chat.Joining}}
	warnings := []chat.Warning{{Kind: chat.WarnLoneAdmin, RoomID: "a"}}
	if lines := JoinCauses(rooms, warnings); NamesCause(warnings) || len(lines) > 0 {
		t.Errorf("advice is taken for a cause: %q", lines)
	}
	warnings = append(warnings, chat.Warning{Kind: chat.WarnNoNetwork})
	if lines := JoinCauses(rooms, warnings); !NamesCause(warnings) || len(lines) != 1 || !strings.HasPrefix(lines[0], "Room choir: ") {
		t.Errorf("without a network: %q", lines)
	}
}

package use

import (
	"strings"
	"testing"

	"tertulia/api/apitest"
	"tertulia/chat"
	"tertulia/cli/internal/command"
)

func TestRoomsKeepEscapesControlCharactersInRoomName(t *testing.T) {
	const name = "a\x1b]0;title\a"
	n := apitest.New()
	n.AddRoom(name, chat.Joined)
	for _, time := range []string{"forever", "1y"} {
		if code, out, told := commands.Ask(t, n, "rooms", "keep", name, time); code != command.ExitDone || !strings.Contains(out, "title") || strings.Contains(out, "\x1b") {
			t.Errorf("it prints %q and %q, status %d", out, told, code)
		}
	}
}

func TestRoomsKeepPrintsOneDayInSingular(t *testing.T) {
	if _, out, _ := commands.Ask(t, apitest.New(), "rooms", "keep", "lobby", "1d"); !strings.Contains(out, "after 1 day.") {
		t.Error(out)
	}
}

func TestParseKeepConvertsRetentionPeriodToDays(t *testing.T) {
	for text, want := range map[string]int{"forever": 0, "1d": 1, "7 days": 7, "7D": 7, "48h": 2, "6 months": 180, "6m": -1, "6M": -1, "6w": 42, "1y": 365, "0d": -1, "-1d": -1, "1h": -1, "y": -1, "": -1, "99999999y": -1} {
		days, err := parseKeep(text)
		if (want >= 0) != (err == nil) || err == nil && days != want || err != nil && chat.CodeOf(err) != chat.CodeInvalid {
			t.Errorf("%q is %d days, %v", text, days, err)
		}
	}
}

func TestSpaceCommandOnMailboxPrintsMailboxLimits(t *testing.T) {
	n := apitest.New()
	n.Answers.Status.Mailbox = &chat.MailboxStatus{Limits: chat.MailboxLimits{Bytes: 1e9, FileDays: 30}}
	if _, out, _ := commands.Ask(t, n, "space"); !strings.Contains(out, "files are kept for 30 days") || strings.Contains(out, "until you clear") {
		t.Error(out)
	}
}

func TestSpaceTellsAContinuedRoomFromItsSuccessor(t *testing.T) {
	n := apitest.New()
	n.Answers.Space.Rooms = []chat.RoomSpace{{ID: "0a", Name: "choir", Earlier: true}, {ID: "0b", Name: "choir"}}
	if _, out, _ := commands.Ask(t, n, "space"); strings.Count(out, "choir (before it was continued, 0a)") != 1 || !strings.Contains(out, "choir\n") {
		t.Errorf("space prints %q", out)
	}
}

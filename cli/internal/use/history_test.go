package use

import (
	"path/filepath"
	"strings"
	"testing"

	"tertulia/api/apitest"
	"tertulia/chat"
	"tertulia/cli/internal/command"
)

func TestHistoryCountsOmittedTentativeSystemMessages(t *testing.T) {
	n := apitest.New()
	n.Put("lobby", chat.Message{ID: "n2/1", Kind: chat.KindJoined, Change: chat.Change{Who: "Bob"}})
	if _, _, told := commands.Ask(t, n, "history"); !strings.Contains(told, ": 1. Add --tentative") {
		t.Errorf("it tells %q", told)
	}
}

func TestHistoryAndExportReportOmittedTentativeMessages(t *testing.T) {
	n := apitest.New()
	n.Put("lobby", chat.Message{ID: "n2/1", Kind: chat.KindText, Sender: "Bob", Text: "oi"})
	for _, command := range []string{"history", "export"} {
		if _, _, told := commands.Ask(t, n, command); !strings.Contains(told, ": 1. Add --tentative") {
			t.Errorf("%s tells %q", command, told)
		}
		if _, _, told := commands.Ask(t, n, command, "--tentative"); told != "" {
			t.Errorf("%s --tentative tells %q", command, told)
		}
	}
}

func TestASearchFindsMessagesOfAllRooms(t *testing.T) {
	n := apitest.New()
	n.AddRoom("club", chat.Joined)
	n.Put("lobby", chat.Message{Sender: "Ana", Text: "tomato soup"})
	n.Put("lobby", chat.Message{Sender: "Bob", Text: "no, tomato soup again"})
	n.Put("club", chat.Message{Sender: "Eva", Text: "tomato soup recipe"})
	n.Put("club", chat.Message{Sender: "Eva", Text: "something else"})
	day, clock := apitest.Start.Local().Format("Monday, 2 January 2006"), apitest.Start.Local().Format("15:04")
	for _, c := range []struct {
		args      string
		out, told string
	}{
		{"search tomato soup", "-- lobby, DAY\nTIME Ana: tomato soup …\nTIME Bob: no, tomato soup again …\n-- club, DAY\nTIME Eva: tomato soup recipe …\n", ""},
		{"search tomato --room club", "-- club, DAY\nTIME Eva: tomato soup recipe …\n", ""},
		{"search tomato --limit 1", "-- club, DAY\nTIME Eva: tomato soup recipe …\n", "There may be older matches.\nhint: To see more, add: --limit 1000\n"},
		{"search --from Ana --on " + apitest.Start.Local().Format("2006-01-02"), "-- lobby, DAY\nTIME Ana: tomato soup …\n", ""},
		{"search tomato --until 2001-01-01", "", "No message was found.\n"},
		{"search tomato --since 2201-01-01", "", "No message was found.\n"},
		{"search tomato has:link", "", "No message was found.\n"},
		{"search 🎉 €", "", "No message was found.\nhint: Only words and numbers are searched, not emoji or symbols.\n"},
		{"search --since 2001-01-02 --until 2001-01-01", "", "The --since date must not be later than the --until date.\nhint: Swap the two dates.\n"},
		{"search onion", "", "No message was found.\n"},
	} {
		code, out, told := commands.Ask(t, n, strings.Fields(c.args)...)
		c.out = strings.NewReplacer("DAY", day, "TIME", clock).Replace(c.out)
		if code != command.ExitDone || out != c.out || told != c.told {
			t.Errorf("%s: exits %d, prints\n%s%s\nwant\n%s%s", c.args, code, out, told, c.out, c.told)
		}
	}
	if _, out, told := commands.Ask(t, n, "search", "tomato", "--json"); strings.Count(out, "\n") != 3 || strings.Count(out, `{"event":"message",`) != 3 || told != "" {
		t.Errorf("as JSON it prints %s%s", out, told)
	}
	for args, want := range map[string]string{
		"search":                     "There is nothing to search for.\nhint: Add a word, or a filter such as: --has file\n",
		"search tomato --limit 1001": "--limit must be between 1 and 1000.\n",
	} {
		if code, _, told := commands.Run(t, strings.Fields(args)...); code != command.ExitUsage || told != want {
			t.Errorf("%s: exits %d, tells %s", args, code, told)
		}
	}
}

func TestExportFormatFollowsFileExtension(t *testing.T) {
	for name, want := range map[string]string{"": "json", "a.json": "json", "a.JSONL": "jsonl", "a.b.html": "html", "a.txt": "txt", "a.old": "json"} {
		if got := formatOf(name); got != want {
			t.Errorf("%q: %s", name, got)
		}
	}
}

func TestExportWarnsOfUnknownExtensionAndRejectsFolderAsOutput(t *testing.T) {
	n, dir := apitest.New(), t.TempDir()
	csv := filepath.Join(dir, "a.csv")
	if code, _, told := commands.Ask(t, n, "export", "--output", csv); code != command.ExitDone || !strings.Contains(told, "The export is in JSON format") {
		t.Errorf("an unknown ending: exits %d, tells %q", code, told)
	}
	if _, _, told := commands.Ask(t, n, "export", "--output", csv, "--format", "txt"); told != "" {
		t.Errorf("with a format it tells %q", told)
	}
	if code, _, told := commands.Run(t, "export", "--output", dir, "--data", dir); code != command.ExitFailed || !strings.Contains(told, "is a folder") {
		t.Errorf("a folder: exits %d, tells %q", code, told)
	}
}

func TestHistoryWithALimitReportsTentativeMessagesOnItsLastPage(t *testing.T) {
	n := apitest.New()
	for _, state := range []chat.State{chat.Final, chat.Final, chat.Final, chat.Tentative} {
		n.Put("lobby", chat.Message{Sender: "Bob", Text: "oi", State: state})
	}
	for args, want := range map[string]bool{"--limit 2": false, "--limit 3": true, "--from 3 --limit 2": true, "--from 9 --limit 2": true} {
		code, _, told := commands.Ask(t, n, strings.Fields("history "+args)...)
		if code != command.ExitDone || strings.Contains(told, ": 1. Add --tentative") != want {
			t.Errorf("%s: exits %d, tells %q", args, code, told)
		}
	}
}

func TestASignedExportReportsOmittedTentativeChanges(t *testing.T) {
	n := apitest.New()
	room := n.Put("lobby", chat.Message{Sender: "Bob", Text: "oi", State: chat.Final}).RoomID
	n.Answers.Status.Rooms = []chat.RoomStatus{{ID: room, Tentative: 2}}
	for args, want := range map[string]bool{"export": true, "export --tentative": false, "export --format txt": false} {
		code, _, told := commands.Ask(t, n, strings.Fields(args)...)
		if code != command.ExitDone || strings.Contains(told, ": 2. Add --tentative") != want {
			t.Errorf("%s: exits %d, tells %q", args, code, told)
		}
	}
}

func TestNewMinutesReportOmittedTentativeMessages(t *testing.T) {
	n := apitest.New()
	n.Put("lobby", chat.Message{Sender: "Bob", Text: "oi"})
	code, _, told := commands.Ask(t, n, "minutes", "new", "lobby", "Assembly", "--username", "Ana")
	if code != command.ExitDone || !strings.Contains(told, "not final yet: 1.") {
		t.Errorf("exits %d, tells %q", code, told)
	}
}

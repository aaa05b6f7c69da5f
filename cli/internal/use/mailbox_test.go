package use

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"tertulia/api/apitest"
	"tertulia/chat"
	"tertulia/cli/internal/command"
)

// mailboxCase is a command, and what it does. LOBBY stands for the id of the lobby.
type mailboxCase struct {
	args   string
	status int
	calls  string // of the node, joined by "; "
	says   string // parts of stdout and stderr, joined by "|"
}

func runMailboxCases(t *testing.T, node func(lobby string) apitest.Mailboxes, cases []mailboxCase) {
	t.Helper()
	lobby, err := apitest.New().Room(t.Context(), chat.DefaultRoom)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range cases {
		n := node(lobby.ID)
		status, out, told := commands.Ask(t, n, strings.Fields(c.args)...)
		calls := strings.ReplaceAll(strings.Join(n.Calls(), "; "), lobby.ID, "LOBBY")
		if status != c.status || calls != c.calls || strings.Contains(out+told, "\x1b") {
			t.Errorf("%s: exits %d, calls %s, says %q", c.args, status, calls, out+told)
		}
		for part := range strings.SplitSeq(c.says, "|") {
			if !strings.Contains(out+told, part) {
				t.Errorf("%s: no %q in\n%s%s", c.args, part, out, told)
			}
		}
	}
}

func usingMailboxes(lobby string) apitest.Mailboxes {
	n := apitest.Mailboxes{Node: apitest.New(), Personal: []chat.Mailbox{{Name: "own\x1b", Online: true}}, OfRooms: []chat.Mailbox{
		{Name: "pi", PeerID: "p", Settles: true, Votes: true}, {Name: "new", PeerID: "q", Online: true, Settles: true, Full: chat.FullForFiles},
	}}
	n.Answers.Status.Rooms = []chat.RoomStatus{{ID: lobby, Name: "lobby", Voters: []string{"pi", "gone", "srv"}}}
	n.Answers.Members = []chat.Member{{Name: "srv", Title: "Server", PeerID: "s", Settles: true}}
	return n
}

func TestMailboxAddListAndSettleCommands(t *testing.T) {
	const cost = "people can still send and read messages, but no message becomes final"
	runMailboxCases(t, usingMailboxes, []mailboxCase{
		{"mailbox add L", 0, "add mailbox {Link:L Room: Settle:false Force:false}", "pi is now a mailbox for your direct conversations, notes and devices"},
		{"mailbox add L --room lobby --settle --force --json", 0, "add mailbox {Link:L Room:LOBBY Settle:true Force:true}", `"name":"pi"|"votes":true|` + cost},
		{"mailbox add L --room=", command.ExitUsage, "", "--room is empty"},
		{"mailbox add L --room nowhere", command.ExitFailed, "", "nowhere"},
		{"mailbox add L lobby", command.ExitUsage, "", "--room lobby"},
		{"mailbox add L --room lobby --settle", 0, "add mailbox {Link:L Room:LOBBY Settle:true Force:false}", "It settles the order."},
		{"mailbox add -", command.ExitUsage, "", "The input contains no link."},
		{"mailbox", 0, "", "online     for your direct conversations|no contact for lobby|, settles the order|not a voter yet, no space for files"},
		{"mailbox list --room lobby --json", 0, "", `"room":"lobby"|"full":"files"`},
		{"mailbox settle pi --room lobby", 0, "settle {Room:LOBBY Who:pi On:true Force:false}", "pi settles the order of lobby.|" + cost},
		{"mailbox settle srv --room lobby", 0, "settle {Room:LOBBY Who:srv On:true Force:false}", "Server settles the order of lobby."},
		{"mailbox settle new --room lobby --wait 0", 0, "settle {Room:LOBBY Who:new On:true Force:false}", "new has been chosen to settle|online together|tertulia rooms recover"},
		{"mailbox settle pi", command.ExitUsage, "", "--room is missing"},
		{"members lobby", 0, "", ", settles the order"},
		{"members lobby --json", 0, "", `"settles":true`},
		{"status", 0, "", "mailbox pi, no contact, settles the order"},
	})
}

func TestRoomRecoveryWithoutMailboxRequiresLostFlag(t *testing.T) {
	runMailboxCases(t, usingMailboxes, []mailboxCase{
		{"mailbox remove pi --room lobby", 0, `remove mailbox pi of "LOBBY"`, "pi is no longer a mailbox for lobby|cannot be reached|--lost"},
		{"mailbox remove pi --room lobby --lost --json", 0, `remove mailbox pi of "LOBBY"; recover LOBBY`, `"recovered":true|may change position`},
		{"mailbox remove gone --room lobby --lost", 0, "recover LOBBY", "continues without gone"},
		{"mailbox remove typo --room lobby --lost", command.ExitFailed, "", "no such mailbox"},
		{"mailbox remove pi --lost", 0, `remove mailbox pi of ""`, "No private conversation needed"},
		{"mailbox settle srv --room lobby --off", 0, "settle {Room:LOBBY Who:srv On:false Force:false}", "no longer settles|srv --off --room|--lost"},
		{"mailbox settle srv --room lobby --off --lost", 0, "settle {Room:LOBBY Who:srv On:false Force:false}; recover LOBBY", "continues without Server"},
		{"mailbox settle srv --room lobby --lost", command.ExitUsage, "", "--lost needs --off"},
	})
	for code, c := range map[chat.Code]mailboxCase{
		chat.CodeInvalid: {status: command.ExitDone, says: "did not need --lost"},
		chat.CodeBusy:    {status: command.ExitFailed, says: "has not been able to continue|Why."},
	} {
		c.args, c.calls = "mailbox remove pi --room lobby --lost", `remove mailbox pi of "LOBBY"; recover LOBBY`
		runMailboxCases(t, func(lobby string) apitest.Mailboxes {
			n := usingMailboxes(lobby)
			n.Recovery = &chat.Error{Code: code, Message: "Why."}
			return n
		}, []mailboxCase{c})
	}
}

func TestAMailboxLinkComesFromAFileOrFromStdin(t *testing.T) {
	n, dir := usingMailboxes(""), t.TempDir()
	for name, text := range map[string]string{"api": apitest.Serve(t, n).Address(), "link": "filed"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for arg, want := range map[string]string{"@" + filepath.Join(dir, "link"): "{Link:filed ", "-": "{Link:piped "} {
		var said strings.Builder
		status := commands.RunIn(t.Context(), command.Env{In: strings.NewReader("piped\n"), Out: &said, Err: &said, Args: []string{"mailbox", "add", arg, "--data", dir}})
		if status != command.ExitDone || !strings.Contains(strings.Join(n.Calls(), ""), want) {
			t.Errorf("%s: exits %d, calls %q, says %s", arg, status, n.Calls(), said.String())
		}
	}
}

func TestMailboxOwnerCommandsManageLinksAndRooms(t *testing.T) {
	limits := chat.MailboxLimits{Bytes: 2e9, FileDays: 30}
	runMailboxCases(t, func(string) apitest.Mailboxes {
		n := apitest.Mailboxes{Node: apitest.New(), Links: []chat.MailboxLink{{ID: "l1", Label: "club\x1b", Link: "tertulia-mailbox:x", Rooms: 1}}}
		n.Answers.Status.Mailbox = &chat.MailboxStatus{Limits: limits, Rooms: []chat.KeptRoom{
			{ID: "aaaaaa11", Name: "club", Link: "l1", Members: 3, Online: 1, Limits: chat.MailboxLimits{Bytes: 5e6, FileDays: -1}, Full: chat.FullForAll, Votes: true},
			{ID: "bbbbbb22", Name: "aaaaaa11"}, {ID: "cccccc33"}, {ID: "dddddd44", Name: "twin\x1b"}, {ID: "eeeeee55", Name: "twin\x1b"},
		}}
		return n
	}, []mailboxCase{
		{"mailbox links", 0, "", "l1  club|used by 1 room|tertulia-mailbox:x"},
		{"mailbox links new club --json", 0, "new link club", `"link":"tertulia-mailbox:x"`},
		{"mailbox links revoke l1", 0, "revoke link l1", "are kept"},
		{"mailbox rooms", 0, "", ", full|1 of 3 devices online, added with link l1, order settled by this mailbox|a private conversation (cccccc33)"},
		{"mailbox rooms --json", 0, "", `"quota_bytes":5000000,"file_days":0`},
		{"mailbox limits", 0, "", "Each room|30 days"},
		{"mailbox limits --quota 2GB", 0, `limits "" {Bytes:2000000000 FileDays:0}`, "Each room"},
		{"mailbox limits --room club --file-days 0", 0, `limits "aaaaaa11" {Bytes:0 FileDays:-1}`, "forever"},
		{"mailbox limits --quota none", command.ExitUsage, "", "--quota cannot"},
		{"mailbox limits --quota much --file-days 3", command.ExitUsage, "", "a size greater than 0"},
		{"mailbox limits --file-days -1", command.ExitUsage, "", "use 0"},
		{"mailbox drop aaaaaa11", command.ExitUsage, "", "would delete club|no message would become final|aaaaaa11 --yes"},
		{"mailbox limits --quota 0", command.ExitUsage, "", "a size greater than 0"},
		{"mailbox limits", 0, "", "club (aaaaaa11) can use up to 5 MB"},
		{"mailbox links revoke club\x1b --json", 0, "revoke link l1", `"revoked":"l1"`},
		{"mailbox links revoke choir", command.ExitFailed, "", "tertulia mailbox links"},
		{"mailbox drop aaaaaa11 --yes", 0, "drop aaaaaa11", "club (aaaaaa11) has been deleted|--lost"},
		{"mailbox drop twin\x1b", command.ExitFailed, "", "dddddd44|eeeeee55"},
		{"mailbox drop nothing", command.ExitFailed, "", "does not store a room"},
		{"status", 0, "", "mailbox: stores 5 rooms|club (aaaaaa11)"},
		{"status --json", 0, "", `"mailbox":{"quota_bytes":2000000000,"file_days":30,"rooms":[`},
	})
	runMailboxCases(t, usingMailboxes, []mailboxCase{{"mailbox rooms", command.ExitUsage, "",
		"This node is not a mailbox."}})
}

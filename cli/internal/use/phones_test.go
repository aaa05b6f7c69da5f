package use

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"rsc.io/qr"

	"tertulia/api/apitest"
	"tertulia/chat"
	"tertulia/cli/internal/command"
)

const pageURL = "http://192.168.1.7:23456/#abcdefghijklmnopqrstuvwxyz234567"

// withPhones returns a node that has a, and the id of its lobby.
func withPhones(t *testing.T, a ...chat.PhoneAddress) (apitest.Phones, string) {
	t.Helper()
	n := apitest.Phones{Node: apitest.New(), Addresses: a, Installers: []string{"a.deb", "b\x1b.exe"}}
	room, err := n.Room(t.Context(), chat.DefaultRoom)
	if err != nil {
		t.Fatal(err)
	}
	return n, room.ID
}

func TestPhonesCommandPrintsURLQRCodeAndWiFiAdvice(t *testing.T) {
	n, _ := withPhones(t, chat.PhoneAddress{URL: pageURL, Others: []string{"http://10.0.0.1:23456/#a"}, Expires: apitest.Start})
	status, out, told := commands.Ask(t, n, "phones", "lobby")
	lines := strings.Split(strings.TrimSuffix(out, "\n"), "\n")
	if status != command.ExitDone || lines[0] != pageURL || lines[len(lines)-1] != wifiAdvice ||
		!strings.Contains(told, "The address expires in ") || !strings.Contains(told, "http://10.0.0.1:23456/#a") {
		t.Fatalf("exits %d, prints\n%s%s", status, out, told)
	}
	code, err := qr.Encode(pageURL, qr.L)
	if err != nil {
		t.Fatal(err)
	}
	rows, size := lines[1:len(lines)-1], code.Size+8
	for y := range size {
		row := []rune(rows[y/2])
		for x := range size {
			if black := row[x] == '█' || row[x] == []rune("▀▄")[y%2]; black != code.Black(x-4, y-4) {
				t.Fatalf("module %d, %d is wrong in\n%s", x, y, out)
			}
		}
	}
}

func TestQRCodeIsBlackOnWhiteInTerminal(t *testing.T) {
	var b strings.Builder
	if err := writeQR(&b, pageURL, true); err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(b.String()) {
		if !strings.HasPrefix(line, "\x1b[38;5;16;48;5;231m    ") || !strings.HasSuffix(line, "    \x1b[0m\n") {
			t.Errorf("a line is %q", line)
		}
	}
}

func TestPhonesCommandPassesItsFlagsToTheNode(t *testing.T) {
	folder, err := filepath.Abs("dist")
	if err != nil {
		t.Fatal(err)
	}
	offer := fmt.Sprintf("offer %q", folder)
	const lobby = "open phones {Room:LOBBY Mine:false Local:false Expires:"
	for _, c := range []struct {
		args, told string
		asked      []string
	}{
		{"", "until it is revoked", []string{lobby + "0s Projector:false}"}},
		{"lobby --expires 2h", "", []string{lobby + "2h0m0s Projector:false}"}},
		{"--room lobby --expires 0", "", []string{lobby + "-1ms Projector:false}"}},
		{"--mine", "can read all your conversations", []string{"open phones {Room: Mine:true Local:false Expires:0s Projector:false}"}},
		{"lobby --projector", "", []string{lobby + "0s Projector:true}"}},
		{"--installers dist", `The web page offers these installers: a.deb, b\x1b.exe`, []string{offer}},
		{"--installers=", "no longer offers installers", []string{`offer ""`}},
		{"lobby --installers dist", "", []string{offer, lobby + "0s Projector:false}"}},
		{"revoke ab12", "", []string{"revoke phones ab12"}},
	} {
		n, room := withPhones(t, chat.PhoneAddress{URL: pageURL, Mine: c.args == "--mine", Projector: c.args == "lobby --projector"})
		status, _, told := commands.Ask(t, n, strings.Fields("phones "+c.args)...)
		asked := strings.Split(strings.ReplaceAll(strings.Join(n.Calls(), "\n"), room, "LOBBY"), "\n")
		if status != command.ExitDone || !strings.Contains(told, c.told) || !slices.Equal(asked, c.asked) {
			t.Errorf("%s exits %d, tells %q and asks %q", c.args, status, told, asked)
		}
	}
}

func TestPhonesSaysWhyThereIsNoAddress(t *testing.T) {
	n, _ := withPhones(t, chat.PhoneAddress{})
	for args, want := range map[string]string{
		"lobby --mine": "not only lobby", "--mine --room lobby": "not only lobby", "nowhere": "nowhere",
		"lobby": "not connected to a network", "--json": "not connected to a network", "--installers \xff": "not UTF-8",
	} {
		if status, out, told := commands.Ask(t, n, strings.Fields("phones "+args)...); status == command.ExitDone || out != "" || !strings.Contains(told, want) {
			t.Errorf("%q exits %d, prints %q and tells %q", args, status, out, told)
		}
	}
	if status, _, told := commands.Run(t, "phones", "--data", t.TempDir()); status != command.ExitFailed || !strings.HasPrefix(told, "No node is running") {
		t.Errorf("without a node it exits %d, and tells %q", status, told)
	}
}

func TestPhonesListShowsAddressesWithTheirVisitors(t *testing.T) {
	ends := time.Date(2026, 5, 1, 12, 0, 0, 0, time.Local)
	n, room := withPhones(t,
		chat.PhoneAddress{ID: "ab12", URL: pageURL, Room: "lobby", Expires: ends, People: []chat.Visitor{
			{Person: chat.Person{Name: "Kim\x1b", ID: "01"}, Came: apitest.Start, Online: true},
			{Person: chat.Person{Name: "Lu", ID: "02"}, Online: true, Waiting: true},
			{Person: chat.Person{Name: "Mo", ID: "03"}},
		}},
		chat.PhoneAddress{ID: "cd34", URL: "http://h/#secret", Mine: true})
	n.Addresses[0].RoomID = room
	lobby := "ab12  lobby, expires on 1 May 2026 at 12:00  " + pageURL + "\n" +
		"  Kim\\x1b            01, here\n  Lu                 02, waiting for approval\n  Mo                 03, away\n"
	for args, want := range map[string]string{"list": lobby + "cd34  all your conversations, never expires, not used yet\n", "list lobby": lobby} {
		if _, out, told := commands.Ask(t, n, strings.Fields("phones "+args)...); out != want {
			t.Errorf("%s prints\n%s%swant\n%s", args, out, told, want)
		}
	}
	_, one, _ := commands.Ask(t, n, "phones", "lobby", "--json")
	_, all, _ := commands.Ask(t, n, "phones", "list", "--json")
	if !strings.HasPrefix(one, `{"url":"`+pageURL+`","id":"ab12",`) || all != one+`{"url":"http://h/#secret","id":"cd34","mine":true,"people":[]}`+"\n" ||
		!strings.Contains(one, `{"name":"Kim\u001b","sender_id":"01","came":"2026-01-02T03:04:05.678Z","online":true,"waiting":false}`) {
		t.Errorf("prints\n%sand lists\n%s", one, all)
	}
}

// serving returns a node where Ana serves Kim, and another Ana, on phones.
func serving() *apitest.Node {
	n := apitest.New()
	n.Answers.Members = []chat.Member{{Name: "n1", Title: "Ana", PeerID: "P1", Self: true, People: []chat.Person{
		{Name: "Ana", ID: "a100000000000000", Owner: true}, {Name: "Kim\x1b", ID: "b200000000000000", Phone: true}, {Name: "Ana", ID: "c300000000000000", Phone: true},
	}}}
	return n
}

func TestPeopleOnPhonesAreListedUnderTheMemberThatServesThem(t *testing.T) {
	const want = ", this computer\n  Kim\\x1b            b200000000000000, on a phone\n  Ana                c300000000000000, on a phone\n"
	if _, out, told := commands.Ask(t, serving(), "members"); !strings.HasSuffix(out, want) {
		t.Errorf("prints\n%s%s", out, told)
	}
	if _, out, told := commands.Ask(t, serving(), "members", "--json"); strings.Count(out, `"phone":true`) != 2 {
		t.Errorf("prints\n%s%s", out, told)
	}
}

func TestRemovingAPersonOnAPhoneNeverHitsAMemberOfTheSameName(t *testing.T) {
	for _, c := range []struct{ who, told, asked string }{
		{"Kim\x1b", `Removed Kim\x1b, who was on a phone.`, "b200000000000000"},
		{"c300000000000000", "Removed Ana, who was on a phone.", "c300000000000000"},
		{"Ana (c300 0000)", "Removed Ana, who was on a phone.", "c300000000000000"},
		{"P1", "Removed Ana (node id n1).", "P1"},
		{"Ana", `2 people are called "Ana": P1 (a computer), c300000000000000 (on a phone).`, ""},
	} {
		n := serving()
		_, out, told := commands.Ask(t, n, "members", "remove", "lobby", c.who)
		asked, _, _ := strings.Cut(strings.TrimPrefix(strings.Join(n.Calls(), ""), "remove "), " ")
		if !strings.HasPrefix(out+told, c.told) || asked != c.asked {
			t.Errorf("%q: tells %q, and removes %q", c.who, out+told, asked)
		}
	}
}

func TestMembersVerifyDoesNotDefaultToPhoneUsersName(t *testing.T) {
	n := serving()
	if _, _, told := commands.Ask(t, n, "members", "verify", "lobby", "Bob"); !strings.HasPrefix(strings.Join(n.Calls(), ""), "compare Ana with Bob") {
		t.Errorf("asks %q, and tells %q", n.Calls(), told)
	}
}

func TestMembersSaysWhetherAPhoneIsHereOrAway(t *testing.T) {
	for _, c := range []struct {
		person     chat.Person
		text, json string
	}{
		{chat.Person{Phone: true, Here: true}, "on a phone, here\n", `"phone":true,"online":true}`},
		{chat.Person{Phone: true, Elsewhere: true}, "on a phone, here\n", `"phone":true,"online":true}`},
		{chat.Person{Phone: true, Away: true}, "on a phone, away\n", `"phone":true,"away":true}`},
		{chat.Person{Phone: true}, "on a phone\n", `"phone":true}`},
	} {
		n := serving()
		n.Answers.Members[0].People = []chat.Person{c.person}
		_, text, _ := commands.Ask(t, n, "members")
		_, json, _ := commands.Ask(t, n, "members", "--json")
		if !strings.HasSuffix(text, c.text) || !strings.Contains(json, c.json) {
			t.Errorf("%+v: prints\n%s%s", c.person, text, json)
		}
	}
}

func TestProjectorAddressIsNotListedAsUnused(t *testing.T) {
	if got := addressWords(chat.PhoneAddress{ID: "ab12", Room: "lobby", Projector: true}); got != "ab12  lobby, on a projector, never expires" {
		t.Errorf("prints %q", got)
	}
}

func TestAMemberThatServesPhonesIsWarnedBeforeLeaving(t *testing.T) {
	phone := []chat.Person{{Phone: true, Away: true}}
	for host, warned := range []bool{true, true, false} {
		n := apitest.New()
		n.Answers.Members = []chat.Member{{PeerID: "desk", Self: true}, {PeerID: "laptop", LinkedTo: "desk"}, {PeerID: "bob", Admin: 1}}
		n.Answers.Members[host].People = phone
		code, _, told := commands.Ask(t, n, "rooms", "leave", "lobby")
		if code != command.ExitDone || strings.Contains(told, "phones") != warned {
			t.Errorf("with a phone at %s: exits %d, tells %q", n.Answers.Members[host].PeerID, code, told)
		}
	}
}

func TestPhonesSaysThatTheMailboxIsDown(t *testing.T) {
	const anywhere = "https://box.example.org/#abc"
	n, _ := withPhones(t, chat.PhoneAddress{URL: pageURL, Anywhere: anywhere, AnywhereDown: true})
	_, _, told := commands.Ask(t, n, "phones", "lobby")
	_, json, _ := commands.Ask(t, n, "phones", "lobby", "--json")
	if !strings.Contains(told, "does not work now: "+anywhere) || !strings.Contains(json, `"anywhere_down":true`) {
		t.Errorf("tells %s and prints %s", told, json)
	}
}

func TestVisitorConnectedThroughAnotherMemberIsListedAsHere(t *testing.T) {
	a := chat.PhoneAddress{People: []chat.Visitor{{Person: chat.Person{Name: "Kim", Elsewhere: true}}}}
	if got := addressWords(a); !strings.HasSuffix(got, ", here through another member") || !addressLines([]chat.PhoneAddress{a})[0].People[0].Elsewhere {
		t.Error(got)
	}
}

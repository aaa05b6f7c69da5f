//go:build e2e

package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/internal/web/webtest"
	"tertulia/node/invite"
)

// forEachRelease runs a test with the program of each release. `make compat` builds them,
// names them in E2E_RELEASES, and runs the tests that have OfARelease in their names.
func forEachRelease(t *testing.T, test func(t *testing.T, release string)) {
	programs := os.Getenv("E2E_RELEASES")
	if programs == "" {
		t.Skip("E2E_RELEASES is not set: run make compat")
	}
	for _, release := range filepath.SplitList(programs) {
		t.Run(filepath.Base(release), func(t *testing.T) {
			t.Parallel()
			test(t, release)
		})
	}
}

// with returns m with the commands and the chat of another program; "" is the one under test.
func (m *member) with(release string) *member {
	other := *m
	other.release = release
	return &other
}

// shares sends a file with a text, and returns the id of the final message.
func (m *member) shares(username, room, path, text string) string {
	m.t.Helper()
	m.types(username, room, fmt.Sprintf(`{"file":%q,"text":%q}`, path, text))
	return m.settles(room, text).ID
}

// saves checks that the file of a message has the bytes of the file at path.
func (m *member) saves(username, room, id, path string) {
	m.t.Helper()
	c := m.attach(username, "--room", room)
	defer c.kill()
	saved := c.getFile(id)
	c.untilFile(id, "here")
	sameBytes(m.t, path, saved)
}

// sameHistory waits until all is final in a room, and all members read the same there.
func sameHistory(t *testing.T, room string, members ...*member) {
	t.Helper()
	stands(t, "all is final in "+room, room, members, func(s standing) bool { return s.Tentative == 0 })
	eventually(t, "all read the same in "+room, func() bool {
		first := members[0].historyOf(room)
		return !slices.ContainsFunc(members[1:], func(m *member) bool {
			h := m.historyOf(room)
			return !h.beginsWith(first) || !first.beginsWith(h)
		})
	})
}

// refusedNothing checks that a node took all that the others sent.
func (m *member) refusedNothing() {
	m.t.Helper()
	var status struct{ Refused map[string]int }
	must(m.t, json.Unmarshal([]byte(m.command("status", "--json")), &status))
	delete(status.Refused, "duplicate") // several members pass the same entry on
	if len(status.Refused) > 0 {
		m.t.Errorf("%s has refused %v", m.name, status.Refused)
	}
}

// shown returns the JSON values that commands print about all that a node keeps, by command.
func (m *member) shown() map[string]any {
	m.t.Helper()
	commands := []string{"rooms", "search olá"}
	for _, room := range keptRooms {
		commands = append(commands, "history "+room, "members "+room, "invite list --room "+room)
	}
	shown := make(map[string]any)
	for _, command := range commands {
		var values []any
		for d := json.NewDecoder(strings.NewReader(m.command(strings.Fields(command + " --json")...))); d.More(); {
			var value any
			must(m.t, d.Decode(&value))
			values = append(values, value)
		}
		shown[command] = values
	}
	return shown
}

// lacks names the values of was that is does not have in their places. Objects may have gained fields.
func lacks(place string, was, is any) (missing []string) {
	switch was := was.(type) {
	case map[string]any:
		object, _ := is.(map[string]any)
		for key, value := range was {
			missing = append(missing, lacks(place+"."+key, value, object[key])...)
		}
	case []any:
		list, _ := is.([]any)
		if len(list) != len(was) {
			return []string{fmt.Sprintf("%s had %d items, and has %d", place, len(was), len(list))}
		}
		for i := range was {
			missing = append(missing, lacks(fmt.Sprintf("%s[%d]", place, i), was[i], list[i])...)
		}
	default:
		if withoutTicket(was) != withoutTicket(is) {
			return []string{fmt.Sprintf("%s was %v, and is %v", place, was, is)}
		}
	}
	return missing
}

// withoutTicket returns an invite as the releases print it while the search is off, and any other value unchanged.
func withoutTicket(value any) any {
	text, _ := value.(string)
	link, err := invite.Parse(text, time.Time{})
	if err != nil || text != link.String() {
		return value
	}
	link.Ticket = ""
	return link.String()
}

// A release writes rooms of both orders under a passphrase. The program under test opens
// what a crash leaves, what a proper end leaves, and a backup.
func TestDataOfAReleaseOpensIntactAfterShutdownCrashOrRestore(t *testing.T) {
	forEachRelease(t, func(t *testing.T, release string) {
		dir, file := t.TempDir(), randomFile(t, 300<<10)
		phrase, backup := filepath.Join(dir, "phrase"), filepath.Join(dir, "backup")
		must(t, os.WriteFile(phrase, []byte("cinco maçãs on a table\n"), 0o600))
		locked := []string{"--passphrase-file", phrase}
		ana, bob := newMember(t, "ana").with(release), newMember(t, "bob").with(release)
		ana.up(append(locked, "--bootstrap", "--ordering", "leader")...)
		ana.command("rooms", "create", "Café", "--ordering", "lamport")
		bob.up()
		files := make(map[string]string) // the id of a message, by room
		for _, room := range keptRooms {
			bob.command("rooms", "join", strings.TrimSpace(ana.command("invite", "--room", room)), "--wait", patience.String())
			ana.doesEverything("Ana", room, "once")
			bob.doesEverything("Bob", room, "once")
			files[room] = bob.shares("Bob", room, file, "a film")
			ana.types("Ana", room, fmt.Sprintf(`{"pin":%q}`, ana.settles(room, "a film").ID))
			ana.saves("Ana", room, files[room], file)
		}
		bob.stop() // nothing that is lost can come again from him
		ana.command(append([]string{"backup", backup}, locked...)...)
		ana.kill()
		crashed := filepath.Join(dir, "crashed")
		run(t, "", "cp", "-a", ana.dir, crashed)
		ana.up(locked...)
		was := ana.shown()
		ana.stop()

		for name, prepare := range map[string]func(*member){
			"after its end": func(m *member) { m.dir = ana.dir },
			"after a crash": func(m *member) { m.dir = crashed },
			"from a backup": func(m *member) { m.command(append([]string{"restore", backup}, locked...)...) },
		} {
			t.Run(name, func(t *testing.T) {
				now := newMember(t, ana.name)
				now.addr = ana.addr // invites name it
				prepare(now)
				now.up(locked...)
				for _, missing := range lacks("", was, now.shown()) {
					t.Error(missing)
				}
				for _, room := range keptRooms {
					now.saves("Ana", room, files[room], file)
					now.say("Ana", "and on we go", 1, "--room", room)
				}
			})
		}
	})
}

// Each version invites the other one, leads it and follows it, in both orders. The third
// member has the version of the first, and is invited by the second.
func TestTheNodeOfAReleaseSharesRoomsWithNewOnes(t *testing.T) {
	forEachRelease(t, func(t *testing.T, release string) {
		for _, ordering := range orderings {
			t.Run(ordering+", made by the release", func(t *testing.T) { shareRoom(t, ordering, release, "") })
			t.Run(ordering+", made by this version", func(t *testing.T) { shareRoom(t, ordering, "", release) })
		}
	})
}

func TestTheNodeOfAReleaseReceivesMessagesFromPhoneUsers(t *testing.T) {
	forEachRelease(t, func(t *testing.T, release string) {
		old, host := newMember(t, "old").with(release), newMember(t, "host")
		host.up("--web", fmt.Sprintf("127.0.0.1:%d", freePort(t)), "--join", old.up("--bootstrap").Invite)
		old.say("Ana", "before", 1)
		host.settles("lobby", "before 0")
		ctx, cancel := context.WithTimeout(t.Context(), patience)
		defer cancel()
		kim, err := webtest.Open(ctx, host.phoneAddress("lobby").URL, webtest.Person{Name: "Kim"})
		must(t, err)
		must(t, kim.Until(func() bool { return kim.Row("before 0") != nil }))
		must(t, kim.Say(kim.Look(), webtest.Object{"call": "typing", "room": kim.Head.Room}, webtest.Object{"call": "read", "text": kim.Mark},
			webtest.Object{"call": "send", "draft": kim.Draft("from a phone")}))
		if l := old.settles("lobby", "from a phone"); l.Sender != "Kim" {
			t.Errorf("the release reads %+v", l)
		}
		host.command("members", "remove", "lobby", "Kim")
		host.say("Bea", "after", 1)
		if old.settles("lobby", "after 0").Hash != host.settles("lobby", "after 0").Hash {
			t.Error("the orders differ")
		}
		old.refusedNothing()
	})
}

func TestTheNodeOfAReleaseKeepsTheOrderWhenPeopleAreMerged(t *testing.T) {
	forEachRelease(t, func(t *testing.T, release string) {
		old, host := newMember(t, "old").with(release), newMember(t, "host")
		old.up("--join", host.up("--web", fmt.Sprintf("127.0.0.1:%d", freePort(t)), "--bootstrap").Invite)
		host.say("Bea", "before", 1)
		ctx, cancel := context.WithTimeout(t.Context(), patience)
		defer cancel()
		opens := func(who webtest.Person) *webtest.Page {
			p, err := webtest.Open(ctx, host.phoneAddress("lobby").URL, who)
			must(t, err)
			must(t, p.Until(func() bool { return p.Entered.Name != "" || p.ClaimNumber != "" }))
			return p
		}
		opens(webtest.Person{Name: "Kim"})
		opens(webtest.Person{Name: "Kim 2"})
		browser := opens(webtest.Person{Name: "Kim", Key: "new", Claim: true})
		host.command("members", "merge", "lobby", "Kim 2", "Kim")
		host.command("members", "confirm", "lobby", "Kim", browser.ClaimNumber)
		must(t, browser.Until(func() bool { return browser.Continued.Seed != nil }))
		host.say("Bea", "after", 1)
		if old.settles("lobby", "after 0").Hash != host.settles("lobby", "after 0").Hash {
			t.Error("the orders differ")
		}
		old.refusedNothing()
	})
}

func shareRoom(t *testing.T, ordering, first, second string) {
	n1, n2, n3 := newMember(t, "n1").with(first), newMember(t, "n2").with(second), newMember(t, "n3").with(first)
	members := []*member{n1, n2, n3}
	file := randomFile(t, 2<<20)
	n1.up(append(slices.Clone(quick), "--bootstrap", "--ordering", ordering)...)
	for i, m := range members[1:] { // a newcomer fetches the history and a file from the other version
		inviter, text := members[i], "a film for "+m.name
		id := inviter.shares(inviter.name, "lobby", file, text)
		m.up(quick...)
		m.joins(inviter.command("invite"), "joined")
		m.settles("lobby", text)
		m.saves(m.name, "lobby", id, file)
	}
	until(t, "n3 leads", patience, members, ledBy("n3", 3))
	for _, m := range members {
		m.doesEverything(m.name, "lobby", "together")
	}
	n3.kill()
	until(t, "n2 leads", patience, members[:2], func(s standing) bool { return s.Leader == "n2" })
	for _, m := range members[:2] {
		m.doesEverything(m.name, "lobby", "meanwhile")
	}
	n3.up(quick...)
	sameHistory(t, "lobby", members...)
	for _, m := range members {
		m.refusedNothing()
	}
}

func TestTheChatOfAReleaseWorksWithANewNodeAndTheReverse(t *testing.T) {
	forEachRelease(t, func(t *testing.T, release string) {
		for name, c := range map[string]struct{ node, client string }{"its chat": {"", release}, "its node": {release, ""}} {
			t.Run(name, func(t *testing.T) {
				node, file := newMember(t, "ana").with(c.node), randomFile(t, 300<<10)
				node.up("--bootstrap")
				client := node.with(c.client)
				client.command("rooms", "create", "Café", "--ordering", "leader")
				for _, room := range keptRooms {
					client.command("invite", "--room", room)
					client.doesEverything("Ana", room, "once")
					client.saves("Ana", room, client.shares("Ana", room, file, "a film"), file)
					sameHistory(t, room, node, client)
				}
				for _, missing := range lacks("", node.with(release).shown(), node.with("").shown()) {
					t.Error(missing)
				}
			})
		}
	})
}

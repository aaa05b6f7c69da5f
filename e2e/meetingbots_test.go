//go:build e2e

package e2e

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// pipes sends lines through a chat that must succeed, and checks that it prints each of want.
func (m *member) pipes(username, lines string, want ...string) string {
	m.t.Helper()
	cmd := exec.Command(m.program(), "chat", "--data", m.dir, "--username", username)
	if strings.HasPrefix(lines, "{") {
		cmd.Args = append(cmd.Args, "--json")
	}
	cmd.Env, cmd.Stdin = cleanEnv(), strings.NewReader(lines)
	out, err := cmd.CombinedOutput()
	if m.t.Logf("%s\n%s", lines, out); err != nil {
		m.t.Fatalf("%q: %v", lines, err)
	}
	for _, part := range want {
		if !strings.Contains(string(out), part) {
			m.t.Errorf("%q does not show %q", lines, part)
		}
	}
	return string(out)
}

// opensCard sends a JSON line that opens a card, and returns the card's id.
func (m *member) opensCard(username, object string) string {
	m.t.Helper()
	c := m.attach(username)
	defer c.kill()
	fmt.Fprintln(c.stdin, object)
	return c.expect("the card's id", 1, event("sent")).ID
}

func TestAChairHoldsAFormalMeetingInTheTerminal(t *testing.T) {
	n1 := newMember(t, "n1")
	n1.up("--bootstrap")
	n1.pipes("Bob", "Hello")
	file := writtenFile(t, "members.csv", []byte("Flat;Name;Shares\r\n101;Ana;1\r\n102;Bob;1\r\n103;Jos\xe9;2,5\r\n"))
	n1.pipes("Ana", "/roll "+file+"\n/enrol Eva=3\n/strike eva\n/quorum >50%\n/present Ana\n/present Bob\n/proxy josé | ana\n/roll", "José — 2.5", "4.5 of 4.5")
	n1.pipes("Ana", "/agenda Assembly | Welcome | Building\n/draft 2 Mend the roof | For 9,000.\n/draft 2.1 Use clay\n/revise 2.1 Mend the attic\n/begin 2\n/show roll\n/agenda",
		"2. Building ← now", "2.1 Mend the attic", "For 9,000.", "2.1.1 Use clay")
	n1.pipes("Ana", "/put 2.1.1\n/void Opened too early", "Opened too early")
	n1.pipes("Ana", "/drop 2.1.1\n/put 2.1 --majority=two-thirds\n/vote against\n/vote for | josé\n/close", "For — 2.5", "Carried")
	n1.pipes("Ana", "/elect Board --live --seats=2 --quorum=1 | A | B | C\n/vote 1,2\n/vote abstain | José")
	n1.pipes("Bob", "/vote A, C")
	n1.pipes("Ana", "/close", "Elected: A", "Tie for the last seat: B, C")
	n1.pipes("Ana", "/runoff --tellers=Bob\n/tally 3.5 1 0", "1. B — 3.5", "/attest")
	n1.pipes("Bob", "/attest 3.5 1 0", "/close ends the vote")
	n1.pipes("Ana", "/close", "Elected: B", "Counted on paper")
	if list := n1.command("cards"); strings.Count(list, "\n") != 6 {
		t.Errorf("the cards are\n%s", list)
	}
}

func TestALongRollIsEditedInTheTerminalAndReachesBotsWhole(t *testing.T) {
	n1 := newMember(t, "n1")
	n1.up("--bootstrap")
	var names []byte
	for i := range 600 {
		names = fmt.Appendf(names, "Member %d\n", i)
	}
	n1.pipes("Ana", "/roll "+writtenFile(t, "members.txt", names)+"\n/present member 599", "1 of 600")
	n1.pipes("Bot", `{"text":"Hello"}`, `{"name":"Member 599","weight":1,"present":true}`)
}

func TestABotHoldsAnElection(t *testing.T) {
	n1 := newMember(t, "n1")
	n1.up("--bootstrap")
	n1.pipes("Bob", "Hello")
	id := n1.opensCard("Ana", `{"election":"Board","candidates":["Ana","Bo","Cy"],"seats":2}`)
	bob := n1.attach("Bob")
	fmt.Fprintf(bob.stdin, `{"vote":%q,"choices":[1,2,3]}`+"\n", id)
	if refusal := bob.expect("the refusal", 1, event("error")); !strings.Contains(refusal.Message, "selects 3 candidates") {
		t.Errorf("Bob is told %+v", refusal)
	}
	n1.pipes("Bob", fmt.Sprintf(`{"vote":%q,"choices":[1,3]}`, id))
	n1.pipes("Ana", fmt.Sprintf(`{"vote":%q,"choices":[1,2]}`+"\n"+`{"close":%[1]q}`, id), `{"event":"election"`, `"counts":[2,1,1]`, `"elected":[1],"tied":[2,3]`)

	n1.opensCard("Ana", `{"roll":"Members","voters":["Ana",{"name":"Cy","weight":2.5,"proxy":"Ana"}]}`)
	id = n1.opensCard("Ana", `{"decision":"Buy a bell?","quorum":2}`)
	n1.pipes("Ana", fmt.Sprintf(`{"vote":%q,"choices":[2]}`+"\n"+`{"vote":%[1]q,"choices":[1],"for":"Cy"}`+"\n"+`{"close":%[1]q}`, id),
		`{"event":"roll"`, `{"event":"poll"`, `"counts":[1,1,0]`, `"weights":{"counts":[2.5,1,0]`, `"verdict":"carried"`)
}

func TestTheNodeOfAReleaseReadsAFormalMeetingAsText(t *testing.T) {
	forEachRelease(t, func(t *testing.T, release string) {
		old, ana := newMember(t, "old").with(release), newMember(t, "ana")
		old.up("--join", ana.up("--bootstrap").Invite)
		old.say("Bob", "before", 1)
		ana.settles("lobby", "before 0")
		ana.pipes("Ana", "/enrol Ana | Eva=2.5\n/proxy Eva | Ana\n/agenda Assembly | Building\n/draft 1 Mend the roof | For 9,000.\n/begin\n/put 1.1\n/vote for | Eva\n/close")
		ana.pipes("Ana", "/elect --seats=2 Board | A | B | C\n/vote 1,2\n/close")
		ana.pipes("Ana", "/motion --tellers=Ana Sell the van\n/tally 1 2.5 0\n/attest 1 2.5 0\n/close")
		ana.pipes("Ana", "/motion Buy a bell\n/void Too early")
		for _, text := range []string{
			"👥 Members\n1. Ana\n2. Eva", "📋 Assembly\n1. Building", "Mend the roof\nFor 9,000.", "For: 2.5", "Board\nSeats: 2\n1. A", "Elected: A, B", "Counted on paper", "Too early",
		} {
			old.listsText(text)
		}
		old.say("Bob", "after", 1)
		if old.settles("lobby", "after 0").Hash != ana.settles("lobby", "after 0").Hash {
			t.Error("the orders differ")
		}
		old.refusedNothing()
	})
}

// A node that has restarted does not know the versions of absent members.
func TestTheNodeOfAReleaseReadsTheResultOfAVoteThatItMissed(t *testing.T) {
	forEachRelease(t, func(t *testing.T, release string) {
		old, ana := newMember(t, "old").with(release), newMember(t, "ana")
		old.up("--join", ana.up("--bootstrap").Invite)
		old.say("Bob", "before", 1)
		ana.settles("lobby", "before 0")
		old.stop()
		ana.stop()

		ana.up()
		ana.pipes("Ana", "/enrol Ana | Eva\n/motion --tellers=Ana Sell the van\n/tally 2 0 0\n/attest 2 0 0\n/close")
		ana.listsText("Counted on paper")
		old.up()
		old.listsText("Counted on paper")
	})
}

func TestTheNodeOfAReleaseWithFormalMeetingsSignsTheirMinutes(t *testing.T) {
	forEachRelease(t, func(t *testing.T, release string) {
		old, ana := newMember(t, "old").with(release), newMember(t, "ana")
		if !hasFormalMeetings(release) {
			t.Skip("this release has no formal meetings")
		}
		old.up("--join", ana.up("--bootstrap").Invite)
		old.say("Bob", "before", 1)
		ana.settles("lobby", "before 0")
		ana.pipes("Ana", "/enrol Ana | Bob\n/motion Sell the van\n/vote for\n/close")
		old.listsText("Carried")

		id := strings.Fields(ana.command("minutes", "new", "lobby", "Assembly"))[0]
		ana.say("Ana", "after", 1)
		old.settles("lobby", "after 0")
		old.command("minutes", "sign", "lobby", id)
	})
}

func TestTheNodeOfAReleaseHasItsBallotEnteredUnlessItCanVote(t *testing.T) {
	forEachRelease(t, func(t *testing.T, release string) {
		old, ana := newMember(t, "old").with(release), newMember(t, "ana")
		old.up("--join", ana.up("--bootstrap").Invite)
		old.say("Bob", "before", 1)
		ana.settles("lobby", "before 0")
		ana.pipes("Ana", "/enrol Ana | Bob | Eva\n/proxy Eva | Bob\n/present Ana\n/present Bob\n/motion Sell the van")
		const ballots = "/vote against as Bob\n/vote against as Eva"
		if filepath.Base(release) != "after-timers" { // only that build votes, and yet rejects ballots that the chair enters
			ana.pipes("Ana", ballots+"\n/close")
			old.listsText("Against: 2")
			return
		}
		chair := ana.attach("Ana")
		fmt.Fprintln(chair.stdin, ballots)
		chair.expect("the cause of both refusals", 2, func(l line) bool {
			return strings.Contains(l.Message, "older version")
		})
	})
}

func hasFormalMeetings(release string) bool {
	help, _ := exec.Command(release, "minutes", "new", "--help").Output() // fails in a release without minutes
	return strings.Contains(string(help), "--secretary")
}

// listsText waits until the history has a message that contains text.
func (m *member) listsText(text string) {
	m.t.Helper()
	eventually(m.t, fmt.Sprintf("%q at %s", text, m.name), func() bool {
		return slices.ContainsFunc(m.listed(), func(l line) bool {
			return l.Event == "message" && strings.Contains(l.Text, text)
		})
	})
}

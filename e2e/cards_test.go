//go:build e2e

package e2e

import (
	"fmt"
	"os/exec"
	"strings"
	"testing"
)

func TestAMemberWhoWasCutOffDuringAVoteIsToldAndHasTheSameResult(t *testing.T) {
	members := peers(t, "n1", "n2", "n3")
	n1, n2, n3 := members[0], members[1], members[2]
	counted := func(counts [2]int, state string) func(line) bool {
		return func(l line) bool { return l.Event == "poll" && l.Counts == counts && l.State == state }
	}
	ana, bob, cid := n1.attach("Ana"), n2.attach("Bob"), n3.attach("Cid")
	fmt.Fprintln(ana.stdin, `{"poll":"Lunch?","options":["soup","salad"]}`)
	id := cid.expect("the poll", 1, event("poll")).ID
	vote := func(p *process, choice int) {
		fmt.Fprintf(p.stdin, `{"vote":%q,"choices":[%d],"client_id":"vote %[2]d"}`+"\n", id, choice)
	}
	vote(cid, 1)
	for _, p := range []*process{ana, bob, cid} {
		p.expect("Cid's vote", 1, counted([2]int{1, 0}, "tentative"))
		p.expect("the final vote", 1, func(l line) bool { return l.Event == "move" && l.ClientID == "vote 1" && l.State == "final" })
	}

	cid.kill()
	n3.kill()
	vote(ana, 2)
	vote(bob, 2)
	result := [2]int{1, 2}
	ana.expect("all votes", 1, counted(result, "tentative"))
	closer := n1.chat("Ana", "--wait", patience.String())
	fmt.Fprintf(closer.stdin, `{"close":%q}`+"\n", id)
	closer.stdin.Close()
	if status := closer.wait(); status != 0 || closer.count(counted(result, "final")) != 1 {
		t.Fatalf("the chat that closed exits %d after %+v", status, closer.lines)
	}
	bob.expect("the result", 1, counted(result, "final"))

	n1.stop()
	n2.stop()
	n3.up(quick...)
	cid = n3.attach("Cid")
	vote(cid, 2)
	cid.expect("the vote that nobody else has", 1, counted([2]int{0, 1}, "tentative"))
	n1.up(quick...)
	n2.up(quick...)
	cid.expect("the result, without the late vote", 1, func(l line) bool { return counted(result, "final")(l) && l.Closed && l.Late })
	if told := cid.expect("the refusal", 1, event("error")); told.ClientID != "vote 2" || !strings.Contains(told.Message, "does not count") {
		t.Errorf("Cid is told %+v", told)
	}
	cid.stdin.Close()
	if status := cid.wait(); status != 1 {
		t.Errorf("the chat whose vote was late exits %d", status)
	}
	for _, m := range members {
		if got := m.command("cards", "lobby", id, "--json"); !strings.Contains(got, `"counts":[1,2]`) || !strings.Contains(got, `"state":"final"`) {
			t.Errorf("%s has %s", m.name, got)
		}
	}
	for i, l := range n3.listed() {
		if l.Index != uint64(i+1) || l.Event == "message" && l.ID == id && l.Card != "poll" {
			t.Fatalf("line %d of the history is %+v", i+1, l)
		}
	}
}

func TestAPersonHoldsAMeetingInTheTerminal(t *testing.T) {
	n1 := newMember(t, "n1")
	n1.up("--bootstrap")
	for _, step := range []struct{ lines, want string }{
		{"/poll Lunch? | soup | salad\n/vote salad\n/close", "\n--   2. salad — 1 (Ana) ← you\n"},
		{"/decide --quorum=1 Buy a bell?\n/vote for\n/close", "Carried"},
		{"/speakers\n/hand\n/time 2m\n/next Ana\n/speakers", "2:00"},
		{"/questions\n/ask Why?\n/upvote 1\n/cards", "1. Why? — 1 (Ana) ← you"},
		{"/minutes Today\n/sign\n/sign", "1 signature"},
	} {
		cmd := exec.Command(n1.program(), "chat", "--data", n1.dir, "--username", "Ana")
		cmd.Env, cmd.Stdin = cleanEnv(), strings.NewReader(step.lines)
		out, err := cmd.CombinedOutput()
		if err != nil || !strings.Contains(string(out), step.want) || strings.Contains(string(out), "Ana took part in ") {
			t.Errorf("%q does not show %q: %v\n%s", step.lines, step.want, err, out)
		}
	}
	list := n1.command("cards")
	id, _, _ := strings.Cut(list, " ")
	if csv := n1.command("cards", "lobby", id, "--csv"); strings.Count(list, "\n") != 5 || !strings.Contains(csv, "salad") {
		t.Errorf("the cards are\n%s%s", list, csv)
	}
}

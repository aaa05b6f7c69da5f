//go:build e2e

package e2e

import (
	"slices"
	"strings"
	"testing"
)

func TestClassModeMakesTeacherTheOnlyVoterAndInviter(t *testing.T) {
	teacher, ana, bob, eva := newMember(t, "n1"), newMember(t, "n2"), newMember(t, "n3"), newMember(t, "n4")
	pupils := []*member{ana, bob, eva}
	invite := teacher.up(append(quick, "--bootstrap")...).Invite
	for _, p := range pupils {
		p.up(append(quick, "--join", invite, "--priority", "9")...)
		p.expect("the room", 1, func(l line) bool { return l.Event == "room" && l.State == "joined" })
	}
	eventually(t, "pupils vote", func() bool { return len(teacher.standing().Voters) == 3 })

	teacher.command("rooms", "class", "lobby", "on")
	for _, p := range pupils {
		p.tells("rule")
	}
	asks := start(t, nil, built(t, "E2E_HEADLESS"), "invite", "--data", ana.dir)
	if status := asks.wait(); status != 1 || !strings.Contains(asks.stderr.String(), "Only an administrator of lobby can invite people.") {
		t.Errorf("a pupil invites, with status %d: %s", status, asks.stderr.String())
	}
	eventually(t, "the teacher votes alone", func() bool { return slices.Equal(teacher.standing().Voters, []string{"n1"}) })

	ana.kill()
	bob.kill()
	eva.say("Eva", "still here", 1)
	teacher.settles("lobby", "still here 0")
	eva.settles("lobby", "still here 0")

	teacher.command("rooms", "class", "lobby", "off")
	ana.up(quick...)
	ana.settles("lobby", "still here 0")
	eventually(t, "pupils vote again", func() bool { return len(teacher.standing().Voters) == 3 })
	if invite := ana.command("invite"); !strings.HasPrefix(invite, "tertulia:") {
		t.Errorf("the invite of a pupil is %q", invite)
	}
}

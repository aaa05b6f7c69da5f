//go:build e2e

package e2e

import (
	"fmt"
	"testing"
)

// A member is removed. Its old invite lets nobody in any more, the history of all says
// so, and a new invite of whoever made the room brings it back.
func TestRemovedMemberCanRejoinOnlyWithNewInvite(t *testing.T) {
	a, b, c := newMember(t, "n1"), newMember(t, "n2"), newMember(t, "n3")
	old := a.up("--bootstrap").Invite
	for _, m := range []*member{b, c} {
		m.up("--join", old)
		m.expect("the room", 1, func(l line) bool { return l.Event == "room" && l.State == "joined" })
	}
	c.say("Carla", "before", 1, "--until", "final")
	c.stop()
	a.command("members", "remove", "lobby", "n3")
	for _, m := range []*member{a, b} {
		m.tells("removed")
	}

	again := newMember(t, "n4") // the same person, with a fresh data directory
	again.up()
	again.joins(old, "failed")

	c.up() // is told when it meets the others
	eventually(t, "it is told", func() bool {
		talk := c.chat("Carla")
		fmt.Fprintln(talk.stdin, "still here?")
		talk.stdin.Close()
		status := talk.wait()
		return status == 1 && talk.count(func(l line) bool { return l.Message == "n1 removed you from lobby." }) > 0
	})
	c.joins(a.command("invite"), "joined")
	c.say("Carla", "after", 1, "--until", "final")
	a.say("Ana", "welcome", 1, "--until", "final")
	for _, m := range []*member{a, b, c} {
		m.has("lobby", "after 0")
		m.has("lobby", "welcome 0")
		m.tells("removed")
	}
}

//go:build e2e

package e2e

import (
	"slices"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/client"
)

func TestTheNodeOfAReleaseReadsAPollAsTextAndCountsItAfterItsUpgrade(t *testing.T) {
	forEachRelease(t, func(t *testing.T, release string) {
		old, ana := newMember(t, "old").with(release), newMember(t, "ana")
		ana.up("--join", old.up("--bootstrap").Invite)
		old.shares("Bob", "lobby", writtenFile(t, "menu.txt", []byte("soup, salad")), "the menu")
		ana.settles("lobby", "the menu")
		node, err := client.Local(ana.dir)
		must(t, err)
		defer node.Close()
		send := func(d chat.Draft) string {
			d.Room, d.UntilFinal = "lobby", true
			sent, err := node.Send(t.Context(), d)
			must(t, err)
			return sent.ID
		}
		id := send(chat.Draft{Username: "Ana", Card: &chat.CardSpec{Type: chat.CardPoll, Title: "Lunch?", Options: []string{"soup", "salad"}}})
		old.settles("lobby", "📊 Lunch?\n1. soup\n2. salad")
		before := old.command("history", "lobby")
		for i := range 21 {
			send(chat.Draft{Username: "Ana", Kind: chat.KindMove, ReplyTo: id, Move: &chat.Move{Do: chat.DoVote, Choices: []int{2 - i%2}}})
		}
		send(chat.Draft{Username: "Ana", Kind: chat.KindMove, ReplyTo: id, Move: &chat.Move{Do: chat.DoClose}})
		if _, err := countedPoll(old); chat.CodeOf(err) == chat.CodeLater { // the release knows no cards
			old.settles("lobby", "📊 Result\nsoup: 0\nsalad: 1")
			if after := old.command("history", "lobby"); strings.Count(after, "\n") != strings.Count(before, "\n")+3 {
				t.Errorf("beside the result, the release prints more:\n%s", after)
			}
		} else {
			awaitCountedPoll(old, "the release counts")
		}
		old.refusedNothing()

		ana.stop()
		old.stop()
		upgraded := old.with("")
		upgraded.up()
		awaitCountedPoll(upgraded, "the upgraded node counts")
	})
}

// countedPoll reports whether the newest card at m has its final result, one vote for the second option.
func countedPoll(m *member) (bool, error) {
	node, err := client.Local(m.dir)
	must(m.t, err)
	defer node.Close()
	cards, err := node.Cards(m.t.Context(), chat.CardQuery{Room: "lobby", Newest: 1})
	return slices.ContainsFunc(cards, func(c chat.Card) bool { return c.State == chat.Final && c.Voted == 1 && c.Items[1].Count == 1 }), err
}

func awaitCountedPoll(m *member, what string) {
	eventually(m.t, what, func() bool {
		counted, err := countedPoll(m)
		must(m.t, err)
		return counted
	})
}

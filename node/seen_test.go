package node

import (
	"slices"
	"testing"
	"time"

	"tertulia/chat"
)

func TestOfflineMembersLastSeenTimeSurvivesRestart(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		allConnected(a, b)
		seen := func() time.Time {
			members := must(a.Members(t.Context(), lobby))(t)
			return members[slices.IndexFunc(members, func(m chat.Member) bool { return !m.Self })].Seen
		}
		b.stop()
		a.until("he was seen", func() bool { return !seen().IsZero() })
		a.stop()
		if a = a.again(); seen().IsZero() {
			t.Error("a restart has forgotten when he was seen")
		}
		b.again()
		a.until("he is there", func() bool { return seen().IsZero() })
	})
}

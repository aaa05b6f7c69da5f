package node

import (
	"slices"
	"sync/atomic"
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

func TestMessageThatComesThroughAnotherMemberUpdatesLastSeen(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3")
		a, b, c := nodes[0], nodes[1], nodes[2]
		allConnected(a, b, c)
		switchOff(a, b, c)
		time.Sleep(aWeek)
		written := time.Now()
		b.workAlone(func() { b.say("still here") })
		meetBriefly(b, c)
		switchOn(c, a)
		time.Sleep(meetingTime)
		members := must(a.Members(t.Context(), lobby))(t)
		seen := members[slices.IndexFunc(members, func(m chat.Member) bool { return m.Name == "n2" })].Seen
		if seen.Before(written) {
			t.Errorf("the member was last seen at %v, but wrote after %v", seen, written)
		}
	})
}

func TestAListOfMembersThatFollowsTheChangesHasTheLastSeenTimes(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3")
		a, b, c := nodes[0], nodes[1], nodes[2]
		allConnected(a, b, c)
		switchOff(a, b, c)
		time.Sleep(aWeek)
		b.workAlone(func() { b.say("still here") })
		meetBriefly(b, c)
		switchOn(a)
		var shown atomic.Pointer[[]chat.Member]
		changes := a.Changes(t.Context())
		go func() {
			for change := range changes {
				if members, err := a.Members(t.Context(), lobby); err == nil && (change.Node || change.All) {
					shown.Store(&members)
				}
			}
		}()
		wantCurrent := func(when string) {
			time.Sleep(meetingTime)
			for i, m := range must(a.Members(t.Context(), lobby))(t) {
				if got := (*shown.Load())[i].Seen; !got.Equal(m.Seen) {
					t.Errorf("%s, %s is shown as last seen at %v, want %v", when, m.Name, got, m.Seen)
				}
			}
		}
		switchOn(c)
		wantCurrent("after a message came through another member")
		switchOff(c)
		wantCurrent("after a member quit")
	})
}

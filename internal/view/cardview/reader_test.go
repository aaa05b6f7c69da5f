package cardview

import (
	"strings"
	"testing"
	"time"

	"tertulia/chat"
)

func TestOnlyOpenCardShowsClosingTime(t *testing.T) {
	c := poll()
	c.Until = member.Now.Add(time.Minute)
	if v := Of(&c, member); v.ClosesMS != c.Until.UnixMilli() {
		t.Errorf("it closes at %d", v.ClosesMS)
	}
	c.Closed = true
	if v := Of(&c, member); v.ClosesMS != 0 {
		t.Errorf("a closed card closes at %d", v.ClosesMS)
	}
}

func TestVoteIsShownAsLateOnlyOnceCloseIsFinal(t *testing.T) {
	c := poll()
	c.Closed, c.Late = true, true
	early := Of(&c, member)
	c.State = chat.Final
	if final := Of(&c, member); early.Late || !final.Late {
		t.Errorf("it is late: %v, and then %v", early.Late, final.Late)
	}
	c.ClosedBy.Name = "Tiago"
	if warning := Of(&c, member).Warning; !strings.Contains(warning, "Tiago closed the vote") {
		t.Errorf("the warning does not name the closer: %q", warning)
	}
	c.Until = time.Unix(1, 0)
	c.ClosedAt = c.Until
	if warning := Of(&c, member).Warning; !strings.Contains(warning, "after its deadline") {
		t.Errorf("the warning does not name the deadline: %q", warning)
	}
}

func TestSpeakerListStatusStartsWithReadersPosition(t *testing.T) {
	c := poll()
	c.Type, c.Items = chat.CardSpeakers, []chat.CardItem{{ID: "a", Now: true}, {ID: "b", Own: true}}
	if v := Of(&c, member); !strings.HasPrefix(v.Status, "You are number 1 · ") {
		t.Errorf("the status is %q", v.Status)
	}
}

func TestIneligibleVoterWarningStatesNumberOfVoters(t *testing.T) {
	for listed, want := range map[int]string{1: "Only the one person ", 7: "Only the 7 people "} {
		c := poll()
		c.Majority, c.Barred, c.Listed = chat.MajoritySimple, true, listed
		if v := Of(&c, member); !strings.HasPrefix(v.Warning, want) {
			t.Errorf("the warning is %q", v.Warning)
		}
	}
}

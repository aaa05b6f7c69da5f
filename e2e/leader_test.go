//go:build e2e

package e2e

import (
	"fmt"
	"os"
	"slices"
	"strconv"
	"syscall"
	"testing"
	"time"
)

func TestTheHighestIdLeadsSoonAfterAllAreUp(t *testing.T) {
	members := court(t, quick, "n2", "n3", "n10")
	until(t, "n10 leads three voters", 15*time.Second, members, ledBy("n10", 3))
}

func TestWithDefaultWaitsTheHighestIdLeadsWithin40Seconds(t *testing.T) {
	if testing.Short() {
		t.Skip("takes half a minute")
	}
	members := court(t, nil, "n1", "n2", "n3")
	begin := time.Now()
	until(t, "n3 leads three voters", 40*time.Second, members, ledBy("n3", 3))
	t.Logf("n3 led %.1f s after all were up", time.Since(begin).Seconds())
}

// deaths is how often a leader dies in a test: once, or E2E_KILLS times to measure.
func deaths(t *testing.T) int {
	t.Helper()
	s := os.Getenv("E2E_KILLS")
	if s == "" {
		return 1
	}
	n, err := strconv.Atoi(s)
	if err != nil || n < 1 {
		t.Fatalf("E2E_KILLS is %q", s)
	}
	return n
}

// Whoever leads dies, by a kill or by being stopped, while all write. What is
// measured is the time until a client of each survivor reads the next final line
// that another leader ordered.
func TestLeaderFailureUnderLoadRecoversQuicklyWithoutLoss(t *testing.T) {
	for _, how := range []struct {
		name   string
		die    func(*member)
		revive func(*member)
		most   time.Duration
	}{
		{"kill", func(m *member) { m.kill() }, func(m *member) { m.up(quick...) }, time.Second},
		{"stop", func(m *member) { m.cmd.Process.Signal(syscall.SIGSTOP) }, func(m *member) { m.cmd.Process.Signal(syscall.SIGCONT) }, 2 * time.Second},
	} {
		t.Run(how.name, func(t *testing.T) {
			members := court(t, quick, "n1", "n2", "n3")
			until(t, "n3 leads three voters", 15*time.Second, members, ledBy("n3", 3))
			var clocks []*process
			var stops []func() []string
			for _, m := range members {
				clocks = append(clocks, m.attach("clock", "--follow"))
				stops = append(stops, m.writer("of "+m.name, 20*time.Millisecond))
			}
			var took []time.Duration
			for len(took) < 2*deaths(t) {
				took = append(took, dies(t, members, clocks, how.die, how.revive)...)
			}
			slices.Sort(took)
			t.Logf("next final of another leader: p50 %d ms, p99 %d ms, max %d ms of %v", took[len(took)/2].Milliseconds(),
				took[len(took)*99/100].Milliseconds(), took[len(took)-1].Milliseconds(), took)
			if took[len(took)-1] > how.most {
				t.Errorf("that took more than %s", how.most)
			}
			if deaths(t) == 1 { // else it is not trusted for long
				until(t, "n3 leads again, under load", patience, members, ledBy("n3", 3))
			}
			var sent []string
			for _, stop := range stops {
				sent = append(sent, stop()...)
			}
			onceEach(t, sameFinals(t, members), sent)
			for _, clock := range clocks {
				clock.consecutive()
			}
		})
	}
}

// dies has whoever leads die, and returns how long the clients of the others had to
// wait. It returns when all are back.
func dies(t *testing.T, members []*member, clocks []*process, die, revive func(*member)) (took []time.Duration) {
	t.Helper()
	begin := time.Now()
	var leader string
	steady := 0 // finals of one leader after another
	clocks[0].next("steady leader", func(f line) bool {
		if f.State != "final" {
			return false
		}
		if f.Leader != leader {
			leader, steady = f.Leader, 0
		}
		steady++
		return f.at.After(begin) && steady > 20
	})
	who := slices.IndexFunc(members, func(m *member) bool { return m.name == leader })
	begin = time.Now()
	die(members[who])
	for i, c := range clocks {
		if i != who {
			f := c.next("final of another leader", func(f line) bool { return f.State == "final" && f.at.After(begin) && f.Leader != leader })
			took = append(took, f.at.Sub(begin))
		}
	}
	if slices.Min(took) < 5*time.Millisecond { // it had just handed over to another
		took = nil
	}
	revive(members[who])
	back := time.Now()
	clocks[who].next("final after it is back", func(f line) bool {
		return f.State == "final" && f.at.After(back) && time.Since(f.at) < time.Second
	})
	until(t, "all are there again", patience, members, func(s standing) bool { return s.Leader != "" && len(s.WaitingFor) == 0 })
	return took
}

func TestMessagesStayTentativeUntilQuorumReturns(t *testing.T) {
	members := court(t, quick, "n1", "n2", "n3")
	until(t, "n3 leads three voters", 15*time.Second, members, ledBy("n3", 3))
	members[1].kill()
	members[2].kill()
	c := members[0].attach("ana")
	for i := range 10 {
		fmt.Fprintf(c.stdin, "alone %d\n", i)
	}
	c.expect("ten tentative lines", 10, isMessage("alone", "tentative"))
	until(t, "n1 names whom it waits for", 10*time.Second, members[:1], func(s standing) bool {
		return slices.Equal(s.WaitingFor, []string{"n2", "n3"})
	})
	if n := c.count(isMessage("alone", "final")); n > 0 {
		t.Errorf("%d messages became final without a quorum", n)
	}
	members[1].up(quick...)
	c.expect("ten final lines", 10, isMessage("alone", "final"))
	members[2].up(quick...)
	until(t, "n3 leads again", patience, members, ledBy("n3", 3))
	sameFinals(t, members)
}

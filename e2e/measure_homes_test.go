//go:build e2e

package e2e

import (
	"flag"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"
)

var (
	homeRuns       = flag.Int("homes", 0, "measure so many joins for each pair of kinds of home")
	homePairs      = flag.String("pairs", "", "only the pairs that match this expression; a pair is named INVITER-GUEST")
	homeJobs       = flag.Int("jobs", 24, "how many of these joins run at once")
	silentContacts = flag.Int("silent", 58, "the percentage of silent contacts in the DHT of the measurements")
)

const (
	trialRuns = 2 // a pair that fails so many first runs is not repeated
	// runSpacing is the least time between the starts of two runs, which would compete for the processor.
	runSpacing = 500 * time.Millisecond

	// The targets for homes that can connect directly. The medians apply up to usualSilence.
	usualSilence      = 58 // percent of the contacts in the DHT
	targetMedian      = 15 * time.Second
	targetSweptMedian = 30 * time.Second
	targetPercent     = 95
	// sweptPatience replaces patience if the pair needs a sweep, which may miss and is then repeated.
	sweptPatience = 3 * time.Minute
)

// homePair is one cell of the table.
type homePair struct {
	inviter, guest homeKind

	mu        sync.Mutex
	runs      int
	joins     []time.Duration // from the guest's start, for each run that succeeded
	explained int             // the failed runs in which the guest was told the cause
	byMailbox bool            // tried only if no run succeeded
}

func pairName(inviter, guest homeKind) string { return inviter.name + "-" + guest.name }

// TestMeasureHomes prints how often and how fast a guest joins by a link alone, for each pair of kinds of home.
// Every run has new homes with new addresses. All runs share one DHT.
func TestMeasureHomes(t *testing.T) {
	if *homeRuns == 0 {
		t.Skip("make homes runs it")
	}
	pairs := selectPairs(t)
	runner := homeRunner{
		world:  newInternet(t).withPublicDHT(*silentContacts),
		slots:  make(chan struct{}, max(1, *homeJobs)),
		starts: time.Tick(runSpacing),
	}
	var measuring sync.WaitGroup
	for name, pair := range pairs {
		measuring.Go(func() {
			runner.repeat(name, min(trialRuns, *homeRuns), pair.join)
			if len(pair.joins) > 0 {
				runner.repeat(name, *homeRuns-trialRuns, pair.join)
			} else {
				runner.repeat(name+"-mailbox", 1, pair.joinByMailbox)
			}
		})
	}
	measuring.Wait()
	printPairs(pairs)
	for name, pair := range pairs {
		if !pair.meetsTarget() {
			t.Errorf("%s misses its target: %s", name, pair.summary())
		}
	}
}

// selectPairs returns the pairs that -pairs matches, by name.
func selectPairs(t *testing.T) map[string]*homePair {
	selected, err := regexp.Compile(*homePairs)
	must(t, err)
	pairs := make(map[string]*homePair)
	for _, inviter := range homeKinds {
		for _, guest := range homeKinds {
			if name := pairName(inviter, guest); selected.MatchString(name) {
				pairs[name] = &homePair{inviter: inviter, guest: guest}
			}
		}
	}
	if len(pairs) == 0 {
		t.Fatalf("%q matches no pair, such as %s", *homePairs, pairName(upnpHome, plainHome))
	}
	return pairs
}

// homeRunner runs a bounded number of subtests at once on one internet.
type homeRunner struct {
	world  *internet
	slots  chan struct{} // a semaphore
	starts <-chan time.Time
}

// repeat runs a subtest so many times, and waits for all runs.
func (r homeRunner) repeat(name string, times int, subtest func(*internet)) {
	var running sync.WaitGroup
	for range times {
		r.slots <- struct{}{}
		<-r.starts
		running.Go(func() {
			r.world.t.Run(name, func(t *testing.T) { subtest(r.world.during(t)) })
			<-r.slots
		})
	}
	running.Wait()
}

// join records one run. The guest starts as soon as the inviter has printed its first invite.
func (p *homePair) join(w *internet) {
	inviter, guest := w.home("inviter", p.inviter), w.home("guest", p.guest)
	invite := inviter.upWithDHT("--bootstrap").Invite
	began := time.Now()
	guest.upWithDHT("--join", invite)
	joined := holdsWithin(p.patience(), func() bool { return guest.count(isJoined) > 0 })

	p.mu.Lock()
	defer p.mu.Unlock()
	p.runs++
	if joined {
		p.joins = append(p.joins, guest.expect("the room", 1, isJoined).at.Sub(began))
		return
	}
	told := guest.prints("rooms") + guest.prints("status")
	explained := namesObstacle(told, p.inviter, p.guest)
	if explained {
		p.explained++
	}
	if !explained || p.inviter.connectsTo(p.guest) {
		w.t.Logf("%s: not joined within %s. The guest reads:\n%s", w.t.Name(), p.patience(), told)
	}
}

func (p *homePair) joinByMailbox(w *internet) {
	w.meetAtMailbox(w.home("inviter", p.inviter), w.home("guest", p.guest), (*home).upWithDHT)
	p.byMailbox = true
}

// needsSweep reports whether the pair connects only by probing the ports of a router that randomises them.
func (p *homePair) needsSweep() bool {
	return p.inviter.nat != p.guest.nat && !p.inviter.upnp && !p.guest.upnp && p.inviter.connectsTo(p.guest)
}

func (p *homePair) patience() time.Duration {
	if p.needsSweep() {
		return sweptPatience
	}
	return patience
}

func (p *homePair) median() time.Duration {
	sorted := slices.Sorted(slices.Values(p.joins))
	return (sorted[(len(sorted)-1)/2] + sorted[len(sorted)/2]) / 2
}

func (p *homePair) meetsTarget() bool {
	if len(p.joins) == 0 {
		return !p.inviter.connectsTo(p.guest) && p.byMailbox && p.explained == p.runs
	}
	wantedMedian := targetMedian
	if p.needsSweep() {
		wantedMedian = targetSweptMedian
	}
	isFast := p.median() <= wantedMedian || *silentContacts > usualSilence
	return 100*len(p.joins) >= targetPercent*p.runs && isFast
}

func (p *homePair) summary() string {
	text := fmt.Sprintf("%d/%d", len(p.joins), p.runs)
	switch {
	case len(p.joins) > 0:
		return fmt.Sprintf("%s, %.1f s", text, p.median().Seconds())
	case p.byMailbox:
		text += ", mailbox"
	default:
		text += ", **mailbox fails**"
	}
	if p.explained < p.runs {
		text += ", **no cause named**"
	}
	return text
}

// printPairs prints a Markdown table with a row for each kind of inviter.
func printPairs(pairs map[string]*homePair) {
	var table strings.Builder
	table.WriteString("| inviter \\ guest |")
	for _, guest := range homeKinds {
		fmt.Fprintf(&table, " %s |", guest.name)
	}
	table.WriteString("\n|---|" + strings.Repeat("---|", len(homeKinds)))
	for _, inviter := range homeKinds {
		fmt.Fprintf(&table, "\n| %s |", inviter.name)
		for _, guest := range homeKinds {
			if pair, ok := pairs[pairName(inviter, guest)]; ok {
				table.WriteString(" " + pair.summary())
			}
			table.WriteString(" |")
		}
	}
	fmt.Printf("\n%s\n\n", &table)
	fmt.Printf("Runs that joined within %.0f s (%.0f s with a sweep), and their median from the guest's start.\n",
		patience.Seconds(), sweptPatience.Seconds())
	fmt.Printf("A round trip takes %s, and %d%% of the contacts in the DHT are silent.\n", usualRoundTrip, *silentContacts)
	fmt.Println(`"mailbox": the guest is told the cause, and the pair works through a mailbox.`)
}

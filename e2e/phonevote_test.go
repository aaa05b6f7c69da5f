//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"sync"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/client"
	"tertulia/internal/testing/testenv"
	"tertulia/internal/view/cardview"
	"tertulia/internal/web/webtest"
)

// TestMeasureAVote prints how long phones at three nodes take to vote, all at once, and to have the final result.
// The simulation shares the nodes' processors.
func TestMeasureAVote(t *testing.T) {
	measureVotes(t, chat.CardSpec{Type: chat.CardPoll, Options: []string{"one", "two"}}, func(phone int) []int { return []int{1 + phone%2} })
}

// TestMeasureAnElection is like TestMeasureAVote for 5 seats and 20 candidates, with all phones on the roll. It fails
// if a phone has the result more than a second after the close.
func TestMeasureAnElection(t *testing.T) {
	spec := chat.CardSpec{Type: chat.CardElection, Seats: 5}
	for i := range 20 {
		spec.Options = append(spec.Options, fmt.Sprint("Candidate ", i+1))
	}
	worst := measureVotes(t, spec, func(phone int) (choices []int) {
		for seat := range spec.Seats { // one tick varies, so that all candidates get votes
			choices = append(choices, 1+seat)
		}
		choices[phone%spec.Seats] = 1 + spec.Seats + phone%(len(spec.Options)-spec.Seats)
		return choices
	})
	if worst > time.Second {
		t.Errorf("a result took %s", worst)
	}
}

// measureVotes holds five votes like spec, and returns the longest time from a close until every phone had the result.
func measureVotes(t *testing.T, spec chat.CardSpec, choicesOf func(phone int) []int) time.Duration {
	n := *phonesMeasured
	if n == 0 {
		t.Skip("make vote runs it")
	}
	testenv.NeedsOwnNetwork(t)
	hosts := []*member{newMember(t, "n1"), newMember(t, "n2"), newMember(t, "n3")}
	var invite string
	var urls []string
	for i, h := range hosts {
		web := []string{"--web", fmt.Sprintf("127.0.0.1:%d", freePort(t))}
		if i == 0 {
			invite = h.up(append(web, "--bootstrap")...).Invite
		} else {
			h.up(append(web, "--join", invite)...)
		}
		h.say(h.name, "here", 1)
		urls = append(urls, h.phoneAddress().URL)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Minute)
	defer cancel()
	pages := make([]*webtest.Page, n)
	each := func(do func(i int, p *webtest.Page) error) time.Duration {
		began := time.Now()
		var all sync.WaitGroup
		for i, p := range pages {
			all.Go(func() {
				if err := do(i, p); err != nil {
					t.Errorf("phone %d: %v", i, err)
				}
			})
		}
		if all.Wait(); t.Failed() {
			t.FailNow()
		}
		return time.Since(began)
	}
	each(func(i int, _ *webtest.Page) (err error) {
		if pages[i], err = openPupil(ctx, urls[i%len(urls)], i); err == nil {
			beat(pages[i])
		}
		return err
	})
	sameHistory(t, "lobby", hosts...)
	chair, err := client.Local(hosts[0].dir)
	must(t, err)
	defer chair.Close()
	roll, counts := chat.CardSpec{Type: chat.CardRoll, Title: "Members"}, map[string]int{}
	for i := range n {
		roll.Entries = append(roll.Entries, chat.RollEntry{Name: fmt.Sprint("Pupil ", i), Present: true})
		for _, choice := range choicesOf(i) {
			counts[strconv.Itoa(choice)]++
		}
	}
	if spec.Type == chat.CardElection {
		_, err := chair.Send(ctx, chat.Draft{Room: "lobby", Username: "n1", Card: &roll})
		must(t, err)
	}
	var voting, telling []time.Duration
	for round := range 5 {
		spec.Title = fmt.Sprint("Round ", round)
		poll, err := chair.Send(ctx, chat.Draft{Room: "lobby", Username: "n1", Card: &spec})
		must(t, err)
		until := func(p *webtest.Page, holds func(*cardview.View) bool) error {
			return p.Until(func() bool { c := p.Card(poll.ID); return c != nil && holds(c) })
		}
		counted := func(c *cardview.View) bool {
			return len(c.Items) >= len(spec.Options) && !slices.ContainsFunc(c.Items, func(item cardview.Item) bool { return item.Count != strconv.Itoa(counts[item.ID]) })
		}
		each(func(_ int, p *webtest.Page) error { return until(p, func(*cardview.View) bool { return true }) })
		<-time.After(time.Second)
		voting = append(voting, each(func(i int, p *webtest.Page) error {
			if err := p.Say(p.Vote(poll.ID, choicesOf(i)...)); err != nil {
				return err
			}
			return until(p, counted)
		}))
		telling = append(telling, each(func(i int, p *webtest.Page) error {
			if i == 0 {
				if _, err := chair.Send(ctx, chat.Draft{Room: "lobby", Username: "n1", Kind: chat.KindMove, ReplyTo: poll.ID, Move: &chat.Move{Do: chat.DoClose}}); err != nil {
					return err
				}
			}
			return until(p, func(c *cardview.View) bool { return c.Final && counted(c) && (c.Verdict != "") == (spec.Seats > 0) })
		}))
	}
	for what, took := range map[string][]time.Duration{"from the votes until every phone shows them all": voting, "from the close until every phone has the final result": telling} {
		slices.Sort(took)
		t.Logf("%d phones, %s: median %s, worst %s", n, what, took[len(took)/2].Round(time.Millisecond), slices.Max(took).Round(time.Millisecond))
	}
	return slices.Max(telling)
}

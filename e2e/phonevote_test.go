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
		pages[i], err = openPupil(ctx, urls[i%len(urls)], i)
		return err
	})
	sameHistory(t, "lobby", hosts...)
	chair, err := client.Local(hosts[0].dir)
	must(t, err)
	defer chair.Close()
	var voting, telling []time.Duration
	for round := range 5 {
		spec := chat.CardSpec{Type: chat.CardPoll, Title: fmt.Sprint("Round ", round), Options: []string{"one", "two"}}
		poll, err := chair.Send(ctx, chat.Draft{Room: "lobby", Username: "n1", Card: &spec})
		must(t, err)
		until := func(p *webtest.Page, holds func(*cardview.View) bool) error {
			return p.Until(func() bool { c := p.Card(poll.ID); return c != nil && holds(c) })
		}
		counted := func(c *cardview.View) bool {
			return c.Items[0].Count == strconv.Itoa((n+1)/2) && c.Items[1].Count == strconv.Itoa(n/2)
		}
		each(func(_ int, p *webtest.Page) error { return until(p, func(*cardview.View) bool { return true }) })
		<-time.After(time.Second)
		voting = append(voting, each(func(i int, p *webtest.Page) error {
			if err := p.Say(p.Vote(poll.ID, 1+i%2)); err != nil {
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
			return until(p, func(c *cardview.View) bool { return c.Final && counted(c) })
		}))
	}
	for what, took := range map[string][]time.Duration{"from the votes until every phone shows them all": voting, "from the close until every phone has the final result": telling} {
		slices.Sort(took)
		t.Logf("%d phones, %s: median %s, worst %s", n, what, took[len(took)/2].Round(time.Millisecond), slices.Max(took).Round(time.Millisecond))
	}
}

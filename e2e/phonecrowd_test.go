//go:build e2e

package e2e

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"net"
	"net/http"
	"slices"
	"sync"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/testing/testenv"
	"tertulia/internal/web/webtest"
)

var phonesMeasured = flag.Int("phones", 0, "how many simulated phones a measurement opens")

// audience is a number of simulated phones at one node. They make the calls that the page makes.
type audience struct {
	t       *testing.T
	ctx     context.Context
	pages   []*webtest.Page
	readers sync.WaitGroup

	mu      sync.Mutex // guards what follows
	reading int
	text    string      // of the message that is awaited
	arrived []time.Time // when it came to each page
	all     chan struct{}
}

// join lets phones in at once, each from an address of its own. Every tenth then stops reading.
func (a *audience) join(urls []string, n int) time.Duration {
	began, first := time.Now(), len(a.pages)
	a.pages = append(a.pages, make([]*webtest.Page, n)...)
	var joining sync.WaitGroup
	for i := first; i < first+n; i++ {
		joining.Go(func() {
			p, err := openPupil(a.ctx, urls[i%len(urls)], i)
			if a.pages[i] = p; err != nil {
				a.t.Errorf("pupil %d: %v", i, err)
			} else if i%10 != 9 {
				a.readers.Go(func() { a.read(p) })
			}
		})
	}
	if joining.Wait(); a.t.Failed() {
		a.t.FailNow()
	}
	return time.Since(began)
}

// openPupil opens a page from an address of its own, and has it look at the room.
func openPupil(ctx context.Context, url string, i int) (*webtest.Page, error) {
	from := &net.Dialer{LocalAddr: &net.TCPAddr{IP: net.IPv4(127, 1, byte(i/250), byte(i%250+1))}}
	who := webtest.Person{Name: fmt.Sprintf("Pupil %d", i), Zone: "America/Sao_Paulo", FastBeats: true, Client: &http.Client{Transport: &http.Transport{DialContext: from.DialContext}}}
	p, err := webtest.Open(ctx, url, who)
	if err == nil {
		err = p.Until(func() bool { return p.Aim.Kind != "" })
	}
	if err != nil {
		return nil, err
	}
	beat(p)
	return p, p.Say(p.Look())
}

// beat sends the heartbeats of a page.
func beat(p *webtest.Page) {
	const period = 4500 * time.Millisecond // a page answers the node's heartbeats, which reach all pages at once
	time.AfterFunc(period-time.Duration(time.Now().UnixNano())%period, func() {
		if p.Say(nil) == nil {
			beat(p)
		}
	})
}

// read notes when the awaited message comes, and confirms what was read once a second.
func (a *audience) read(p *webtest.Page) {
	a.mu.Lock()
	a.reading++
	a.mu.Unlock()
	var (
		mu        sync.Mutex // guards mark and due
		mark, had string
		due       bool
	)
	for p.Next() == nil {
		a.mu.Lock()
		if a.text != "" && a.text != had && p.Row(a.text) != nil {
			if had, a.arrived = a.text, append(a.arrived, time.Now()); len(a.arrived) == a.reading {
				close(a.all)
			}
		}
		a.mu.Unlock()
		mu.Lock()
		if p.Mark != mark && !due {
			due = true
			time.AfterFunc(time.Second, func() {
				mu.Lock()
				call := webtest.Object{"call": "read", "text": mark}
				due = false
				mu.Unlock()
				p.Say(call)
			})
		}
		mark = p.Mark
		mu.Unlock()
	}
}

// talk has phones write, twice a second at most. For each message it returns how long the last page waited.
func (a *audience) talk(room string, messages int) (last []time.Duration) {
	for i := range messages {
		text, all, next := fmt.Sprintf("Message %d of %d phones, as long as people write", i, len(a.pages)), make(chan struct{}), time.After(500*time.Millisecond)
		a.mu.Lock()
		a.text, a.arrived, a.all = text, nil, all
		a.mu.Unlock()
		began := time.Now()
		a.pages[i*10%len(a.pages)].Say(webtest.Object{"call": "send", "draft": webtest.Object{"clientId": text[:30], "room": room, "kind": "text", "text": text}})
		select {
		case <-all:
		case <-time.After(time.Minute):
			a.t.Fatalf("%q has not reached all pages", text)
		}
		last = append(last, time.Since(began))
		<-next
	}
	a.mu.Lock()
	a.text = ""
	a.mu.Unlock()
	slices.Sort(last)
	return last
}

// TestMeasurePhones prints what phones cost a node, beside what one does. They share its processors.
func TestMeasurePhones(t *testing.T) {
	n := *phonesMeasured
	if n == 0 {
		t.Skip("make phones runs it")
	}
	testenv.NeedsOwnNetwork(t)
	host := newMember(t, "host")
	host.up("--bootstrap", "--web", fmt.Sprintf("127.0.0.1:%d", freePort(t)))
	host.say("Ana", "An earlier message, as long as people write them:", 200)
	var urls []string
	for range n/chat.MaxPhonePeople + 1 {
		var address struct{ URL string }
		if err := json.Unmarshal([]byte(host.command("phones", "lobby", "--json", "--expires", "1h")), &address); err != nil {
			t.Fatal(err)
		}
		urls = append(urls, address.URL)
	}
	ctx, cancel := context.WithCancel(t.Context())
	a := &audience{t: t, ctx: ctx}
	defer a.readers.Wait()
	defer cancel()
	pid := host.cmd.Process.Pid
	a.join(urls, 1)
	alone := a.talk("lobby", 10)
	before := memory(t, pid)
	t.Logf("%d phones have joined in %s", n, a.join(urls, n-1).Round(time.Millisecond))
	<-time.After(2 * time.Second)
	used := spent(t, pid)
	last := a.talk("lobby", 60)
	t.Logf("a message is on all %d pages that read: p50 %s, p95 %s; on one page alone: p50 %s; the node works %s for each",
		a.reading, last[len(last)/2].Round(time.Millisecond), last[len(last)*95/100].Round(time.Millisecond), alone[len(alone)/2].Round(100*time.Microsecond),
		((spent(t, pid) - used) / time.Duration(len(last))).Round(time.Millisecond))
	t.Logf("the node has %d MB with one phone, and %d kB more for each", before, 1000*(memory(t, pid)-before)/(n-1))
	<-time.After(5 * time.Second)
	const idle = 30 * time.Second
	used = spent(t, pid)
	<-time.After(idle)
	t.Logf("while nobody writes, it takes %.2f%% of a core", 100*float64(spent(t, pid)-used)/float64(idle))
}

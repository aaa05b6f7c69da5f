package weeks

import (
	"context"
	"fmt"
	"net/netip"
	"slices"
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"tertulia/chat"
	"tertulia/internal/bencode"
	"tertulia/internal/testing/dhttest"
	"tertulia/internal/testing/memnet"
)

const (
	day = 24 * time.Hour
	// patience is how long connected devices may take to keep a promise. It is longer than the pauses between retries.
	patience = 5 * time.Minute
	// glance is the longest time for which a running device is not observed.
	glance = time.Second
	// connectTime is how long devices usually take to connect, and to pass on the addresses of other members.
	connectTime = 3 * time.Second
	// dhtNodes is the size of the DHT. A lookup in it takes a few steps.
	dhtNodes = 500
)

// world plays a story on a simulated network.
type world struct {
	t       *testing.T
	ctx     context.Context
	network *memnet.Network
	dht     *dhttest.DHT // nil unless the devices use the internet search
	played  int          // the number of steps that were started

	model
	years        *chronicle // replaces the model in a story of years
	branchPoints []*branchPoint
}

func newWorld(t *testing.T) *world {
	return &world{
		t:       t,
		ctx:     t.Context(),
		network: memnet.New(memnet.Quality{RoundTrip: 2 * time.Millisecond}, 1),
		model:   model{names: map[string]*revisions{}, firstShown: map[string]time.Time{}},
	}
}

func (w *world) play(s story) {
	defer time.Sleep(patience) // some goroutines of libp2p outlive their node
	defer w.stopAll()
	for _, step := range s {
		w.played++
		w.trace("%s", step)
		if !actions[step.verb].play(w, step) {
			w.trace("  skipped")
		}
		w.pass(time.Millisecond) // the model orders events by their time
	}
	if w.years != nil {
		w.endYears()
		return
	}
	// Every story ends with a reunion, and with another one after all timers and the limit of delivery have passed.
	w.reunite()
	if w.hasTimedMessages() {
		w.pass(connectTime) // a sender's timer starts only when the news of a download has reached it
		w.switchOff(chat.DeliveryLimit + 10*day)
		w.reunite()
		w.await("expired messages disappear everywhere", w.allExpired)
	}
	w.checkMinutes()
	w.checkDatabases()
	for _, d := range w.devices {
		w.verifyData(d)
	}
}

// reunite brings all devices together with the right date, and waits until they agree.
func (w *world) reunite() {
	w.trace("the reunion")
	w.reunitedAt = time.Now()
	w.heal(step{})
	for _, d := range w.devices {
		if d.clockError != 0 {
			w.quit(step{actor: d.name})
		}
		if d.node == nil {
			w.boot(d, 0)
		}
	}
	for _, p := range promisesAtReunion {
		w.await(p.text, func() error {
			w.answerPrompts()
			return w.checkScreens(p)
		})
	}
	w.settle(step{})
	if slices.ContainsFunc(w.screens(), (*screen).isUnansweredRequest) { // it has arrived since the last prompts
		w.answerPrompts()
		w.settle(step{})
	}
	if w.recovered { // devices that fetch a room again and again can agree for a moment
		w.rest(step{args: []string{restPeriod.String()}})
	}
}

func (s *screen) isUnansweredRequest() bool { return s.Waiting.Reason == chat.WaitRequest }

// settle waits until the devices that can reach each other have exchanged everything.
func (w *world) settle(step) bool {
	w.pass(connectTime)
	w.awaitAll(promisesAtRest)
	return true
}

func (w *world) wait(s step) bool {
	w.pass(w.duration(s.args[0]))
	return true
}

func (w *world) setNetwork(s step) bool {
	if len(w.devices) > 0 {
		return false
	}
	loss, err := strconv.ParseFloat(s.args[1], 64)
	w.must(err)
	w.network = memnet.New(memnet.Quality{RoundTrip: w.duration(s.args[0]), Loss: loss}, 1)
	return true
}

// useInternet puts each computer into a home of its own, and switches the internet search on.
func (w *world) useInternet(step) bool {
	if len(w.devices) > 0 {
		return false
	}
	w.dht = dhttest.New(dhtNodes)
	return true
}

// answerDHT implements memnet.Servers.
func (w *world) answerDHT(packet []byte, from, to netip.AddrPort) []byte {
	if reply := w.dht.Answer(packet, from, to); reply != nil {
		return bencode.Encode(nil, reply)
	}
	return nil
}

// pass lets time pass, and observes the devices meanwhile.
func (w *world) pass(d time.Duration) {
	for ; d > 0; d -= glance {
		time.Sleep(min(d, glance))
		w.observe()
	}
}

// during makes a call that takes time, and observes the devices meanwhile.
func (w *world) during(call func() error) error {
	done := make(chan error, 1)
	go func() { done <- call() }()
	for began := time.Now(); time.Since(began) < patience; {
		select {
		case err := <-done:
			w.observe()
			return err
		case <-time.After(glance):
			w.observe()
		}
	}
	return context.DeadlineExceeded
}

// observe records what the running devices show, and checks the promises that hold at all times.
func (w *world) observe() {
	synctest.Wait()
	observations.Add(1)
	for _, d := range w.computers() {
		w.refresh(d)
	}
	for _, p := range promisesAtAllTimes {
		if err := w.checkScreens(p); err != nil {
			w.fail(p.text, err)
		}
	}
	for _, s := range w.screens() {
		s.recordAbsences()
		s.recordDatesOfPeers()
		s.recordLeaversInReach()
	}
}

// await lets time pass until check succeeds.
func (w *world) await(promise string, check func() error) {
	began := time.Now()
	for err := check(); err != nil; err = check() {
		if time.Since(began) > patience {
			w.fail(promise, err)
		}
		w.pass(glance/4 + time.Since(began)/4)
	}
}

// must fails the story if a call has failed that should have worked.
func (w *world) must(err error) {
	if err != nil {
		w.fail("a permitted action succeeds", err)
	}
}

func (w *world) fail(promise string, err error) {
	w.traceScreens()
	w.t.Fatalf("after step %d, this promise is broken: %s\n%v", w.played, promise, err)
}

func (w *world) traceScreens() {
	for _, s := range w.screens() {
		w.trace("%s", s.describe())
	}
}

func (w *world) trace(format string, args ...any) {
	if testing.Verbose() {
		fmt.Fprintln(w.t.Output(), time.Now().Format(time.StampMilli), fmt.Sprintf(format, args...))
	}
}

func (w *world) duration(text string) time.Duration {
	d, err := time.ParseDuration(text)
	w.must(err)
	return d
}

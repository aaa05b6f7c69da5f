//go:build e2e

package e2e

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"os"
	"runtime"
	"runtime/debug"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/flynn/noise"

	"tertulia/chat"
	"tertulia/internal/testing/testenv"
	"tertulia/internal/web/sealed"
	"tertulia/internal/web/webtest"
)

var (
	phonesMeasured = flag.Int("phones", 0, "how many simulated phones a measurement opens")
	phoneMessages  = flag.Int("phone-messages", 40, "how many messages the simulated phones write in each part of a measurement")
)

// audience is a number of simulated phones at one node. They make the calls that the page makes.
type audience struct {
	t       *testing.T
	ctx     context.Context
	pages   []*webtest.Page
	readers sync.WaitGroup
	written int    // messages so far
	room    string // the id of the room
	jump    int    // the number with which every page was told to go to the end

	text atomic.Pointer[string] // of the message that is awaited

	mu      sync.Mutex // guards what follows
	reading int
	arrived int // pages that have the awaited message
	all     chan struct{}
	frames  [2][]int // sizes of the frames that one phone of each kind has received
}

// join lets phones in at once, each from an address of its own. Every tenth then stops reading.
func (a *audience) join(urls []string, n int) time.Duration {
	began, first := time.Now(), len(a.pages)
	a.pages = append(a.pages, make([]*webtest.Page, n)...)
	var joining sync.WaitGroup
	for i := first; i < first+n; i++ {
		joining.Go(func() {
			p, err := openPupil(a.ctx, urls[i%len(urls)], i)
			switch a.pages[i] = p; {
			case err != nil:
				a.t.Errorf("pupil %d: %v", i, err)
			case i%10 == 9:
				beat(p)
			default:
				if i == 0 {
					a.room, a.jump = p.Head.Room, p.Aim.Jump
				}
				a.readers.Go(func() { a.read(p, i) })
			}
		})
	}
	if joining.Wait(); a.t.Failed() {
		a.t.FailNow()
	}
	return time.Since(began)
}

func (a *audience) noteFrame(page, size int) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.frames[page] = append(a.frames[page], size)
}

// takeFrames returns the sizes of the frames that one phone of each kind has received since the previous call.
func (a *audience) takeFrames() (sizes [2][]int) {
	a.mu.Lock()
	defer a.mu.Unlock()
	sizes, a.frames = a.frames, sizes
	return sizes
}

// read notes when the awaited message comes to a page.
func (a *audience) read(p *webtest.Page, i int) {
	a.mu.Lock()
	a.reading++
	a.mu.Unlock()
	l := &pupilPage{Page: p, replyAt: 0.5 + rand.Float64()/3, said: time.Now()}
	p.OnFrame = func(size int) {
		if l.heard(); i == 1 || i == 2 { // an iPhone and another phone, which write nothing
			a.noteFrame(i%2, size)
		}
	}
	for had := ""; ; {
		has, err := l.next(i == 0, &a.text)
		if err != nil {
			return
		}
		if has != "" && has != had {
			a.mu.Lock()
			if had, a.arrived = has, a.arrived+1; a.arrived == a.reading {
				close(a.all)
			}
			a.mu.Unlock()
		}
	}
}

// talk has phones write, twice a second at most. For each message it returns how long the last page waited.
func (a *audience) talk(room string, messages int) (last []time.Duration) {
	for i := range messages {
		text, all, next := fmt.Sprintf("Message %d of %d phones, as long as people write", a.written+i, len(a.pages)), make(chan struct{}), time.After(500*time.Millisecond)
		a.mu.Lock()
		a.arrived, a.all = 0, all
		a.mu.Unlock()
		a.text.Store(&text)
		began := time.Now()
		a.pages[(a.written+i)*10%len(a.pages)].Say(webtest.Object{"call": "send", "draft": webtest.Object{"clientId": text[:30], "room": room, "kind": "text", "text": text}})
		select {
		case <-all:
		case <-time.After(time.Minute):
			a.t.Fatalf("%q has not reached all pages", text)
		}
		last = append(last, time.Since(began))
		<-next
	}
	a.written += messages
	a.text.Store(nil)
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
	defer debug.SetGCPercent(debug.SetGCPercent(400)) // leaves more of the processors to the node
	if *programBeside != "" {
		t.Run("baseline", func(t *testing.T) { measurePhones(t, n, *programBeside) })
	}
	t.Run("this program", func(t *testing.T) { measurePhones(t, n, "") })
}

func measurePhones(t *testing.T, n int, program string) {
	host := newMember(t, "host")
	host.release = program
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
	talk := func(when string) (each time.Duration) {
		used := spent(t, pid)
		last := a.talk("lobby", *phoneMessages)
		each = (spent(t, pid) - used) / time.Duration(len(last)*n)
		t.Logf("%s, a message is on all %d pages that read: p50 %s, p95 %s; the node works %s for each message and phone",
			when, a.reading, last[len(last)/2].Round(time.Millisecond), last[len(last)*95/100].Round(time.Millisecond), each.Round(100*time.Nanosecond))
		return each
	}
	a.takeFrames()
	each := talk("in a chat")
	frames := a.takeFrames()
	t.Logf("one page alone has a message after %s; the node has %d MB with one phone, and %d kB more for each (%d kB at its peak)",
		alone[len(alone)/2].Round(100*time.Microsecond), before, 1000*(memory(t, pid)-before)/(n-1), 1000*(memoryOf(t, pid, "VmHWM:")-before)/(n-1))

	<-time.After(time.Duration(n)*7*time.Millisecond + 2*time.Second) // for the last read receipts
	const idle = 27 * sealed.Heartbeat                                // three of the longest intervals, because all heartbeats are sent at once
	used := spent(t, pid)
	<-time.After(idle)
	t.Logf("while nobody writes, it takes %.2f%% of a core", 100*float64(spent(t, pid)-used)/float64(idle))

	poll := chat.CardSpec{Type: chat.CardPoll, Title: "Shall we go on?", Options: []string{"Yes", "No"}}
	a.pages[0].Say(webtest.Object{"call": "send", "draft": webtest.Object{"clientId": "poll", "room": a.room, "kind": "text", "card": poll}})
	for i := 9; i < n; i += 10 {
		a.pages[i].Say(webtest.Object{"call": "look", "room": a.room, "jump": a.jump, "seen": true})
	}
	talk("with an open poll, and every tenth phone scrolled up")

	cancel()
	host.kill()
	if a.readers.Wait(); len(a.pages[0].Docked) != 1 {
		t.Error("the poll was not open")
	}
	bare := bareLoop(t, n, frames) / time.Duration(*phoneMessages*n)
	t.Logf("a bare loop that seals and writes the chat's frames to %d sockets works %s for each message and socket; the node %.1f times as much",
		n, bare.Round(100*time.Nanosecond), float64(each)/float64(bare))
}

// bareLoop returns the processor time that one thread needs to seal frames of the given sizes, and to write each to
// as many loopback sockets. As in a measurement of phones, nine of ten sockets are read.
func bareLoop(t *testing.T, sockets int, frames [2][]int) time.Duration {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	ends, ciphers := make([]net.Conn, sockets), make([]*noise.CipherState, sockets)
	for i := range ends {
		phone, err := net.Dial("tcp", l.Addr().String())
		if err == nil {
			ends[i], err = l.Accept()
		}
		if err != nil {
			t.Fatal(err)
		}
		defer phone.Close()
		defer ends[i].Close()
		if ciphers[i] = noise.UnsafeNewCipherState(sealed.Suite, [32]byte{byte(i)}, 0); i%10 != 9 {
			go io.Copy(io.Discard, phone)
		}
	}
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	threadTime := func() (used time.Duration) {
		stat, _ := os.ReadFile("/proc/thread-self/schedstat")
		fmt.Sscan(string(stat), &used)
		return used
	}
	plain, frame, began := make([]byte, 1<<16), make([]byte, 2, 1<<16), threadTime()
	for round := range max(len(frames[0]), len(frames[1])) {
		for i, end := range ends {
			if round >= len(frames[i%2]) {
				continue
			}
			frame, _ = ciphers[i].Encrypt(frame[:2], nil, plain[:frames[i%2][round]])
			if _, err := end.Write(frame); err != nil {
				t.Fatal(err)
			}
		}
	}
	return threadTime() - began
}

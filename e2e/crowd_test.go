//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/client"
	"tertulia/internal/testing/testenv"
)

// listener is a client that reads a room.
type listener struct {
	client *client.Client
	cursor client.Cursor
	asleep sync.RWMutex // locked: nothing reads its socket
	cuts   atomic.Int32 // how often the node ended its stream

	mu    sync.Mutex
	heard map[string]time.Time // when it read a final message, by text
}

// socket is the connection of a listener.
type socket struct {
	net.Conn
	l *listener
}

func (s socket) Read(b []byte) (int, error) {
	s.l.asleep.RLock()
	defer s.l.asleep.RUnlock()
	return s.Conn.Read(b)
}

// listens starts a client of a member that reads the room, and with replay also what was
// said before.
func (m *member) listens(replay bool) *listener {
	m.t.Helper()
	address, err := os.ReadFile(filepath.Join(m.dir, "api"))
	if err != nil {
		m.t.Fatal(err)
	}
	path := strings.TrimPrefix(strings.TrimSpace(string(address)), "unix:")
	l := &listener{heard: make(map[string]time.Time)}
	l.client = client.New(func(ctx context.Context) (net.Conn, error) {
		conn, err := new(net.Dialer).DialContext(ctx, "unix", path)
		return socket{conn, l}, err
	})
	s, err := l.client.Attach(m.t.Context(), client.Attach{Room: chat.DefaultRoom, Replay: replay, Resume: &l.cursor})
	if err != nil {
		m.t.Fatal(err)
	}
	go l.read(m.t.Context(), s)
	return l
}

// read notes what comes. Where the node has ended the stream, it goes on in another.
func (l *listener) read(ctx context.Context, s *client.Stream) {
	for {
		for s.Next() {
			if m := s.Message; !s.CaughtUp && m.State == chat.Final {
				l.mu.Lock()
				l.heard[m.Text] = time.Now()
				l.mu.Unlock()
			}
		}
		s.Close()
		l.cuts.Add(1)
		for err := s.Err(); err != nil; {
			if !chat.Temporary(err) {
				return // the test has ended
			}
			s, err = l.client.Attach(ctx, client.Attach{Room: chat.DefaultRoom, Resume: &l.cursor})
		}
	}
}

// hears waits until a listener has all that was said, and returns how long each took.
func (l *listener) hears(t *testing.T, said map[string]time.Time) (took []time.Duration) {
	t.Helper()
	eventually(t, "all messages at a client", func() bool {
		l.mu.Lock()
		defer l.mu.Unlock()
		took = took[:0]
		for text, at := range said {
			if l.heard[text].IsZero() {
				return false
			}
			took = append(took, l.heard[text].Sub(at))
		}
		return true
	})
	return took
}

// memory returns the resident memory of a process in MB.
func memory(t *testing.T, pid int) int { return memoryOf(t, pid, "VmRSS:") }

// memoryOf returns one kind of the memory of a process in MB.
func memoryOf(t *testing.T, pid int, kind string) int {
	t.Helper()
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	if err != nil {
		testenv.Lacks(t, "this system does not tell the memory of a process: %v", err)
	}
	_, rest, _ := strings.Cut(string(status), kind)
	var kb int
	fmt.Sscan(rest, &kb)
	return kb / 1000
}

// The clients that stop reading have just asked for a history of long messages, which is
// the most that they can cost.
func TestTwentyOfTwoHundredClientsStopReadingAndDisturbNobody(t *testing.T) {
	const (
		awake, asleep = 180, 20
		mostMemory    = 60 // MB, for all that are asleep
		mostDelay     = 10 * time.Second
		pace          = 50 * time.Millisecond
	)
	m := newMember(t, "n1")
	m.up("--bootstrap")
	c, err := client.Local(m.dir)
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	said := make(map[string]time.Time)
	say := func(texts ...string) {
		var drafts []chat.Draft
		for _, text := range texts {
			said[text] = time.Now()
			drafts = append(drafts, chat.Draft{Room: chat.DefaultRoom, Username: "ana", Text: text})
		}
		for _, o := range c.SendAll(t.Context(), drafts) {
			if o.Err != nil {
				t.Fatal(o.Err)
			}
		}
	}
	for i := range 12 {
		var long []string
		for k := range 10 {
			long = append(long, fmt.Sprintf("%d.%d %s", i, k, strings.Repeat("long ", 12_000)))
		}
		say(long...)
	}
	m.listens(true).hears(t, said) // all of them are final
	var clients []*listener
	for range awake {
		clients = append(clients, m.listens(false))
	}
	// talk returns how long messages take to all who are awake, sorted.
	talk := func(about string) (took []time.Duration) {
		now := make(map[string]time.Time)
		for i := range 2 * perMember(t) {
			text := fmt.Sprintf("%s, %d", about, i)
			say(text)
			now[text] = said[text]
			time.Sleep(pace)
		}
		for _, l := range clients[:awake] {
			took = append(took, l.hears(t, now)...)
		}
		slices.Sort(took)
		t.Logf("%s: final at %d clients after %s; the node has %d MB", about, awake, percentiles(took), memory(t, m.cmd.Process.Pid))
		return took
	}
	before := talk("all read")
	space := memory(t, m.cmd.Process.Pid)
	for range asleep {
		l := m.listens(true)
		l.asleep.Lock()
		clients = append(clients, l)
	}
	after := talk("20 more do not")
	if more := memory(t, m.cmd.Process.Pid) - space; more > mostMemory {
		t.Errorf("clients that do not read cost %d MB", more)
	}
	if delay := after[len(after)*99/100] - before[len(before)*99/100]; delay > mostDelay {
		t.Errorf("the others wait %s longer", delay)
	}
	cuts := int32(0)
	for _, l := range clients[awake:] {
		l.asleep.Unlock()
		l.hears(t, said)
		cuts += l.cuts.Load()
	}
	t.Logf("they woke up and have read everything; the node had cut %d of %d streams", cuts, asleep)
}

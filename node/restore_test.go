package node

import (
	"archive/tar"
	"bytes"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/testing/testenv"
	"tertulia/storage"
)

// backup returns a directory that is restored from a backup of a running node.
func (r *rig) backup() string {
	r.t.Helper()
	var b bytes.Buffer
	must(0, r.Backup(r.t.Context(), &b))(r.t)
	dir := r.t.TempDir()
	for archive := tar.NewReader(&b); ; {
		h, err := archive.Next()
		if errors.Is(err, io.EOF) {
			return dir
		}
		must(0, err)(r.t)
		must(0, os.WriteFile(filepath.Join(dir, h.Name), must(io.ReadAll(archive))(r.t), 0o600))(r.t)
	}
}

// alarms is a log that keeps what says that a member has forked, or that orders differ.
type alarms struct {
	mu    sync.Mutex
	lines []string
}

func (a *alarms) Write(line []byte) (int, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if s := string(line); strings.Contains(s, "signed two") || strings.Contains(s, "replicas differ") {
		a.lines = append(a.lines, s)
	}
	return len(line), nil
}

func (a *alarms) raised() []string {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.lines
}

// watched starts a room whose first node is a server that leads, with one log for all.
func watched(t *testing.T, order chat.Order, size int) ([]*rig, *alarms) {
	t.Helper()
	log := &alarms{}
	var nodes []*rig
	for i := range size {
		cfg := hurried(t, fmt.Sprint("n", i+1))
		cfg.Log, cfg.Priority = slog.New(slog.NewTextHandler(log, nil)), size-i
		nodes = append(nodes, start(t, cfg))
		if i == 0 {
			must(nodes[0].CreateRoom(t.Context(), lobby, order))(t)
		} else {
			nodes[i].join(nodes[0].invite(chat.InviteOptions{}))
		}
	}
	allConnected(nodes...)
	nodes[0].until("all have their part in the order", func() bool {
		o := nodes[0].inner().View().Order
		return o.Leading && len(o.Voters) == (size-1)/2*2+1 && len(o.Outgoing) == 0 && (order == chat.Leader || len(o.View) == size)
	})
	return nodes, log
}

// unalarmed fails the test if a node has warned of a fork, or of orders that differ.
func unalarmed(log *alarms, nodes ...*rig) {
	t := nodes[0].t
	t.Helper()
	if lines := log.raised(); len(lines) > 0 {
		t.Errorf("alarms: %q", lines)
	}
	for _, r := range nodes {
		if o := r.inner().View().Order; len(o.Forks) > 0 || o.Diverged+o.Differs > 0 {
			t.Errorf("%s: %+v", r.NodeID(), o)
		}
	}
}

// pledgeEvery is the pause between two pledges of a member (docs/protocol/entries.md#pledge).
const pledgeEvery = 100 * time.Millisecond

func TestServerRestoredFromBackupConvergesWithoutFalseAlarm(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name     string
		size     int
		handOver bool // the server stops while the others are there
		writer   int  // the node that writes after the backup: 1 is the server, 0 nobody
		lost     bool // the only vote is lost with what came after the backup
	}{
		{"it has handed over its vote", 2, true, 0, false},
		{"it has written and handed over", 2, true, 1, false},
		{"nothing has happened", 2, false, 0, false},
		{"it has ordered more", 2, false, 2, true},
		{"it has written more", 2, false, 1, true},
		{"three members", 3, true, 1, false},
	} {
		for _, order := range []chat.Order{chat.Leader, chat.Lamport} {
			t.Run(fmt.Sprint(c.name, " ", order), func(t *testing.T) {
				if !testenv.Long() && (c.lost || order == chat.Lamport) {
					t.Skip("it takes seconds")
				}
				t.Parallel()
				inVirtualTime(t, func(t *testing.T) {
					nodes, log := watched(t, order, c.size)
					nodes[0].say("before")
					total := 1
					sameFinals(total, nodes...)
					was, dir := nodes[0].host.Opened, nodes[0].backup()
					// A loss is found by a pledge, and an Ack has a new one only if the last is old enough.
					for began, more := time.Now(), c.writer > 0; more; {
						more = c.lost && time.Since(began) < 2*pledgeEvery
						nodes[c.writer-1].say(fmt.Sprint("after the backup ", total))
						total++
						sameFinals(total, nodes...)
						if total == 2 {
							began = time.Now()
						}
					}
					if c.handOver {
						nodes[0].stop()
					}
					for _, r := range slices.Backward(nodes) {
						r.stop()
					}
					server := nodes[0].again(func(c *Config) { c.Dir = dir })
					server.say("alone")
					server.stop() // the wait outlasts a start
					for i, r := range append([]*rig{server}, nodes[1:]...) {
						nodes[i] = r.again()
					}
					if server = nodes[0]; c.lost {
						server.until("it is a new instance that misses the old one", func() bool {
							v := server.inner().View()
							return v.Origin != was && v.Meta.State == string(chat.Joined) && len(v.Order.WaitingFor) > 0
						})
						must(0, server.RecoverRoom(t.Context(), lobby))(t)
					}
					allConnected(nodes...)
					nodes[1].say("together")
					sameFinals(total+2, nodes...)
					unalarmed(log, nodes...)
				})
			})
		}
	}
}

func TestRestoredServerFinalizesAfterRemovingAwaitedMember(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes, _ := watched(t, chat.Leader, 2)
		dir := nodes[0].backup()
		nodes[1].stop()
		nodes[0].stop()
		server := nodes[0].again(func(c *Config) { c.Dir = dir })
		id := server.say("alone").ID
		if server.inner().View().Order.Leading {
			t.Error("it leads before it has met the other member")
		}
		must(0, server.RemoveMember(t.Context(), lobby, "n2"))(t)
		server.untilFinal(id)
	})
}

// A copy of the files, as a snapshot of the machine is, cannot know what it is.
func TestServerRolledBackToDiskImageAfterHandoverRaisesNoFalseAlarm(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes, log := watched(t, chat.Leader, 2)
		server, other := nodes[0], nodes[1]
		was, dir := server.host.Opened, server.backup()
		must(0, server.host.Store.WithCopy(t.Context(), nil, func(database string) error { // with the setting that names the machine
			return os.Rename(database, filepath.Join(dir, storage.DatabaseFile))
		}))(t)
		server.stop()
		server = server.again(func(c *Config) { c.Dir = dir })
		server.untilAnew(was)
		other.say("together")
		sameFinals(1, server, other)
		unalarmed(log, server, other)
	})
}

// Package parttest provides storage and running rooms for testing a node's components without a full node or
// a network.
package parttest

import (
	"context"
	"crypto/rand"
	"log/slog"
	"path/filepath"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/filecache"
	"tertulia/node/internal/host"
	"tertulia/node/internal/people"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomkey"
	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/storage"
	"tertulia/storage/datakey"
	"tertulia/storage/files"
)

// Fixture is a test fixture with the dependencies of a node's components. Its user is named Ana.
type Fixture struct {
	*replica.Env
	Rooms *registry.Registry
	Cache *filecache.Cache

	t testing.TB
}

// alone stubs a room's dependencies for a node with no peers and no direct conversations.
type alone struct{ *registry.Registry }

func (alone) MembersChanged()                                    {}
func (alone) Wake()                                              {}
func (alone) Trusts(_, _ ordering.PersonKey) bool                { return false }
func (alone) Expects(*replica.Room, ordering.DeviceKey) bool     { return false }
func (alone) DropIfReplaced(context.Context, *replica.Room) bool { return false }

// New returns a fixture with a temporary data directory, which is closed when the test ends.
func New(t testing.TB) *Fixture {
	t.Helper()
	dir, rooms := filepath.Join(t.TempDir(), "data"), &registry.Registry{}
	store := Must(storage.Open(dir, datakey.Access{}))(t)
	ctx, stop := context.WithCancel(context.Background())
	stopped := make(chan error, 1)
	go func() { stopped <- store.Run(ctx) }()
	h := Must(host.New(ctx, dir, "n1", store, slog.New(slog.DiscardHandler), rooms.IsPrivate))(t)
	h.Ctx, rooms.Host = t.Context(), h
	t.Cleanup(func() {
		h.WaitForTasks()
		stop()
		Check(t, <-stopped)
		Check(t, store.Close())
	})
	p := Must(people.Load(ctx, h))(t)
	Check(t, p.ChooseName(ctx, "Ana", h.Now()))
	cache := filecache.New(h, p, rooms, Must(files.Open(filepath.Join(dir, files.Dir)))(t))
	env := &replica.Env{
		Host:       h,
		People:     p,
		Siblings:   alone{rooms},
		Directs:    alone{},
		Metrics:    replica.NewMetrics(),
		OnCommit:   cache.OnCommit,
		OnDeletion: func() {},
	}
	return &Fixture{Env: env, Rooms: rooms, Cache: cache, t: t}
}

// CreateRoom creates a room from genesis and runs it.
func (g *Fixture) CreateRoom(genesis ordering.Genesis) *replica.Room {
	g.t.Helper()
	genesis.Mode, genesis.NodeName = ordering.Lamport, g.Host.NodeID
	rand.Read(genesis.Salt[:])
	run := core.Found(g.Host.Origin(), g.Host.Key, genesis, time.Now()).Run()
	meta := storage.Room{
		ID:    ordering.RoomID(run.First().Hash()),
		Name:  genesis.Name,
		State: string(chat.Joined),
		Mode:  genesis.Mode,
	}
	Check(g.t, g.Host.Store.Commit(g.t.Context(), &storage.Write{
		Room:    meta.ID,
		Meta:    &meta,
		Entries: []storage.Entry{{Entry: run.First(), Run: 1, Sig: run.Sig}},
		Keys:    []ordering.RoomKey{roomkey.New()},
	}))
	r := replica.New(g.Env, meta)
	Check(g.t, r.Open(g.t.Context()))
	g.Rooms.Register(r)
	r.Start()
	g.Host.Go(func(ctx context.Context) { _ = r.Run(ctx) }) // Run always returns nil
	return r
}

// Post posts an entry as Ana, waits until it is final and returns its id.
func (g *Fixture) Post(r *replica.Room, kind ordering.Kind, p ordering.Payload) ordering.EntryID {
	g.t.Helper()
	ana, _ := g.People.Profile()
	p.Name = ana.Name
	var outcome chat.Outcome
	m := replica.Message{
		PendingEntry: r.StampedEntry(ana.Key, kind, rand.Text(), p),
		Name:         ana.Name,
		Key:          ana.Key,
		Outcome:      &outcome,
	}
	m.Final = make(chan uint64, 1)
	Check(g.t, r.Send(g.t.Context(), time.Now(), []replica.Message{m}))
	Check(g.t, outcome.Err)
	Check(g.t, r.Refresh(g.t.Context()))
	row, _, err := g.Host.Store.Client(g.t.Context(), r.ID, ana.Person, m.Client.ID)
	Check(g.t, err)
	return row.ID
}

// Check fails the test immediately if err is not nil.
func Check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// Must returns a function that fails the test if err is not nil, and otherwise returns v.
func Must[T any](v T, err error) func(testing.TB) T {
	return func(t testing.TB) T {
		t.Helper()
		Check(t, err)
		return v
	}
}

// ErrorOf returns the error of a call that has two results.
func ErrorOf[T any](_ T, err error) error { return err }

// WantCode marks the test as failed unless err has the given code.
func WantCode(t testing.TB, err error, code chat.Code) {
	t.Helper()
	if chat.CodeOf(err) != code {
		t.Errorf("error %v of code %q, want code %q", err, chat.CodeOf(err), code)
	}
}

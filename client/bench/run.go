package bench

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"tertulia/chat"
	"tertulia/internal/remote/sendretry"
)

// Timing of a run that kills the leader.
const (
	steadyTime = 1 * time.Second // before the kill, and after the restart
	deadTime   = 2 * time.Second // from the kill to the restart
)

// load is what the clients do in one run.
type load struct {
	clients  int
	interval time.Duration
	messages int  // per client
	kill     bool // kill the leader, and write until it is back, ignoring messages
}

// death records when a node was killed and restarted.
type death struct {
	node     *node
	at, back time.Time
}

// run applies the load l and returns once every message is final at every client.
func (g *group) run(ctx context.Context, number int, l load) (Result, error) {
	users, err := g.users(ctx, l.clients)
	if err != nil {
		return Result{}, err
	}
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	readers, ctx := errgroup.WithContext(ctx)
	for _, u := range users {
		if err := u.attach(ctx); err != nil {
			return Result{}, err
		}
		readers.Go(func() error { return u.listen(ctx) })
	}
	d, err := g.write(ctx, number, l, users[:l.clients])
	hash := ""
	if err == nil {
		hash, err = g.agree(ctx, users)
	}
	stop()
	if broken := readers.Wait(); !errors.Is(broken, context.Canceled) {
		return Result{}, broken
	}
	r := evaluate(users, d)
	r.Order = g.order
	r.Nodes = len(g.nodes)
	r.Clients = l.clients
	r.Interval = l.interval
	r.OrderHash = hash
	return r, err
}

// users creates the clients of a run: the writers, plus read-only clients so that every node has at least
// one.
func (g *group) users(ctx context.Context, writers int) (users []*user, err error) {
	for i := range max(writers, len(g.nodes)) {
		u := &user{name: fmt.Sprintf("client %d", i+1), node: g.nodes[i%len(g.nodes)], read: make(map[string]*arrival)}
		if err := u.node.client.JoinUser(ctx, chat.DefaultRoom, u.name); err != nil {
			return nil, err
		}
		users = append(users, u)
	}
	return users, g.await(ctx, "The nodes did not agree on the order", isSettled)
}

// write runs the writers with the load l, killing the leader meanwhile if l.kill is set.
func (g *group) write(ctx context.Context, run int, l load, writers []*user) (d *death, err error) {
	all, ctx := errgroup.WithContext(ctx)
	enough := make(chan struct{})
	if l.kill {
		l.messages = MaxMessages
		all.Go(func() (err error) {
			defer close(enough)
			d, err = g.killLeader(ctx)
			return err
		})
	}
	for _, u := range writers {
		all.Go(func() error { return u.write(ctx, run, l, enough) })
	}
	err = all.Wait()
	return d, err
}

// killLeader kills the leader after steadyTime and restarts it after deadTime. In Lamport mode, the leader is
// the node that advances the epochs.
func (g *group) killLeader(ctx context.Context) (*death, error) {
	if !sendretry.Wait(ctx, steadyTime) {
		return nil, ctx.Err()
	}
	rooms, err := g.rooms(ctx)
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(g.nodes, func(n *node) bool { return n.name == rooms[0].Leader })
	if i < 0 {
		return nil, chat.Errorf(chat.CodeInternal, "The room has no leader.")
	}
	d := &death{node: g.nodes[i], at: time.Now()}
	d.node.kill()
	if !sendretry.Wait(ctx, deadTime) {
		return nil, ctx.Err()
	}
	if _, err := g.start(ctx, d.node); err != nil {
		return nil, err
	}
	d.back = time.Now()
	sendretry.Wait(ctx, steadyTime)
	return d, ctx.Err()
}

// agree waits until all messages are final and every client has read them. It returns the nodes' common order
// hash, or "" on timeout.
func (g *group) agree(ctx context.Context, users []*user) (hash string, err error) {
	err = g.await(ctx, "", func(rooms []chat.RoomStatus) bool {
		isBehind := func(u *user) bool { return u.index.Load() < rooms[0].FinalIndex }
		if !isSettled(rooms) || slices.ContainsFunc(users, isBehind) {
			return false
		}
		hash = rooms[0].OrderHash
		return true
	})
	if chat.CodeOf(err) == chat.CodeUnreachable {
		err = nil
	}
	return hash, err
}

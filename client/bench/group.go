package bench

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/client"
)

const (
	agreeLimit   = 60 * time.Second      // timeout for all nodes to converge
	pollInterval = 50 * time.Millisecond // interval between status polls
)

// group is a cluster of node processes that share one room.
type group struct {
	program string
	dir     string
	order   chat.Order
	nodes   []*node
	fail    context.CancelCauseFunc
}

// startGroup starts the nodes and joins them in one room. The returned context is cancelled if a node exits
// unexpectedly. The caller must call end, even after an error.
func startGroup(ctx context.Context, program string, nodes int, order chat.Order) (*group, context.Context, error) {
	ctx, fail := context.WithCancelCause(ctx)
	g := &group{program: program, order: order, fail: fail}
	var err error
	g.dir, err = os.MkdirTemp("", "tertulia-bench-")
	if err != nil {
		return g, ctx, &chat.Error{
			Code:    chat.CodeDisk,
			Message: "The temporary directory for the nodes' data cannot be created.",
			Hint:    "Set TMPDIR to a writable directory.",
			Err:     err,
		}
	}
	// With a passphrase of their own, the nodes leave nothing in the person's keyring.
	if err := os.WriteFile(g.passphrase(), []byte(rand.Text()), 0o600); err != nil {
		return g, ctx, &chat.Error{Code: chat.CodeDisk, Message: "Files cannot be written in " + g.dir + ".", Err: err}
	}
	invite := ""
	for i := range nodes {
		name := fmt.Sprintf("n%d", i+1)
		n := &node{name: name, dir: filepath.Join(g.dir, name)}
		g.nodes = append(g.nodes, n)
		if i == 0 {
			invite, err = g.start(ctx, n, "--bootstrap", "--ordering", string(order))
		} else {
			_, err = g.start(ctx, n, "--join", invite)
		}
		if err != nil {
			return g, ctx, err
		}
		n.client, err = client.Local(n.dir)
		if err != nil {
			return g, ctx, err
		}
	}
	return g, ctx, g.await(ctx, "The nodes did not all join the room", g.isReady)
}

func (g *group) passphrase() string { return filepath.Join(g.dir, "passphrase") }

// end kills all nodes and deletes their data.
func (g *group) end() {
	for _, n := range g.nodes {
		n.kill()
		if n.client != nil {
			n.client.Close()
		}
	}
	g.fail(nil)
	os.RemoveAll(g.dir)
}

// await polls the room's status on all nodes until the predicate so returns true, for at most agreeLimit.
func (g *group) await(ctx context.Context, failure string, so func([]chat.RoomStatus) bool) error {
	deadline := time.After(agreeLimit)
	again := time.NewTicker(pollInterval)
	defer again.Stop()
	for {
		rooms, err := g.rooms(ctx)
		if err == nil && so(rooms) {
			return nil
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-deadline:
			return &chat.Error{
				Code:    chat.CodeUnreachable,
				Message: fmt.Sprintf("%s within %s.", failure, agreeLimit),
				Err:     err,
			}
		case <-again.C:
		}
	}
}

// rooms returns the room's status on each node.
func (g *group) rooms(ctx context.Context) ([]chat.RoomStatus, error) {
	var rooms []chat.RoomStatus
	for _, n := range g.nodes {
		status, err := n.client.Status(ctx)
		if err != nil {
			return nil, err
		}
		if len(status.Rooms) != 1 {
			return nil, errors.New("bench: a node is not in the room yet")
		}
		rooms = append(rooms, status.Rooms[0])
	}
	return rooms, nil
}

// isReady reports whether all nodes are in the view and leadership is stable: the voter set is full and the
// highest-ranked voter leads.
func (g *group) isReady(rooms []chat.RoomStatus) bool {
	voters := 1
	if len(g.nodes) >= 5 {
		voters = 5
	} else if len(g.nodes) >= 3 {
		voters = 3
	}
	return isSettled(rooms) && !slices.ContainsFunc(rooms, func(r chat.RoomStatus) bool {
		return len(r.View) < len(g.nodes) || len(r.Voters) != voters || r.Leader != slices.Max(r.Voters)
	})
}

// isSettled reports whether everything is final and in the same order at all nodes.
func isSettled(rooms []chat.RoomStatus) bool {
	return !slices.ContainsFunc(rooms, func(r chat.RoomStatus) bool {
		return r.Tentative > 0 || r.FinalIndex != rooms[0].FinalIndex || r.OrderHash != rooms[0].OrderHash
	})
}

// Package bench measures a room under load. It starts nodes as local processes, sends messages through the
// API, and records when each message reaches each client. A message counts as delivered when it is final at
// every client, not when the call returns.
package bench

import (
	"context"
	"slices"
	"time"

	"tertulia/chat"
)

// Limits on a measurement.
const (
	MaxNodes    = 9
	MaxClients  = 100
	MaxMessages = 100_000 // total for all clients in one run
	MaxInterval = 10 * time.Second
)

// MinNodesToKill is the smallest number of nodes that can keep working after the leader is killed.
const MinNodesToKill = 3

// Config says what to measure. There is one run for each combination of Orders,
// Intervals and Clients.
type Config struct {
	Program   string // path of the executable that the nodes run
	Nodes     int
	Orders    []chat.Order
	Intervals []time.Duration // time between a client's messages
	Clients   []int           // numbers of concurrent writers
	Messages  int             // per client
	// KillLeader adds one run per order, with the most clients, during which the leader is killed.
	KillLeader bool
}

// Run runs the benchmark and calls each with every result as soon as it is available.
func Run(ctx context.Context, cfg Config, each func(Result) error) error {
	for _, order := range cfg.Orders {
		if err := cfg.measure(ctx, order, each); err != nil {
			return err
		}
	}
	return nil
}

// measure performs all runs for one ordering mode, in a single room.
func (cfg Config) measure(ctx context.Context, order chat.Order, each func(Result) error) error {
	g, ctx, err := startGroup(ctx, cfg.Program, cfg.Nodes, order)
	defer g.end()
	if err != nil {
		return cause(ctx, err)
	}
	var loads []load
	for _, interval := range cfg.Intervals {
		for _, clients := range cfg.Clients {
			loads = append(loads, load{clients: clients, interval: interval, messages: cfg.Messages})
		}
	}
	if cfg.KillLeader {
		loads = append(loads, load{clients: slices.Max(cfg.Clients), interval: slices.Max(cfg.Intervals), kill: true})
	}
	for i, l := range loads {
		r, err := g.run(ctx, i+1, l)
		if err == nil {
			err = each(r)
		}
		if err != nil {
			return cause(ctx, err)
		}
	}
	return nil
}

// cause returns why ctx has ended, else err.
func cause(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	return err
}

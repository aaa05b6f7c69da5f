package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

// Parameters of a benchmark round. Each author waits for a message to be confirmed before writing the next.
const (
	fewAuthors       = 64
	manyAuthors      = 256
	warmUp           = 2 * time.Second       // unmeasured load with fewAuthors
	latencySamples   = 500                   // messages in the single-author latency test
	throughputTime   = 4 * time.Second       // duration of each of the two throughput tests
	idleTime         = 2 * time.Second       // idle time before the leader is killed
	failoverInterval = 20 * time.Millisecond // time between two attempts to write after the leader was killed
	writeTimeout     = 30 * time.Second      // timeout for one message
)

// text is the body of every message.
var text = strings.Repeat("x", 256)

// round holds the results of one benchmark round.
type round struct {
	P50  float64 `json:"p50_ms"` // latency with one author
	P99  float64 `json:"p99_ms"`
	Few  float64 `json:"few_per_second"`  // throughput with fewAuthors
	Many float64 `json:"many_per_second"` // throughput with manyAuthors
	Gap  float64 `json:"gap_ms"`          // time from killing the leader to the next successful write

	// Processor time for each message with manyAuthors, in microseconds.
	NodesCPU  float64 `json:"nodes_us"`
	ClientCPU float64 `json:"client_us"`
}

func (r round) String() string {
	return fmt.Sprintf("p50 %.1f ms, p99 %.1f ms, %.0f/s, %.0f/s at %.0f + %.0f µs, without a leader %.0f ms",
		r.P50, r.P99, r.Few, r.Many, r.NodesCPU, r.ClientCPU, r.Gap)
}

// measure starts a cluster of p with temporary data under dir, runs one round, and stops the cluster.
func measure(ctx context.Context, p program, dir string) (round, error) {
	data, err := os.MkdirTemp(dir, p.key+"-")
	if err != nil {
		return round{}, err
	}
	defer os.RemoveAll(data)
	c, err := p.start(ctx, data)
	defer c.end()
	if err != nil {
		return round{}, err
	}
	r, err := runRound(ctx, c)
	if err != nil {
		return round{}, c.explain(err)
	}
	return r, nil
}

// runRound measures a running cluster, and kills one of its nodes at the end.
func runRound(ctx context.Context, c cluster) (r round, err error) {
	if _, err = throughput(ctx, c, fewAuthors, warmUp); err != nil {
		return r, err
	}
	r.P50, r.P99, err = latency(ctx, c)
	if err != nil {
		return r, err
	}
	r.Few, err = throughput(ctx, c, fewAuthors, throughputTime)
	if err != nil {
		return r, err
	}
	start := time.Now()
	nodesBefore := c.cpu()
	clientBefore := cpuOf(os.Getpid())
	r.Many, err = throughput(ctx, c, manyAuthors, throughputTime)
	if err != nil {
		return r, err
	}
	messages := r.Many * time.Since(start).Seconds()
	r.NodesCPU = float64((c.cpu() - nodesBefore).Microseconds()) / messages
	r.ClientCPU = float64((cpuOf(os.Getpid()) - clientBefore).Microseconds()) / messages
	r.Gap, err = failover(ctx, c)
	return r, err
}

// latency measures the write latency of a single author at a follower, in milliseconds.
func latency(ctx context.Context, c cluster) (p50, p99 float64, err error) {
	leader, err := c.leader(ctx)
	if err != nil {
		return 0, 0, err
	}
	follower := (leader + 1) % size
	took := make([]float64, latencySamples)
	for i := range took {
		start := time.Now()
		if err := writeWithTimeout(ctx, c, follower); err != nil {
			return 0, 0, err
		}
		took[i] = milliseconds(time.Since(start))
	}
	slices.Sort(took)
	return took[latencySamples/2], took[latencySamples*99/100], nil
}

// throughput runs concurrent authors across all nodes and returns the confirmed messages per second.
func throughput(ctx context.Context, c cluster, authors int, duration time.Duration) (perSecond float64, err error) {
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	var writers sync.WaitGroup
	var count atomic.Int64
	start := time.Now()
	for i := range authors {
		writers.Go(func() {
			for time.Since(start) < duration {
				if err := writeWithTimeout(ctx, c, i%size); err != nil {
					fail(err)
					return
				}
				count.Add(1)
			}
		})
	}
	writers.Wait()
	return float64(count.Load()) / time.Since(start).Seconds(), context.Cause(ctx)
}

// failover kills the leader and returns the milliseconds until a write succeeds. It starts a new write every
// 20 ms, alternating between the remaining nodes.
func failover(ctx context.Context, c cluster) (gap float64, err error) {
	select {
	case <-time.After(idleTime):
	case <-ctx.Done():
		return 0, ctx.Err()
	}
	leader, err := c.leader(ctx)
	if err != nil {
		return 0, err
	}
	ctx, cancel := context.WithTimeout(ctx, writeTimeout)
	defer cancel()
	var attempts sync.WaitGroup
	defer attempts.Wait()
	success := make(chan time.Time, 1)
	ticker := time.NewTicker(failoverInterval)
	defer ticker.Stop()
	start := time.Now()
	c.kill(leader)
	for i := 0; ; i++ {
		survivor := (leader + 1 + i%(size-1)) % size
		attempts.Go(func() {
			if err := c.write(ctx, survivor); err != nil {
				return
			}
			select {
			case success <- time.Now():
			default: // another write succeeded first
			}
		})
		select {
		case end := <-success:
			cancel()
			return milliseconds(end.Sub(start)), nil
		case <-ctx.Done():
			return 0, errors.New("nothing could be written after the death of the leader")
		case <-ticker.C:
		}
	}
}

func writeWithTimeout(ctx context.Context, c cluster, node int) error {
	ctx, cancel := context.WithTimeout(ctx, writeTimeout)
	defer cancel()
	return c.write(ctx, node)
}

func milliseconds(d time.Duration) float64 { return float64(d.Microseconds()) / 1000 }

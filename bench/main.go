// Compare runs the same benchmark against Tertulia, etcd and NATS JetStream, and writes a table and a chart:
//
//	compare [-program FILE] [-rounds N] [-out DIR] [PROGRAM...]
//
// The programs are leader and lamport (Tertulia's two ordering modes), readers (leader with three clients
// attached), etcd and nats. By default all are measured. Programs that are left out keep their previous
// results. Tertulia's authors send on a gRPC stream; leader includes leader-calls and leader-json, whose authors
// use the API's other two ways.
//
//	compare -program FILE -profile FILE
//
// records a processor profile of Tertulia instead (profile.go).
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"runtime/debug"
	"strings"
	"syscall"
	"time"
)

// program is one of the systems being benchmarked.
type program struct {
	key  string // selects the program on the command line, and identifies its saved results
	name string // label in the table and the chart, in Markdown
	// start starts a cluster with its data in dir. The caller must end the cluster, even if start fails.
	start func(ctx context.Context, dir string) (cluster, error)
}

// cluster is three running nodes of a program.
type cluster interface {
	// write submits a new message to the node with the given zero-based index. It returns when that node
	// confirms that the message is durable and ordered.
	write(ctx context.Context, node int) error
	// leader waits until all nodes have joined, and returns the index of the leader.
	leader(ctx context.Context) (int, error)
	// cpu returns the processor time that the nodes have used.
	cpu() time.Duration
	// kill terminates a node with SIGKILL.
	kill(node int)
	// explain returns an error about a node that exited unexpectedly, or err if no node did.
	explain(err error) error
	// end stops all nodes and closes the connections to them.
	end()
}

// programs returns all programs in the order of the table. tertulia is the path of Tertulia's executable.
func programs(tertulia string) []program {
	return []program{
		{
			key:   "leader",
			name:  "Tertulia, `leader`, gRPC stream",
			start: setup{file: tertulia, order: "leader", client: byStream}.start,
		},
		{
			key:   "leader-calls",
			name:  "`leader`, gRPC calls",
			start: setup{file: tertulia, order: "leader", client: byCalls}.start,
		},
		{
			key:   "leader-json",
			name:  "`leader`, HTTP with JSON",
			start: setup{file: tertulia, order: "leader", client: byJSON}.start,
		},
		{
			key:   "lamport",
			name:  "`lamport`, gRPC stream",
			start: setup{file: tertulia, order: "lamport", client: byStream}.start,
		},
		{
			key:   "readers",
			name:  "`leader`, stream, three readers",
			start: setup{file: tertulia, order: "leader", client: byStream, attached: true}.start,
		},
		{
			key:   "etcd",
			name:  "etcd " + version("go.etcd.io/etcd/server/v3"),
			start: startEtcd,
		},
		{
			key:   "nats",
			name:  "NATS JetStream " + version("github.com/nats-io/nats-server/v2"),
			start: startNATS,
		},
	}
}

// version returns the version of a module that is linked into this executable, or "" if it is unknown.
func version(module string) string {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return ""
	}
	for _, m := range info.Deps {
		if m.Path == module {
			return strings.TrimPrefix(m.Version, "v")
		}
	}
	return ""
}

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	err := run(ctx, os.Args[1:])
	if ctx.Err() != nil {
		err = errors.New("stopped; the rounds that were complete are kept")
	}
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "compare:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, args []string) error {
	if len(args) > 0 && args[0] == nodeCommand {
		return serveNode(ctx, args[1:])
	}
	flags := flag.NewFlagSet("compare", flag.ExitOnError)
	tertulia := flags.String("program", "bin/tertulia-headless", "the `file` of Tertulia")
	rounds := flags.Int("rounds", 5,
		"how often each program is measured; the table has the medians; 0 only draws the results again")
	out := flags.String("out", "build/compare",
		"the `directory` for the results, and for the data of the nodes meanwhile")
	profile := flags.String("profile", "", "compare nothing, and write a processor profile of Tertulia to this `file`")
	flags.Parse(args) //nolint:errcheck // it exits

	all := programs(*tertulia)
	chosen, err := choose(all, flags.Args())
	if err != nil {
		return err
	}
	if err := os.MkdirAll(*out, 0o755); err != nil {
		return err
	}
	if *profile != "" {
		return recordProfile(ctx, *tertulia, *out, *profile)
	}
	return compare(ctx, all, chosen, *rounds, *out)
}

// compare measures the chosen programs for the given number of rounds, and prints the table of all programs. It saves
// the results in the directory out after each measurement, so an interrupted run keeps its complete rounds.
func compare(ctx context.Context, all, chosen []program, rounds int, out string) error {
	results, err := readResults(filepath.Join(out, "results.json"))
	if err != nil {
		return err
	}
	if rounds > 0 {
		results.Machine, err = thisMachine(out)
		if err != nil {
			return err
		}
	}
	for i := range rounds { // interleave the programs, since machine speed varies over time
		for _, p := range chosen {
			r, err := measure(ctx, p, out)
			if err != nil {
				return fmt.Errorf("%s: %w", p.key, err)
			}
			if i == 0 {
				results.Rounds[p.key] = nil // discard the results of earlier runs
			}
			fmt.Fprintf(os.Stderr, "%-12s %d of %d: %s\n", p.key, i+1, rounds, r)
			results.Rounds[p.key] = append(results.Rounds[p.key], r)
			if err := results.write(out, all); err != nil {
				return err
			}
		}
	}
	fmt.Print(results.table(all))
	return results.write(out, all)
}

// choose returns the programs with the given keys and their variants, or all programs if keys is empty.
func choose(all []program, keys []string) (chosen []program, err error) {
	if len(keys) == 0 {
		return all, nil
	}
	for _, key := range keys {
		before := len(chosen)
		for _, p := range all {
			if p.key == key || strings.HasPrefix(p.key, key+"-") {
				chosen = append(chosen, p)
			}
		}
		if len(chosen) == before {
			return nil, fmt.Errorf("there is no program %q: choose from leader, lamport, readers, etcd and nats", key)
		}
	}
	return chosen, nil
}

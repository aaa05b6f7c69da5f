package upkeep

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"os"
	"runtime"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/cli/internal/command"
	"tertulia/client/bench"
	"tertulia/internal/file/userfile"
)

// benchFlags are the flags of `tertulia bench`.
type benchFlags struct {
	bench.Config
	ordering string
	csv, svg string
	json     bool
}

func benchCommand(env command.Env) *cobra.Command {
	var f benchFlags
	cmd := &cobra.Command{
		Use:   "bench",
		Short: "Measure the performance of a room under load",
		Long: "Measure the performance of a room under load. " +
			"This command starts isolated test nodes on this computer, and has\n" +
			"clients send messages to them. " +
			"It measures when each message is stored on its own node, has reached all other nodes,\n" +
			"and is final on all nodes. Then it kills the leader while the clients are sending. " +
			"Your own conversations are not affected.",
	}
	flags := cmd.Flags()
	flags.IntVar(&f.Nodes, "nodes", 3, "number of nodes in the room")
	flags.IntSliceVar(&f.Clients, "clients", []int{1, 5, 10},
		"`NUMBER` of clients that send at the same time; each number in a list is measured separately")
	flags.IntVar(&f.Messages, "messages", 100, "number of messages that each client sends")
	command.DurationsFlag(cmd, &f.Intervals, "interval", []time.Duration{0, 10 * time.Millisecond},
		"`TIME` between two messages of a client; 0 = no pause")
	flags.StringVar(&f.ordering, "ordering", "both", "ordering to measure: lamport, leader or both")
	flags.BoolVar(&f.KillLeader, "kill-leader", true,
		"also measure killing the leader while clients are sending; needs 3 nodes")
	command.PathFlag(cmd, &f.csv, "csv", "", "write the results to this CSV `FILE`")
	command.PathFlag(cmd, &f.svg, "svg", "", "write a chart of the results to this SVG `FILE`")
	flags.BoolVar(&f.json, "json", false, "print JSON, one object per line")
	cmd.RunE = env.Action(func(ctx context.Context, _ []string) error {
		if err := f.check(cmd.Flags().Changed("kill-leader")); err != nil {
			return err
		}
		return runBench(ctx, env, f)
	})
	return cmd
}

// check validates the flags and fills in derived values. killAsked is true if --kill-leader was given
// explicitly.
func (f *benchFlags) check(killAsked bool) error {
	if err := cmp.Or(userfile.NoFolder(f.csv), userfile.NoFolder(f.svg)); err != nil {
		return err
	}
	f.Orders = []chat.Order{chat.Lamport, chat.Leader}
	if f.ordering != "both" {
		order := chat.Order(f.ordering)
		if !slices.Contains(f.Orders, order) {
			return chat.Errorf(chat.CodeInvalid,
				"--ordering must be `lamport`, `leader` or `both`, not `%s`.", f.ordering)
		}
		f.Orders = []chat.Order{order}
	}
	most := 0
	for _, n := range f.Clients {
		if n < 1 || n > bench.MaxClients {
			return chat.Errorf(chat.CodeInvalid, "--clients must be between 1 and %d, not %d.", bench.MaxClients, n)
		}
		most = max(most, n)
	}
	for _, d := range f.Intervals {
		if d < 0 || d > bench.MaxInterval {
			return chat.Errorf(chat.CodeInvalid, "--interval must be between 0 and %s, not %s.", bench.MaxInterval, d)
		}
	}
	switch {
	case f.Nodes < 1 || f.Nodes > bench.MaxNodes:
		return chat.Errorf(chat.CodeInvalid, "--nodes must be between 1 and %d, not %d.", bench.MaxNodes, f.Nodes)
	case f.Messages < 1 || f.Messages > bench.MaxMessages/most:
		return chat.Errorf(chat.CodeInvalid, "--messages must be between 1 and %d with %d clients, not %d.",
			bench.MaxMessages/most, most, f.Messages)
	case f.Nodes < bench.MinNodesToKill && f.KillLeader && killAsked:
		return chat.Errorf(chat.CodeInvalid,
			"--kill-leader needs at least %d nodes: a smaller room cannot continue after losing a node.",
			bench.MinNodesToKill)
	}
	f.KillLeader = f.KillLeader && f.Nodes >= bench.MinNodesToKill
	return nil
}

// runBench measures and prints. It returns an error if a message was lost, repeated or out
// of order.
func runBench(ctx context.Context, env command.Env, f benchFlags) error {
	var err error
	f.Program, err = os.Executable()
	if err != nil {
		return fmt.Errorf("find this program: %w", err)
	}
	about := fmt.Sprintf("%s in one room on this computer (%s/%s, %s). Each client writes %s.",
		command.Count(f.Nodes, "node"),
		runtime.GOOS, runtime.GOARCH, command.Count(runtime.NumCPU(), "processor"),
		command.Count(f.Messages, "message"))
	if !f.json {
		fmt.Fprintf(env.Out, "%s\nTimes are in milliseconds, from the moment when a client begins to send.\n\n%s\n",
			about, bench.Head)
	}
	var results []bench.Result
	err = bench.Run(ctx, f.Config, func(r bench.Result) error {
		results = append(results, r)
		if f.json {
			err := jsonline.Write(env.Out, struct {
				Event string `json:"event"`
				bench.Row
			}{"result", r.Row()})
			if err != nil {
				return err
			}
		} else {
			fmt.Fprintln(env.Out, r)
		}
		return f.save(results, about)
	})
	if err != nil {
		return err
	}
	return conclude(env, results, f)
}

// save writes the results so far, so that they survive an interrupted benchmark.
func (f benchFlags) save(results []bench.Result, about string) error {
	var table bytes.Buffer
	if err := bench.WriteCSV(&table, results); err != nil {
		return err
	}
	for name, content := range map[string][]byte{f.csv: table.Bytes(), f.svg: []byte(bench.Chart(results, about))} {
		if name == "" {
			continue
		}
		if err := os.WriteFile(name, content, 0o644); err != nil {
			return &chat.Error{
				Code:    chat.CodeDisk,
				Message: fmt.Sprintf("The results cannot be written to %s.", name),
				Hint:    "Choose another file name.",
				Err:     err,
			}
		}
	}
	return nil
}

// conclude returns an error if any run lost, repeated or misordered messages, and otherwise prints a summary.
func conclude(env command.Env, results []bench.Result, f benchFlags) error {
	var sum bench.Result
	differ := 0
	for _, r := range results {
		sum.Messages += r.Messages
		sum.Lost += r.Lost
		sum.Repeated += r.Repeated
		sum.Misplaced += r.Misplaced
		if r.OrderHash == "" {
			differ++
		}
	}
	if sum.Lost+sum.Repeated+sum.Misplaced+differ > 0 {
		return chat.Errorf(chat.CodeInternal,
			"Of %s, %d were lost, %d were duplicated and %d had different positions on different nodes. "+
				"In %d of %d measurements, the nodes did not end with the same order.",
			command.Count(sum.Messages, "message"), sum.Lost, sum.Repeated, sum.Misplaced, differ, len(results)).
			WithHint("This is a bug. Please report it.")
	}
	if !f.json {
		fmt.Fprintf(env.Out, "\nAll %s became final at every node, once each and in the same order.\n",
			command.Count(sum.Messages, "message"))
	}
	return nil
}

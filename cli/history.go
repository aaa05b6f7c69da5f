package cli

import (
	"bufio"
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/client"
	"tertulia/client/terminal"
	"tertulia/internal/transcript"
)

func (p program) historyCommand() *cobra.Command {
	var flags clientFlags
	var q client.HistoryQuery
	var last uint64
	cmd := &cobra.Command{
		Use:   "history",
		Short: "Print the final messages of a room",
	}
	flags.add(cmd)
	roomArgument(cmd, &q.Room)
	cmd.Flags().Uint64Var(&q.From, "from", 1, "the first `INDEX` wanted")
	cmd.Flags().Uint64Var(&q.Limit, "limit", 0, "this many indexes; 0 = all")
	cmd.Flags().Uint64Var(&last, "last", 0, "only the last so many")
	cmd.Flags().BoolVar(&q.Tentative, "tentative", false, "append what is not final yet, in the order it would take now")
	cmd.RunE = p.action(func(ctx context.Context, _ []string) error {
		if last > 0 && (cmd.Flags().Changed("from") || cmd.Flags().Changed("limit")) {
			return chat.Errorf(chat.CodeInvalid, "--last goes without --from and --limit.")
		}
		c, err := flags.open(ctx)
		if err != nil {
			return err
		}
		defer c.Close()
		if q.Room, err = p.roomID(ctx, c, q.Room); err != nil {
			return err
		}
		out := bufio.NewWriter(p.out)
		width := terminalWidth(p.out)
		print := terminal.Printer{Out: out, JSON: flags.json, Colour: width > 0, Width: width, Advice: p.named}
		tell := func(m chat.Message) error {
			print.Message(m)
			return print.Err
		}
		if last > 0 {
			err = c.Last(ctx, q.Room, last, q.Tentative, tell)
		} else {
			err = c.History(ctx, q, tell)
		}
		// What came before a failure is printed too.
		if flushErr := out.Flush(); err == nil {
			err = flushErr
		}
		if err == nil && !q.Tentative && q.Limit == 0 {
			p.tellTentative(ctx, c, q.Room)
		}
		return err
	})
	return cmd
}

// tellTentative says how many of the lines that a person sees in a room were left out, if any.
func (p program) tellTentative(ctx context.Context, c *client.Client, room string) {
	switch tail, err := transcript.Tentative(ctx, c, room); {
	case err != nil: // the command has done its work, also without the number
		p.tell("Messages that are not final yet were left out, if there are any. --tentative includes them.", "")
	case len(tail) > 0:
		p.tell(fmt.Sprintf("Messages left out since they are not final yet: %d. --tentative includes them.", len(tail)), "")
	}
}

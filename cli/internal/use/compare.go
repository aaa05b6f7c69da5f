package use

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/cli/internal/command"
	"tertulia/client"
	"tertulia/client/terminal"
)

// comparePause is the time between two searches for the other computer.
const comparePause = time.Second

func deviceCompareCommand(env command.Env) *cobra.Command {
	var isNew bool
	var username string
	cmd := &cobra.Command{
		Use:   "compare",
		Short: "Link two computers on one network by comparing a number, instead of copying a code",
		Long: `Run this on a computer that has your rooms, and with --new on the new one. Either may use
the window instead. Both show a number, and ask whether it is the same. The new computer then
gets your rooms and uses your identity.`,
	}
	flags := addClientFlags(cmd)
	cmd.Flags().BoolVar(&isNew, "new", false, "this is the new computer")
	cmd.Flags().StringVar(&username, "username", "", "your `NAME`, if several people use this node")
	cmd.RunE = withClient(env, flags, func(ctx context.Context, c *client.Client, _ []string) error {
		if !isNew {
			if _, err := c.LinkCode(ctx, username); err != nil {
				return err
			}
		}
		env.Tell("Looking for your other computer on this network.", "")
		candidate, err := chooseCandidate(ctx, env, c, isNew)
		if err != nil {
			return err
		}
		if isNew {
			env.Tell("Waiting until you have confirmed on the other computer too.", "")
		}
		if err := c.ConfirmLink(ctx, candidate); err != nil {
			return err
		}
		if isNew {
			return tellLinked(ctx, env, c)
		}
		env.Tell("The new computer is linked as soon as you have confirmed there too.", "To see its progress: tertulia devices")
		return nil
	})
	return cmd
}

// chooseCandidate asks about each computer that the node finds, until the user says that the numbers are the same.
func chooseCandidate(ctx context.Context, env command.Env, c *client.Client, isNew bool) (chat.LinkCandidate, error) {
	var refused []chat.LinkCandidate
	for deadline := time.Now().Add(chat.LinkCodeLife); time.Now().Before(deadline); {
		candidates, err := c.LinkCandidates(ctx, isNew)
		if err != nil {
			return chat.LinkCandidate{}, err
		}
		for _, candidate := range candidates {
			if slices.Contains(refused, candidate) {
				continue
			}
			isSame, err := askIsSame(ctx, env, candidate)
			if isSame || err != nil {
				return candidate, err
			}
			refused = append(refused, candidate)
			env.Tell("Looking for another computer. To stop, press Ctrl+C.", "")
		}
		select {
		case <-ctx.Done():
			return chat.LinkCandidate{}, ctx.Err()
		case <-time.After(comparePause):
		}
	}
	return chat.LinkCandidate{}, chat.Errorf(chat.CodeNotFound, "Your other computer was not found on this network.").
		WithHint("Use a code instead: tertulia devices link")
}

func askIsSame(ctx context.Context, env command.Env, candidate chat.LinkCandidate) (bool, error) {
	fmt.Fprintf(env.Err, "Found %s. Does your other computer show %s? [y/N] ", terminal.Escape(candidate.Name), candidate.Number)
	answer, err := command.ReadLine(ctx, env.In)
	if errors.Is(err, io.EOF) {
		fmt.Fprintln(env.Err)
		return false, chat.Errorf(chat.CodeInvalid, "The number was not confirmed, so nothing was linked.")
	}
	return slices.Contains([]string{"y", "yes"}, strings.ToLower(answer)), err
}

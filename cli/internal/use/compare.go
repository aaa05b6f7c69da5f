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
		if err := checkRole(ctx, c, isNew); err != nil {
			return err
		}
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

// askIsSame reports whether the user confirms a candidate's number. The user must type it, because a "yes" may have been typed
// before the number appeared.
func askIsSame(ctx context.Context, env command.Env, candidate chat.LinkCandidate) (bool, error) {
	fmt.Fprintf(env.Err, "Found %s, with the number %s.\n", terminal.Escape(candidate.Name), candidate.Number)
	digits := strings.NewReplacer(" ", "").Replace
	for {
		fmt.Fprint(env.Err, "If your other computer shows the same number, type it. Otherwise type no: ")
		answer, err := command.ReadLine(ctx, env.In)
		switch {
		case errors.Is(err, io.EOF):
			fmt.Fprintln(env.Err)
			return false, chat.Errorf(chat.CodeInvalid, "The number was not confirmed, so nothing was linked.")
		case err != nil, strings.EqualFold(answer, "no"), strings.EqualFold(answer, "n"):
			return false, err
		case digits(answer) == digits(candidate.Number):
			return true, nil
		}
	}
}

// checkRole returns an error if the flag --new does not fit the node.
func checkRole(ctx context.Context, c *client.Client, isNew bool) error {
	view, err := c.View(ctx)
	switch {
	case err != nil:
		return err
	case isNew && slices.ContainsFunc(view.Rooms, isInUse):
		return chat.Errorf(chat.CodeConflict, "This node has rooms, so it cannot be the new computer.").
			WithHint("Omit --new here, and add it on the computer without rooms.")
	case !isNew && len(view.Rooms) == 0 && view.Username == "":
		return chat.Errorf(chat.CodeInvalid, "This node has no name and no rooms.").
			WithHint("If this is the new computer, add --new.")
	}
	return nil
}

func isInUse(r chat.Room) bool {
	return r.State != chat.Archived && r.Waiting.Reason != chat.WaitRemoved
}

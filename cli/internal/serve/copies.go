package serve

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/cli/internal/command"
)

// A window asks before it shows the conversations in a data directory that comes from another computer. A child process
// shows the question, because the GUI toolkit can run only once per process.

// What the child process prints. It prints nothing if the user quits.
const (
	answerOwner    = "owner"
	answerStranger = "stranger"
)

// The errors with which askAboutCopy stops the node from opening.
var (
	errNotOwner   = errors.New("serve: the data belongs to somebody else")
	errUnanswered = errors.New("serve: the question about the copy was not answered")
)

// askAboutCopy returns nil if the user is owner, the person whose data is in dir.
func askAboutCopy(ctx context.Context, env command.Env, dir, owner string) error {
	own, err := os.Executable()
	if err != nil {
		return err
	}
	ask := exec.CommandContext(ctx, own, "confirm-copy", "--data", dir, "--owner="+owner)
	ask.Stderr = env.Err
	answer, err := ask.Output()
	if err != nil && ctx.Err() == nil {
		return fmt.Errorf("ask whose data this is: %w", err)
	}
	switch strings.TrimSpace(string(answer)) {
	case answerOwner:
		return nil
	case answerStranger:
		return errNotOwner
	}
	return errUnanswered
}

// confirmCopyCommand returns the hidden command that askAboutCopy runs.
func confirmCopyCommand(env command.Env, desktop Desktop) *cobra.Command {
	var data, owner string
	cmd := &cobra.Command{Use: "confirm-copy", Hidden: true}
	command.PathFlag(cmd, &data, "data", "", "")
	cmd.Flags().StringVar(&owner, "owner", "", "")
	cmd.RunE = env.Action(func(context.Context, []string) error {
		if err := desktop.mayOpenWindow(); err != nil {
			return err
		}
		isOwner, isAnswered, err := desktop.AskAboutCopy(data, owner)
		if err != nil || !isAnswered {
			return err
		}
		answer := answerStranger
		if isOwner {
			answer = answerOwner
		}
		_, err = fmt.Fprintln(env.Out, answer)
		return err
	})
	return cmd
}

// setCopyAside renames the data directory, so that the next start is a first start and nothing is deleted.
func setCopyAside(dir string, now time.Time) error {
	aside := dir + "-copy-" + now.Format("20060102-150405")
	if err := os.Rename(dir, aside); err != nil {
		return chat.Errorf(chat.CodeDisk, "The copied data in %s cannot be moved aside.", dir).WithCause(err).
			WithHint("Move or delete the contents of that folder, and start Tertulia again.")
	}
	return nil
}

// Package command provides what all commands share: streams, settings, flags, reading user-supplied files,
// errors and exit statuses. It depends on no particular command and opens no node.
package command

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/cli/systemd"
	"tertulia/client/terminal"
)

// Env is what a command can see of its process.
type Env struct {
	In       io.Reader
	Out, Err io.Writer
	Getenv   func(string) (string, bool)
	Build    Build
	Name     string   // name that the program was started with
	Args     []string // without the name
	// Commands returns a new root command with all commands below it.
	Commands func(Env) *cobra.Command

	// answers reads In for all prompts. It is shared because the first line determines the encoding.
	answers *promptReader
}

// Build describes how the program was built.
type Build struct {
	Version, Commit string
	Kind            string // desktop or headless
	Keyring         bool   // whether the system keyring may be used
}

// String returns the build as `tertulia version` prints it.
func (b Build) String() string {
	return fmt.Sprintf("tertulia %s, commit %s, %s build", b.Version, b.Commit, b.Kind)
}

// Tree returns env's commands with help, --version and usage errors set up. The root command's own flag error
// handler, if any, takes precedence.
func Tree(env Env) *cobra.Command {
	root := env.Commands(env)
	root.SilenceErrors, root.SilenceUsage = true, true
	root.Version = env.Build.String()
	root.SetVersionTemplate("{{.Version}}\n")
	root.CompletionOptions.HiddenDefaultCmd = true
	root.SetHelpCommand(helpCommand())
	first := root.FlagErrorFunc()
	root.SetFlagErrorFunc(func(cmd *cobra.Command, err error) error { // for all commands
		if answer, ok := errors.AsType[*chat.Error](first(cmd, err)); ok && !errors.Is(err, answer) {
			return answer
		}
		return flagMistake(cmd, err)
	})
	addConfig(root)
	explainUsage(root)
	return root
}

// Exit statuses.
const (
	ExitDone        = 0
	ExitFailed      = 1   // the command failed
	ExitUsage       = 2   // wrong usage
	ExitInterrupted = 130 // the shell convention for Ctrl+C
)

// Run runs the command that the arguments name and returns the exit status.
func (env Env) Run(ctx context.Context) int {
	env.answers = newPromptReader(env.In)
	root := Tree(env)
	root.SetArgs(env.Args)
	root.SetIn(env.In)
	root.SetOut(env.Out)
	root.SetErr(env.Err)
	err := execute(ctx, root)
	if err := systemd.HandBack(systemd.StateDirectory); err != nil {
		hint := "Run: sudo chown -R --reference=" + systemd.StateDirectory + " " + systemd.StateDirectory + "/"
		env.Tell(fmt.Sprintf("The service may not be able to read all of its data: %v.", err), hint)
	}
	if err == nil {
		return ExitDone
	}
	if errors.Is(err, terminal.ErrRefused) {
		return ExitFailed
	}
	if ctx.Err() != nil && errors.Is(err, context.Canceled) {
		return ExitInterrupted // the user interrupted, so print nothing
	}
	message, hint := terminal.Words(err)
	env.Tell(message, hint)
	if _, ok := errors.AsType[inFile](err); ok {
		return ExitFailed
	}
	switch chat.CodeOf(err) {
	case chat.CodeInvalid, chat.CodeLater:
		return ExitUsage
	case chat.CodeNotFound, chat.CodeAmbiguous, chat.CodeConflict, chat.CodeExpired, chat.CodeForbidden,
		chat.CodeUnreachable, chat.CodeDisk, chat.CodeBusy, chat.CodeInternal:
	}
	return ExitFailed
}

// InFile marks err as caused by a file's content, so that the exit status is ExitFailed rather than
// ExitUsage.
func InFile(err error) error { return inFile{err} }

type inFile struct{ error }

func (e inFile) Unwrap() error { return e.error }

// Tell prints a message and an optional hint to stderr.
func (env Env) Tell(message, hint string) {
	fmt.Fprintln(env.Err, terminal.Escape(env.Adapt(message)))
	if hint != "" {
		fmt.Fprintln(env.Err, "hint: "+terminal.Escape(env.Adapt(hint)))
	}
}

// Action wraps do as a cobra RunE function. Flags that were not given take their values from the environment,
// or else from the --config file.
func (env Env) Action(do func(ctx context.Context, args []string) error) func(*cobra.Command, []string) error {
	return func(cmd *cobra.Command, args []string) error {
		if err := applySettings(cmd.Flags(), env.Getenv, nil); err != nil {
			return err
		}
		if err := checkArguments(cmd, args); err != nil {
			return err
		}
		if err := applyShared(cmd); err != nil {
			return err
		}
		return do(cmd.Context(), args)
	}
}

// WaitFor waits for a tick, at most for d. It returns false when ctx has ended.
func WaitFor(ctx context.Context, tick <-chan chat.Changes, d time.Duration) bool {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-tick:
	case <-timer.C:
	case <-ctx.Done():
	}
	return ctx.Err() == nil
}

// OrEmpty replaces a nil slice with an empty one, which JSON encodes as [] instead of null.
func OrEmpty(names []string) []string {
	if names == nil {
		return []string{}
	}
	return names
}

// Count formats n with a singular or plural noun, as in "2 nodes".
func Count(n int, thing string) string {
	if n == 1 {
		return "1 " + thing
	}
	return fmt.Sprintf("%d %ss", n, thing)
}

// Package cli has the commands of the program. `tertulia` alone runs a node, with its
// window or without. Most other commands talk to a node that runs already.
package cli

import (
	"cmp"
	"context"
	"os"
	"os/signal"
	"runtime/debug"
	"syscall"

	"github.com/spf13/cobra"

	"tertulia/cli/internal/attach"
	"tertulia/cli/internal/command"
	"tertulia/cli/internal/serve"
	"tertulia/cli/internal/upkeep"
	"tertulia/cli/internal/use"
	"tertulia/client"
	"tertulia/client/terminal"
)

// Build describes how the program was built.
type Build struct {
	Version string
	Commit  string // if "", Main takes what the Go toolchain noted
	Keyring bool   // this system may have one
	// OpenWindow shows the window until it is closed or ctx ends, then returns
	// nil, or ErrStartAnew. It is called on the main goroutine. It is nil in a build that has no
	// window.
	OpenWindow func(ctx context.Context, w Window) error
	// AskPassphrase asks in a window for the passphrase to the data in dir until open
	// accepts it, and returns it, "" if the person gave up. ShowFailure says in a
	// window why the program does not start on dir. Where there is an OpenWindow, there
	// are these. A process can call one of the three, once, on the main goroutine.
	AskPassphrase func(dir string, open func(passphrase string) error) (string, error)
	ShowFailure   func(dir, message, hint string) error
	// ShowError, if it is not nil, is called instead of ShowFailure, so that the window can translate err.
	ShowError func(dir string, err error) error
}

// String returns the build as `tertulia version` prints it.
func (b Build) String() string { return b.env().Build.String() }

// Window has what OpenWindow needs.
type Window serve.Window

// Links returns the attach links that the window used last, "" if there are none.
func (w Window) Links() string {
	return attach.LastLinks(w.Dir)
}

// Elsewhere returns a client of the nodes that the window uses instead of its own, nil if it
// uses that. They need not answer.
func (w Window) Elsewhere(ctx context.Context) (*client.Client, error) {
	return attach.Resume(ctx, w.Dir)
}

// Use has the window use the nodes that attach links name, also after a restart, and returns
// a client of them. Without links it uses its own node, and the client is nil. At least one
// node must answer, and none may refuse: then the code is chat.CodeExpired for a link that is
// not valid any more, and chat.CodeForbidden for one that does not allow all that a window does.
func (w Window) Use(ctx context.Context, links string) (*client.Client, error) {
	return attach.Use(ctx, w.Dir, links)
}

// ServeStarts calls raise whenever the program is started again on the same
// directory, with the link it was started with or "". words returns the texts in the
// window. ServeStarts returns nil when ctx ends.
func (w Window) ServeStarts(ctx context.Context, raise func(link string), words func() any) error {
	return serve.Window(w).ServeStarts(ctx, raise, words)
}

// ErrStartAnew says that the program is to start once more, with the backup that was
// restored.
var ErrStartAnew = serve.ErrStartAnew

// Main runs the command that the arguments of the process name, and exits.
func Main(b Build) {
	// The first signal asks everything to stop; after it, signals kill at once.
	ends := []os.Signal{os.Interrupt, syscall.SIGTERM}
	if !signal.Ignored(syscall.SIGHUP) { // as nohup has it
		ends = append(ends, syscall.SIGHUP)
	}
	ctx, stop := signal.NotifyContext(context.Background(), ends...)
	context.AfterFunc(ctx, stop)
	// On Windows, cobra ends a program that was started by a click, with these words.
	cobra.MousetrapHelpText = ""
	if b.OpenWindow == nil {
		cobra.MousetrapHelpText = "This program is for the terminal. For the window, start tertulia.exe.\n"
	}
	b.Commit = cmp.Or(b.Commit, builtFrom(debug.ReadBuildInfo()))
	env := b.env()
	env.In, env.Out, env.Err, env.Getenv, env.Name, env.Args = os.Stdin, os.Stdout, os.Stderr, os.LookupEnv, os.Args[0], os.Args[1:]
	os.Exit(env.Run(ctx))
}

// Commands returns all commands, for their manual.
func Commands() *cobra.Command { return command.Tree(Build{}.env()) }

// env returns the environment of this build's commands, without streams and arguments.
func (b Build) env() command.Env {
	build := command.Build{Version: b.Version, Commit: b.Commit, Kind: "headless", Keyring: b.Keyring}
	desktop := serve.Desktop{AskPassphrase: b.AskPassphrase, ShowError: b.ShowError}
	if b.ShowError == nil {
		desktop.ShowError = func(dir string, err error) error {
			message, hint := terminal.Words(err)
			return b.ShowFailure(dir, message, hint)
		}
	}
	if b.OpenWindow != nil {
		build.Kind = "desktop"
		desktop.OpenWindow = func(ctx context.Context, w serve.Window) error { return b.OpenWindow(ctx, Window(w)) }
	}
	return command.Env{Build: build, Commands: func(env command.Env) *cobra.Command {
		root := serve.Command(env, desktop)
		root.AddCommand(use.Commands(env)...)
		root.AddCommand(upkeep.Commands(env)...)
		root.SetFlagErrorFunc(func(cmd *cobra.Command, _ error) error { return answerOlder(env, cmd) })
		return root
	}}
}

// builtFrom returns the commit that the Go toolchain noted in the program. It notes none
// outside a checkout, or with -buildvcs=false.
func builtFrom(info *debug.BuildInfo, ok bool) string {
	if !ok {
		return "unknown"
	}
	revision, dirty := "unknown", ""
	for _, s := range info.Settings {
		switch s.Key {
		case "vcs.revision":
			revision = s.Value
		case "vcs.modified":
			if s.Value == "true" {
				dirty = "+changes"
			}
		}
	}
	return revision + dirty
}

// Package cli implements the command line. `tertulia` without a subcommand runs a node, with or without a
// window. Most subcommands call a node that is already running.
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
	"tertulia/cli/internal/browser"
	"tertulia/cli/internal/command"
	"tertulia/cli/internal/learn"
	"tertulia/cli/internal/serve"
	"tertulia/cli/internal/upkeep"
	"tertulia/cli/internal/use"
	"tertulia/client"
	"tertulia/client/terminal"
)

// Build describes how the program was built.
type Build struct {
	Version string
	Commit  string // if "", Main uses the Go build info
	Keyring bool   // whether the system keyring may be used
	// OpenWindow shows the window until it is closed or ctx ends, then returns
	// nil, ErrStartAnew or ErrStartEmpty. It is called on the main goroutine. It is nil in a build that has no
	// window.
	OpenWindow func(ctx context.Context, w Window) error
	// AskPassphrase shows a dialog that asks for the passphrase of the data in dir until open accepts it. It
	// returns the passphrase, or "" if the user cancels. ShowFailure shows a dialog that explains why the
	// program cannot start on dir.
	//
	// Both are set whenever OpenWindow is. A process may call only one of the three, once, on the main
	// goroutine.
	AskPassphrase func(dir string, open func(passphrase string) error) (string, error)
	ShowFailure   func(dir, message, hint string) error
	// ShowError, if it is not nil, is called instead of ShowFailure, so that the window can translate err.
	ShowError func(dir string, err error) error
	// AskAboutCopy, if it is not nil, shows a dialog that asks whether the user is owner, whose data in dir comes from
	// another computer. Like AskPassphrase, it is the only dialog of its process.
	AskAboutCopy func(dir, owner string) (isOwner, isAnswered bool, err error)
}

// String returns the build as `tertulia version` prints it.
func (b Build) String() string { return b.env().Build.String() }

// Window holds the arguments of OpenWindow.
type Window serve.Window

// Links returns the attach links that the window used last, "" if there are none.
func (w Window) Links() string {
	return attach.LastLinks(w.Dir)
}

// Elsewhere returns a client of the remote nodes that the window is set to use, or nil if it uses its local
// node. The nodes need not be reachable.
func (w Window) Elsewhere(ctx context.Context) (*client.Client, error) {
	return attach.Resume(ctx, w.Dir)
}

// Use switches the window to the remote nodes in the attach links, persists that choice, and returns a client
// of those nodes. Empty links switch back to the local node and return a nil client.
//
// At least one node must respond, and none may refuse. The error code is chat.CodeExpired for a revoked or
// expired link, and chat.CodeForbidden for a link that lacks the rights a window needs.
func (w Window) Use(ctx context.Context, links string) (*client.Client, error) {
	return attach.Use(ctx, w.Dir, links)
}

// ServeStarts calls raise whenever the program is started again on the same
// directory, with the link it was started with or "". words returns the texts in the
// window. ServeStarts returns nil when ctx ends.
func (w Window) ServeStarts(ctx context.Context, raise func(link string), words func() any) error {
	return serve.Window(w).ServeStarts(ctx, raise, words)
}

// LabOpener returns a function that shows the lab in this computer's browser. Its calls share one child process,
// which starts with the first call and ends with this process. If only the browser fails, the function returns
// the lab's address along with the error.
func LabOpener() func(ctx context.Context, language string) (url string, err error) {
	var lab learn.Launcher
	return func(ctx context.Context, language string) (string, error) {
		url, err := lab.URL(ctx)
		if err != nil {
			return "", err
		}
		url += "?lang=" + language
		return url, browser.Open(ctx, url, os.LookupEnv)
	}
}

// ErrStartAnew is returned by OpenWindow to restart the program after a backup was restored.
var ErrStartAnew = serve.ErrStartAnew

// ErrStartEmpty is returned by OpenWindow to move the data directory aside, and restart the program.
var ErrStartEmpty = serve.ErrStartEmpty

// Main runs the command that the arguments of the process name, and exits.
func Main(b Build) {
	// The first signal asks everything to stop; after it, signals kill at once.
	ends := []os.Signal{os.Interrupt, syscall.SIGTERM}
	if !signal.Ignored(syscall.SIGHUP) { // nohup ignores it
		ends = append(ends, syscall.SIGHUP)
	}
	ctx, stop := signal.NotifyContext(context.Background(), ends...)
	context.AfterFunc(ctx, stop)
	// On Windows, cobra prints this text and exits if the program was started from Explorer. An empty text
	// disables that.
	cobra.MousetrapHelpText = ""
	if b.OpenWindow == nil {
		cobra.MousetrapHelpText = "This program is for the terminal. For the window, start tertulia.exe.\n"
	}
	b.Commit = cmp.Or(b.Commit, builtFrom(debug.ReadBuildInfo()))
	env := b.env()
	env.In = os.Stdin
	env.Out = os.Stdout
	env.Err = os.Stderr
	env.Getenv = os.LookupEnv
	env.Name = os.Args[0]
	env.Args = os.Args[1:]
	os.Exit(env.Run(ctx))
}

// Commands returns the command tree, for generating the manual.
func Commands() *cobra.Command { return command.Tree(Build{}.env()) }

// env returns the environment of this build's commands, without streams and arguments.
func (b Build) env() command.Env {
	build := command.Build{Version: b.Version, Commit: b.Commit, Kind: "headless", Keyring: b.Keyring}
	desktop := serve.Desktop{AskPassphrase: b.AskPassphrase, AskAboutCopy: b.AskAboutCopy, ShowError: b.ShowError}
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
		root.AddCommand(learn.Command(env))
		root.SetFlagErrorFunc(func(cmd *cobra.Command, _ error) error { return explainLegacyFlags(env, cmd) })
		groupHelp(root)
		return root
	}}
}

// builtFrom returns the commit recorded in the build info. It is "unknown" for builds outside a checkout or
// with -buildvcs=false.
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

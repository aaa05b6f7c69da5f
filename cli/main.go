// Package cli has the commands of the program. `tertulia` alone runs a node, with its
// window or without. Most other commands talk to a node that runs already.
package cli

import (
	"cmp"
	"context"
	"io"
	"os"
	"os/signal"
	"syscall"

	"github.com/spf13/cobra"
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
}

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
	b.Commit = cmp.Or(b.Commit, builtFrom())
	os.Exit(program{os.Stdin, os.Stdout, os.Stderr, os.LookupEnv, b, os.Args[0], ""}.run(ctx, os.Args[1:]))
}

// Commands returns all commands, for their manual.
func Commands() *cobra.Command { return program{}.rootCommand() }

// program is what a command can see of the process and its environment.
type program struct {
	in     io.Reader
	out    io.Writer
	err    io.Writer
	getenv func(string) (string, bool)
	build  Build
	name   string // by which it was started
	node   string // the flag that says which node this command asks, "" if there is none
}

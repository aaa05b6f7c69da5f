// Package commandtest runs commands in tests, without a terminal and with an empty environment.
package commandtest

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"testing"

	"github.com/spf13/cobra"

	"tertulia/api"
	"tertulia/api/apitest"
	"tertulia/cli/internal/command"
)

// Program returns a root command with the commands under test.
type Program func(command.Env) *cobra.Command

// Of returns a Program with only the subcommands that part returns.
func Of(part func(command.Env) []*cobra.Command) Program {
	return func(env command.Env) *cobra.Command {
		root := &cobra.Command{Use: "tertulia"}
		root.AddCommand(part(env)...)
		return root
	}
}

// RunIn runs a command with the streams and arguments of env, and returns its exit status.
func (p Program) RunIn(ctx context.Context, env command.Env) int {
	env.Name = "tertulia"
	env.Commands = p
	env.Getenv = func(string) (string, bool) { return "", false }
	return env.Run(ctx)
}

// Run runs a command without input, and returns its exit status and what it wrote.
func (p Program) Run(t *testing.T, args ...string) (status int, stdout, stderr string) {
	var out, errs bytes.Buffer
	status = p.RunIn(t.Context(), command.Env{In: new(bytes.Buffer), Out: &out, Err: &errs, Args: args})
	return status, out.String(), errs.String()
}

// Ask runs a command that talks to n.
func (p Program) Ask(t *testing.T, n api.Node, args ...string) (status int, stdout, stderr string) {
	t.Helper()
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "api"), []byte(apitest.Serve(t, n).Address()+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	return p.Run(t, append(args, "--data", dir)...)
}

package command

import (
	"bytes"
	"context"
	"testing"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/client/terminal"
)

// greet runs a program whose one command, greet, passes its flag --name to do.
func greet(ctx context.Context, vars map[string]string, do func(name string) error, args ...string) (status int, told string) {
	var out bytes.Buffer
	getenv := func(name string) (string, bool) { return vars[name], vars[name] != "" }
	status = Env{Out: &out, Err: &out, Getenv: getenv, Name: "tertulia", Args: args, Commands: func(env Env) *cobra.Command {
		root, cmd := &cobra.Command{Use: "tertulia"}, &cobra.Command{Use: "greet"}
		name := cmd.Flags().String("name", "nobody", "")
		cmd.RunE = env.Action(func(context.Context, []string) error { return do(*name) })
		root.AddCommand(cmd)
		return root
	}}.Run(ctx)
	return status, out.String()
}

func TestAnErrorDecidesTheExitStatus(t *testing.T) {
	wrong := chat.Errorf(chat.CodeInvalid, "That is wrong.").WithHint("Try again.")
	ctx, interrupt := context.WithCancel(t.Context())
	interrupt()
	for _, c := range []struct {
		err    error
		status int
		told   string
	}{
		{nil, ExitDone, ""},
		{wrong, ExitUsage, "That is wrong.\nhint: Try again.\n"},
		{InFile(wrong), ExitFailed, "That is wrong.\nhint: Try again.\n"},
		{chat.Errorf(chat.CodeNotFound, "There is none."), ExitFailed, "There is none.\n"},
		{terminal.ErrRefused, ExitFailed, ""},
		{context.Canceled, ExitInterrupted, ""},
	} {
		if status, told := greet(ctx, nil, func(string) error { return c.err }, "greet"); status != c.status || told != c.told {
			t.Errorf("%v: exits %d, tells %q", c.err, status, told)
		}
	}
}

func TestAFlagThatIsNotGivenComesFromTheEnvironment(t *testing.T) {
	for want, args := range map[string][]string{"Ana": {"greet"}, "Ben": {"greet", "--name", "Ben"}} {
		var got string
		greet(t.Context(), map[string]string{"TERTULIA_NAME": "Ana"}, func(name string) error { got = name; return nil }, args...)
		if got != want {
			t.Errorf("%q: the name is %q", args, got)
		}
	}
}

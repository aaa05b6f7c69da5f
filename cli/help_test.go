package cli

import (
	"regexp"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

func printedHelp(t *testing.T, root *cobra.Command, args ...string) string {
	t.Helper()
	var out strings.Builder
	root.SetOut(&out)
	root.SetArgs(append(args, "--help"))
	if err := root.Execute(); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func TestHelpListsEveryCommandAndFlagOnce(t *testing.T) {
	root := Commands()
	help := printedHelp(t, root)
	wantOneLine := func(start string) {
		lines := regexp.MustCompile(`(?m)^ +(-\w, )?`+start+` `).FindAllString(help, -1)
		if len(lines) != 1 {
			t.Errorf("%s is listed %d times; see the groups in help.go", start, len(lines))
		}
	}
	for _, cmd := range root.Commands() {
		if !cmd.Hidden {
			wantOneLine(cmd.Name())
		}
	}
	root.Flags().VisitAll(func(flag *pflag.Flag) {
		if !flag.Hidden {
			wantOneLine("--" + flag.Name)
		}
	})
}

func TestOnlyTheMainHelpShowsTheFirstSteps(t *testing.T) {
	if help := printedHelp(t, Commands()); !strings.Contains(help, firstSteps) {
		t.Errorf("the main help is:\n%s", help)
	}
	help := printedHelp(t, Commands(), "rooms")
	if strings.Contains(help, firstSteps) || !strings.Contains(help, "\n  create ") {
		t.Errorf("the help of rooms is:\n%s", help)
	}
}

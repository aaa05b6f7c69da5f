package cli

import (
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// helpGroup is a section of `tertulia --help`.
type helpGroup struct {
	title string
	names string // of commands or flags, separated by spaces, in the order shown
}

const firstSteps = `First steps:
  tertulia open                     Start a node, and use it in your browser
  tertulia --headless               Or run a node, and then in another terminal:
  tertulia rooms create NAME        Create a room
  tertulia invite --room NAME       Invite somebody
  tertulia rooms join INVITE        Join a room that you were invited to
  tertulia chat NAME                Read and write messages
`

// Every visible command and flag of the root command must be in one of these groups. A test checks that.
var (
	commandGroups = []helpGroup{
		{"Chat", "open chat rooms invite phones members"},
		{"History and meetings", "history search export import cards minutes"},
		{"Your profile", "name picture devices"},
		{"Your data", "backup restore passphrase space verify"},
		{"Servers and other programs", "service mailbox attach-link webhook"},
		{"Troubleshooting", "status doctor version help"},
		{"Studying the algorithms", "lab bench"},
	}
	flagGroups = []helpGroup{
		{"Flags for starting a node", "headless tray join data config node-id passphrase-file"},
		{"Flags for the network", "internet internet-seed port listen dns-name use-relay no-mdns no-dht"},
		{"Flags for a server", "mailbox relay bootstrap"},
		{"Flags for the phones' page", "web web-url web-cert web-key domain acme-url acme-root"},
		{"Flags for programs and monitoring", "api api-token-file json log metrics"},
		{"Flags for ordering and elections", "ordering priority leader-hold leader-stability"},
		{"Other flags", "help version"},
	}
)

// groupHelp makes the root command's help list commands and flags by task. Subcommands keep cobra's layout.
func groupHelp(root *cobra.Command) {
	standardUsage := root.UsageFunc()
	root.SetUsageFunc(func(cmd *cobra.Command) error {
		cmd.Flags().VisitAll(hideSwitchValues)
		if cmd != root {
			return standardUsage(cmd)
		}
		out := root.OutOrStderr()
		fmt.Fprint(out, firstSteps)
		fmt.Fprint(out, "\nUsage:\n  tertulia [flags]\n  tertulia [command]\n")
		printCommandGroups(out, root)
		printFlagGroups(out, root)
		fmt.Fprintln(out, "\nUse \"tertulia [command] --help\" for more information about a command.")
		return nil
	})
}

func printCommandGroups(out io.Writer, root *cobra.Command) {
	summaries := make(map[string]string)
	for _, cmd := range root.Commands() {
		summaries[cmd.Name()] = cmd.Short
	}
	for _, group := range commandGroups {
		fmt.Fprintf(out, "\n%s:\n", group.title)
		for name := range strings.FieldsSeq(group.names) {
			if summary, ok := summaries[name]; ok {
				fmt.Fprintf(out, "  %-12s %s\n", name, summary)
			}
		}
	}
}

func printFlagGroups(out io.Writer, root *cobra.Command) {
	for _, group := range flagGroups {
		flags := pflag.NewFlagSet(group.title, pflag.ContinueOnError)
		flags.SortFlags = false
		for name := range strings.FieldsSeq(group.names) {
			if flag := root.Flag(name); flag != nil {
				flags.AddFlag(flag)
			}
		}
		fmt.Fprintf(out, "\n%s:\n%s", group.title, flags.FlagUsages())
	}
}

// hideSwitchValues keeps pflag from printing "[=true|false]" after a switch. It does that for a value with the method IsBoolFlag.
func hideSwitchValues(flag *pflag.Flag) {
	if flag.Value.Type() == "bool" {
		flag.Value = struct{ pflag.Value }{flag.Value}
	}
}

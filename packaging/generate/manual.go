package main

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// Manual pages are generated here because cobra/doc parses help text as Markdown, omits the names of flag
// values, and embeds the home directory of the build machine.

// closingSections holds the closing sections of the root command's manual page.
const closingSections = `.SH FILES
.TP
.I ~/.local/share/tertulia
The data of a user.
.TP
.I /var/lib/tertulia
The data of the service. Commands that root runs mean this node.
.TP
.I /etc/tertulia.toml
The settings of the service.
.TP
.IR /usr/share/doc/tertulia ", " /usr/share/doc/tertulia\-server
All documents.
.SH EXIT STATUS
0 when the command did its work, 1 when it could not, 2 when it was called wrongly, and 130 when it was interrupted.
`

// writePages writes a manual page for cmd and, recursively, for each subcommand.
func writePages(cmd *cobra.Command, version, date, dir string) error {
	name := pageName(cmd)
	var b strings.Builder
	fmt.Fprintf(&b, ".TH %s 1 %s \"Tertulia %s\" \"Tertulia Manual\"\n.nh\n.ad l\n",
		strings.ToUpper(name), date, version)
	fmt.Fprintf(&b, ".SH NAME\n%s \\- %s\n", roff(name), roff(cmd.Short))
	fmt.Fprintf(&b, ".SH SYNOPSIS\n.B %s\n", roff(cmd.UseLine()))
	fmt.Fprintf(&b, ".SH DESCRIPTION\n%s\n", roff(cmp.Or(cmd.Long, cmd.Short+".")))
	if cmd.HasAvailableFlags() {
		b.WriteString(".SH OPTIONS\n")
		cmd.Flags().VisitAll(func(f *pflag.Flag) { b.WriteString(option(f)) })
	}
	if cmd.HasExample() {
		fmt.Fprintf(&b, ".SH EXAMPLES\n%s\n", roff(cmd.Example))
	}
	if cmd.HasAvailableSubCommands() {
		b.WriteString(".SH COMMANDS\n")
	}
	for _, sub := range cmd.Commands() {
		if !sub.IsAvailableCommand() {
			continue
		}
		fmt.Fprintf(&b, ".TP\n.BR %s (1)\n%s\n", roff(pageName(sub)), roff(sub.Short))
		if err := writePages(sub, version, date, dir); err != nil {
			return err
		}
	}
	if cmd.HasParent() {
		fmt.Fprintf(&b, ".SH SEE ALSO\n.BR %s (1)\n", roff(pageName(cmd.Parent())))
	} else {
		b.WriteString(closingSections)
	}
	return os.WriteFile(filepath.Join(dir, name+".1"), []byte(b.String()), 0o644)
}

// pageName returns the name of a command's manual page, for example "tertulia-rooms-join".
func pageName(cmd *cobra.Command) string { return strings.ReplaceAll(cmd.CommandPath(), " ", "-") }

// option returns the entry for a flag in the OPTIONS section, or "" if the flag is hidden.
func option(f *pflag.Flag) string {
	if f.Hidden {
		return ""
	}
	value, usage := pflag.UnquoteUsage(f)
	zeroValues := []string{"", "false", "0", "0s", "[]"}
	switch {
	case slices.Contains(zeroValues, f.DefValue): // such a default is not shown
	case f.Name == "data": // its real default contains the home directory of the build machine
		usage += " (default ~/.local/share/tertulia)"
	default:
		usage += " (default " + f.DefValue + ")"
	}
	return fmt.Sprintf(".TP\n\\fB%s\\fR \\fI%s\\fR\n%s\n", roff("--"+f.Name), value, roff(usage))
}

var roffEscaper = strings.NewReplacer(
	`\`, `\e`,
	"-", `\-`,
	"'", `\(aq`,
	"`", `\(ga`,
	"~", `\(ti`,
	"\n.", "\n\\&.", // a dot at the start of a line would begin a request
	"\n\n", "\n.PP\n", // an empty line separates paragraphs
)

// roff escapes text so that a manual page shows it literally. Lines that begin with a space keep their line
// break.
func roff(text string) string { return roffEscaper.Replace(text) }

package command

import (
	"context"
	"errors"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"tertulia/chat"
	"tertulia/client"
	"tertulia/internal/text/userinput"
)

// Wrong usage is answered with a sentence that names the mistake, and a hint that says
// what to write instead.

// maxSuggestionDistance is the maximum edit distance for suggesting a command or flag.
const maxSuggestionDistance = 2

// explainUsage makes cmd and all commands below it check their arguments against their
// Use line and explain mistakes.
func explainUsage(cmd *cobra.Command) {
	if cmd.HasParent() && !cmd.DisableFlagParsing {
		cmd.Args = takesArguments
	}
	for _, sub := range cmd.Commands() {
		explainUsage(sub)
	}
}

// takesArguments checks args against the words in capitals in cmd.Use. Words in
// brackets are optional. If the last word ends with three dots, there may be more of its kind.
func takesArguments(cmd *cobra.Command, args []string) error {
	_, usage, _ := strings.Cut(cmd.Use, " ")
	usage, _, _ = strings.Cut(usage, "--")
	wanted := strings.Fields(usage)
	if len(args) > len(wanted) && !strings.HasSuffix(usage, "...") {
		if cmd.HasSubCommands() && (len(wanted) == 0 || len(similar(cmd, args[0])) > 0) {
			return Unknown(cmd, args[0])
		}
		err := chat.Errorf(chat.CodeInvalid, "Unexpected extra argument %q.", args[len(wanted)])
		if room := cmd.Flags().Lookup("room"); room != nil && !room.Changed && cmd.Parent().Name() == "mailbox" {
			return err.WithHint("To specify a room, use: --room %s", client.ShellWord(args[len(wanted)]))
		}
		if len(wanted) == 0 {
			return err.WithHint("Usage: %s", cmd.CommandPath())
		}
		return err.WithHint("Usage: %s (put quotes around an argument that contains spaces).", usageOf(cmd))
	}
	for i, name := range wanted {
		if i < len(args) && args[i] == "" {
			return chat.Errorf(chat.CodeInvalid, "%s is empty.", strings.Trim(name, "[].")).
				WithHint("Usage: %s", usageOf(cmd))
		}
		if i >= len(args) && !strings.HasPrefix(name, "[") {
			return chat.Errorf(chat.CodeInvalid, "%s is missing.", strings.TrimSuffix(name, "...")).
				WithHint("Usage: %s", usageOf(cmd))
		}
	}
	return nil
}

func usageOf(cmd *cobra.Command) string { return cmd.Parent().CommandPath() + " " + cmd.Use }

// Unknown returns the error for a command that cmd does not have, with a suggestion.
func Unknown(cmd *cobra.Command, name string) error {
	typed := strings.TrimPrefix(cmd.CommandPath()+" "+name, cmd.Root().Name()+" ")
	err := chat.Errorf(chat.CodeInvalid, "There is no command %q.", typed)
	if name == "true" || name == "false" {
		return err.WithHint("If this is the value of a flag, join the two with an equals sign: --FLAG=%s", name)
	}
	if near := similar(cmd, name); len(near) > 0 {
		return err.WithHint("Did you mean: %s %s", cmd.CommandPath(), nearest(name, near))
	}
	if paths := nestedCommands(cmd, name); len(paths) > 0 {
		return err.WithHint("Did you mean: %s", strings.Join(paths, ", or "))
	}
	if cmd.Flags().Lookup(name) != nil {
		return err.WithHint("Did you mean: %s --%s", cmd.CommandPath(), name)
	}
	return err.WithHint("See: %s --help", cmd.CommandPath())
}

// nestedCommands returns the paths of the commands with the given name that are two levels below cmd.
func nestedCommands(cmd *cobra.Command, name string) (paths []string) {
	for _, group := range cmd.Commands() {
		for _, nested := range group.Commands() {
			if nested.Name() == name && nested.IsAvailableCommand() {
				paths = append(paths, nested.CommandPath())
			}
		}
	}
	return paths
}

// similar returns the subcommands of cmd whose names resemble name.
func similar(cmd *cobra.Command, name string) []string {
	cmd.SuggestionsMinimumDistance = maxSuggestionDistance
	return cmd.SuggestionsFor(name)
}

// nearest picks the best suggestion in near. It prefers one with the same first letter as name, which is
// seldom mistyped.
func nearest(name string, near []string) string {
	for _, word := range near {
		if word[:1] == name[:1] {
			return word
		}
	}
	return near[0]
}

// flagMistake turns an error of pflag into one that people understand.
func flagMistake(cmd *cobra.Command, err error) error {
	onlyGroups := !cmd.HasParent() || cmd.HasSubCommands() && cmd.Use == cmd.Name()
	if args := cmd.Flags().Args(); onlyGroups && len(args) > 0 {
		return Unknown(cmd, args[0]) // the real mistake is the unknown command
	}
	if unknown, ok := errors.AsType[*pflag.NotExistError](err); ok {
		return noFlag(cmd, unknown)
	}
	if bare, ok := errors.AsType[*pflag.ValueRequiredError](err); ok {
		name, _ := pflag.UnquoteUsage(bare.GetFlag())
		return chat.Errorf(chat.CodeInvalid, "--%s needs a value.", bare.GetFlag().Name).
			WithHint("Usage: --%s %s", bare.GetFlag().Name, name)
	}
	if bad, ok := errors.AsType[*pflag.InvalidValueError](err); ok {
		if two, ok := errors.AsType[userinput.AmbiguousError](err); ok {
			return two
		}
		return chat.Errorf(chat.CodeInvalid, "--%s cannot be %q.", bad.GetFlag().Name, bad.GetValue()).
			WithHint("The value must be %s.", valuesOf(bad.GetFlag()))
	}
	return chat.Errorf(chat.CodeInvalid, "The flags are invalid: %s.", err).
		WithHint("See: %s --help", cmd.CommandPath())
}

// noFlag returns the error for a flag that cmd does not have, with a suggestion.
func noFlag(cmd *cobra.Command, unknown *pflag.NotExistError) error {
	name := "--" + unknown.GetSpecifiedName()
	isShort := unknown.GetSpecifiedShortnames() != ""
	if isShort {
		name = name[1:]
	}
	err := chat.Errorf(chat.CodeInvalid, "`%s` has no flag %s.", cmd.CommandPath(), name)
	long, _, _ := strings.Cut(unknown.GetSpecifiedShortnames(), "=")
	if cmd.Flags().Lookup(long) != nil { // a long flag with one dash
		return err.WithHint("Did you mean: --%s", long)
	}
	if near := similarFlags(cmd.Flags(), unknown.GetSpecifiedName()); len(near) > 0 && !isShort {
		return err.WithHint("Did you mean: --%s", nearest(unknown.GetSpecifiedName(), near))
	}
	return err.WithHint("See: %s --help", cmd.CommandPath())
}

// similarFlags returns the flags whose names resemble name.
func similarFlags(flags *pflag.FlagSet, name string) []string {
	// Cobra suggests commands only, so each flag becomes a command here.
	names := &cobra.Command{}
	flags.VisitAll(func(f *pflag.Flag) {
		names.AddCommand(&cobra.Command{Use: f.Name, Hidden: f.Hidden, Run: func(*cobra.Command, []string) {}})
	})
	return similar(names, name)
}

// valuesOf describes the values of a flag.
func valuesOf(flag *pflag.Flag) string {
	switch flag.Value.Type() {
	case "bool":
		return "true or false"
	case "int":
		return "a whole number"
	case "uint64":
		return "a whole number, 0 or greater"
	case "duration":
		return "a duration, such as 90s, 30m or 24h"
	case "life":
		return "a duration, such as 90m, 24h, 30d or 1y, or 0 for no expiry"
	case "intSlice":
		return "one or more whole numbers, such as 1,5,10"
	case "durationSlice":
		return "one or more durations, such as 0,10ms"
	case "stringArray":
		return "a string or a list of strings"
	}
	return "a string"
}

// helpCommand returns `tertulia help`, which also explains when a command does not exist.
func helpCommand() *cobra.Command {
	return &cobra.Command{
		Use:    "help [COMMAND] [COMMAND]",
		Short:  "Show help for a command",
		Hidden: true,
		RunE: func(cmd *cobra.Command, args []string) error {
			about, rest, err := cmd.Root().Find(args)
			if err != nil || len(rest) > 0 {
				return Unknown(about, rest[0])
			}
			return about.Help()
		},
	}
}

// execute runs root, and refuses --help for a command that does not exist. Cobra would print the parent command's help
// and report success.
func execute(ctx context.Context, root *cobra.Command) error {
	var unknown error
	printHelp := root.HelpFunc()
	root.SetHelpFunc(func(cmd *cobra.Command, commandLine []string) {
		args := cmd.Flags().Args()
		if cmd.HasSubCommands() && len(args) > 0 {
			unknown = checkSubcommand(cmd, args[0])
		}
		if unknown == nil {
			printHelp(cmd, commandLine)
		}
	})
	if err := root.ExecuteContext(ctx); err != nil {
		return err
	}
	return unknown
}

// checkSubcommand returns an error if word is neither a subcommand of cmd nor a possible argument.
func checkSubcommand(cmd *cobra.Command, word string) error {
	found, _, _ := cmd.Find([]string{word})
	if found != cmd {
		return nil // as in `tertulia --help rooms`
	}
	return cmd.ValidateArgs([]string{word})
}

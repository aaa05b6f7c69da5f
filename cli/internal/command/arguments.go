package command

import (
	"strings"
	"unicode/utf8"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"tertulia/chat"
)

// Arguments and flags must be UTF-8, except for file names, which may contain any bytes.

// checkArguments returns an error for an argument that is not UTF-8.
func checkArguments(cmd *cobra.Command, args []string) error {
	for _, arg := range args {
		if !isTextOrPath(arg, cmd.Use) {
			return chat.Errorf(chat.CodeInvalid, "The argument %q is not UTF-8.", arg).WithHint(utf8Hint)
		}
	}
	return nil
}

// checkFlags returns an error for a flag whose value is not UTF-8, wherever that came from.
func checkFlags(flags *pflag.FlagSet) (err error) {
	flags.Visit(func(flag *pflag.Flag) {
		values := []string{flag.Value.String()}
		if list, ok := flag.Value.(pflag.SliceValue); ok {
			values = list.GetSlice()
		}
		_, isPath := flag.Value.(*pathValue)
		for _, value := range values {
			if !isPath && !isTextOrPath(value, flag.Usage) {
				err = chat.Errorf(chat.CodeInvalid, "The value %q of --%s or %s is not UTF-8.",
					value, flag.Name, variable(flag.Name)).
					WithHint(utf8Hint)
			}
		}
	})
	return err
}

const utf8Hint = "Set the terminal to UTF-8, or save the script as UTF-8."

// isTextOrPath reports whether a value is UTF-8 or, going by its help, may name a file.
func isTextOrPath(value, help string) bool {
	if strings.HasPrefix(value, "@") {
		return true
	}
	help = strings.ReplaceAll(help, "@FILE", "")
	return utf8.ValidString(value) || strings.Contains(help, "FILE") || strings.Contains(help, "DIR")
}

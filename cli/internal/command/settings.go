package command

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"unicode"

	"github.com/BurntSushi/toml"
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"tertulia/chat"
	"tertulia/internal/text/userinput"
)

// maxConfigBytes limits the file of --config.
const maxConfigBytes = 1 << 20

// backslashHint explains how to write a Windows path in TOML, which treats a backslash in double quotes as an
// escape.
const backslashHint = "Put a path with backslashes in single quotes, or write / for each backslash."

// ApplyConfig sets the flags that were not given: from the environment, else from the
// file that --config or TERTULIA_CONFIG names.
func ApplyConfig(flags *pflag.FlagSet, getenv func(string) (string, bool)) error {
	name := flags.Lookup("config").Value.String()
	if name == "" {
		name, _ = getenv(variable("config"))
	}
	if name == "" {
		return applySettings(flags, getenv, nil)
	}
	file, err := readConfig(flags, name)
	if err != nil {
		return err
	}
	return applySettings(flags, getenv, file)
}

// readConfig returns the settings in the file with the given name.
func readConfig(flags *pflag.FlagSet, name string) (map[string]any, error) {
	info, err := os.Stat(name)
	if err != nil {
		return nil, &chat.Error{
			Code:    chat.CodeInvalid,
			Message: fmt.Sprintf("The file %s cannot be read.", name),
			Hint:    ReadHint(err),
			Err:     err,
		}
	}
	if info.Size() > maxConfigBytes {
		return nil, chat.Errorf(chat.CodeInvalid, "The file %s is larger than %d bytes.", name, maxConfigBytes)
	}
	text, err := readText("settings", name, maxConfigBytes)
	if err != nil {
		return nil, err
	}
	var file map[string]any
	if _, err := toml.Decode(text, &file); err != nil {
		return nil, &chat.Error{
			Code:    chat.CodeInvalid,
			Message: fmt.Sprintf("The file %s is not valid TOML.", name),
			Hint:    syntaxHint(err),
			Err:     err,
		}
	}
	return file, checkKeys(flags, name, file)
}

// syntaxHint says where a TOML file is wrong, and how to correct the usual mistakes.
func syntaxHint(err error) string {
	at, ok := errors.AsType[toml.ParseError](err)
	if !ok {
		return ""
	}
	hint := fmt.Sprintf("Line %d: %s.", at.Position.Line, strings.TrimSuffix(at.Message, "."))
	switch {
	case strings.HasPrefix(at.Message, "expected value"):
		return hint + ` Write true, false, a number, or a text in straight quotes ("like this").`
	case strings.Contains(at.Message, `'\`):
		return hint + " " + backslashHint
	}
	return hint
}

// checkKeys returns an error for the first key of file that is not a setting. name is the file's path.
func checkKeys(flags *pflag.FlagSet, name string, file map[string]any) error {
	for _, key := range slices.Sorted(maps.Keys(file)) {
		isFlag := flags.Lookup(key) != nil
		reserved := key == "config" || key == "help" || key == "version"
		if isFlag && !reserved {
			continue
		}
		err := chat.Errorf(chat.CodeInvalid, "The file %s contains an unknown setting.", name)
		if _, isSection := file[key].(map[string]any); isSection {
			return err.WithHint("The file cannot have sections, such as %q. Write each setting as: name = value", key)
		}
		if near := similarFlags(flags, key); key != "" && !isFlag && len(near) > 0 {
			return err.WithHint("Did you mean %q instead of %q?", nearest(key, near), key)
		}
		return err.WithHint("Remove %q. The valid settings are the flags listed by: tertulia --help", key)
	}
	return nil
}

// applySettings sets every flag that was not given to the value of its variable in the
// environment, else of its key in file.
func applySettings(flags *pflag.FlagSet, getenv func(string) (string, bool), file map[string]any) error {
	var first error
	flags.VisitAll(func(flag *pflag.Flag) {
		commandLineOnly := flag.Name == "help" || flag.Name == "version"
		if flag.Changed || commandLineOnly || first != nil {
			return
		}
		if value, ok := getenv(variable(flag.Name)); ok && value != "" {
			values := []string{value}
			if flag.Value.Type() == "stringArray" {
				values = strings.FieldsFunc(value, func(r rune) bool { return r == ',' || r == '\n' })
			}
			first = set(flags, flag.Name, "variable "+variable(flag.Name), values)
			return
		}
		if value, ok := file[flag.Name]; ok {
			values, err := fileValues(flag, value)
			if err == nil {
				err = checkPaths(flag, values)
			}
			if err == nil {
				err = set(flags, flag.Name, "setting "+flag.Name, values)
			}
			first = err
		}
	})
	return cmp.Or(first, checkFlags(flags))
}

// fileValues returns a TOML value as the texts that the flag is set to.
func fileValues(flag *pflag.Flag, value any) ([]string, error) {
	list, ok := value.([]any)
	if ok && flag.Value.Type() == "stringArray" {
		var words []string
		for _, v := range list {
			words = append(words, fmt.Sprint(v))
		}
		return words, nil
	}
	switch value := value.(type) {
	case string, bool, int64:
		return []string{fmt.Sprint(value)}, nil
	}
	return nil, chat.Errorf(chat.CodeInvalid, "The setting %s has a value of the wrong type.", flag.Name).
		WithHint("The value must be %s.", valuesOf(flag))
}

// checkPaths refuses a path in which TOML has turned \t, \n or their like into a control character.
func checkPaths(flag *pflag.Flag, values []string) error {
	_, isPath := flag.Value.(*pathValue)
	for _, value := range values {
		if (isPath || strings.HasPrefix(value, "@")) && strings.ContainsFunc(value, unicode.IsControl) {
			return chat.Errorf(chat.CodeInvalid,
				"The path in the setting %s has a tab, a line break or another control character.", flag.Name).
				WithHint(backslashHint)
		}
	}
	return nil
}

func set(flags *pflag.FlagSet, name, source string, values []string) error {
	for _, value := range values {
		if err := flags.Set(name, value); err != nil {
			if two, ok := errors.AsType[userinput.AmbiguousError](err); ok {
				return two
			}
			return &chat.Error{
				Code:    chat.CodeInvalid,
				Message: fmt.Sprintf("The %s cannot be %q.", source, value),
				Hint:    fmt.Sprintf("The value must be %s.", valuesOf(flags.Lookup(name))),
				Err:     err,
			}
		}
	}
	return nil
}

// variable returns the name of a flag's environment variable.
func variable(flag string) string {
	return "TERTULIA_" + strings.ToUpper(strings.ReplaceAll(flag, "-", "_"))
}

// pathValue is a flag value that names a file or directory. It expands a leading ~, which is not expanded by
// the shell in --data=~/office, or in a config file.
type pathValue string

// PathFlag adds a flag that names a file or a directory.
func PathFlag(cmd *cobra.Command, p *string, name, value, usage string) {
	*p = value
	cmd.Flags().Var((*pathValue)(p), name, usage)
}

func (v *pathValue) String() string { return string(*v) }
func (v *pathValue) Type() string   { return "string" }

func (v *pathValue) Set(path string) error {
	if rest, ok := strings.CutPrefix(path, "~"); ok && (rest == "" || os.IsPathSeparator(rest[0])) {
		home, err := os.UserHomeDir()
		if err != nil {
			return err
		}
		path = filepath.Join(home, rest)
	}
	*v = pathValue(path)
	return nil
}

// NodeFlags adds --data and --json to a command that is about a node of this computer.
func NodeFlags(cmd *cobra.Command, data *string, json *bool) {
	PathFlag(cmd, data, "data", DefaultData(), "use the node with this data `DIR`")
	cmd.Flags().BoolVar(json, "json", false, "print JSON, one object per line")
}

// ParseOrder reads the value of --ordering.
func ParseOrder(name string) (chat.Order, error) {
	switch order := chat.Order(name); order {
	case chat.Lamport, chat.Leader:
		return order, nil
	case "":
		return "", chat.Errorf(chat.CodeInvalid, "--ordering is missing.").
			WithHint("Write: --ordering lamport, or: --ordering leader")
	}
	return "", chat.Errorf(chat.CodeInvalid, "--ordering must be `lamport` or `leader`, not `%s`.", name)
}

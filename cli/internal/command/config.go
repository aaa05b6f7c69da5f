package command

import (
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// sharedAnnotation marks a flag that means the same as the node's flag of that name.
const sharedAnnotation = "of the node"

// ShareSetting lets a flag of cmd take its value from the node's config file.
func ShareSetting(cmd *cobra.Command, name string) {
	cmd.Flags().Lookup(name).Annotations = map[string][]string{sharedAnnotation: nil}
}

// addConfig gives --config to cmd and the commands below it, if they have --data.
func addConfig(cmd *cobra.Command) {
	if cmd.Flags().Lookup("data") != nil && cmd.Flags().Lookup("config") == nil {
		ShareSetting(cmd, "data")
		names := strings.Join(sharedFlags(cmd), " and --")
		PathFlag(cmd, new(string), "config", "", "read --"+names+" from the node's TOML settings `FILE`")
	}
	for _, sub := range cmd.Commands() {
		addConfig(sub)
	}
}

// sharedFlags returns the names of the flags of cmd that [ShareSetting] has marked.
func sharedFlags(cmd *cobra.Command) (names []string) {
	cmd.Flags().VisitAll(func(f *pflag.Flag) {
		if _, ok := f.Annotations[sharedAnnotation]; ok {
			names = append(names, f.Name)
		}
	})
	return names
}

// applyShared fills cmd's unset shared flags from the --config file. The file's other settings are validated
// but not applied, because flags such as --json and --ordering mean something different to the node.
func applyShared(cmd *cobra.Command) error {
	own, node := cmd.Flags(), cmd.Root().Flags()
	shared := sharedFlags(cmd)
	if len(shared) == 0 || !own.Changed("config") {
		return nil
	}
	err := node.Set("config", own.Lookup("config").Value.String())
	if err == nil {
		err = ApplyConfig(node, func(string) (string, bool) { return "", false })
	}
	for _, name := range shared {
		if err == nil && node.Changed(name) && !own.Changed(name) {
			err = own.Set(name, node.Lookup(name).Value.String())
		}
	}
	return err
}

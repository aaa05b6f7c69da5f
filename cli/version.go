package cli

import (
	"context"
	"fmt"
	"runtime/debug"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/chat/jsonline"
)

// builtFrom returns the commit that the Go toolchain noted in the program.
func builtFrom() string {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return "unknown"
	}
	revision, dirty := "unknown", ""
	for _, s := range info.Settings {
		switch s.Key {
		case "vcs.revision":
			revision = s.Value
		case "vcs.modified":
			if s.Value == "true" {
				dirty = "+changes"
			}
		}
	}
	return revision + dirty
}

// kind tells the two builds of the program apart.
func (b Build) kind() string {
	if b.OpenWindow == nil {
		return "headless"
	}
	return "desktop"
}

// String returns the build as `tertulia version` prints it.
func (b Build) String() string {
	return fmt.Sprintf("tertulia %s, commit %s, %s build", b.Version, b.Commit, b.kind())
}

func (p program) versionCommand() *cobra.Command {
	var json bool
	var check, key string
	cmd := &cobra.Command{
		Use:   "version",
		Short: "Print version, commit and build kind, or check a download",
		Long: "Prints version, commit and build kind. Tertulia never updates itself, and asks nobody for new versions.\n" +
			"With --check it tells whether a file is a part of a signed release. SHA256SUMS and SHA256SUMS.minisig\n" +
			"must lie in the same folder as the file.",
	}
	cmd.Flags().BoolVar(&json, "json", false, "one JSON object")
	pathFlag(cmd, &check, "check", "", "check this downloaded `FILE` against the signed sums beside it")
	pathFlag(cmd, &key, "key", "", "with --check: trust this public `KEY`, or the one in this file, instead of the built-in one")
	cmd.RunE = p.action(func(context.Context, []string) error {
		switch {
		case check != "":
			return p.checkDownload(check, key, json)
		case cmd.Flags().Changed("check") || cmd.Flags().Changed("key"): // a script must not take the version for a yes
			return chat.Errorf(chat.CodeInvalid, "The file to check is missing.").WithHint("Write: tertulia version --check FILE")
		}
		if json {
			return jsonline.Write(p.out, struct {
				Version string `json:"version"`
				Commit  string `json:"commit"`
				Build   string `json:"build"`
			}{p.build.Version, p.build.Commit, p.build.kind()})
		}
		_, err := fmt.Fprintln(p.out, p.build)
		return err
	})
	return cmd
}

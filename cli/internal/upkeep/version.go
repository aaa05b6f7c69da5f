package upkeep

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/cli/internal/command"
	"tertulia/cli/release"
	"tertulia/client/terminal"
)

func versionCommand(env command.Env) *cobra.Command {
	var json bool
	var check, key string
	cmd := &cobra.Command{
		Use:   "version",
		Short: "Print version, commit and build kind, or check a download",
		Long: "Prints version, commit and build kind. " +
			"Tertulia never updates itself, and never checks for new versions.\n" +
			"With --check, it verifies that a file belongs to a signed release. SHA256SUMS and SHA256SUMS.minisig\n" +
			"must be in the same folder as the file.",
	}
	cmd.Flags().BoolVar(&json, "json", false, "print the result as JSON")
	command.PathFlag(cmd, &check, "check", "",
		"verify this downloaded `FILE` against the signed checksums in the same folder")
	command.PathFlag(cmd, &key, "key", "",
		"with --check: trust this public `KEY` (or key file) instead of the built-in key")
	cmd.RunE = env.Action(func(context.Context, []string) error {
		switch {
		case check != "":
			return checkDownload(env, check, key, json)
		// Fail, so that a script with an empty file name does not take the exit status for a passed check.
		case cmd.Flags().Changed("check") || cmd.Flags().Changed("key"):
			return chat.Errorf(chat.CodeInvalid, "The file to check is missing.").
				WithHint("Usage: tertulia version --check FILE")
		}
		if json {
			return jsonline.Write(env.Out, struct {
				Version string `json:"version"`
				Commit  string `json:"commit"`
				Build   string `json:"build"`
			}{env.Build.Version, env.Build.Commit, env.Build.Kind})
		}
		_, err := fmt.Fprintln(env.Out, env.Build)
		return err
	})
	return cmd
}

// maxSumsBytes limits the size of a release's checksum and signature files.
const maxSumsBytes = 1 << 20

// checkDownload implements `tertulia version --check`. key is a public key, the path of a key file, or "" for
// the built-in key.
func checkDownload(env command.Env, file, key string, json bool) error {
	download, err := command.OpenFile(file)
	if err != nil {
		return err
	}
	defer download.Close()
	sums, err := openSums(filepath.Dir(file), key)
	if err != nil {
		return err
	}
	name, err := sums.Find(download)
	if errors.Is(err, release.ErrUnlisted) {
		return chat.Errorf(chat.CodeForbidden,
			"%s does not match any file of %s: it is incomplete, modified, or from another version.", file, sums.Title).
			WithHint(
				"Do not use this file. Download it again, together with the %s and %s of the same version.",
				release.SumsFile, release.SignatureFile)
	}
	if err != nil {
		return &chat.Error{
			Code:    chat.CodeDisk,
			Message: fmt.Sprintf("%s cannot be read.", file),
			Hint:    command.ReadHint(err),
			Err:     err,
		}
	}
	if json {
		return jsonline.Write(env.Out, struct {
			File    string `json:"file"`
			Name    string `json:"name"`
			Release string `json:"release"`
			Key     string `json:"key"`
		}{file, name, sums.Title, sums.KeyID})
	}
	verdict := fmt.Sprintf(
		"The file is authentic. It is %s of %s, signed with the key %s.", name, sums.Title, sums.KeyID)
	_, err = fmt.Fprintln(env.Out, terminal.Escape(verdict))
	return err
}

// openSums reads the checksums in dir and verifies their signature with key.
func openSums(dir, key string) (release.Sums, error) {
	public, err := releaseKey(key)
	if err != nil {
		return release.Sums{}, err
	}
	text, err := readBeside(dir, release.SumsFile)
	if err != nil {
		return release.Sums{}, err
	}
	signature, err := readBeside(dir, release.SignatureFile)
	if err != nil {
		return release.Sums{}, err
	}
	const distrust = "Do not use these files. " +
		"Download them again; if that does not help, tell the people that you got them from."
	sums, err := release.Open(public, text, signature)
	switch name := filepath.Join(dir, release.SumsFile); {
	case errors.Is(err, release.ErrKey):
		return sums, chat.Errorf(chat.CodeInvalid, "--key must be a public key, or a file that contains one.").
			WithHint("A key has 56 characters and begins with RW.")
	case errors.Is(err, release.ErrOtherKey):
		return sums, chat.Errorf(chat.CodeForbidden, "%s was not signed with the trusted key.", name).WithHint(distrust)
	case errors.Is(err, release.ErrSignature):
		return sums, chat.Errorf(chat.CodeForbidden, "%s and its signature do not match.", name).WithHint(distrust)
	}
	return sums, err
}

func releaseKey(given string) (string, error) {
	if given == "" && release.Key == "" {
		return "", chat.Errorf(chat.CodeNotFound, "This build of Tertulia has no built-in key for verifying releases.").
			WithHint("Ask the people who made the release for their public key, and pass it with --key.")
	}
	if given == "" {
		return release.Key, nil
	}
	if _, err := os.Stat(given); err == nil {
		return command.ReadKey(given)
	}
	return given, nil
}

// readBeside reads the checksum or signature file next to a download. An oversized file is truncated, so that
// verification fails.
func readBeside(dir, name string) ([]byte, error) {
	f, err := command.OpenFile(filepath.Join(dir, name))
	if e, ok := errors.AsType[*chat.Error](err); ok && e.Code == chat.CodeNotFound {
		return nil, e.WithHint("Download %s and %s into the same folder as the file.",
			release.SumsFile, release.SignatureFile)
	}
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return io.ReadAll(io.LimitReader(f, maxSumsBytes))
}

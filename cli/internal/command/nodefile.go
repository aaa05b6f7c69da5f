package command

import (
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"tertulia/chat"
	"tertulia/internal/file/userfile"
	"tertulia/storage"
	"tertulia/storage/datakey"
)

// nodeFiles names the files and folders of a data directory that hold its data. People may keep other files, such as
// backups, beside them.
var nodeFiles = []string{
	storage.DatabaseFile,
	storage.DatabaseFile + "-wal",
	storage.DatabaseFile + "-shm",
	datakey.FileName,
	"tertulia.recent",
	storage.DeviceKeyFile,
	"window.toml",
	"settings.toml",
	"api",
	"lock",
	"reserve",
	"files",
	"attached",
	"certificates",
}

// ProtectNodeFile returns an error if writing to path would damage the data directory of a node.
func ProtectNodeFile(path string) error {
	target, err := filepath.Abs(userfile.Target(path))
	if err != nil {
		return err
	}
	for _, entry := range []string{target, filepath.Dir(target)} {
		name := strings.ToLower(filepath.Base(entry)) // some file systems ignore case
		if slices.Contains(nodeFiles, name) && storage.Exists(filepath.Dir(entry)) {
			return chat.Errorf(chat.CodeInvalid, "%s is part of a node's data, and was not written.", path).
				WithHint("Choose a file outside the data directory.")
		}
	}
	return nil
}

// ProtectSettings returns an error if path is a node's settings file, a file that --config or the environment
// names, or a file with the passphrase of the data. Call it from an [Env.Action], which has read --config.
func (env Env) ProtectSettings(cmd *cobra.Command, path string) (refusal error) {
	if unlocksData(path, cmd.Flags().Lookup("data").Value.String()) {
		return chat.Errorf(chat.CodeInvalid, "%s contains the passphrase of the data, and was not replaced.", path).
			WithHint("Choose another file name.")
	}
	cmd.Root().Flags().VisitAll(func(flag *pflag.Flag) {
		if _, isPath := flag.Value.(*pathValue); !isPath {
			return
		}
		fromEnvironment, _ := env.Getenv(variable(flag.Name))
		if IsSameFile(path, flag.Value.String()) || IsSameFile(path, fromEnvironment) {
			refusal = chat.Errorf(chat.CodeInvalid, "%s is the node's --%s, and was not replaced.", path, flag.Name).
				WithHint("Choose another file name.")
		}
	})
	if refusal == nil && isSettingsFile(cmd.Root().Flags(), path) {
		return chat.Errorf(chat.CodeInvalid, "%s contains a node's settings, and was not replaced.", path).
			WithHint("Choose another file name.")
	}
	return refusal
}

// isSettingsFile reports whether path is a TOML file that sets some of the node's flags and nothing else.
func isSettingsFile(flags *pflag.FlagSet, path string) bool {
	info, err := os.Stat(path)
	if err != nil || !info.Mode().IsRegular() {
		return false
	}
	settings, err := readConfig(flags, path)
	return err == nil && len(settings) > 0
}

// unlocksData reports whether the file at path contains the passphrase of the data in dir.
func unlocksData(path, dir string) bool {
	info, err := os.Stat(path)
	if err != nil || !info.Mode().IsRegular() {
		return false
	}
	place, err := datakey.Where(dir)
	if err != nil || place != datakey.Passphrase {
		return false
	}
	passphrase, err := ReadPassphraseFile(path)
	if err != nil {
		return false
	}
	_, err = datakey.Access{Passphrase: passphrase, ReadOnly: true}.Open(dir, false)
	return err == nil
}

// IsSameFile reports whether two paths lead to the same regular file.
func IsSameFile(a, b string) bool {
	first, err := os.Stat(a)
	if err != nil || !first.Mode().IsRegular() {
		return false
	}
	second, err := os.Stat(b)
	return err == nil && os.SameFile(first, second)
}

package command

import (
	"path/filepath"
	"slices"
	"strings"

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
	"identity.key",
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

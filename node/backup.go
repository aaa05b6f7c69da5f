package node

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/storage"
	"tertulia/storage/backup"
	"tertulia/storage/datakey"
)

// maxKeyBytes is the maximum size of a public key file.
const maxKeyBytes = 4 << 10

// Backup writes a snapshot of the data directory to w, using backup.Write. A restored copy always starts with
// a new instance id.
func (n *Node) Backup(ctx context.Context, w io.Writer) error {
	return writeBackup(ctx, w, n.host.Dir, n.host.Store)
}

// Backup is like [Node.Backup], for a data directory that no running node is using.
func Backup(ctx context.Context, w io.Writer, dir string, access datakey.Access) error {
	s, err := storage.OpenUnconverted(dir, access)
	if err != nil {
		return err
	}
	return errors.Join(writeBackup(ctx, w, dir, s), s.Close())
}

func writeBackup(ctx context.Context, w io.Writer, dir string, s *storage.Store) error {
	// Omit the machine id, so that a restored copy generates a new instance id.
	return backup.Write(ctx, w, dir, s, host.SettingMachine)
}

// SealedBackup is like Backup, but encrypts the backup for the public key in keyFile, which must be in the
// data directory. API callers may be authorized only to chat, so this restricts backups to those who can
// write to that directory.
func (n *Node) SealedBackup(ctx context.Context, keyFile string, w io.Writer) error {
	if filepath.Base(keyFile) != keyFile {
		return chat.Errorf(chat.CodeInvalid, "The backup key file must be directly in the data directory.")
	}
	f, err := os.Open(filepath.Join(n.host.Dir, keyFile))
	if err != nil {
		return &chat.Error{Code: chat.CodeNotFound, Message: "The key file was not found in the " +
			"data directory.", Err: err}
	}
	defer f.Close()
	key, err := io.ReadAll(io.LimitReader(f, maxKeyBytes))
	if err != nil {
		return err
	}
	lock := backup.Lock{Recipients: []string{string(key)}}
	return lock.Encrypt(w, func(w io.Writer) error { return n.Backup(ctx, w) })
}

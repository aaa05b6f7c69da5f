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

// maxKeyBytes limits a file with a public key.
const maxKeyBytes = 4 << 10

// Backup writes a copy of the data directory as it is now to w, as backup.Write does. The
// copy goes on as a new instance wherever it is opened.
func (n *Node) Backup(ctx context.Context, w io.Writer) error {
	return writeBackup(ctx, w, n.host.Dir, n.host.Store)
}

// Backup does the same for a directory on which no node runs.
func Backup(ctx context.Context, w io.Writer, dir string, access datakey.Access) error {
	s, err := storage.Open(dir, access)
	if err != nil {
		return err
	}
	return errors.Join(writeBackup(ctx, w, dir, s), s.Close())
}

func writeBackup(ctx context.Context, w io.Writer, dir string, s *storage.Store) error {
	return backup.Write(ctx, w, dir, s, host.SettingMachine) // without it, loadIdentity draws another instance
}

// SealedBackup is Backup for a caller of the API, who may be allowed to talk here and no
// more. So the copy is encrypted for the public key in a file of the data directory: only
// somebody who may write there can read it.
func (n *Node) SealedBackup(ctx context.Context, keyFile string, w io.Writer) error {
	if filepath.Base(keyFile) != keyFile {
		return chat.Errorf(chat.CodeInvalid, "The key of a backup lies in the data directory.")
	}
	f, err := os.Open(filepath.Join(n.host.Dir, keyFile))
	if err != nil {
		return &chat.Error{Code: chat.CodeNotFound, Message: "There is no such key in the data directory.", Err: err}
	}
	defer f.Close()
	key, err := io.ReadAll(io.LimitReader(f, maxKeyBytes))
	if err != nil {
		return err
	}
	lock := backup.Lock{Recipients: []string{string(key)}}
	return lock.Encrypt(w, func(w io.Writer) error { return n.Backup(ctx, w) })
}

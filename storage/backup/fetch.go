package backup

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"filippo.io/age"

	"tertulia/storage/internal/datadir"
)

// Fetch gets a backup archive from the node running on dir and writes it, decrypted, to w. send must ask the
// node to encrypt the archive to the public key in keyFile, a file in dir. The key is used only once;
// creating its file proves that the caller has write access to dir.
func Fetch(dir string, w io.Writer, send func(keyFile string, w io.Writer) error) error {
	key, err := age.GenerateX25519Identity() //nolint:staticcheck // it stays on this computer, and released nodes accept it
	if err != nil {
		return fmt.Errorf("backup: make a key: %w", err)
	}
	f, err := os.CreateTemp(dir, "backup-*.key")
	if err != nil {
		return keyNotWritten(filepath.Join(dir, "backup.key"), err)
	}
	defer os.Remove(f.Name())
	defer f.Close()
	if _, err = fmt.Fprintln(f, key.Recipient()); err == nil {
		err = datadir.Chmod(f.Name(), 0o644) // root may be backing up another user's node
	}
	if err != nil {
		return keyNotWritten(f.Name(), err)
	}
	received, sent := io.Pipe()
	done := make(chan error, 1)
	go func() {
		err := send(filepath.Base(f.Name()), sent)
		sent.CloseWithError(err)
		done <- err
	}()
	archive, err := age.Decrypt(received, key)
	if err == nil {
		_, err = io.Copy(w, archive)
	}
	received.CloseWithError(errStopped)
	if sendErr := <-done; sendErr != nil && !errors.Is(sendErr, errStopped) {
		return sendErr
	}
	return err
}

// keyNotWritten explains why the key file cannot be written. It is in the data directory, so another destination for
// the backup would not help.
func keyNotWritten(name string, err error) error {
	if datadir.IsFull(err) {
		return datadir.FullForBackup(filepath.Dir(name), err)
	}
	return notWritten(name, err)
}

var errStopped = errors.New("backup: the receiver has stopped")

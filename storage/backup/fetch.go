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

// Fetch writes to w the archive that a node sends which runs on dir. Send has the node
// encrypt it for the public key in the file keyFile of dir. That key is made for this one
// time: the file proves that the caller may write in dir.
func Fetch(dir string, w io.Writer, send func(keyFile string, w io.Writer) error) error {
	key, err := age.GenerateX25519Identity()
	if err != nil {
		return fmt.Errorf("backup: make a key: %w", err)
	}
	f, err := os.CreateTemp(dir, "backup-*.key")
	if err != nil {
		return notWritten(filepath.Join(dir, "backup.key"), err)
	}
	defer os.Remove(f.Name())
	defer f.Close()
	if _, err = fmt.Fprintln(f, key.Recipient()); err == nil {
		err = datadir.Chmod(f.Name(), 0o644) // root may ask a node of another user
	}
	if err != nil {
		return notWritten(f.Name(), err)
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

var errStopped = errors.New("backup: the receiver has stopped")

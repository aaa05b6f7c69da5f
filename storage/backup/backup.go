// Package backup saves a data directory to a single encrypted file and restores it.
//
// A backup is a tar archive encrypted with age (age-encryption.org). The archived directory can be opened on
// any computer, and can be extracted without Tertulia:
//
//	age -d FILE | tar x
package backup

import (
	"archive/tar"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"tertulia/storage"
	"tertulia/storage/datakey"
	"tertulia/storage/files"
)

// lockedKey is the archive's name for the original key.json of a passphrase-protected directory. The
// archive's own key.json needs no passphrase.
const lockedKey = "key.passphrase.json"

// extraFiles lists the files to back up in addition to the database and its key. Only the first is required.
var extraFiles = []string{storage.DeviceKeyFile, "settings.toml", "window.toml"}

// Write writes a tar archive of dir to w, omitting the settings listed in without. s stays usable meanwhile.
// The archive is not encrypted: anyone who has it can read everything and impersonate this member.
func Write(ctx context.Context, w io.Writer, dir string, s *storage.Store, without ...string) error {
	return s.WithCopy(ctx, without, func(database string) error {
		a := archive{tar.NewWriter(w)}
		key := s.Key.Portable()
		if err := a.add(datakey.FileName, int64(len(key)), bytes.NewReader(key)); err != nil {
			return err
		}
		place, err := datakey.Where(dir)
		if err == nil && place == datakey.Passphrase {
			err = a.addFile(ctx, lockedKey, filepath.Join(dir, datakey.FileName))
		}
		if err != nil {
			return err
		}
		for _, name := range extraFiles {
			err := a.addFile(ctx, name, filepath.Join(dir, name))
			if err != nil && (name == storage.DeviceKeyFile || !errors.Is(err, fs.ErrNotExist)) {
				return err
			}
		}
		if err := a.addFile(ctx, storage.DatabaseFile, database); err != nil {
			return err
		}
		if err := a.addAttachments(ctx, dir); err != nil {
			return err
		}
		return a.Close()
	})
}

type archive struct{ *tar.Writer }

func (a archive) add(name string, size int64, r io.Reader) error {
	err := a.WriteHeader(&tar.Header{Name: name, Mode: 0o600, Size: size})
	if err == nil {
		_, err = io.Copy(a, io.LimitReader(r, size))
	}
	if err != nil {
		return fmt.Errorf("backup: add %s: %w", name, err)
	}
	return nil
}

func (a archive) addFile(ctx context.Context, as, path string) error {
	f, err := os.Open(path)
	if err != nil {
		return fmt.Errorf("backup: open %s: %w", path, err)
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return fmt.Errorf("backup: look at %s: %w", path, err)
	}
	return a.add(as, info.Size(), reader{ctx, f})
}

// addAttachments adds the message attachments, skipping those that are only carried for other members, and any that are
// deleted concurrently.
func (a archive) addAttachments(ctx context.Context, dir string) error {
	all, err := os.ReadDir(filepath.Join(dir, files.Dir))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("backup: list the files: %w", err)
	}
	for _, f := range all {
		name := files.Dir + "/" + f.Name()
		if !isAttachment(name) || files.IsCarried(filepath.Join(dir, files.Dir), f.Name()) {
			continue
		}
		if err := a.addFile(ctx, name, filepath.Join(dir, name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return nil
}

// isAttachment reports whether name is the archive path of an attachment.
func isAttachment(name string) bool {
	name, ok := strings.CutPrefix(name, files.Dir+"/")
	return ok && files.Lasting(name)
}

// reader is an io.Reader that fails once ctx is done.
type reader struct {
	ctx context.Context
	io.Reader
}

func (r reader) Read(p []byte) (int, error) {
	if err := r.ctx.Err(); err != nil {
		return 0, err
	}
	return r.Reader.Read(p)
}

// Package backup puts a data directory into one encrypted file, and makes a data
// directory of such a file.
//
// The file is encrypted in the format of age (age-encryption.org). In it is a tar
// archive of a data directory that opens on every computer. So a backup can also be
// unpacked without Tertulia: age -d FILE | tar x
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

// lockedKey is the key.json of data that needs a passphrase, as it was. The archive's own
// key.json needs none.
const lockedKey = "key.passphrase.json"

// beside are the files that belong to a data directory beside its database and its key.
// Only the first is always there.
var beside = []string{storage.DeviceKeyFile, "settings.toml", "window.toml"}

// Write writes a tar archive of a data directory to w while s is in use. It is not
// encrypted: whoever has it can read everything, and be this member. Some settings are
// left out.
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
		for _, name := range beside {
			err := a.addFile(ctx, name, filepath.Join(dir, name))
			if err != nil && (name == storage.DeviceKeyFile || !errors.Is(err, fs.ErrNotExist)) {
				return err
			}
		}
		if err := a.addFile(ctx, storage.DatabaseFile, database); err != nil {
			return err
		}
		if err := a.addSent(ctx, dir); err != nil {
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

// addSent adds the files that came with messages. One that is cleared meanwhile is left out.
func (a archive) addSent(ctx context.Context, dir string) error {
	all, err := os.ReadDir(filepath.Join(dir, files.Dir))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("backup: list the files: %w", err)
	}
	for _, f := range all {
		if name := files.Dir + "/" + f.Name(); isSent(name) {
			if err := a.addFile(ctx, name, filepath.Join(dir, name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
				return err
			}
		}
	}
	return nil
}

// isSent reports whether a name in an archive is one that addSent gives.
func isSent(name string) bool {
	name, ok := strings.CutPrefix(name, files.Dir+"/")
	return ok && files.Lasting(name)
}

// reader ends with ctx.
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

package backup

import (
	"archive/tar"
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"tertulia/chat"
	"tertulia/internal/file/userfile"
	"tertulia/storage"
	"tertulia/storage/datakey"
	"tertulia/storage/files"
)

// A backup is extracted and checked in a staging folder inside the data directory. Renaming the folder from
// unpacking to unpacked marks it as ready for Place.
const (
	unpacking = "restoring"
	unpacked  = "restored"
	emptied   = "emptied" // marker file in unpacked: the old data has been deleted
)

// parts lists the contents of a data directory. The database comes last, because its presence marks the
// directory as having data.
var parts = append(append([]string{files.Dir, datakey.FileName}, extraFiles...), storage.DatabaseFile)

// MayRestore returns an error unless dir is empty or missing.
func MayRestore(dir string) error {
	if err := Place(dir); err != nil { // finish an interrupted restore
		return err
	}
	found, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return notRestored(dir, err)
	}
	if slices.ContainsFunc(found, func(f fs.DirEntry) bool { return f.Name() != unpacking }) {
		return chat.Errorf(chat.CodeConflict, "%s is not empty.", dir).
			WithHint("Choose another directory with --data, or move this directory elsewhere first.")
	}
	return nil
}

// Restore creates the data directory dir from the backup in r. secret is the backup's passphrase or an age
// secret key. access determines how the data key is protected, except that passphrase-protected data keeps
// its passphrase.
//
// dir must be empty or missing, and is left that way on failure. Errors are of type *chat.Error.
func Restore(ctx context.Context, dir string, r io.Reader, secret string, access datakey.Access) error {
	if err := MayRestore(dir); err != nil {
		return err
	}
	_, err := os.Stat(dir)
	made := errors.Is(err, fs.ErrNotExist)
	if err := Unpack(ctx, dir, r, secret, access); err != nil {
		if made {
			os.Remove(dir)
		}
		return err
	}
	return Place(dir)
}

// Unpack extracts and checks a backup in a staging folder of dir, which may still be in use. A later call to
// Place replaces the directory's data with it.
func Unpack(ctx context.Context, dir string, r io.Reader, secret string, access datakey.Access) error {
	from := filepath.Join(dir, unpacking)
	err := unpack(from, reader{ctx, r}, secret, access)
	if err == nil {
		err = os.Rename(from, filepath.Join(dir, unpacked))
	}
	if err != nil {
		return notRestored(dir, errors.Join(err, os.RemoveAll(from)))
	}
	return nil
}

// UnpackFile is Unpack for the backup in the file name.
func UnpackFile(ctx context.Context, dir, name, secret string, access datakey.Access) error {
	if err := userfile.NoFolder(name); err != nil {
		return err
	}
	f, err := os.Open(name)
	if err != nil {
		return chat.Errorf(chat.CodeNotFound, "The backup %s cannot be read.", name).WithCause(err)
	}
	defer f.Close()
	return Unpack(ctx, dir, f, secret, access)
}

func unpack(to string, r io.Reader, secret string, access datakey.Access) error {
	sealed := bufio.NewReaderSize(r, 1<<20)
	plain, err := open(sealed, secret)
	if err != nil {
		return err
	}
	if err := os.RemoveAll(to); err != nil {
		return err
	}
	if err := os.MkdirAll(to, 0o700); err != nil {
		return err
	}
	if err := extract(to, plain); err != nil {
		return err
	}
	s, err := storage.Open(to, datakey.Access{}) // Open checks the database
	if err == nil {
		err = s.Close()
	}
	if err != nil {
		return err
	}
	err = os.Rename(filepath.Join(to, lockedKey), filepath.Join(to, datakey.FileName))
	if !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return access.SetPassphrase(to, access.Passphrase)
}

// extract extracts an archive into the directory to. It fails unless the archive is complete and unmodified.
func extract(to string, plain io.Reader) error {
	var found []string
	archive := tar.NewReader(plain)
	for {
		h, err := archive.Next()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return damaged(err)
		}
		known := h.Name == lockedKey || slices.Contains(parts, h.Name) || isAttachment(h.Name)
		if !known || !h.FileInfo().Mode().IsRegular() {
			return chat.Errorf(chat.CodeInvalid,
				"This version of Tertulia does not recognise the file %q in the backup.", h.Name).
				WithHint("Use the version of Tertulia that created the backup, or a newer one.")
		}
		if err := writeFile(filepath.Join(to, h.Name), archive); err != nil {
			return err
		}
		found = append(found, h.Name)
	}
	if _, err := io.Copy(io.Discard, plain); err != nil {
		return damaged(err)
	}
	for _, name := range []string{datakey.FileName, storage.DeviceKeyFile, storage.DatabaseFile} {
		if !slices.Contains(found, name) {
			return damaged(fmt.Errorf("backup: there is no %s in it", name))
		}
	}
	return nil
}

func writeFile(name string, from io.Reader) error {
	if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
		return err
	}
	f, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	defer f.Close()
	w := &counter{Writer: f}
	if _, err := io.Copy(w, from); err != nil && w.err == nil {
		return damaged(err)
	}
	return errors.Join(w.err, f.Sync())
}

// Place replaces the data in dir with the files staged by Unpack, if any. The directory must not be in use.
// If Place is interrupted, the next call resumes.
func Place(dir string) error {
	from := filepath.Join(dir, unpacked)
	if _, err := os.Lstat(from); errors.Is(err, fs.ErrNotExist) || errors.Is(err, fs.ErrPermission) {
		return nil // nothing is staged, or this user cannot open the data anyway
	}
	if err := place(from, dir); err != nil {
		return notRestored(dir, err)
	}
	return nil
}

func place(from, dir string) error {
	if _, err := os.Lstat(filepath.Join(from, emptied)); errors.Is(err, fs.ErrNotExist) {
		if err := empty(from, dir); err != nil {
			return err
		}
	}
	for _, name := range parts {
		err := os.Rename(filepath.Join(from, name), filepath.Join(dir, name))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return os.RemoveAll(from)
}

// empty deletes the data in dir and records that with a marker file in from.
func empty(from, dir string) error {
	for _, name := range append([]string{storage.DatabaseFile + "-wal", storage.DatabaseFile + "-shm"}, parts...) {
		if err := os.RemoveAll(filepath.Join(dir, name)); err != nil {
			return err
		}
	}
	return os.WriteFile(filepath.Join(from, emptied), nil, 0o600)
}

func notRestored(dir string, err error) error {
	if storage.IsFull(err) {
		return &chat.Error{
			Code:    chat.CodeDisk,
			Message: "The disk is full. Nothing was restored.",
			Err:     err,
			Hint:    "Free some space, or choose a directory on another disk with --data.",
		}
	}
	if e, ok := errors.AsType[*chat.Error](err); ok {
		return e
	}
	return chat.Errorf(chat.CodeDisk, "The backup cannot be restored to %s.", dir).WithCause(err).
		WithHint("Check the disk and the directory's write permissions.")
}

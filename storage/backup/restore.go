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

// A backup is unpacked into a folder in the data directory and checked there. Then the
// folder gets its second name, which says that Place may put the files in place.
const (
	unpacking = "restoring"
	unpacked  = "restored"
	emptied   = "emptied" // in unpacked: the old files of the data directory are deleted
)

// parts are all that a data directory is made of. The database comes last: without it,
// there is no data.
var parts = append(append([]string{files.Dir, datakey.FileName}, beside...), storage.DatabaseFile)

// MayRestore returns an error if dir has anything in it.
func MayRestore(dir string) error {
	if err := Place(dir); err != nil { // of a process that was killed
		return err
	}
	found, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return notRestored(dir, err)
	}
	if slices.ContainsFunc(found, func(f fs.DirEntry) bool { return f.Name() != unpacking }) {
		return chat.Errorf(chat.CodeConflict, "%s is not empty.", dir).
			WithHint("Name another directory with --data, or move this one away first.")
	}
	return nil
}

// Restore makes a data directory of a backup. Secret is the passphrase of the backup, or a
// secret key. Access says where the key to the data is kept from now on; data that needed
// a passphrase needs the same one again. The directory must be empty or not exist, and it
// stays so after an error, which is a *chat.Error.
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

// Unpack is the first half of Restore, for a directory whose data is in use and will not
// be missed. Place is the other half.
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
	s, err := storage.Open(to, datakey.Access{}) // which checks the database
	if err == nil {
		err = s.Close()
	}
	if err != nil {
		return err
	}
	if err := os.Rename(filepath.Join(to, lockedKey), filepath.Join(to, datakey.FileName)); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return access.SetPassphrase(to, access.Passphrase)
}

// extract writes the files of an archive to a directory. It returns nil only when the whole
// archive is as it was made.
func extract(to string, plain io.Reader) error {
	var found []string
	for archive := tar.NewReader(plain); ; {
		h, err := archive.Next()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return damaged(err)
		}
		if h.Name != lockedKey && !slices.Contains(parts, h.Name) && !isSent(h.Name) || !h.FileInfo().Mode().IsRegular() {
			return chat.Errorf(chat.CodeInvalid, "This Tertulia does not know the file %q in the backup.", h.Name).
				WithHint("Take the version that made the backup, or a newer one.")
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

// Place puts the files that Unpack has left in a data directory in place of what is there.
// It does nothing if there are none. No program may use the directory. If Place is
// interrupted, the next call goes on.
func Place(dir string) error {
	from := filepath.Join(dir, unpacked)
	if _, err := os.Lstat(from); errors.Is(err, fs.ErrNotExist) || errors.Is(err, fs.ErrPermission) {
		return nil // there is none, or this user cannot open the data either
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
		if err := os.Rename(filepath.Join(from, name), filepath.Join(dir, name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return os.RemoveAll(from)
}

// empty deletes the data in dir, and notes in from that this is done.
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
		return &chat.Error{Code: chat.CodeDisk, Message: "The disk is full. Nothing was restored.", Err: err,
			Hint: "Free some space, or name a directory on another disk with --data."}
	}
	if e, ok := errors.AsType[*chat.Error](err); ok {
		return e
	}
	return chat.Errorf(chat.CodeDisk, "The backup cannot be restored to %s.", dir).WithCause(err).
		WithHint("Look at the disk, and at who may write there.")
}

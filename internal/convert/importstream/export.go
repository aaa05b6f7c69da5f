package importstream

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"path"
	"strings"

	"tertulia/chat"
	"tertulia/chat/folder"
	"tertulia/internal/file/savefile"
	"tertulia/node/archive"
)

// ImportFile imports the file of package archive that has a name among files, and the files in the folder beside it.
// The archive is named after the file unless the file names its room.
func ImportFile(ctx context.Context, n Node, files fs.FS, name string) (room chat.Room, added uint64, err error) {
	file, err := files.Open(name)
	if err != nil {
		return room, 0, err
	}
	defer file.Close()
	title, dir := strings.TrimSuffix(path.Base(name), path.Ext(name)), folder.Beside(name)
	if info, err := fs.Stat(files, dir); err != nil || !info.IsDir() {
		return n.Import(ctx, title, file)
	}
	room, added, err = send(ctx, n, title, func(w *writer) error {
		for line, err := range archive.Read(file) {
			if err == nil {
				err = w.add(line.Object, fileOf(&line.Record, files, dir))
			}
			if err != nil {
				return err
			}
		}
		return nil
	})
	if !errors.Is(err, errOldNode) {
		return room, added, err
	}
	again, err := files.Open(name) // that node takes the messages alone
	if err != nil {
		return room, 0, err
	}
	defer again.Close()
	return n.Import(ctx, title, again)
}

// fileOf returns what opens the file of a record, nil if dir lacks it.
func fileOf(r *archive.Record, files fs.FS, dir string) func() (io.ReadCloser, error) {
	id, own := r.FileIn()
	if own == "" {
		return nil
	}
	name := path.Join(dir, folder.Name(&chat.Message{ID: id, File: &chat.File{Name: savefile.Name(own)}}))
	if info, err := fs.Lstat(files, name); errors.Is(err, fs.ErrNotExist) || err == nil && !info.Mode().IsRegular() {
		return nil
	}
	return func() (io.ReadCloser, error) { return files.Open(name) }
}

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

// ImportFile imports the named history file, in the format of package archive, together with the attachments
// in the folder next to it. The archive is named after the file unless the file specifies a room name.
func ImportFile(ctx context.Context, n Node, files fs.FS, name string) (room chat.Room, added uint64, err error) {
	file, err := files.Open(name)
	if err != nil {
		return room, 0, err
	}
	defer file.Close()
	title := strings.TrimSuffix(path.Base(name), path.Ext(name))
	dir := folder.Beside(name)
	if info, err := fs.Stat(files, dir); err != nil || !info.IsDir() {
		return n.Import(ctx, title, file)
	}
	room, added, err = send(ctx, n, title, func(w *writer) error {
		for line, err := range archive.Read(file) {
			if err != nil {
				return err
			}
			if err := w.add(line.Object, attachmentOpener(&line.Record, files, dir)); err != nil {
				return err
			}
		}
		return nil
	})
	if !errors.Is(err, errOldNode) {
		return room, added, err
	}
	again, err := files.Open(name) // retry without attachments for an old node
	if err != nil {
		return room, 0, err
	}
	defer again.Close()
	return n.Import(ctx, title, again)
}

// attachmentOpener returns a function that opens the record's attachment, or nil if it is not in dir.
func attachmentOpener(r *archive.Record, files fs.FS, dir string) func() (io.ReadCloser, error) {
	id, fileName := r.FileIn()
	if fileName == "" {
		return nil
	}
	m := &chat.Message{ID: id, File: &chat.File{Name: savefile.Name(fileName)}}
	name := path.Join(dir, folder.Name(m))
	info, err := fs.Lstat(files, name)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err == nil && !info.Mode().IsRegular() {
		return nil
	}
	// After any other error of Lstat, opening the file reports the problem.
	return func() (io.ReadCloser, error) { return files.Open(name) }
}

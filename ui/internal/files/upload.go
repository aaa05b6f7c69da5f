package files

import (
	"bytes"
	"context"
	"errors"
	"image"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/chat/picture"
	"tertulia/internal/file/userfile"
	"tertulia/internal/locale/zone"
	"tertulia/ui/internal/pictures"
)

const (
	maxUploads    = 50 // files per send dialog
	progressEvery = 100 * time.Millisecond
)

// Upload is a file that is about to be sent.
type Upload struct {
	chat.File
	mayHaveMetadata bool           // may contain camera metadata
	Uncleaned       chat.Uncleaned // why location and camera metadata cannot be removed; shown as a warning
	open            func() (io.ReadCloser, error)

	added      string // the node's name for the file, once uploaded
	addedWhole bool   // uploaded with its metadata intact

	clientID      string // of the file's message and of its placeholder
	uploaded      int64  // bytes that the node has taken
	hasNewWarning bool   // Uncleaned was set after the user had seen the dialog
	isPosting     bool   // the message is being sent
}

// fileUpload checks that the file at path can be sent, and detects its media type.
func fileUpload(path string) (*Upload, error) {
	info, err := os.Stat(path)
	if err == nil {
		err = userfile.MaySend(filepath.Base(path), info)
	}
	switch {
	case err != nil:
		return nil, err
	case !info.Mode().IsRegular():
		return nil, chat.Errorf(chat.CodeInvalid, "%s is not a file.", filepath.Base(path))
	}
	u := &Upload{
		File: chat.File{Name: filepath.Base(path), Size: info.Size()},
		open: func() (io.ReadCloser, error) { return os.Open(path) },
	}
	head, err := u.read(picture.HeadBytes)
	u.Type = picture.MediaType(head)
	u.mayHaveMetadata = strings.HasPrefix(u.Type, "image/") || picture.HasBoxes(head)
	if picture.KeepsPlace(head) {
		u.Uncleaned = chat.UncleanedFormat
	}
	return u, err
}

// pastedUpload creates an Upload from a picture in the clipboard.
func pastedUpload(data []byte, now time.Time) *Upload {
	kind := picture.MediaType(data)
	name := zone.Local(now).Format("2006-01-02 15.04.05") + ".png"
	if kind == "image/jpeg" {
		name = strings.TrimSuffix(name, "png") + "jpg"
	}
	return &Upload{
		File: chat.File{Name: name, Type: kind, Size: int64(len(data))}, mayHaveMetadata: true,
		open: func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(data)), nil },
	}
}

// read returns the start of the file, up to the given number of bytes.
func (u *Upload) read(most int64) ([]byte, error) {
	file, err := u.open()
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return io.ReadAll(io.LimitReader(file, most))
}

func previewOf(_ context.Context, u *Upload) (image.Image, error) { return u.decode(previewWidth) }

// decode returns the picture, shrunk to fit a square whose side is given in points.
func (u *Upload) decode(side float32) (image.Image, error) {
	file, err := u.read(picture.MaxBytes)
	if err != nil {
		return nil, err
	}
	return picture.Decode(file, int(pictures.PixelsAPoint*side))
}

// add uploads the file to the node, calling tell with the progress. It returns the name to use in a
// chat.Draft and the reason, if any, why location and camera metadata were not removed.
func (u *Upload) add(
	ctx context.Context,
	node Node,
	o chat.FileOptions,
	tell func(bytes int64),
) (string, chat.Uncleaned, error) {
	file, err := u.open()
	if err != nil {
		return "", "", err
	}
	defer file.Close()
	o.Uncleaned = new(chat.Uncleaned)
	name, err := node.AddFile(ctx, u.Name, &progressReader{ctx: ctx, from: file, tell: tell}, o)
	return name, *o.Uncleaned, errors.Join(err, ctx.Err())
}

// progressReader is a reader that reports its progress periodically and fails once ctx ends.
type progressReader struct {
	ctx   context.Context
	from  io.Reader
	tell  func(bytes int64)
	bytes int64
	told  time.Time
}

// Read implements io.Reader.
func (m *progressReader) Read(p []byte) (int, error) {
	if err := m.ctx.Err(); err != nil {
		return 0, err
	}
	n, err := m.from.Read(p)
	m.bytes += int64(n)
	if time.Since(m.told) >= progressEvery {
		m.told = time.Now()
		m.tell(m.bytes)
	}
	return n, err
}

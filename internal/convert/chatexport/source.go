package chatexport

import (
	"archive/zip"
	"cmp"
	"context"
	"errors"
	"io"
	"io/fs"
	"math"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/unicode/norm"

	"tertulia/chat"
	"tertulia/internal/convert/importstream"
)

// Limits that protect against zip bombs. A zip may unpack to freeBytes or maxRatio times its size, whichever
// is larger, but never to more than maxUnpackedBytes.
const (
	maxUnpackedBytes = 8 << 30
	freeBytes        = 1 << 30
	maxRatio         = 100
	maxEntries       = 250_000
	maxIndexBytes    = 32 << 20 // size of the central directory
)

// maxFileBytes is the size of the largest attachment that a node accepts.
const maxFileBytes = 1 << 30

// streamName is the file name of the temporary copy of a stream.
const streamName = "chat"

// source is the folder or zip file that contains an export. Paths cannot escape from it.
type source struct {
	ctx     context.Context // cancels reads
	files   fs.FS
	name    string // folder name, or zip name without its extension
	dir     string // path of the folder on disk; "" for a zip or a stream
	cleanup []func() error

	// The total size of attachments has its own limit, because many messages can refer to the same file.
	attachedBytes, maxAttachedBytes int64
	report                          Report
}

// openSource opens the source that contains the path name, and returns the corresponding path within the
// source.
func openSource(ctx context.Context, name string) (*source, string, error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, "", err
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return nil, "", err
	}
	dir, err := filepath.EvalSymlinks(name)
	if err == nil {
		dir, err = filepath.Abs(dir)
	}
	s, file := &source{ctx: ctx}, "."
	if !info.IsDir() {
		dir, file = filepath.Dir(dir), filepath.Base(dir)
	}
	if err == nil && (info.IsDir() || info.Mode().IsRegular()) {
		if err = s.enter(dir); err == nil {
			return s.unzipped(file)
		}
	}
	if info.IsDir() {
		return nil, "", err
	}
	return copySource(ctx, f) // a pipe, or a file whose folder cannot be opened
}

// copySource copies r to a temporary folder and returns that as a source.
func copySource(ctx context.Context, r io.Reader) (*source, string, error) {
	dir, err := os.MkdirTemp("", "tertulia-import-")
	if err != nil {
		return nil, "", cannotCopy(err)
	}
	s := &source{ctx: ctx, cleanup: []func() error{func() error { return os.RemoveAll(dir) }}}
	copied := make(chan error, 1)
	go func() { copied <- copyTo(filepath.Join(dir, streamName), r) }() // in a goroutine, because ctx cannot interrupt a read
	select {
	case err = <-copied:
	case <-ctx.Done():
		err = ctx.Err()
	}
	if err == nil {
		err = s.enter(dir)
	}
	if err != nil {
		s.close()
		return nil, "", err
	}
	s.name, s.dir = streamName, ""
	return s.unzipped(streamName)
}

func copyTo(name string, r io.Reader) error {
	f, err := os.Create(name)
	if err != nil {
		return cannotCopy(err)
	}
	n, err := io.Copy(f, io.LimitReader(r, freeBytes+1))
	if err = errors.Join(err, f.Close()); err != nil {
		return cannotCopy(err)
	}
	if n > freeBytes {
		return chat.Errorf(chat.CodeInvalid, "A pipe can bring at most %d GB.", freeBytes>>30).WithHint("Save the export as a file, and import that.")
	}
	return nil
}

func cannotCopy(err error) error {
	return chat.Errorf(chat.CodeDisk, "The export cannot be copied to %s.", os.TempDir()).WithHint("Save the export as a file, and import that.").WithCause(err)
}

// enter roots s at the local folder dir.
func (s *source) enter(dir string) error {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return err
	}
	s.files, s.name, s.dir, s.maxAttachedBytes = root.FS(), filepath.Base(dir), dir, math.MaxInt64
	s.cleanup = append(s.cleanup, root.Close)
	return nil
}

func (s *source) close() {
	for _, do := range slices.Backward(s.cleanup) {
		do() //nolint:errcheck // the files were only read
	}
}

// unzipped roots s at the file name if that is a zip. It returns the path to read within s.
func (s *source) unzipped(name string) (*source, string, error) {
	if name == "." {
		return s, name, nil
	}
	f, err := s.files.Open(name)
	if err == nil {
		s.cleanup = append(s.cleanup, f.Close)
		var mark [4]byte
		if n, _ := f.Read(mark[:]); !slices.Contains([]string{"PK\x03\x04", "PK\x05\x06"}, string(mark[:n])) {
			return s, name, nil
		}
		err = s.enterZip(f, name)
	}
	if err != nil {
		s.close()
		return nil, "", err
	}
	return s, ".", nil
}

const unpackHint = "Unpack the zip yourself, and import the folder."

var errEntries = chat.Errorf(chat.CodeInvalid, "The zip has too many files; the limit is %d.", maxEntries).WithHint(unpackHint)

func tooMuchUnpacked(limit int64) error {
	return chat.Errorf(chat.CodeInvalid, "The zip unpacks to more than %d GB.", limit>>30).WithHint(unpackHint)
}

// enterZip roots s at a zip file. It can trust the sizes in the central directory, because archive/zip
// rejects an entry that exceeds its declared size.
func (s *source) enterZip(f fs.File, name string) error {
	info, err := f.Stat()
	at, ok := f.(io.ReaderAt)
	if err != nil || !ok {
		return unreadable(name, err)
	}
	index := &limitedReaderAt{at, maxIndexBytes}
	z, err := zip.NewReader(index, info.Size())
	if index.left < 0 || err == nil && len(z.File) > maxEntries {
		return errEntries
	}
	if err != nil && !errors.Is(err, zip.ErrInsecurePath) { // the zip's fs.FS sanitizes insecure paths
		return unreadable(name, err)
	}
	index.left = math.MaxInt64
	limit := min(max(freeBytes, maxRatio*info.Size()), maxUnpackedBytes)
	left := uint64(limit)
	for _, entry := range z.File {
		const encrypted = 1
		switch {
		case entry.UncompressedSize64 > left:
			return tooMuchUnpacked(limit)
		case entry.Flags&encrypted != 0 || entry.Method != zip.Store && entry.Method != zip.Deflate:
			return chat.Errorf(chat.CodeInvalid, "The zip has a password, or is packed in a way that cannot be read.").WithHint(unpackHint)
		case !utf8.ValidString(entry.Name):
			entry.Name, _ = charmap.CodePage437.NewDecoder().String(entry.Name) // cannot fail: CP437 maps every byte
		}
		left -= entry.UncompressedSize64
		entry.Name = norm.NFC.String(entry.Name)
	}
	s.files, s.name, s.dir, s.maxAttachedBytes = z, stem(name), "", limit
	return nil
}

// limitedReaderAt fails once it has read more than left.
type limitedReaderAt struct {
	from io.ReaderAt
	left int64
}

func (l *limitedReaderAt) ReadAt(b []byte, offset int64) (int, error) {
	l.left -= int64(len(b))
	if l.left < 0 {
		return 0, errEntries
	}
	return l.from.ReadAt(b, offset)
}

// unreadable returns the error for a file that cannot be read. It wraps only permission errors, because
// callers could mistake other causes for a normal io.EOF.
func unreadable(name string, cause error) error {
	if errors.Is(cause, fs.ErrPermission) {
		return chat.Errorf(chat.CodeInvalid, "%s cannot be read.", name).WithCause(cause)
	}
	return chat.Errorf(chat.CodeInvalid, "%s is damaged or not complete.", name).WithHint("It was not copied whole. Copy or export it again.")
}

// size returns the size of the named file. found is false unless it is a regular file.
func (s *source) size(name string) (size int64, found bool) {
	info, err := s.Stat(name)
	if err != nil || !info.Mode().IsRegular() {
		return 0, false
	}
	return info.Size(), true
}

func (s *source) has(name string) bool {
	_, found := s.size(name)
	return found
}

// Stat implements [fs.StatFS].
func (s *source) Stat(name string) (fs.FileInfo, error) {
	info, err := fs.Stat(s.files, name)
	if err != nil { // includes symlinks that point outside the source
		return nil, fs.ErrNotExist
	}
	return info, nil
}

// Open implements [fs.FS]. Errors from opening and reading are user-facing.
func (s *source) Open(name string) (fs.File, error) {
	f, err := s.files.Open(name)
	if err != nil {
		return nil, unreadable(name, err)
	}
	return &sourceFile{f, s, name}, nil
}

type sourceFile struct {
	fs.File
	source *source
	name   string
}

func (f *sourceFile) Read(b []byte) (int, error) {
	if err := f.source.ctx.Err(); err != nil {
		return 0, err
	}
	n, err := f.File.Read(b)
	if err != nil && !errors.Is(err, io.EOF) {
		err = unreadable(f.name, err)
	}
	return n, err
}

// attach returns an attachment that reads from the first path in places that exists. It counts the file in
// the report as found, too large or missing.
func (s *source) attach(name string, places ...string) *importstream.File {
	file := &importstream.File{Name: name}
	for _, place := range places {
		size, found := s.size(place)
		if !found {
			place = norm.NFC.String(place)
			size, found = s.size(place)
		}
		switch {
		case !found:
			continue
		case size > maxFileBytes:
			s.report.TooLarge++
			return file
		}
		s.report.Files++
		file.Open = func() (io.ReadCloser, error) {
			s.attachedBytes += size
			if s.attachedBytes > s.maxAttachedBytes {
				return nil, tooMuchUnpacked(s.maxAttachedBytes)
			}
			return s.Open(place)
		}
		return file
	}
	s.report.Missing++
	return file
}

// below joins dir and name, or returns "" if name is absolute or escapes dir.
func below(dir, name string) string {
	name = path.Clean(strings.ReplaceAll(name, `\`, "/"))
	if !fs.ValidPath(name) {
		return ""
	}
	return path.Join(dir, name)
}

// within is like below, but returns "" if name contains a path separator.
func within(dir, name string) string {
	if strings.ContainsAny(name, `/\`) {
		return ""
	}
	return below(dir, name)
}

// folderName returns the base name of a folder in the source.
func (s *source) folderName(dir string) string {
	if dir == "." {
		return s.name
	}
	return path.Base(dir)
}

// stem returns the base name of a file without its extension.
func stem(name string) string {
	name = path.Base(name)
	return cmp.Or(strings.TrimSuffix(name, path.Ext(name)), name)
}

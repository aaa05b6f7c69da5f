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

// Limits that protect against zip bombs. A zip may unpack to baseUnpackedBytes or maxRatio times its size,
// whichever is larger, but never to more than maxUnpackedBytes. A pipe may bring baseUnpackedBytes.
const (
	maxUnpackedBytes  = 8 << 30
	baseUnpackedBytes = 1 << 30
	maxRatio          = 100
	maxEntries        = 250_000
	maxIndexBytes     = 32 << 20 // size of the central directory
)

// maxFileBytes is the size of the largest attachment that a node accepts.
const maxFileBytes = 1 << 30

// streamName is the file name of the temporary copy of a stream.
const streamName = "chat"

// source is the folder or zip file that contains an export. Paths cannot escape from it.
type source struct {
	ctx     context.Context // cancels reads
	files   fs.FS           // the root of the source; enter and enterZip replace it
	name    string          // folder name, or zip name without its extension
	dir     string          // path of the folder on disk; "" for a zip or a stream
	cleanup []func() error  // called by close, in reverse order

	// The total size of attachments has its own limit, because many messages can refer to the same file.
	attachedBytes, maxAttachedBytes int64

	report Report // of the current import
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
	if !info.IsDir() && !info.Mode().IsRegular() { // a pipe or a device
		return copySource(ctx, f)
	}
	s := &source{ctx: ctx}
	file, err := s.enterFolderOf(name, info.IsDir())
	switch {
	case err == nil:
		return s.unzipped(file)
	case info.IsDir():
		return nil, "", err
	}
	return copySource(ctx, f) // the file is readable, but its folder is not
}

// enterFolderOf roots s at the local path name if that is a folder, and otherwise at its parent. It returns the path
// of name within s.
func (s *source) enterFolderOf(name string, isDir bool) (string, error) {
	resolved, err := filepath.EvalSymlinks(name)
	if err != nil {
		return "", err
	}
	resolved, err = filepath.Abs(resolved)
	if err != nil {
		return "", err
	}
	if isDir {
		return ".", s.enter(resolved)
	}
	return filepath.Base(resolved), s.enter(filepath.Dir(resolved))
}

// copySource copies r to a temporary folder and returns that as a source.
func copySource(ctx context.Context, r io.Reader) (*source, string, error) {
	dir, err := os.MkdirTemp("", "tertulia-import-")
	if err != nil {
		return nil, "", cannotCopy(err)
	}
	s := &source{ctx: ctx}
	s.cleanup = append(s.cleanup, func() error { return os.RemoveAll(dir) })

	// The copy runs in a goroutine, because ctx cannot interrupt a read.
	copied := make(chan error, 1)
	go func() { copied <- copyTo(filepath.Join(dir, streamName), r) }()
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
	s.name = streamName
	s.dir = ""
	return s.unzipped(streamName)
}

// copyTo writes the data of r to a new file. It fails if there are more than baseUnpackedBytes.
func copyTo(name string, r io.Reader) error {
	f, err := os.Create(name)
	if err != nil {
		return cannotCopy(err)
	}
	n, err := io.Copy(f, io.LimitReader(r, baseUnpackedBytes+1))
	err = errors.Join(err, f.Close())
	if err != nil {
		return cannotCopy(err)
	}
	if n > baseUnpackedBytes {
		return chat.Errorf(chat.CodeInvalid,
			"An export that is read from a pipe can be at most %d GB.", baseUnpackedBytes>>30).
			WithHint("Save the export as a file, and import that file.")
	}
	return nil
}

func cannotCopy(err error) error {
	return chat.Errorf(chat.CodeDisk, "The export cannot be copied to %s.", os.TempDir()).
		WithHint("Save the export as a file, and import that file.").
		WithCause(err)
}

// enter roots s at the local folder dir.
func (s *source) enter(dir string) error {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return err
	}
	s.files = root.FS()
	s.name = filepath.Base(dir)
	s.dir = dir
	s.maxAttachedBytes = math.MaxInt64
	s.cleanup = append(s.cleanup, root.Close)
	return nil
}

func (s *source) close() {
	for _, release := range slices.Backward(s.cleanup) {
		release() //nolint:errcheck // the files were only read
	}
}

// unzipped roots s at the file name if that is a zip. It returns s and the path to read within s. On error, it
// closes s.
func (s *source) unzipped(name string) (*source, string, error) {
	if name == "." {
		return s, name, nil
	}
	f, err := s.files.Open(name)
	if err != nil {
		s.close()
		return nil, "", err
	}
	s.cleanup = append(s.cleanup, f.Close)
	if !beginsLikeZip(f) {
		return s, name, nil
	}
	if err := s.enterZip(f, name); err != nil {
		s.close()
		return nil, "", err
	}
	return s, ".", nil
}

// beginsLikeZip reads the first bytes of r, and reports whether they are the signature of a zip file.
func beginsLikeZip(r io.Reader) bool {
	const (
		firstEntry = "PK\x03\x04"
		emptyZip   = "PK\x05\x06"
	)
	var head [4]byte
	n, _ := r.Read(head[:])
	signature := string(head[:n])
	return signature == firstEntry || signature == emptyZip
}

const unpackHint = "Unpack the zip yourself, and import the folder."

var errTooManyEntries = chat.Errorf(chat.CodeInvalid, "The zip has too many files; the limit is %d.", maxEntries).
	WithHint(unpackHint)

func tooMuchUnpacked(limit int64) error {
	return chat.Errorf(chat.CodeInvalid, "The zip unpacks to more than %d GB.", limit>>30).WithHint(unpackHint)
}

// enterZip roots s at a zip file. It can trust the sizes in the central directory, because archive/zip
// rejects an entry that exceeds its declared size.
func (s *source) enterZip(f fs.File, name string) error {
	info, err := f.Stat()
	readerAt, ok := f.(io.ReaderAt)
	if err != nil || !ok {
		return unreadable(name, err)
	}
	limited := &limitedReaderAt{from: readerAt, left: maxIndexBytes}
	z, err := zip.NewReader(limited, info.Size()) // reads the central directory
	indexTooLarge := limited.left < 0
	tooManyEntries := err == nil && len(z.File) > maxEntries
	if indexTooLarge || tooManyEntries {
		return errTooManyEntries
	}
	if err != nil && !errors.Is(err, zip.ErrInsecurePath) { // the zip's fs.FS sanitizes insecure paths
		return unreadable(name, err)
	}
	limited.left = math.MaxInt64 // the limit was only for the central directory

	limit := min(max(baseUnpackedBytes, maxRatio*info.Size()), maxUnpackedBytes)
	if err := prepareEntries(z.File, limit); err != nil {
		return err
	}
	s.files = z
	s.name = stem(name)
	s.dir = ""
	s.maxAttachedBytes = limit
	return nil
}

// prepareEntries checks that the entries of a zip can be read and unpack to at most limit bytes. It converts their
// names to UTF-8 in normalization form NFC.
func prepareEntries(entries []*zip.File, limit int64) error {
	const encryptedFlag = 1
	left := uint64(limit)
	for _, entry := range entries {
		if entry.UncompressedSize64 > left {
			return tooMuchUnpacked(limit)
		}
		left -= entry.UncompressedSize64

		encrypted := entry.Flags&encryptedFlag != 0
		knownMethod := entry.Method == zip.Store || entry.Method == zip.Deflate
		if encrypted || !knownMethod {
			return chat.Errorf(chat.CodeInvalid,
				"The zip is password-protected, or uses an unsupported compression method.").
				WithHint(unpackHint)
		}
		if !utf8.ValidString(entry.Name) {
			entry.Name, _ = charmap.CodePage437.NewDecoder().String(entry.Name) // cannot fail: CP437 maps every byte
		}
		entry.Name = norm.NFC.String(entry.Name)
	}
	return nil
}

// limitedReaderAt limits the total number of bytes that are read from a zip.
type limitedReaderAt struct {
	from io.ReaderAt
	left int64 // bytes that may still be read; negative once the limit was exceeded
}

func (l *limitedReaderAt) ReadAt(b []byte, offset int64) (int, error) {
	l.left -= int64(len(b))
	if l.left < 0 {
		return 0, errTooManyEntries
	}
	return l.from.ReadAt(b, offset)
}

// unreadable returns the error for a file that cannot be read. It wraps only permission errors, because
// callers could mistake other causes for a normal io.EOF.
func unreadable(name string, cause error) error {
	if errors.Is(cause, fs.ErrPermission) {
		return chat.Errorf(chat.CodeInvalid, "%s cannot be read.", name).WithCause(cause)
	}
	return chat.Errorf(chat.CodeInvalid, "%s is damaged or incomplete.", name).
		WithHint("The file may have been only partly copied. Copy or export it again.")
}

// size returns the size of the named file. found is false unless it is a regular file.
func (s *source) size(name string) (size int64, found bool) {
	info, err := s.Stat(name)
	if err != nil || !info.Mode().IsRegular() {
		return 0, false
	}
	return info.Size(), true
}

// has reports whether name is a regular file in s.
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
	return &sourceFile{File: f, source: s, name: name}, nil
}

// sourceFile is an open file whose reads stop when the source's context is done, and fail with user-facing errors.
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

// attach returns an attachment that reads from the first of the paths that exists. It counts the file in
// the report as found, too large or missing.
func (s *source) attach(name string, paths ...string) *importstream.File {
	file := &importstream.File{Name: name}
	for _, candidate := range paths {
		size, found := s.size(candidate)
		if !found {
			candidate = norm.NFC.String(candidate)
			size, found = s.size(candidate)
		}
		if !found {
			continue
		}
		if size > maxFileBytes {
			s.report.TooLarge++
			return file
		}
		s.report.Files++
		file.Open = func() (io.ReadCloser, error) {
			s.attachedBytes += size
			if s.attachedBytes > s.maxAttachedBytes {
				return nil, tooMuchUnpacked(s.maxAttachedBytes)
			}
			return s.Open(candidate)
		}
		return file
	}
	s.report.Missing++
	return file
}

// descendantPath joins dir and name, or returns "" if name is absolute or escapes dir.
func descendantPath(dir, name string) string {
	name = path.Clean(strings.ReplaceAll(name, `\`, "/"))
	if !fs.ValidPath(name) {
		return ""
	}
	return path.Join(dir, name)
}

// childPath is like descendantPath, but returns "" if name contains a path separator.
func childPath(dir, name string) string {
	if strings.ContainsAny(name, `/\`) {
		return ""
	}
	return descendantPath(dir, name)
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

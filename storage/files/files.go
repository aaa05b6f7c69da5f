// Package files stores message attachments as encrypted pieces. A file's ID is enough to verify each piece,
// but the decryption key is only in the message.
//
// On disk and in transit, a file consists of its encrypted pieces and the list of their hashes. The ID is the
// hash of that list.
package files

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/crypto/chacha20poly1305"

	"tertulia/internal/file/writeback"
)

// Dir is the subdirectory of a data directory that holds the Store.
const Dir = "files"

// Limits of a file.
const (
	MaxSize   = 1 << 30 // bytes
	MaxPieces = MaxSize / pieceSize

	// SealedPiece is the maximum size of an encrypted piece, in bytes.
	SealedPiece = pieceSize + chacha20poly1305.Overhead

	pieceSize = 256 << 10
)

// Errors of this package.
var (
	ErrTooLarge = errors.New("files: the file is too large")
	ErrWrong    = errors.New("files: not what the id stands for")
	ErrNotHere  = errors.New("files: the file is not here")
	ErrSize     = errors.New("files: the file has another size")
)

// ID identifies a file by its encrypted content.
type ID [sha256.Size]byte

// String returns 64 hex digits.
func (id ID) String() string { return hex.EncodeToString(id[:]) }

// Key encrypts and decrypts one file.
type Key [chacha20poly1305.KeySize]byte

// Store keeps files in a directory.
type Store struct {
	Found []ID // files that were complete, partial, declined or carried at Open

	dir string
}

const (
	newSuffix      = ".new"     // suffix of a local file that is being added
	partialSuffix  = ".part"    // suffix of an incomplete download
	declinedSuffix = ".no"      // suffix of the empty marker left by Decline
	carriedSuffix  = ".carried" // suffix of the empty marker left by Carry
)

// Open returns the store in dir, which need not exist. It deletes the temporary files of interrupted calls to
// Add.
func Open(dir string) (*Store, error) {
	left, err := filepath.Glob(filepath.Join(dir, "*"+newSuffix))
	for _, path := range left {
		err = errors.Join(err, os.Remove(path))
	}
	s := &Store{dir: dir}
	all, unread := os.ReadDir(dir)
	if errors.Is(unread, os.ErrNotExist) {
		unread = nil
	}
	for _, f := range all {
		id, err := hex.DecodeString(strings.TrimSuffix(f.Name(), filepath.Ext(f.Name())))
		if err == nil && len(id) == len(ID{}) {
			s.Found = append(s.Found, ID(id))
		}
	}
	return s, errors.Join(err, unread)
}

func (s *Store) path(id ID) string { return filepath.Join(s.dir, id.String()) }

// open opens a file in a way that lets it be renamed or removed while open. On Windows, os.Root allows that
// and os.OpenFile does not.
func (s *Store) open(id ID, ending string, flag int) (*os.File, error) {
	root, err := os.OpenRoot(s.dir)
	if err != nil {
		return nil, err
	}
	defer root.Close()
	return root.OpenFile(id.String()+ending, flag, 0o600)
}

// Has reports whether the complete file is stored.
func (s *Store) Has(id ID) bool {
	_, err := os.Stat(s.path(id))
	return err == nil
}

// Used returns the size on disk of a complete file and when it was stored or last read by WriteTo. here is
// false if the file is missing or incomplete.
func (s *Store) Used(id ID) (size int64, last time.Time, here bool) {
	info, err := os.Stat(s.path(id))
	if err != nil {
		return 0, last, false
	}
	return info.Size(), info.ModTime(), true
}

// Lasting reports whether name, an entry of a store's directory, is a complete file or a Decline marker, as
// opposed to a temporary or partial file.
func Lasting(name string) bool {
	id, err := hex.DecodeString(strings.TrimSuffix(name, declinedSuffix))
	return err == nil && len(id) == len(ID{})
}

// IsCarried reports whether name, an entry of the store's directory dir, is a complete file that Carry has marked.
func IsCarried(dir, name string) bool {
	_, err := os.Stat(filepath.Join(dir, name+carriedSuffix))
	return err == nil
}

// Begun reports whether a partial download of the file exists.
func (s *Store) Begun(id ID) bool {
	_, err := os.Stat(s.path(id) + partialSuffix)
	return err == nil
}

// Begin creates an empty partial file unless one exists, so that Begun reports the download before it has started.
func (s *Store) Begin(id ID) error { return s.touch(id, partialSuffix) }

// Carry marks a file as stored only for other members, until Keep or Remove.
func (s *Store) Carry(id ID) error { return s.touch(id, carriedSuffix) }

// Carried reports whether Carry has marked the file.
func (s *Store) Carried(id ID) bool {
	_, err := os.Stat(s.path(id) + carriedSuffix)
	return err == nil
}

// Keep removes the mark of Carry, if the file has one.
func (s *Store) Keep(id ID) error { return s.remove(id, carriedSuffix) }

// touch creates an empty file unless it exists.
func (s *Store) touch(id ID, suffix string) error {
	if err := os.MkdirAll(s.dir, 0o700); err != nil {
		return err
	}
	f, err := s.open(id, suffix, os.O_WRONLY|os.O_CREATE)
	if err != nil {
		return err
	}
	return f.Close()
}

// Remove deletes a file, whether complete or partial, and its marks.
func (s *Store) Remove(id ID) error {
	return s.remove(id, "", partialSuffix, declinedSuffix, carriedSuffix)
}

func (s *Store) remove(id ID, suffixes ...string) error {
	var failed error
	for _, suffix := range suffixes {
		if err := os.Remove(s.path(id) + suffix); err != nil && !errors.Is(err, os.ErrNotExist) {
			failed = err
		}
	}
	return failed
}

// Decline deletes a file and marks it as unwanted until the next Fill.
func (s *Store) Decline(id ID) error {
	return errors.Join(s.Remove(id), os.MkdirAll(s.dir, 0o700), os.WriteFile(s.path(id)+declinedSuffix, nil, 0o600))
}

// Declined reports whether Decline has marked the file as unwanted.
func (s *Store) Declined(id ID) bool {
	_, err := os.Stat(s.path(id) + declinedSuffix)
	return err == nil
}

// pieces returns the number of pieces for size bytes of plaintext.
func pieces(size int64) int { return int((size + pieceSize - 1) / pieceSize) }

// encryptedSize returns the size on disk for size bytes of plaintext.
func encryptedSize(size int64) int64 {
	return size + int64(pieces(size))*(chacha20poly1305.Overhead+sha256.Size)
}

// IDOf returns the id of the file whose pieces have these hashes.
func IDOf(hashes []byte) ID {
	h := sha256.New()
	h.Write([]byte("tertulia file v1\x00"))
	h.Write(hashes)
	return ID(h.Sum(nil))
}

func nonceOf(piece int) []byte {
	nonce := make([]byte, chacha20poly1305.NonceSize)
	binary.BigEndian.PutUint64(nonce[4:], uint64(piece))
	return nonce
}

// File is an open stored file, either complete or partial.
type File struct {
	store  *Store
	id     ID
	f      *os.File
	size   int64 // plaintext size
	hashes []byte
	last   []byte            // reused buffer holding the last piece read
	syncer *writeback.Syncer // set only by Fill

	mu      sync.Mutex
	missing map[int]bool // pieces still to download; set only by Fill
}

// Read opens a complete or partial file for reading.
func (s *Store) Read(id ID) (*File, error) {
	f, err := s.open(id, "", os.O_RDONLY)
	if errors.Is(err, os.ErrNotExist) {
		f, err = s.open(id, partialSuffix, os.O_RDONLY)
	}
	if errors.Is(err, os.ErrNotExist) {
		return nil, ErrNotHere
	}
	if err != nil {
		return nil, err
	}
	info, err := f.Stat()
	if err != nil {
		f.Close()
		return nil, err
	}
	const each = pieceSize + chacha20poly1305.Overhead + sha256.Size
	n := (info.Size() + each - 1) / each
	file := &File{store: s, id: id, f: f, size: info.Size() - n*(chacha20poly1305.Overhead+sha256.Size)}
	if err := file.readHashes(); err != nil {
		f.Close()
		return nil, err
	}
	return file, nil
}

// Fill opens a file for starting or resuming a download. size is its plaintext size.
func (s *Store) Fill(id ID, size int64) (*File, error) {
	if size < 0 || size > MaxSize {
		return nil, ErrTooLarge
	}
	if err := os.MkdirAll(s.dir, 0o700); err != nil {
		return nil, err
	}
	if err := os.Remove(s.path(id) + declinedSuffix); err != nil && !errors.Is(err, os.ErrNotExist) {
		return nil, err
	}
	f, err := s.open(id, partialSuffix, os.O_RDWR|os.O_CREATE)
	if err != nil {
		return nil, err
	}
	file := &File{store: s, id: id, f: f, size: size, missing: make(map[int]bool)}
	// Both functions read file.f anew, because Reopen replaces it.
	file.syncer = writeback.New(func() error { return writeback.Flush(file.f) }, func() error { return file.f.Sync() })
	truncateErr := f.Truncate(encryptedSize(size))
	hashesErr := file.readHashes()
	if err := errors.Join(truncateErr, hashesErr); err != nil && !errors.Is(err, ErrNotHere) {
		f.Close()
		return nil, err
	}
	for i := range pieces(size) {
		if piece, err := file.Piece(i); err != nil || piece == nil {
			file.missing[i] = true
		}
	}
	return file, nil
}

// readHashes loads the piece hashes. It returns ErrNotHere if they have not been downloaded yet.
func (f *File) readHashes() error {
	hashes := make([]byte, pieces(f.size)*sha256.Size)
	if _, err := f.f.ReadAt(hashes, encryptedSize(f.size)-int64(len(hashes))); err != nil && !errors.Is(err, io.EOF) {
		return err
	}
	if IDOf(hashes) != f.id {
		return ErrNotHere
	}
	f.hashes = hashes
	return nil
}

// Hashes returns the concatenated piece hashes, or nil if they have not been downloaded yet.
func (f *File) Hashes() []byte { return f.hashes }

// SetHashes stores the piece hashes. It returns ErrWrong if they do not match the file's ID.
func (f *File) SetHashes(hashes []byte) error {
	if IDOf(hashes) != f.id {
		return ErrWrong
	}
	if len(hashes) != pieces(f.size)*sha256.Size {
		return ErrSize
	}
	if _, err := f.f.WriteAt(hashes, encryptedSize(f.size)-int64(len(hashes))); err != nil {
		return err
	}
	f.hashes = hashes
	return nil
}

// Piece returns encrypted piece i, or nil if it is missing. The result is valid until the next call.
func (f *File) Piece(i int) ([]byte, error) {
	if f.hashes == nil || i < 0 || i >= pieces(f.size) {
		return nil, nil
	}
	sealed, err := f.read(i)
	if err != nil || !f.isPiece(i, sealed) {
		return nil, err
	}
	return sealed, nil
}

func (f *File) read(i int) ([]byte, error) {
	f.last = slices.Grow(f.last[:0], f.lengthOf(i))[:f.lengthOf(i)]
	_, err := f.f.ReadAt(f.last, int64(i)*SealedPiece)
	return f.last, err
}

// lengthOf returns the size of encrypted piece i.
func (f *File) lengthOf(i int) int {
	return int(min(pieceSize, f.size-int64(i)*pieceSize)) + chacha20poly1305.Overhead
}

func (f *File) isPiece(i int, sealed []byte) bool {
	return sha256.Sum256(sealed) == [sha256.Size]byte(f.hashes[i*sha256.Size:])
}

// Put stores encrypted piece i. It returns ErrWrong if the piece does not match its hash.
func (f *File) Put(i int, sealed []byte) error {
	hasHash := f.hashes != nil && i >= 0 && i < pieces(f.size)
	if !hasHash || !f.isPiece(i, sealed) {
		return ErrWrong
	}
	if len(sealed) != f.lengthOf(i) {
		return ErrSize
	}
	if _, err := f.f.WriteAt(sealed, int64(i)*SealedPiece); err != nil {
		return err
	}
	if err := f.syncer.Wrote(len(sealed)); err != nil {
		return err
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	delete(f.missing, i)
	return nil
}

// Pieces returns how many pieces the file has.
func (f *File) Pieces() int { return pieces(f.size) }

// Lacks reports whether a piece is missing.
func (f *File) Lacks(i int) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.missing[i]
}

// Missing returns how many pieces are missing.
func (f *File) Missing() int {
	f.mu.Lock()
	defer f.mu.Unlock()
	return len(f.missing)
}

// Finish syncs and closes a download and marks it complete. It returns ErrNotHere if pieces are missing.
func (f *File) Finish() error {
	if f.hashes == nil || len(f.missing) > 0 {
		return ErrNotHere
	}
	if err := errors.Join(f.syncer.Sync(), f.f.Close()); err != nil {
		return err
	}
	return os.Rename(f.store.path(f.id)+partialSuffix, f.store.path(f.id))
}

// Reopen reopens a file from Fill after Close, without verifying its pieces again.
func (f *File) Reopen() (err error) {
	f.f, err = f.store.open(f.id, partialSuffix, os.O_RDWR)
	return err
}

// Resize corrects the size of a partial file, keeping its pieces. The hashes must already be set. It returns
// ErrSize if size contradicts the stored hashes or pieces.
func (f *File) Resize(size int64) error {
	if size == f.size {
		return nil
	}
	if pieces(size) != f.Pieces() || !f.Lacks(f.Pieces()-1) {
		return ErrSize
	}
	if err := f.f.Truncate(encryptedSize(size)); err != nil {
		return err
	}
	f.size = size
	return f.SetHashes(f.hashes)
}

// Size returns the plaintext size in bytes.
func (f *File) Size() int64 { return f.size }

// Close closes the file.
func (f *File) Close() error {
	if f.syncer != nil {
		f.syncer.Wait()
	}
	return f.f.Close()
}

// WriteTo decrypts a complete file with key and writes the plaintext to w.
func (f *File) WriteTo(w io.Writer, key Key) error { return f.WriteRest(w, key, 0) }

// WriteRest is like WriteTo, but starts with piece first.
func (f *File) WriteRest(w io.Writer, key Key, first int) error {
	_ = os.Chtimes(f.store.path(f.id), time.Time{}, time.Now()) // on failure, the file is just evicted sooner
	if !f.store.Has(f.id) {
		return ErrNotHere
	}
	return f.WritePieces(w, key, first, f.Pieces())
}

// WritePieces decrypts the pieces from first up to, but not including, end, and writes the plaintext to w. The
// file may be partial. A piece that is missing or damaged is an error, and none of it is written.
func (f *File) WritePieces(w io.Writer, key Key, first, end int) error {
	aead, err := chacha20poly1305.New(key[:])
	if err != nil {
		return err
	}
	if first < 0 || end > f.Pieces() {
		return ErrNotHere
	}
	for i := first; i < end; i++ {
		sealed, err := f.read(i) // no hash check: decryption authenticates the piece
		if err != nil {
			return err
		}
		plain, err := aead.Open(sealed[:0], nonceOf(i), sealed, nil)
		if err != nil {
			return fmt.Errorf("files: open piece %d of %s: %w", i, f.id, err)
		}
		if _, err := w.Write(plain); err != nil {
			return err
		}
	}
	return nil
}

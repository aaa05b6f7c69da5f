package files

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"io"
	"os"
	"slices"
	"sync"

	"golang.org/x/crypto/chacha20poly1305"
	"golang.org/x/sync/errgroup"

	"tertulia/internal/file/writeback"
)

// sealWorkers is the number of pieces of one file that are encrypted, hashed and written at once.
const sealWorkers = 4

var pieceBuffers = sync.Pool{New: func() any { return new([SealedPiece]byte) }}

// Add encrypts the contents of r with a new key and stores them.
func (s *Store) Add(r io.Reader) (id ID, key Key, size int64, err error) {
	rand.Read(key[:])
	id, size, err = s.encrypt(r, key, nil)
	return id, key, size, err
}

// Restore stores the contents of r under a known ID and key. It returns ErrWrong if they do not match the ID.
func (s *Store) Restore(r io.Reader, id ID, key Key) error {
	_, _, err := s.encrypt(r, key, &id)
	return err
}

// encrypt encrypts and stores the contents of r. It returns ErrWrong if wanted is set and the resulting ID
// differs.
func (s *Store) encrypt(r io.Reader, key Key, wanted *ID) (id ID, size int64, err error) {
	if err := os.MkdirAll(s.dir, 0o700); err != nil {
		return id, 0, err
	}
	f, err := os.CreateTemp(s.dir, "*"+newSuffix)
	if err != nil {
		return id, 0, err
	}
	syncer := writeback.New(func() error { return writeback.Flush(f) }, f.Sync)
	defer func() {
		syncer.Wait()
		f.Close()
		if err != nil {
			os.Remove(f.Name())
		}
	}()
	hashes, size, err := sealPieces(r, key, func(piece int, sealed []byte) error {
		if _, err := f.WriteAt(sealed, int64(piece)*SealedPiece); err != nil {
			return err
		}
		return syncer.Wrote(len(sealed))
	})
	if err != nil {
		return id, 0, err
	}
	if _, err = f.WriteAt(hashes, encryptedSize(size)-int64(len(hashes))); err != nil {
		return id, 0, err
	}
	id = IDOf(hashes)
	if wanted != nil && id != *wanted {
		return id, 0, ErrWrong
	}
	if err = errors.Join(syncer.Sync(), f.Close()); err == nil {
		err = os.Rename(f.Name(), s.path(id))
	}
	return id, size, err
}

// sealPieces encrypts the contents of r, and returns the hashes of the pieces and the plaintext size. It calls put
// for each encrypted piece, concurrently and in any order. All calls have ended when it returns.
func sealPieces(r io.Reader, key Key, put func(piece int, sealed []byte) error) (hashes []byte, size int64, err error) {
	aead, err := chacha20poly1305.New(key[:])
	if err != nil {
		return nil, 0, err
	}
	workers, failed := errgroup.WithContext(context.Background())
	workers.SetLimit(sealWorkers)
	var sums [][]byte // each worker fills in one
	for end := false; !end && failed.Err() == nil; {
		buffer := pieceBuffers.Get().(*[SealedPiece]byte)
		n, unread := io.ReadFull(r, buffer[:pieceSize])
		end = errors.Is(unread, io.EOF) || errors.Is(unread, io.ErrUnexpectedEOF)
		if !end {
			err = unread
		}
		size += int64(n)
		if size > MaxSize {
			err = cmp.Or(err, ErrTooLarge)
		}
		if n == 0 || err != nil {
			break
		}
		piece, sum := len(sums), new([sha256.Size]byte)
		sums = append(sums, sum[:])
		workers.Go(func() error {
			defer pieceBuffers.Put(buffer)
			sealed := aead.Seal(buffer[:0], nonceOf(piece), buffer[:n], nil)
			*sum = sha256.Sum256(sealed)
			return put(piece, sealed)
		})
	}
	err = cmp.Or(err, workers.Wait())
	return slices.Concat(sums...), size, err
}

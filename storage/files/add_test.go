package files

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"io"
	"os"
	"slices"
	"testing"
	"testing/iotest"

	"golang.org/x/crypto/chacha20poly1305"
)

func TestPiecesEncryptedConcurrentlyAreStoredInOrder(t *testing.T) {
	s, text := open(t), random(40*pieceSize+77)
	id, key, _, err := s.Add(iotest.HalfReader(bytes.NewReader(text)))
	if err != nil {
		t.Fatal(err)
	}
	aead, _ := chacha20poly1305.New(key[:])
	var sealed, hashes []byte
	for i, plain := range slices.Collect(slices.Chunk(text, pieceSize)) {
		piece := aead.Seal(nil, nonceOf(i), plain, nil)
		hash := sha256.Sum256(piece)
		sealed, hashes = append(sealed, piece...), append(hashes, hash[:]...)
	}
	if stored, err := os.ReadFile(s.path(id)); err != nil || id != IDOf(hashes) || !bytes.Equal(stored, append(sealed, hashes...)) {
		t.Errorf("the stored file or its id differs (%v)", err)
	}
}

func TestAFailedWriteEndsTheEncryption(t *testing.T) {
	full := errors.New("full")
	_, size, err := sealPieces(endless{}, Key{}, func(int, []byte) error { return full })
	if !errors.Is(err, full) || size > (sealWorkers+1)*pieceSize {
		t.Errorf("after %d bytes: %v", size, err)
	}
}

func TestAddLeavesNoFileAfterReadError(t *testing.T) {
	s, gone := open(t), errors.New("gone")
	if _, _, _, err := s.Add(io.MultiReader(io.LimitReader(endless{}, 40*pieceSize+1), iotest.ErrReader(gone))); !errors.Is(err, gone) {
		t.Errorf("error %v", err)
	}
	if left, err := os.ReadDir(s.dir); err != nil || len(left) > 0 {
		t.Errorf("left %v, %v", left, err)
	}
}

func TestOnlyTheStoredPiecesOfAPartialFileAreDecrypted(t *testing.T) {
	from, to, text := open(t), open(t), random(3*pieceSize)
	id, key, size, err := from.Add(bytes.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	part, err := to.Fill(id, size)
	if err != nil {
		t.Fatal(err)
	}
	source := read(t, from, id)
	first, err := source.Piece(0)
	if err := errors.Join(err, part.SetHashes(source.Hashes()), part.Put(0, first), part.Close()); err != nil {
		t.Fatal(err)
	}
	var got bytes.Buffer
	if err := read(t, to, id).WritePieces(&got, key, 0, 2); err == nil || !bytes.Equal(got.Bytes(), text[:pieceSize]) {
		t.Errorf("%d bytes were written, %v", got.Len(), err)
	}
}

package files

import (
	"bytes"
	"errors"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"

	"tertulia/internal/testing/testenv"
)

func random(size int) []byte {
	b := make([]byte, size)
	r := rand.NewChaCha8([32]byte{byte(size)})
	r.Read(b)
	return b
}

func open(t *testing.T) *Store {
	t.Helper()
	s, err := Open(filepath.Join(t.TempDir(), "files"))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func read(t *testing.T, s *Store, id ID) *File {
	t.Helper()
	f, err := s.Read(id)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { f.Close() })
	return f
}

func TestFileRoundTripsThroughResumablePieceTransfer(t *testing.T) {
	for _, size := range []int{0, 1, pieceSize - 1, pieceSize, pieceSize + 1, 5*pieceSize + 77} {
		from, to := open(t), open(t)
		text := random(size)
		id, key, n, err := from.Add(bytes.NewReader(text))
		if err != nil || n != int64(size) || !from.Has(id) {
			t.Fatalf("%d bytes: %d, %v", size, n, err)
		}
		sealed, err := os.ReadFile(from.path(id))
		if err != nil || size > 16 && bytes.Contains(sealed, text[:16]) {
			t.Errorf("%d bytes can be read on the disk (%v)", size, err)
		}
		source := read(t, from, id)
		if source.Size() != int64(size) {
			t.Errorf("size %d, want %d", source.Size(), size)
		}
		for rest := true; rest; { // it is opened anew after each piece, as after a restart
			f, err := to.Fill(id, int64(size))
			if err != nil {
				t.Fatal(err)
			}
			if f.Hashes() == nil {
				if err := f.SetHashes(source.Hashes()); err != nil {
					t.Fatal(err)
				}
			}
			if rest = f.Missing() > 0; !rest {
				if err := f.Finish(); err != nil {
					t.Fatal(err)
				}
				break
			}
			for i := range f.Pieces() {
				if !f.Lacks(i) {
					continue
				}
				piece, err := source.Piece(i)
				if err != nil {
					t.Fatal(err)
				}
				wrong := bytes.Clone(piece)
				wrong[len(wrong)/2]++
				if err := f.Put(i, wrong); !errors.Is(err, ErrWrong) {
					t.Errorf("a wrong piece: %v", err)
				}
				if err := f.Put(i, piece); err != nil {
					t.Fatal(err)
				}
				break
			}
			f.Close()
		}
		var got bytes.Buffer
		if err := read(t, to, id).WriteTo(&got, key); err != nil || !bytes.Equal(got.Bytes(), text) {
			t.Errorf("%d bytes came as %d, %v", size, got.Len(), err)
		}
		if err := read(t, to, id).WriteTo(&got, Key{}); size > 0 && err == nil {
			t.Error("a wrong key opens it")
		}
		if again, err := Open(to.dir); err != nil || len(again.Found) != 1 || again.Found[0] != id {
			t.Errorf("found %v, %v", again.Found, err)
		}
		if err := to.Remove(id); err != nil || to.Has(id) {
			t.Errorf("removed: %v", err)
		}
		if _, err := to.Read(id); !errors.Is(err, ErrNotHere) {
			t.Errorf("after it was removed: %v", err)
		}
	}
}

type endless struct{}

func (endless) Read(b []byte) (int, error) { return len(b), nil }

func TestAddRejectsOversizedFileAndCleansUp(t *testing.T) {
	if !testenv.Long() {
		t.Skip("writes 1 GiB")
	}
	s := open(t)
	if _, _, _, err := s.Add(endless{}); !errors.Is(err, ErrTooLarge) {
		t.Errorf("error %v", err)
	}
	if left, err := os.ReadDir(s.dir); err != nil || len(left) > 0 {
		t.Errorf("left %v, %v", left, err)
	}
}

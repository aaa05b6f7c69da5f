package files

import (
	"bytes"
	"errors"
	"testing"
)

func TestResizeCorrectsWrongSizeAndKeepsStoredPieces(t *testing.T) {
	ok := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	from, to := &Store{dir: t.TempDir()}, &Store{dir: t.TempDir()}
	id, key, size, err := from.Add(bytes.NewReader(make([]byte, pieceSize+9)))
	ok(err)
	whole, err := from.Read(id)
	ok(err)
	defer whole.Close()
	part, err := to.Fill(id, size-1)
	ok(err)
	ok(part.SetHashes(whole.Hashes()))
	for i, wrong := range []int64{1, size - 1} {
		piece, err := whole.Piece(i)
		ok(errors.Join(err, part.Put(i, piece), part.Resize(size)))
		if err := part.Resize(wrong); !errors.Is(err, ErrSize) {
			t.Errorf("size %d after piece %d: %v", wrong, i, err)
		}
	}
	ok(part.Finish())
	got, err := to.Read(id)
	ok(err)
	defer got.Close()
	ok(got.WriteTo(new(bytes.Buffer), key))
}

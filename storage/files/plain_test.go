package files

import (
	"bytes"
	"errors"
	"io"
	"math/rand/v2"
	"testing"
)

func TestPlainReadAtDecryptsAnyOffset(t *testing.T) {
	s, text := open(t), random((openPieces+2)*pieceSize+77)
	id, key, _, err := s.Add(bytes.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	plain, err := read(t, s, id).Plain(key)
	if err != nil {
		t.Fatal(err)
	}
	chance := rand.New(rand.NewPCG(1, 2))
	for range 100 {
		at, b := chance.IntN(len(text)), make([]byte, chance.IntN(2*pieceSize))
		want := text[at:min(at+len(b), len(text))]
		if n, err := plain.ReadAt(b, int64(at)); !bytes.Equal(b[:n], want) || errors.Is(err, io.EOF) != (n < len(b)) {
			t.Fatalf("%d bytes at %d: got %d, %v", len(b), at, n, err)
		}
	}
	wrong, _ := read(t, s, id).Plain(Key{})
	if _, err := wrong.ReadAt(make([]byte, 1), 0); err == nil {
		t.Error("another key opens it")
	}
}

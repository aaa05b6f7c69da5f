package files

import (
	"crypto/cipher"
	"fmt"
	"io"
	"slices"

	"golang.org/x/crypto/chacha20poly1305"
)

const openPieces = 4 // decrypted pieces cached, for reads that alternate between offsets

// plain provides random access to the plaintext of a complete file.
type plain struct {
	file *File
	aead cipher.AEAD
	open []openPiece // cache, most recently used first
}

type openPiece struct {
	number int
	text   []byte
}

// Plain returns a reader that decrypts a complete file with key. The reader is not safe for concurrent use.
func (f *File) Plain(key Key) (io.ReaderAt, error) {
	aead, err := chacha20poly1305.New(key[:])
	return &plain{file: f, aead: aead}, err
}

// ReadAt implements io.ReaderAt.
func (p *plain) ReadAt(b []byte, at int64) (n int, err error) {
	for n < len(b) {
		if at < 0 || at >= p.file.size {
			return n, io.EOF
		}
		text, err := p.piece(int(at / pieceSize))
		if err != nil {
			return n, err
		}
		more := copy(b[n:], text[at%pieceSize:])
		n, at = n+more, at+int64(more)
	}
	return n, nil
}

func (p *plain) piece(number int) ([]byte, error) {
	piece := openPiece{number: number}
	if i := slices.IndexFunc(p.open, func(o openPiece) bool { return o.number == number }); i >= 0 {
		piece = p.open[i]
		p.open = slices.Delete(p.open, i, i+1)
	} else {
		if len(p.open) == openPieces {
			piece.text, p.open = p.open[openPieces-1].text, p.open[:openPieces-1]
		}
		sealed, err := p.file.read(number)
		if err != nil {
			return nil, err
		}
		piece.text, err = p.aead.Open(piece.text[:0], nonceOf(number), sealed, nil)
		if err != nil {
			return nil, fmt.Errorf("files: open piece %d of %s: %w", number, p.file.id, err)
		}
	}
	p.open = slices.Insert(p.open, 0, piece)
	return piece.text, nil
}

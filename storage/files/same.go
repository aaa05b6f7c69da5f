package files

import (
	"crypto/sha256"
	"io"

	"golang.org/x/crypto/chacha20poly1305"
)

// Same reports whether the stored file id has the same plaintext as the file other, which need not be stored.
// It re-encrypts the plaintext with otherKey and compares the resulting ID.
func (s *Store) Same(id ID, key Key, other ID, otherKey Key) (bool, error) {
	f, err := s.Read(id)
	if err != nil {
		return false, err
	}
	defer f.Close()
	plain, err := f.Plain(key)
	if err != nil {
		return false, err
	}
	aead, err := chacha20poly1305.New(otherKey[:])
	if err != nil {
		return false, err
	}
	var hashes []byte
	text, piece := io.NewSectionReader(plain, 0, f.size), make([]byte, SealedPiece)
	for i := range pieces(f.size) {
		n, err := io.ReadFull(text, piece[:min(pieceSize, f.size-int64(i)*pieceSize)])
		if err != nil {
			return false, err
		}
		hash := sha256.Sum256(aead.Seal(piece[:0], nonceOf(i), piece[:n], nil)) // reuses a nonce: never store this ciphertext
		hashes = append(hashes, hash[:]...)
	}
	return IDOf(hashes) == other, nil
}

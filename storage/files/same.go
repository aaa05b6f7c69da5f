package files

import "io"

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
	// The ciphertext reuses the nonces of otherKey, so it must never be stored.
	hashes, _, err := sealPieces(io.NewSectionReader(plain, 0, f.size), otherKey, func(int, []byte) error {
		return nil
	})
	return err == nil && IDOf(hashes) == other, err
}

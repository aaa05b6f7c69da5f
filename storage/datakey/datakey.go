// Package datakey manages the key that encrypts a data directory.
//
// The key is stored in key.json, itself encrypted with a secret. The secret is kept in the system keyring or
// in key.json, or is derived from a passphrase. The secret can be changed; the data key never changes.
package datakey

import (
	"bytes"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"

	"github.com/natefinch/atomic"
	"golang.org/x/crypto/chacha20poly1305"

	"tertulia/chat"
	"tertulia/internal/file/bounded"
)

// Key encrypts the files of a data directory.
type Key [chacha20poly1305.KeySize]byte

// Overhead is the number of bytes that Seal adds to a plaintext.
const Overhead = chacha20poly1305.NonceSizeX + chacha20poly1305.Overhead

// Seal encrypts text.
func (k Key) Seal(text []byte) []byte { return k.AppendSealed(nil, text) }

// AppendSealed is like Seal but appends the ciphertext to to.
func (k Key) AppendSealed(to, text []byte) []byte {
	at := len(to)
	to = slices.Grow(to, len(text)+Overhead)[:at+chacha20poly1305.NonceSizeX]
	nonce := to[at:]
	rand.Read(nonce)
	aead, err := chacha20poly1305.NewX(k[:])
	if err != nil {
		panic(err) // only possible with a wrong key length
	}
	return aead.Seal(to, nonce, text, nil)
}

// Open decrypts the output of Seal. It fails if the key is wrong or the ciphertext was modified.
func (k Key) Open(sealed []byte) ([]byte, error) {
	if len(sealed) < Overhead {
		return nil, errors.New("datakey: sealed text is too short")
	}
	aead, err := chacha20poly1305.NewX(k[:])
	if err != nil {
		panic(err) // only possible with a wrong key length
	}
	nonce := sealed[:chacha20poly1305.NonceSizeX]
	return aead.Open(nil, nonce, sealed[len(nonce):], nil)
}

// Database returns the key of the database in hex.
func (k Key) Database() string {
	sub, err := hkdf.Key(sha256.New, k[:], nil, "tertulia database v1", len(k))
	if err != nil {
		panic(err) // only possible with an invalid length
	}
	return hex.EncodeToString(sub)
}

// Place identifies the source of the secret that decrypts the data key.
type Place string

// The possible sources of the secret.
const (
	InKeyring  Place = "keyring"
	InFile     Place = "file" // key.json itself
	Passphrase Place = "passphrase"
)

// FileName is the name of the key file in a data directory.
const FileName = "key.json"

const (
	version  = 1
	saltSize = 16
)

// keyFile is the content of key.json.
type keyFile struct {
	Version int    `json:"version"`
	Place   Place  `json:"secret_in"`
	Salt    []byte `json:"salt"`             // salts the passphrase, or names the keyring item
	Secret  []byte `json:"secret,omitempty"` // only for InFile
	Key     []byte `json:"sealed_key"`

	// Retyped is the data key encrypted under the normalized passphrase. It is set if Key was encrypted under
	// the raw bytes of a passphrase file, as in version 0.2.0.
	Retyped []byte `json:"sealed_key_retyped,omitempty"`
}

// Access holds the credentials and options for unlocking a data key.
type Access struct {
	Keyring    bool   // whether to try the system keyring
	Passphrase string // as typed, or the raw contents of a file; optional
	ReadOnly   bool   // Open never modifies an existing key file
}

// Where returns the source of the secret for dir, or "" if dir has no key yet.
func Where(dir string) (Place, error) {
	s, err := read(dir)
	return s.Place, err
}

// Open returns the data key of dir. If there is none and fresh is set, it generates one; set fresh only if
// dir has no encrypted data. If a.Passphrase is set, the key requires that passphrase from then on. Errors
// are user-facing chat.Errors.
func (a Access) Open(dir string, fresh bool) (Key, error) {
	s, err := read(dir)
	if err != nil {
		return Key{}, err
	}
	if s.Place == "" {
		if !fresh {
			return Key{}, chat.Errorf(chat.CodeDisk, "The encryption key for the data in %s is missing.", dir).
				WithHint(
					"Restore a backup into another directory, and copy %s from there. The data cannot be read without it. "+
						"To start over, use another directory.", FileName)
		}
		var k Key
		rand.Read(k[:])
		return k, a.save(dir, k)
	}
	if s.Place == Passphrase {
		return a.openByPassphrase(dir, s)
	}
	secret, err := a.secret(dir, s)
	if err != nil {
		return Key{}, err
	}
	k, ok := secret.openKey(s.Key)
	if !ok {
		return Key{}, wrongSecret(dir, s.Place)
	}
	if a.Passphrase != "" && !a.ReadOnly {
		return k, a.save(dir, k)
	}
	return k, nil
}

// openKey decrypts a key that was encrypted with k.
func (k Key) openKey(sealed []byte) (Key, bool) {
	b, err := k.Open(sealed)
	if err != nil || len(b) != len(Key{}) {
		return Key{}, false
	}
	return Key(b), true
}

// SetPassphrase changes the passphrase of dir to next, or removes it if next is empty.
func (a Access) SetPassphrase(dir, next string) error {
	k, err := a.Open(dir, false)
	if err != nil {
		return err
	}
	a.Passphrase = next
	if strings.TrimSpace(next) == "" {
		a.Passphrase = ""
	}
	return a.save(dir, k)
}

// save writes key.json with k encrypted under a new secret, whose source depends on a. An old keyring item is
// not deleted, because a backup may need it.
func (a Access) save(dir string, k Key) error {
	s := keyFile{Version: version, Salt: make([]byte, saltSize)}
	rand.Read(s.Salt)
	var secret Key
	rand.Read(secret[:])
	switch {
	case a.Passphrase != "":
		if err := CheckPassphrase(a.Passphrase); err != nil {
			return err
		}
		s.Place, secret = Passphrase, derive(Typed(a.Passphrase), s.Salt)
	case a.Keyring && putInKeyring(s.Salt, secret) == nil:
		s.Place = InKeyring
	default:
		s.Place, s.Secret = InFile, secret[:]
	}
	s.Key = secret.Seal(k[:])
	return s.write(dir)
}

func (s keyFile) write(dir string) error {
	name := filepath.Join(dir, FileName)
	if err := atomic.WriteFile(name, bytes.NewReader(s.text())); err != nil {
		return chat.Errorf(chat.CodeDisk, "%s cannot be written.", name).WithCause(err).
			WithHint("Check the free disk space and the directory's write permissions.")
	}
	return nil
}

// text returns the JSON encoding of s.
func (s keyFile) text() []byte {
	text, err := json.MarshalIndent(s, "", "  ")
	if err != nil {
		panic(err) // every field can be marshaled
	}
	return append(text, '\n')
}

// Portable returns an unprotected key.json, which lets anyone open the data on any computer.
func (k Key) Portable() []byte {
	var secret Key
	rand.Read(secret[:])
	return keyFile{Version: version, Place: InFile, Secret: secret[:], Key: secret.Seal(k[:])}.text()
}

// secret returns the secret that decrypts s.Key, from the file or the keyring.
func (a Access) secret(dir string, s keyFile) (Key, error) {
	switch s.Place {
	case InFile:
		if len(s.Secret) == len(Key{}) {
			return Key(s.Secret), nil
		}
	case InKeyring:
		return a.fromKeyring(dir, s.Salt)
	case Passphrase: // handled by openByPassphrase
	}
	return Key{}, wrongSecret(dir, s.Place)
}

func wrongSecret(dir string, p Place) error {
	if p == InKeyring {
		return keyringFailed(dir, errors.New("datakey: the keyring has another secret"))
	}
	return chat.Errorf(chat.CodeDisk, "%s is damaged.", filepath.Join(dir, FileName)).
		WithHint("The data cannot be read without this file. " +
			"Restore a backup into a temporary directory, copy the file from there, and delete that directory.")
}

// Foreign returns the error for a key file that does not match the data in dir.
func Foreign(dir string) error {
	return chat.Errorf(chat.CodeDisk,
		"The key file %s does not match the data in its directory.", filepath.Join(dir, FileName)).
		WithHint(
			"Restore the %s that was saved with this data. Do not delete the data: the right key file can "+
				"still unlock it.", FileName)
}

// read loads key.json from dir. It returns the zero value if the file does not exist.
func read(dir string) (keyFile, error) {
	name := filepath.Join(dir, FileName)
	text, err := bounded.ReadFile(name, bounded.SmallFile)
	if errors.Is(err, fs.ErrNotExist) {
		return keyFile{}, nil
	}
	if err != nil {
		return keyFile{}, chat.Errorf(chat.CodeDisk, "%s cannot be read.", name).WithCause(err).
			WithHint("Run this command as the user who owns the data.")
	}
	var s keyFile
	if err := json.Unmarshal(text, &s); err != nil || s.Place == "" {
		return keyFile{}, wrongSecret(dir, InFile)
	}
	if s.Version > version {
		return keyFile{}, chat.Errorf(chat.CodeInvalid, "%s was written by a newer version of Tertulia.", name).
			WithHint("Update Tertulia.")
	}
	return s, nil
}

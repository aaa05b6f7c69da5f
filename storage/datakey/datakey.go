// Package datakey keeps the key that encrypts a data directory. The file key.json
// in the directory has that key, sealed with a secret, and says where the secret
// is: in the system's keyring, in the file itself, or known to a person as a
// passphrase. Where it is can change; the key never does.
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
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/natefinch/atomic"
	"golang.org/x/crypto/argon2"
	"golang.org/x/crypto/chacha20poly1305"
	"golang.org/x/text/unicode/norm"

	"tertulia/chat"
)

// Key encrypts the files of a data directory.
type Key [chacha20poly1305.KeySize]byte

// Overhead is by how many bytes a sealed text is longer than the text.
const Overhead = chacha20poly1305.NonceSizeX + chacha20poly1305.Overhead

// Seal encrypts text.
func (k Key) Seal(text []byte) []byte { return k.AppendSealed(nil, text) }

// AppendSealed appends what Seal returns.
func (k Key) AppendSealed(to, text []byte) []byte {
	at := len(to)
	to = slices.Grow(to, len(text)+Overhead)[:at+chacha20poly1305.NonceSizeX]
	nonce := to[at:]
	rand.Read(nonce)
	aead, err := chacha20poly1305.NewX(k[:])
	if err != nil {
		panic(err) // of the key's length alone
	}
	return aead.Seal(to, nonce, text, nil)
}

// Open decrypts what Seal returned. It fails when another key sealed it, or when
// it was changed since.
func (k Key) Open(sealed []byte) ([]byte, error) {
	if len(sealed) < Overhead {
		return nil, errors.New("datakey: sealed text is too short")
	}
	aead, err := chacha20poly1305.NewX(k[:])
	if err != nil {
		panic(err) // of the key's length alone
	}
	nonce := sealed[:chacha20poly1305.NonceSizeX]
	return aead.Open(nil, nonce, sealed[len(nonce):], nil)
}

// Database returns the key of the database in hex.
func (k Key) Database() string {
	sub, err := hkdf.Key(sha256.New, k[:], nil, "tertulia database v1", len(k))
	if err != nil {
		panic(err) // of the length alone
	}
	return hex.EncodeToString(sub)
}

// Place is where the secret is that opens the key.
type Place string

// The places.
const (
	InKeyring  Place = "keyring"
	InFile     Place = "file" // key.json itself
	Passphrase Place = "passphrase"
)

// FileName is the file in a data directory that has its key.
const FileName = "key.json"

const (
	version  = 1
	saltSize = 16
)

// slot is what key.json says.
type slot struct {
	Version int    `json:"version"`
	Place   Place  `json:"secret_in"`
	Salt    []byte `json:"salt"`             // of the passphrase; names the secret in the keyring
	Secret  []byte `json:"secret,omitempty"` // InFile alone
	Key     []byte `json:"sealed_key"`
}

// Access is what there is to open a key with.
type Access struct {
	Keyring    bool   // the system may have a keyring
	Passphrase string // "": none
}

// Where returns where the secret to the data in dir is, "" when there is no key yet.
func Where(dir string) (Place, error) {
	s, err := read(dir)
	return s.Place, err
}

// Open returns the key to the data in dir. Where there is none yet it makes one if
// fresh is set: there is no data that another key encrypts. A passphrase that is
// given is needed from then on. The error is a chat.Error that says what to do.
func (a Access) Open(dir string, fresh bool) (Key, error) {
	s, err := read(dir)
	if err != nil {
		return Key{}, err
	}
	if s.Place == "" {
		if !fresh {
			return Key{}, chat.Errorf(chat.CodeDisk, "The key to the data in %s is missing.", dir).
				WithHint("Restore the file %s from a backup. Nobody can read the data without it; another directory begins anew.", FileName)
		}
		var k Key
		rand.Read(k[:])
		return k, a.keep(dir, k)
	}
	secret, err := a.secret(dir, s)
	if err != nil {
		return Key{}, err
	}
	b, err := secret.Open(s.Key)
	if err != nil || len(b) != len(Key{}) {
		return Key{}, wrongSecret(dir, s.Place)
	}
	k := Key(b)
	if a.Passphrase != "" && s.Place != Passphrase {
		return k, a.keep(dir, k)
	}
	return k, nil
}

// SetPassphrase has the key to the data in dir need another passphrase from now
// on, or none if next is "".
func (a Access) SetPassphrase(dir, next string) error {
	k, err := a.Open(dir, false)
	if err != nil {
		return err
	}
	a.Passphrase = strings.TrimSpace(next)
	return a.keep(dir, k)
}

// keep seals k with a new secret and puts that where a says. What was in the
// keyring stays there: a backup may need it.
func (a Access) keep(dir string, k Key) error {
	s := slot{Version: version, Salt: make([]byte, saltSize)}
	rand.Read(s.Salt)
	var secret Key
	rand.Read(secret[:])
	switch {
	case a.Passphrase != "":
		s.Place, secret = Passphrase, derive(a.Passphrase, s.Salt)
	case a.Keyring && putInKeyring(s.Salt, secret) == nil:
		s.Place = InKeyring
	default:
		s.Place, s.Secret = InFile, secret[:]
	}
	name := filepath.Join(dir, FileName)
	if err := atomic.WriteFile(name, bytes.NewReader(s.text(k, secret))); err != nil {
		return chat.Errorf(chat.CodeDisk, "%s cannot be written.", name).WithCause(err).
			WithHint("Look at the space on the disk, and at who may write there.")
	}
	return nil
}

// text returns key.json for a key that is sealed with a secret.
func (s slot) text(k, secret Key) []byte {
	s.Key = secret.Seal(k[:])
	text, err := json.MarshalIndent(s, "", "  ")
	if err != nil {
		panic(err) // there is nothing in it that JSON does not have
	}
	return append(text, '\n')
}

// Portable returns a key.json with which the data opens on every computer, for
// everybody.
func (k Key) Portable() []byte {
	var secret Key
	rand.Read(secret[:])
	return slot{Version: version, Place: InFile, Secret: secret[:]}.text(k, secret)
}

// secret fetches what opens the key of s.
func (a Access) secret(dir string, s slot) (Key, error) {
	switch s.Place {
	case InFile:
		if len(s.Secret) == len(Key{}) {
			return Key(s.Secret), nil
		}
	case InKeyring:
		return a.fromKeyring(dir, s.Salt)
	case Passphrase:
		if a.Passphrase != "" {
			return derive(a.Passphrase, s.Salt), nil
		}
		return Key{}, chat.Errorf(chat.CodeInvalid, "The data in %s needs its passphrase.", dir).
			WithHint("Name the file that has it with --passphrase-file FILE.")
	}
	return Key{}, wrongSecret(dir, s.Place)
}

func wrongSecret(dir string, p Place) error {
	switch p {
	case Passphrase:
		return chat.Errorf(chat.CodeForbidden, "This is not the passphrase of the data in %s.", dir)
	case InKeyring:
		return keyringFailed(dir, errors.New("datakey: the keyring has another secret"))
	case InFile:
	}
	return chat.Errorf(chat.CodeDisk, "%s is damaged.", filepath.Join(dir, FileName)).
		WithHint("Restore the file from a backup. Nobody can read the data without it.")
}

// Foreign is the error when the key in dir opens nothing there.
func Foreign(dir string) error {
	return chat.Errorf(chat.CodeDisk, "%s does not belong to the data beside it.", filepath.Join(dir, FileName)).
		WithHint("Restore the %s that was saved with this data. Do not delete the data: that key opens it.", FileName)
}

// Typed returns a passphrase as every keyboard and file has it: keyboards compose letters
// differently, and files end in a new line.
func Typed(passphrase string) string { return norm.NFC.String(strings.TrimSpace(passphrase)) }

// derive takes what RFC 9106 recommends where memory is scarce: 64 MiB, three passes.
func derive(passphrase string, salt []byte) Key {
	return Key(argon2.IDKey([]byte(Typed(passphrase)), salt, 3, 64<<10, 4, uint32(len(Key{}))))
}

// read returns the zero slot when there is no file.
func read(dir string) (slot, error) {
	name := filepath.Join(dir, FileName)
	text, err := os.ReadFile(name)
	if errors.Is(err, fs.ErrNotExist) {
		return slot{}, nil
	}
	if err != nil {
		return slot{}, chat.Errorf(chat.CodeDisk, "%s cannot be read.", name).WithCause(err).WithHint("Run this as the user to whom the data belongs.")
	}
	var s slot
	if err := json.Unmarshal(text, &s); err != nil || s.Place == "" {
		return slot{}, wrongSecret(dir, InFile)
	}
	if s.Version > version {
		return slot{}, chat.Errorf(chat.CodeInvalid, "%s was written by a newer Tertulia.", name).WithHint("Update Tertulia.")
	}
	return s, nil
}

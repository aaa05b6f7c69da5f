package datakey

import (
	"slices"
	"strings"

	"golang.org/x/crypto/argon2"
	"golang.org/x/text/unicode/norm"

	"tertulia/chat"
	"tertulia/internal/text/charset"
)

// A passphrase is given as it was typed, or as the bytes of the file that has it. Locks are
// made with its text. Version 0.2.0 made them with the bytes, so these are tried too.

// Typed returns a passphrase as every keyboard and file has it: keyboards compose letters
// differently, and files differ in their encoding and in the ends of their lines.
func Typed(passphrase string) string {
	if text, err := charset.Decode([]byte(passphrase)); err == nil {
		passphrase = text
	}
	return composed(passphrase)
}

func composed(s string) string { return norm.NFC.String(strings.TrimSpace(s)) }

// Spellings returns all that a lock may have been made with, given its passphrase. The most
// likely comes first, and none is empty.
func Spellings(passphrase string) []string {
	const lineFeed = "\n\x00" // of UTF-16; a pipe was read up to its first byte
	all := []string{Typed(passphrase), composed(passphrase), composed(strings.TrimSuffix(passphrase, lineFeed))}
	return slices.DeleteFunc(slices.Compact(all), func(s string) bool { return s == "" })
}

// CheckPassphrase returns an error unless a new lock can be made with a passphrase.
func CheckPassphrase(passphrase string) error {
	if _, err := charset.Decode([]byte(passphrase)); err != nil {
		return chat.Errorf(chat.CodeInvalid, "The passphrase is not UTF-8 or UTF-16 text.").WithCause(err).
			WithHint("Its file may be in an older encoding, such as Windows-1252 (ANSI), or damaged. Save it as UTF-8.")
	}
	if Typed(passphrase) == "" {
		return chat.Errorf(chat.CodeInvalid, "The passphrase is empty.")
	}
	return nil
}

// Refusal returns wrong, which says that a passphrase does not open a lock. It adds a hint if the
// passphrase is not text.
func Refusal(wrong *chat.Error, passphrase string) error {
	if _, err := charset.Decode([]byte(passphrase)); err != nil {
		return wrong.WithCause(err).WithHint("It is not UTF-8 or UTF-16 text. Save its file as UTF-8.")
	}
	return wrong
}

// openByPassphrase opens the key of s. If only the bytes of a file do that, it seals the key
// with their text too, so that the passphrase can be typed from now on.
func (a Access) openByPassphrase(dir string, s slot) (Key, error) {
	if a.Passphrase == "" {
		return Key{}, chat.Errorf(chat.CodeInvalid, "The data in %s needs its passphrase.", dir).
			WithHint("Name the file that has it with --passphrase-file FILE.")
	}
	for i, spelling := range Spellings(a.Passphrase) {
		secret := derive(spelling, s.Salt)
		if k, ok := secret.openKey(s.Retyped); ok {
			return k, nil
		}
		k, ok := secret.openKey(s.Key)
		if !ok {
			continue
		}
		if i > 0 && !a.ReadOnly && CheckPassphrase(a.Passphrase) == nil {
			s.Retyped = derive(Typed(a.Passphrase), s.Salt).Seal(k[:])
			_ = s.write(dir) // the file opens the data either way
		}
		return k, nil
	}
	return Key{}, Refusal(chat.Errorf(chat.CodeForbidden, "This is not the passphrase of the data in %s.", dir), a.Passphrase)
}

// derive takes what RFC 9106 recommends where memory is scarce: 64 MiB, three passes.
func derive(spelling string, salt []byte) Key {
	return Key(argon2.IDKey([]byte(spelling), salt, 3, 64<<10, 4, uint32(len(Key{}))))
}

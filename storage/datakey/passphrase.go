package datakey

import (
	"slices"
	"strings"

	"golang.org/x/crypto/argon2"
	"golang.org/x/text/unicode/norm"

	"tertulia/chat"
	"tertulia/internal/text/charset"
)

// A passphrase arrives either as typed or as the raw contents of a file. Keys are derived from its normalized
// text. Version 0.2.0 used the raw bytes, so decryption tries those too.

// Typed normalizes a passphrase so that it is the same from any keyboard or file. It decodes the text, trims
// surrounding white space such as line endings, and applies Unicode NFC.
func Typed(passphrase string) string {
	if text, err := charset.Decode([]byte(passphrase)); err == nil {
		passphrase = text
	}
	return composed(passphrase)
}

func composed(s string) string { return norm.NFC.String(strings.TrimSpace(s)) }

// Spellings returns the non-empty variants of passphrase from which this or an earlier version may have
// derived a key, most likely first.
func Spellings(passphrase string) []string {
	const lineFeed = "\n\x00" // in UTF-16; earlier versions read a pipe only up to the \x0a byte
	all := []string{Typed(passphrase), composed(passphrase), composed(strings.TrimSuffix(passphrase, lineFeed))}
	return slices.DeleteFunc(slices.Compact(all), func(s string) bool { return s == "" })
}

// CheckPassphrase returns an error if passphrase is empty or not valid text, and so cannot be set as a new
// passphrase.
func CheckPassphrase(passphrase string) error {
	if _, err := charset.Decode([]byte(passphrase)); err != nil {
		return chat.Errorf(chat.CodeInvalid, "The passphrase is not UTF-8 or UTF-16 text.").WithCause(err).
			WithHint(
				"The passphrase file may be damaged, or in an older encoding such as Windows-1252 (ANSI). " +
					"Save it as UTF-8.")
	}
	if Typed(passphrase) == "" {
		return chat.Errorf(chat.CodeInvalid, "The passphrase is empty.")
	}
	return nil
}

// Refusal returns the "wrong passphrase" error wrong, adding a hint if passphrase is not valid text.
func Refusal(wrong *chat.Error, passphrase string) error {
	if _, err := charset.Decode([]byte(passphrase)); err != nil {
		return wrong.WithCause(err).WithHint(
			"The passphrase is not UTF-8 or UTF-16 text. Save the passphrase file as UTF-8.")
	}
	return wrong
}

// openByPassphrase decrypts the data key in s. If only the raw bytes of the passphrase file work, it also
// saves the key under the normalized text, so that the passphrase can be typed from then on.
func (a Access) openByPassphrase(dir string, s keyFile) (Key, error) {
	if a.Passphrase == "" {
		return Key{}, chat.Errorf(chat.CodeInvalid, "A passphrase is required to unlock the data in %s.", dir).
			WithHint("Specify a file that contains the passphrase with --passphrase-file FILE.")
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
			_ = s.write(dir) // best effort: the passphrase file still works
		}
		return k, nil
	}
	wrongPassphrase := chat.Errorf(chat.CodeForbidden, "The passphrase is wrong for the data in %s.", dir)
	return Key{}, Refusal(wrongPassphrase, a.Passphrase)
}

// derive derives a key with Argon2id, using the low-memory parameters of RFC 9106: 64 MiB and three passes.
func derive(spelling string, salt []byte) Key {
	return Key(argon2.IDKey([]byte(spelling), salt, 3, 64<<10, 4, uint32(len(Key{}))))
}

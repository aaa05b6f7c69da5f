package datakey

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/unicode/norm"

	"tertulia/chat"
	"tertulia/internal/text/charset/charsettest"
)

// ofBytes returns what version 0.2.0 made a lock with.
func ofBytes(file string) string { return norm.NFC.String(strings.TrimSpace(file)) }

func TestPassphraseFileSpellingsIncludeDecodedTextAndRawBytes(t *testing.T) {
	for _, text := range []string{"green apple at night 42", "maçã\nverde", "зелёное яблоко"} {
		for _, file := range slices.Concat(charsettest.Spellings(text), charsettest.Spellings(text+"\n")) {
			piped, _, _ := strings.Cut(file, "\n")
			all := Spellings(file)
			if Typed(file) != text || all[0] != text || !slices.Contains(all, ofBytes(file)) || CheckPassphrase(file) != nil ||
				!strings.Contains(text, "\n") && !slices.Contains(all, ofBytes(piped)) {
				t.Errorf("%q stands for %q", file, all)
			}
		}
	}
	if all := Spellings("plain\r\n"); len(all) != 1 {
		t.Errorf("a wrong passphrase would be tried %d times", len(all))
	}
}

func TestPassphraseFromUTF16FileMatchesTypedPassphrase(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	k, err := Access{Passphrase: charsettest.BE("\ufeffgreen apple at night 42\r\n")}.Open(dir, true)
	if err != nil {
		t.Fatal(err)
	}
	must(t, k, Access{Passphrase: "green apple at night 42"}, dir)
	must(t, k, Access{Passphrase: "\ufeffgreen apple at night 42\r\n"}, dir)
}

// lockedWithBytes returns data as version 0.2.0 locked it with a file.
func lockedWithBytes(t *testing.T, file string) (dir string, k Key) {
	t.Helper()
	dir, k = t.TempDir(), Key{7}
	s := keyFile{Version: version, Place: Passphrase, Salt: make([]byte, saltSize)}
	s.Key = derive(ofBytes(file), s.Salt).Seal(k[:])
	if err := s.write(dir); err != nil {
		t.Fatal(err)
	}
	return dir, k
}

func TestLegacyKeyLockedWithRawFileBytesIsUpgradedToAcceptTypedPassphrase(t *testing.T) {
	t.Parallel()
	file := charsettest.LE("\ufeffgreen apple\r\n")
	dir, k := lockedWithBytes(t, file)
	before, _ := os.ReadFile(filepath.Join(dir, FileName))
	old, _ := read(dir)
	must(t, k, Access{Passphrase: file, ReadOnly: true}, dir)
	if after, _ := os.ReadFile(filepath.Join(dir, FileName)); !bytes.Equal(before, after) {
		t.Error("the file was changed")
	}
	must(t, k, Access{Passphrase: file}, dir)
	must(t, k, Access{Passphrase: "green apple"}, dir)
	if now, err := read(dir); err != nil || !bytes.Equal(now.Key, old.Key) || !bytes.Equal(now.Salt, old.Salt) {
		t.Errorf("version 0.2.0 cannot open it any more: %v", err)
	}
}

func TestInvalidPassphraseFileOpensExistingKeyButCannotCreateOne(t *testing.T) {
	t.Parallel()
	for file, word := range map[string]string{"ma\xe7\xe3\r\n": "not UTF-8", "\ufeff": "empty"} {
		dir, k := lockedWithBytes(t, file)
		must(t, k, Access{Passphrase: file}, dir)
		refused(t, Access{Passphrase: file}, t.TempDir(), chat.CodeInvalid, word)
	}
	dir, _ := lockedWithBytes(t, "maçã")
	refused(t, Access{Passphrase: "ma\xe7\xe3"}, dir, chat.CodeForbidden, "not UTF-8")
}

package datakey

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/zalando/go-keyring"

	"tertulia/chat"
)

func must(t *testing.T, want Key, a Access, dir string) {
	t.Helper()
	if k, err := a.Open(dir, false); err != nil || k != want {
		t.Errorf("%+v opens another key, %v", a, err)
	}
}

// refused wants one sentence and a hint that has a word.
func refused(t *testing.T, a Access, dir string, code chat.Code, word string) {
	t.Helper()
	before, err := os.ReadFile(filepath.Join(dir, FileName))
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		t.Fatal(err)
	}
	_, err = a.Open(dir, true)
	e, ok := errors.AsType[*chat.Error](err)
	if !ok || e.Code != code || !strings.Contains(e.Message+e.Hint, word) {
		t.Errorf("%+v: %v", a, err)
	}
	if after, _ := os.ReadFile(filepath.Join(dir, FileName)); !bytes.Equal(before, after) {
		t.Error("the file was changed")
	}
}

func where(t *testing.T, dir string, want Place) {
	t.Helper()
	if got, err := Where(dir); err != nil || got != want {
		t.Errorf("the secret is in %q, %v; want %q", got, err, want)
	}
}

func TestKeyIsUnchangedAcrossKeyringPassphraseAndFileStorage(t *testing.T) {
	keyring.MockInit()
	dir := t.TempDir()
	where(t, dir, "")
	desktop, server := Access{Keyring: true}, Access{}
	k, err := desktop.Open(dir, true)
	if err != nil || k == (Key{}) {
		t.Fatal(err)
	}
	where(t, dir, InKeyring)
	must(t, k, desktop, dir)
	refused(t, server, dir, chat.CodeUnreachable, "tertulia passphrase")

	if err := desktop.SetPassphrase(dir, "São João"); err != nil {
		t.Fatal(err)
	}
	where(t, dir, Passphrase)
	must(t, k, Access{Passphrase: "São João"}, dir)
	must(t, k, Access{Passphrase: "Sa\u0303o Joa\u0303o"}, dir) // from another keyboard
	must(t, k, Access{Passphrase: " São João\n"}, dir)          // from a file
	refused(t, desktop, dir, chat.CodeInvalid, "--passphrase-file")
	refused(t, Access{Passphrase: "sao joao"}, dir, chat.CodeForbidden, "passphrase is wrong")

	if err := (Access{Passphrase: "São João"}).SetPassphrase(dir, ""); err != nil {
		t.Fatal(err)
	}
	where(t, dir, InFile)
	must(t, k, server, dir)

	must(t, k, Access{Passphrase: "from a file"}, dir) // and needed from now on
	where(t, dir, Passphrase)
	refused(t, server, dir, chat.CodeInvalid, "--passphrase-file")
}

func TestKeyringFailureIsReportedAndKeyIsKept(t *testing.T) {
	keyring.MockInit()
	dir := t.TempDir()
	k, err := Access{Keyring: true}.Open(dir, true)
	if err != nil {
		t.Fatal(err)
	}
	s, err := read(dir)
	if err != nil {
		t.Fatal(err)
	}
	secret, err := Access{Keyring: true}.secret(dir, s)
	if err != nil {
		t.Fatal(err)
	}
	keyring.MockInitWithError(errors.New("locked"))
	refused(t, Access{Keyring: true}, dir, chat.CodeUnreachable, "Unlock")
	keyring.MockInit() // of another user
	refused(t, Access{Keyring: true}, dir, chat.CodeUnreachable, "does not contain the key")
	if err := putInKeyring(s.Salt, Key{1}); err != nil {
		t.Fatal(err)
	}
	refused(t, Access{Keyring: true}, dir, chat.CodeUnreachable, "Unlock")
	if err := putInKeyring(s.Salt, secret); err != nil {
		t.Fatal(err)
	}
	must(t, k, Access{Keyring: true}, dir)
}

func TestKeyFallsBackToFileWhenKeyringIsUnavailable(t *testing.T) {
	keyring.MockInitWithError(errors.New("no such service"))
	dir := t.TempDir()
	k, err := Access{Keyring: true}.Open(dir, true)
	if err != nil {
		t.Fatal(err)
	}
	where(t, dir, InFile)
	must(t, k, Access{}, dir)
	if st, err := os.Stat(filepath.Join(dir, FileName)); err != nil || st.Mode().Perm() != 0o600 {
		t.Errorf("mode %v, %v", st.Mode(), err)
	}
}

func TestHangingKeyringCallTimesOut(t *testing.T) {
	end := make(chan struct{})
	defer close(end)
	_, err := withTimeout(time.Millisecond, func() (string, error) { <-end; return "", nil })
	if err == nil || !strings.Contains(err.Error(), "did not answer") {
		t.Errorf("got %v", err)
	}
}

func TestMissingOrCorruptKeyFileIsAnErrorAndIsNotRecreated(t *testing.T) {
	dir := t.TempDir()
	if _, err := (Access{}).Open(dir, false); chat.CodeOf(err) != chat.CodeDisk {
		t.Errorf("without the file: %v", err)
	}
	if _, err := os.Stat(filepath.Join(dir, FileName)); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("a file was made (%v)", err)
	}
	if _, err := (Access{}).Open(dir, true); err != nil {
		t.Fatal(err)
	}
	good, err := os.ReadFile(filepath.Join(dir, FileName))
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		text []byte
		code chat.Code
		word string
	}{
		{nil, chat.CodeDisk, "damaged"},
		{[]byte("{}"), chat.CodeDisk, "damaged"},
		{good[:len(good)/2], chat.CodeDisk, "damaged"},
		{bytes.Replace(good, []byte(`"file"`), []byte(`"moon"`), 1), chat.CodeDisk, "damaged"},
		{bytes.Replace(good, []byte(`"version": 1`), []byte(`"version": 2`), 1), chat.CodeInvalid, "newer"},
	} {
		if err := os.WriteFile(filepath.Join(dir, FileName), c.text, 0o600); err != nil {
			t.Fatal(err)
		}
		refused(t, Access{}, dir, c.code, c.word)
	}
}

func TestSealedTextRejectsWrongKeyTamperingAndTruncation(t *testing.T) {
	k, text := Key{1}, []byte("a text")
	sealed := k.Seal(text)
	if got, err := k.Open(sealed); err != nil || !bytes.Equal(got, text) || len(sealed) != len(text)+Overhead {
		t.Errorf("%q, %v", got, err)
	}
	if _, err := (Key{2}).Open(sealed); err == nil {
		t.Error("another key opens it")
	}
	for i := range sealed {
		sealed[i] ^= 1
		if _, err := k.Open(sealed); err == nil {
			t.Errorf("it opens with byte %d changed", i)
		}
		sealed[i] ^= 1
		if _, err := k.Open(sealed[:i]); err == nil {
			t.Errorf("%d bytes of it open", i)
		}
	}
}

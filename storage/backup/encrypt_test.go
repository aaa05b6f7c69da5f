package backup

import (
	"bufio"
	"bytes"
	"io"
	"strings"
	"testing"

	"filippo.io/age"

	"tertulia/chat"
	"tertulia/internal/text/charset/charsettest"
)

func nothing(io.Writer) error { return nil }

func opens(t *testing.T, sealed *bytes.Buffer, secrets ...string) {
	t.Helper()
	for _, secret := range secrets {
		if _, err := open(bufio.NewReader(bytes.NewReader(sealed.Bytes())), secret); err != nil {
			t.Errorf("%q: %v", secret, err)
		}
	}
}

func TestABackupOpensWithEverySpellingOfItsSecret(t *testing.T) {
	files := charsettest.Spellings("maçã verde\n")
	for _, file := range files {
		var sealed bytes.Buffer
		if err := (Lock{Passphrase: file, work: 1}).Encrypt(&sealed, nothing); err != nil {
			t.Fatal(err)
		}
		opens(t, &sealed, files...)
	}
	key, err := age.GenerateX25519Identity() //nolint:staticcheck // users have such keys
	if err != nil {
		t.Fatal(err)
	}
	var sealed bytes.Buffer
	if err := (Lock{Recipients: []string{"\ufeff" + key.Recipient().String() + "\r"}}).Encrypt(&sealed, nothing); err != nil {
		t.Fatal(err)
	}
	opens(t, &sealed, charsettest.Spellings("# made today\n"+key.String()+"\n")...)
	if err := (Lock{Passphrase: "ma\xe7\xe3"}).Encrypt(io.Discard, nothing); chat.CodeOf(err) != chat.CodeInvalid || !strings.Contains(err.Error(), "not UTF-8") {
		t.Errorf("with Windows-1252: %v", err)
	}
}

func TestLegacyBackupEncryptedWithRawPassphraseFileBytesStillOpens(t *testing.T) {
	for _, file := range append(charsettest.Spellings("green\napple\n"), "ma\xe7\xe3\r\n", "\x00\x9f\x01\n\xfe", "\ufeff") {
		to, err := age.NewScryptRecipient(strings.TrimSpace(file)) // as version 0.2.0 did
		if err != nil {
			t.Fatal(err)
		}
		to.SetWorkFactor(1)
		var sealed bytes.Buffer
		if _, err := age.Encrypt(&sealed, to); err != nil {
			t.Fatal(err)
		}
		opens(t, &sealed, file)
	}
}

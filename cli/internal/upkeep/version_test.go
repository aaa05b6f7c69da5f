package upkeep

import (
	"bytes"
	"crypto/rand"
	"crypto/sha256"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"aead.dev/minisign"

	"tertulia/cli/internal/command"
	"tertulia/cli/release"
)

func TestVersionCheckAcceptsOnlyFilesOfSignedRelease(t *testing.T) {
	public, secret, _ := minisign.GenerateKey(rand.Reader)
	_, stranger, _ := minisign.GenerateKey(rand.Reader)
	sumOf := func(content string) string {
		return fmt.Sprintf("%x  tertulia_9.0.0_amd64.deb\n", sha256.Sum256([]byte(content)))
	}
	sign := func(key minisign.PrivateKey, sums string) string {
		r := minisign.NewReader(bytes.NewReader([]byte(sums)))
		io.Copy(io.Discard, r)
		return string(r.SignWithComments(key, "Tertulia 9.0.0", ""))
	}
	const download = "tertulia (1).deb"
	good, evil := sumOf("good"), sumOf("evil")
	keyFile := filepath.Join(t.TempDir(), "key.pub")
	text, _ := public.MarshalText()
	os.WriteFile(keyFile, text, 0o600)
	for _, c := range []struct {
		name, file, sums, signature, key string
		status                           int
		says                             string
	}{
		{"good", "good", good, sign(secret, good), public.String(), 0, "It is tertulia_9.0.0_amd64.deb of Tertulia 9.0.0"},
		{"a key in a file", "good", good, sign(secret, good), keyFile, 0, "The file is authentic."},
		{"a changed file", "evil", good, sign(secret, good), keyFile, 1, "does not match any file of Tertulia 9.0.0"},
		{"changed sums", "evil", evil, sign(secret, good), keyFile, 1, "do not match"},
		{"a changed version", "good", good, strings.Replace(sign(secret, good), "9.0.0", "9.0.1", 1), keyFile, 1, "do not match"},
		{"signed by a stranger", "evil", evil, sign(stranger, evil), keyFile, 1, "not signed with the trusted key"},
		{"a web page as the signature", "good", good, "<html>", keyFile, 1, "do not match"},
		{"no signature", "good", good, "", keyFile, 1, "into the same folder"},
		{"no sums", "good", "", sign(secret, good), keyFile, 1, "into the same folder"},
		{"no file", "", good, sign(secret, good), keyFile, 1, "does not exist"},
		{"no key", "good", good, sign(secret, good), "RWnonsense", 2, "must be a public key, or a file"},
		{"the program's own key", "good", good, sign(secret, good), "", 1, " key"},
	} {
		t.Run(c.name, func(t *testing.T) {
			dir := t.TempDir()
			for name, content := range map[string]string{download: c.file, release.SumsFile: c.sums, release.SignatureFile: c.signature} {
				if content != "" {
					os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600)
				}
			}
			status, out, errs := commands.Run(t, "version", "--check", filepath.Join(dir, download), "--key", c.key)
			if status != c.status || !strings.Contains(out+errs, c.says) || (status == 0) != (out != "") {
				t.Errorf("status %d: %s%s", status, out, errs)
			}
		})
	}
	if status, out, _ := commands.Run(t, "version", "--check", ""); status != command.ExitUsage {
		t.Errorf("a check of no file ends with %d: %s", status, out)
	}
}

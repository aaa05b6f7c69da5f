package serve

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"tertulia/internal/text/charset/charsettest"
	"tertulia/node/invite"
)

func tokenFile(t *testing.T, content string) string {
	t.Helper()
	name := filepath.Join(t.TempDir(), "token")
	if err := os.WriteFile(name, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	return name
}

func TestTokenFileIsDecodedFromEverySupportedEncoding(t *testing.T) {
	const token = "0123456789abcdef"
	for _, content := range charsettest.Spellings(token + "\n") {
		g, err := newGuard("127.0.0.1:1", tokenFile(t, content))
		if err != nil || !g.authorized("Bearer "+token) || g.authorized("Bearer ") || g.authorized("Bearer "+token[1:]) {
			t.Errorf("%q: %q, %v", content, g.tokens, err)
		}
	}
}

func TestGuardAcceptsRawTokenFileBytesAndRejectsInvalidFiles(t *testing.T) {
	for _, sent := range []string{"\ufeff0123456789abcdef", "0123456789abcd\xe9f"} {
		if g, err := newGuard("127.0.0.1:1", tokenFile(t, sent+"\r\n")); err != nil || !g.authorized("Bearer "+sent) {
			t.Errorf("%q: %q, %v", sent, g.tokens, err)
		}
	}
	for content, says := range map[string]string{"0123456789abcdef\x00": "NUL", charsettest.LE("\ufeff0123456789"): "shorter", "\ufeff": "shorter"} {
		if _, err := newGuard("127.0.0.1:1", tokenFile(t, content)); err == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("%q: %v", content, err)
		}
	}
}

func TestInviteArgumentIsNormalizedFromUppercaseOrURLEscapes(t *testing.T) {
	link := invite.Link{Name: "Garden"}.String()
	for arg, want := range map[string]string{
		link: link, strings.ToUpper(link): link, strings.Replace(link, ":", "%3A", 1) + "/": link, "Tertulia:cut": "tertulia:cut", "stauts": "",
	} {
		if got := inviteIn(arg); got != want {
			t.Errorf("%q gives %q", arg, got)
		}
	}
}

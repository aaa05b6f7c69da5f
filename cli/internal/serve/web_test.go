package serve

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node"
)

var noLog = slog.New(slog.DiscardHandler)

// newCertificate writes a self-signed certificate and its key into a new folder.
func newCertificate(t *testing.T, names ...string) (certFile, keyFile string) {
	t.Helper()
	public, private, _ := ed25519.GenerateKey(nil)
	template := &x509.Certificate{DNSNames: names, NotAfter: time.Now().Add(time.Hour)}
	cert, err := x509.CreateCertificate(rand.Reader, template, template, public, private)
	if err != nil {
		t.Fatal(err)
	}
	key, err := x509.MarshalPKCS8PrivateKey(private)
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	certFile, keyFile = filepath.Join(dir, "cert"), filepath.Join(dir, "key")
	for name, block := range map[string]*pem.Block{certFile: {Type: "CERTIFICATE", Bytes: cert}, keyFile: {Type: "PRIVATE KEY", Bytes: key}} {
		if err := os.WriteFile(name, pem.EncodeToMemory(block), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return certFile, keyFile
}

func TestWebFlagsDetermineListenAddressURLAndTLS(t *testing.T) {
	cert, key := newCertificate(t, "*.example.org", "localhost", "chat.example.org")
	nameless, itsKey := newCertificate(t)
	for _, c := range []struct {
		flags   webFlags
		want    node.WebConfig
		proxied bool
	}{
		{webFlags{}, node.WebConfig{}, false},
		{webFlags{listen: ":80"}, node.WebConfig{Listen: ":80"}, false},
		{webFlags{listen: "127.0.0.1:80", url: "HTTPS://Example.org/"}, node.WebConfig{Listen: "127.0.0.1:80", URL: "https://example.org"}, true},
		{webFlags{cert: cert, key: key}, node.WebConfig{Listen: ":8443", URL: "https://chat.example.org:8443", TLS: true}, false},
		{webFlags{listen: "[::1]:443", cert: cert, key: key}, node.WebConfig{Listen: "[::1]:443", URL: "https://chat.example.org", TLS: true}, false},
		{webFlags{listen: ":9", url: "https://a.example.org", cert: cert, key: key}, node.WebConfig{Listen: ":9", URL: "https://a.example.org", TLS: true}, false},
		{webFlags{cert: nameless, key: itsKey}, node.WebConfig{TLS: true}, false},
	} {
		place, page, err := c.flags.configs(noLog)
		if err != nil || place != c.want || page.Proxied != c.proxied || (page.TLS != nil) != c.want.TLS {
			t.Errorf("%+v: %+v, %+v, %v", c.flags, place, page, err)
		}
	}
}

func TestInvalidWebPageFlagsGetSpecificErrors(t *testing.T) {
	cert, key := newCertificate(t, "example.org")
	_, otherKey := newCertificate(t, "example.org")
	for flags, want := range map[webFlags]string{
		{listen: "8080"}:                            "The --web address",
		{listen: ":70000"}:                          "The --web address",
		{url: "example.org"}:                        "--web-url must be an HTTP or HTTPS URL",
		{url: "https://example.org/chat"}:           "at the root",
		{url: "http://a.org", cert: cert, key: key}: "https://",
		{cert: cert}:                                "must be used together",
		{key: key}:                                  "must be used together",
		{cert: cert + "s", key: key}:                "The certificate cannot be read",
		{cert: cert, key: filepath.Dir(key)}:        "The key cannot be read",
		{cert: key, key: cert}:                      "are not a valid certificate and key pair",
		{cert: cert, key: otherKey}:                 "does not match",
	} {
		if _, _, err := flags.configs(noLog); chat.CodeOf(err) != chat.CodeInvalid || !strings.Contains(err.Error(), want) {
			t.Errorf("%+v: %v, want %q", flags, err, want)
		}
	}
}

func TestRenewedCertificateIsServedOnceMatchingKeyIsWritten(t *testing.T) {
	cert, key := newCertificate(t, "old.example.org")
	c, err := loadCertificate(cert, key, noLog)
	if err != nil {
		t.Fatal(err)
	}
	newCert, newKey := newCertificate(t, "new.example.org")
	for _, step := range []struct{ from, to, want string }{{newCert, cert, "old.example.org"}, {newKey, key, "new.example.org"}} {
		if err := os.Chtimes(step.from, time.Time{}, time.Unix(1, 0)); err != nil { // a disk's clock is coarse
			t.Fatal(err)
		}
		if err := os.Rename(step.from, step.to); err != nil {
			t.Fatal(err)
		}
		if got, err := c.get(nil); err != nil || got.Leaf.DNSNames[0] != step.want {
			t.Errorf("after %s is renewed: %v, want %s", step.to, err, step.want)
		}
	}
}

func TestLocalBrowserAddressIsForbiddenBehindProxy(t *testing.T) {
	if _, err := (servedNode{proxied: true}).OpenPhones(t.Context(), chat.PhoneOptions{Mine: true, Local: true}); chat.CodeOf(err) != chat.CodeForbidden {
		t.Errorf("got %v", err)
	}
}

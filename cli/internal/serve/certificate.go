package serve

import (
	"crypto/tls"
	"log/slog"
	"os"
	"strings"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/cli/internal/command"
)

// certificate is the TLS certificate and key for the phones' web page. To pick up renewals, a handshake
// reloads both files if they have changed.
type certificate struct {
	files [2]string // of the certificate and of the key
	log   *slog.Logger

	mu      sync.Mutex
	current *tls.Certificate
	read    [2]fileVersion // file versions at the last load attempt
}

// fileVersion is a file's modification time and size, used to detect changes. It is zero for a missing file.
type fileVersion struct{ changed, size int64 }

// loadCertificate returns an error unless the files have a certificate and its key.
func loadCertificate(certFile, keyFile string, log *slog.Logger) (*certificate, error) {
	c := &certificate{files: [2]string{certFile, keyFile}, log: log}
	c.read = c.versions()
	return c, c.load()
}

func (c *certificate) versions() (v [2]fileVersion) {
	for i, name := range c.files {
		if info, err := os.Stat(name); err == nil {
			v[i] = fileVersion{info.ModTime().UnixNano(), info.Size()}
		}
	}
	return v
}

// load reads the files. After an error, the earlier certificate stays.
func (c *certificate) load() error {
	chain, err := command.ReadPEM("certificate", c.files[0])
	if err != nil {
		return err
	}
	key, err := command.ReadPEM("key", c.files[1])
	if err != nil {
		return err
	}
	pair, err := tls.X509KeyPair(chain, key)
	if err != nil {
		reason := strings.TrimPrefix(err.Error(), "tls: ")
		return chat.Errorf(chat.CodeInvalid, "%s and %s are not a valid certificate and key pair: %s.",
			c.files[0], c.files[1], reason).
			WithHint(
				"--web-cert must contain the certificate chain, and --web-key the unencrypted key, both in PEM format.")
	}
	if time.Now().After(pair.Leaf.NotAfter) { // no error: the node must serve its rooms until the renewal
		c.log.Warn("certificate has expired", "file", c.files[0], "on", pair.Leaf.NotAfter)
	}
	c.current = &pair
	return nil
}

// get is a tls.Config.GetCertificate.
func (c *certificate) get(*tls.ClientHelloInfo) (*tls.Certificate, error) {
	now := c.versions()
	c.mu.Lock()
	defer c.mu.Unlock()
	if now != c.read {
		c.read = now
		if err := c.load(); err != nil { // for example, only one file is renewed so far
			c.log.Warn("earlier certificate stays", "err", err)
		}
	}
	return c.current, nil
}

// name returns the first DNS name that a phone can use, or "". It is called before any handshake.
func (c *certificate) name() string {
	for _, name := range c.current.Leaf.DNSNames {
		if !strings.Contains(name, "*") && name != "localhost" {
			return name
		}
	}
	return ""
}

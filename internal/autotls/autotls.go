// Package autotls obtains and renews the TLS certificate of one DNS name from an ACME certificate authority
// (RFC 8555), using certmagic.
//
// The authority validates the name with the TLS-ALPN-01 challenge (RFC 8737): it connects to port 443 of the
// name, where the caller's own server must use [Manager.TLSConfig]. No other port is needed. The package knows
// nothing about the service behind that port.
package autotls

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"net"
	"path/filepath"
	"slices"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/caddyserver/certmagic"
	"github.com/mholt/acmez/v3"
	"go.uber.org/zap"
)

// DefaultAuthority is the directory URL of Let's Encrypt.
const DefaultAuthority = certmagic.LetsEncryptProductionCA

// Port is the TCP port to which a public authority connects.
const Port = "443"

// folder is the part of the data directory that holds the account key, the certificate and its key.
const folder = "certificates"

const (
	checkEvery     = 10 * time.Minute // interval between checks of whether renewal is due
	attemptTimeout = 5 * time.Minute  // must be below certmagic's own renewal interval; see newMagic
	// The retry delay doubles from firstRetry to lastRetry. That makes five attempts in the first hour, which
	// is the number of failed validations that Let's Encrypt allows.
	firstRetry = 2 * time.Minute
	lastRetry  = time.Hour
)

// Config says which certificate to obtain, and from where. Using an authority accepts its terms of service.
type Config struct {
	Name      string         // a result of ParseName
	Data      string         // the node's data directory, which the caller has locked by the time it calls Run
	Listen    string         // host:port of the caller's server, which receives the connections to Port
	Authority string         // the ACME directory URL; "" is DefaultAuthority
	Roots     *x509.CertPool // verifies the authority's own HTTPS certificate; nil is the system's pool
	Log       *slog.Logger
}

// Manager keeps one certificate valid. It is safe for concurrent use.
type Manager struct {
	cfg     Config
	current atomic.Pointer[tls.Certificate]      // nil until a certificate is loaded or issued
	after   func(time.Duration) <-chan time.Time // time.After, except in tests
}

// New returns a Manager that does nothing until Run is called.
func New(cfg Config) *Manager {
	cfg.Authority = cmp.Or(cfg.Authority, DefaultAuthority)
	return &Manager{cfg: cfg, after: time.After}
}

// TLSConfig returns the configuration for the server on Config.Listen. The server must put its own protocols
// before those in NextProtos. Until there is a certificate, only the authority's handshakes succeed.
func (m *Manager) TLSConfig() *tls.Config {
	return &tls.Config{
		GetCertificate: m.certificate,
		NextProtos:     []string{acmez.ACMETLS1Protocol},
		MinVersion:     tls.VersionTLS12,
	}
}

// certificate selects the certificate for a handshake: the challenge certificate if the authority is validating the
// name, and the issued certificate for any other client.
func (m *Manager) certificate(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
	if slices.Equal(hello.SupportedProtos, []string{acmez.ACMETLS1Protocol}) {
		active, ok := certmagic.GetACMEChallenge(m.cfg.Name)
		if !ok {
			return nil, errors.New("autotls: no challenge is active")
		}
		return acmez.TLSALPN01ChallengeCert(active.Challenge)
	}
	if cert := m.current.Load(); cert != nil {
		return cert, nil
	}
	return nil, errors.New("autotls: there is no certificate yet")
}

// Run loads or obtains the certificate, and renews it when a third of its lifetime is left. It logs each
// failure, records it for [LastFailure], and retries with backoff. It returns nil when ctx is done.
func (m *Manager) Run(ctx context.Context) error {
	retry := firstRetry // the delay after the next failure
	for {
		err := m.refresh(ctx)
		if ctx.Err() != nil {
			return nil //nolint:nilerr // an interrupted attempt is not a failure
		}
		wait := checkEvery
		if err == nil {
			retry = firstRetry
			ForgetFailure(m.cfg.Data)
		} else {
			failure := explain(m.cfg, err)
			if failure.Cause == RateLimit {
				retry = lastRetry
			}
			wait = retry
			retry = min(2*retry, lastRetry)
			m.report(failure, wait)
		}
		select {
		case <-ctx.Done():
			return nil
		case <-m.after(wait):
		}
	}
}

// report logs a failure and records it for [LastFailure]. retry is the delay before the next attempt.
func (m *Manager) report(f Failure, retry time.Duration) {
	if err := f.save(m.cfg.Data); err != nil {
		m.cfg.Log.Debug("cannot record the failure", "err", err)
	}
	m.cfg.Log.Warn("cannot get a certificate",
		"domain", m.cfg.Name, "cause", f.Cause, "hint", f.Hint, "retry", retry, "err", f.Detail)
}

// refresh serves the stored certificate. It contacts the authority only if that certificate is missing,
// damaged or due for renewal.
func (m *Manager) refresh(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, attemptTimeout)
	defer cancel()
	magic, cache := m.newMagic()
	defer cache.Stop()
	stored, err := m.load(ctx, magic)
	if err == nil && !stored.NeedsRenewal(magic) {
		return nil
	}
	// A crash between writing the key and writing the certificate is one cause of damage.
	isDamaged := err != nil && !errors.Is(err, fs.ErrNotExist)
	if isDamaged {
		m.cfg.Log.Warn("replacing a damaged certificate", "domain", m.cfg.Name, "err", err)
		storageKey := certmagic.StorageKeys.CertsSitePrefix(magic.Issuers[0].IssuerKey(), m.cfg.Name)
		if err := magic.Storage.Delete(ctx, storageKey); err != nil {
			return fmt.Errorf("delete the damaged certificate: %w", err)
		}
	}
	m.cfg.Log.Info("requesting a certificate", "domain", m.cfg.Name, "authority", m.cfg.Authority)
	// If no certificate is stored, RenewCertSync obtains the first one.
	if err := magic.RenewCertSync(ctx, m.cfg.Name, false); err != nil {
		return err
	}
	_, err = m.load(ctx, magic)
	return err
}

// load reads the stored certificate and uses it for new handshakes.
func (m *Manager) load(ctx context.Context, magic *certmagic.Config) (certmagic.Certificate, error) {
	stored, err := magic.CacheManagedCertificate(ctx, m.cfg.Name)
	if err != nil {
		return stored, err
	}
	old := m.current.Swap(&stored.Certificate)
	if old == nil || !old.Leaf.Equal(stored.Leaf) {
		m.cfg.Log.Info("certificate in use", "domain", m.cfg.Name, "expires", stored.Leaf.NotAfter)
	}
	return stored, nil
}

// newMagic configures certmagic for one attempt. The caller must stop the cache before the cache's first
// background renewal, ten minutes later. Run does the renewals instead, because those of the cache do not
// report every error and can delay shutdown.
func (m *Manager) newMagic() (*certmagic.Config, *certmagic.Cache) {
	quiet := zap.NewNop()
	var magic *certmagic.Config
	cache := certmagic.NewCache(certmagic.CacheOptions{
		GetConfigForCert: func(certmagic.Certificate) (*certmagic.Config, error) { return magic, nil },
		Logger:           quiet,
	})
	magic = certmagic.New(cache, certmagic.Config{
		Storage: &certmagic.FileStorage{Path: filepath.Join(m.cfg.Data, folder)}, // private to the user
		Logger:  quiet,
		// Loading a stored certificate must not depend on the network.
		OCSP:       certmagic.OCSPConfig{DisableStapling: true},
		DisableARI: true,
	})
	// certmagic tries to listen on this address during a challenge, and leaves the challenge to the server
	// that it finds there.
	host, digits, _ := net.SplitHostPort(m.cfg.Listen)
	port, _ := strconv.Atoi(digits)
	issuer := certmagic.NewACMEIssuer(magic, certmagic.ACMEIssuer{
		CA:                        m.cfg.Authority,
		TrustedRoots:              m.cfg.Roots,
		Agreed:                    true,
		Logger:                    quiet,
		ListenHost:                host,
		AltTLSALPNPort:            port,
		DisableHTTPChallenge:      true,
		DisableDistributedSolvers: true,
	})
	magic.Issuers = []certmagic.Issuer{unattended{issuer}}
	return magic, cache
}

// unattended hides an issuer's PreCheck method, which would prompt for an email address on the terminal.
type unattended struct{ certmagic.Issuer }

package autotls

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io/fs"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/mholt/acmez/v3/acme"

	"tertulia/internal/testing/pebble"
)

const (
	longLife  = 90 * 24 * time.Hour
	shortLife = 30 * time.Minute // certmagic renews any certificate with less than 50 minutes left
)

// running is a Manager with its server. The test decides when each of the Manager's waits ends.
type running struct {
	t     *testing.T
	ca    *pebble.Authority
	data  string
	waits chan time.Duration
	wake  chan time.Time
	stop  func()
}

func start(t *testing.T, ca *pebble.Authority, cfg Config) *running {
	t.Helper()
	r := &running{t: t, ca: ca, data: cfg.Data, waits: make(chan time.Duration, 1), wake: make(chan time.Time)}
	cfg.Authority, cfg.Roots, cfg.Log = ca.URL, ca.Roots, slog.New(slog.NewTextHandler(t.Output(), nil))
	m := New(cfg)
	m.after = func(d time.Duration) <-chan time.Time {
		r.waits <- d
		return r.wake
	}
	config := m.TLSConfig()
	config.NextProtos = append([]string{"http/1.1"}, config.NextProtos...)
	l, err := tls.Listen("tcp", cfg.Listen, config)
	if err != nil {
		t.Fatal(err)
	}
	server := &http.Server{ErrorLog: slog.NewLogLogger(slog.DiscardHandler, 0), ReadHeaderTimeout: time.Minute}
	ctx, cancel := context.WithCancel(t.Context())
	var tasks sync.WaitGroup
	tasks.Go(func() { _ = server.Serve(l) })
	tasks.Go(func() {
		if err := m.Run(ctx); err != nil {
			t.Error(err)
		}
	})
	r.stop = func() {
		cancel()
		server.Close()
		tasks.Wait()
	}
	t.Cleanup(r.stop)
	return r
}

func sound(t *testing.T) Config {
	return Config{Name: pebble.Name, Listen: pebble.Target, Data: t.TempDir()}
}

// expect waits for the end of an attempt, and checks its cause of failure ("" for success) and the next delay.
func (r *running) expect(cause Cause, delay time.Duration) {
	r.t.Helper()
	got := <-r.waits
	if failure, _ := LastFailure(r.data); failure.Cause != cause || got != delay {
		r.t.Fatalf("got %+v and a delay of %s, want %q and %s", failure, got, cause, delay)
	}
}

func (r *running) tryAgain() { r.wake <- time.Time{} }

func (r *running) served() *x509.Certificate {
	r.t.Helper()
	cert, err := r.ca.Handshake(r.t)
	if err != nil {
		r.t.Fatal(err)
	}
	return cert
}

func TestACertificateIsStoredPrivatelyAndReusedAfterARestart(t *testing.T) {
	ca, cfg := pebble.Start(t, longLife), sound(t)
	r := start(t, ca, cfg)
	r.expect("", checkEvery)
	first := r.served()
	r.stop()
	err := filepath.WalkDir(filepath.Join(cfg.Data, folder), func(path string, _ fs.DirEntry, err error) error {
		if info, err := os.Stat(path); err != nil || info.Mode().Perm()&0o077 != 0 {
			t.Errorf("%s is not private: %v", path, err)
		}
		return err
	})
	if err != nil {
		t.Error(err)
	}

	ca.Requests.Store(0)
	r = start(t, ca, cfg)
	r.expect("", checkEvery)
	if !r.served().Equal(first) || ca.Requests.Load() != 0 {
		t.Errorf("the restart did not reuse the certificate; it made %d requests", ca.Requests.Load())
	}
}

func TestTheOldCertificateIsServedUntilARenewalSucceeds(t *testing.T) {
	ca := pebble.Start(t, shortLife)
	r := start(t, ca, sound(t))
	r.expect("", checkEvery)
	first := r.served()

	ca.Down.Store(true)
	r.tryAgain()
	r.expect(Authority, firstRetry)
	if !r.served().Equal(first) {
		t.Error("the certificate changed although the renewal failed")
	}

	ca.Down.Store(false)
	r.tryAgain()
	r.expect("", checkEvery)
	if r.served().Equal(first) {
		t.Error("the certificate was not renewed")
	}
}

func TestADamagedCertificateIsReplaced(t *testing.T) {
	ca, cfg := pebble.Start(t, longLife), sound(t)
	r := start(t, ca, cfg)
	r.expect("", checkEvery)
	r.stop()
	keys, _ := filepath.Glob(filepath.Join(cfg.Data, folder, "*", "*", pebble.Name, "*.key"))
	if len(keys) != 1 {
		t.Fatalf("the keys are %q", keys)
	}
	if err := os.Truncate(keys[0], 10); err != nil {
		t.Fatal(err)
	}
	r = start(t, ca, cfg)
	r.expect("", checkEvery)
	r.served()
}

func TestAFailureNamesItsCause(t *testing.T) {
	ca := pebble.Start(t, longLife)
	t.Run("the name does not resolve", func(t *testing.T) {
		cfg := sound(t)
		cfg.Name = "unknown.example.test"
		start(t, ca, cfg).expect(DNS, firstRetry)
	})
	t.Run("the port is closed", func(t *testing.T) {
		cfg := sound(t)
		cfg.Listen = "127.0.0.1:5002"
		r := start(t, ca, cfg)
		r.expect(ClosedPort, firstRetry)
		r.tryAgain()
		r.expect(ClosedPort, 2*firstRetry)
	})
	t.Run("another web server has the port", func(t *testing.T) {
		l, err := net.Listen("tcp", pebble.Target)
		if err != nil {
			t.Fatal(err)
		}
		other := &httptest.Server{Listener: l, Config: &http.Server{ErrorLog: slog.NewLogLogger(slog.DiscardHandler, 0), ReadHeaderTimeout: time.Minute}}
		other.StartTLS()
		defer other.Close()
		cfg := sound(t)
		cfg.Listen = "127.0.0.1:5002"
		start(t, ca, cfg).expect(ClosedPort, firstRetry)
	})
	t.Run("the node cannot listen", func(t *testing.T) {
		cfg := sound(t)
		cfg.Listen, cfg.Authority, cfg.Roots, cfg.Log = "192.0.2.1:443", ca.URL, ca.Roots, slog.New(slog.DiscardHandler)
		if f := explain(cfg, New(cfg).refresh(t.Context())); f.Cause != ClosedPort || !strings.Contains(f.Hint, "cannot listen") {
			t.Errorf("%+v", f)
		}
	})
	t.Run("a rate limit is exceeded", func(t *testing.T) {
		ca.Limited.Store(true)
		r := start(t, ca, sound(t))
		r.expect(RateLimit, lastRetry)
		if _, err := ca.Handshake(t); err == nil {
			t.Error("a handshake succeeds without a certificate")
		}
		ca.Limited.Store(false)
		r.tryAgain()
		r.expect("", checkEvery)
		r.served()
	})
}

func TestCancellationAbortsACMERequestWithoutRecordingFailure(t *testing.T) {
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	silent := httptest.NewTLSServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		stop()
		<-r.Context().Done()
	}))
	defer silent.Close()
	cfg := sound(t)
	cfg.Authority, cfg.Roots, cfg.Log = silent.URL, x509.NewCertPool(), slog.New(slog.DiscardHandler)
	cfg.Roots.AddCert(silent.Certificate())
	if err := New(cfg).Run(ctx); err != nil {
		t.Error(err)
	}
	if f, failed := LastFailure(cfg.Data); failed {
		t.Errorf("%+v", f)
	}
}

// Pebble does not use all the error types of RFC 8555, section 6.7.
func TestACMEProblemTypesMapToFailureCauses(t *testing.T) {
	for kind, want := range map[string]Cause{
		acme.ProblemTypeDNS: DNS, acme.ProblemTypeCAA: DNS, acme.ProblemTypeConnection: ClosedPort, acme.ProblemTypeTLS: ClosedPort,
		acme.ProblemTypeRejectedIdentifier: Authority, acme.ProblemTypeServerInternal: Authority,
	} {
		if got := explain(Config{}, acme.Problem{Type: kind, Resource: acme.Authorization{}}); got.Cause != want {
			t.Errorf("%s: got %q, want %q", kind, got.Cause, want)
		}
	}
	if got := explain(Config{}, errors.New("no space left on device")); got.Cause != Other {
		t.Errorf("a full disk: %+v", got)
	}
}

func TestOnlyOneFullDNSNameIsAccepted(t *testing.T) {
	for text, want := range map[string]string{"Chat.Example.org.": "chat.example.org", "tertúlia.example": "xn--tertlia-91a.example", "1.example": "1.example"} {
		if got, err := ParseName(text); got != want || err != nil {
			t.Errorf("%s: got %q, %v", text, got, err)
		}
	}
	for want, texts := range map[string][]string{
		"URL":        {"https://example.org", "example.org/chat"},
		"port":       {"example.org:443"},
		"wildcard":   {"*.example.org"},
		"IP address": {"192.0.2.1", "2001:db8::1"},
		"full":       {"localhost"},
		"valid":      {"", ".", "a..org", ".example.org", "example.org..", "a b.org", "a_b.org", "-a.org", "a.org,b.org", strings.Repeat("a", 64) + ".org"},
	} {
		for _, text := range texts {
			if got, err := ParseName(text); err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("%q: got %q, %v, want an error with %q", text, got, err, want)
			}
		}
	}
}

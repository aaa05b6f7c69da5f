// Package pebble runs Pebble, the ACME test server of Let's Encrypt, with a DNS server of its own. Only tests
// import it. Pebble uses fixed ports, so tests that start it must not run in parallel.
package pebble

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/miekg/dns"

	"tertulia/internal/testing/testenv"
)

const (
	// Name is the only name that the DNS server resolves.
	Name = "chat.example.test"
	// Target is the address to which Pebble connects to validate Name, in place of port 443.
	Target = "127.0.0.1:" + targetPort

	targetPort   = "5001"
	acmeAddr     = "127.0.0.1:14000"
	adminAddr    = "127.0.0.1:15000"
	startTimeout = time.Minute
	pollEvery    = 10 * time.Millisecond // Pebble logs that it listens before it does, so Start has to poll
)

// Authority is a running Pebble behind a proxy. The proxy adds the faults that Pebble cannot produce.
type Authority struct {
	URL      string         // the ACME directory
	RootFile string         // PEM file with the certificate of URL
	Roots    *x509.CertPool // the content of RootFile
	Issuers  *x509.CertPool // verifies the certificates that Pebble issues

	Requests atomic.Int32 // counts all requests
	Down     atomic.Bool  // if set, every request is aborted
	Limited  atomic.Bool  // if set, new orders exceed a rate limit
}

// Start runs an authority until the test ends. Its certificates are valid for the given lifetime.
func Start(t *testing.T, lifetime time.Duration) *Authority {
	t.Helper()
	testenv.NeedsOwnNetwork(t)
	program, err := exec.LookPath("pebble")
	if err != nil {
		testenv.Lacks(t, "pebble is not here: .ci/packages test installs it")
	}
	dir := t.TempDir()
	a := &Authority{
		RootFile: filepath.Join(dir, "cert.pem"),
		Roots:    x509.NewCertPool(),
		Issuers:  x509.NewCertPool(),
	}
	transport := &http.Transport{TLSClientConfig: &tls.Config{RootCAs: a.Roots, MinVersion: tls.VersionTLS12}}
	t.Cleanup(transport.CloseIdleConnections)
	// The proxy keeps the Host header, from which Pebble builds the URLs in its answers.
	proxy := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "https", Host: acmeAddr})
	proxy.Transport = transport
	front := httptest.NewTLSServer(a.withFaults(proxy))
	t.Cleanup(front.Close)
	a.URL = front.URL + "/dir"
	a.Roots.AddCert(front.Certificate())

	// Pebble serves HTTPS with the same certificate as the proxy.
	key, err := x509.MarshalPKCS8PrivateKey(front.TLS.Certificates[0].PrivateKey)
	must(t, err)
	writePEM(t, a.RootFile, "CERTIFICATE", front.Certificate().Raw)
	writePEM(t, filepath.Join(dir, "key.pem"), "PRIVATE KEY", key)
	config := fmt.Appendf(nil, configFormat, acmeAddr, adminAddr, targetPort, int(lifetime.Seconds()))
	must(t, os.WriteFile(filepath.Join(dir, "pebble.json"), config, 0o600))
	startProcess(t, program, dir)

	client := &http.Client{Transport: transport}
	await(t, client, "https://"+acmeAddr+"/dir")
	issuerPEM := await(t, client, "https://"+adminAddr+"/roots/0")
	a.Issuers.AppendCertsFromPEM(issuerPEM)
	return a
}

// configFormat is the format string of Pebble's configuration file.
const configFormat = `{"pebble": {"listenAddress": %q, "managementListenAddress": %q,
		"certificate": "cert.pem", "privateKey": "key.pem", "tlsPort": %s, "certificateValidityPeriod": %d}}`

func writePEM(t *testing.T, file, blockType string, der []byte) {
	t.Helper()
	text := pem.EncodeToMemory(&pem.Block{Type: blockType, Bytes: der})
	must(t, os.WriteFile(file, text, 0o600))
}

// startProcess runs Pebble with the configuration in dir until the test ends. It logs Pebble's output if the test
// fails.
func startProcess(t *testing.T, program, dir string) {
	t.Helper()
	var output bytes.Buffer
	cmd := exec.CommandContext(t.Context(), program, "-config", "pebble.json", "-dnsserver", serveDNS(t))
	cmd.Dir = dir
	cmd.Stdout = &output
	cmd.Stderr = &output
	cmd.Env = []string{"PEBBLE_VA_NOSLEEP=1", "PEBBLE_WFE_NONCEREJECT=0", "PEBBLE_AUTHZREUSE=0"} // no random behaviour
	must(t, cmd.Start())
	t.Cleanup(func() {
		_ = cmd.Wait() // the end of the test's context has killed it
		if t.Failed() {
			t.Log(&output)
		}
	})
}

// withFaults returns a handler that counts requests, and passes them to pebble unless a.Down or a.Limited applies.
func (a *Authority) withFaults(pebble http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		a.Requests.Add(1)
		switch {
		case a.Down.Load():
			panic(http.ErrAbortHandler)
		case a.Limited.Load() && r.URL.Path == "/order-plz":
			w.Header().Set("Content-Type", "application/problem+json")
			w.WriteHeader(http.StatusTooManyRequests)
			fmt.Fprint(w, `{"type": "urn:ietf:params:acme:error:rateLimited", "status": 429, `+
				`"detail": "too many certificates"}`)
		default:
			pebble.ServeHTTP(w, r)
		}
	})
}

// Handshake connects to Target as a browser would, and returns the certificate if it is valid for Name.
func (a *Authority) Handshake(t *testing.T) (*x509.Certificate, error) {
	dialer := tls.Dialer{Config: &tls.Config{
		ServerName: Name,
		RootCAs:    a.Issuers,
		NextProtos: []string{"h2", "http/1.1"},
		MinVersion: tls.VersionTLS12,
	}}
	conn, err := dialer.DialContext(t.Context(), "tcp", Target)
	if err != nil {
		return nil, err
	}
	defer conn.Close()
	return conn.(*tls.Conn).ConnectionState().PeerCertificates[0], nil
}

// await returns the content of a URL as soon as its server accepts connections.
func await(t *testing.T, client *http.Client, address string) []byte {
	t.Helper()
	request, err := http.NewRequestWithContext(t.Context(), http.MethodGet, address, nil)
	must(t, err)
	poll := time.Tick(pollEvery)
	began := time.Now()
	for {
		response, err := client.Do(request)
		if err != nil && time.Since(began) < startTimeout {
			<-poll
			continue
		}
		must(t, err)
		body, err := io.ReadAll(response.Body)
		response.Body.Close()
		must(t, err)
		return body
	}
}

// serveDNS starts a DNS server that resolves Name to the loopback address, and returns the server's address.
func serveDNS(t *testing.T) string {
	t.Helper()
	conn, err := new(net.ListenConfig).ListenPacket(t.Context(), "udp", "127.0.0.1:0")
	must(t, err)
	server := &dns.Server{PacketConn: conn, Handler: dns.HandlerFunc(answerDNS)}
	var serving sync.WaitGroup
	serving.Go(func() { _ = server.ActivateAndServe() }) // it ends with an error when conn is closed
	t.Cleanup(func() {
		conn.Close()
		serving.Wait()
	})
	return conn.LocalAddr().String()
}

// answerDNS answers an A query for Name with the loopback address. Name has no other records, and no other name exists.
func answerDNS(w dns.ResponseWriter, query *dns.Msg) {
	reply := new(dns.Msg).SetReply(query)
	q := query.Question[0]
	switch {
	case q.Name != dns.Fqdn(Name):
		reply.Rcode = dns.RcodeNameError
	case q.Qtype == dns.TypeA:
		reply.Answer = []dns.RR{&dns.A{
			Hdr: dns.RR_Header{Name: q.Name, Rrtype: dns.TypeA, Class: dns.ClassINET},
			A:   net.IPv4(127, 0, 0, 1),
		}}
	}
	_ = w.WriteMsg(reply) // Pebble reports a missing reply
}

// must ends the test if err is not nil.
func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

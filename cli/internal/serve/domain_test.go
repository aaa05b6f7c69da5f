package serve

import (
	"bufio"
	"context"
	"crypto/tls"
	"io"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/cli/internal/command"
	"tertulia/client"
	"tertulia/internal/autotls"
	"tertulia/internal/testing/pebble"
	"tertulia/node"
)

// nowhere keeps a node that starts by mistake away from the real certificate authority.
const nowhere = "https://127.0.0.1:1/dir"

func TestADomainIsServedOnPort443UnlessWebNamesAnother(t *testing.T) {
	for listen, want := range map[string]string{"": ":443", "192.0.2.7:": "192.0.2.7:443", ":8443": ":8443"} {
		page, err := webFlags{domain: "Chat.Example.org", listen: listen}.setUp(t.TempDir(), noLog)
		if err != nil || page.place != (node.WebConfig{Listen: want, URL: "https://chat.example.org", TLS: true}) || page.server.Proxied || page.domain == nil {
			t.Errorf("%q: %+v, %v", listen, page, err)
		}
	}
	if page, err := (webFlags{}).setUp(t.TempDir(), noLog); err != nil || page.domain != nil || page.server.TLS != nil {
		t.Errorf("without a domain: %+v, %v", page, err)
	}
}

func TestWrongFlagsOfADomainAreUsageErrors(t *testing.T) {
	for args, want := range map[string]string{
		"--domain https://a.test":                   "is a URL",
		"--domain a.test:443":                       "has a port",
		"--domain *.a.test":                         "is a wildcard",
		"--domain a..test":                          "is not a valid DNS name",
		"--domain a.test --web-cert c --web-key k":  "cannot be combined with --web-cert",
		"--domain a.test --web-url https://a.test":  "cannot be used together",
		"--domain a.test --web 443":                 `--web address "443" is invalid`,
		"--domain a.test --acme-url http://ca.test": "must be an HTTPS URL",
		"--domain a.test --acme-root missing":       "cannot be read",
		"--domain a.test --acme-root domain.go":     "contains no certificate",
		"--domain a.test --relay":                   "does not serve",
		"":                                          "need --domain",
	} {
		status, _, told := commands.Run(t, append([]string{"--headless", "--data", t.TempDir(), "--acme-url", nowhere}, strings.Fields(args)...)...)
		if status != command.ExitUsage || !strings.Contains(told, want) || !strings.Contains(told, "hint: ") {
			t.Errorf("%s: exits %d, tells %s", args, status, told)
		}
	}
}

// runUntilLogged starts a node with --domain and the flag role, and returns once its log has a line about the certificate's
// state. That line must contain want. The node runs until stop is called or the test ends.
func runUntilLogged(t *testing.T, ca *pebble.Authority, role, dir, want string) (stop func()) {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	logged, log := io.Pipe()
	var tasks sync.WaitGroup
	tasks.Go(func() {
		defer log.Close()
		status := commands.RunIn(ctx, command.Env{Out: io.Discard, Err: log, Args: []string{
			"--headless", role, "--data", dir, "--no-mdns", "--no-dht", "--listen", "/ip4/127.0.0.1/tcp/0",
			"--domain", pebble.Name, "--web", pebble.Target, "--acme-url", ca.URL, "--acme-root", ca.RootFile,
		}})
		if status != command.ExitDone {
			t.Errorf("the node exits with %d", status)
		}
	})
	stop = func() {
		cancel()
		tasks.Wait()
	}
	t.Cleanup(stop)
	var line string
	for lines := bufio.NewScanner(logged); !strings.Contains(line, "certificate in use") && !strings.Contains(line, "cannot get") && lines.Scan(); {
		line = lines.Text()
		t.Log(line)
	}
	tasks.Go(func() { _, _ = io.Copy(io.Discard, logged) })
	if !strings.Contains(line, want) {
		t.Fatalf("the log does not say %q", want)
	}
	return stop
}

func phoneLink(t *testing.T, dir string) string {
	t.Helper()
	c, err := client.Local(dir)
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	address, err := c.OpenPhones(t.Context(), chat.PhoneOptions{Room: "lobby"})
	if err != nil {
		t.Fatal(err)
	}
	return address.URL
}

func TestAMemberServesThePageAtItsDomainAndKeepsTheCertificate(t *testing.T) {
	ca, dir := pebble.Start(t, 90*24*time.Hour), filepath.Join(t.TempDir(), "data")
	stop := runUntilLogged(t, ca, "--bootstrap", dir, "certificate in use") // no phone link exists yet
	first, err := ca.Handshake(t)
	if err != nil {
		t.Fatal(err)
	}
	if link := phoneLink(t, dir); !strings.HasPrefix(link, "https://"+pebble.Name+"/") {
		t.Errorf("the link is %s", link)
	}
	stop()

	ca.Down.Store(true)
	runUntilLogged(t, ca, "--bootstrap", dir, "certificate in use")
	browser := &http.Transport{TLSClientConfig: &tls.Config{ServerName: pebble.Name, RootCAs: ca.Issuers}, ForceAttemptHTTP2: true, DisableKeepAlives: true}
	page, err := (&http.Client{Transport: browser}).Get("https://" + pebble.Target)
	if err != nil {
		t.Fatal(err)
	}
	defer page.Body.Close()
	if page.StatusCode != http.StatusOK || page.Proto != "HTTP/1.1" || !page.TLS.PeerCertificates[0].Equal(first) {
		t.Errorf("after a restart: %s %s, with the certificate %v instead of %v", page.Proto, page.Status, page.TLS.PeerCertificates[0].SerialNumber, first.SerialNumber)
	}
}

func TestAMailboxServesThePageAtItsDomain(t *testing.T) {
	ca := pebble.Start(t, 90*24*time.Hour)
	runUntilLogged(t, ca, "--mailbox", filepath.Join(t.TempDir(), "data"), "certificate in use")
	browser := &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{ServerName: pebble.Name, RootCAs: ca.Issuers}, DisableKeepAlives: true}}
	answer, err := browser.Post("https://"+pebble.Target+"/tertulia/v1/open?to=nobody", "", nil)
	if err != nil {
		t.Fatal(err)
	}
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusBadGateway {
		t.Errorf("a page whose member is off gets %s", answer.Status)
	}
}

func TestAMemberRunsWhileTheAuthorityIsDown(t *testing.T) {
	ca, dir := pebble.Start(t, time.Hour), filepath.Join(t.TempDir(), "data")
	ca.Down.Store(true)
	runUntilLogged(t, ca, "--bootstrap", dir, "cause=authority")
	c, err := client.Local(dir)
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	if _, err := c.Send(t.Context(), chat.Draft{Room: "lobby", Text: "hello"}); err != nil {
		t.Error(err)
	}
	status, err := c.Status(t.Context())
	if err != nil || !slices.ContainsFunc(status.Warnings, func(w chat.Warning) bool {
		return w.Kind == chat.WarnCertificate && w.Cause == string(autotls.Authority) && w.Detail != "" && w.Hint != ""
	}) {
		t.Errorf("the status warns of %+v, %v", status.Warnings, err)
	}
}

//go:build e2e

package e2e

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/sha256"
	"crypto/x509"
	"encoding/base64"
	"encoding/pem"
	"net"
	"os"
	"strings"
	"testing"
	"time"
)

func TestAdministratorAdmitsRefusesAndRemovesPhoneUsers(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	h.ana.writes("For members only")
	h.host.command("rooms", "ask", "lobby", "on")
	knocks := func(name string) *webPage {
		t.Helper()
		p := h.opens(h.address, device{})
		p.givesName(name)
		eventually(t, "Ana is asked about "+name, func() bool { return strings.Contains(h.host.command("members", "requests", "lobby"), name) })
		p.sees(saying("status", "admin"))
		p.do("lacks", wording("For members only"))
		return p
	}
	isOut := func(p *webPage, why string) {
		t.Helper()
		p.sees(saying("status", why))
		p.do("reload")
		p.sees(saying("status", why))
		p.do("lacks", composer)
		p.do("lacks", wording("For members only"))
	}

	bia := knocks("Bia")
	bia.isAccessible("waiting")
	h.host.command("members", "accept", "lobby", "Bia")
	bia.sees(row("For members only"))
	caio := knocks("Caio")
	h.host.command("members", "refuse", "lobby", "Caio")
	isOut(caio, "did not let you in")
	caio.do("holds", `!document.querySelector(".spinner")`)
	dora := knocks("Dora")
	h.host.command("members", "accept", "lobby", "Dora")
	dora.writes("Thank you")
	h.ana.hearsFrom("Dora", "Thank you")

	h.host.command("members", "remove", "lobby", "Dora")
	isOut(dora, "You were removed")
	dora.isAccessible("removed")
	bia.writes("I am still in")
	h.ana.hearsFrom("Bia", "I am still in")

	h.host.phoneAddress("--mine") // keeps the port open
	h.host.command("phones", "revoke", h.host.phoneAddress("lobby").ID)
	isOut(bia, "This address is not valid any more.")
}

func TestOwnersPhoneCreatesInvitesToAndJoinsConversations(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	friend := h.village.laptop(2)
	theirs := friend.up("--bootstrap").Invite
	friend.command("rooms", "rename", "lobby", "Garden")
	h.ana.writes("A note in the lobby")
	p := h.opens(h.host.phoneAddress("--mine").URL, device{})
	rooms := named("navigation", "Conversations")
	p.sees(rooms.with(saying("button", "A note in the lobby")))
	p.isAccessible("conversations")

	p.taps(button("New conversation"))
	p.isAccessible("new conversation")
	p.do("fill", named("textbox", "Conversation name"), "Choir")
	p.taps(button("Create"))
	p.sees(saying("heading", "Choir"))
	p.writes("Who sings with me?")
	if l := h.host.has("Choir", "Who sings with me?"); l.Sender != "Ana" {
		t.Errorf("Ana's own phone writes as %q", l.Sender)
	}
	p.taps(button("Menu"), button("Invite"))
	p.sees(named("img", "QR code"))
	p.isAccessible("invite")
	friend.command("rooms", "join", ask[string](p, "value", named("textbox", "Invite link")))
	friend.has("Choir", "Who sings with me?")

	p.sees(openDialog.with(wording("need Tertulia on a computer")))
	p.taps(openDialog.with(button("Invite phones")))
	guest := h.joins(ask[string](p, "value", named("textbox", "Address for phones")), "Bia")
	guest.sees(row("Who sings with me?"))
	guest.do("lacks", button("Back"))
	p.taps(button("Stop"), named("dialog", "Stop this code?").with(button("Stop")))
	guest.sees(saying("status", "This address is not valid any more."))

	p.taps(button("Back"), button("Join with an invite"))
	p.do("fill", named("textbox", "Invite link"), theirs)
	p.taps(button("Join"))
	p.sees(saying("heading", "Garden"))
	p.writes("Thanks for the invite")
	friend.has("Garden", "Thanks for the invite")
}

func TestOpenStartsANodeAndHandsThePageToTheBrowser(t *testing.T) {
	t.Parallel()
	l := newVillage(t).laptop(0)
	// Like a browser, the script loads the page. It keeps the address and what it got.
	script := fileWith(t, "browser.mjs", []byte(`import { renameSync, writeFileSync } from "node:fs";
		const [, self, address] = process.argv;
		writeFileSync(self + ".part", address + "\n" + (await (await fetch(address)).text()));
		renameSync(self + ".part", self + ".got");`))
	cmd := l.inside(l.program(), "open", "--json", "--data", l.dir)
	open := start(t, []string{"BROWSER=" + findTool(t, "node", "nodejs") + " " + script}, cmd.Path, cmd.Args[1:]...)
	var got []byte
	eventually(t, "the browser has the page", func() bool {
		got, _ = os.ReadFile(script + ".got")
		return got != nil
	})
	address, page, _ := strings.Cut(string(got), "\n")
	if !strings.HasPrefix(address, "http://127.0.0.1:") || !strings.Contains(address, "#") || !strings.Contains(page, "<title>Tertulia</title>") {
		t.Errorf("the browser got %.200q from %q", page, address)
	}
	l.command("status")
	if status := open.stop(); status != 0 {
		t.Errorf("open ends with %d", status)
	}
}

// certificate makes one for an address. Chromium trusts it with the flag.
func certificate(t *testing.T, ip string) (certFile, keyFile, flag string) {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	must(t, err)
	template := &x509.Certificate{IPAddresses: []net.IP{net.ParseIP(ip)}, NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(time.Hour)}
	cert, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	must(t, err)
	private, err := x509.MarshalPKCS8PrivateKey(key)
	must(t, err)
	public, err := x509.MarshalPKIXPublicKey(key.Public())
	must(t, err)
	hash := sha256.Sum256(public)
	return fileWith(t, "cert.pem", pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: cert})),
		fileWith(t, "key.pem", pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: private})),
		"--ignore-certificate-errors-spki-list=" + base64.StdEncoding.EncodeToString(hash[:])
}

func TestWithACertificateThePageCanGoOnTheHomeScreen(t *testing.T) {
	t.Parallel()
	v := newVillage(t)
	host := v.laptop(0)
	cert, key, trust := certificate(t, "192.168.78.1")
	b := v.laptop(1).browser("chromium", trust)
	host.up("--bootstrap", "--web-cert", cert, "--web-key", key)
	ana := host.attach("Ana")
	address := host.phoneAddress("lobby").URL
	if !strings.HasPrefix(address, "https://192.168.78.1") {
		t.Fatalf("the address is %s", address)
	}
	p := b.joins(address, "Bia")
	p.writes("Over HTTPS")
	ana.hearsFrom("Bia", "Over HTTPS")
	p.do("holds", `isSecureContext && navigator.serviceWorker.getRegistration().then((r) => r?.active?.state === "activated")`)
	manifest := ask[struct {
		Errors  []string
		Display string
		Icons   []any
	}](p, "manifest")
	if len(manifest.Errors) > 0 || manifest.Display != "standalone" || len(manifest.Icons) == 0 {
		t.Errorf("the manifest is %+v", manifest)
	}

	// The worker opens the page while the node is away.
	host.stop()
	p.do("close")
	p.do("open", address)
	p.writes("While the node was away")
	host.up("--web-cert", cert, "--web-key", key)
	host.has("lobby", "While the node was away")
	host.oneAuthor("Over HTTPS", "While the node was away")
}

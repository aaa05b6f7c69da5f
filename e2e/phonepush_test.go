//go:build e2e && linux

package e2e

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"net"
	"net/http"
	"os"
	"runtime"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"tertulia/internal/web/webpush/pushtest"
)

const pushHost = "fcm.googleapis.com"

// mockPushFor runs a push service on the loopback interface of a namespace. For the member in that namespace, and for
// nobody else, the name of a real service resolves to it and its certificate is trusted.
func mockPushFor(m *member, namespace string, service *pushtest.Service) {
	t := m.t
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	must(t, err)
	template := &x509.Certificate{DNSNames: []string{pushHost}, NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(time.Hour)}
	cert, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	must(t, err)
	server := &http.Server{Handler: service, TLSConfig: &tls.Config{Certificates: []tls.Certificate{{Certificate: [][]byte{cert}, PrivateKey: key}}}}
	listener := listenIn(t, namespace, "127.0.0.1:443")
	go server.ServeTLS(listener, "", "")
	t.Cleanup(func() { server.Close() })
	hosts := fileWith(t, "hosts", []byte("127.0.0.1 localhost "+pushHost+"\n"))
	root := fileWith(t, "root.pem", pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: cert}))
	m.within = append(m.within, "unshare", "--mount", "sh", "-c", `mount --bind "$0" /etc/hosts && exec "$@"`, hosts, "env", "SSL_CERT_FILE="+root, "NO_PROXY=*")
}

// listenIn opens a TCP port in a network namespace.
func listenIn(t *testing.T, namespace, address string) (l net.Listener) {
	t.Helper()
	must(t, inNamespace(namespace, func() (err error) {
		l, err = net.Listen("tcp", address)
		return err
	}))
	return l
}

// inNamespace calls open, whose sockets then belong to a network namespace.
func inNamespace(namespace string, open func() error) error {
	handle, err := os.Open("/run/netns/" + namespace)
	if err != nil {
		return err
	}
	defer handle.Close()
	done := make(chan error)
	go func() {
		runtime.LockOSThread() // never unlocked, so the thread ends with this goroutine
		err := unix.Setns(int(handle.Fd()), unix.CLONE_NEWNET)
		if err == nil {
			err = open()
		}
		done <- err
	}()
	return <-done
}

// joinsWithPush is like joins, in a browser that allows notifications.
func (b *browser) joinsWithPush(address, name string) *webPage {
	b.t.Helper()
	p := b.opens("about:blank", device{})
	p.mayAsk(address)
	p.do("allowPush")
	p.do("open", address)
	p.givesName(name)
	p.sees(composer)
	p.do("holds", `navigator.serviceWorker.ready.then(() => true)`)
	return p
}

// subscribes answers the page's request for a subscription, and waits until the node has accepted it.
func (p *webPage) subscribes(service *pushtest.Service) *pushtest.Browser {
	p.t.Helper()
	key := strings.NewReplacer("+", "-", "/", "_", "=", "").Replace(ask[string](p, "serverKey"))
	b := service.Subscribe(pushHost, key)
	p.do("supply", b)
	p.taps(part{{Role: "button", Begins: "(Menu|Settings)$"}}, button("Notifications"))
	p.sees(wording("Notifications are encrypted"))
	p.isAccessible("the choice of notifications")
	p.do("press", "Escape")
	return b
}

// isNotified passes the next push from the service to the page's worker, which must show it with a text.
func (p *webPage) isNotified(b *pushtest.Browser, text string) {
	p.t.Helper()
	select {
	case push := <-b.Pushes:
		var note struct{ Text string }
		if must(p.t, json.Unmarshal(push.Payload, &note)); note.Text != text {
			p.t.Fatalf("got the push %s, want %q", push.Payload, text)
		}
		p.do("deliver", string(push.Payload))
		p.do("notification", text)
	case <-time.After(patience):
		p.t.Fatalf("no push with %q", text)
	}
}

func TestALockedPhoneIsNotifiedThroughTheMailboxAfterARestartAndAFailover(t *testing.T) {
	t.Parallel()
	v := newVillage(t)
	service := &pushtest.Service{T: t}
	box, host, second := v.laptop(0), v.laptop(1), v.laptop(2)
	mockPushFor(host.member, host.namespace, service)
	mockPushFor(second.member, second.namespace, service)
	cert, key, trust := certificate(t, "192.168.78.1")
	chromium := v.laptop(3).browser("chromium", trust)
	host.up("--bootstrap")
	ana := host.attach("Ana")
	host.uses(box.up("--mailbox", "--web", "192.168.78.1:8443", "--web-cert", cert, "--web-key", key).Mailbox, true)
	address := host.phoneAddress("lobby").Anywhere

	p := chromium.joinsWithPush(address, "Bia")
	p.taps(button("Menu"), button("Turn notifications on"), named("radio", "Mentions, replies and votes"))
	atAna := p.subscribes(service)
	p.do("close")
	ana.writes("Nothing special")
	ana.writes("Hello @Bia")
	p.isNotified(atAna, "Ana: Hello @Bia")

	host.kill()
	host.up()
	ana = host.attach("Ana")
	ana.writes("@Bia, after the restart")
	p.isNotified(atAna, "Ana: @Bia, after the restart")
	opened := ask[string](p, "tapNotification", "Ana: @Bia, after the restart")
	p.do("open", opened)
	p.sees(row("after the restart"))

	second.up("--join", strings.TrimSpace(host.command("invite", "lobby")))
	second.joined()
	bruno := second.attach("Bruno")
	eventually(t, "Bruno's tunnel", func() bool { return second.phoneAddress("lobby").Anywhere != "" })
	p.do("holds", `Object.entries(localStorage).some(([key, value]) => key.endsWith("/others") && value.includes("Bruno"))`)
	host.kill()
	atBruno := p.subscribes(service) // the stand-in refuses this unless the page has ended its subscription at Ana
	p.do("hide", true)
	bruno.writes("@Bia, through Bruno")
	p.isNotified(atBruno, "Bruno: @Bia, through Bruno")
	p.do("endSubscription")
	p.do("notification", "Notifications have stopped. Open the page to renew them.")

	p.do("hide", false)
	p.taps(button("Menu"), button("Forget me"), openDialog.with(button("Forget me")))
	p.erases(atBruno.Endpoint)
	p.do("holds", `navigator.serviceWorker.getRegistrations().then((all) => all.length === 1)`)
}

func TestATapOnANotificationOpensItsConversationOnTheOwnersPage(t *testing.T) {
	t.Parallel()
	v := newVillage(t)
	service := &pushtest.Service{T: t}
	host := v.laptop(0)
	mockPushFor(host.member, host.namespace, service)
	cert, key, trust := certificate(t, "192.168.78.1")
	chromium := v.laptop(1).browser("chromium", trust)
	host.up("--bootstrap", "--web-cert", cert, "--web-key", key)
	host.attach("Ana")
	caio := chromium.joins(host.phoneAddress("lobby").URL, "Caio")
	host.command("rooms", "create", "Other")

	p := chromium.opens("about:blank", device{})
	address := host.phoneAddress("--mine").URL
	p.mayAsk(address)
	p.do("allowPush")
	p.do("open", address)
	p.sees(button("Settings"))
	p.do("holds", `navigator.serviceWorker.ready.then(() => true)`)
	p.taps(button("Settings"), button("Turn notifications on"), named("radio", "All messages"))
	b := p.subscribes(service)
	for i, leave := range []func(){func() { p.do("close") }, func() { p.taps(button("Back")); p.do("hide", true) }} {
		leave()
		text := fmt.Sprint("Question ", i, " for @Ana")
		caio.writes(text)
		p.isNotified(b, "Caio: "+text)
		opened := ask[string](p, "tapNotification", "Caio: "+text)
		if closed := i == 0; closed != (opened != "") {
			t.Fatalf("tap %d opens %q", i, opened)
		} else if closed {
			p.do("open", opened)
		} else {
			p.do("hide", false)
		}
		p.sees(row(text), composer)
	}
	p.taps(button("Menu"), button("Notifications"), button("Turn notifications off"))
	p.erases(b.Endpoint)
}

func TestTheMenuExplainsMissingNotificationsAndOffersTheHomeScreen(t *testing.T) {
	t.Parallel()
	h := newSecureHall(t)
	p := h.joinsWithPush(h.address, "Bia")
	p.taps(button("Menu"), button("Turn notifications on"), named("radio", "All messages"))
	ask[string](p, "serverKey")
	p.do("hide", true)
	p.do("supply", nil)
	p.sees(saying("status", "only while this page is open"))
	h.ana.writes("Without push")
	p.do("holds", `shown.includes("Ana: Without push")`)
	p.do("hide", false)

	p.taps(button("Menu"), button("Add to home screen"))
	p.sees(wording("Open your browser’s menu"))
	p.do("press", "Escape")
	p.do("evaluate", `dispatchEvent(Object.assign(new Event("beforeinstallprompt"), { prompt: () => (window.prompted = true) }))`)
	p.taps(button("Menu"), button("Add to home screen"))
	p.do("holds", "window.prompted")

	h.host.stop()
	h.host.up()
	plain := h.joins(h.host.phoneAddress("lobby").URL, "Caio")
	plain.taps(button("Menu"), button("Turn notifications on"))
	plain.sees(wording("Notifications need an https address"))
}

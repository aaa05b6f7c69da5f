//go:build e2e

package e2e

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/testing/testenv"
	"tertulia/internal/web/webtest"
)

func TestPhoneLeavingForHomeContinuesThroughMailbox(t *testing.T) {
	t.Parallel()
	wifi := newVillage(t)
	host, phone := wifi.laptop(0), wifi.laptop(1)
	box := wifi.open().member("box")
	boxIP := fmt.Sprintf("192.0.0.%d", 128+wifi.houses)
	cert, key, trust := certificate(t, boxIP)
	chromium := phone.browser("chromium", trust)
	wifi.route(phone.namespace, strictRouter) // mobile data
	phone.ip("-6", "address", "flush", "dev", "cable")
	host.ip("route", "del", "default")
	wifi.route(host.namespace, strictRouter)
	second := wifi.behind(strictRouter).member("bruno")

	host.up("--bootstrap", "--web", "192.168.78.1:8080")
	ana := host.attach("Ana")
	boxFlags := []string{"--web", boxIP + ":8443", "--web-cert", cert, "--web-key", key}
	host.uses(box.up(append(boxFlags, "--mailbox")...).Mailbox, true)
	second.up("--join", strings.TrimSpace(host.command("invite", "lobby")))
	second.joined()
	bruno := second.attach("Bruno")
	address := host.phoneAddress("lobby")
	if !strings.HasPrefix(address.Anywhere, "https://"+boxIP+":8443/#") {
		t.Fatalf("the address from anywhere is %q", address.Anywhere)
	}

	p := chromium.joins(address.URL, "Bia")
	p.mayAsk(address.Anywhere)
	p.movesAfter(time.Second)
	p.writes("On the Wi-Fi")
	p.sees(row("On the Wi-Fi").with(named("img", "Delivered")))
	p.taps(button("Menu"))
	p.sees(button("Use from anywhere"))
	p.taps(button("Turn notifications on"))
	p.sees(named("dialog", "Use from anywhere"))
	p.do("press", "Escape")

	p.starts("Poll", "Question", "Lunch?")
	p.do("fill", named("textbox", "Option 1"), "Soup")
	p.do("fill", named("textbox", "Option 2"), "Salad")
	p.taps(button("Create"))
	p.sees(choice("radio", "Soup"))
	votedOnce := func(at *member) {
		t.Helper()
		p.sees(row("Lunch?").with(wording("1 vote")))
		p.do("holds", `document.querySelector('[aria-checked="true"]').textContent.includes("Soup")`)
		eventually(t, "one vote at "+at.name, func() bool {
			return strings.Contains(at.command("cards", "lobby", "--json"), `"counts":[1,0],"names":[["Bia"],[]],"voted":1`)
		})
	}

	// The vote is cast while the phone changes its network.
	phone.plug(false)
	p.taps(choice("radio", "Soup"))
	p.writes("On the way")
	p.do("fill", composer, "Half a thought")
	ana.hearsFrom("Bia", "On the way")
	p.do("holds", `location.protocol === "https:" && document.querySelector(".composer textarea")?.value === "Half a thought"`)
	votedOnce(host.member)
	p.writes("At home")
	bruno.hearsFrom("Bia", "At home")
	content := []byte(strings.Repeat("a large secret file ", 100_000))
	p.sendsFile("Files", fileWith(t, "plan.txt", content), "The plan")
	ana.hearsFrom("Bia", "The plan")

	// The other member is reachable for the phone only through the mailbox.
	eventually(t, "Bruno's tunnel", func() bool { return second.phoneAddress("lobby").Anywhere != "" })
	p.do("holds", `Object.entries(localStorage).some(([key, value]) => key.endsWith("/others") && value.includes("Bruno"))`)
	host.kill()
	p.writes("Through Bruno")
	bruno.hearsFrom("Bia", "Through Bruno")
	votedOnce(second)
	p.stores(`"text":"Through Bruno","body"`)

	// A newcomer of Bruno's learns the way to Ana although she is off.
	late := chromium.joins(second.phoneAddress("lobby").Anywhere, "Lia")
	late.do("holds", `Object.entries(localStorage).some(([key, value]) => key.endsWith("/others") && value.includes("Ana"))`)
	second.stop()
	p.sees(saying("status", "The computers that serve this conversation are off"))
	p.writes("While nobody was on")
	p.do("holds", `navigator.serviceWorker.getRegistration().then((r) => r?.active?.state === "activated")`)
	box.kill()
	p.do("reload")
	p.sees(row("At home"), row("While nobody was on").with(waiting))

	box.up(boxFlags...)
	host.up("--web", "192.168.78.1:8080")
	ana = host.attach("Ana")
	ana.hearsFrom("Bia", "While nobody was on")
	late.writes("Through Ana")
	ana.hearsFrom("Lia", "Through Ana")
	all := []string{"On the Wi-Fi", "On the way", "At home", "Through Bruno", "While nobody was on"}
	p.showsOnce(all...)
	eventually(t, "Ana has all messages", func() bool { return strings.Contains(host.command("history", "lobby", "--tentative"), "Through Bruno") })
	host.oneAuthor(all...)
	votedOnce(host.member)
	box.knowsNoneOf(append(all, "Lunch?")...)

	p.taps(button("Menu"), button("Forget me"), openDialog.with(button("Forget me")))
	p.sees(wording("This browser still remembers you at 192.168.78.1:8080."))
}

// roomOfPhones returns the id of the lobby, which a page names to a mailbox.
func (m *member) roomOfPhones() string {
	m.t.Helper()
	var address struct {
		RoomID string `json:"room_id"`
	}
	must(m.t, json.Unmarshal([]byte(m.command("phones", "lobby", "--json")), &address))
	return address.RoomID
}

func TestAPhoneIsToldWhichLimitOfTheMailboxKeepsItOut(t *testing.T) {
	t.Parallel()
	v := newVillage(t)
	box, host := v.laptop(0), v.laptop(1)
	chromium := v.laptop(2).browser("chromium")
	host.up("--bootstrap")
	host.uses(box.up("--mailbox", "--web", "192.168.78.1:8080").Mailbox, false)
	ana := host.attach("Ana")
	address := host.phoneAddress("lobby").Anywhere
	_, code, _ := strings.Cut(address, "#")
	p := chromium.joins(address, "Bia")
	p.do("close")

	// A program on the phone's computer opens channels until it is refused, and keeps them.
	const crowd = `const open = () => fetch(process.argv[1], { method: "POST", body: new Uint8Array(32).fill(9) });
		(async () => {
			globalThis.kept = [];
			do kept.push(await open()); while (kept.at(-1).ok);
			console.log(JSON.stringify({ event: "full" }));
		})()`
	url := "http://192.168.78.1:8080/tertulia/v1/open?to=" + code[:chat.PhoneCodeKey] + "&room=" + host.roomOfPhones()
	words := slices.Concat(chromium.laptop.within, []string{findTool(t, "node", "nodejs"), "-e", crowd, url})
	others := start(t, nil, words[0], words[1:]...)
	others.next("the refusal", event("full"))
	p.do("open", address)
	p.sees(saying("status", "Too many phones on your network are in this conversation."))
	p.writes("Once there is room")
	must(t, others.cmd.Process.Kill())
	ana.hearsFrom("Bia", "Once there is room")
}

// TestMeasureForwarding prints the memory that a mailbox needs for each forwarded phone, and the time of a call
// through the mailbox beside that of a direct call to the same member.
func TestMeasureForwarding(t *testing.T) {
	n := *phonesMeasured
	if n == 0 {
		t.Skip("make anywhere runs it")
	}
	testenv.NeedsOwnNetwork(t)
	box, host := newMember(t, "box"), newMember(t, "n1")
	cert, key, _ := certificate(t, "127.0.0.1")
	host.up("--bootstrap", "--web", fmt.Sprintf("127.0.0.1:%d", freePort(t)))
	host.uses(box.up("--mailbox", "--web", fmt.Sprintf("127.0.0.1:%d", freePort(t)), "--web-cert", cert, "--web-key", key).Mailbox, false)
	host.say("Ana", "here", 1)
	address := host.phoneAddress("lobby")
	room := host.roomOfPhones()
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	open := func(url, name string) *webtest.Page {
		p, err := webtest.Open(ctx, url, webtest.Person{Name: name, Room: room, Client: trustingClient(t, cert)})
		must(t, err)
		must(t, p.Until(func() bool { return p.Aim.Kind != "" }))
		return p
	}
	var reading sync.WaitGroup
	stay := func(p *webtest.Page) {
		reading.Go(func() {
			if err := p.Until(func() bool { return false }); ctx.Err() == nil {
				t.Errorf("a phone was disconnected: %v", err)
			}
		})
		reading.Go(func() { // a node closes a channel that is silent for a minute
			for beats := time.Tick(20 * time.Second); ctx.Err() == nil; {
				select {
				case <-beats:
					_ = p.Say(nil) // the reader reports a failure
				case <-ctx.Done():
				}
			}
		})
	}
	defer reading.Wait()
	defer cancel()
	stay(open(address.Anywhere, "First")) // what only the first phone costs is not counted
	before := memory(t, box.cmd.Process.Pid)
	for i := range n {
		stay(open(address.Anywhere, fmt.Sprint("Phone ", i)))
	}
	direct, forwarded := open(address.URL, "Direct"), open(address.Anywhere, "Forwarded")
	var took [2][]time.Duration
	for range 100 {
		for i, p := range []*webtest.Page{direct, forwarded} {
			began := time.Now()
			_, err := p.Call(webtest.Object{"call": "mention", "text": "nobody"})
			must(t, err)
			took[i] = append(took[i], time.Since(began))
		}
		time.Sleep(60 * time.Millisecond) // stays below the rate limit of calls
	}
	median := func(all []time.Duration) time.Duration { return slices.Sorted(slices.Values(all))[len(all)/2] }
	t.Logf("%d phones: %.3f MB each at the mailbox; a call takes %s directly and %s through the mailbox (medians)",
		n, float64(memory(t, box.cmd.Process.Pid)-before)/float64(n), median(took[0]), median(took[1]))
}

// trustingClient returns an HTTP client with connections of its own, which trusts the certificate in a file.
func trustingClient(t *testing.T, certFile string) *http.Client {
	t.Helper()
	text, err := os.ReadFile(certFile)
	must(t, err)
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(text)
	return &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}, ForceAttemptHTTP2: true}}
}

//go:build e2e && linux

package e2e

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"sync"
	"testing"

	"tertulia/chat"
	"tertulia/internal/web/webtest"
)

// Not parallel, because the crowd takes both processors while it joins.
func TestAPageInACrowdStaysConnectedWithSlowHeartbeats(t *testing.T) {
	const crowd = 2000
	h := newHall(t, "chromium")
	p := h.joins(h.address, "Bia")
	urls := []string{h.address}
	for range crowd / (chat.MaxPhonePeople - 1) {
		urls = append(urls, h.host.phoneAddress("lobby", "--expires", "1h").URL)
	}
	var joining sync.WaitGroup
	for i := range crowd {
		from := &net.Dialer{LocalAddr: &net.TCPAddr{IP: net.IPv4(127, 1, byte(i/250), byte(i%250+1))}}
		dial := func(ctx context.Context, network, address string) (c net.Conn, err error) {
			err = inNamespace(h.host.namespace, func() (err error) {
				c, err = from.DialContext(ctx, network, address)
				return err
			})
			return c, err
		}
		joining.Go(func() {
			who := webtest.Person{Name: fmt.Sprint("Pupil ", i), Client: &http.Client{Transport: &http.Transport{DialContext: dial}}}
			pupil, err := webtest.Open(t.Context(), urls[i%len(urls)], who)
			if err == nil {
				err = pupil.Until(func() bool { return pupil.Aim.Kind != "" })
			}
			if err != nil {
				t.Errorf("pupil %d: %v", i, err)
				return
			}
			beat(pupil)
		})
	}
	if joining.Wait(); t.Failed() {
		t.FailNow()
	}
	p.sees(wording("2,002 members"))
	p.do("lacks", button("Newest messages")) // the notices of the joins have not pushed the page away from the end

	// A request is listed once it has ended, so a listed "open" is a lost connection.
	p.do("holds", `(performance.clearResourceTimings(), true)`)
	const ended = `performance.getEntriesByType("resource").filter((r) => r.name.includes(%q))`
	p.do("holds", fmt.Sprintf(ended+`.some((r, i, all) => i > 0 && r.startTime - all[i - 1].startTime > 8500)`, "/say"))
	h.ana.writes("Can you all hear me?")
	p.sees(row("Can you all hear me?"))
	p.do("holds", fmt.Sprintf(ended+`.length === 0`, "/open"))
}

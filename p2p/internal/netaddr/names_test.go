package netaddr

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strings"
	"testing"
	"testing/synctest"

	ma "github.com/multiformats/go-multiaddr"
)

func TestDNSNameUsesListenPortsUnlessItSpecifiesAPort(t *testing.T) {
	for name, want := range map[string]string{
		"Box.Example.org.":      "[/dns/box.example.org/tcp/4001 /dns/box.example.org/udp/4002/quic-v1]",
		"box.example.org:14001": "[/dns/box.example.org/tcp/14001 /dns/box.example.org/udp/14001/quic-v1]",
	} {
		o := &Own{Name: name}
		o.ListensOn([]ma.Multiaddr{ma.StringCast("/ip4/0.0.0.0/udp/4002/quic-v1"), ma.StringCast("/ip4/0.0.0.0/tcp/4001"), ma.StringCast("/ip6/::/tcp/4001")})
		if got := fmt.Sprint(o.named()); got != want {
			t.Errorf("%s gives %s", name, got)
		}
	}
	for _, bad := range []string{"", "192.0.2.1", "::1", "https://example.org", "a b", "a/tcp/1", "a..b", "a:", "a:0", "a:70000", strings.Repeat("a.", MaxName) + "org"} {
		if _, _, err := SplitName(bad); err == nil {
			t.Errorf("%q passes for a name", bad)
		}
	}
}

func TestResolverRequeriesOnEachDialWithoutBlockingOnSilentServer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		answers := make(chan string, 1)
		r := NewResolver(func(ctx context.Context, _ string) ([]net.IPAddr, error) {
			select {
			case ip := <-answers:
				return []net.IPAddr{{IP: net.ParseIP(ip)}}, nil
			case <-ctx.Done():
				if errors.Is(ctx.Err(), context.DeadlineExceeded) {
					t.Error("a dial has waited for the whole query")
				}
				return nil, ctx.Err()
			}
		}, func(query func(context.Context)) { go query(t.Context()) })
		for _, step := range []struct{ answer, want string }{
			{"", "[]"},
			{"192.0.2.1", "[{192.0.2.1 }]"}, // the late answer to the first query
			{"192.0.2.2", "[{192.0.2.2 }]"},
			{"", "[{192.0.2.2 }]"},
		} {
			if step.answer != "" {
				answers <- step.answer
				synctest.Wait()
			}
			if ips, _ := r.LookupIPAddr(t.Context(), "box.test"); fmt.Sprint(ips) != step.want {
				t.Errorf("after the answer %q, a dial gets %v", step.answer, ips)
			}
			synctest.Wait()
		}
	})
}

package nat

import (
	"context"
	"errors"
	"iter"
	"log/slog"
	"math/rand/v2"
	"net/netip"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	ma "github.com/multiformats/go-multiaddr"

	"tertulia/p2p/internal/netwatch"
)

var (
	listenTCP  = ma.StringCast("/ip4/0.0.0.0/tcp/4001")
	listenQUIC = ma.StringCast("/ip4/0.0.0.0/udp/4001/quic-v1")
)

type fakeRouter struct {
	taken       uint16        // an external port of another computer
	substitutes bool          // grants a random port instead of the taken one, as NAT-PMP does
	delay       time.Duration // between the answer to a search and being usable

	mu      sync.Mutex
	ip      string // "" while the router is off
	mapped  map[port]uint16
	changes int // reported by the PortMap
}

func (r *fakeRouter) setIP(ip string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.ip = ip
}

func (r *fakeRouter) externalIP(context.Context) (netip.Addr, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return netip.ParseAddr(r.ip)
}

func (r *fakeRouter) add(_ context.Context, p port, wanted uint16) (uint16, error) {
	if wanted == r.taken {
		if !r.substitutes {
			return 0, errors.New("conflict")
		}
		wanted = 50_000 + rand.N[uint16](10_000)
	}
	r.mapped[p] = wanted
	return wanted, nil
}

func (r *fakeRouter) remove(_ context.Context, p port, _ uint16) { delete(r.mapped, p) }

func (r *fakeRouter) find(ctx context.Context, answered func()) iter.Seq[router] {
	return func(yield func(router) bool) {
		if _, err := r.externalIP(ctx); err != nil {
			time.Sleep(searchTimeout)
			return
		}
		answered()
		time.Sleep(r.delay)
		yield(r)
	}
}

// start runs a PortMap behind the router, and waits as an invite does.
func (r *fakeRouter) start(t *testing.T) (p *PortMap, stop func()) {
	r.mapped = map[port]uint16{}
	p = NewPortMap(func() netwatch.State { return nil }, slog.New(slog.DiscardHandler))
	p.find = r.find
	ctx, cancel := context.WithCancel(t.Context())
	var running sync.WaitGroup
	running.Go(func() { p.Run(ctx, []ma.Multiaddr{listenTCP, listenQUIC}, func() { r.changes++ }) })
	stop = func() {
		cancel()
		running.Wait()
	}
	t.Cleanup(stop)
	p.Await(ctx)
	return p, stop
}

func wantMapping(t *testing.T, p *PortMap, listen ma.Multiaddr, want string) {
	t.Helper()
	if got := p.GetMapping(listen).String(); got != want {
		t.Errorf("%s is mapped to %q, want %q", listen, got, want)
	}
}

func TestExternalPortIsTheSameAtEachStart(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for r, want := range map[*fakeRouter]string{
			{ip: "1.2.3.4"}:                                 "4001",
			{ip: "1.2.3.4", taken: 4001}:                    "5025",
			{ip: "1.2.3.4", taken: 4001, substitutes: true}: "5025",
		} {
			for range 2 {
				p, stop := r.start(t)
				wantMapping(t, p, listenTCP, "/ip4/1.2.3.4/tcp/"+want)
				wantMapping(t, p, listenQUIC, "/ip4/1.2.3.4/udp/"+want+"/quic-v1")
				stop()
				if len(r.mapped) > 0 {
					t.Errorf("mappings remain after the stop: %v", r.mapped)
				}
			}
		}
	})
}

func TestNewExternalAddressIsReportedOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := &fakeRouter{ip: "1.2.3.4"}
		p, stop := r.start(t)
		r.setIP("1.2.3.5")
		time.Sleep(renewEvery + time.Second)
		wantMapping(t, p, listenTCP, "/ip4/1.2.3.5/tcp/4001")
		time.Sleep(time.Hour)
		stop()
		if r.changes != 2 {
			t.Errorf("%d changes were reported for two addresses", r.changes)
		}
	})
}

func TestUnusableExternalAddressIsNotAdvertised(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for _, ip := range []string{"100.64.0.7", "192.0.0.2", "0.0.0.0", "127.0.0.1", "2a00::1"} {
			p, _ := (&fakeRouter{ip: ip}).start(t)
			wantMapping(t, p, listenTCP, "")
		}
	})
}

func TestAwaitWaitsLongerOnlyForARouterThatAnswered(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p, _ := (&fakeRouter{ip: "1.2.3.4", delay: 2 * answerGrace}).start(t)
		wantMapping(t, p, listenTCP, "/ip4/1.2.3.4/tcp/4001")

		began := time.Now()
		p, _ = new(fakeRouter).start(t)
		p.Await(t.Context())
		if waited := time.Since(began); waited != answerGrace {
			t.Errorf("without a router, two invites waited for %v", waited)
		}
	})
}

func TestRouterIsSearchedAgainAfterAnOutageAndInANewNetwork(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := &fakeRouter{ip: "1.2.3.4"}
		p, _ := r.start(t)
		r.setIP("")
		time.Sleep(2 * renewEvery)
		wantMapping(t, p, listenTCP, "")

		r.setIP("1.2.3.4")
		time.Sleep(routerFirst)
		wantMapping(t, p, listenTCP, "/ip4/1.2.3.4/tcp/4001")

		r.setIP("5.6.7.8")
		p.Renew()
		synctest.Wait()
		wantMapping(t, p, listenTCP, "/ip4/5.6.7.8/tcp/4001")
	})
}

func TestPortThatIsBoundToAnotherAddressThanTheDefaultRoutesIsNotMapped(t *testing.T) {
	state := netwatch.State{
		{Prefix: netip.MustParsePrefix("192.168.1.5/24"), Kind: netwatch.Default},
		{Prefix: netip.MustParsePrefix("10.8.0.1/24"), Kind: netwatch.Physical},
	}
	atHome, inVPN := ma.StringCast("/ip4/192.168.1.5/tcp/4002"), ma.StringCast("/ip4/10.8.0.1/tcp/4003")
	if got := portsOf(onRoutes([]ma.Multiaddr{listenTCP, atHome, inVPN}, state)); !slices.Equal(got, []port{{"tcp", 4001}, {"tcp", 4002}}) {
		t.Errorf("the ports are %v", got)
	}
}

package rendezvous

import (
	"context"
	"math/rand/v2"
	"net/netip"
	"time"

	"golang.org/x/time/rate"

	"tertulia/p2p/internal/mainline"
)

// If exactly one of two routers randomises ports, the node behind it opens many ports towards the other node. The other node
// sweeps: it sends probes to random ports, until one of them hits. With 256 open ports, that takes 175 probes at the median.

const (
	openedPorts = 256
	maxOpeners  = 2 // punches that have their ports open at once, because routers have small tables

	// Some networks take a sweep for a port scan. These limits apply to all sweeps of a node together.
	sweepInterval = 10 * time.Millisecond // between two probes
	sweepRefill   = 2 * time.Second       // after which the allowance grows by one probe
	sweepBurst    = 10_000                // the largest allowance

	sweepDuration = 24 * time.Second // so a round has at most 2,400 probes
	sweepRounds   = 3                // after which a pair gets only normal probes, until one of the two moves or restarts
	// sweepDelay lets a normal probe succeed first, and lets the answer reach the device that must open its ports.
	sweepDelay = 1500 * time.Millisecond

	lowestRandomPort = 1024
)

// portTTLs has the TTLs of the first packets from each opened port, 4 s apart. Only the normal TTL, which follows, passes any number
// of routers of a mobile network. It comes last, because a packet that reaches a careless router (punch.go) spoils the rest of the sweep.
var portTTLs = []int{3, 3, 3, 6}

// sweepLimits is shared by the punches of a Finder.
type sweepLimits struct {
	pace      *rate.Limiter
	allowance *rate.Limiter
	openers   chan struct{} // a semaphore
}

func newSweepLimits() sweepLimits {
	return sweepLimits{
		pace:      rate.NewLimiter(rate.Every(sweepInterval), 1),
		allowance: rate.NewLimiter(rate.Every(sweepRefill), sweepBurst),
		openers:   make(chan struct{}, maxOpeners),
	}
}

// startSweep starts this node's part of a sweep, if the routers need one. It returns how long that part lasts, or 0.
func (p *punch) startSweep(ctx context.Context) time.Duration {
	p.stopSweep()
	own, peer := p.f.cfg.DHT.Mapping(), p.peer
	isNeeded := own.RandomPorts != peer.randomPorts() && own.Public.Addr() != peer.public.Addr()
	if !isNeeded || !peer.sweeps || !peer.public.Addr().Is4() || !mainline.IsPublic(peer.public.Addr()) || p.rounds >= sweepRounds {
		return 0
	}
	ctx, p.stopSweep = context.WithTimeout(ctx, sweepDelay+sweepDuration)
	packet := p.f.probeFor(peer)
	p.f.tasks.Go(func() {
		sleep(ctx, sweepDelay, nil)
		if own.RandomPorts {
			p.openPorts(ctx, packet, peer)
		} else {
			p.f.sweep(ctx, packet, peer)
		}
	})
	return sweepDelay + sweepDuration
}

// openPorts opens many ports of this node's router towards the device, and waits until a probe of the device's sweep reaches one.
// It then signals p.probed, so that the punch dials through that port.
func (p *punch) openPorts(ctx context.Context, packet probe, peer record) {
	f := p.f
	select {
	case f.sweeps.openers <- struct{}{}:
		defer func() { <-f.sweeps.openers }()
	case <-ctx.Done():
	}
	if ctx.Err() != nil || f.cfg.Network.Connected(peer.device) {
		return
	}
	f.punchBytes.Add(openedPorts * probeBytes)
	if err := f.cfg.Network.OpenPorts(ctx, packet[:], peer.public, openedPorts, portTTLs); err != nil {
		f.cfg.Log.Debug("no opened port was hit", "addr", peer.public, "err", err)
		return
	}
	_ = f.cfg.Network.Send(packet[:], peer.public) // tells the device to stop; the dial does so too
	select {
	case p.probed <- peer.public:
	default:
	}
}

// sweep sends probes to random ports of a device, until ctx is done, the device is connected, or the allowance is used up.
func (f *Finder) sweep(ctx context.Context, packet probe, peer record) {
	const ports = 1<<16 - lowestRandomPort
	for f.sweeps.pace.Wait(ctx) == nil && !f.cfg.Network.Connected(peer.device) && f.sweeps.allowance.Allow() {
		port := uint16(lowestRandomPort + rand.N(ports))
		f.punchBytes.Add(probeBytes)
		_ = f.cfg.Network.Send(packet[:], netip.AddrPortFrom(peer.public.Addr(), port)) // as in sendProbes
	}
}

// probeBytes is the traffic of one probe.
const probeBytes = int64(len(probe{}) + mainline.PacketOverhead)

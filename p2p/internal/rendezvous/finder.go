// Package rendezvous lets devices behind routers find each other through the Mainline DHT, and opens a UDP path
// between them. docs/internet.md describes the protocol. It has three steps:
//
//  1. A node writes an announcement into a channel for each missing device and each invite, and reads the other side's
//     announcement there (channel.go). An announcement has the node's addresses and the key of its inbox.
//  2. A node that finds an announcement writes a call into that inbox. Each node polls only its own inbox, so the cost
//     of waiting does not depend on how many devices are missing (inbox.go).
//  3. Both send probes to each other, and dial the address from which a probe arrives (punch.go). If one router randomises
//     ports, that needs a sweep (sweep.go).
//
// A node replaces its inbox whenever somebody loses the right to find it, and must then write new announcements.
package rendezvous

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"log/slog"
	"net/netip"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"tertulia/internal/async/wake"
	"tertulia/ordering"
	"tertulia/p2p/internal/mainline"
)

// Network is what a Finder needs from the node's host. Its methods are called without any lock of the Finder.
type Network interface {
	// Send and SendWithTTL transmit a packet from the QUIC socket.
	Send(packet []byte, to netip.AddrPort) error
	SendWithTTL(packet []byte, to netip.AddrPort, ttl int) error
	// OpenPorts sends a packet to an address from so many new sockets, at first with the given TTLs, and waits for a packet from that address.
	// After a nil result, Send and Dial reach the address through the socket that has received it.
	OpenPorts(ctx context.Context, packet []byte, to netip.AddrPort, ports int, ttls []int) error
	// DirectAddrs returns the addresses of the QUIC sockets on this computer and at forwarded ports.
	DirectAddrs() []netip.AddrPort
	// Wants reports whether the node tries to stay connected to a member.
	Wants(d ordering.DeviceKey) bool
	Connected(d ordering.DeviceKey) bool
	// Dial connects to a device over QUIC.
	Dial(ctx context.Context, d ordering.DeviceKey, at netip.AddrPort) error
}

// Config configures a Finder. All fields but Server are required.
type Config struct {
	Key     ed25519.PrivateKey
	DHT     *mainline.Client
	Network Network
	Server  bool   // the node serves many people, and may use more traffic
	Changed func() // called when State or Sightings may have changed; must not block
	Log     *slog.Logger
}

// State says whether the DHT is usable.
type State int

// States of a Finder.
const (
	Starting    State = iota // no node has answered yet
	Ready                    // the public address is known
	Blocked                  // repeatedly, no node has answered
	RandomPorts              // the DHT works, but the router uses another port for each destination
)

// Sighting describes a device that answers calls, but to which no path opens.
type Sighting struct {
	Guest       bool            // the device is using one of this node's invites
	Room        ordering.RoomID // with Guest, the Room of that invite's channel
	RandomPorts bool            // the device's router randomises ports
	Heard       time.Time       // when this node last read a new record of the device
}

// Finder looks for the devices of its channels. It is safe for concurrent use.
type Finder struct {
	cfg        Config
	now        func() time.Time // the wall clock, which selects the periods of channels
	budget     *budget
	punchBytes atomic.Int64 // traffic of probes and failed dials
	sweeps     sweepLimits
	tasks      sync.WaitGroup

	schedule wake.Signal // wakes serveChannels
	poll     wake.Signal // wakes watchInbox
	notes    chan []byte // see Notes

	mu         sync.Mutex
	state      State
	inbox      inboxKey
	inboxSince time.Time
	holders    []netip.AddrPort // of the inbox; nil until its first lookup has ended
	moved      bool             // the network has changed since the last poll
	rereadDue  bool             // see rereadInbox
	hurryUntil time.Time        // until then, the inbox is polled often
	searching  bool             // some channel is active, so a call may come
	channels   []*channel
	punches    map[ordering.DeviceKey]*punch
}

// New returns a Finder without channels. It sends nothing until Run is called.
func New(cfg Config) *Finder {
	f := &Finder{
		cfg:      cfg,
		now:      time.Now,
		sweeps:   newSweepLimits(),
		schedule: wake.New(),
		poll:     wake.New(),
		notes:    make(chan []byte, queuedNotes),
		punches:  map[ordering.DeviceKey]*punch{},
	}
	f.budget = &budget{scale: 1, traffic: func() int64 { return cfg.DHT.Traffic() + f.punchBytes.Load() }}
	if cfg.Server {
		f.budget.scale = serverFactor
	}
	return f
}

// Run searches until ctx is done. It may be called again after it has returned.
func (f *Finder) Run(ctx context.Context) {
	f.mu.Lock()
	f.replaceInbox()
	f.mu.Unlock()
	f.tasks.Go(func() { f.serveChannels(ctx) })
	f.watchInbox(ctx)
	f.tasks.Wait()
	f.setState(Starting)
}

// SetChannels replaces the channels. The most important ones come first.
func (f *Finder) SetChannels(list []Channel) {
	f.mu.Lock()
	defer f.mu.Unlock()
	removed := map[Channel]*channel{}
	for _, c := range f.channels {
		removed[c.Channel] = c
	}
	f.channels = nil
	listed := map[Channel]*channel{}
	for _, wanted := range list {
		paused := wanted.Paused
		wanted.Paused = false
		if c := listed[wanted]; c != nil {
			c.paused = c.paused && paused
			continue
		}
		c := removed[wanted]
		delete(removed, wanted)
		if c == nil {
			c = newChannel(wanted)
			f.poll.Wake() // retries at once if the DHT was unreachable
		}
		c.paused = paused
		listed[wanted] = c
		f.channels = append(f.channels, c)
	}
	revoked := false
	for _, c := range removed {
		c.removed = true
		revoked = revoked || c.revealsInbox() && !f.knows(c.Device)
	}
	if revoked {
		f.replaceInbox()
	}
	f.schedule.Wake()
}

// knows reports whether a channel leads to the device d. The caller must hold f.mu.
func (f *Finder) knows(d ordering.DeviceKey) bool {
	return slices.ContainsFunc(f.channels, func(c *channel) bool { return c.leadsTo(d) })
}

// replaceInbox abandons the inbox, and passes the new one only to the current channels. The caller must hold f.mu.
func (f *Finder) replaceInbox() {
	rand.Read(f.inbox[:])
	f.inboxSince = time.Now()
	f.holders = nil
	for d, p := range f.punches {
		if !f.knows(d) {
			p.stop()
			delete(f.punches, d)
		}
	}
	f.startOver()
}

// startOver repeats all announcements and calls. The caller must hold f.mu.
func (f *Finder) startOver() {
	for _, c := range f.channels {
		c.outdated = true
	}
	for _, p := range f.punches {
		p.callNow.Wake()
	}
	f.schedule.Wake()
	f.poll.Wake()
}

// NetworkChanged must be called when the computer has changed networks or has slept.
func (f *Finder) NetworkChanged() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.moved = true
	f.startOver()
}

// ConnectionsChanged must be called when Network.Connected may have another result for some device.
func (f *Finder) ConnectionsChanged() { f.schedule.Wake() }

// State returns whether the DHT is usable.
func (f *Finder) State() State {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.state
}

func (f *Finder) setState(state State) {
	f.mu.Lock()
	old := f.state
	f.state = state
	if old == Blocked && state != Blocked {
		f.startOver() // calls were missed in the meantime
	}
	f.mu.Unlock()
	if old != state {
		f.schedule.Wake()
		f.cfg.Changed()
	}
}

// Announcements says how well the DHT stores this node's announcements.
type Announcements struct {
	Needed int // active channels in which this node announces itself
	Stored int // those whose announcement enough of the closest DHT nodes have accepted
	Fewest int // how many of the closest DHT nodes hold the stored announcement that has the fewest holders
}

// Announcements returns the state of the announcements that are needed now.
func (f *Finder) Announcements() (a Announcements) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, c := range f.channels {
		if !c.active || !c.announces() {
			continue
		}
		a.Needed++
		if c.outdated || c.stored < mainline.EnoughHolders || time.Since(c.storedAt) > itemLifetime {
			continue
		}
		a.Stored++
		a.Fewest = min(cmp.Or(a.Fewest, c.stored), c.stored)
	}
	return a
}

// Sightings returns the devices that are online, but out of reach.
func (f *Finder) Sightings() map[ordering.DeviceKey]Sighting {
	f.mu.Lock()
	defer f.mu.Unlock()
	sightings := map[ordering.DeviceKey]Sighting{}
	for d, p := range f.punches {
		if p.outOfReach {
			sighting := f.sightingOf(p.latest)
			sighting.Heard = p.heard
			sightings[d] = sighting
		}
	}
	return sightings
}

// sightingOf describes the author of a record. The caller must hold f.mu.
func (f *Finder) sightingOf(r record) Sighting {
	for _, c := range f.channels {
		if c.Role == Host && c.tag() == r.invite {
			return Sighting{Guest: true, Room: c.Room, RandomPorts: r.randomPorts()}
		}
	}
	return Sighting{RandomPorts: r.randomPorts()}
}

// inviteOf returns the tag of the invite with which this node is a guest of d, or the zero value.
func (f *Finder) inviteOf(d ordering.DeviceKey) inviteTag {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, c := range f.channels {
		if c.Role == Guest && c.Device == d {
			return c.tag()
		}
	}
	return inviteTag{}
}

// ownRecord returns a record with this node's current addresses and inbox.
func (f *Finder) ownRecord(k kind) record {
	mapping := f.cfg.DHT.Mapping()
	direct := f.cfg.Network.DirectAddrs()
	if mapping.RandomPorts && len(direct) > 0 {
		// The user may have forwarded the listening port by hand.
		direct = append(direct, netip.AddrPortFrom(mapping.Public.Addr(), direct[0].Port()))
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	return record{kind: k, device: deviceOf(f.cfg.Key), inbox: f.inbox, public: mapping.Public, direct: direct, holders: f.holders}
}

// sleep waits for the given time, for a signal, or until ctx is done.
func sleep(ctx context.Context, d time.Duration, signal wake.Signal) {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	case <-signal:
	}
}

package p2p

import (
	"context"
	"fmt"
	"net"
	"net/netip"
	"strconv"
	"sync"
	"time"

	"github.com/libp2p/go-libp2p/core/network"

	"tertulia/internal/async/wake"
	"tertulia/ordering"
	"tertulia/p2p/internal/mainline"
	"tertulia/p2p/internal/rendezvous"
	"tertulia/p2p/internal/udpmux"
)

// builtinSeeds are the nodes through which the public DHT is entered. They have independent operators.
var builtinSeeds = []string{"dht.libtorrent.org:25401", "dht.transmissionbt.com:6881", "router.bt.ouinet.work:6881"}

// dhtNodesWait is how long DHTNodes waits for the first replies.
const dhtNodesWait = 3 * time.Second

// Channel is a place in the public DHT where this node meets a member, or the other side of an invite.
type Channel = rendezvous.Channel

// This node's role in a Channel.
const (
	AsMember = rendezvous.Member
	AsHost   = rendezvous.Host
	AsGuest  = rendezvous.Guest
	InGroup  = rendezvous.Group
	AsReader = rendezvous.Reader
	AsSeeker = rendezvous.Seeker

	AsWriter    = rendezvous.Writer
	AsAddressee = rendezvous.Addressee
)

// MaxNote is the size in bytes of the largest note in a Channel.
const MaxNote = rendezvous.MaxNote

// InternetState is the state of the search for peers through the public DHT.
type InternetState int

// States of the search.
const (
	InternetOff         InternetState = iota // nothing is sent to the DHT
	InternetStarting                         // the public address is not known yet
	InternetReady                            // peers behind ordinary routers can connect
	InternetBlocked                          // no DHT node answers: UDP is blocked, or there is no internet
	InternetRandomPorts                      // the router uses another port for each destination, and no forwarded port is known
)

// Sighting describes a device that answers through the public DHT, but to which no connection succeeds.
type Sighting struct {
	Guest          bool            // the device is trying an invite or a link code of this node
	Room           ordering.RoomID // with Guest, the invite's room; zero for a link code
	RandomPorts    bool            // the device's router randomises ports
	OwnRandomPorts bool            // this node's router randomises ports
	Heard          time.Time       // when this node last read an announcement, a call or an answer of the device
}

// CheckInternetSeed returns an error unless seed has the form HOST:PORT.
func CheckInternetSeed(seed string) error {
	host, port, err := net.SplitHostPort(seed)
	if err != nil {
		return fmt.Errorf("p2p: seed %q: %w", seed, err)
	}
	number, err := strconv.ParseUint(port, 10, 16)
	if err != nil || number == 0 || host == "" {
		return fmt.Errorf("p2p: seed %q lacks a host or a valid port", seed)
	}
	return nil
}

// internet is the part of a Network that finds peers through the public DHT.
type internet struct {
	sockets udpmux.Mux
	paths   internetPaths
	dht     *mainline.Client
	finder  *rendezvous.Finder
	allowed wake.Signal // wakes searchInternet

	mu   sync.Mutex
	on   bool
	stop context.CancelFunc // ends the finder's current run
}

// newInternet prepares the search. The host must be made with the option of its sockets.
func newInternet(b *base) *internet {
	in := &internet{allowed: wake.New(), stop: func() {}}
	in.paths = internetPaths{packetSender: &in.sockets, sockets: &in.sockets, base: b}
	simulated, isSimulated := b.cfg.Sockets.(simulatedUDP)
	if isSimulated {
		in.paths.packetSender = simulated
	}
	dht := mainline.Config{Send: in.paths.Send, Seeds: b.cfg.InternetSeeds, LookupIP: b.cfg.LookupIP}
	if len(dht.Seeds) == 0 {
		dht.Seeds = builtinSeeds
	}
	if dht.LookupIP == nil {
		dht.LookupIP = net.DefaultResolver.LookupIPAddr
	}
	in.dht = mainline.New(dht)
	in.finder = rendezvous.New(rendezvous.Config{
		Key:     b.cfg.Key,
		DHT:     in.dht,
		Network: &in.paths,
		Server:  b.cfg.Mailbox,
		Log:     b.log,
		Changed: func() {
			b.news.broadcast()
			b.notifyCausesChanged()
		},
	})
	in.sockets.Intercept = func(packet []byte, from netip.AddrPort) bool {
		return in.dht.Receive(packet, from) || in.finder.Receive(packet, from)
	}
	if isSimulated {
		simulated.OnPacket(in.sockets.Intercept)
	}
	return in
}

// searchInternet runs the finder whenever that is allowed, until Run ends.
func (n *Network) searchInternet() {
	in := n.internet
	in.paths.peers, in.paths.conns = n.peers, n.connManager
	changed := func(network.Network, network.Conn) { in.finder.ConnectionsChanged() }
	n.host.Network().Notify(&network.NotifyBundle{ConnectedF: changed, DisconnectedF: changed})
	for {
		select {
		case <-n.ctx.Done():
			return
		case <-in.allowed:
		}
		ctx, stop := context.WithCancel(n.ctx)
		in.mu.Lock()
		in.stop = stop
		on := in.on
		in.mu.Unlock()
		if on {
			in.finder.Run(ctx)
		}
		stop()
	}
}

// UseInternet allows or forbids the use of the public DHT, which is forbidden at first.
func (n *Network) UseInternet(on bool) {
	in := n.internet
	in.mu.Lock()
	defer in.mu.Unlock()
	in.on = on
	if on {
		in.allowed.Wake()
	} else {
		in.stop()
	}
}

// SetChannels says whom to meet through the public DHT, the most important first. Members are looked for only while
// they are missing. Whoever is no longer listed cannot find this node there any more.
func (n *Network) SetChannels(channels []Channel) { n.internet.finder.SetChannels(channels) }

// Notes returns the notes that others have left in this node's channels with the role AsAddressee. Anybody can have written them.
func (n *Network) Notes() <-chan []byte { return n.internet.finder.Notes() }

// Internet returns the state of the search. Config.CausesChanged reports changes.
func (n *Network) Internet() InternetState {
	n.internet.mu.Lock()
	on := n.internet.on
	n.internet.mu.Unlock()
	if !on {
		return InternetOff
	}
	switch n.internet.finder.State() {
	case rendezvous.Ready:
		return InternetReady
	case rendezvous.Blocked:
		return InternetBlocked
	case rendezvous.RandomPorts:
		if n.bypassesRandomPorts(n.internet.dht.Mapping().Public.Addr()) {
			return InternetReady
		}
		return InternetRandomPorts
	case rendezvous.Starting:
	}
	return InternetStarting
}

// PublicIP returns the address from which DHT nodes see this node's packets come. It returns the zero value if the search
// is off or has had no reply, or if that address is not public.
func (n *Network) PublicIP() netip.Addr {
	ip := n.internet.dht.Mapping().Public.Addr()
	if n.Internet() == InternetOff || !mainline.IsPublic(ip) {
		return netip.Addr{}
	}
	return ip
}

// Announcements says how well the public DHT stores the announcements of this node.
type Announcements = rendezvous.Announcements

// Announcements returns the zero value while the search is off.
func (n *Network) Announcements() Announcements {
	if n.Internet() == InternetOff {
		return Announcements{}
	}
	return n.internet.finder.Announcements()
}

// OutOfReach returns the devices that are online, but cannot be reached. Config.CausesChanged reports changes.
func (n *Network) OutOfReach() map[ordering.DeviceKey]Sighting {
	ownRandomPorts := n.Internet() == InternetRandomPorts
	sightings := map[ordering.DeviceKey]Sighting{}
	for d, seen := range n.internet.finder.Sightings() {
		if !hasConn(n.host, idOf(d)) {
			sightings[d] = Sighting{
				Guest:          seen.Guest,
				Room:           seen.Room,
				RandomPorts:    seen.RandomPorts,
				OwnRandomPorts: ownRandomPorts,
				Heard:          seen.Heard,
			}
		}
	}
	return sightings
}

// AddDHTNodes adds nodes through which the public DHT can be entered if the seeds do not answer.
func (n *Network) AddDHTNodes(nodes []netip.AddrPort) { n.internet.dht.AddNodes(nodes) }

// DHTNodes returns up to limit nodes of the public DHT, for AddDHTNodes in a later run or on another computer. If the
// search has just started, it waits briefly for the first replies.
func (n *Network) DHTNodes(limit int) []netip.AddrPort {
	ctx, cancel := context.WithTimeout(n.ctx, dhtNodesWait)
	defer cancel()
	for {
		news := n.News()
		if ctx.Err() != nil || n.Internet() != InternetStarting {
			return n.internet.dht.Nodes(limit)
		}
		select {
		case <-news:
		case <-ctx.Done():
		}
	}
}

package p2p

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"strconv"
	"strings"

	"github.com/libp2p/go-libp2p"
	"github.com/libp2p/go-libp2p/core/crypto"
	"github.com/libp2p/go-libp2p/core/host"
	"github.com/libp2p/go-libp2p/gologshim"
	"github.com/libp2p/go-libp2p/p2p/net/connmgr"
	"github.com/libp2p/go-libp2p/p2p/net/swarm"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"

	"tertulia/p2p/internal/linklocal"
	"tertulia/p2p/internal/transports"
)

// Protocol IDs. All are specific to Tertulia, so that nodes never mix with public libp2p networks. Nodes with
// different protocol versions cannot talk to each other.
const (
	protocolVersion = 2

	protocolPeer   = "/tertulia/peer/2"
	protocolMove   = "/tertulia/move/2"
	protocolJoin   = "/tertulia/join/2"
	protocolFetch  = "/tertulia/fetch/2"
	protocolFinals = "/tertulia/finals/2"
	protocolDevice = "/tertulia/device/2"
	protocolKeys   = "/tertulia/keys/2"
	protocolDirect = "/tertulia/direct/1"
	protocolFile   = "/tertulia/file/1"
	protocolMail   = "/tertulia/mail/1"
	protocolTunnel = "/tertulia/tunnel/1"
	protocolTimer  = "/tertulia/timer/1"  // has no streams; it only announces support for disappearing messages
	protocolBallot = "/tertulia/ballot/2" // has no streams; it only announces support for revised votes
	protocolNearby = "/tertulia/nearby/2"
	protocolAttach = "/tertulia/attach/1" // for clients, which may have another version
)

// Sockets replaces the TCP sockets of the operating system, for example with a simulated network.
type Sockets = transports.Sockets

// Limits of the host's connections.
const (
	connsLow  = 96 // number of connections that trimming keeps
	connsHigh = 128
)

// connWatermarks returns the number of connections down to which libp2p trims, and the number at which it starts.
// A bootstrap node leaves room for two connections with each node that has a reservation, because trimming does not
// spare these.
func connWatermarks(cfg Config) (low, high int) {
	if cfg.Bootstrap {
		return connsLow + 2*maxReservations, connsHigh + 2*maxReservations
	}
	return connsLow, connsHigh
}

// newHost returns a libp2p host with a node's standard options plus those in more.
func newHost(cfg Config, more ...libp2p.Option) (host.Host, error) {
	gologshim.SetDefaultHandler(quietHandler{cfg.Log.Handler()})
	key, err := crypto.UnmarshalEd25519PrivateKey(cfg.Key)
	if err != nil {
		return nil, fmt.Errorf("p2p: read the device key: %w", err)
	}
	resources, err := transports.NewResources(cfg.Mailbox || cfg.Bootstrap, relayLoad)
	if err != nil {
		return nil, fmt.Errorf("p2p: set limits: %w", err)
	}
	low, high := connWatermarks(cfg)
	conns, err := connmgr.NewConnManager(low, high)
	if err != nil {
		return nil, fmt.Errorf("p2p: set limits: %w", errors.Join(err, resources.Close()))
	}
	opts := append(transports.Options(writeWait, cfg.Sockets),
		libp2p.Identity(key),
		libp2p.UserAgent("tertulia"),
		libp2p.ListenAddrStrings(listenAddrs(cfg)...),
		libp2p.ResourceManager(resources),
		libp2p.ConnectionManager(conns),
		libp2p.EnableAutoNATv2(),
	)
	if cfg.Bootstrap {
		opts = append(opts,
			// The person who starts a bootstrap node makes sure that it can be reached.
			libp2p.ForceReachabilityPublic(),
			libp2p.EnableNATService(),
		)
	}
	opts = append(opts, more...)
	h, err := libp2p.New(append(opts, transports.DialTimeouts)...)
	if err != nil {
		return nil, fmt.Errorf("p2p: start the host: %w", err)
	}
	if s, ok := h.Network().(*swarm.Swarm); ok {
		tcp := s.TransportForDialing(ma.StringCast("/ip6/::1/tcp/1"))
		if err := s.AddTransport(linklocal.Transport{TCP: tcp}); err != nil {
			return nil, fmt.Errorf("p2p: start the host: %w", errors.Join(err, h.Close()))
		}
	}
	return h, nil
}

// listenAddrs returns the multiaddrs to listen on. Port 0 in cfg.Listen is replaced with cfg.Port.
func listenAddrs(cfg Config) []string {
	var addrs []string
	if len(cfg.Listen) == 0 {
		for _, ip := range []string{"/ip4/0.0.0.0", "/ip6/::"} {
			tcp := fmt.Sprintf("%s/tcp/%d", ip, cfg.Port)
			quic := fmt.Sprintf("%s/udp/%d/quic-v1", ip, cfg.Port)
			addrs = append(addrs, tcp, quic)
		}
		return addrs
	}
	for _, a := range cfg.Listen {
		parts := strings.Split(a, "/")
		for i := range parts[1:] {
			if parts[i+1] == "0" && (parts[i] == "tcp" || parts[i] == "udp") {
				parts[i+1] = strconv.Itoa(cfg.Port)
			}
		}
		addrs = append(addrs, strings.Join(parts, "/"))
	}
	return addrs
}

// ListenError reports an address on which a node cannot listen.
type ListenError struct {
	Addr string // the multiaddr, which may be malformed
	Own  bool   // the port came from Config.Port
	err  error
}

func (e *ListenError) Error() string { return fmt.Sprintf("p2p: listen on %s: %v", e.Addr, e.err) }

func (e *ListenError) Unwrap() error { return e.err }

// CheckListen returns a ListenError unless all addresses in cfg are available. New does not detect this,
// because libp2p shares a TCP port with other programs of the same user, and succeeds if any one listener
// starts. Missing IPv6 support is not an error.
func CheckListen(cfg Config) error {
	for i, addr := range listenAddrs(cfg) {
		everywhere := len(cfg.Listen) == 0
		if err := tryListen(cfg.Sockets, addr); err != nil && !(everywhere && strings.HasPrefix(addr, "/ip6/")) {
			return &ListenError{addr, everywhere || addr != cfg.Listen[i], err}
		}
	}
	return nil
}

func tryListen(sockets Sockets, addr string) error {
	m, err := ma.NewMultiaddr(addr)
	if err != nil {
		return err
	}
	var l io.Closer
	switch last := m[len(m)-1].Protocol().Code; {
	case len(m) == 2 && last == ma.P_TCP:
		l, err = transports.ListenTCP(sockets, m)
	case len(m) == 3 && last == ma.P_QUIC_V1:
		l, err = manet.ListenPacket(m[:2])
	default:
		return errors.New("it is neither TCP nor QUIC")
	}
	if err != nil {
		return err
	}
	return l.Close()
}

// quietHandler logs libp2p's errors, and its warnings only when everything is logged: most
// of them are about networks that come and go, which is normal for a desktop program.
type quietHandler struct{ slog.Handler }

func (q quietHandler) Enabled(ctx context.Context, l slog.Level) bool {
	if l >= slog.LevelError && q.Handler.Enabled(ctx, l) {
		return true
	}
	return l >= slog.LevelWarn && q.Handler.Enabled(ctx, slog.LevelDebug)
}

func (q quietHandler) WithAttrs(a []slog.Attr) slog.Handler {
	return quietHandler{q.Handler.WithAttrs(a)}
}

func (q quietHandler) WithGroup(name string) slog.Handler {
	return quietHandler{q.Handler.WithGroup(name)}
}

// Package p2p connects this node to other nodes over libp2p. libp2p types stay inside: callers see only
// devices, rooms and the types of package wire.
//
// A [Network] discovers members through mDNS, a DHT and signed address records. It keeps one long-lived
// stream, called a session, to each member that it is connected with. A session carries the replicas'
// messages and the heartbeats of the failure detector (B1). Requests such as join, fetch and file downloads
// each use a separate stream. Members behind NATs connect through a relay until a direct connection is
// available.
//
// Within a session, messages arrive in order and at most once. They may be lost, so replicas must request
// missing data again. Each session has its own reader and writer goroutines, and incoming events go to the
// [Handler], in order for each peer.
//
// In this package, a stranger is a peer that is not a member of any local room, and a neighbour is a peer on
// the local network.
package p2p

import (
	"context"
	"crypto/ed25519"
	"log/slog"
	"net"
	"time"

	"tertulia/internal/wallclock"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// Config configures a Network. Zero values select the defaults.
type Config struct {
	Key      ed25519.PrivateKey // the device's identity; required
	Instance ordering.Instance
	Name     string // node ID, sent to peers
	Version  string // program version, sent to peers
	Port     int    // TCP and QUIC port; 0 picks free ports
	// Listen has multiaddrs that replace the default of all interfaces. Port 0 in them
	// means Port.
	Listen []string
	// DNSName is a name under which others reach this node, as NAME or NAME:PORT. The node announces it before
	// its IP addresses. The default is the first name in Listen.
	DNSName string
	// LookupIP resolves the DNS names of peers. The default is the system's resolver.
	LookupIP func(ctx context.Context, name string) ([]net.IPAddr, error)
	// Sockets, if set, carries all TCP connections. Listen should then have only TCP addresses on loopback, because
	// QUIC, port mapping and the detection of network changes always use the operating system.
	Sockets Sockets
	// Clock is the date that heartbeats state, and with which the dates of peers are compared.
	Clock wallclock.Clock
	// Bootstrap makes the node serve others: relay, DHT, NAT checks.
	Bootstrap     bool
	NoMDNS, NoDHT bool
	// InternetSeeds, each as HOST:PORT, replace the built-in nodes through which the public DHT is entered.
	InternetSeeds []string
	// Mailbox raises the limits for a node that many members connect to, and keeps sessions with Distant
	// members open.
	Mailbox bool
	// BootstrapAddrs are full multiaddrs, ending in /p2p/. They come from invites, so invalid addresses and
	// those beyond discovery.MaxAddrs are skipped.
	BootstrapAddrs []string
	Log            *slog.Logger
	Handler        Handler // required
	// CausesChanged, if set, is called when the result of Offline or Obstacles may have changed. It must not
	// block.
	CausesChanged func()
	// Mail, if set, handles mailbox requests, which any peer may send.
	Mail func(ctx context.Context, d ordering.DeviceKey, req wire.MailRequest) wire.MailReply
	// Tunnel, if set, answers a member that opens a tunnel. Unless the reply is a refusal, serve is called with the
	// connection. serve must not block, and is responsible for closing the connection.
	Tunnel func(d ordering.DeviceKey, req wire.MailRequest) (reply wire.MailReply, serve func(net.Conn))
}

// DownReason is the reason why a peer disconnected.
type DownReason string

// Reasons for a disconnection.
const (
	Lost DownReason = "lost" // the stream broke or timed out
	Left DownReason = "left" // the peer closed the session cleanly
)

// Handler receives events and requests from the network. Calls for one peer are sequential and in order,
// except for Gossip, Refused and the methods that answer requests. Calls for different peers are concurrent.
// Methods must not block for long, because nothing is read from that peer meanwhile.
type Handler interface {
	// PeerUp and PeerDown of a device alternate, PeerUp first. Between PeerDown and the
	// next PeerUp, which may have another BootID, messages may have been lost.
	PeerUp(d ordering.DeviceKey, hello wire.Hello)
	PeerDown(d ordering.DeviceKey, reason DownReason)
	// PeerSuspected reports that a peer has stopped or resumed responding. It is called only between PeerUp
	// and PeerDown.
	PeerSuspected(d ordering.DeviceKey, suspected bool)
	PeerHears(d ordering.DeviceKey, hears []ordering.DeviceKey)
	// PeerMoved is called when a session migrates from a relay to a direct connection.
	PeerMoved(d ordering.DeviceKey)
	// TwinFound is called when a member reports that another process is using this node's identity. It may be
	// called at any time.
	TwinFound()
	// PeerAddrs is called when a member's signed addresses become known or change,
	// whether the member is up or not. AddrsOf returns them.
	PeerAddrs(d ordering.DeviceKey)
	// PeerHealth is called when a peer's health changes. After PeerUp, assume DiskOK and not Draining.
	PeerHealth(d ordering.DeviceKey, h Health)
	// SharedRooms reports the rooms that a peer shares with this node, after PeerUp and on every change. If
	// the peer withheld its name in the handshake, name supplies it; otherwise name may be empty.
	SharedRooms(d ordering.DeviceKey, rooms []ordering.RoomID, name string)
	// Message delivers a room message. The run of a Push and the signature of a Relay are not verified yet.
	Message(d ordering.DeviceKey, room ordering.RoomID, m ordering.Message)
	// Gossip delivers a run that the device from forwarded. Its author is not necessarily a member.
	Gossip(from ordering.DeviceKey, room ordering.RoomID, run ordering.Verified)
	AdmitJoin(ctx context.Context, d ordering.DeviceKey, req wire.JoinRequest) wire.JoinReply
	// ServeFetch answers a fetch request by calling send for each run, in order. If it or send fails, the
	// stream is reset and the peer sees an error.
	//
	// ServeFetch, ServeFinals and ServeKeys are called only for members, devices that share a room with this
	// node, and devices that AdmitJoin admitted. Others are refused as NotMember.
	ServeFetch(
		ctx context.Context,
		d ordering.DeviceKey,
		req wire.FetchRequest,
		send func(ordering.Run) error,
	) (more bool, err error)
	// ServeFinals calls send with the room's final order from index req.After+1 on, without gaps. Errors are
	// handled as for ServeFetch.
	ServeFinals(
		ctx context.Context,
		d ordering.DeviceKey,
		req wire.FinalsRequest,
		send func(first uint64, part []ordering.Listed) error,
	) error
	ServeKeys(ctx context.Context, d ordering.DeviceKey, req wire.KeysRequest) wire.KeysReply
	// ServeDirect answers a member that asks for a direct conversation.
	ServeDirect(ctx context.Context, d ordering.DeviceKey, req wire.DirectRequest) wire.DirectReply
	// ServeFile calls send with the requested file data, if this node has it and the device is authorized.
	// Errors are handled as for ServeFetch.
	ServeFile(ctx context.Context, d ordering.DeviceKey, req wire.FileRequest, send func(wire.Frame) error) error
	// ServeNearby answers a device on the same network, member or not.
	ServeNearby(ctx context.Context, d ordering.DeviceKey) wire.NearbyReply
	// ServeDevices answers anybody who claims to be another device of the same person.
	ServeDevices(ctx context.Context, d ordering.DeviceKey, req wire.DevicesRequest) wire.DevicesReply
	// AdmitClient handles the handshake of a client on another machine. Unless the reply is a refusal, serve
	// is called with the connection. serve must not block, and is responsible for closing the connection.
	AdmitClient(ctx context.Context, req wire.AttachRequest) (reply wire.AttachReply, serve func(net.Conn))
	// Refused is called when a frame or gossiped run from the device is rejected.
	Refused(d ordering.DeviceKey, reason ordering.Reason)
}

// Health describes whether a node is fit to be the leader (B2).
type Health struct {
	DiskOK   bool
	Draining bool // the node is shutting down
}

// PeerState is the connection state of a peer.
type PeerState string

// Connection states.
const (
	Connected PeerState = "connected"
	Suspected PeerState = "suspected" // connected, but not responding
	Away      PeerState = "away"      // a member without a connection
)

// Peer describes another node and the connection to it.
type Peer struct {
	Device   ordering.DeviceKey
	PeerID   string
	Name     string // empty if the peer has never connected
	Version  string
	State    PeerState
	RTT      time.Duration // 0: not measured yet
	Ahead    time.Duration // how far the peer's clock is ahead of ours; 0 if unknown
	Date     time.Time     // what the peer's clock shows now, even if ours was just set; zero if unknown
	Addr     string
	Near     bool // Addr is on a network that this node is in
	Relayed  bool
	Via      ordering.DeviceKey // the relay
	Member   bool
	DiskOK   bool
	Draining bool
	Hears    []ordering.DeviceKey
	Ended    time.Time // when the last session ended; zero if none has
}

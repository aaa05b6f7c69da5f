// Package p2p connects this node with others. A Network keeps one long-lived, ordered
// stream to each member that it can reach, sends heartbeats on it (B1), finds members
// through discovery, and carries the messages of replicas.
//
// As long as a stream lasts, messages arrive in order and at most once. Nothing more is
// promised: replicas ask again for what was lost. libp2p stays inside: other packages see
// devices, rooms and the types of package wire.
package p2p

import (
	"context"
	"crypto/ed25519"
	"log/slog"
	"net"
	"time"

	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// Config says how a Network is to be. Zero values are the defaults.
type Config struct {
	Key      ed25519.PrivateKey // the device's identity; required
	Instance ordering.Instance
	Name     string // node id, told to peers
	Version  string // of the program, told to peers
	Port     int    // of TCP and QUIC; 0: any free ones
	// Listen has multiaddrs that replace the default of all interfaces. Port 0 in them
	// means Port.
	Listen []string
	// DNSName is a name under which others reach this node, as NAME or NAME:PORT. The node announces it before
	// its IP addresses. The default is the first name in Listen.
	DNSName string
	// LookupIP resolves the DNS names of peers. The default is the system's resolver.
	LookupIP func(ctx context.Context, name string) ([]net.IPAddr, error)
	// Bootstrap makes the node serve others: relay, DHT, NAT checks.
	Bootstrap     bool
	NoMDNS, NoDHT bool
	// Mailbox is for a node that very many members connect with. Distant ones may stay.
	Mailbox bool
	// BootstrapAddrs are full multiaddrs, with /p2p/. They come from invites, so those
	// that cannot be read are left out, and so are those beyond discovery.MaxAddrs.
	BootstrapAddrs []string
	Log            *slog.Logger
	Handler        Handler // required
	// CausesChanged, if set, is called when Offline or Obstacles may read otherwise. It must not wait.
	CausesChanged func()
	// Mail, if set, answers anybody who takes this node for a mailbox.
	Mail func(ctx context.Context, d ordering.DeviceKey, req wire.MailRequest) wire.MailReply
}

// DownReason says why a peer is gone.
type DownReason string

// The reasons.
const (
	Lost DownReason = "lost" // the stream broke or fell silent
	Left DownReason = "left" // it said goodbye
)

// Handler is told what the network brings. For one peer, the methods are called one after
// another and in order, except for Gossip, Refused and those that answer requests. For
// several peers they are called at the same time. They must not wait for long: meanwhile
// nothing is read from that peer.
type Handler interface {
	// PeerUp and PeerDown of a device alternate, PeerUp first. Between PeerDown and the
	// next PeerUp, which may have another BootID, messages may have been lost.
	PeerUp(d ordering.DeviceKey, hello wire.Hello)
	PeerDown(d ordering.DeviceKey, reason DownReason)
	// PeerSuspected comes between PeerUp and PeerDown.
	PeerSuspected(d ordering.DeviceKey, suspected bool)
	PeerHears(d ordering.DeviceKey, hears []ordering.DeviceKey)
	// PeerMoved is called when a peer that was reached through a relay is reached directly.
	PeerMoved(d ordering.DeviceKey)
	// TwinFound is called when a member says that another program runs with this node's
	// identity. It may be called at any time.
	TwinFound()
	// PeerAddrs is called when a member's signed addresses become known or change,
	// whether the member is up or not. AddrsOf returns them.
	PeerAddrs(d ordering.DeviceKey)
	// PeerHealth is called when it changes. After PeerUp it is DiskOK and not Draining.
	PeerHealth(d ordering.DeviceKey, h Health)
	// SharedRooms is called after PeerUp, and again when the rooms change. A peer that took this
	// node for a stranger before tells its name now; else name may be "".
	SharedRooms(d ordering.DeviceKey, rooms []ordering.RoomID, name string)
	// Message: the run of a Push and the signature of a Relay are not verified.
	Message(d ordering.DeviceKey, room ordering.RoomID, m ordering.Message)
	// Gossip brings a run of the room, which the device passed on. Its author may be no
	// member.
	Gossip(from ordering.DeviceKey, room ordering.RoomID, run ordering.Verified)
	AdmitJoin(ctx context.Context, d ordering.DeviceKey, req wire.JoinRequest) wire.JoinReply
	// ServeFetch answers with send, in order. After an error of either, the stream is
	// broken off and the other side sees a failure. ServeFetch, ServeFinals and ServeKeys
	// are called for members, for devices that share a room with this node, and for those
	// that AdmitJoin admitted; others are refused as NotMember.
	ServeFetch(ctx context.Context, d ordering.DeviceKey, req wire.FetchRequest, send func(ordering.Run) error) (more bool, err error)
	// ServeFinals answers with send: the entries of the room's final order from index
	// req.After+1 on, without a gap. Errors are as with ServeFetch.
	ServeFinals(ctx context.Context, d ordering.DeviceKey, req wire.FinalsRequest, send func(first uint64, part []ordering.Listed) error) error
	ServeKeys(ctx context.Context, d ordering.DeviceKey, req wire.KeysRequest) wire.KeysReply
	// ServeDirect answers a member that asks for a direct conversation.
	ServeDirect(ctx context.Context, d ordering.DeviceKey, req wire.DirectRequest) wire.DirectReply
	// ServeFile answers with send, if this node has the file and the device may have it. Errors are as with
	// ServeFetch.
	ServeFile(ctx context.Context, d ordering.DeviceKey, req wire.FileRequest, send func(wire.Frame) error) error
	// ServeNearby answers a device on the same network, member or not.
	ServeNearby(ctx context.Context, d ordering.DeviceKey) wire.NearbyReply
	// ServeDevices answers anybody who claims to be another device of the same person.
	ServeDevices(ctx context.Context, d ordering.DeviceKey, req wire.DevicesRequest) wire.DevicesReply
	// AdmitClient answers a client on another machine. Unless the reply refuses it, serve is
	// called with the connection, and closes it in the end. It must not wait.
	AdmitClient(ctx context.Context, req wire.AttachRequest) (reply wire.AttachReply, serve func(net.Conn))
	// Refused counts a frame or gossiped run of the device that was refused.
	Refused(d ordering.DeviceKey, reason ordering.Reason)
}

// Health says whether a node is fit to lead (B2).
type Health struct {
	DiskOK   bool
	Draining bool // it is about to stop
}

// PeerState says whether a peer is there.
type PeerState string

// The states.
const (
	Connected PeerState = "connected"
	Suspected PeerState = "suspected" // connected, but silent
	Away      PeerState = "away"      // a member without a connection
)

// Peer is another node as this one sees it.
type Peer struct {
	Device   ordering.DeviceKey
	PeerID   string
	Name     string // "" if it was never met
	Version  string
	State    PeerState
	RTT      time.Duration // 0: not measured yet
	Ahead    time.Duration // its wall clock, of ours; 0 if not told
	Addr     string
	Near     bool // Addr is on a network that this node is in
	Relayed  bool
	Via      ordering.DeviceKey // the relay
	Member   bool
	DiskOK   bool
	Draining bool
	Hears    []ordering.DeviceKey
}

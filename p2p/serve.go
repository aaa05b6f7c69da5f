package p2p

import (
	"fmt"
	"slices"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/protocol"

	"tertulia/ordering"
	"tertulia/p2p/internal/gate"
	"tertulia/p2p/internal/netaddr"
	"tertulia/p2p/wire"
)

const strangerWait = 2 * time.Second // timeout for an unknown peer's entire request or hello, on a fast link

// server accepts streams from other nodes and answers their requests.
type server struct {
	*base
	peers *peers
	gates map[protocol.ID]*gate.Gate
	idle  time.Duration // strangerWait, except in tests
	lanes lanes
}

func newServer(b *base, p *peers) *server {
	s := &server{
		base:  b,
		peers: p,
		idle:  strangerWait,
		gates: map[protocol.ID]*gate.Gate{},
		lanes: lanes{of: map[network.Conn]*lane{}},
	}
	gated := []protocol.ID{
		protocolPeer, protocolMove, protocolJoin, protocolDirect, protocolFetch, protocolFinals, protocolKeys,
		protocolDevice, protocolFile, protocolMail, protocolTunnel, protocolNearby, protocolAttach,
	}
	for _, id := range gated {
		s.gates[id] = gate.New()
	}
	b.host.SetStreamHandler(protocolTimer, func(s network.Stream) { _ = s.Reset() })
	b.host.SetStreamHandler(protocolBallot, func(s network.Stream) { _ = s.Reset() })
	for _, id := range []protocol.ID{protocolJoin, protocolNearby, protocolDevice, protocolDirect} {
		s.gates[id].Seldom = true
	}
	return s
}

// A rule decides whether a peer may open streams of a protocol.
type rule func(network.Stream, ordering.DeviceKey) bool

func anybody(network.Stream, ordering.DeviceKey) bool { return true }

func neighbours(s network.Stream, _ ordering.DeviceKey) bool {
	return netaddr.IsNear(s.Conn().RemoteMultiaddr())
}

func (v *server) members(s network.Stream, d ordering.DeviceKey) bool {
	_, may := v.peers.access(d)
	if !may {
		v.refused(d, ordering.NotMember, fmt.Errorf("p2p: a peer that is no member asks by %s", s.Protocol()))
	}
	return may
}

// handle registers f for the streams of a protocol. wait is the timeout for the peer's first frame. The
// stream occupies a request slot until f calls release.
func (v *server) handle(
	id protocol.ID,
	may rule,
	f func(s network.Stream, d ordering.DeviceKey, wait time.Duration, release func()),
) {
	serve := func(s network.Stream, d ordering.DeviceKey) {
		known, _ := v.peers.access(d)
		wait := requestWait
		if !known {
			wait = v.idle
		}
		if may(s, d) {
			if release, ok := v.gates[id].Enter(d, known); ok {
				f(s, d, wait+v.peers.replyLag(s.Conn()), release)
				return
			}
		}
		_ = s.Reset() // best effort
	}
	v.host.SetStreamHandler(id, func(s network.Stream) {
		d, err := deviceOf(s.Conn().RemotePeer())
		if err != nil || !v.spawn(func() { serve(s, d) }) {
			_ = s.Reset()
		}
	})
}

// answer registers f as the request handler of a protocol. If f fails, the stream is reset.
func answer[T wire.Frame](
	v *server,
	id protocol.ID,
	may rule,
	f func(d ordering.DeviceKey, req T, w *wire.Writer) error,
) {
	v.handle(id, may, func(s network.Stream, d ordering.DeviceKey, wait time.Duration, release func()) {
		defer release()
		c := newConn(v.ctx, s, frameWait(id)+v.peers.replyLag(s.Conn()))
		req, err := expect[T](c, wait)
		if err != nil {
			v.refuse(d, err)
			c.end(err)
			return
		}
		if isBulk(id) {
			lane, leave := v.enterLane(s.Conn())
			defer leave()
			if session := v.peers.session(d); session != nil {
				lane.RoundTrip(session.idleRTT())
			}
			c.w = wire.NewWriter(paced{c, lane})
		}
		c.end(f(d, req, c.w))
	})
}

// isBulk reports whether a protocol's replies can be large, and so must be paced to avoid delaying sessions.
func isBulk(id protocol.ID) bool {
	return id == protocolFile || id == protocolFetch || id == protocolFinals
}

// handleRequests registers the handlers of all request protocols.
func (v *server) handleRequests() {
	h := v.cfg.Handler
	answer(v, protocolJoin, anybody, func(d ordering.DeviceKey, req *wire.JoinRequest, w *wire.Writer) error {
		reply := h.AdmitJoin(v.ctx, d, *req)
		if reply.Refused == "" {
			v.peers.welcome(d)
		}
		return w.Send(&reply)
	})
	// Only the Handler knows former members, whose requests may still be on their way.
	answer(v, protocolDirect, anybody, func(d ordering.DeviceKey, req *wire.DirectRequest, w *wire.Writer) error {
		reply := h.ServeDirect(v.ctx, d, *req)
		return w.Send(&reply)
	})
	answer(v, protocolKeys, v.members, func(d ordering.DeviceKey, req *wire.KeysRequest, w *wire.Writer) error {
		reply := h.ServeKeys(v.ctx, d, *req)
		return w.Send(&reply)
	})
	answer(v, protocolDevice, anybody, func(d ordering.DeviceKey, req *wire.DevicesRequest, w *wire.Writer) error {
		reply := h.ServeDevices(v.ctx, d, *req)
		return w.Send(&reply)
	})
	answer(v, protocolFetch, v.members, func(d ordering.DeviceKey, req *wire.FetchRequest, w *wire.Writer) error {
		more, err := h.ServeFetch(v.ctx, d, *req, func(r ordering.Run) error { return w.Write(&wire.FetchRun{Run: r}) })
		if err != nil {
			return err
		}
		return w.Send(&wire.FetchEnd{More: more})
	})
	answer(v, protocolFile, v.members, func(d ordering.DeviceKey, req *wire.FileRequest, w *wire.Writer) error {
		if err := h.ServeFile(v.ctx, d, *req, func(f wire.Frame) error { return w.Write(f) }); err != nil {
			return err
		}
		return w.Send(&wire.FetchEnd{})
	})
	answer(v, protocolFinals, v.members, v.answerFinals)
	if serve := v.cfg.Mail; serve != nil {
		answer(v, protocolMail, anybody, func(d ordering.DeviceKey, req *wire.MailRequest, w *wire.Writer) error {
			reply := serve(v.ctx, d, *req)
			return w.Send(&reply)
		})
	}
	if v.cfg.Tunnel != nil {
		v.handle(protocolTunnel, v.members, v.tunnel)
	}
	v.handle(protocolAttach, anybody, v.attach)
	if !v.cfg.NoMDNS {
		answer(v, protocolNearby, neighbours, func(d ordering.DeviceKey, _ *wire.NearbyRequest, w *wire.Writer) error {
			reply := h.ServeNearby(v.ctx, d)
			return w.Send(&reply)
		})
	}
}

func (v *server) answerFinals(d ordering.DeviceKey, req *wire.FinalsRequest, w *wire.Writer) error {
	next := req.After + 1
	err := v.cfg.Handler.ServeFinals(v.ctx, d, *req, func(first uint64, part []ordering.Listed) error {
		if first != next {
			return fmt.Errorf("p2p: serve finals: %d is next, not %d", next, first)
		}
		for page := range slices.Chunk(part, wire.MaxFinals) {
			if err := w.Write(&wire.FinalsPage{First: next, List: page, More: true}); err != nil {
				return err
			}
			next += uint64(len(page))
		}
		return nil
	})
	if err != nil {
		return err
	}
	return w.Send(&wire.FinalsPage{First: next})
}

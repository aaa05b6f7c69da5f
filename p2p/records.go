package p2p

import (
	"bytes"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/libp2p/go-libp2p/core/event"
	"github.com/libp2p/go-libp2p/p2p/host/eventbus"

	"tertulia/internal/async/wake"
	"tertulia/ordering"
	"tertulia/p2p/discovery"
	"tertulia/p2p/wire"
)

const (
	recordsEvery = 100 * time.Millisecond // minimum interval between rounds of forwarding records
	recordsAgain = 2 * time.Second        // initial resend delay while a peer cannot reach the owner; doubles
	recordsRest  = time.Minute            // maximum interval between rounds
	eventQueue   = 256                    // buffered identify events
)

// records stores the signed address records of devices, and forwards each to the peers that share a room with
// its device.
type records struct {
	*base
	peers   *peers
	changed wake.Signal // wakes Run to call spread

	mu     sync.Mutex
	signed map[ordering.DeviceKey]discovery.Signed
}

// Share sets the rooms that this node shares with a device, whether or not it is connected.
func (r *records) Share(with ordering.DeviceKey, rooms []ordering.RoomID) {
	rooms = slices.Clone(rooms[:min(len(rooms), wire.MaxRooms)])
	slices.SortFunc(rooms, func(a, b ordering.RoomID) int { return bytes.Compare(a[:], b[:]) })
	p := r.peers
	p.mu.Lock()
	changed := !slices.Equal(p.shares[with], rooms)
	if len(rooms) == 0 {
		delete(p.shares, with)
	} else if _, ok := p.shares[with]; ok || len(p.shares) < maxRemembered {
		p.shares[with] = rooms
	}
	if s := p.links[with].session(); s != nil {
		s.out.Share(p.shared(rooms))
	}
	if changed {
		p.updateReachable()
		r.changed.Wake()
	}
	p.mu.Unlock()
}

// watchIdentified learns the signed addresses of peers that connect, and the address at which they see this node.
func (r *records) watchIdentified() {
	identified := new(event.EvtPeerIdentificationCompleted)
	sub, err := r.host.EventBus().Subscribe(identified, eventbus.BufSize(eventQueue), eventbus.Name("tertulia"))
	if err != nil {
		r.log.Warn("signed addresses are not passed on", "err", err)
		return
	}
	r.spawn(func() {
		defer sub.Close()
		for {
			select {
			case <-r.ctx.Done():
				return
			case e := <-sub.Out():
				done := e.(event.EvtPeerIdentificationCompleted)
				r.punch.AddObserved(done.ObservedAddr)
				r.noteIncoming(done.Conn, done.ObservedAddr)
				if d, err := deviceOf(done.Peer); err == nil && done.SignedPeerRecord != nil {
					if rec, err := discovery.Pack(done.SignedPeerRecord); err == nil {
						r.learn(d, rec)
					}
				}
			}
		}
	})
}

// learn keeps a device's signed addresses if they are new.
func (r *records) learn(d ordering.DeviceKey, rec discovery.Signed) {
	r.peers.mu.Lock()
	r.mu.Lock()
	old, known := r.signed[d]
	if !known && len(r.signed) >= maxRemembered {
		r.forgetStrangers()
	}
	isNew := rec.Seq > old.Seq && (known || len(r.signed) < maxRemembered)
	if isNew {
		r.signed[d] = rec
	}
	r.mu.Unlock()
	r.peers.mu.Unlock()
	if isNew {
		r.changed.Wake()
		if r.peers.isMember(d) {
			r.hold(d)
		}
	}
}

// SignedAddrs returns the newest addresses that a device has signed, in the form that RestoreSignedAddrs
// takes. It returns nil if none are known. The caller must not change the result.
func (r *records) SignedAddrs(d ordering.DeviceKey) []byte {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.signed[d].Bytes
}

// RestoreSignedAddrs takes a result of SignedAddrs from an earlier run, so that the addresses are passed on
// even if their device is not reached in this run. It ignores an invalid record, and one that is dated in the
// future: a sequence number is the signer's time, so a wrong clock would otherwise hide all later records.
func (r *records) RestoreSignedAddrs(envelope []byte) {
	rec, id, err := discovery.Unpack(envelope)
	if err != nil || rec.Seq > uint64(time.Now().UnixNano()) {
		return
	}
	if d, err := deviceOf(id); err == nil && d != r.self {
		r.learn(d, rec)
	}
}

// forgetStrangers frees space by dropping the records of non-members, except connected ones, which may be
// about to join. The caller must hold r.mu and r.peers.mu.
func (r *records) forgetStrangers() {
	maps.DeleteFunc(r.signed, func(d ordering.DeviceKey, _ discovery.Signed) bool {
		known, _ := r.peers.mayDo(d)
		return !known && r.peers.links[d] == nil && d != r.self
	})
}

// hold pins a member's addresses in the peerstore and notifies the Handler. The addresses of other peers
// expire a few minutes after their last connection.
func (r *records) hold(d ordering.DeviceKey) {
	r.mu.Lock()
	rec, known := r.signed[d]
	r.mu.Unlock()
	if known {
		discovery.Consume(r.host, rec)
		r.peers.retry(d)
		r.cfg.Handler.PeerAddrs(d)
	}
}

// learnAll stores the records that a member forwarded. A non-member's record is not used until that device
// becomes a member.
func (r *records) learnAll(from ordering.DeviceKey, envelopes [][]byte) {
	for _, b := range envelopes {
		if r.holds(b) {
			continue // already verified
		}
		rec, id, err := discovery.Unpack(b)
		if err != nil {
			r.refused(from, ordering.BadSignature, err)
			continue
		}
		d, err := deviceOf(id)
		if err != nil || d == r.self {
			continue
		}
		if known, _ := r.peers.access(d); !known || discovery.Consume(r.host, rec) {
			r.learn(d, rec)
			r.peers.retry(d)
		}
	}
}

// holds reports whether an identical record is already stored.
func (r *records) holds(envelope []byte) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, s := range r.signed {
		if bytes.Equal(s.Bytes, envelope) {
			return true
		}
	}
	return false
}

// spread sends each connected peer the signed addresses of the devices that share a room with it. It returns
// the time until the next resend.
func (r *records) spread() (again time.Duration) {
	again = recordsRest
	r.peers.mu.Lock()
	defer r.peers.mu.Unlock()
	r.mu.Lock()
	defer r.mu.Unlock()
	if own, ok := discovery.Own(r.host); ok {
		r.signed[r.self] = own
	}
	inRoom := map[ordering.RoomID][]ordering.DeviceKey{}
	for d, rooms := range r.peers.shares {
		for _, room := range rooms {
			inRoom[room] = append(inRoom[room], d)
		}
	}
	for d, rooms := range r.peers.shares {
		s := r.peers.links[d].session()
		if s == nil {
			continue
		}
		due := map[ordering.DeviceKey]discovery.Signed{}
		for _, room := range rooms {
			for _, other := range inRoom[room] {
				if rec, ok := r.signed[other]; ok && other != d {
					due[other] = rec
				}
			}
		}
		again = min(again, s.sendRecords(due))
	}
	return max(again, recordsAgain)
}

// sentRecord records when one device's signed addresses were last sent to a peer.
type sentRecord struct {
	seq   uint64
	at    time.Time
	pause time.Duration
}

// resendRecords makes the records that were sent due again. The peer discarded those that came while it took this node for a
// stranger.
func (s *session) resendRecords() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.told) > 0 {
		clear(s.told)
		s.k.records.changed.Wake()
	}
}

// sendRecords queues the records that are due for the peer, and returns the time until the next are due. A
// peer discards records until it recognizes this node as a member, so each is resent until the peer can reach
// its device. A peer on a Calm link is not expected to connect to everybody, so it gets each record only
// twice, in batches.
func (s *session) sendRecords(due map[ordering.DeviceKey]discovery.Signed) (again time.Duration) {
	now, again := time.Now(), recordsRest
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.peerCalm && now.Sub(s.toldAt) < recordsAgain {
		return recordsAgain
	}
	var envelopes [][]byte
	for d, rec := range due {
		t := s.told[d]
		if t.seq < rec.Seq {
			t = sentRecord{}
		} else if s.peerCalm && t.pause > recordsAgain || slices.Contains(s.state.hears, d) {
			continue
		}
		if now.Sub(t.at) >= t.pause {
			t = sentRecord{rec.Seq, now, max(recordsAgain, 2*t.pause)}
			s.told[d], s.toldAt = t, now
			envelopes = append(envelopes, rec.Bytes)
		}
		again = min(again, t.pause-now.Sub(t.at))
	}
	for part := range slices.Chunk(envelopes, wire.MaxPeerRecords) {
		s.out.PutRecords(&wire.PeerRecords{Envelopes: part})
	}
	return again
}

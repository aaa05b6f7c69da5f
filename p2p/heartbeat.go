package p2p

import (
	"cmp"
	"slices"
	"time"

	"tertulia/election"
	"tertulia/ordering"
	"tertulia/p2p/internal/outbox"
	"tertulia/p2p/wire"
)

const (
	silenceExtra = 700 * time.Millisecond // grace after the B1 timeout before closing the connection

	// longestPause is the longest silence that a connection must survive. TCP retransmits after 0.2, 0.6,
	// 1.4, 3 and 6.2 s, so an outage of 4 s causes 6.2 s of silence, and a second more on an idle link.
	longestPause = 7500 * time.Millisecond

	// newsPause is the minimum interval between early heartbeats that report a change in reachable members,
	// on a link with infrequent heartbeats.
	newsPause = 2 * time.Second

	// lossPause is how long a calm link postpones the report of a lost member. When a class loses its leader, hundreds of
	// such reports would compete with the election.
	lossPause = time.Second

	// receiptWait is how long an author waits before it requests a heartbeat on a calm link. The peer's receipt for
	// the message usually arrives sooner, and makes the request unnecessary.
	receiptWait = 300 * time.Millisecond

	rttWeight = 8 // a new round trip has a weight of 1/8 in the average
)

// beat records the last heartbeat sent to the peer.
type beat struct {
	at      time.Time
	counter uint64
	hears   *[]ordering.DeviceKey // snapshot of the members that this node could reach
	told    []ordering.DeviceKey  // the subset of hears that was reported to the peer
	health  *Health
	calm    bool

	lossAt time.Time // when a member of told was first found unreachable, or zero
}

// beatDue returns when the next heartbeat is due. It is due immediately if either side requested one, or if
// this node's health or preferred heartbeat rate changed. It is due early if the set of reachable members
// changed, and otherwise at the regular interval.
func (s *session) beatDue() time.Time {
	if s.asks.Load() || s.asked.Load() {
		return time.Time{}
	}
	if s.k.health.Load() != s.beat.health || s.link.calm() != s.beat.calm {
		return time.Time{}
	}
	s.mu.Lock()
	pause := s.detector.Interval()
	peerBeatAt := s.echoAt
	s.mu.Unlock()
	if pause > newsPause && s.reachableChanged() {
		return s.newsDue()
	}
	if s.answersBeats() {
		return answerDue(s.beat.at, peerBeatAt, pause)
	}
	// Align the heartbeats to all peers, so that an idle node wakes up rarely.
	return s.k.epoch.Add(s.beat.at.Sub(s.k.epoch).Truncate(pause) + pause)
}

// answersBeats reports whether this side sends its regular heartbeats in reply to the peer's. The reply then carries
// the transport's acknowledgement, which saves one packet in four. The side with the higher key replies, but not to a
// released version.
func (s *session) answersBeats() bool {
	return s.onDemand.Load() && s.k.self.Compare(s.device) > 0
}

// answerDue returns when the side that replies sends its next heartbeat, given when it sent its last one and when the
// peer's last one arrived. If the peer's heartbeat is late, the reply waits only a tenth of the interval for it.
func answerDue(sentAt, receivedAt time.Time, interval time.Duration) time.Time {
	isWorthReply := receivedAt.Sub(sentAt) >= interval/4
	if isWorthReply {
		return receivedAt
	}
	return sentAt.Add(interval + interval/10)
}

// newsDue returns when a change in the reachable members is reported on a link with infrequent heartbeats.
func (s *session) newsDue() time.Time {
	due := s.beat.at.Add(newsPause)
	if s.beat.calm && s.beat.lossAt.IsZero() && !s.k.peers.reachesAll(s.beat.told) {
		s.beat.lossAt = time.Now()
	}
	if postponed := s.beat.lossAt.Add(lossPause); postponed.After(due) {
		return postponed
	}
	return due
}

// UntilBeat returns the time until the next heartbeat tick of the given interval. Other periodic work aligns
// with it, because waking up costs an idle node more than the work does.
func (b *base) UntilBeat(interval time.Duration) time.Duration {
	return interval - time.Since(b.epoch)%interval
}

// reachableChanged reports whether the set of reachable members may have changed since it was last reported to the
// peer.
func (s *session) reachableChanged() bool {
	hears := s.k.peers.reachable.Load()
	if hears == s.beat.hears {
		return false
	}
	isDue := !time.Now().Before(s.newsDue())
	if isDue && slices.Equal(s.k.peers.reachableSharedWith(s.device), s.beat.told) {
		s.beat.hears = hears
		s.beat.lossAt = time.Time{}
	}
	return hears != s.beat.hears
}

// sent records that a message was sent to the peer. If the message is a line written here and the link has
// infrequent heartbeats, the peer must give a sign of life, so that the author soon learns if nobody is reachable.
func (s *session) sent(f *wire.Room) {
	s.noteTraffic(f, (*election.Detector).Said)
	if bytes := outbox.BulkBytes(f); bytes > 0 {
		s.sentBulk(bytes)
	}
	push, isPush := f.Msg.(*ordering.Push)
	isOwnLine := isPush && push.Run.Origin().Device == s.k.self && push.Run.Last().Kind.IsLine()
	if !isOwnLine {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	now := time.Now()
	if s.detector.Ask(now) {
		s.checkNow.Wake()
		time.AfterFunc(receiptWait, func() { s.askUnlessHeardSince(now) })
	}
}

// askUnlessHeardSince requests a heartbeat if the peer has been silent since the given time.
func (s *session) askUnlessHeardSince(since time.Time) {
	if s.heardAt().Before(since) {
		s.asks.Store(true)
		s.out.Ready.Wake()
	}
}

// sentBulk counts bulk bytes against the send window. If the window is nearly full, it requests a heartbeat,
// whose echo acknowledges the bytes received.
func (s *session) sentBulk(bytes int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	now := time.Now()
	s.window.Sent(now, bytes)
	s.unasked = true
	if step := s.window.Step(now); s.window.Room(now) <= 2*step && s.window.Unprobed() >= step {
		s.asks.Store(true)
	}
}

// heartbeat builds the next heartbeat and records it as sent.
func (s *session) heartbeat(now time.Time) *wire.Heartbeat {
	last := s.beat
	s.beat = beat{
		at:      now,
		counter: last.counter + 1,
		hears:   s.k.peers.reachable.Load(),
		told:    last.told,
		health:  s.k.health.Load(),
		calm:    s.link.calm(),
	}
	h := &wire.Heartbeat{
		Counter:  s.beat.counter,
		SentNS:   uint64(now.Sub(s.k.epoch)),
		DiskOK:   s.beat.health.DiskOK,
		Draining: s.beat.health.Draining,
		Clock:    s.k.cfg.Clock.Now().UnixMilli(),
		Twin:     s.link.twins.recent(),
		Calm:     s.beat.calm,
		Ask:      s.asks.Swap(false),
		OnDemand: true,
	}
	s.asked.Store(false)
	if s.beat.hears != last.hears {
		s.beat.told = s.k.peers.reachableSharedWith(s.device)
		h.HearsChanged, h.Hears = last.hears == nil || !slices.Equal(s.beat.told, last.told), s.beat.told
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.update(func(d *election.Detector) {
		d.Calm(now, s.beat.calm && s.peerCalm)
		h.Idle = d.OfferIdleSoon(now, s.state.rtt, s.k.epoch.Add(time.Duration(s.k.pushedAt.Load())))
	})
	s.window.Probed(now, h.SentNS)
	s.unasked = s.unasked && !h.Ask
	h.EchoNS = s.echo
	if s.echo > 0 {
		h.HeldNS = uint64(now.Sub(s.echoAt))
	}
	return h
}

// handleHeartbeat processes a heartbeat received from the peer.
func (s *session) handleHeartbeat(f *wire.Heartbeat) {
	now := time.Now()
	health := Health{f.DiskOK, f.Draining}
	s.mu.Lock()
	s.peerCalm = f.Calm
	s.onDemand.Store(f.OnDemand)
	s.update(func(d *election.Detector) {
		if f.OnDemand {
			d.OnDemand()
		}
		d.Calm(now, s.link.calm() && f.Calm)
		d.PeerOffersIdle(now, f.Idle)
	})
	s.detector.BeatAfter(now, time.Duration(f.SentNS-s.echo))
	confirmed := s.window.Answered(now, f.EchoNS)
	s.echo, s.echoAt = f.SentNS, now
	changed := health != s.state.health
	s.state.health = health
	if age := uint64(now.Sub(s.k.epoch)); f.EchoNS > 0 && age > f.EchoNS && age-f.EchoNS >= f.HeldNS {
		rtt := time.Duration(age - f.EchoNS - f.HeldNS)
		s.window.RoundTrip(rtt)
		s.setTimeoutRTT(s.recent.add(now, rtt))
		if s.state.rtt == 0 {
			s.state.rtt = rtt
		}
		s.state.rtt += (rtt - s.state.rtt) / rttWeight
		if s.k.bulkAnswers.Load() == 0 {
			s.idle = cmp.Or(s.idle, rtt)
			s.idle += (rtt - s.idle) / rttWeight
		}
	}
	if f.Clock > 0 {
		s.state.ahead = s.k.cfg.Clock.Until(time.UnixMilli(f.Clock)) + s.state.rtt/2
		s.state.date, s.state.datedAt = time.UnixMilli(f.Clock), now
	}
	heardBefore := s.state.hears
	if f.HearsChanged {
		s.state.hears = f.Hears
	}
	s.mu.Unlock()
	s.checkLiveness(now)
	s.reportRTT()
	if f.Ask {
		s.asked.Store(true)
	}
	if f.Ask || confirmed || s.answersBeats() {
		s.out.Ready.Wake()
	}
	if f.Twin {
		s.hearOfTwin()
	}
	if changed {
		s.callHandlerFromReader(func(h Handler) { h.PeerHealth(s.device, health) })
	}
	if f.HearsChanged {
		s.k.peers.retryMissing(f.Hears)
		s.k.peers.doubtUnheard(heardBefore, f.Hears)
		s.callHandlerFromReader(func(h Handler) { h.PeerHears(s.device, f.Hears) })
	}
}

// update applies change to the failure detector. If the heartbeat interval changes, it wakes the writer and
// watch goroutines so that they reset their timers. The caller must hold s.mu.
func (s *session) update(change func(*election.Detector)) {
	rate := s.detector.Interval()
	change(s.detector)
	if s.detector.Interval() != rate {
		s.out.Ready.Wake()
		s.checkNow.Wake()
	}
}

// isTraffic reports whether a message indicates activity in a room, unlike those that idle rooms also send.
// Both ends of a session must classify messages identically.
func (s *session) isTraffic(f *wire.Room) bool {
	switch m := f.Msg.(type) {
	case *ordering.Digest, *ordering.ReplicaStatus:
		return false
	case *ordering.Ephemeral:
		return m.Typing != nil && s.onDemand.Load()
	}
	return true
}

// noteTraffic records event in the detector if f is traffic.
func (s *session) noteTraffic(f *wire.Room, event func(*election.Detector, time.Time)) {
	if _, push := f.Msg.(*ordering.Push); push {
		s.k.pushedAt.Store(int64(time.Since(s.k.epoch)))
	}
	if s.isTraffic(f) {
		s.note(event)
	}
}

// note records an event in the detector.
func (s *session) note(event func(*election.Detector, time.Time)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.update(func(d *election.Detector) { event(d, time.Now()) })
}

// watch runs the failure detector until the stream ends. It closes the connection after prolonged silence or
// when the peer seems to have changed networks, because libp2p does not redial a peer that still has a
// connection.
func (s *session) watch() {
	place := migrationDetector{s: s, known: s.k.host.Peerstore().Addrs(s.link.id)}
	for {
		now := time.Now()
		next, dead := s.checkLiveness(now)
		if dead || place.hasLeft(now) {
			s.closeSilent()
			return
		}
		if !place.doubted.IsZero() {
			next = min(next, election.Interval)
		}
		select {
		case <-s.ctx.Done():
			return
		case <-s.k.ctx.Done():
			return
		case <-s.checkNow:
		case <-time.After(next):
		}
	}
}

// checkLiveness updates whether the peer is suspected of having failed (B1). It returns the time until the next
// check, and whether the peer has been silent long enough to close the connection.
func (s *session) checkLiveness(now time.Time) (next time.Duration, dead bool) {
	var changed, suspects bool
	s.mu.Lock()
	if !s.busy.Load() {
		suspects = s.detector.Suspects(now)
		changed = suspects != s.state.suspected
		s.state.suspected = suspects
		pause := longestPause + election.ReplyLag(s.state.timeoutRTT)
		silentTooLong := s.detector.Silence(now) > max(s.detector.Timeout()+silenceExtra, pause)
		dead = suspects && silentTooLong && now.Sub(s.doubtedAt) > pause
	}
	next = s.detector.Interval()
	next -= now.Sub(s.k.epoch) % next // align with the heartbeat ticks
	if s.state.suspected {
		next = min(next, silenceExtra)
	} else {
		next = min(next, s.detector.Deadline().Sub(now))
	}
	s.mu.Unlock()
	if changed {
		s.k.peers.mu.Lock()
		s.k.peers.updateReachable()
		s.k.peers.mu.Unlock()
		s.callHandler(s.reportSuspicion)
	}
	if changed && suspects {
		s.k.peers.doubtQuick()
	}
	return max(next, time.Millisecond), dead
}

// reportSuspicion notifies the Handler if the peer's suspected state differs from the last one reported. Both
// the reader and the watch goroutine call [session.checkLiveness], so either may report first.
func (s *session) reportSuspicion(h Handler) {
	if now := s.status().suspected; now != s.toldSuspected {
		s.toldSuspected = now
		h.PeerSuspected(s.device, now)
	}
}

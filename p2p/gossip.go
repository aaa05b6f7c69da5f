package p2p

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"maps"
	"runtime"
	"sync"
	"time"

	pubsub "github.com/libp2p/go-libp2p-pubsub"
	pb "github.com/libp2p/go-libp2p-pubsub/pb"
	"github.com/libp2p/go-libp2p/core/event"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/protocol"

	"tertulia/ordering"
)

// Limits of GossipSub. Its default queues hold only 32 messages and drop the excess silently.
const (
	maxTopics          = 4096
	gossipInQueue      = 4096 // messages per topic that wait for the Handler
	gossipOutQueue     = 1024 // frames per peer
	gossipPublishQueue = 1024 // runs that wait to be published
	maxSubscriptions   = 4096 // in one frame of a peer
)

// gossipInterval is the time between two rounds in which GossipSub maintains the mesh of every room. The default of one
// second would be most of an idle node's work. A newly connected peer gets no gossip from this node before the next
// round, but still gets pushed runs. The interval is a variable so that tests can shorten it.
var gossipInterval = 20 * time.Second

// gossipProtocols excludes FloodSub, which sends to any peer that subscribes.
var gossipProtocols = []protocol.ID{
	pubsub.GossipSubID_v13,
	pubsub.GossipSubID_v12,
	pubsub.GossipSubID_v11,
	pubsub.GossipSubID_v10,
}

// gossip delivers runs to members that are not directly connected. It may lose, duplicate and reorder them.
// Only a room's members receive its runs, and only members' runs are forwarded. Peers that share no room do
// not even see the topics.
type gossip struct {
	*base
	ps    *pubsub.PubSub
	queue chan published
	found event.Emitter // makes pubsub reconsider a peer

	setting sync.Mutex // held by Topics
	mu      sync.Mutex
	topics  map[ordering.RoomID]*topic
	members audience
}

// audience is the set of devices that this node gossips with.
type audience struct {
	all devices
	in  map[string]devices // by the name of the topic
}

type devices map[ordering.DeviceKey]bool

type topic struct {
	*pubsub.Topic
	sub *pubsub.Subscription
}

type published struct {
	room ordering.RoomID
	run  ordering.Run
}

func newGossip(b *base) (g *gossip, err error) {
	g = &gossip{
		base: b, queue: make(chan published, gossipPublishQueue), topics: map[ordering.RoomID]*topic{},
	}
	g.found, err = b.host.EventBus().Emitter(new(event.EvtPeerProtocolsUpdated))
	if err != nil {
		return nil, fmt.Errorf("p2p: start gossip: %w", err)
	}
	params := pubsub.DefaultGossipSubParams()
	params.HeartbeatInitialDelay = 0
	params.HeartbeatInterval = gossipInterval
	// Runs stay in memory for one round, and are not advertised. The comparison of vectors finds those that were lost.
	params.HistoryLength, params.HistoryGossip = 1, 0
	g.ps, err = pubsub.NewGossipSub(b.ctx, b.host, pubsub.WithGossipSubParams(params),
		// Runs carry their author's signature; a second one adds nothing.
		pubsub.WithMessageSignaturePolicy(pubsub.StrictNoSign),
		pubsub.WithNoAuthor(),
		pubsub.WithMessageIdFn(func(m *pb.Message) string {
			h := sha256.Sum256(m.GetData())
			return string(h[:])
		}),
		pubsub.WithGossipSubProtocols(gossipProtocols, pubsub.GossipSubDefaultFeatures),
		pubsub.WithBlacklist(strangers{g}),
		pubsub.WithPeerFilter(g.isMember),
		pubsub.WithSubscriptionFilter(pubsub.WrapLimitSubscriptionFilter(g, maxSubscriptions)),
		pubsub.WithPeerOutboundQueueSize(gossipOutQueue),
		pubsub.WithValidateQueueSize(gossipOutQueue),
		pubsub.WithMaxMessageSize(ordering.MaxRunBytes+64<<10),
		pubsub.WithDefaultValidator(pubsub.ValidatorEx(g.validate), pubsub.WithValidatorInline(true)),
	)
	if err != nil {
		return nil, fmt.Errorf("p2p: start gossip: %w", err)
	}
	runtime.Gosched()    // lets pubsub start its ticker
	b.epoch = time.Now() // our heartbeats take that ticker's phase, so an idle node wakes once for both
	g.spawn(g.publishQueued)
	return g, nil
}

// topicOf returns a room's topic name. It is a hash, so that it does not reveal the room ID.
func topicOf(room ordering.RoomID) string {
	h := sha256.Sum256(append([]byte("tertulia gossip"), room[:]...))
	return hex.EncodeToString(h[:])
}

// CanSubscribe implements pubsub.SubscriptionFilter. It allows only this node's rooms.
func (g *gossip) CanSubscribe(topic string) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.members.in[topic] != nil
}

// FilterIncomingSubscriptions implements pubsub.SubscriptionFilter.
func (g *gossip) FilterIncomingSubscriptions(_ peer.ID, subs []*pb.RPC_SubOpts) ([]*pb.RPC_SubOpts, error) {
	return pubsub.FilterSubscriptions(subs, g.CanSubscribe), nil
}

// isMember reports whether a peer is a member of a topic's room.
func (g *gossip) isMember(id peer.ID, topic string) bool {
	d, err := deviceOf(id)
	g.mu.Lock()
	defer g.mu.Unlock()
	return err == nil && g.members.in[topic][d]
}

// strangers implements pubsub.Blacklist. It has the peers that share no room with this node.
type strangers struct{ *gossip }

func (s strangers) Contains(id peer.ID) bool {
	if id == "" { // pubsub also checks the author, which our messages omit
		return false
	}
	d, err := deviceOf(id)
	s.mu.Lock()
	defer s.mu.Unlock()
	return err != nil || !s.members.all[d]
}

// Add does nothing, because only Topics determines the blacklist.
func (s strangers) Add(peer.ID) bool { return true }

// validate accepts only runs of the topic's room that a member signed, and stores the verified run in m.
// Other messages are not forwarded. pubsub validates identical bytes once, even if many peers send them.
func (g *gossip) validate(_ context.Context, from peer.ID, m *pubsub.Message) pubsub.ValidationResult {
	if from == g.host.ID() {
		return pubsub.ValidationAccept
	}
	v, err := verify(m.GetData(), m.GetTopic())
	if err == nil && !g.isMember(idOf(v.Run().Origin().Device), m.GetTopic()) {
		return pubsub.ValidationIgnore // the author may be a new member not yet known here
	}
	if err == nil {
		m.ValidatorData = v
		return pubsub.ValidationAccept
	}
	if d, notKey := deviceOf(from); notKey == nil {
		reason := ordering.Malformed
		if refusal, ok := errors.AsType[*ordering.Refusal](err); ok {
			reason = refusal.Reason
		}
		g.refused(d, reason, err)
	}
	return pubsub.ValidationReject
}

func verify(b []byte, topic string) (ordering.Verified, error) {
	run, err := ordering.DecodeRun(b)
	if err != nil {
		return ordering.Verified{}, err
	}
	if topicOf(run.First().Room) != topic {
		return ordering.Verified{}, ordering.Refuse(ordering.WrongRoom, run.First().ID())
	}
	return ordering.VerifyRun(run)
}

// Topics replaces the set of rooms in which this node gossips, and their members.
func (g *gossip) Topics(rooms map[ordering.RoomID][]ordering.DeviceKey) {
	g.setting.Lock()
	defer g.setting.Unlock()
	now := audience{devices{}, map[string]devices{}}
	for r, members := range rooms {
		if len(now.in) == maxTopics {
			break
		}
		in := devices{g.self: true}
		for _, d := range members {
			in[d], now.all[d] = true, true
		}
		now.in[topicOf(r)] = in
	}
	g.mu.Lock()
	before := g.members
	g.members = now
	joined := maps.Clone(g.topics)
	g.mu.Unlock()
	var errs []error
	for r, t := range joined {
		if name := topicOf(r); now.in[name] == nil || now.hasLost(name, before.in[name]) {
			errs = append(errs, g.leave(r, t))
			delete(joined, r)
		}
	}
	for r := range rooms {
		if joined[r] == nil && now.in[topicOf(r)] != nil {
			errs = append(errs, g.join(r))
		}
	}
	errs = append(errs, g.regroup(before.all, now.all))
	if err := errors.Join(errs...); err != nil {
		g.log.Warn("gossip topics do not change", "err", err)
	}
}

// hasLost reports whether a former member has left a topic but remains in another. The topic must then be
// rejoined, because pubsub can only drop a peer from all topics at once.
func (a audience) hasLost(topic string, former devices) bool {
	for d := range former {
		if a.all[d] && !a.in[topic][d] {
			return true
		}
	}
	return false
}

// regroup stops gossip with devices that no longer share a room, and starts it with those that now do. pubsub
// itself evaluates a peer only when it connects.
func (g *gossip) regroup(before, now devices) (err error) {
	for d := range before {
		if !now[d] {
			g.ps.BlacklistPeer(idOf(d))
		}
	}
	for d := range now {
		if id := idOf(d); !before[d] && g.host.Network().Connectedness(id) == network.Connected {
			err = errors.Join(err, g.found.Emit(event.EvtPeerProtocolsUpdated{Peer: id, Added: gossipProtocols}))
		}
	}
	return err
}

// leave and join never hold mu while they call pubsub, which calls CanSubscribe.
func (g *gossip) leave(room ordering.RoomID, t *topic) error {
	g.mu.Lock()
	delete(g.topics, room)
	g.mu.Unlock()
	t.sub.Cancel()
	return t.Close()
}

func (g *gossip) join(room ordering.RoomID) error {
	t, err := g.ps.Join(topicOf(room))
	if err != nil {
		return fmt.Errorf("p2p: join a topic: %w", err)
	}
	sub, err := t.Subscribe(pubsub.WithBufferSize(gossipInQueue))
	if err != nil {
		return fmt.Errorf("p2p: subscribe to a topic: %w", errors.Join(err, t.Close()))
	}
	g.mu.Lock()
	g.topics[room] = &topic{t, sub}
	g.mu.Unlock()
	g.spawn(func() { g.receive(room, sub) })
	return nil
}

func (g *gossip) receive(room ordering.RoomID, sub *pubsub.Subscription) {
	for {
		m, err := sub.Next(g.ctx)
		if err != nil {
			return // cancelled by Topics or at the end of Run
		}
		from, err := deviceOf(m.ReceivedFrom)
		if err != nil || from == g.self {
			continue
		}
		g.cfg.Handler.Gossip(from, room, m.ValidatorData.(ordering.Verified))
	}
}

func (g *gossip) publishQueued() {
	for {
		select {
		case <-g.ctx.Done():
			return
		case p := <-g.queue:
			g.mu.Lock()
			t := g.topics[p.room]
			g.mu.Unlock()
			if t == nil {
				continue
			}
			if err := t.Publish(g.ctx, p.run.Bytes()); err != nil {
				g.log.Debug("run not published", "err", err)
			}
		}
	}
}

// Publish gossips a run in a room of Topics. It never blocks: if too many runs wait, it drops
// this one, and the others fetch it later.
func (g *gossip) Publish(room ordering.RoomID, run ordering.Run) {
	select {
	case g.queue <- published{room, run}:
	default:
	}
}

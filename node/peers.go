package node

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/devices"
	"tertulia/node/internal/filecache"
	"tertulia/node/internal/following"
	"tertulia/node/internal/host"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/recognition"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/node/invite"
	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/p2p"
	"tertulia/p2p/wire"
)

// maxMailboxDials limits the members that a mailbox dials, newest rooms first. The other members must dial the
// mailbox.
const maxMailboxDials = 32

// membersChanged recomputes which peers the network should stay connected to, and sends each peer the list of
// rooms shared with it.
func (n *Node) membersChanged() {
	if n.host.Net == nil {
		return // still loading
	}
	change := n.peerConfigVersion.Add(1)
	n.peerConfigMu.Lock()
	defer n.peerConfigMu.Unlock()
	if n.peerConfigApplied >= change {
		// A concurrent call already covered this change. That is common, because a connecting peer changes
		// all its rooms at once.
		return
	}
	n.peerConfigApplied = n.peerConfigVersion.Load()
	n.host.Unlinked.Set(n.rooms.UnlinkedDevices())
	if n.host.Unlinked.SetVictim(n.rooms.IsVictim()) {
		n.host.Go(n.devices.RefreshClosedRooms)
	}
	addrs := map[ordering.DeviceKey][]string{} // mailbox addresses last passed to Remember
	// sharers has the connected peers, and other devices whose addresses are relayed even while they are
	// offline.
	sharers := map[ordering.DeviceKey]bool{}
	topics := map[ordering.RoomID][]ordering.DeviceKey{}
	ties, sought := map[ordering.DeviceKey]p2p.LinkPriority{}, 0
	var largeRooms []p2p.LargeRoom
	for _, r := range slices.Backward(n.rooms.All()) {
		v := r.View()
		if v.Meta.Reason == roomview.ReasonUntold { // the members may not know this device's address
			for _, d := range v.Near {
				ties[d] = max(ties[d], p2p.Calm)
			}
			for _, b := range v.Mailboxes {
				if !b.Former {
					ties[b.Device] = max(ties[b.Device], p2p.Calm)
					n.host.Net.Remember(b.Device, host.FullAddrs(invite.Peer{Device: b.Device, Addrs: b.Addrs}))
				}
			}
		}
		if v.Meta.State != string(chat.Joined) && v.Meta.State != string(chat.Joining) {
			for d := range v.Member { // a member that fetches from this device needs the addresses of the newcomers
				sharers[d] = true
			}
			continue
		}
		present := slices.Collect(maps.Keys(v.Member))
		if via := v.Meta.Via; via != (ordering.DeviceKey{}) && v.Meta.State == string(chat.Joining) {
			present, ties[via] = append(present, via), max(ties[via], p2p.Calm)
		}
		for _, b := range v.Mailboxes {
			sharers[b.Device] = true
			if !b.Former {
				ties[b.Device] = max(ties[b.Device], mailboxLinkPriority(v, b.Device))
			}
			if !b.Former && !slices.Equal(addrs[b.Device], b.Addrs) {
				addrs[b.Device] = b.Addrs
				n.host.Net.Remember(b.Device, host.FullAddrs(invite.Peer{Device: b.Device, Addrs: b.Addrs}))
			}
		}
		if !v.Private() && !v.Kept { // topic subscriptions are visible to all peers
			topics[r.ID] = slices.DeleteFunc(slices.Clone(present), v.Bars)
		}
		for d := range n.directs.Addressees(r) {
			ties[d] = max(ties[d], p2p.Calm)
		}
		near, quick := v.Near, v.Quick
		if v.Kept {
			near, quick = v.Unmet(maxMailboxDials-sought), v.OtherVoters()
			sought += len(near)
		} else if v.Meta.State == string(chat.Joined) && len(near) < len(present)-1 {
			largeRooms = append(largeRooms, p2p.LargeRoom{Hubs: slices.Collect(maps.Keys(v.Hubs())), Members: present})
		}
		for tie, devices := range [...][]ordering.DeviceKey{p2p.Distant: present, p2p.Calm: near, p2p.Quick: quick} {
			for _, d := range devices {
				if !v.HasLeftBehind(d) {
					ties[d] = max(ties[d], p2p.LinkPriority(tie))
				}
			}
		}
	}
	for _, d := range n.people.Linked.Book().Linked() {
		ties[d.Key] = max(ties[d.Key], p2p.Calm)
	}
	for _, b := range n.personal.Peers() {
		ties[b.Device] = max(ties[b.Device], p2p.Calm)
		n.host.Net.Remember(b.Device, host.FullAddrs(b))
	}
	n.host.Net.SetCompanion(n.tieCompanion(ties))
	n.host.Net.Members(ties)
	n.host.Net.LargeRooms(largeRooms)
	n.host.Net.Topics(topics)
	n.directs.Wake()

	for d := range n.host.Connections.Where(func(host.Peer) bool { return true }) {
		sharers[d] = true
	}
	for d := range ties { // a member who is off may have joined a further room since its addresses arrived
		if n.host.Net.SignedAddrs(d) != nil {
			sharers[d] = true
		}
	}
	delete(sharers, n.host.Device)
	for d := range sharers {
		n.shareLocked(d)
	}
	n.rooms.ReconcileAll()
}

// mailboxLinkPriority returns the priority of the link to a mailbox. Fast failure detection is needed only if both ends
// are voters.
func mailboxLinkPriority(v *roomview.View, mailbox ordering.DeviceKey) p2p.LinkPriority {
	if slices.Contains(v.OtherVoters(), mailbox) {
		return p2p.Quick
	}
	return p2p.Calm
}

// share sends a peer the list of rooms that this node shares with it.
func (n *Node) share(d ordering.DeviceKey) {
	n.peerConfigMu.Lock()
	defer n.peerConfigMu.Unlock()
	n.shareLocked(d)
}

// shareLocked is like share, but the caller must hold [Node.peerConfigMu].
func (n *Node) shareLocked(d ordering.DeviceKey) {
	var rooms []ordering.RoomID
	var reviewIn time.Duration
	for _, r := range n.rooms.All() {
		v := r.View()
		mailbox, isOffered := v.OwnKeeperMailbox()
		isOwnMailbox := isOffered && d == mailbox
		if !v.Eligible(d) && !isOwnMailbox {
			continue
		}
		if isOnlyShownRemoval := v.Removed && v.Member[n.host.Device]; isOnlyShownRemoval {
			reviewIn = replica.RemovalGrace - n.host.Connections.Age(d)
			if reviewIn <= 0 && v.Isolated {
				continue
			}
		}
		rooms = append(rooms, r.ID)
	}
	n.host.Net.Share(d, rooms)
	if reviewIn > 0 && n.host.Connections.SessionOf(d) != 0 {
		n.host.Go(func(ctx context.Context) {
			select {
			case <-time.After(reviewIn):
				n.rooms.ReconcileAll()
				n.share(d)
			case <-ctx.Done():
			}
		})
	}
}

// handler implements p2p.Handler, the network's callbacks. They run on the network's goroutines, in order for
// each peer.
type handler struct{ *Node }

func (n handler) PeerUp(d ordering.DeviceKey, hello wire.Hello) {
	n.host.Connections.Add(d, naming.Shown(hello.Name, ""))
	n.share(d)
	n.emitPeerEvent(d, n.rooms.NameOf(d), chat.PeerConnected)
	n.host.Notify(chat.Changes{Node: true})
	n.host.Go(func(ctx context.Context) { n.noteNetworkOf(ctx, d) })
	n.recognizer().PeerUp(d)
	n.cache.PeerUp(d)
	n.eraser.PeerUp()
	n.cache.ScheduleLimitCheck()
}

// emitPeerEvent emits an event for a change in a peer's state.
func (n *Node) emitPeerEvent(d ordering.DeviceKey, name string, state chat.PeerState) {
	e := chat.Event{Type: chat.EventPeer, NodeID: name, State: string(state)}
	if slices.ContainsFunc(n.rooms.All(), func(r *replica.Room) bool { return r.View().Member[d] }) {
		e.Title = n.rooms.TitleOf(d)
	}
	n.host.Emit(e)
}

func (n handler) PeerDown(d ordering.DeviceKey, reason p2p.DownReason) {
	name := n.rooms.NameOf(d)
	n.host.Connections.Remove(d)
	n.rooms.ReconcileAll()
	n.directs.Wake()
	n.emitPeerEvent(d, name, chat.PeerLeft)
	n.host.Log.Debug("peer down", "peer", name, "reason", reason)
	n.host.Notify(chat.Changes{Node: true})
}

func (n handler) PeerSuspected(d ordering.DeviceKey, suspected bool) {
	state := chat.PeerConnected
	if suspected {
		state = chat.PeerSuspected
		n.host.Connections.StartGrace(d, func() {
			n.rooms.ReconcileAll()
			n.host.Notify(chat.Changes{Node: true})
		})
	}
	n.observe(d, func(v *core.PeerHealth) { v.Suspected = suspected })
	// End the grace period only after clearing Suspected, so that the peer never appears offline in between.
	if !suspected {
		n.host.Connections.Change(d, (*host.Peer).EndGrace)
		n.rooms.ReconcileAll() // a requested conversation shows the peer's presence before it shares the room
	}
	n.emitPeerEvent(d, n.rooms.NameOf(d), state)
	n.causesChanged()
}

// causesChanged tells the front ends that the warnings about the network may have changed. A computer without a network
// shows a silent peer as away at once, because the grace period would contradict the warning.
func (n *Node) causesChanged() {
	if n.host.Net.Offline() && n.host.Connections.EndGraces() {
		n.rooms.ReconcileAll()
	}
	n.host.Notify(chat.Changes{Node: true})
}

func (n handler) PeerHears(d ordering.DeviceKey, hears []ordering.DeviceKey) {
	n.observe(d, func(v *core.PeerHealth) { v.Hears = hears })
	n.phones.Wake()
	if n.cfg.keeper != nil && d == n.cfg.keeper.Device { // see tieCompanion
		n.host.Go(func(context.Context) { n.membersChanged() })
	}
}

func (n handler) PeerMoved(d ordering.DeviceKey) {
	n.host.Go(func(ctx context.Context) { n.noteNetworkOf(ctx, d) })
	n.host.Notify(chat.Changes{Node: true})
}

func (n handler) TwinFound() {
	n.host.Emit(chat.Event{Type: chat.EventTwin})
	n.host.Notify(chat.Changes{Node: true})
	n.host.Go(n.reportEndOfTwin)
}

// twinCheckInterval is how often the node checks whether the warning of a running copy has ended.
const twinCheckInterval = 5 * time.Second

// reportEndOfTwin notifies the front ends once no member has reported the copy for a while.
func (n *Node) reportEndOfTwin(ctx context.Context) {
	for n.host.Net.HasTwin() {
		select {
		case <-ctx.Done():
			return
		case <-time.After(twinCheckInterval):
		}
	}
	n.host.Notify(chat.Changes{Node: true})
}

func (n handler) PeerHealth(d ordering.DeviceKey, health p2p.Health) {
	n.observe(d, func(v *core.PeerHealth) { v.DiskOK, v.Draining = health.DiskOK, health.Draining })
}

var _ p2p.RTTHandler = handler{}

func (n handler) PeerRTTChanged(d ordering.DeviceKey) { n.observe(d, func(*core.PeerHealth) {}) }

// observe applies a failure detector update to the peer's health and passes it to the rooms, with the current
// round-trip time.
func (n *Node) observe(d ordering.DeviceKey, change func(*core.PeerHealth)) {
	rtt := n.host.Net.TimeoutRTT(d)
	p, ok := n.host.Connections.Change(d, func(p *host.Peer) {
		change(&p.Vital)
		p.Vital.RTT = rtt
	})
	if !ok {
		return
	}
	for _, r := range n.rooms.All() {
		if r.View().Eligible(d) {
			r.Observe(d, p.Vital)
		}
	}
}

func (n handler) SharedRooms(d ordering.DeviceKey, rooms []ordering.RoomID, name string) {
	set := make(map[ordering.RoomID]bool, len(rooms))
	for _, id := range rooms {
		set[id] = true
	}
	name = naming.Shown(name, "")
	named := false
	_, ok := n.host.Connections.Change(d, func(p *host.Peer) {
		p.Rooms = set
		named = name != "" && name != p.Name
		if named {
			p.Name = name
		}
	})
	if ok {
		n.rooms.ReconcileAll()
		n.leaveWithdrawnRooms(d, rooms)
		n.directs.Wake()
		n.phones.Wake()
		n.host.Notify(chat.Changes{Node: true}) // a member is online only in the groups that it shares
	}
	if named {
		n.emitPeerEvent(d, n.rooms.NameOf(d), chat.PeerConnected)
	}
}

func (n handler) Gossip(from ordering.DeviceKey, id ordering.RoomID, v ordering.Verified) {
	if r := n.rooms.Room(id); r != nil {
		r.Gossip(from, v)
	}
}

func (n handler) Refused(d ordering.DeviceKey, reason ordering.Reason) {
	n.host.Count(reason)
	n.host.Log.Debug("refused a frame", "peer", n.rooms.NameOf(d), "reason", string(reason))
}

// bootstraps returns the addresses named in the invites that this node was
// started with or joined by.
func (n *Node) bootstraps() []string {
	var addrs []string
	links := append([]string(nil), n.cfg.Join...)
	for _, r := range n.rooms.All() {
		links = append(links, r.View().Meta.Invite)
	}
	for _, s := range links {
		for _, addr := range host.AddrsOf(s) {
			if !slices.Contains(addrs, addr) {
				addrs = append(addrs, addr)
			}
		}
	}
	return addrs
}

// isOutside reports whether this device has left a room, or does not have it.
func (n *Node) isOutside(id ordering.RoomID) bool {
	r := n.rooms.Room(id)
	return r == nil || r.View().Meta.State == roomview.StateLeft
}

func (n handler) Message(d ordering.DeviceKey, id ordering.RoomID, m ordering.Message) {
	if push, ok := m.(*ordering.Push); ok && push.Run.First().Kind == ordering.KindAdmit && n.isOutside(push.Run.First().Room) {
		n.devices.NoteAdmission(d, push.Run)
	}
	if notice, ok := m.(*ordering.Notice); ok {
		n.phones.HandleNotice(d, id, notice)
	} else if r := n.rooms.Room(id); r != nil {
		r.HandleMessage(d, m)
	} else {
		n.host.Count(ordering.NotMember)
	}
}

func (n handler) ServeFetch(
	ctx context.Context,
	d ordering.DeviceKey,
	req wire.FetchRequest,
	send func(ordering.Run) error,
) (more bool, err error) {
	if r := n.rooms.Room(req.Room); r != nil && (n.isUnlistedMember(d, r) || following.IsCutOff(ctx, n.rooms, r, d)) {
		return r.ServeFetch(ctx, d, req, send)
	}
	if r := n.roomFor(d, req.Room); r != nil {
		return r.ServeFetch(ctx, d, req, send)
	}
	return false, nil
}

// isUnlistedMember reports whether d has shown a credible admission that the room does not have yet. An unknown device must
// also have proved to hold a room key.
func (n *Node) isUnlistedMember(d ordering.DeviceKey, r *replica.Room) bool {
	v := r.View()
	isKnown := v.Former(d) || n.host.Connections.IsRecognized(d, r.ID)
	return isKnown && v.Inside() && slices.Contains(v.Vouched, d)
}

func (n *Node) recognizer() recognition.Recognizer {
	return recognition.Recognizer{Host: n.host, Rooms: n.rooms}
}

// serveCall answers a remote procedure call, which any peer may send.
func (n *Node) serveCall(ctx context.Context, d ordering.DeviceKey, req wire.MailRequest) wire.MailReply {
	switch req.Call {
	case recognition.Call:
		return n.recognizer().Serve(ctx, d, req)
	case replica.InviteCall:
		return n.recognizer().ServeInvite(ctx, d, req)
	case replica.OfferCall:
		return following.ServeOffer(ctx, n.rooms, d, req, n.followAgain)
	case devices.DeliveryCall:
		return n.devices.ServeDelivery(ctx, d, req)
	case devices.EarlierCall:
		return n.devices.ServeEarlier(ctx, d, req)
	case devices.NearbyLinkCall:
		return n.devices.ServeNearbyLink(d, req)
	case devices.DraftsCall:
		return n.devices.ServeDrafts(ctx, d, req)
	case filecache.ArrivedCall:
		return n.cache.ServeArrived(d, req)
	case filecache.ReliedOnCall:
		return n.cache.ServeReliedOn(ctx, d, req)
	}
	return n.mailbox.Serve(ctx, d, req)
}

func (n handler) ServeFinals(
	ctx context.Context,
	d ordering.DeviceKey,
	req wire.FinalsRequest,
	send func(first uint64, part []ordering.Listed) error,
) error {
	if r := n.roomFor(d, req.Room); r != nil {
		return r.ServeFinals(ctx, d, req, send)
	}
	return nil
}

func (n handler) ServeKeys(ctx context.Context, d ordering.DeviceKey, req wire.KeysRequest) wire.KeysReply {
	if r := n.rooms.Room(req.Room); r != nil && following.IsCutOff(ctx, n.rooms, r, d) {
		return r.ServeKeys(ctx, d, req)
	}
	if r := n.roomFor(d, req.Room); r != nil && r.View().Member[d] { // mailboxes never get keys (M1)
		return r.ServeKeys(ctx, d, req)
	}
	return wire.KeysReply{}
}

func (n handler) ServeFile(
	ctx context.Context,
	d ordering.DeviceKey,
	req wire.FileRequest,
	send func(wire.Frame) error,
) error {
	if r := n.rooms.Room(req.Room); r != nil && following.IsCutOff(ctx, n.rooms, r, d) {
		return n.cache.Serve(r, d, req, send)
	}
	if r := n.roomFor(d, req.Room); r != nil {
		return n.cache.Serve(r, d, req, send)
	}
	if r := n.rooms.Room(req.Room); r != nil && r.View().Guests[d] {
		return errAdmissionPending // an empty answer would say that the file is not here, and the peer would not ask again
	}
	return nil
}

var errAdmissionPending = errors.New("node: the peer's admission has not arrived yet")

// roomFor returns the room id if d is one of its members or mailboxes. Otherwise it counts a refusal and
// returns nil.
func (n handler) roomFor(d ordering.DeviceKey, id ordering.RoomID) *replica.Room {
	r := n.rooms.Room(id)
	if r == nil || !r.View().Keeps(d) || r.View().HasLeftBehind(d) {
		n.host.Count(ordering.NotMember)
		return nil
	}
	return r
}

func (n handler) ServeDirect(ctx context.Context, d ordering.DeviceKey, req wire.DirectRequest) wire.DirectReply {
	return n.directs.Serve(ctx, d, req)
}

func (n handler) ServeDevices(ctx context.Context, d ordering.DeviceKey, req wire.DevicesRequest) wire.DevicesReply {
	return n.devices.Serve(ctx, d, req)
}

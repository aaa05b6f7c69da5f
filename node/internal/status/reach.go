package status

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/roomview"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/p2p"
)

// Internet returns the state of the search for members in other networks, or "" unless the caller is the owner.
func (rp *Reporter) Internet(ctx context.Context) chat.InternetState {
	if !host.IsOwner(ctx) {
		return ""
	}
	on, answered := rp.host.InternetChoice()
	switch {
	case !answered:
		return chat.InternetUnasked
	case !on:
		return chat.InternetOff
	}
	switch rp.host.Net.Internet() {
	case p2p.InternetReady:
		return chat.InternetReady
	case p2p.InternetBlocked:
		return chat.InternetBlocked
	case p2p.InternetRandomPorts:
		return chat.InternetRandomPorts
	case p2p.InternetOff, p2p.InternetStarting:
	}
	return chat.InternetStarting
}

// LinkReach returns from where a link of this node works, given the peers that it names.
func (rp *Reporter) LinkReach(ctx context.Context, peers ...invite.Peer) chat.LinkReach {
	reach := chat.LinkReach{Internet: rp.Internet(ctx)}
	reach.Scope = scopeOf(withoutRelay(peers, rp.host.Device), func(d ordering.DeviceKey) bool {
		return d != rp.host.Device && rp.host.Connections.SeemsOnline(d)
	})
	isReached, wasTried := rp.host.Net.Outside()
	hasFailedTrial := wasTried && !isReached && !rp.hasRelayedAddr()
	if rp.host.Net.OpenToInternet() && !hasFailedTrial {
		reach.Scope = chat.ScopeAnywhere
	}
	searches := isAnswered(reach.Internet) || reach.Internet == chat.InternetStarting
	if reach.Scope == chat.ScopeNetwork && searches {
		reach.Scope = chat.ScopeSearch
	}
	return reach
}

// InviteReach is like LinkReach for an invite, whose holders can also join through a keeper.
func (rp *Reporter) InviteReach(ctx context.Context, l invite.Link) chat.LinkReach {
	reach := rp.LinkReach(ctx, l.Peers...)
	if r := rp.rooms.Room(l.Room); r != nil {
		reach.ViaKeeper = keeperAnswers(r.View(), l, rp.host.Net.Peers())
	}
	return reach
}

// keeperAnswers reports whether one of the peers is a keeper that the holders of l can find, and that has a direct connection
// with this node from another network. Guests in networks like this node's can then connect to that keeper too.
func keeperAnswers(v *roomview.View, l invite.Link, peers []p2p.Peer) bool {
	return slices.ContainsFunc(peers, func(p p2p.Peer) bool {
		isReached := p.State == p2p.Connected && !p.Near && !p.Relayed
		isNamed := slices.ContainsFunc(l.Peers, func(named invite.Peer) bool { return named.Device == p.Device })
		mayBeFound := isNamed || v.IsAdmin(p.Device) || !slices.Contains(v.Rules, chat.RuleAsk)
		return v.IsKeeper(p.Device) && isReached && mayBeFound
	})
}

// withoutRelay returns the peers without their addresses at a relay. An address at this node's own relay works only if this node
// can be dialled, and may be from a time when it could.
func withoutRelay(peers []invite.Peer, relay ordering.DeviceKey) (rest []invite.Peer) {
	isAtRelay := func(addr string) bool { return strings.Contains(addr, p2p.PeerIDOf(relay)+"/p2p-circuit") }
	for _, p := range peers {
		p.Addrs = slices.DeleteFunc(slices.Clone(p.Addrs), isAtRelay)
		rest = append(rest, p)
	}
	return rest
}

// isAnswered reports whether the public DHT answers this node.
func isAnswered(s chat.InternetState) bool {
	return s == chat.InternetReady || s == chat.InternetRandomPorts
}

// scopeOf returns from where the peers can be dialled. A public address counts only if answers is true for its device.
func scopeOf(peers []invite.Peer, answers func(ordering.DeviceKey) bool) chat.LinkScope {
	scope := chat.ScopeComputer
	for _, p := range peers {
		if slices.ContainsFunc(p.Addrs, isPublic) && answers(p.Device) {
			return chat.ScopeAnywhere
		}
		if slices.ContainsFunc(p.Addrs, leavesComputer) {
			scope = chat.ScopeNetwork
		}
	}
	return scope
}

func leavesComputer(addr string) bool { return p2p.ReachOf(addr) != p2p.ReachMachine }

// isPublic reports whether a stranger can probably dial addr or, if it is relayed, its relay.
func isPublic(addr string) bool {
	first, _, _ := strings.Cut(addr, "/p2p-circuit")
	return host.IsDialable(first)
}

// search is a snapshot of the search for members in other networks.
type search struct {
	state     chat.InternetState
	sightings map[ordering.DeviceKey]p2p.Sighting
	titleOf   func(ordering.DeviceKey) string // returns the best display name that any room has
}

// search returns the zero value unless the caller is the owner.
func (rp *Reporter) search(ctx context.Context) search {
	if !host.IsOwner(ctx) {
		return search{}
	}
	return search{
		state:     rp.Internet(ctx),
		sightings: rp.host.Net.OutOfReach(),
		titleOf:   rp.rooms.TitleOf,
	}
}

// ownBarrier returns the barrier on this side, or "".
func (s search) ownBarrier() chat.Barrier {
	switch s.state {
	case chat.InternetUnasked, chat.InternetOff:
		return chat.BarrierSearchOff
	case chat.InternetBlocked:
		return chat.BarrierBlocked
	case chat.InternetStarting, chat.InternetReady, chat.InternetRandomPorts:
	}
	return ""
}

func barrierOf(s p2p.Sighting) chat.Barrier {
	switch {
	case s.OwnRandomPorts:
		return chat.BarrierRandomHere
	case s.RandomPorts:
		return chat.BarrierRandomThere
	}
	return chat.BarrierRouters
}

// linkBarrier returns why the peers of somebody else's link do not answer, or "" if no barrier is known.
// issuerSearches is the link's Internet field.
func (s search) linkBarrier(issuerSearches bool, peers ...invite.Peer) chat.Barrier {
	for _, p := range peers {
		if sighting, ok := s.sightings[p.Device]; ok {
			return barrierOf(sighting)
		}
	}
	scope := scopeOf(peers, func(ordering.DeviceKey) bool { return true })
	switch {
	case issuerSearches && s.state.IsOff():
		return chat.BarrierSearchOff
	case issuerSearches && isAnswered(s.state):
		return chat.BarrierNotFound
	case scope == chat.ScopeAnywhere && s.state == chat.InternetBlocked:
		return chat.BarrierBlocked
	case s.state == "": // the caller is not the owner
		return ""
	case scope != chat.ScopeNetwork: // the search makes no difference to such a link
		return ""
	case s.state.IsOff():
		return chat.BarrierLocalLink
	case !issuerSearches && s.ownBarrier() == "":
		return chat.BarrierInviterOff
	}
	return s.ownBarrier()
}

// joinBarrier is like linkBarrier, for a room that waits to be joined by l. It never blames the invite of a linked device,
// because the user has not seen that invite.
func (s search) joinBarrier(l invite.Link, waiting chat.Waiting) chat.Barrier {
	b := s.linkBarrier(l.Internet, l.Peers...)
	isByLinkedDevice := waiting.Reason == chat.WaitInviters && len(waiting.Members) > 0
	blamesInvite := b == chat.BarrierLocalLink || b == chat.BarrierInviterOff
	if isByLinkedDevice && blamesInvite {
		return ""
	}
	return b
}

// recordDelay allows for the time between the writing of a record in the DHT and this node's reading of it. Records have no date.
const recordDelay = time.Minute

// warnings lists the guests and members that are online but out of reach, in one warning for each kind, barrier and set of
// rooms. It omits members whose messages arrive through a mailbox or one of the connected peers, or have just done so.
func (s search) warnings(views []*roomview.View, peers []p2p.Peer) (all []chat.Warning) {
	add := func(w chat.Warning) {
		i := slices.IndexFunc(all, func(old chat.Warning) bool {
			sameCause := old.Kind == w.Kind && old.Barrier == w.Barrier && old.HasKeeper == w.HasKeeper
			return sameCause && slices.Equal(old.Affects, w.Affects)
		})
		if i < 0 {
			all = append(all, w)
		} else {
			all[i].Members = append(all[i].Members, w.Members...)
		}
	}
	for _, d := range slices.SortedFunc(maps.Keys(s.sightings), ordering.DeviceKey.Compare) {
		sighting := s.sightings[d]
		member := chat.Warning{Kind: chat.WarnOutOfReach, Barrier: barrierOf(sighting)}
		guest := chat.Warning{Kind: chat.WarnGuestOutOfReach, Barrier: barrierOf(sighting)}
		wasForwarded := false
		for _, v := range views {
			if at, ok := v.Forwarded[d]; ok && sighting.Heard.Sub(at) < recordDelay {
				wasForwarded = true
			}
			member.HasKeeper = member.HasKeeper || v.Member[d] && v.HasKeeper()
			if lacksRoute(v, d, peers) {
				member.Affects = append(member.Affects, v.Room.ID)
			}
			if v.Meta.ID == sighting.Room {
				guest.Affects, guest.HasKeeper = []string{v.Room.ID}, v.HasKeeper()
			}
		}
		if len(member.Affects) > 0 && !wasForwarded {
			member.Members = []string{s.titleOf(d)}
			add(member)
		}
		if sighting.Guest {
			add(guest)
		}
	}
	return all
}

// lacksRoute reports whether d is a member of v, and nobody passes the room's messages on to d.
func lacksRoute(v *roomview.View, d ordering.DeviceKey, peers []p2p.Peer) bool {
	sharesRoom := v.Self && v.Member[d]
	if !sharesRoom || v.IsOnline(d) {
		return false
	}
	viaMailbox := slices.ContainsFunc(v.Online, v.IsMailbox)
	viaMember := slices.ContainsFunc(peers, func(p p2p.Peer) bool {
		connectedMember := p.State == p2p.Connected && v.Member[p.Device]
		return connectedMember && slices.Contains(p.Hears, d)
	})
	return !viaMailbox && !viaMember
}

// reachWarnings returns the warnings about inviters, guests and members in other networks. A room for which known
// already has a cause gets no second one.
func (rp *Reporter) reachWarnings(ctx context.Context, views []*roomview.View, known []chat.Warning) []chat.Warning {
	if rp.host.Net.Offline() {
		return nil
	}
	var all []chat.Warning
	s := rp.search(ctx)
	if len(s.sightings) > 0 {
		all = s.warnings(views, rp.host.Net.Peers())
	}
	for _, v := range views {
		stuck := v.Room.Waiting.SeeksInviter() && rp.cutOffs.has(v.Room.ID)
		explained := slices.ContainsFunc(known, func(w chat.Warning) bool { return w.RoomID == v.Room.ID })
		if !stuck || explained {
			continue
		}
		l, _ := invite.Parse(v.Meta.Invite, time.Time{}) // an invalid invite has no peers
		b := s.joinBarrier(l, v.Room.Waiting)
		stillSearching := b == chat.BarrierNotFound && !rp.cutOffs.isOverdue(v.Room.ID)
		if b != "" && !stillSearching {
			all = append(all, chat.Warning{Kind: chat.WarnOutOfReach, Room: v.Room.Name, RoomID: v.Room.ID, Barrier: b})
		}
	}
	return all
}

// voterBarrier returns a barrier that may explain the absence of the voters, or "".
func (rp *Reporter) voterBarrier(ctx context.Context, voters []ordering.Origin) chat.Barrier {
	s := rp.search(ctx)
	for _, voter := range voters {
		if sighting, ok := s.sightings[voter.Device]; ok {
			return barrierOf(sighting)
		}
	}
	if !rp.hasNetwork() {
		return ""
	}
	return s.ownBarrier()
}

// hasNetwork reports whether the node listens on a network that leads to other computers.
func (rp *Reporter) hasNetwork() bool {
	return !rp.host.Net.Offline() && slices.ContainsFunc(rp.host.Net.Addrs(), leavesComputer)
}

// ExplainSilentDevice replaces err, which says that the issuer of code did not answer, if a barrier is known.
func (rp *Reporter) ExplainSilentDevice(ctx context.Context, code invite.Device, err error) error {
	silent := chat.Errorf(chat.CodeNotFound, "Your other device is not responding.")
	switch rp.search(ctx).linkBarrier(code.Internet, code.Node) {
	case chat.BarrierLocalLink, chat.BarrierSearchOff, chat.BarrierInviterOff:
		return silent.WithHint(
			"Keep Tertulia running on the other device. Connect both devices to the same network, or start both " +
				"with --internet.")
	case chat.BarrierBlocked:
		return silent.WithHint(
			"This network blocks UDP, or has no internet access. Connect both devices to the same network.")
	case chat.BarrierRandomHere, chat.BarrierRandomThere, chat.BarrierRouters:
		return silent.WithHint("A router is blocking the connection. Connect both devices to the same network.")
	case chat.BarrierNotFound:
	}
	return err
}

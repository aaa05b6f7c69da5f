package roomview

import (
	"maps"
	"reflect"
	"slices"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/ordering"
	core "tertulia/ordering/room"
)

// A small room is a full mesh. In a large room that would need too many connections and heartbeats, so each
// member connects only to the hubs, which are the members that order messages. As a fallback it also connects
// to a few neighbours in a ring of all members. Everything else is relayed.

// Parameters of the connection topology.
const (
	SmallRoom  = core.SmallRoom // largest room that is a full mesh
	neighbours = 2              // ring neighbours on each side
)

// Topology returns the members to stay connected to (near), and the subset that needs fast failure detection
// (quick).
func (v *View) Topology() (near, quick []ordering.DeviceKey) {
	self := v.Origin.Device
	all := slices.DeleteFunc(slices.Collect(maps.Keys(v.Member)), func(d ordering.DeviceKey) bool { return d == self })
	slices.SortFunc(all, ordering.DeviceKey.Compare)
	hubs := v.Hubs()
	switch {
	// Links to a newcomer need no fast failure detection: ordering does not depend on it, and it needs the
	// bandwidth for the history.
	case len(all) < SmallRoom:
		selfIsNewcomer := !hubs[self] && v.Meta.State == string(chat.Joining)
		isNewcomerLink := func(d ordering.DeviceKey) bool {
			if selfIsNewcomer {
				return true
			}
			return !hubs[d] && slices.Contains(v.catchingUp(), d)
		}
		return all, slices.DeleteFunc(slices.Clone(all), isNewcomerLink)
	case hubs[self]:
		return all, v.watchedHubs(all, hubs)
	}
	at, _ := slices.BinarySearchFunc(all, self, ordering.DeviceKey.Compare)
	for i := range neighbours {
		successor := all[(at+i)%len(all)]
		predecessor := all[(at-1-i+len(all))%len(all)]
		near = append(near, successor, predecessor)
	}
	near = slices.AppendSeq(near, maps.Keys(hubs))
	slices.SortFunc(near, ordering.DeviceKey.Compare)
	return slices.Compact(near), nil
}

// watchedHubs returns the other members whose failure a hub of a large room must notice at once. A follower watches only
// the leader, which watches all hubs. Without a leader, every hub watches all the others.
func (v *View) watchedHubs(others []ordering.DeviceKey, hubs map[ordering.DeviceKey]bool) []ordering.DeviceKey {
	if leader := v.Order.Leader.Device; slices.Contains(others, leader) {
		return []ordering.DeviceKey{leader}
	}
	return slices.DeleteFunc(slices.Clone(others), func(d ordering.DeviceKey) bool { return !hubs[d] })
}

// Hubs returns the voters and learners. In Lamport mode it adds the epoch's view, whose acknowledgements all
// members need.
func (v *View) Hubs() map[ordering.DeviceKey]bool {
	hubs := make(map[ordering.DeviceKey]bool)
	list := slices.Concat(v.Order.Voters, v.Order.Outgoing, v.Order.Learners)
	if v.Mode() == ordering.Lamport {
		list = append(list, v.Order.View...)
	}
	for _, o := range list {
		hubs[o.Device] = true
	}
	return hubs
}

// catchingUp returns the connected members that still fetch the history.
func (v *View) catchingUp() (devices []ordering.DeviceKey) {
	for _, r := range v.Order.Replicas {
		if r.CatchingUp {
			devices = append(devices, r.Origin.Device)
		}
	}
	return devices
}

// SameTopology reports whether [View.Topology] has the same inputs in v and old, which must have the same
// members.
func (v *View) SameTopology(old *View) bool {
	a, b := &v.Order, &old.Order
	if v.Mode() != old.Mode() || v.Meta.State != old.Meta.State {
		return false
	}
	sameVoters := slices.Equal(a.Voters, b.Voters) && slices.Equal(a.Outgoing, b.Outgoing)
	sameRoles := sameVoters && a.Leader == b.Leader && slices.Equal(a.Learners, b.Learners)
	if !sameRoles || !slices.Equal(a.View, b.View) {
		return false
	}
	return slices.Equal(v.catchingUp(), old.catchingUp())
}

// SamePeerConfig reports whether v and old need the same peer configuration in the network layer.
func (v *View) SamePeerConfig(old *View) bool {
	samePeers := slices.Equal(v.Members, old.Members) &&
		reflect.DeepEqual(v.Mailboxes, old.Mailboxes) &&
		maps.Equal(v.Guests, old.Guests) &&
		maps.Equal(v.Keepers, old.Keepers)
	sameBars := maps.Equal(v.Missed, old.Missed) && maps.Equal(v.Uninvited, old.Uninvited)
	sameBars = sameBars && maps.Equal(v.LeftBehind, old.LeftBehind) && slices.Equal(v.JoinedLater, old.JoinedLater)
	return samePeers && sameBars && slices.Equal(v.Near, old.Near) && slices.Equal(v.Quick, old.Quick)
}

// OnlineViaPeers returns the members of a large room that peers report as online but that are not connected to this
// device.
func (v *View) OnlineViaPeers(c *host.Connections) map[ordering.DeviceKey]bool {
	if len(v.Near) >= len(v.Member)-1 {
		return nil
	}
	heard := make(map[ordering.DeviceKey]bool)
	hubs := v.Hubs()
	hearsHub := slices.ContainsFunc(v.Connected, func(d ordering.DeviceKey) bool { return hubs[d] })
	for reporter, p := range c.Where(func(p host.Peer) bool { return !p.Vital.Suspected }) {
		for _, d := range p.Vital.Hears {
			// Hubs soon notice that another hub has failed. An observer of a released version may take 45 s.
			hasBetterWitness := hubs[d] && !hubs[reporter] && hearsHub
			if v.Member[d] && !hasBetterWitness {
				heard[d] = true
			}
		}
	}
	delete(heard, v.Origin.Device)
	for _, d := range v.Connected {
		delete(heard, d)
	}
	return heard
}

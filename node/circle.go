package node

import (
	"maps"
	"slices"

	"tertulia/chat"
	"tertulia/ordering"
	core "tertulia/ordering/room"
)

// In a small room, everybody is connected with everybody. In a large one, that would be far too many
// connections, each with its heartbeats. There, everybody is connected with the hubs: the members that
// order messages. In case these go, everybody also has some neighbours in a ring of all members. What
// the others do is told by those between.

const (
	smallRoom  = core.SmallRoom // members who are all connected with each other
	neighbours = 2              // on each side
)

// circle returns the members with whom this device stays connected, and those of them whose failure it
// has to notice at once.
func (v *roomView) circle() (near, quick []ordering.DeviceKey) {
	self := v.origin.Device
	all := slices.DeleteFunc(slices.Collect(maps.Keys(v.member)), func(d ordering.DeviceKey) bool { return d == self })
	slices.SortFunc(all, ordering.DeviceKey.Compare)
	hubs := v.hubs()
	switch {
	case len(all) < smallRoom: // nobody waits for a newcomer, nor does it wait, and its link is needed for the history
		return all, slices.DeleteFunc(slices.Clone(all), func(d ordering.DeviceKey) bool {
			return !hubs[self] && v.meta.State == string(chat.Joining) || !hubs[d] && slices.Contains(v.catchingUp(), d)
		})
	case hubs[self]:
		return all, slices.DeleteFunc(slices.Clone(all), func(d ordering.DeviceKey) bool { return !hubs[d] })
	}
	at, _ := slices.BinarySearchFunc(all, self, ordering.DeviceKey.Compare)
	for i := range neighbours {
		near = append(near, all[(at+i)%len(all)], all[(at-1-i+len(all))%len(all)])
	}
	near = slices.AppendSeq(near, maps.Keys(hubs))
	slices.SortFunc(near, ordering.DeviceKey.Compare)
	return slices.Compact(near), nil
}

// hubs are the devices with a seat and, if the members agree on the order without a leader, those of the
// view: everybody waits for their acknowledgements.
func (v *roomView) hubs() map[ordering.DeviceKey]bool {
	hubs := make(map[ordering.DeviceKey]bool)
	list := slices.Concat(v.order.Voters, v.order.Outgoing, v.order.Learners)
	if v.mode() == ordering.Lamport {
		list = append(list, v.order.View...)
	}
	for _, o := range list {
		hubs[o.Device] = true
	}
	return hubs
}

// catchingUp returns the connected members that still fetch the history.
func (v *roomView) catchingUp() (devices []ordering.DeviceKey) {
	for _, r := range v.order.Replicas {
		if r.CatchingUp {
			devices = append(devices, r.Origin.Device)
		}
	}
	return devices
}

// sameCircle reports whether circle is the same for two views with the same members.
func (v *roomView) sameCircle(old *roomView) bool {
	a, b := &v.order, &old.order
	return v.mode() == old.mode() && slices.Equal(a.Voters, b.Voters) && slices.Equal(a.Outgoing, b.Outgoing) &&
		slices.Equal(a.Learners, b.Learners) && slices.Equal(a.View, b.View) &&
		v.meta.State == old.meta.State && slices.Equal(v.catchingUp(), old.catchingUp())
}

// sameTies reports whether the network has to know the same of both views.
func (v *roomView) sameTies(old *roomView) bool {
	return slices.Equal(v.members, old.members) && maps.Equal(v.guests, old.guests) && slices.Equal(v.near, old.near) && slices.Equal(v.quick, old.quick)
}

// heardIn returns the members of a large room that are there, but not connected with this device.
func (c *connections) heardIn(v *roomView) map[ordering.DeviceKey]bool {
	if len(v.near) >= len(v.member)-1 {
		return nil
	}
	heard := make(map[ordering.DeviceKey]bool)
	for _, p := range c.where(func(p peer) bool { return !p.vital.Suspected }) {
		for _, d := range p.vital.Hears {
			if v.member[d] {
				heard[d] = true
			}
		}
	}
	delete(heard, v.origin.Device)
	for _, d := range v.connected {
		delete(heard, d)
	}
	return heard
}

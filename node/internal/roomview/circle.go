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

// In a small room, everybody is connected with everybody. In a large one, that would be far too many
// connections, each with its heartbeats. There, everybody is connected with the hubs: the members that
// order messages. In case these go, everybody also has some neighbours in a ring of all members. What
// the others do is told by those between.

// Sizes of the circle.
const (
	SmallRoom  = core.SmallRoom // members who are all connected with each other
	neighbours = 2              // on each side
)

// Circle returns the members with whom this device stays connected, and those of them whose failure it
// has to notice at once.
func (v *View) Circle() (near, quick []ordering.DeviceKey) {
	self := v.Origin.Device
	all := slices.DeleteFunc(slices.Collect(maps.Keys(v.Member)), func(d ordering.DeviceKey) bool { return d == self })
	slices.SortFunc(all, ordering.DeviceKey.Compare)
	hubs := v.Hubs()
	switch {
	case len(all) < SmallRoom: // nobody waits for a newcomer, nor does it wait, and its link is needed for the history
		return all, slices.DeleteFunc(slices.Clone(all), func(d ordering.DeviceKey) bool {
			return !hubs[self] && v.Meta.State == string(chat.Joining) || !hubs[d] && slices.Contains(v.catchingUp(), d)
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

// Hubs are the devices with a seat and, if the members agree on the order without a leader, those of the
// view: everybody waits for their acknowledgements.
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

// SameCircle reports whether circle is the same for two views with the same members.
func (v *View) SameCircle(old *View) bool {
	a, b := &v.Order, &old.Order
	return v.Mode() == old.Mode() && slices.Equal(a.Voters, b.Voters) && slices.Equal(a.Outgoing, b.Outgoing) &&
		slices.Equal(a.Learners, b.Learners) && slices.Equal(a.View, b.View) &&
		v.Meta.State == old.Meta.State && slices.Equal(v.catchingUp(), old.catchingUp())
}

// SameTies reports whether the network has to know the same of both views.
func (v *View) SameTies(old *View) bool {
	return slices.Equal(v.Members, old.Members) && reflect.DeepEqual(v.Mailboxes, old.Mailboxes) && maps.Equal(v.Guests, old.Guests) && slices.Equal(v.Near, old.Near) && slices.Equal(v.Quick, old.Quick)
}

// HeardBy returns the members of a large room that are there, but not connected with this device.
func (v *View) HeardBy(c *host.Connections) map[ordering.DeviceKey]bool {
	if len(v.Near) >= len(v.Member)-1 {
		return nil
	}
	heard := make(map[ordering.DeviceKey]bool)
	for _, p := range c.Where(func(p host.Peer) bool { return !p.Vital.Suspected }) {
		for _, d := range p.Vital.Hears {
			if v.Member[d] {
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

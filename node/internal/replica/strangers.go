package replica

import (
	"context"
	"maps"

	"tertulia/chat"
	"tertulia/ordering"
)

// A member that comes back may meet one who was admitted meanwhile, while all who
// saw that are away. The Admit entry and its past are not there yet, so to the one
// that comes back the other is a stranger, of whom it would take nothing. So a
// member shows to whoever is a member and does not share the room with it by whose
// hand it came in: the Admit entries that led to it. A member that does not hold one of
// them, and takes its author for a member, listens to the device it names from then on:
// it says how far it is, and serves nothing. What is pulled brings the entries
// themselves, and the graph judges as ever.

// Limits of introductions.
const (
	maxIntroduction = 16 // Admit entries that a device is introduced with
	MaxShown        = 64 // Admit entries that are looked at for one connection of a stranger
	maxVouched      = 64 // devices a room listens to that are no members by its graph
)

// strangers are devices that do not share the room with this one, for lack of entries on one
// side: they are shown the entry that says who is a member.
type strangers struct {
	*shared
	introduced map[ordering.DeviceKey]uint64  // to whom this device showed how it was admitted, and in which session
	expelled   map[ordering.DeviceKey]uint64  // who was shown that it is removed, and in which session
	Vouched    map[ordering.DeviceKey]voucher // devices that are listened to, though no members by the graph
}

// introduce shows members that do not share the room with this device how it came in,
// once for each of their connections.
func (s *strangers) introduce() {
	g := s.core.Graph()
	if s.meta.State != string(chat.Joined) || !s.keepsRoom() {
		return
	}
	var to []ordering.DeviceKey
	for d, p := range s.Host.Connections.Unaware(s.ID) {
		if g.Keeps(d) && s.introduced[d] != p.Session {
			s.introduced[d] = p.Session
			to = append(to, d)
		}
	}
	if len(to) == 0 {
		return
	}
	for _, at := range g.Admissions(s.self.Device, maxIntroduction) {
		s.showEntry(at, to...)
	}
}

// Reintroduce has this device introduce itself to a mailbox once more. One that has just begun to keep the room has
// ignored an earlier introduction, and knows only the creator.
func (r *Room) Reintroduce(ctx context.Context, mailbox ordering.DeviceKey) error {
	return r.post(ctx, func() {
		delete(r.strangers.introduced, mailbox)
		r.strangers.introduce()
	})
}

// meet takes an entry by which a stranger shows that it is a member or a mailbox, and reports whether it was looked
// at.
func (r *Room) meet(d ordering.DeviceKey, run ordering.Run) bool {
	device, includes := run.First().Includes()
	if len(run.Entries) != 1 || !includes || run.First().Room != r.ID {
		return false
	}
	if r.Host.Connections.CountShown(d) > MaxShown {
		return false
	}
	v, err := r.transfers.verify(run)
	if err != nil {
		r.refused(err)
		return true
	}
	return r.post(r.Host.Ctx, func() {
		if r.strangers.vouch(device, voucher{v.Run().Origin().Device, v.Run().First().Ref()}) {
			r.views.show()
		}
	}) == nil
}

// voucher is by whom a device was admitted, and the entry that says so.
type voucher struct {
	by ordering.DeviceKey
	at ordering.Ref
}

// vouch has the room listen to a device that a member admitted, and reports whether that is new.
func (s *strangers) vouch(device ordering.DeviceKey, v voucher) bool {
	if s.broken || s.meta.State != string(chat.Joined) || len(s.Vouched) >= maxVouched || !s.tellsNews(device, v) {
		return false
	}
	s.Vouched[device] = v
	return true
}

// endVouching drops those that the graph can judge by now, those that members who were
// removed had admitted, and then those that these admitted.
func (s *strangers) endVouching() {
	for before := -1; before != len(s.Vouched); {
		before = len(s.Vouched)
		maps.DeleteFunc(s.Vouched, func(d ordering.DeviceKey, v voucher) bool { return !s.tellsNews(d, v) })
	}
}

// tellsNews reports whether an admission makes a member of a device by what is not here
// yet. A removed one comes back by an administrator alone.
func (s *strangers) tellsNews(d ordering.DeviceKey, v voucher) bool {
	g := s.core.Graph()
	if _, removed := g.Removal(d); removed && !g.IsAdmin(v.by) {
		return false
	}
	return !g.Keeps(d) && !g.HoldsRef(v.at) && (g.IsMember(v.by) || s.HasVoucher(v.by))
}

func (s *strangers) HasVoucher(d ordering.DeviceKey) bool {
	_, ok := s.Vouched[d]
	return ok
}

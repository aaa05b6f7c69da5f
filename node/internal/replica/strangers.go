package replica

import (
	"context"
	"log/slog"
	"slices"

	"tertulia/chat"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/host"
	"tertulia/node/internal/people"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/ordering/dag"
)

// A member A that was offline may connect to a member B that was admitted in the meantime, while everybody
// else is offline. A lacks B's Admit entry, so it would ignore B.
//
// To resolve this, B introduces itself to each connected member that does not share the room with it, by
// pushing the chain of Admit entries that led to its admission. If A lacks such an entry and considers its
// author a member, A provisionally accepts messages from the admitted device. A reports its own progress but
// serves no entries. It then fetches the missing entries, which the graph validates as usual.
//
// If B lacks A's Admit too, package recognition starts the introductions, and lets one serve entries to the other.

// Limits of introductions.
const (
	maxIntroduction = 16 // Admit entries sent in one introduction
	MaxShown        = 64 // Admit entries examined per connection of an unknown device
	maxVouched      = 64 // provisionally accepted devices per room
)

// strangers handles peers that disagree with this device about membership because one side lacks entries. It
// exchanges the admission or removal entries that settle the question.
type strangers struct {
	ID     ordering.RoomID
	Host   *host.Host
	People *people.People
	Log    *slog.Logger
	View   func() *roomview.View
	state  *shared

	onRemovedPeer func(d ordering.DeviceKey, removal ordering.Ref) // called once per connection of a removed device

	introduced map[ordering.DeviceKey]uint64  // session in which each peer was sent our introduction
	expelled   map[ordering.DeviceKey]uint64  // session in which each removed peer was sent its removal
	Vouched    map[ordering.DeviceKey]voucher // provisionally accepted devices, not yet members in the graph
	unlinked   bool                           // a linked device wrote state.removal, with this device's consent

	readmitted   map[ordering.DeviceKey]uint64 // session in which each peer was sent the entry that admitted it again
	shownRemoval map[ordering.DeviceKey]uint64 // session in which each peer pushed this device's removal
	shownReturn  map[ordering.DeviceKey]uint64 // session in which each peer pushed a Leave that this device has returned from
	shownLeave   shownLeave                    // see oldleave.go

	appointed   map[ordering.DeviceKey]voucher // administrators whose appointment was pushed, but is not in the graph
	removalRun  ordering.Run                   // the run of state.removal
	removedAtMS int64                          // the date of state.removal
	removerName string                         // the name that the author of state.removal gave in it, or ""

	rejection rejection // zero unless the members do not accept this device (unaccepted.go)
}

// introduce sends this device's Admit entries to the connected members that do not share the room with it,
// once per connection, and again whenever such a member stops sharing it.
func (s *strangers) introduce() {
	g := s.state.core.Graph()
	isInside := s.state.meta.State == string(chat.Joined) && s.state.keepsRoom()
	if !isInside && !s.state.isUntold() {
		return
	}
	var to []ordering.DeviceKey
	for d, p := range s.Host.Connections.Unaware(s.ID) {
		_, isRemoved := g.Removal(d)
		// A removed device takes its removal only from a member. It is not told of newcomers, unless its vote is needed.
		mustBeTold := isRemoved && isInside && s.state.core.HasSeat(d)
		// A former member may have returned too, or may take this device for a former member.
		mayMissReturn := isInside && g.EverWent(d) && g.EverWent(s.Host.Device)
		needsIntroduction := g.Keeps(d) || mustBeTold || mayMissReturn
		if needsIntroduction && s.introduced[d] != p.Session {
			s.introduced[d] = p.Session
			to = append(to, d)
		}
	}
	if len(to) > 0 {
		s.pushAdmissions(to...)
	}
}

// pushAdmissions sends this device's introduction.
func (s *strangers) pushAdmissions(to ...ordering.DeviceKey) {
	for _, run := range s.introduction() {
		s.pushRun(run, to...)
	}
}

// introduction returns the chain of Admit entries that led to this device's admission. Only an administrator can readmit
// a removed device. If a device in the chain was readmitted, the appointment of that administrator therefore comes first.
func (s *strangers) introduction() (runs []ordering.Run) {
	g, self := s.state.core.Graph(), s.state.self.Device
	chain := g.LastAdmissions(self, maxIntroduction)
	chain = append(appointmentsBehind(g, chain, self), chain...)
	// An admission that repeats an older one matters to a member that has a Leave entry which this device lacks (comeback.go).
	newest := g.NewestAdmission(self)
	if g.IsMember(self) && newest.Origin.Device != self && !slices.Contains(chain, newest) {
		chain = append(chain, g.Admissions(newest.Origin.Device, maxIntroduction)...)
		chain = append(chain, newest)
	}
	for _, at := range chain {
		if run, found := s.readEntry(at); found {
			runs = append(runs, run)
		}
	}
	return runs
}

// appointmentsBehind returns the appointments that the Admit entries of returned devices in a chain rely on. The chain ends
// with the Admit of last. An appointment follows the one that it relies on.
func appointmentsBehind(g *dag.Graph, chain []ordering.Ref, last ordering.DeviceKey) (appointments []ordering.Ref) {
	admitted := last
	for _, admit := range slices.Backward(chain) {
		if g.EverWent(admitted) {
			appointments = append(appointments, g.Appointments(admit, maxIntroduction-len(appointments))...)
		}
		admitted = admit.Origin.Device
	}
	return appointments
}

// Reintroduce resends this device's introduction to a mailbox. A mailbox that has just started storing the
// room ignored any earlier introduction, and recognizes only the creator.
func (r *Room) Reintroduce(ctx context.Context, mailbox ordering.DeviceKey) error {
	return r.calls.post(ctx, func() {
		delete(r.strangers.introduced, mailbox)
		r.strangers.introduce()
	})
}

// handleIntroduction handles an entry that an unknown peer pushed to prove that it is a member or mailbox. It reports
// whether the entry was examined, whether or not it was valid.
func (r *Room) handleIntroduction(d ordering.DeviceKey, run ordering.Run) bool {
	if !isIntroductionIn(r.ID, run) || r.Host.Connections.CountShown(d) > MaxShown {
		return false
	}
	v, err := r.transfers.verify(run)
	if err != nil {
		r.transfers.refused(err)
		return true
	}
	return r.calls.post(r.Host.Ctx, func() {
		device, admits := run.First().Includes()
		switch {
		case !admits:
			r.strangers.noteAppointment(v)
		case r.strangers.vouch(device, voucherOf(v)):
			r.views.publish()
		default:
			r.strangers.reject(d, device, voucherOf(v))
		}
	}) == nil
}

// isIntroductionIn reports whether an unverified run is a single entry of room that admits or appoints a device.
func isIntroductionIn(room ordering.RoomID, run ordering.Run) bool {
	_, admits := run.First().Includes()
	decision, _ := entrytext.DecisionIn(run.First())
	appoints := decision.Deed == ordering.Appoint
	isOneEntryOfRoom := len(run.Entries) == 1 && run.First().Room == room
	return isOneEntryOfRoom && (admits || appoints)
}

// voucher identifies the entry that admitted or appointed a device, and the entry's author.
type voucher struct {
	by     ordering.DeviceKey
	at     ordering.Ref
	wallMS int64
}

func voucherOf(v ordering.Verified) voucher {
	return voucher{by: v.Run().Origin().Device, at: v.Run().First().Ref(), wallMS: v.Run().First().WallMS}
}

// vouch provisionally accepts device on the evidence of v, and reports whether it did.
func (s *strangers) vouch(device ordering.DeviceKey, v voucher) bool {
	if s.state.broken || !s.state.takesPart() {
		return false
	}
	if len(s.Vouched) >= maxVouched || !s.isNewAdmission(device, v) {
		return false
	}
	s.Vouched[device] = v
	return true
}

// endVouching drops the provisionally accepted devices whose admission is now in the graph or was written by
// a removed member, and transitively the devices that they admitted.
func (s *strangers) endVouching() {
	for before := -1; before != len(s.Vouched); {
		before = len(s.Vouched)
		for d, v := range s.Vouched {
			if !s.isNewAdmission(d, v) {
				delete(s.Vouched, d)
				s.reject(d, d, v)
			}
		}
	}
}

// isNewAdmission reports whether v is a credible admission of d that the graph does not have yet. Only an
// administrator can readmit a removed device.
func (s *strangers) isNewAdmission(d ordering.DeviceKey, v voucher) bool {
	g := s.state.core.Graph()
	if _, removed := g.Removal(d); removed && !s.isAdmin(v.by) {
		return false
	}
	if g.Keeps(d) || g.HoldsRef(v.at) || s.View().IsDisowned(v.by, v.wallMS) {
		return false
	}
	return g.IsMember(v.by) || s.HasVoucher(v.by)
}

func (s *strangers) HasVoucher(d ordering.DeviceKey) bool {
	_, ok := s.Vouched[d]
	return ok
}

package replica

import (
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/p2p/wire"
)

// A device that has left and deleted a room cannot pass its Leave entry on. If it returns through a member that lacks that
// entry, the member must admit it again. Otherwise the entry would end the new membership when it arrives
// (docs/protocol/members.md#leaving).

// endedMembership identifies the membership that a device had ended before it deleted a room. It is zero if there is none.
type endedMembership struct {
	admit, leave ordering.Hash
}

// EndedMembership returns the value of the setting host.SettingEndedMembership for a room that is about to be deleted. It
// returns nil if the room has no Leave entry of this device.
func (r *Room) EndedMembership(ctx context.Context) ([]byte, error) {
	return ask(ctx, r.calls, func() []byte {
		g := r.core.Graph()
		leave, hasLeft := g.Departure(r.device)
		if !hasLeft {
			return nil
		}
		admit := g.NewestAdmission(r.device)
		return slices.Concat(admit.Hash[:], leave.Hash[:])
	})
}

func (j *joining) endedMembership(ctx context.Context) endedMembership {
	stored, _ := j.Host.Store.Get(ctx, host.SettingEndedMembership+j.ID.String()) // none after an error
	if len(stored) != 2*ordering.HashSize {
		return endedMembership{}
	}
	return endedMembership{admit: ordering.Hash(stored), leave: ordering.Hash(stored[ordering.HashSize:])}
}

// AnnounceReturn says in the history that this device is back, unless it has joined for the first time or has only fetched the
// room again.
func (j *joining) AnnounceReturn() {
	g := j.state.core.Graph()
	admitted := g.Admissions(j.Host.Device, 1)
	hasDeletedRoom := j.endedMembership(j.state.ctx) != endedMembership{}
	if len(admitted) > 0 && (g.EverWent(j.Host.Device) || hasDeletedRoom) {
		j.outbox.announceRejoin(admitted[0])
	}
}

// answerLateLeave says again that this device is back if e is its own Leave entry, and has arrived after the return. The
// history would otherwise end with the line that says "left".
func (r *Room) answerLateLeave(e *ordering.Entry) {
	isOwnLeave := e.Kind == ordering.KindLeave && e.Origin.Device == r.device
	if isOwnLeave && r.meta.State == string(chat.Joined) && r.core.Graph().IsMember(r.device) {
		r.outbox.announceRejoin(e.Ref())
	}
}

// admitAgain handles the request of a device that is a member here, but says that it has left since its last admission.
func (r *Room) admitAgain(c Joiner, answer chan<- wire.JoinReply) {
	if c.withdraws {
		answer <- wire.JoinReply{Refused: wire.RefusedDeclined}
		return
	}
	if r.core.Graph().HasRule(ordering.Ask) {
		r.admitByInvite(c, answer)
		return
	}
	problem := r.core.Graph().CheckInvite(c.Invite, r.device, c.Device, r.Host.Now().UnixMilli())
	if problem == "" && r.Host.Mailbox { // a mailbox cannot write entries (M1)
		problem = dag.NeedsCreator
	}
	if problem != "" {
		answer <- wire.JoinReply{Refused: string(problem)}
		return
	}
	r.writeAdmit(c, answer)
}

// pushReadmissions sends each connected device that a linked one has admitted in advance that Admit entry, once per connection.
// The device may not know that its owner has joined or returned. v may be nil.
func (s *strangers) pushReadmissions(v *roomview.View) {
	if v == nil || len(v.Firsts) == 0 || !v.Inside() {
		return
	}
	g := s.state.core.Graph()
	for d := range v.Member {
		_, hasCome := v.Authors.Owner(d)
		lacksGroup := !hasCome && !v.Private() // a direct conversation reaches the device by its genesis
		if !lacksGroup && !g.EverWent(d) {
			continue
		}
		session := s.Host.Connections.SessionOf(d)
		admit := g.NewestAdmission(d)
		isByOwner := v.FirstOf(admit.Origin.Device) == v.FirstOf(d)
		isDue := isByOwner && session != 0 && session != s.readmitted[d]
		if isDue && s.pushEntry(admit, d) {
			s.readmitted[d] = session
		}
	}
}

package node

import (
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
)

// newestRun returns the last run that this device has written in the lobby.
func (r *rig) newestRun() (newest ordering.Run) {
	r.t.Helper()
	room := r.inner()
	origin := room.View().Origin
	end := inRoom(r, func(room *replica.Room) uint64 { return room.Probe().Core().Graph().Have()[origin] })
	for run, err := range r.host.Store.Runs(r.t.Context(), room.ID, []ordering.Want{{Origin: origin, After: end - 1}}, 1<<20) {
		r.succeeds(err)
		newest = run
	}
	return newest
}

func TestMessageThatIsShownDuringAJoinStaysUntilItsPastHasArrived(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		var early ordering.Run
		cid.workAlone(func() {
			cid.tell("first")
			cid.tell("second")
			early = cid.newestRun()
		})
		switchOn(ana, bob)
		time.Sleep(meetingTime)

		// Bob's join lacks only Ana's next message.
		room, anas := bob.inner(), ana.inner().View().Origin
		bob.succeeds(room.Probe().Do(t.Context(), func() error {
			meta := room.Probe().Meta
			meta.State = string(chat.Joining)
			meta.Via = ana.device()
			meta.Target = ordering.Vector{anas: room.Probe().Core().Graph().Have()[anas] + 1}
			return nil
		}))
		handler{bob.Node}.Message(ana.device(), room.ID, &ordering.Push{Run: early})
		time.Sleep(time.Second)
		bob.wantText("second")

		bob.untilShown(ana.tell("third"))
		time.Sleep(5 * time.Second)
		bob.wantText("second")

		switchOn(cid)
		cid.host.Net.Meet(bob.Addrs())
		bob.untilState(lobby, chat.Joined)
		bob.wantText("first")
	})
}
